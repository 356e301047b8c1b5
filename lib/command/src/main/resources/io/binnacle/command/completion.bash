# bash completion for PROGRAM                              -*- shell-script -*-

__PROGRAM_complete() {
    local IFS=$'\n' answer directive word words=() rest=" $COMP_LINE"
    # Bash also splits at = and :, so join the words that no blank separates.
    for word in "${COMP_WORDS[@]:0:COMP_CWORD+1}"; do
        [[ $rest != [[:blank:]]* ]] || words+=('')
        words[${#words[@]} - 1]+=$word
        rest=${rest#"${rest%%[![:blank:]]*}"}
        rest=${rest:${#word}}
    done
    COMPREPLY=()
    answer=$("${words[0]}" __completeNoDesc "${words[@]:1}" 2>/dev/null) || return
    directive=${answer##*:}
    answer=${answer%:*}
    if [ "$directive" = 16 ]; then
        compopt -o dirnames 2>/dev/null
    elif [ "$directive" = 0 ] && [ -z "$answer" ]; then
        compopt -o default 2>/dev/null
    fi
    # shellcheck disable=SC2207
    COMPREPLY=($(compgen -W "$answer" -- "$2"))
}

complete -F __PROGRAM_complete PROGRAM
