#!/usr/bin/env bash
# The scripts that run on a Mac use no feature of bash 4, and no option that BSD's tools lack.
source "$(dirname "$0")/../../library"
cd "$root"

# PATTERN, then a line that it must find.
rules=(
    '\b(mapfile|readarray|coproc)\b'               'mapfile -t a'
    '\b(declare|local|typeset) +-[a-zA-Z]*[Agnlu]' 'declare -A a'
    '\$\{[\w@*]+(\[[^]]*\])?(\^|,|@[A-Za-z]\})'    'echo ${a,,}'
    '\$\{\w+\[-[0-9]'                              'echo ${a[-1]}'
    '\$\{\w+:[0-9]*: ?-[0-9]'                      'echo ${a:0:-1}'
    ';;&|;&|\|&|&>>'                               'a |& b'
    '\[\[? +(! +)?-v '                             '[[ -v a ]]'
    '\bwait +-n|\bread\b[^;|]* -[iN] |\{\w+\}[<>]' 'wait -n'
    '\b(globstar|lastpipe|inherit_errexit)\b'      'shopt -s globstar'
    '\$\{?(EPOCH[A-Z]+|BASHPID)'                   'echo $EPOCHSECONDS'
    '\{[0-9]+\.\.[0-9]+\.\.'                       'echo {1..9..2}'
    '\b(sha256sum|tac|timeout|realpath|setsid) '   'cat a | sha256sum -'
    '\bnproc\b(?! 2>/dev/null \|\|)'               'make -j $(nproc)'
    '\bgrep +-\w*P|\bsed +-\w*[irz]\b'             'grep -oP a'
    '\b(stat +-c|date +-d|readlink +-f|xargs +-[rd])|\bfind\b.* -printf' 'stat -c %s a'
)
scripts=(bootstrap cmake/commands/* cmake/wheel/build .ci/macos tests/tools/checks/{library,test.sh})

for ((i = 0; i < ${#rules[@]}; i += 2)); do
    grep -qP -- "${rules[i]}" <<<"${rules[i + 1]}" || fail "the rule misses: ${rules[i + 1]}"
    if grep -nP -- "^[^#]*(${rules[i]})" "${scripts[@]}"; then fail "this does not work on a Mac"; fi
done

# With `set -u`, bash 3.2 takes an empty array for an unset variable. So an array that begins empty needs a guard.
for script in "${scripts[@]}"; do
    for array in $(grep -oP '\b\w+(?==\(\))' "$script" | sort -u); do
        grep -qE "\\\$\\{#$array\\[@\\]\\} -(gt|eq) 0 \\] \\|\\| (return|sh|\\{)" "$script" && continue
        if grep -nP "(?<!\\+)\"\\$\\{$array\\[@\\][}/]" "$script"; then fail "$script: $array can be empty here"; fi
    done
done
