#!/usr/bin/env bash
# sensible_roles.sh CONCLAVE: `fuzz --node` passes only what it has seen, and each of its errors names a cause and a command.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"
mkdir mine && cd mine
${CC:-cc} "$root/tests/compatibility/native/greeter.c" -o greeter
slow=(--program-timeout 120s)

# fuzzes STATUS COMMAND OPTION…: only the check-up, or with an invariant one further run.
fuzzes() { rm -f my_*; ends_with "$1" fuzz --node "$2" "${@:3}" "${slow[@]}"; }
# pastes STATUS OPTION…: runs the command with which the error has ended.
pastes() { eval "ends_with $1 $(tail -n 1 "$work/err" | sed 's/^  conclave //') ${*:2}"; }
# row TEST RESULT
row() { holds "(SELECT value ->> 'result' FROM json_each(j, '\$.checkup') WHERE value ->> 'test' = '$1') = '$2'"; }
no_row_is_ok() { holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.checkup') WHERE value ->> 'result' IN ('ok', 'fail'))"; }
lacks_only_search() { holds "j ->> '\$.not_checked[0]' LIKE 'random faults%' AND json_array_length(j, '\$.not_checked') = 1"; }
last_line() { tail -n 1 "$work/out" >"$work/last" && inside "$work/last" matches "$@"; }
# elector SCRIPT: builds that Raft with usual lines, after this edit.
elector() {
    sed -e 's/"%s %d\\n"/"became %s in term %d\\n"/' -e "$1" "$root/tests/compatibility/native/elector.c" | ${CC:-cc} -x c - -o elector
}
learning=(--runs 1 --shard 1/2)

# ---- Roles must make sense ----

# The followers' line has the words of a claim, but it would leave two leaders.
fuzzes 0 './greeter {1..3}' --json
inside my_greeter.yaml matches 'leads: .*I am the leader' 'steps_down: .*I have a new leader'
row 'crash leader' ok && is 'checkup[7].test' 'slow start' && lacks_only_search
holds "j ->> '\$.checkup[2].longest_outage_ns' > 5e8" # the others wait for an isolated leader, too
refuses 'has other lines than --leads' fuzz --node './greeter {1..3}' --leads 'the leader' # a part of the learned line
fuzzes 1 './greeter {1..3}' --leads 'a new leader' --json
no_row_is_ok && is 'checkup[1].longest_outage_ns' ''
ends_with 1 fuzz --program my_greeter.yaml --junit open.xml "${slow[@]}"
last_line '^Not checked: .*`crash leader`' && omits 'No bug found'
[ "$(grep -c '<skipped' open.xml)" = 8 ] || fail 'JUnit passes an inconclusive test'
inside open.xml says '<failure'
fuzzes 1 './greeter {1..3} speaks-german' --leads 'ordne mich unter' --steps-down x --json && no_row_is_ok
fuzzes 2 './greeter {1..3} elects-always' && omits 'No node wins'
fuzzes 2 './greeter {1..3} exits-as-successor' --leads 'am the leader' --steps-down 'new leader' --json
holds "j ->> '\$.not_checked' LIKE '%restart each%'"

# The key `leader-address` is no role.
LANG=C.UTF-8 fuzzes 0 './greeter {1..3} mentions-leader' "${learning[@]}"
inside my_greeter.yaml matches 'LANG: .?C.UTF-8'
inside my_greeter.yaml matches 'steps_down: .*entering follower' && inside my_greeter.yaml omits "leader-address=\\d"

# A call to a port that is no peer's excuses nothing.
fuzzes 1 './greeter {1..3} never-suspects sends-metrics re-elects' --leads 'am the leader' --steps-down 'steps down' --json
row 'crash leader' fail && is bug.check no_leader && holds "j ->> '\$.checkup[1].longest_outage_ns' >= 300e9"
holds "j ->> '\$.not_checked' LIKE '%isolate leader%'" # its own re-election is no takeover
# These nodes do fail over, but only name the successor.
fuzzes 2 './greeter {1..3} names-successor' --leads 'am the leader' --json
row 'crash leader' note && is bug ''
# No successor prints the first leader's line. One shows only in the traffic, and one comes after 40 s.
fuzzes 2 './greeter {1..3} answers-leader is-silent-without-highest' --json && says "--leads 'LEADER TEXT'"
row 'crash leader' note && is bug '' && is 'checkup[1].longest_outage_ns' ''
fuzzes 2 './greeter {1..3} tags-lines is-patient' --leads '[fresh] takes over'
matches 'crash leader +note' && says 'showed no failover' && omits FAIL 'A failover took'

# A leader that ignores all messages prints no step-down, but a candidate does.
elector 's/^static void receive(struct message m)/static void take(struct message m);\n& { if (role != LEADER) take(m); }\nstatic void take(struct message m)/'
fuzzes 1 './elector {0..2}' --runs 1 --json
row 'isolate leader' fail && is bug.check no_agreement

# Without a line for the step-down, the outage after a follower's return has no known length.
elector 's/if (next != role)/if (next != role \&\& next != FOLLOWER)/'
fuzzes 0 './elector {0..2}' --runs 1 --json
row 'isolate follower' note && is 'checkup[3].longest_outage_ns' '' && row 'crash leader' ok

# This leader resigns once for each follower that has stopped answering.
elector 's/^static long due;/& static long heard[3];/; s/^    if (m.term > stored.term)/heard[m.sender] = now();\n&/
    s/^        due += has("waits").*/tell(m.sender, GRANT);/
    s/^        exit_if(role == LEADER && ++beats.*/for (int i = 0; i < 3; i++) if (role == LEADER \&\& heard[i] > now() - 4000 \&\& heard[i] < now() - 3000) become(FOLLOWER, stored.term, me);/'
fuzzes 0 './elector {0..2}' --runs 1 && matches 'isolate follower +note .* steps down while'

elector 's/m.kind == GRANT && role == CANDIDATE/false/; s/if (next != role)/if (next != role || next == CANDIDATE)/'
fuzzes 1 './elector {0..2}' --json
row start fail && row 'crash leader' skipped
# Nodes that miss a member may only lack a quorum.
elector 's/m.kind == GRANT && role == CANDIDATE/false/; s/if (next != role)/if (next != role || next == CANDIDATE)/; s/node % 3/node % 4/; s/i < 3/i < 4/'
fuzzes 2 './elector {0..2}' && says 'may need more nodes' 10.0.0.4

# ---- A dead peer ----

fuzzes 0 './greeter {1..3} calls'
matches 'crash leader +note' && last_line '^Not checked: random faults.* after a crash, but .* after a kill: n[12] waited 8 s in connect\(\) to n3'
fuzzes 1 './greeter {1..3} calls-forever' --json
holds "j ->> '\$.bug.problem' LIKE '%n_ has waited % in connect() to n3'"

# ---- The author knows the lines ----

fuzzes 2 './greeter {1..3} speaks-german' && says "--leads 'bin jetzt Chef (endlich' --steps-down 'ordne mich unter'"
[ ! -e my_greeter.yaml ] || fail 'a file without a leader was written'
pastes 0 --json && row 'crash leader' ok && lacks_only_search
inside my_greeter.yaml says "leads: 'bin jetzt Chef \\(endlich'"

elector 's/"leader"}/"chief"}/; s/if (next != role)/if (next != role || next == CANDIDATE)/'
fuzzes 0 './elector {0..2}' --leads 'became chief' "${learning[@]}"
inside my_elector.yaml says 'term {term}' election_safety 'steps_down: '
ends_with 0 fuzz --node './elector {0..2}' --leads 'became chief' "${learning[@]}" && says 'Using my_elector.yaml'
fuzzes 2 './elector {0..2}' --leads 'became boss' && says 'no line had the text' "--leads 'became chief in term'"
fuzzes 2 './elector {0..2}' --leads 'became candidate' && says 'the line of a candidate' "--leads 'became chief in term'"
fuzzes 2 './greeter {1..3} counts-in-german' --leads 'Knoten 3 ist jetzt Chef' && says 'not its successor' "--leads 'ist jetzt Chef'"
pastes 0 "${learning[@]}" && sed -i "s/leads: 'ist/leads: '3 ist/" my_greeter.yaml
ends_with 2 fuzz --program my_greeter.yaml --json "${slow[@]}" && row 'crash leader' note && is bug ''
elector 's/"became %s in term/"%s in term/; s/"follower"/"no longer leader"/; s/"leader"}/"became leader"}/'
fuzzes 2 './elector {0..2}' --leads 'leader in term' && says 'a part of a step-down'
elector 's/"became %s in term/"%s in term/; s/"follower"/"ex-chief"/; s/"leader"}/"chief"}/'
fuzzes 0 './elector {0..2}' --leads 'chief in term' "${learning[@]}" && inside my_elector.yaml omits election_safety
refuses 'needs --node' fuzz --leads x
refuses 'needs a part of one line' fuzz --node './elector {0..2}' --steps-down ''
refuses 'the same text' fuzz --node './elector {0..2}' --leads x --steps-down x

# Two nodes cannot fail over, and "won election" speaks of no other node.
elector 's/"became %s in term/"%s in term/; s/"leader"}/"won election"}/; s/node % 3/node % 2/; s/i < 3/i < 2/'
fuzzes 0 './elector {0..1}'
inside my_elector.yaml matches 'leads: .*won election' && last_line '^Not checked: .*`crash leader`'

# ---- Errors name their cause ----

fuzzes 2 './greeter {1..3} is-silent-at-first names-itself' && says 'after n3 was killed' && omits buffer
pastes 0 "${learning[@]}" && inside my_greeter.yaml says "leads: 'became leader'"
fuzzes 2 './greeter {1..3} resolves' && says 'looks up the host name peer-' 'hostname: peer-${number}'
pastes 0 "${learning[@]}"
fuzzes 2 './greeter {1..3} prompts' && says 'reads the terminal'
pastes 0 "${learning[@]}"
fuzzes 2 './greeter {1..3} logs-to-file' && says 'appends to the file logs/greeter.log'
pastes 0 "${learning[@]}"
fuzzes 2 './greeter {1..3} speaks-german never-suspects appends-data' && says 'likeliest lines' "--leads 'LEADER TEXT'" && omits 'ln -sf'
fuzzes 2 './greeter {1..3} takes-first-port' && says 'have bound the port 7001'
fuzzes 2 './greeter {1..3} takes-first-port spins' && says 'have bound the port 7001'
fuzzes 2 './greeter {1..3} takes-first-port lacks-file' && says 'have bound the port 7001' 'A file is missing'
for name in 0.0.0.0 same; do
    fuzzes 0 "HOSTNAME=$name ./greeter {1..3}" "${learning[@]}" && inside my_greeter.yaml omits "hostname: .?$name"
done
# A program can have its own resolver.
printf 'import socket\ns = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)\ns.sendto(bytes(12) + b"\\6node07\\0\\0\\1\\0\\1", ("127.0.0.1", 53))\nexit(1)\n' >asks.py
fuzzes 2 'python3 -S asks.py {1..3}' && says 'looks up the host name node07'

# A crash would tear the cache of an imported module.
echo 'import os, time; print("I lead", os.path.exists("__pycache__")); time.sleep(99)' >main.py && touch module.py
serves "python3 -S -c exec('import\\x20module,main')" 'folder: .'
ends_with 0 run ../one.yaml --program trial.yaml --trace - "${slow[@]}" && says 'I lead False'
echo "roles make sense"
