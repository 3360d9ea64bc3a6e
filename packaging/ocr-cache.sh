#!/usr/bin/env bash
# Creates the folder in which tests cache OCR results, and prints its absolute path: packaging/ocr-cache.sh PARENT
#
# The folder's name covers the processor, and Go's build IDs of the OCR engine and of all that it imports. These IDs change
# with any source file, embedded model or library, compiler or flag. See package node/reader/ocrcache.
set -euo pipefail
parent=${1:?usage: packaging/ocr-cache.sh PARENT}

key=$({ "${GO:-go}" list -deps -export -f '{{.ImportPath}} {{.BuildID}}' ./node/reader/ocrcache &&
	sed -nE '/^$/q; /^(model name|flags|Features|CPU part)/p' /proc/cpuinfo; } | sha256sum)
folder=$parent/${key:0:32}
mkdir -p "$folder"
touch "$folder"
find "$parent/" -mindepth 1 -maxdepth 1 -type d -name "$(printf '[0-9a-f]%.0s' {1..32})" -mtime +14 -exec rm -r {} +
realpath "$folder"
