# Completion of recto for fish. "recto __complete WORD..." prints the kind of the last word (words, files or
# folders), and then one candidate per line, with a description after a tab.
function __recto_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~' -- $HOME $words[1])
    set -e words[1]
    $program __complete $words "$current" 2>/dev/null
end

complete -c recto -f -a '(__recto_complete | string match -rv "^(words|files|folders)\$")'
complete -c recto -n '__recto_complete | string match -qr "^(files|folders)\$"' -F
