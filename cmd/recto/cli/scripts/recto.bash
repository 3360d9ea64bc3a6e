# shellcheck shell=bash
# Completion of recto for bash. "recto __complete WORD..." prints the kind of the last word (words, files or
# folders), and then one candidate per line, with a description after a tab.
_recto() {
	local line=${COMP_LINE:0:COMP_POINT} kind candidate words
	# COMP_WORDS is also split at "=" and ":". Without -r, an escaped space stays in its word.
	# shellcheck disable=SC2162
	IFS=$' \t' read -a words <<<"$line"
	if [[ $line == *[^\\][[:space:]] ]]; then
		words+=("")
	fi
	COMPREPLY=()
	{
		read -r kind
		while IFS=$'\t' read -r candidate _; do
			COMPREPLY+=("$candidate")
		done
	} < <("${1/#\~/$HOME}" __complete "${words[@]:1}" 2>/dev/null)
	case $kind in
	files) compopt -o default ;;
	folders) compopt -o dirnames ;;
	esac
}
complete -F _recto recto
