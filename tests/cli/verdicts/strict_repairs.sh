#!/usr/bin/env bash
# strict_repairs.sh CONCLAVE: --strict fails only for what the user can repair.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"
severities() { query "SELECT group_concat(value ->> 'severity') FROM answer, json_each(j, '\$.diagnostics')"; }
checked() { # STATUS SEVERITIES ARGUMENT…
    ends_with "$1" check --strict --json "${@:3}"
    [ "$(severities)" = "$2" ] || fail "the diagnostics are '$(severities)', not '$2'"
}

# ---- An unknown version is a note ----
printf '%s\n' 'system: etcd' 'cluster: {nodes: 3}' 'duration: 1m' >plain.yaml
for system in 'consul 1.7' 'consul 99.1' 'mongodb 8.0'; do checked 0 note plain.yaml --set "system=$system"; done
for system in 'consul 2.1.1' 'patroni 5.0' 'vault 2.2' 'nomad 2.1' 'kafka 4.4'; do checked 0 '' plain.yaml --set "system=$system"; done
checked 1 warning,note plain.yaml --set 'system=etcd 99.1' --set 'etcd={heartbeat-interval: 150, election-timeout: 1000}' # whole ticks
printf '%s\n' services: '  c: {image: "hashicorp/consul:99.1.1", command: "agent -server -bootstrap-expect=3"}' >compose.yaml
printf '%s\n' 'extends: compose.yaml' 'duration: 1m' 'runs: 2' 'expect: [elections == 0]' >image.yaml
ends_with 0 run image.yaml --strict

# ---- A rare stall need not begin if only the estimate judges it ----
printf '%s\n' 'faults: [{every: 1d, for: 300ms, pause: leader}]' 'objectives: [false_failovers < 1/month]' 'runs: 2' | cat plain.yaml - >rare.yaml
ends_with 0 run rare.yaml --strict
checked 0 '' rare.yaml --set 'faults=[{every: 1m, for: 300ms, loss: 1%}]'
for change in 'faults=[{every: 1d, for: 300ms, crash: leader}]' faults.0.for=1m faults.0.until=30s 'expect=[elections == 0]' \
    'objectives=[false_failovers < 1/month, elections < 1/h]' 'objectives=[]'; do
    checked 1 warning rare.yaml --set "$change"
done

# ---- Patroni's sites are not modelled, and `import` says so ----
printf '%s\n' 'loop_wait: 10' 'ttl: 30' 'retry_timeout: 10' 'synchronous_mode: true' 'synchronous_cross_site: any' >patroni.yml
ends_with 0 import patroni.yml --nodes 4 && omits 'which one can be the synchronous' 'site of the last primary'
sed -i s/any/local_only/ patroni.yml && echo 'site: dc1' >>patroni.yml
ends_with 0 import patroni.yml --nodes 4 && says 'which one can be the synchronous' 'site of the last primary'
echo '--strict fails only for what can be repaired'
