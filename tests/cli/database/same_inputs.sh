#!/usr/bin/env bash
# same_inputs.sh CONCLAVE: no way to add runs mixes two versions of a file of samples in silence.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"
cat >v.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 3s
runs: 2
network: {latency: empirical(net.txt)}
faults: [{at: 1s, crash: leader}]
variants:
  - {name: short, set: {raft.pre_vote: true}}
  - {name: long, set: {disk.sync: empirical(disk.txt)}}
END
write() { printf '%s\n' "$2" 2ms >"$1"; }
write net.txt 1ms && write disk.txt 1ms
has_obstacle() { ends_with 0 compare "$1" && says 'No choice: the runs used different'; }
has_none() { ends_with 0 compare "$1" && omits 'the runs used different'; }

# ---- A sweep refuses ----
ends_with 0 sweep v.yaml
before=$(cksum v.db)
write net.txt 3ms
refuses '`net.txt` has changed' sweep v.yaml --replace --variant long && says 'Without --variant'
refuses '`net.txt` has changed' sweep v.yaml --resume --runs 3
[ "$(cksum v.db)" = "$before" ] || fail 'a refusal has changed the database'
ends_with 0 sweep v.yaml --replace

# ---- It accepts a file that is only saved again, or that only one side reads ----
write net.txt 3ms && ends_with 0 sweep v.yaml --replace --variant long
write disk.txt 3ms && ends_with 0 sweep v.yaml --replace --variant long
write disk.txt 4ms && ends_with 0 sweep v.yaml --replace --variant short
has_none v.db

# ---- A file that only some seeds draw counts, too ----
sed 's/^network.*/draw: {network.latency: [1ms, 1ms, empirical(net.txt)]}/; s/^runs.*/runs: 8/' v.yaml >drawn.yaml
ends_with 0 sweep drawn.yaml
ends_with 0 sweep drawn.yaml --replace --variant long
write net.txt 5ms && refuses '`net.txt` has changed' sweep drawn.yaml --replace --variant long

# ---- `run --db` adds any run, but says so, and so does `compare` ----
ends_with 0 run v.yaml --variant short --db run.db && omits 'different versions'
ends_with 0 run v.yaml --variant long --db run.db && omits 'different versions'
has_none run.db
sqlite3 run.db "DELETE FROM run WHERE variant = 'long'"
write net.txt 6ms
ends_with 0 run v.yaml --variant long --db run.db && says 'different versions of `net.txt`'
has_obstacle run.db
ends_with 0 plot run.db -o run.gp && inside run.gp says 'different versions of net.txt'
ends_with 0 compare run.db --format csv && says 'different versions of `net.txt`'

# ---- That also holds after an edit of the scenario, and beside a variant with the same settings ----
sed '/^variants/,$d' v.yaml >one.yaml
ends_with 0 sweep one.yaml --vary failure_timeout=300ms,1s && cp one.db edited.db
write net.txt 9ms
ends_with 0 run one.yaml --set failure_timeout=1s --db one.db && has_obstacle one.db
echo '# new measurements' >>one.yaml
ends_with 0 run one.yaml --set failure_timeout=2s --db edited.db && has_obstacle edited.db

# ---- Two folders can have their own files of the same name ----
for folder in a b; do mkdir $folder && cp v.yaml net.txt disk.txt $folder; done
write b/net.txt 7ms
ends_with 0 sweep a/v.yaml b/v.yaml --db two.db && has_none two.db
write b/net.txt 8ms
refuses '`net.txt` has changed' sweep a/v.yaml b/v.yaml --db two.db --replace --variant a/v.yaml
ends_with 0 sweep a/v.yaml b/v.yaml --db two.db --replace --variant b/v.yaml
sed -i '/^variants/,$d' a/v.yaml b/v.yaml && echo 'extends: a/v.yaml' >either.yaml
ends_with 0 sweep either.yaml --vary extends=a/v.yaml,b/v.yaml && has_none either.db
echo 'runs of different inputs stay apart'
