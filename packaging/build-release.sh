#!/usr/bin/env bash
# Builds the binary of an earlier release with that release's makefiles: packaging/build-release.sh COMMIT FILE
set -euo pipefail
commit=$1 out=$2
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
# The makefiles up to 0.11.0 are unsafe in a path with spaces, so they never run in the checkout.
if [[ $(realpath "$source") == *[^[:alnum:]/._-]* ]]; then
	echo "Cannot build $commit in $source: its makefiles need a path without spaces or punctuation. Set TMPDIR to such a folder." >&2
	exit 1
fi
git archive "$commit" | tar -x -C "$source"
# With PRECOMPILE_FLAGS, 0.11.0 compiles its engines with a modified wazero. Without them, its speed is comparable with that of later releases.
MAKEFLAGS='' make -C "$source" build PRECOMPILE_FLAGS=
install -D "$source/bin/recto" "$out"
