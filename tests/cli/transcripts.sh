#!/usr/bin/env bash
# transcripts.sh CONCLAVE [--write] [NAME…]: runs the commands of tests/data/transcripts/NAME.txt, and compares all that they print.
#
# A line `$ COMMAND` is followed by the command's output and errors, and by `[status N]` unless the status is 0. With
# --write, the script writes the transcripts again. The commands of one transcript run in order, in a folder with the
# files of tests/data/transcripts/scenarios and tests/data/logs.
source "$(dirname "$0")/../library"
shift
write=0
if [ "${1:-}" = --write ]; then
    write=1
    shift
fi
cd "$root/tests/data/transcripts"
names=("$@")
[ $# -gt 0 ] || names=(*.txt)
mkdir "$work/bin"
ln -s "$conclave" "$work/bin/conclave"
CONCLAVE_SCENARIOS=$root/scenarios
export PATH=$work/bin:$PATH LC_ALL=C.UTF-8 TZ=UTC CONCLAVE_SCENARIOS
unset COLUMNS

# Real time and the version differ from run to run.
steady() {
    sed -E 's/ in [0-9.]+ [a-z]+, [0-9. kM]+ events\/s/ in TIME/; s/[0-9]+\.[0-9]+\.[0-9]+\+[0-9a-f]{8}/VERSION/g' \
        | sed -E "s/\"build\": \"[0-9a-f]{8}/\"build\": \"DIGEST/; s|$CONCLAVE_SCENARIOS|scenarios|g" \
        | sed -E '/^# Conclave replaces/s/[0-9a-f]{16}/DIGEST/'
}

record() { # NAME
    local command status folder=$work/$1
    cp -r scenarios "$folder"
    cp ../logs/*.log.gz "$folder"
    sed -n 's/^\$ //p' "$1.txt" | while IFS= read -r command; do
        status=0
        printf '$ %s\n' "$command"
        (cd "$folder" && bash -c "$command") >"$folder.out" 2>"$folder.err" </dev/null || status=$?
        cat "$folder.out" "$folder.err" | steady
        [ $status -eq 0 ] || echo "[status $status]"
        echo
    done
}

failed=0
for name in "${names[@]%.txt}"; do
    grep -q '^\$ ' "$name.txt" || { echo "tests/data/transcripts/$name.txt has no command"; exit 2; }
    record "$name" >"$work/$name.txt"
    if [ $write -eq 1 ]; then
        cp "$work/$name.txt" "$name.txt"
    elif ! diff -u -F '^\$ ' --label "$name.txt" --label now "$name.txt" "$work/$name.txt"; then
        failed=1
    fi
done
[ $failed -eq 0 ] || echo 'If these differences are right, ./bootstrap transcripts writes the transcripts again.'
exit $failed
