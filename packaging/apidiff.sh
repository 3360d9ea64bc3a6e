#!/usr/bin/env bash
# Fails if the supported Go packages have changed incompatibly since a release:
# packaging/apidiff.sh APIDIFF CACHE COMMIT
#
# The API of the release is extracted into CACHE once.
set -euo pipefail
apidiff=$1 cache=$2/$3-$(go env GOVERSION) release=$3
module=$(go list -m)

supported=(node/client node/config node/doc node/extract node/reader)
# The packages whose types the supported packages expose.
exposed=(node/cache node/doc/sight node/members node/extract/{choices,decode,items,layout,lesson,locale,page,party,site,structured/symbol,sums,taxes,trees,trust,value})

if ! git rev-parse --quiet --verify "$release^{commit}" >/dev/null; then
	echo "apidiff: this clone lacks commit $release. Run: git fetch --unshallow" >&2
	exit 1
fi
if [ ! -f "$cache/complete" ]; then
	source=$(mktemp -d)
	trap 'rm -rf "$source"' EXIT
	mkdir -p "$cache"
	git archive "$release" | tar -x -C "$source"
	for package in "${supported[@]}" "${exposed[@]}"; do
		(cd "$source" && "$apidiff" -w "$cache/${package//\//-}" "$module/$package")
	done
	touch "$cache/complete"
fi

status=0
for package in "${supported[@]}" "${exposed[@]}"; do
	changes=$("$apidiff" -incompatible "$cache/${package//\//-}" "$module/$package")
	changes=$(grep -v '^- Revision: value changed' <<<"$changes" || true) # the version of extraction, which is meant to change
	if [[ " ${exposed[*]} " == *" $package "* ]]; then
		# Here a name has to stay, but it may use a type that moved to node/store: no supported package exposes those.
		changes=$(sed -E 's|/node/store/|/node/|g; /: changed from (.+) to \1$/d' <<<"$changes")
	fi
	if [ -n "$changes" ]; then
		printf 'apidiff: %s is incompatible with %s:\n%s\n' "$package" "$release" "$changes"
		status=1
	fi
done
exit $status
