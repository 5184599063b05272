#!/usr/bin/env bash
# release [--all | --full] [--restart] [--reading FILE] [--list | PART…]: run the checks of a release, or some of them
# tests/README.md has their times. --all adds the slow parts that are due: those whose files changed since the last release.
# --full runs every part, due or not, and everything instead of a sample. That takes many hours. A named part always counts.
# The release skips a part that has passed since its files last changed. --restart runs it again.
# --reading keeps only the parts that a change of FILE repeats, also the slow ones.
source tests/checks/library
source tests/checks/inputs
source tests/checks/parts

slow_parts=none sample=' --sample' no_large=' -E _large$' in_debian='' kind=sample restart=false reading='' words=()
while [ $# -gt 0 ]; do
    case $1 in
        --all) [ $slow_parts = all ] || slow_parts=due ;;
        --full) slow_parts=all sample='' no_large='' in_debian=' --full' kind=full ;;
        --restart) restart=true ;;
        --reading) reading=$(realpath -ms --relative-to=. -- "${2:?needs a file}") slow_parts=all && shift ;;
        --list) words+=("$1") ;;
        *) words+=("$1") slow_parts=all ;;
    esac
    shift
done
[[ $reading != ..* ]] || { echo "--reading needs a file of this project" >&2 && exit 2; }

last_release=$(cat "$(printf '%s\n' tests/released/*/commit | sort -V | tail -1)")
if [ $slow_parts = due ] && ! git cat-file -e "$last_release^{commit}" 2>/dev/null; then
    echo "This folder lacks the commit of the last release, so all slow parts are due." >&2
    slow_parts=all
fi
[ $slow_parts != due ] || present=$(work_tree)

# Sets `files` to the files and folders that a part is about. These include the scripts of the checks that its command calls.
about() { # command, files and folders
    local rest=$1
    files=$2
    while [[ $rest =~ \./bootstrap\ ([a-z]+)(.*) ]]; do
        files+=" tests/checks/${BASH_REMATCH[1]}.sh" rest=${BASH_REMATCH[2]}
    done
}

part() { # name, command, the files and folders that it is about
    local files
    about "$2" "$3"
    [ -z "$reading" ] || [ -n "$(select_inputs "$files" <<<"$reading")" ] || return 0
    parts+=("$1: $2")
    inputs[$1]=$files
}

slow_part() { # as for `part`
    local files
    about "$2" "$3"
    case $slow_parts in
        none) return 0 ;;
        due) [ "$(list_inputs "$last_release" "$files")" != "$(list_inputs "$present" "$files")" ] || return 0 ;;
    esac
    part "$@"
}

# Prints a pattern for the names of the tests in a folder of tests/.
tests_in() { # folder, more names
    local names
    names=$(basename -s .sh "tests/$1"/*.sh | paste -sd '|')
    echo "^($1_)?($names|unit${2:+|$2})(_large)?\$"
}

source tests/checks/release_parts
choose_parts "${words[@]}"

remember_parts build-release/$kind
if $restart; then forget_parts; fi
run_parts
