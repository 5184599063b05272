#!/usr/bin/env bash
# known_answers.sh CONCLAVE: the advice is what an experienced operator would say.
source "$(dirname "$0")/../../library"
export CONCLAVE_SCENARIOS=$root/scenarios
cd "$work"
cp "$root"/tests/data/advice/*.yaml .
passed=0 failed=0

claim() { # CLAIM COMMAND…
    if "${@:2}"; then passed=$((passed + 1)); else failed=$((failed + 1)) && echo "WRONG: $1"; fi
}
fails() { ! "$@" >/dev/null; }

ask() { # see tests/data/advice/questions
    local question=$1 choice=$2 words=$3 chosen verdict
    shift 3
    [[ " $* " == *" --seeds "* ]] || set -- "$@" --seeds 1..12
    rm -f runs.db
    ends_with 0,1 sweep "$@" --json --db runs.db
    chosen=$(json choice) verdict=$(json verdict)
    printf '%s\n    %s\n' "$question" "$verdict"
    claim "the choice is ${chosen:-none}" grep -qxE -- "$choice" <<<"${chosen:-none}"
    [ -z "$words" ] || claim "the verdict lacks: $words" grep -qE -- "$words" <<<"$verdict"
}

while read -r system file line; do
    printf '%b\n' "$line" >"$file"
    "$conclave" import "$file" --system "$system" --nodes 3 --quiet -o "$system.yaml"
done <<'END'
etcd etcd.conf.yml election-timeout: 1000
consul consul.hcl server = true\nperformance { raft_multiplier = 1 }
nomad nomad.hcl server { enabled = true }
vault vault.hcl storage "raft" { performance_multiplier = 1 }
kafka server.properties process.roles=controller\ncontroller.quorum.fetch.timeout.ms=2000
kafka_zookeeper server.properties zookeeper.session.timeout.ms=18000
zookeeper zoo.cfg tickTime=2000\ninitLimit=10\nsyncLimit=5
curator curator.properties sessionTimeoutMs=30000
mongodb rs.json {"settings": {"electionTimeoutMillis": 10000}}
kubernetes command kube-scheduler --leader-elect-lease-duration=15s
patroni patroni.yml ttl: 30\nloop_wait: 10
redis_sentinel sentinel.conf sentinel monitor main 10.0.0.1 6379 2
keepalived keepalived.conf vrrp_instance one {\n advert_int 1\n}
END
# shellcheck source=tests/data/advice/questions
. "$root/tests/data/advice/questions"

for release in "$root"/tests/data/databases/[0-9]*/; do
    "$conclave" compare "$release/sweep.db" | tr '\n' ' ' >verdict
    claim "a database of $release gets a verdict" grep -qE '^(Best of those that pass: raft.pre_vote=true with 5% loss|No choice)' verdict
done

"$conclave" shrink mongodb-micro-partitions --variant plain --seed 8 --set duration=1h --for 'spurious_elections > 2' --as-test \
    --quiet -o test.yaml
claim "a setting with which nobody leads is no cure" fails grep 'timeouts=fixed' test.yaml
claim "a cluster without a leader fails a regression test" fails "$conclave" run test.yaml --set raft.timeouts=fixed
claim "the cure passes the regression test" "$conclave" run test.yaml --set raft.pre_vote=true --quiet

echo "$passed passed, $failed failed"
[ $failed = 0 ]
