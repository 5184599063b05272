#!/usr/bin/env bash
# crashes.sh CONCLAVE [PROGRAM]: a crash gives each outcome of analysis/program/disk/unsynced.h, and no other one.
# PROGRAM is built from tests/compatibility/go/files. Without it, the test takes files.c.
program=${2:+$(realpath "$2")}
source "$(dirname "$0")/library"
if [ -z "$program" ]; then
    needs cc
    cc -o files "$root/tests/compatibility/native/files.c" -pthread
    program=./files
fi
crash='{at: 20s, for: 1s, crash: n1}'
copies=1 lives=() outcomes=()

# expects OUTCOMES STEPS [STEPS OF THE NEXT LIFE]: adds a case. The seed decides for each file, so copies show all
# outcomes. A step is VERB or VERB=WORD; a=3 writes "aaa". @ is the path of the file. An outcome - is an empty file.
expects() {
    local copy life step steps name=case${#outcomes[@]}
    outcomes+=("$1")
    for life in $(seq 0 $(($# - 1))); do
        steps=''
        [ $life -lt $(($# - 1)) ] && step=${*:life+2:1} || step=show
        for step in $step; do [[ $step = *=* ]] && steps+=" $step" || steps+=" $step=."; done
        for ((copy = 0; copy < copies; copy++)); do lives[life]+=" file=$name.$copy${steps//@/$name.$copy}"; done
    done
}

# happen FAULTS: runs the cases, and checks their outcomes.
happen() {
    local i found
    serves "$program" 'start_spread: 0s' files:
    for i in "${!lives[@]}"; do echo "  life$((i + 1)): '${lives[i]}'"; done >>trial.yaml
    tries 0,1 --set "faults=[$1]" --set duration=99s
    omits 'failed:' 'not deterministic'
    for i in "${!outcomes[@]}"; do
        found=$(sed -n "s/.* prints has case$i\.[0-9]* -//p" out | sed 's/^$/-/' | LC_ALL=C sort -u | paste -sd' ')
        [ "$found" = "${outcomes[i]}" ] || fail "case $i has the outcomes '$found', not '${outcomes[i]}'" err
    done
    lives=() outcomes=()
}

# ---- Unsynced writes are lost from the end ----
copies=48
expects '- a1 a1b1' 'open a=1 b=1 close'
expects 'a1 a1b1' 'open=wa a=1 fsync seek=0 b=1 close'
expects 'a4000 a4000b200 a4000b96' 'open a=4000 fdatasync b=200 close'
expects 'a1b1a1 a1b1c3 a3' 'open=w a=3 fsync seek=1 b=1 c=3 close'
expects 'a1b1z7 a1z8' 'open fallocate=9 a=1 fsync b=1 close'
expects '- z5a1' 'open seek=5 a=1 close'
expects '- a1' 'open a=1 sync_folder chmod close'
expects 'a1 a1b1' 'open a=1 begin_fsync sleep=1 b=1 sleep=5 close'
expects 'a1 b1' 'open a=1 fsync map=r seek=0 b=1 close'
expects '- a1' 'file=@.new open a=1 close file=@ rename_from=.new'
expects '- a1' 'file=@.old open a=1 close rename=.2 file=@.old.2 link=.3 file=@ rename_from=.old.2.3'
expects '- b1' 'open a=1 map=w close unlink open b=1 close'
expects '- b1' 'open a=1 fsync truncate=0 seek=0 b=1'
happen "$crash"
says '21.000000000 n1 lost in its crash at 20.000000 s: 1 of 1 unsynced write (104 bytes) to /conclave/case2.'
omits 'to /conclave/life'

# ---- These writes survive ----
copies=8
expects a1b1 'open=s a=1 b=1'
expects b1 'open a=1 fsync file=@.new open b=1 file=@ rename_from=.new'
expects b1 'open a=1 fsync open=t b=1 close'
expects a1 'open a=2 truncate=1'
expects a1 'open a=1 sync_file_range'
expects a1b1 'open a=1 map=w b=1'
expects a1 'open a=1 link=.2 file=@.2 open fsync'
happen "$crash"
omits 'lost in'
expects a1 'open a=1'
lives[0]+=' syncfs=.'
happen "$crash"

# ---- Only the last close counts, and msync covers only mapped files ----
if [ "$program" = ./files ]; then
    copies=12
    expects b1 'open a=1 fsync open=t close_copy b=1 close'
    expects '- b1' 'open a=1 fsync open=t b=1 close_copy'
    expects '- b1' 'open a=1 fsync open=t b=1'
    expects a1 'open a=1 msync'
    lives[0]+=' child=.'
    happen "$crash"
fi

# ---- A sync counts when it has ended. Writeback comes after 30 s ----
copies=24
expects '- a1' 'open a=1 begin_fsync sleep=1'
happen "{at: 0s, for: 30s, disk_stall: n1}, $crash"
expects 'a1b1 a1b1c1' 'open a=1' 'open=a b=1' 'open=a c=1'
happen '{at: 28s, for: 1s, kill: n1}, {at: 30s, for: 1s, kill: n1}, {at: 60s, for: 1s, crash: n1}'

# ---- After a kill the writes stay, but they are still unsynced ----
expects a1 'open a=1'
happen '{at: 0s, for: 30s, disk_stall: n1}, {at: 5s, for: 1s, kill: n1}'
expects '- a1 a1b1' 'open a=1' 'open=a b=1'
expects a1 'open a=1' 'open fsync'
happen "{at: 5s, for: 1s, kill: n1}, $crash"
expects '- a1' 'open a=1'
expects b1 'open a=1 fsync open=t b=1'
happen "{at: 5s, for: 16s, kill: n1}, $crash"
expects a1 'open a=1'
happen '{at: 5s, for: 36s, stop: n1}, {at: 40s, for: 1s, crash: n1}'
expects '- a1' 'open a=1'
happen '{at: 5s, for: 60s, crash: n1}'
echo 'a crash loses what was not synced'
