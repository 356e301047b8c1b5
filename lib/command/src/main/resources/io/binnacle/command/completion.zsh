#compdef PROGRAM
compdef _PROGRAM PROGRAM

# zsh completion for PROGRAM                               -*- shell-script -*-

_PROGRAM() {
    local answer directive line
    local -a found
    answer=$("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2>/dev/null) || return
    for line in "${(@f)answer}"; do
        case $line in
            :*) directive=${line#:} ;;
            *) line=${line//:/\\:}; found+=("${line/$'\t'/:}") ;;
        esac
    done
    if [ "$directive" = 16 ]; then
        _files -/
    elif (( $#found )); then
        _describe PROGRAM found
    elif [ "$directive" = 0 ]; then
        _files
    fi
}

if [ "$funcstack[1]" = "_PROGRAM" ]; then
    _PROGRAM
fi
