#!/usr/bin/env bash
# Runs every generator and fails if that changes any file of the checkout, showing how: what is committed
# must be what the sources give. Compares with the files as they were a moment ago, not with the last
# commit, so that it works in the middle of a change too. The new files stay: commit them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

main() {
  before=$(mktemp -d)
  after=$(mktemp -d)
  trap 'rm -rf "$before" "$after"' EXIT
  snapshot "$before"
  go generate ./...
  snapshot "$after"
  if ! diff --recursive --brief "$before" "$after" >/dev/null; then
    echo "go generate changes these files; it has done so, commit them:" >&2
    # A bundle is one line of tens of kilobytes. Unlike head, sed reads to the end, so nothing dies of SIGPIPE.
    (diff --recursive --unified --new-file "$before" "$after" || true) |
      sed -e "s|$before/|before/|g" -e "s|$after/|after/|g" | cut -c 1-200 | sed -n 1,120p >&2
    exit 1
  fi
  restore_times "$before"
}

# snapshot copies the files that git has or would add, with their exact times: no dependency, no build output.
snapshot() {
  paths | existing | tar --create --format=posix --no-recursion --null --files-from=- | tar --extract --directory "$1"
}

# paths lists those files, and then their folders.
paths() {
  git ls-files --cached --others --exclude-standard -z
  git ls-files --cached --others --exclude-standard | sed -n 's|/[^/]*$||p' | sort -u | tr '\n' '\0'
}

# Generators write their files again, and Go's test cache would take the new times for changes.
restore_times() {
  local name
  paths | existing | while IFS= read -r -d '' name; do
    if [[ $name -nt $1/$name ]]; then
      touch -r "$1/$name" "$name"
    fi
  done
}

# existing passes on the names of files that are there: git still lists one that was just deleted.
existing() {
  local name
  while IFS= read -r -d '' name; do
    if [[ -e $name || -L $name ]]; then
      printf '%s\0' "$name"
    fi
  done
}

main
