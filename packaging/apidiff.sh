#!/usr/bin/env bash
# Fails if the supported Go packages have changed incompatibly since a release:
# packaging/apidiff.sh APIDIFF CACHE COMMIT
#
# The API of the release is extracted into CACHE once.
set -euo pipefail
apidiff=$(realpath "${1:?}") release=${3:?}
cache=$(realpath -m "${2:?}")/$release-$(go env GOVERSION)
module=$(go list -m)

supported=(node/client node/config node/doc node/extract node/reader)
# The packages whose types the supported packages expose.
exposed=(node/cache node/doc/{accounting,changes,recovery,sight} node/members{,/nodeaddr} node/reader/limits)
# The packages that lab/aliases generates.
aliased=(node/extract/{choices,decode,items,layout,lesson,locale,page,party,site,structured/symbol}
	node/extract/{sums,taxes,template,trees,trust,types,value})
# Of node/cache, only these names are frozen: the types that node/reader exposes, and what a program needs to obtain them.
cache_names='Values|Kind|Readings|Results|Renders|Stats|Key|Open|Options|ErrDamaged|DB(:|\)\.(Values|Close|Size|GiveBack|Damage):)'

if ! git rev-parse --quiet --verify "$release^{commit}" >/dev/null; then
	echo "apidiff: this clone lacks commit $release. Run: git fetch --unshallow" >&2
	exit 1
fi
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
mkdir -p "$cache"

# target_of PACKAGE prints the package to which a package of aliases forwards.
target_of() { sed -n "s|^\timpl \"$module/\(.*\)\"$|\1|p" "$1/aliases.go"; }

# apidiff does not follow an alias into another package, and reports every mention of a moved type as a change.
# This sed script restores the former paths, after which both sides of such a report are equal.
unmove=
for package in "${aliased[@]}"; do
	unmove+="s|/$(target_of "$package")\.|/$package.|g;"
done

# compare OLD NEW [NAMES] compares the release's package OLD with the current package NEW, and sets status if they are
# incompatible. The regular expression NAMES limits the comparison.
status=0
compare() {
	local api=$cache/${1//\//-} changes
	if [ ! -f "$api" ]; then
		[ -f "$source/go.mod" ] || git archive "$release" | tar -x -C "$source"
		(cd "$source" && "$apidiff" -w "$api.part" "$module/$1")
		mv "$api.part" "$api"
	fi
	# Revision is the version of extraction, which is meant to change.
	changes=$("$apidiff" -allow-internal -incompatible "$api" "$module/$2" | sed -nE "$unmove s|$module/$1\.||g
		/: changed from (.+) to \1$/d; /^- Revision: value changed/d; /^- (\(\*)?(${3:-.})/p")
	if [ -n "$changes" ]; then
		printf 'apidiff: %s is incompatible with %s:\n%s\n' "$2" "$release" "$changes"
		status=1
	fi
}

for package in "${supported[@]}" "${exposed[@]}" "${aliased[@]}"; do
	if [ "$package" = node/cache ]; then
		compare "$package" "$package" "$cache_names"
	else
		compare "$package" "$package"
	fi
done

# Compare the fields and methods behind the aliases, and those of the unexported types that they expose.
for package in "${aliased[@]}"; do
	target=$(target_of "$package")
	types=$(sed -nE 's/^type (\w+) =.*/\1\\b|/p' "$package/aliases.go" | tr -d '\n')
	released=$(git ls-tree --name-only "$release" "$target") # empty if the release is older than the move
	compare "${released:-$package}" "$target" "${types}[^A-Z(]"
done
exit $status
