#!/usr/bin/env bash
# Prints the path of a reverse proxy for the tests of deploy/: $NGINX or $CADDY if set, else the one that is installed. On Debian it is taken
# out of its package into the user's cache, where nothing starts it; elsewhere it says what to install, and ends with 3.
#
#   proxy.sh nginx | caddy
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

unpacked=${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/raft-playground/proxies

main() {
  local name=${1:-}
  case $name in
    nginx) program=usr/sbin/nginx variable=NGINX ;;
    caddy) program=usr/bin/caddy variable=CADDY ;;
    *) fail "usage: proxy.sh nginx | caddy" ;;
  esac
  if [[ -n ${!variable:-} ]]; then
    [[ -x ${!variable} ]] || fail "$variable=${!variable} is not an executable file"
    echo "${!variable}"
    return
  fi
  PATH=$PATH:/usr/sbin command -v "$name" && return
  if [[ ! -x $unpacked/$program ]]; then
    if [[ ! -f /etc/debian_version ]] || ! command -v apt-get >/dev/null; then
      echo "no $name found. Install it, or set $variable to the path of one." >&2
      exit 3
    fi
    unpack "$name" >&2
  fi
  echo "$unpacked/$program"
}

# unpack leaves nothing that is half done: several tests may come at once.
unpack() {
  local work
  mkdir -p "$unpacked"
  work=$(mktemp -d "$unpacked/$1.XXXXXX")
  (
    cd "$work"
    # A new machine has no lists of packages yet.
    download "$1" || { timeout 120 apt-get update -qq && download "$1"; } || download "$1"
    dpkg-deb --extract "$1"_*.deb root
  )
  mkdir -p "$unpacked/$(dirname "$program")"
  mv "$work/root/$program" "$unpacked/$program"
  rm -rf "$work"
}

# download gives up a connection that brings nothing.
download() {
  timeout 60 apt-get download -qq -o APT::Sandbox::User=root "$1"
}

fail() {
  echo "$1" >&2
  exit 1
}

main "$@"
