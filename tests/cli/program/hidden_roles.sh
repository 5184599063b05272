#!/usr/bin/env bash
# hidden_roles.sh CONCLAVE: a change of role without a line is a warning about the log, but a true second leader is a bug.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"
steps_down='steps_down: "follower {term}"'

# builds SCRIPT PATTERN…: the elector after this edit, and its server file.
builds() {
    sed "$1" "$root/tests/compatibility/native/elector.c" | ${CC:-cc} -x c - -o elector
    printf '%s\n' 'name: trial' 'command: ./elector ${index}' 'invariants: [election_safety]' 'logs:' "${@/#/  - }" | sed 5d >trial.yaml
}
fuzzes() { ends_with "$1" fuzz --program trial.yaml --runs 1 --program-timeout 120s; }
printf 'duration: 40s\ncluster: {nodes: 3}\nalgorithm: trial\nfaults: [{at: 5s, for: 9s, isolate: leader}]\n' >isolate.yaml

builds 's/if (next != role)/if (next != role \&\& role != LEADER)/' 'leads: "leader {term}"' "$steps_down"
fuzzes 0 && says 'no line says that it stepped down' Inconclusive 'has neither ${nodes}'
in_full 1 run isolate.yaml --program trial.yaml --set 'expect=[elections < 99]' && says 'The log seems to hide a step-down' 'not measured, because'
sed -i /steps_down/d trial.yaml
in_full 0 run isolate.yaml --program trial.yaml --db hidden.db && says 'not measured, because' && omits 'could commit'
ends_with 0 report hidden.db --program trial.yaml -o hidden.html && inside hidden.html says 'not measured, because'

# This leader ignores its successor, and goes on with its heartbeats.
builds 's/^static void receive(struct message m)/static void accept_(struct message m);\n& { if (role != LEADER) accept_(m); }\nstatic void accept_(struct message m)/' \
    'leads: "leader {term}"' 'stands: "candidate {term}"' "$steps_down"
fuzzes 1 && says 'bug in the test `isolate leader`' 'more than one leader' && omits 'isolate leader.*no line says'
# The follower answers both leaders, so it also talks to two members.
builds 's/^static void receive(struct message m)/static void accept_(struct message m);\n& { if (role != LEADER) { if (m.kind == BEAT) tell(m.sender, GRANT); accept_(m); } }\nstatic void accept_(struct message m)/' \
    'leads: "leader {term}"' 'stands: "candidate {term}"' "$steps_down"
ends_with 1 run isolate.yaml --program trial.yaml --set 'expect=[split_brain == 0]' && omits 'seems to hide'

# From its second term on, a leader has another line.
builds 's/"candidate", "leader"}/"candidate", term > 1 ? "I became the boss and leader," : "is leader"}/' 'leads: "is leader {term}"' "$steps_down"
fuzzes 2 && says 'which no pattern `leads` matches' 'according to the log' && omits FAIL

builds '' 'leads: "chief {term}"'
fuzzes 2 && says 'Only one node printed each of these lines: | leader 1'
builds 's/"leader"}/"elected leader in term"}/' 'leads: "chief {term}"'
in_full 0 run isolate.yaml --program trial.yaml --set 'faults=[]' && says '| elected leader in term 1'
ends_with 0 run isolate.yaml --program trial.yaml --set 'faults=[]' --json && recovers
echo "hidden roles raise no alarm"
