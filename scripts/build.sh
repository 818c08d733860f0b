#!/usr/bin/env bash
# Builds the program as it is released: one static file, the same bytes from the same source and the same Go, wherever it
# is built.
#
#   build.sh FILE   for this system, or for GOOS and GOARCH; VERSION is what it says of itself (default: version.sh)
set -euo pipefail
file=${1:?usage: build.sh FILE}
[[ $file == /* ]] || file=$PWD/$file
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# The version names the commit. What Go would add to it depends on what else lies in the folder.
export CGO_ENABLED=0
# -tags overrides GOFLAGS, so that a release never has the tag "dev", which serves files from the disk.
exec go build -tags= -trimpath -buildvcs=false -ldflags "-s -w -X main.release=${VERSION:-$(scripts/version.sh)}" -o "$file" ./cmd/playground
