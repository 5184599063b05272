#!/usr/bin/env bash
# run.sh BUILD: what worked with a release works with BUILD, too. A difference that is wanted stands in the
# release's file `accepted`, below a line with the reason. An expectation may have another outcome only if
# `conclave describe changes` names its metric or its algorithm, in a version after that release.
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
changed_after() { # RELEASE : the metrics and algorithms that later versions have changed, one in each line
    local version names
    "$work/prefix/bin/conclave" describe changes | sed -n 's/^  \([^ ].*\) (\([0-9.]*\))$/\2 \1/p' \
        | while read -r version names; do
            printf '%s\n' "$version" "$1" | sort -CV || [ "$names" = 'all algorithms' ] || echo "$names"
        done | tr -d ' ' | tr ',' '\n'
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
    changed_after "$release" >"$work/changes"
    # Only lines of the release are read, so new expectations are no difference.
    { grep -vxFf "$work/outcomes" "$frozen/answers/outcomes" || true; } | awk -F '\t' '
        FILENAME == ARGV[1] { changed[$1]; next }
        {
            words = $2 " " $3
            gsub(/[^a-z_.0-9]+/, " ", words)
            explained = 0
            for (name in changed) explained = explained || index(" " words " ", " " name " ")
        }
        !explained' "$work/changes" - >"$work/unexplained"
    wrong "These outcomes of Conclave $release have changed, but no later change of \`describe changes\` explains that:" "$work/unexplained"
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
