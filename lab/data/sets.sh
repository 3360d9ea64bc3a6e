# shellcheck shell=bash
# Functions for scripts that read the data sets.

: "${RECTO_DATA:?is not set. Run this script through make, or set it to the folder of the data sets.}"

# need_sets [SET...]: exit unless RECTO_DATA has all of these sets, and at least one set.
need_sets() {
	local set present=("$RECTO_DATA"/*/)
	for set in "$@"; do
		if [ ! -d "$RECTO_DATA/$set" ]; then
			echo "The data set $set is not in $RECTO_DATA. docs/develop/data.md lists the sets that make data downloads." >&2
			exit 1
		fi
	done
	if [ ! -d "${present[0]}" ]; then
		echo "$RECTO_DATA has no data sets. Run make data, or correct RECTO_DATA." >&2
		exit 1
	fi
}

# has_set PATH: succeed if the set that PATH belongs to is in RECTO_DATA. Each missing set is reported once.
has_set() {
	local set=${1#"$RECTO_DATA"/}
	set=${set%%/*}
	[ ! -d "$RECTO_DATA/$set" ] || return 0
	[[ ${skipped_sets:-} == *" $set "* ]] || echo "Skipped: the data set $set is not in $RECTO_DATA."
	skipped_sets+=" $set "
	return 1
}
