#!/usr/bin/env bash
# plot_defaults.sh CONCLAVE: without --kind, `plot` draws what its input and its options ask for.
source "$(dirname "$0")/../../library"
cd "$work"
mkdir temporary
export TMPDIR=$work/temporary

# draws KIND ARGUMENT…: the plot is that of this kind.
draws() {
    ends_with 0 plot "${@:2}" -o default.gp
    ends_with 0 plot "${@:2}" --kind "$1" -o named.gp
    cmp -s default.gp named.gp || fail "the default is not $1"
}

# A scenario gives the picture of its stored run, and leaves no database, even after an error.
refuses 'unknown plot kind' plot quickstart --kind nothing -o none.gp
draws leadership quickstart
draws lanes three-faults --variant raft --variant lease
draws storm latency-storm --seed 5
[ -z "$(find . -name '*.db*' -o -path './temporary/*')" ] || fail "a database remains"
mv default.gp scenario.gp
ends_with 0 run latency-storm --seed 5 --db one.db --quiet
draws storm one.db
cmp -s default.gp scenario.gp || fail "the stored run looks different"

# The content of a file decides whether it is a scenario, not its name.
echo '{"duration": "2s", "algorithm": "raft", "cluster": {"nodes": 3}, "variants": [{"name": "a"}, {"name": "b"}]}' >s.json
ends_with 0 plot s.json --variant a --variant b --title same -o json.gp
for name in S.YAML no-ending text.db - /dev/stdin; do
    [[ $name = - || $name = /* ]] || cp s.json "$name"
    ends_with 0 plot "$name" --variant a --variant b --title same -o other.gp < <(cat s.json)
    cmp -s json.gp other.gp || fail "$name gives another plot"
done
cp one.db stored.yaml
draws storm stored.yaml
refuses 'did you mean `quickstart`' plot quickstrat -o none.gp

draws overview one.db --csv one.csv
draws overview one.db --metric availability
inside default.gp says 'Availability including the start'
refuses 'needs a scenario' plot one.db --set duration=1m -o none.gp

ends_with 0 sweep three-faults --runs 3 --db many.db --quiet
draws lanes many.db --seed 2
draws distribution many.db --metric failover_time --style cdf
draws overview many.db --csv many.csv
inside many.csv says write_outage.total

# The caption counts storms.
ends_with 0,1 sweep quickstart --vary raft.pre_vote=false,true --vary network.loss=0%,30% --runs 3 --db loss.db --quiet
draws overview loss.db
says 'had storms'
