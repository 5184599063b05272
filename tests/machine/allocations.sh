#!/usr/bin/env bash
# allocations.sh CONCLAVE N [COMMAND]: lets N evenly spaced allocations of whole commands fail, one in each run.
# With COMMAND, only for this command.
# A run must end normally, or with status 3 and a message. Files must be complete or missing.
source "$(dirname "$0")/../library"
set +e # most commands here are meant to fail
shopt -s nullglob
failures=$2
only=${3:-}
cd "$root" || exit 2
cc -shared -fPIC -O1 -fno-builtin tests/machine/fail_allocation.c -o "$work/fail.so" || exit 1
"$conclave" sweep quickstart --seeds 1..3 --db "$work/three.db" --quiet 2>"$work/log" || exit 1
"$conclave" sweep quickstart --seeds 1..3 --vary raft.pre_vote=true,false --db "$work/two.db" --quiet 2>"$work/log" || exit 1
sed '1,/^%%$/d' tests/fuzz/import-seeds/ping >"$work/rtt.txt"

wrong() { fail "allocation $1 of $2: $3" "$own/log"; }

# try KIND COMMAND…: KIND says what the command makes. MADE in the command is the name of this file.
# A `text`, and output of the kind `said`, must always be the same. A `story` of `shrink` can
# differ, because an attempt without memory shows nothing.
try() {
    local made=$1 count stride at status found own all=0
    shift
    [ "${only:-$1}" = "$1" ] || return 0
    own=$(mktemp -d "$work/XXXXXX")
    set -- "${@//MADE/$own/made}"
    COUNT_INTO=$own/count LD_PRELOAD=$work/fail.so "$conclave" "$@" >"$own/said" 2>"$own/log" || wrong 0 "$1" "fails by itself"
    read -r count <"$own/count"
    found=("$own"/made*)
    [ "$made" != text ] || mv "${found[0]}" "$own/whole"
    mv "$own/said" "$own/whole_said"
    stride=$(((count + failures - 1) / failures))
    [ "$1" != import ] || all=100 # while it reads the file, which takes little time
    for at in $(seq $all) $(seq $((1 + 7 * ${#*} % stride)) $stride "$count"); do
        found=("$own"/made*)
        [ ${#found[@]} -eq 0 ] || rm -f "${found[@]}"
        FAIL_AT=$at LD_PRELOAD=$work/fail.so "$conclave" "$@" >"$own/said" 2>"$own/log"
        status=$?
        echo >>"$work/runs"
        case $status in
        0 | 1) ;;
        3) [ -s "$own/log" ] || wrong "$at" "$1" "silent" ;;
        *) wrong "$at" "$1" "status $status" ;;
        esac
        [ "$made" != said ] || [ $status -eq 3 ] || cmp "$own/said" "$own/whole_said" || wrong "$at" "$1" "a piece is missing"
        found=("$own"/made*)
        if [ ${#found[@]} -eq 0 ]; then
            [ $status -ne 0 ] || [ "$made" = nothing ] || [ "$made" = said ] || wrong "$at" "$1" "made nothing"
            continue
        fi
        case $made in
        database)
            [ "$(sqlite3 "${found[0]}" 'PRAGMA integrity_check')" = ok ] || wrong "$at" "$1" "torn database"
            [ $status -ne 0 ] || [ "$(sqlite3 "${found[0]}" 'SELECT count(*) > 0 FROM run')" = 1 ] || wrong "$at" "$1" "lost runs"
            ;;
        text | story) [ $status -le 1 ] || wrong "$at" "$1" "left half a file" ;;&
        text) cmp "${found[0]}" "$own/whole" || wrong "$at" "$1" "a piece is missing" ;;
        esac
    done
}

tries=()
try database run quickstart --db MADE --quiet & tries+=($!)
try database sweep quickstart --seeds 1..2 --jobs 1 --db MADE --quiet & tries+=($!)
try text run quickstart --quiet --trace MADE & tries+=($!)
try text timeline quickstart -o MADE.svg & tries+=($!)
try story shrink quickstart --for 'elections > 0' -o MADE & tries+=($!)
try database merge MADE "$work/three.db" & tries+=($!)
try text report "$work/three.db" -o MADE.html & tries+=($!)
try text timeline quickstart --format perfetto -o MADE.json & tries+=($!)
try text plot "$work/two.db" --kind trade-off -o MADE.svg & tries+=($!)
try text plot "$work/two.db" --kind leadership -o MADE.svg & tries+=($!)
try text import tests/import/samples/etcd-compose.yaml -o MADE & tries+=($!)
try text import tests/import/samples/consul.hcl -o MADE & tries+=($!)
try text import tests/import/samples/etcd.conf.yml --ping "$work/rtt.txt" -o MADE & tries+=($!)
try database logs tests/logs/nomad.log.gz --db MADE & tries+=($!)
try said run quickstart --json & tries+=($!)
try said compare "$work/two.db" & tries+=($!)
try said why "$work/three.db" --run 1 & tries+=($!)
try said replay "$work/three.db" 1 & tries+=($!)
try said check swarm & tries+=($!)
try said hunt quickstart --seeds 1..2 --jobs 1 --for 'elections >= 0' & tries+=($!)
failed=0
for one in "${tries[@]}"; do wait "$one" || failed=1; done
[ $failed -eq 0 ] || exit 1
echo "$(wc -l <"$work/runs") runs with an allocation that failed: all ended well or said so"
