#!/usr/bin/env bash
# sweep.sh CONCLAVE: servers of a foreign library on several threads do not disturb each other. One
# job and three jobs must give the same database. Skipped if no such library is built in.
source "$(dirname "$0")/../../library"
cd "$root"
compared=0 seeds=120
is_large_sample || seeds=24
for library in libraft etcd_raft; do
    if "$conclave" list algorithms | grep "^ *$library  *not built in"; then
        for command in "describe $library" "run quickstart --set algorithm=$library"; do
            # shellcheck disable=SC2086
            "$conclave" $command 2>"$work/err" >&2 || true
            grep -q "not built in" "$work/err" || fail "\`$command\` does not say so"
        done
        continue
    fi
    for jobs in 1 3; do
        "$conclave" sweep scenarios/swarm.yaml --set algorithm=$library --seeds 1..$seeds --jobs $jobs \
            --quiet --db "$work/$jobs.db" 2>"$work/log" || [ $? -eq 1 ]
        sqlite3 "$work/$jobs.db" .dump | sha256sum >"$work/$jobs.sum"
        rm "$work/$jobs.db"
    done
    cmp "$work/1.sum" "$work/3.sum"
    echo "$library: one job and three: the same database"
    compared=$((compared + 1))
done
[ $compared -gt 0 ] || skip "libraft is not installed"
