#!/usr/bin/env bash
# voters.sh CONCLAVE: for two leaders in one term, `why` finds the node that voted twice, although the code reports no votes.
# shellcheck disable=SC2016
source "$(dirname "$0")/library"
# explains QUIRK NODES FAULTS
explains() {
    printf '%s\n' 'name: trial' 'command: python3 -I -S ${here}/voter.py ${index} ${nodes:${address}} '"$1" \
        'invariants: [election_safety]' 'logs: [leads: "I lead term {term}"]' >trial.yaml
    in_full 0 why one.yaml --program trial.yaml --program-timeout 120s --set "cluster.nodes=$2" --set "faults=[$3]"
}

explains forgets 3 '{at: 0s, for: 2s, isolate: n3}, {at: 2s, isolate: n1}'
says 'Cause: n2 answered n1 and then answered n3' 'In between, it heard from the new leader n1, and did not restart' \
    'either n2 voted twice, or' 'n1 → n2 beat 0'
matches ' n1  I lead term 1$'
omits '31m' '\[0m'

# n1 takes part in both, too, but refuses the second candidate. The vote of n5 comes last.
explains '' 5 '{at: 0s, for: 2s, crash: [n4, n5]}, {at: 4s, for: 1s, crash: n3}, {at: 5900ms, for: 600ms, pause: n5}'
says 'Cause: n3 answered n1 and then answered n4' 'In between, it restarted' 'n3 crashed' \
    'Others that took part in both elections: n1' 'without `faults.1`, this violation does not happen'

# A program of the line protocol that stores nothing, with and without reports of its votes.
export PYTHONPATH=$root/analysis/program/python
sed 's/self.store(.*/pass/; s/invariants=.*/invariants=["election_safety"],/' "$root/analysis/program/examples/my_raft.py" >tells.py
sed 's/self\.vote\b/self.choice/g; s/^\( *\)self.voters: .*/&\n\1self.choice = None/' tells.py >silent.py
twice=(why one.yaml --set algorithm=my_raft --set cluster.nodes=3 --set duration=4s
    --set 'faults=[{at: 0s, for: 2s, crash: n3}, {at: 1s, for: 1s, crash: follower}, {at: 1s, crash: leader}]')
ends_with 0 "${twice[@]}" --program 'python3 tells.py'
matches '^Cause +n[12] voted twice in term 1\. In between, it restarted'
ends_with 0 "${twice[@]}" --program 'python3 silent.py'
matches '^Cause +n[12] answered n[12] and then .* In between, it restarted' 'received RequestVote term=1 from the candidate'
