#!/usr/bin/env bash
# own_lock.sh CONCLAVE: a user's code keeps a name that Conclave has since given to `lock`, its systems, or `echo`.
source "$(dirname "$0")/library"

for name in redis_lock echo lock; do
    sed "s/name=\"my_lease\"/name=\"$name\"/" my_lease.py >mine.py
    printf 'algorithm: %s\n%s: {interval: 1s}\ncluster: {nodes: 2}\nduration: 10s\n' $name $name >mine.yaml
    mine=(--program 'python3 mine.py')
    ends_with 0 run mine.yaml "${mine[@]}" --set "$name.ttl=5s" --db $name.db
    ends_with 0 replay $name.db 1 "${mine[@]}"
    refuses 'needs the algorithm' replay $name.db 1
    ends_with 0 check mine.yaml "${mine[@]}" --set 'faults=[{at: 5s, crash: leader}]' --json && is diagnostics '[]'
done
if installed gnuplot; then # a report loads the run several times
    "$conclave" report lock.db -o lock.html 2>report.err
    [ "$(grep -c 'needs the algorithm' report.err)" = 1 ] || fail "report must ask for the program once: $(cat report.err)"
fi

ends_with 0 describe lock --all && says Measured 'releases the lock'
ends_with 0 describe lock --all "${mine[@]}" && omits Measured 'releases the lock'
ends_with 0 list "${mine[@]}"
ends_with 0 describe etcd_lock "${mine[@]}"
refuses 'there already is an algorithm `lock`' list "${mine[@]}" "${mine[@]}"
printf 'system: etcd_lock\ncluster: {nodes: 2}\nduration: 10s\nvariants: [{name: mine, set: {algorithm: lock}}]\n' >etcd.yaml
refuses "Conclave's own" check etcd.yaml "${mine[@]}"
