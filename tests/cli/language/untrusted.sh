#!/usr/bin/env bash
# untrusted.sh CONCLAVE: messages quote no file that is not a scenario, and no name of a file
# controls the terminal.
source "$(dirname "$0")/../../library"
cd "$work"

printf 'scope: demo\npostgresql:\n  authentication:\n\tpassword: SECRET\n' >tab.yml
printf '{"token": "SECRET", "cluster": {"duration": 1}, "port": 1}\n' >flat.json
printf 'algorithm: HS256\nkey: SECRET\nissuer: me\n' >token.yml
printf 'PASSWORD=SECRET\n' >plain.env
for file in tab.yml flat.json token.yml plain.env; do
    for command in check 'check --json' run survive sweep tune why describe; do
        read -ra words <<<"$command"
        ends_with 2 "${words[@]}" $file
        omits SECRET
    done
done
for text in 'duration: 1s\nalgorithm: raft\ncluster:\n\tnodes: 3' 'duraton: 1s' '{duration: 1s, nods: 3}'; do
    printf '%b\n' "$text" >wrong.yaml
    ends_with 2 check wrong.yaml
    matches '^ *\^$'
done

odd=$'a\033[31m\033]0;b\a\302\233'
plain() {
    ends_with 0,1,2,3 "$@"
    ! LC_ALL=C grep -q $'[\033\a]\\|\302\233' out err || fail "a name controls the terminal: $1"
}
echo '{duration: 3s, algorithm: raft, cluster: {nodes: 3}, faults: [{at: 1s, crash: leader}], expect: [elections < 1]}' >"$odd.yaml"
echo 'duration: 3' >"$odd-wrong.yaml"
cp "$root/tests/data/logs/patroni-store.log.gz" "$odd.log"
for command in run why check sweep survive describe; do
    for file in "$odd.yaml" "$odd-wrong.yaml" "$odd-missing.yaml"; do plain $command "$file"; done
done
plain hunt "$odd.yaml" --for 'elections > 0' --limit 1
plain tune "$odd.yaml" --vary raft.election_timeout=100ms..200ms --budget 1h --db "$odd-tune.db"
plain shrink "$odd.yaml" -o "$odd-small.yaml"
plain timeline "$odd.yaml" --format text
plain compare "$odd.db"
plain compare "$odd.db" --against "$odd.db"
plain replay "$odd.db" 1
plain why "$odd.db" 1
plain merge "$odd-all.db" "$odd.db"
plain logs "$odd.log" -o "$odd-night.yaml" --db "$odd-night.db"
plain import "$odd.yaml"
plain probe --duration 1ms -o "$odd.csv"
plain "$odd"

printf 'scope: pg\npassword: "hunter2\n' >other.yml
ends_with 2 import --system ./other.yml --nodes 3
omits hunter2

refuses 365d probe --duration 100000d -o stalls.csv
