#!/usr/bin/env bash
#SBATCH --job-name=conclave-merge
#SBATCH --output=%x-%j.log
# Merges the databases of all shards into OUT, removes them, and judges the runs: merge.sbatch OUT SHARDS.
# No shard fails for an objective or an expectation, so this job has the status of `compare`.
# If runs are missing, merge says which. Then the databases of the shards stay, and OUT.incomplete holds
# the runs that are there.
set -eu
out=$1
shards=()
for ((i = 0; i < $2; i++)); do shards+=("${out%.db}.shard$i.db"); done
if [ -e "$out" ]; then
    echo "$out exists already; nothing was merged" >&2
    exit 1
fi
rm -f -- "$out.incomplete"
"${CONCLAVE:-conclave}" merge --quiet "$out.incomplete" "${shards[@]}"
mv -- "$out.incomplete" "$out"
rm -- "${shards[@]}"
"${CONCLAVE:-conclave}" compare "$out"
