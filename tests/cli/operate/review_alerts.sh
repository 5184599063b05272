#!/usr/bin/env bash
# review_alerts.sh CONCLAVE: the rules of `conclave review --alerts` suit the cluster, and series from real failures fire the
# right ones.
source "$(dirname "$0")/../../library"
needs promtool python3
review=$root/tests/data/review
cd "$work"

# rules COUNT KEYS: the keys complete the scenario, which gets so many valid rules.
rules() {
    echo "{duration: 1m, $2}" >a.yaml
    : >rules.yml
    ends_with 0,1 review a.yaml --alerts rules.yml --quiet
    promtool check rules rules.yml >out 2>&1 || fail "promtool refuses the rules"
    grep -q "SUCCESS: $1 rules found" out || fail "there are not $1 rules" out rules.yml
}
wait_of() { sed -n "/alert: .*$1/,/for:/s/^ *for: //p" rules.yml; }

recordings=("$review"/series/*.csv)
for series in "${recordings[@]}"; do
    system=$(basename "$series" .csv)
    rules 4 "system: $system, cluster: {nodes: 3}"
    cp rules.yml "$system.yml"
    python3 -B "$review/replay.py" "$series" rules.yml >stories.json
    promtool test rules stories.json >out 2>&1 || fail "$series fires other alerts"
done

# The report has the rules as one file, to copy. Its checklist colours every "no", and it has no column without content.
ends_with 0,1 review a.yaml --alerts rules.yml -o a.md --quiet
sed -n '/^## Alerts/,$p' a.md | awk '/^```/ { fences++; next } fences == 1' >block.yml
promtool check rules block.yml >out 2>&1 || fail "promtool refuses the block of the report"
inside out says '4 rules found'
if grep '^      ' rules.yml | grep -vxFf block.yml; then fail "the block lacks these lines of the rules"; fi
echo '{duration: 1m, system: etcd, cluster: {nodes: 3}}' >a.yaml
ends_with 0,1 review a.yaml -o a.html --quiet
grep -q '<tr class="limit">.*<b>no</b>' a.html || fail "a no has no colour"
if grep -q 'data-label="fix"' a.html; then fail "the column of fixes is empty"; fi

# The thresholds follow from the cluster.
rules 4 "system: patroni, cluster: {nodes: 3, overrides: {n3: {patroni.nofailover: true}}}, patroni: {ttl: 120}"
[ "$(wait_of NoLeader)" = 5m ] || fail "a failover of 2 minutes does not give a wait of 5"
inside rules.yml says "at most 2 of 3 members"
rules 3 "system: patroni, cluster: {nodes: 2}, patroni: {synchronous_mode: true, synchronous_mode_strict: true}"
inside rules.yml says "no rule for no redundancy"
rules 3 "system: etcd, cluster: {nodes: 2}"
inside rules.yml says "does not always recover from a crash"
[ "$(wait_of NoLeader)" = 1m ] || fail "a cluster that stays down does not wait two scrapes"
rules 0 "system: keepalived, cluster: {nodes: 2}"
inside rules.yml says "There are no alerting rules"
rules 0 "algorithm: bully, cluster: {nodes: 2}"
inside rules.yml says "There are no alerting rules"

# A single Nomad server leads, although it has no contacts with followers.
rules 2 "system: nomad, cluster: {nodes: 1}"
cat >stories.json <<END
{rule_files: [rules.yml], tests: [{interval: 1m, input_series: [{series: 'up{job="nomad",instance="a"}', values: 1x9},
    {series: 'nomad_nomad_autopilot_failure_tolerance{job="nomad",instance="a"}', values: 0x9}],
  promql_expr_test: [{expr: ALERTS, eval_time: 5m, exp_samples: []}]}]}
END
promtool test rules stories.json >out 2>&1 || fail "a single server has no leader"

# A scenario's name stays text, in YAML and in templates.
name="it's {{ .Value }} \\\"a\\\": #b {{"
rules 2 "scenario: \"$name\\u2028x\", system: kubernetes, cluster: {nodes: 1}"
inside rules.yml says "only one member"
cat >stories.json <<END
{"rule_files": ["rules.yml"], "tests": [{"interval": "1m", "alert_rule_test": [{"eval_time": "5m", "alertname": "KubernetesNoLeader",
  "exp_alerts": [{"exp_labels": {"severity": "critical", "job": "kube-scheduler"}, "exp_annotations": {
    "summary": "$name x: no holder", "description": "$(grep -m1 -o 'Fires when.*' rules.yml)"}}]}]}]}
END
promtool test rules stories.json >out 2>&1 || fail "the name has changed"

# Of two leases in one job, each needs a holder of its own.
cp kubernetes.yml rules.yml
status() { echo "{series: 'leader_election_master_status{job=\"kube-scheduler\",instance=\"$1\",name=\"$2\"}', values: $3x9}"; }
cat >stories.json <<END
{rule_files: [rules.yml], tests: [{interval: 1m,
  input_series: [$(status a one 1), $(status b two 1), $(status a three 0),
    {series: 'up{job="kube-scheduler",instance="a"}', values: 1x9}, {series: 'up{job="kube-scheduler",instance="b"}', values: 1x9}],
  promql_expr_test: [{expr: 'group by (alertname, name) (ALERTS{alertstate="firing"})', eval_time: 5m,
    exp_samples: [{labels: '{alertname="KubernetesNoLeader",name="three"}', value: 1}]}]}]}
END
promtool test rules stories.json >out 2>&1 || fail "leases do not count separately"
