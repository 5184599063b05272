#!/usr/bin/env bash
# out_of_memory.sh CONCLAVE: a command that runs out of memory ends with status 3, and leaves nothing behind.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
needs cc sqlite3
cd "$work"
mkdir temporary made bin
cc -shared -fPIC -fno-builtin "$root/tests/tools/allocations/fail_allocation.c" -o fail.so
! grep -qa '__[atm]san_init' "$conclave" || skip "a sanitizer has its own allocator"
COUNT_INTO=count LD_PRELOAD=$work/fail.so "$conclave" version >out 2>err || true
[ -s count ] || skip "this build does not take another allocator"
export TMPDIR=$work/temporary
printf 'duration: 1s\nalgorithm: raft\ncluster: {nodes: 3}\n' >s.yaml

count_allocations() {
    COUNT_INTO=count LD_PRELOAD=$work/fail.so ends_with 0 "$@"
    rm -f made/*
}

nothing_remains() {
    says 'out of memory'
    [ -z "$(find temporary made -mindepth 1)" ] || fail "these remain: $(find temporary made -mindepth 1)"
}

# runs_out_at PERCENT ARGUMENT…: after this share of the counted allocations, all fail, in all threads.
runs_out_at() {
    FAIL_FROM=$(($(<count) * $1 / 100)) LD_PRELOAD=$work/fail.so ends_with 3 "${@:2}"
    nothing_remains
}

# ---- A sweep with two jobs that is resumed equals an undisturbed one ----

results_of() {
    sqlite3 "$1" 'PRAGMA integrity_check' 'SELECT seed, trace_hash FROM run ORDER BY seed' 'SELECT count(*) FROM election'
    "$conclave" compare "$1" --all --format csv
}

sweep=(sweep s.yaml --seeds 1..300 --jobs 2 --quiet)
count_allocations "${sweep[@]}" --db whole.db
results_of whole.db >whole
for percent in 20 50 80; do
    runs_out_at $percent "${sweep[@]}" --db $percent.db
    ends_with 0 "${sweep[@]}" --db $percent.db --resume
    results_of $percent.db >resumed
    cmp whole resumed || fail "the sweep that ended at $percent % has other results" whole resumed
done

# ---- No temporary folder remains ----

against=(compare s.yaml --against s.yaml --runs 20 --jobs 2)
count_allocations "${against[@]}"
runs_out_at 50 "${against[@]}"

# ---- No child and no unfinished file remain ----

# This gnuplot writes more than the program can hold, and would outlive its pipes.
cat >bin/gnuplot <<'END'
#!/bin/sh
echo $$ >child
head -c 20000000 /dev/zero
exec sleep 20
END
chmod +x bin/gnuplot
PATH=$work/bin:$PATH FAIL_ABOVE=8000000 LD_PRELOAD=$work/fail.so ends_with 3 plot whole.db --kind leadership -o made/plot.pdf
nothing_remains
[ -s child ] || fail "gnuplot did not start"
! kill -0 "$(<child)" 2>/dev/null || fail "gnuplot still runs"
