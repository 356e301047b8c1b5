# fish completion for PROGRAM                              -*- shell-script -*-

function __PROGRAM_complete
    set -l words (commandline -opc)
    set -l last (commandline -ct)
    set -l answer ($words[1] __complete $words[2..-1] "$last" 2>/dev/null)
    or return
    set -l directive $answer[-1]
    set -e answer[-1]
    if test "$directive" = ":16"
        __fish_complete_directories "$last"
    else if test "$directive" = ":0" -a (count $answer) -eq 0
        __fish_complete_path "$last"
    else
        printf '%s\n' $answer
    end
end

complete -c PROGRAM -e
complete -c PROGRAM -f -a '(__PROGRAM_complete)'
