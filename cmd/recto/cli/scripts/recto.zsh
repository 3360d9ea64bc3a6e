#compdef recto
# Completion of recto for zsh. "recto __complete WORD..." prints the kind of the last word (words, files or
# folders), and then one candidate per line, with a description after a tab.
_recto() {
	local -a lines candidates
	lines=("${(@f)$(${~words[1]} __complete "${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)}")
	compset -P 1 '-*='
	case $lines[1] in
	files) _files ;;
	folders) _files -/ ;;
	*)
		candidates=("${(@)lines[2,-1]/$'\t'/:}")
		_describe recto candidates
		;;
	esac
}

if [[ $funcstack[1] == _recto ]]; then # loaded from a folder in $fpath
	_recto "$@"
else
	compdef _recto recto
fi
