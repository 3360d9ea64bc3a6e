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
exposed=(node/cache node/doc/{accounting,changes,recovery,sight} node/members node/extract/{choices,decode,items,layout,lesson,locale,page,party,site,structured/symbol,sums,taxes,template,trees,trust,value})
# Types that moved from a package into a subpackage and left an alias behind, as SUBPACKAGE.TYPE.
moved=(node/members/nodeaddr.Address node/reader/limits.Limits)
# Of node/cache, only these names are frozen: the types that node/reader exposes, and what a program needs to obtain them.
cache_names='Values|Kind|Readings|Results|Renders|Stats|Key|Open|Options|ErrDamaged|DB(:|\)\.(Values|Close|Size|GiveBack|Damage):)'

if ! git rev-parse --quiet --verify "$release^{commit}" >/dev/null; then
	echo "apidiff: this clone lacks commit $release. Run: git fetch --unshallow" >&2
	exit 1
fi
unmove=
for type in "${moved[@]}"; do
	if [ -n "$(git ls-tree "$release" "${type%.*}")" ]; then
		exposed+=("${type%.*}")
	else
		unmove+="s|/${type%.*}\.${type#*.}\b|/${type%/*}.${type#*.}|g;"
	fi
done
for i in "${!exposed[@]}"; do
	[ -n "$(git ls-tree "$release" "${exposed[i]}")" ] || unset 'exposed[i]' # newer than the release
done
packages=("${supported[@]}" "${exposed[@]}")
if [ "$(cat "$cache/complete" 2>/dev/null)" != "${packages[*]}" ]; then
	source=$(mktemp -d)
	trap 'rm -rf "$source"' EXIT
	mkdir -p "$cache"
	git archive "$release" | tar -x -C "$source"
	for package in "${packages[@]}"; do
		(cd "$source" && "$apidiff" -w "$cache/${package//\//-}" "$module/$package")
	done
	echo "${packages[*]}" >"$cache/complete"
fi

status=0
for package in "${packages[@]}"; do
	changes=$("$apidiff" -incompatible "$cache/${package//\//-}" "$module/$package")
	changes=$(grep -v '^- Revision: value changed' <<<"$changes" || true) # the version of extraction, which is meant to change
	# apidiff does not follow an alias into another package, so it reports every mention of a moved type. Drop those
	# reports, and compare the fields and methods of the type itself with its new declaration.
	changes=$(sed -E "$unmove"'s|'"$module/$package"'\.||g; /: changed from (.+) to \1$/d' <<<"$changes")
	for type in "${moved[@]}"; do
		if [[ ${type%/*} == "$package" && $unmove == *"/${type%.*}\\."* ]]; then
			members=$("$apidiff" -incompatible "$cache/${package//\//-}" "$module/${type%.*}")
			changes+=$(sed -nE "s/^- (\(\*)?${type#*.}[).:].*/\n&/p" <<<"$members")
		fi
	done
	if [ "$package" = node/cache ]; then
		changes=$(grep -E "^- (\(\*)?($cache_names)" <<<"$changes" || true)
	fi
	if [[ " ${exposed[*]} " == *" $package "* ]]; then
		# Here a name has to stay, but it may use a type of an unsupported package that has moved to another folder.
		changes=$(sed -E 's#[[:alnum:]./-]+/(heading|pattern|stamp)\.#\1.#g; /: changed from (.+) to \1$/d' <<<"$changes")
	fi
	if [ -n "$changes" ]; then
		printf 'apidiff: %s is incompatible with %s:\n%s\n' "$package" "$release" "$changes"
		status=1
	fi
done
exit $status
