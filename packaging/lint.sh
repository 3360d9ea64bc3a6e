#!/usr/bin/env bash
# Lints what is new since a commit: packaging/lint.sh GOLANGCI-LINT COMMIT
#
# Lines that were only moved, into another file or folder, are not new: git marks
# them, and they are given to the linter as lines that were there. Files that git
# does not know yet are new. A clone without the commit (a shallow one) has nothing
# to compare with, and fails.
set -euo pipefail
lint=$1 since=$2
if ! git rev-parse --quiet --verify "$since^{commit}" >/dev/null 2>&1; then
	echo "lint: this clone lacks commit $since, so new lines cannot be found. Run: git fetch --unshallow" >&2
	exit 1
fi
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
cp "$(git rev-parse --git-path index)" "$temp/index"
export GIT_INDEX_FILE=$temp/index
git add --intent-to-add -- '*.go'
git -c color.diff.newMoved=cyan diff -l0 --color=always --color-moved=plain --color-moved-ws=ignore-all-space \
	--ws-error-highlight=none --no-ext-diff --src-prefix=a/ --dst-prefix=b/ "$since" -- '*.go' |
	sed -E $'s/^\x1b\\[36m\\+.*/ moved/; s/\x1b\\[[0-9;]*m//g' > "$temp/new.patch"
unset GIT_INDEX_FILE
"$lint" run --allow-parallel-runners --new-from-patch="$temp/new.patch" --show-stats=false ./...
