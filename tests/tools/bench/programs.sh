#!/usr/bin/env bash
# programs.sh CONCLAVE: events per second with the examples of --program. The processor time is that of Conclave and its
# children together. The second round has a busy loop on every core.
source "$(dirname "$0")/../../cli/program/library"
TIMEFORMAT='%R %U %S'
examples=('python3 my_raft.py')
if installed node; then examples+=('node my_raft.js'); fi
if installed go; then go build my_raft.go && examples+=(./my_raft); fi
printf 'duration: 60s\ncluster: {nodes: 5}\nalgorithm: my_raft\nfaults: [{every: 5s, for: 1s, crash: leader}]\n' >crashes.yaml

measure() { # TITLE
    for example in "${examples[@]}"; do
        rm -f runs.db
        { time ends_with 0 sweep crashes.yaml --program "$example" --seeds 1..100 --jobs 1 --db runs.db; } 2>took
        awk -v name="$example$1" -v events="$(sqlite3 runs.db 'SELECT sum(events) FROM run')" \
            '{ printf "%-26s %7d events per processor second, %7d per second\n", name, events / ($2 + $3), events / $1 }' took
    done
}
measure ''
touch busy
for _ in $(seq "$(nproc)"); do while [ -e "$work/busy" ]; do :; done & done
measure ', busy'
rm busy
wait
