#!/usr/bin/env bash
# Fails if the supported Go packages, or the types that they expose, have changed incompatibly since a release, or if
# those types differ from the record in lab/exposed/types.txt:
# packaging/apidiff.sh APIDIFF CACHE COMMIT
#
# The API of the release is extracted into CACHE once.
set -euo pipefail
apidiff=$(realpath "${1:?}") release=${3:?}
cache=$(realpath -m "${2:?}")/$release-$(go env GOVERSION)
module=$(go list -m)

# The packages below node/extract are the aliases that lab/aliases generates.
supported=(./node/client ./node/config ./node/doc ./node/extract/... ./node/reader)
record=lab/exposed/types.txt
# A package that programs can import is compared whole, because they need its constants and constructors. The exception
# is node/cache, where only these names are frozen besides the exposed types.
cache_names='Readings|Results|Renders|Key|Open|Options|ErrDamaged|DB(:|\)\.(Values|Close|Size|GiveBack|Damage):)'
# Names that were removed on purpose since the release. The manual showed none of them.
removed='Record\.Listed|IsContainer|\(\*Match\)\.FindNewSentence'

if ! git rev-parse --quiet --verify "$release^{commit}" >/dev/null; then
	echo "apidiff: this clone lacks commit $release. Run: git fetch --unshallow" >&2
	exit 1
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$cache" "$work/release"
go build -buildvcs=false -o "$work/exposed" ./lab/exposed

# from_release FILE COMMAND... stores in FILE what COMMAND prints in the release's source, unless FILE exists.
from_release() {
	[ ! -f "$1" ] || return 0
	[ -f "$work/release/go.mod" ] || git archive "$release" | tar -x -C "$work/release"
	(cd "$work/release" && "${@:2}") >"$1.part"
	mv "$1.part" "$1"
}

status=0
"$work/exposed" . "${supported[@]}" >"$work/types"
if ! diff "$record" "$work/types"; then
	echo "apidiff: the exposed types differ from $record. A release would freeze each new type (>):" \
		"keep it out of exported fields and signatures. If a type has only moved or gone (<), correct the record."
	status=1
fi

released_types=$cache/types-$(cat lab/exposed/*.go "$0" | git hash-object --stdin)
from_release "$released_types" "$work/exposed" . "${supported[@]}"
from_release "$released_types-roots" go list "${supported[@]}"
packages=$(sed "s|^$module/||; s| .*||" "$released_types-roots" "$released_types" | sort -u)

# current_folder FOLDER prints where a package of the release is now. Only an internal package can move, and it is
# recognised by its name.
current_folder() {
	local found
	found=$(sed -nE "s|^(.*/${1##*/}) .*|\1|p" "$work/types" | uniq)
	if [[ /$1 == */internal/* && $(wc -w <<<"$found") -eq 1 ]]; then echo "$found"; else echo "$1"; fi
}

# apidiff reports every mention of a moved type as a change. This sed script restores the former paths, after which
# both sides of such a report are equal.
unmove=
for package in $packages; do
	unmove+="s|$module/$(current_folder "$package")\.|$module/$package.|g;"
done

for package in $packages; do
	api=$cache/${package//\//-} current=$(current_folder "$package")
	types=$(sed -n "s|^$package ||p" "$released_types" | paste -sd '|')
	case /$package in
	*/internal/*) names="($types)\b" ;;
	/node/cache) names="($types)\b|$cache_names" ;;
	*) names=. ;;
	esac
	from_release "$api" "$apidiff" -w /dev/stdout "$module/$package"
	# Revision is the version of extraction, which is meant to change. The changelog explains each removal.
	changes=$("$apidiff" -allow-internal -incompatible "$api" "$module/$current" | sed -nE "$unmove s|$module/$package\.||g
		/: changed from (.+) to \1$/d; /^- Revision: value changed/d; /^- ($removed): removed/d; /^- (\(\*)?($names)/p")
	if [ -n "$changes" ]; then
		printf 'apidiff: %s is incompatible with %s:\n%s\n' "$current" "$release" "$changes"
		status=1
	fi
done
exit $status
