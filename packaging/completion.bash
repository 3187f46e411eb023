# Completes commands and options.  Reads them from the output of --help, so it needs no list of its own.
_jotchain() {
    local word commands=() current=${COMP_WORDS[COMP_CWORD]}
    for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        # Pass only command names, so that the program prints its help and does nothing else.
        [[ $word =~ ^[a-z][a-z-]*$ ]] || break
        commands+=("$word")
    done
    mapfile -t COMPREPLY < <(compgen -W "$(jotchain "${commands[@]}" --help 2>/dev/null |
        sed '/^Arguments:/,/^$/d; /^Example:/,$d' |
        grep -oE '^  ([a-z][a-z-]*|(-[a-z],)?--[a-z-]+)' | sed 's/.*,//')" -- "$current")
}
complete -o default -F _jotchain jotchain
