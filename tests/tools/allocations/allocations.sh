#!/usr/bin/env bash
# allocations.sh CONCLAVE N [COMMAND]: lets N evenly spaced allocations of whole commands fail, one in each run.
# With COMMAND, only for this command.
# A run must have the status and output of an undisturbed run, or status 3 and a message.
# Files must be complete or missing.
source "$(dirname "$0")/../../library"
set +e # most commands here are meant to fail
shopt -s nullglob
failures=$2
only=${3:-}
cd "$root" || exit 2
cc -shared -fPIC -O1 -fno-builtin tests/tools/allocations/fail_allocation.c -o "$work/fail.so" || exit 1
"$conclave" sweep quickstart --seeds 1..3 --db "$work/three.db" --quiet 2>"$work/log" || exit 1
"$conclave" sweep quickstart --seeds 1..3 --vary raft.pre_vote=true,false --db "$work/two.db" --quiet 2>"$work/log" || exit 1
sed '1,/^%%$/d' tests/properties/fuzz/import-seeds/ping >"$work/rtt.txt"
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 4s' 'faults: [{at: 1s, for: 1s, isolate: follower}]' >"$work/short.yaml"
# The merged text outgrows the buffer of a stream.
printf 'extends: short.yaml\nfaults:\n' >"$work/long.yaml"
seq -f '  - {at: %gms, for: 1ms, latency: 1000us..2000us}' 500 10 2990 >>"$work/long.yaml"

wrong() { fail "allocation $1 of $2: $3" "$own/log"; }

# contents KIND FILE: what must be the same in each run.
contents() {
    case $1 in
    text) cat "$2" ;;
    database) sqlite3 "$2" 'SELECT seed, trace_hash, scenario_text FROM run ORDER BY seed' 'SELECT count(*) FROM election' ;;
    esac
}

# try KIND COMMAND…: the command makes a `text`, a `database`, or `nothing`. MADE in the command is the name of this file.
try() {
    local made=$1 count stride at status found own all=0
    shift
    [ "${only:-$1}" = "$1" ] || return 0
    own=$(mktemp -d "$work/XXXXXX")
    set -- "${@//MADE/$own/made}"
    COUNT_INTO=$own/count LD_PRELOAD=$work/fail.so "$conclave" "$@" >"$own/whole_said" 2>"$own/log" || wrong 0 "$*" "fails by itself"
    read -r count <"$own/count"
    contents "$made" "$own"/made* >"$own/whole" || wrong 0 "$*" "made nothing"
    stride=$(((count + failures - 1) / failures))
    [ "$1" != import ] || all=100 # while it reads the file, which takes little time
    for at in $(seq $all) $(seq $((1 + 7 * ${#*} % stride)) $stride "$count"); do
        rm -f "$own"/made*
        FAIL_AT=$at LD_PRELOAD=$work/fail.so "$conclave" "$@" >"$own/said" 2>"$own/log"
        status=$?
        echo >>"$work/runs"
        case $status in
        0) diff "$own/whole_said" "$own/said" || wrong "$at" "$*" "another output" ;;
        3) [ -s "$own/log" ] || wrong "$at" "$*" "silent" ;;
        *) wrong "$at" "$*" "status $status" ;;
        esac
        found=("$own"/made*)
        [[ ${found[*]} != *.part* ]] || wrong "$at" "$*" "left an unfinished file"
        if [ ${#found[@]} -eq 0 ]; then
            [ $status -eq 3 ] || [ "$made" = nothing ] || wrong "$at" "$*" "made nothing"
            continue
        fi
        if [ "$made" = database ]; then
            [ "$(sqlite3 "${found[0]}" 'PRAGMA integrity_check')" = ok ] || wrong "$at" "$*" "torn database"
            [ $status -eq 0 ] || continue
        fi
        contents "$made" "${found[0]}" | cmp - "$own/whole" || wrong "$at" "$*" "another file"
    done
}

tries=()
try database run quickstart --db MADE --quiet & tries+=($!)
try database sweep quickstart --seeds 1..2 --jobs 1 --db MADE --quiet & tries+=($!)
try text run quickstart --quiet --trace MADE & tries+=($!)
try text timeline quickstart -o MADE.svg & tries+=($!)
try text shrink quickstart --for 'elections > 0' -o MADE & tries+=($!)
try text shrink "$work/short.yaml" --for 'elections > 0' --twin raft.pre_vote=true -o MADE --quiet & tries+=($!)
try database run "$work/long.yaml" --db MADE --quiet & tries+=($!)
try database merge MADE "$work/three.db" & tries+=($!)
try text report "$work/three.db" -o MADE.html & tries+=($!)
try text timeline quickstart --format perfetto -o MADE.json & tries+=($!)
try text plot "$work/two.db" --kind trade-off -o MADE.svg & tries+=($!)
try text plot "$work/two.db" --kind leadership -o MADE.svg & tries+=($!)
try text import tests/unit/import/samples/etcd-compose.yaml -o MADE & tries+=($!)
try text import tests/unit/import/samples/consul.hcl -o MADE & tries+=($!)
try text import tests/unit/import/samples/etcd.conf.yml --ping "$work/rtt.txt" -o MADE & tries+=($!)
try database logs tests/data/logs/nomad.log.gz --db MADE & tries+=($!)
try nothing run quickstart --json & tries+=($!)
try nothing compare "$work/two.db" & tries+=($!)
try nothing why "$work/three.db" --run 1 & tries+=($!)
try nothing replay "$work/three.db" 1 & tries+=($!)
try nothing check swarm & tries+=($!)
try nothing hunt quickstart --seeds 1..2 --jobs 1 --for 'elections >= 0' & tries+=($!)
failed=0
for one in "${tries[@]}"; do wait "$one" || failed=1; done
[ $failed -eq 0 ] || exit 1
echo "$(wc -l <"$work/runs") runs with an allocation that failed: all ended well or said so"
