#!/usr/bin/env bash
# run.sh BUILD: what worked with a release works with BUILD, too. A difference that is wanted stands in the
# release's file `accepted`, below a line with the reason. That includes each changed outcome of an expectation.
# Its small sample is the last release, whose commands include those of all earlier ones,
# without the searches that run an algorithm in Python, and most of those for advice. Of the earlier releases,
# it only compiles headers.c: they have names that the last release no longer counts as public.
# With CONCLAVE_SAMPLE=last, it runs all commands of the last release.
set -euo pipefail
build=$(realpath "$1")
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0
wrong() { # TITLE FILE : prints the file and fails, unless it is empty
    [ -s "$2" ] || return 0
    printf '%s\n' "$1"
    cat "$2"
    failed=1
}

./share --check || failed=1
cmake --install "$build" --prefix "$work/prefix" >"$work/log"

# Each line names both outcomes, so that `accepted` excuses one change, and not a scenario that no longer runs.
changed_outcomes() { # FROZEN TODAY
    awk -F '\t' '
        { expectation = $4 " [" $5 "] " $2 ": " $3 }
        FILENAME == ARGV[1] { today[expectation] = $1; unchanged[$0]; next }
        !($0 in unchanged) { print "outcomes: " $1 " -> " (expectation in today ? today[expectation] : "missing") ": " expectation }
    ' "$2" "$1"
}

# A release may have had libraries that this build lacks.
for algorithm in libraft etcd_raft; do
    "$work/prefix/bin/conclave" describe $algorithm >"$work/log" 2>&1 || echo $algorithm
done >"$work/absent"
sed 's/.*/skipped: the algorithm &, which this build lacks/' "$work/absent"

mapfile -t releases < <(printf '%s\n' */ | sort -V)
leave_out=''
if [ "${CONCLAVE_SAMPLE:-}" != large ]; then
    for release in "${releases[@]:0:${#releases[@]}-1}"; do
        ./compiles "$work/prefix" "$release" >"$work/compiles"
        grep -vxFf "$work/compiles" "$release/headers.c" | sed 's/^/headers.c: /' | grep -vxFf "$release/accepted" >"$work/new" || true
        wrong "This compiled with Conclave ${release%/}:" "$work/new"
    done
    releases=("${releases[-1]}")
    [ "${CONCLAVE_SAMPLE:-}" = last ] \
        || leave_out='^(review|survive|fuzz) |^(tune|shrink|threshold|hunt|why) .* --program |^(tune|why) .*--json|^tune .* (--ride-out|--prefer|--plugin) |^(shrink|run) (.* )?small.yaml'
fi

for release in "${releases[@]}"; do
    release=${release%/}
    now=$work/$release frozen=$work/frozen-$release
    ./assemble "$release" "$frozen"
    ./outcomes "$work/prefix/bin/conclave" "$frozen" >"$work/outcomes" &
    LEAVE_OUT=$leave_out ./answers "$work/prefix" "$frozen" "$now"
    wait $!
    for file in statuses keys names columns; do
        grep -vxFf "$now/$file" "$frozen/answers/$file" | sed "s/^/$file: /" || true
    done >"$work/differences"
    grep -vxFf "$now/headers.c" "$release/headers.c" | sed 's/^/headers.c: /' >>"$work/differences" || true
    changed_outcomes "$frozen/answers/outcomes" "$work/outcomes" >>"$work/differences"
    ./queries "$work/prefix/bin/conclave" "$frozen" >"$now/queries"
    if [ -e "$frozen/answers/queries" ]; then
        grep -vxFf "$now/queries" "$frozen/answers/queries" | cut -f1 | sed 's/^/queries: /' >>"$work/differences" || true
    fi
    # The status of a command that did not run counts as an accepted difference.
    awk 'FILENAME == ARGV[1] { out[$0]; next } substr($0, index($0, " ") + 1) in out { print "statuses: " $0 }' \
        "$now/left_out" "$frozen/answers/statuses" | tee "$work/unknown" >>"$work/differences"
    # So do the keys of its JSON.
    awk 'FILENAME == ARGV[1] { if (/ --json/) out[$1]; next } $1 == "keys:" && $2 in out' "$now/left_out" "$work/differences" >>"$work/unknown"
    grep -wFf "$work/absent" "$work/differences" >>"$work/unknown" || true

    sed '/^#/d; /^$/d' "$release/accepted" | cat - "$work/unknown" >"$work/accepted"
    awk '/^#/ { reason = 1; next } /^$/ { reason = 0; next } !reason' "$release/accepted" >"$work/unexplained"
    wrong "$release/accepted gives no reason for:" "$work/unexplained"
    grep -vxFf "$work/differences" "$work/accepted" >"$work/gone" || true
    wrong "$release/accepted has lines that are no difference:" "$work/gone"
    grep -vxFf "$work/accepted" "$work/differences" >"$work/new" || true
    wrong "This worked with Conclave $release:" "$work/new"
    # What the commands said that end otherwise now.
    sed -n 's/^statuses: [0-9]* //p' "$work/new" | while IFS= read -r command; do
        COMMAND=$command awk '/^== / { shown = substr($0, 6) == ENVIRON["COMMAND"] } shown' "$now/errors"
    done
    sed -n 's/^queries: \(.*\)/\1\t/p' "$work/new" | while IFS= read -r query; do
        grep -HF -- "$query" "$frozen/answers/queries" "$now/queries" | sed 's/:.*\t/: /'
    done
done
./untried "$work/prefix/bin/conclave" "$(printf '%s\n' */answers/statuses | sort -V | tail -1)" new >"$work/untried"
wrong "Add a command with each of these to tests/released/new, so that the next release includes them:" "$work/untried"
[ $failed = 0 ] || exit 1
echo "what worked with ${releases[*]%/} works${leave_out:+; $(wc -l <"$now/left_out") commands were left out}"
