#!/usr/bin/env bash
# completion.sh CONCLAVE: types commands into real shells, presses the tab key, and reads what the line became.
# Skips a shell that is not installed.
source "$(dirname "$0")/../../library"
mkdir "$work/bin" "$work/here"
ln -s "$conclave" "$work/bin/conclave"
export PATH=$work/bin:$PATH LINE=$work/line HOME=$work TERM=dumb LC_ALL=C.UTF-8
CONCLAVE_SCENARIOS=$root/scenarios
export CONCLAVE_SCENARIOS
cd "$work/here"
touch my-results.db
failed=0

# Ctrl-X writes the line into the file $LINE, and ends the shell.
cat > "$work/bashrc" <<'END'
PS1='> '
source <(conclave completion bash)
bind -x '"\C-x": printf %s "$READLINE_LINE" > "$LINE.new"; mv "$LINE.new" "$LINE"; kill -9 $$'
END
cat > "$work/.zshrc" <<'END'
PS1='> '
autoload -Uz compinit && compinit -u -d "$HOME/dump"
source <(conclave completion zsh)
show() { printf %s "$BUFFER" > "$LINE.new"; mv "$LINE.new" "$LINE"; kill -9 $$ }
zle -N show && bindkey '^X' show
END
mkdir -p "$work/.config/fish"
conclave completion fish > "$work/.config/fish/conclave.fish"

in_terminal() { # shell command, keys
    rm -f "$LINE"
    { printf '%s' "$2"; for ((i = 0; i < 100; i++)); do [ ! -e "$LINE" ] || break; sleep 0.1; done; } \
        | timeout 20 script -qec "$1" /dev/null > "$work/terminal" 2>&1 || true
    cat "$LINE" 2> /dev/null || cat "$work/terminal"
}

becomes() { # what is typed, what the line becomes
    local line shell
    for shell in bash zsh fish; do
        command -v $shell > /dev/null || continue
        case $shell in
        bash) line=$(in_terminal "bash --rcfile '$work/bashrc' -i" "$1"$'\t\x18') ;;
        zsh) line=$(in_terminal "env ZDOTDIR='$work' zsh -d -i" "$1"$'\t\x18') ;;
        fish) # checks the list of words for the last word
            line=$(fish -c "source ~/.config/fish/conclave.fish; complete -C '$1'" | cut -f1)
            [[ $line == *= || $line == */ ]] || line+=' '
            [[ $1 != *' '* ]] || line="${1% *} $line"
            ;;
        esac
        [ "${line% }" = "${2% }" ] || { echo "$shell: '$1' becomes '$line', not '$2'"; failed=1; }
    done
}

becomes 'conclave thres' 'conclave threshold '
becomes 'conclave run quicks' 'conclave run quickstart '
becomes 'conclave run quickstart --max-m' 'conclave run quickstart --max-memory '
becomes 'conclave run quickstart --set raft.check_q' 'conclave run quickstart --set raft.check_quorum='
becomes 'conclave run quickstart --set raft.pre_vote=the' 'conclave run quickstart --set raft.pre_vote=thesis '
becomes 'conclave plot my-results.db --kind=sto' 'conclave plot my-results.db --kind=storm '
becomes 'conclave run mongodb-micro-partitions --variant pl' 'conclave run mongodb-micro-partitions --variant plain '
becomes 'conclave compare my-r' 'conclave compare my-results.db '
for shell in bash zsh fish; do
    installed $shell || true
done
exit $failed
