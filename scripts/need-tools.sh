#!/usr/bin/env bash
# Checks for the programs that building and testing need. On Debian as root it installs the missing ones, and elsewhere it
# lists them and fails.
#
#   need-tools.sh        what the generators and `make check` need
#   need-tools.sh all    also the compilers of the examples, which `make test` runs
set -euo pipefail

# Each entry is a command and its Debian package. Go downloads the toolchain that go.mod asks for.
needs=(go:golang-go git:git node:nodejs npm:npm "${CC:-cc}:gcc")
if [[ ${1:-} == all ]]; then
  needs+=(g++:g++ python3:python3 rustc:rustc javac:default-jdk-headless)
fi

missing=()
for need in "${needs[@]}"; do
  command -v "${need%%:*}" >/dev/null || missing+=("${need##*:}")
done

if ((${#missing[@]})); then
  if [[ $(id -u) != 0 || ! -f /etc/debian_version ]]; then
    echo "Some programs are missing. On Debian, run: sudo apt-get install ${missing[*]}" >&2
    exit 1
  fi
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq ca-certificates "${missing[@]}"
fi

if (($(node --version | sed 's/^v\([0-9]*\).*/\1/') < 20)); then
  echo "Node.js $(node --version) is too old. Install version 20 or newer." >&2
  exit 1
fi
