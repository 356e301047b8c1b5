# bash completion for PROGRAM                              -*- shell-script -*-

__PROGRAM_complete() {
    local IFS=$'\n' answer directive words=("${COMP_WORDS[@]:1:COMP_CWORD}")
    COMPREPLY=()
    answer=$("${COMP_WORDS[0]}" __completeNoDesc "${words[@]}" 2>/dev/null) || return
    directive=${answer##*:}
    answer=${answer%:*}
    if [ "$directive" = 16 ]; then
        compopt -o dirnames 2>/dev/null
    elif [ "$directive" = 0 ] && [ -z "$answer" ]; then
        compopt -o default 2>/dev/null
    fi
    # shellcheck disable=SC2207
    COMPREPLY=($(compgen -W "$answer" -- "${COMP_WORDS[COMP_CWORD]}"))
}

complete -F __PROGRAM_complete PROGRAM
