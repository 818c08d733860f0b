#!/usr/bin/env bash
# Prints the path of a browser for the browser tests: $CHROMIUM or $FIREFOX if set, else the first one found.
#
#   browser.sh chromium         a whole Chromium
#   browser.sh headless-shell   the same without what is around a page, which is faster; a whole one if there is none
#   browser.sh firefox          the second engine
set -euo pipefail

main() {
  case ${1:-} in
    chromium | headless-shell) chosen CHROMIUM ;;
    firefox) chosen FIREFOX ;;
    *) fail "usage: browser.sh chromium | headless-shell | firefox" ;;
  esac
  case $1 in
    headless-shell) command -v chromium-headless-shell || find_chromium ;;
    chromium) find_chromium ;;
    firefox) find_firefox ;;
  esac
}

# chosen prints what a variable names, if it names anything, and that is all.
chosen() {
  local path=${!1:-}
  [[ -n $path ]] || return 0
  [[ -x $path ]] || fail "$1=$path is not an executable file"
  echo "$path"
  exit
}

find_chromium() {
  command -v chromium || command -v chromium-browser || command -v google-chrome || command -v google-chrome-stable ||
    find_in /Applications/Chromium.app/Contents/MacOS/Chromium "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome" ||
    fail "no Chromium found. Run make setup, or set CHROMIUM to the path of one."
}

find_firefox() {
  command -v firefox-esr || command -v firefox || find_in /Applications/Firefox.app/Contents/MacOS/firefox ||
    fail "no Firefox found. Run make setup, or set FIREFOX to the path of one."
}

find_in() {
  local file
  for file in "$@"; do
    if [[ -x $file ]]; then
      echo "$file"
      return
    fi
  done
  return 1
}

fail() {
  echo "$1" >&2
  exit 1
}

main "$@"
