#!/usr/bin/env bash
# program_ends.sh CONCLAVE: the run of a program goes on if its end would hide the effects of a one-time fault.
source "$(dirname "$0")/library"
raft=(--program 'python3 reference_raft.py')

cat >late.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 3s
faults: [{at: 2990ms, crash: leader}]
expect: [downtime.total < 50ms]
END
ends_with 1 run late.yaml "${raft[@]}" --db late.db && says 'Extended beyond'
ends_with 0 replay late.db 1 "${raft[@]}"
ends_with 0 run late.yaml "${raft[@]}" --set 'expect=[leader_changes == 1]'
ends_with 0 run late.yaml "${raft[@]}" --set 'faults=[{at: 2990ms, crash: follower}]' && omits 'Extended beyond'

# ---- A program that crashes only after the end ----
cat >fragile.py <<'END'
import conclave
class Fragile(conclave.Node):
    def on_start(self, stored):
        assert self.now == 0
        if self.me == "n1":
            self.role = "leader"
conclave.run(Fragile, name="fragile", invariants=["one_leader"])
END
ends_with 1 run late.yaml --program 'python3 fragile.py' --set 'expect=[]' --set 'faults=[{at: 2s, for: 2s, crash: n1}]'
says legal_calls && omits 'runs ended early'
