#!/usr/bin/env bash
# only_commands.sh CONCLAVE: `fuzz --node` learns the log of an ordinary program, writes a server file, and tests it.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"
mkdir mine && cd mine
cp "$root/analysis/program/examples/plain_raft.py" "$work/bully.py" .

# learns STATUS OPTION…: this shard has neither the check-up nor a run of the search.
learns() { ends_with "$1" fuzz --runs 1 --shard 1/2 --jobs 1 --program-timeout 120s "${@:2}"; }
# variant NAME STATEMENT: the example, with another log statement for a change of role.
variant() { sed "s/print(f\"node.*/$2/" plain_raft.py >"$1.py"; }

# The README's command finds the bug, and tells it with the program's own data and lines.
ends_with 1 fuzz --node 'python3 -S plain_raft.py {1..3} --forget' --runs 1 --program-timeout 120s
says 'wrote my_plain_raft.yaml' 'needs a majority' 'stores nothing' 'run, 3 nodes'
matches 'n[123] → n[123] \{"kind": "vote", "term": 1' 's  n[123]  node [123] became leader' \
    '\| node [123] became leader in term 1' # which node wins depends on the release of Python
omits from_address
ends_with 1 run my_plain_raft-bug.yaml --program my_plain_raft.yaml --program-timeout 120s
refuses 'add --set cluster.nodes=3' run quickstart --program my_plain_raft.yaml

# The same commands in another spelling use the file, with its corrections. No file is replaced.
sed -i 's/^name: .*/name: corrected/' my_plain_raft.yaml
cp my_plain_raft.yaml before
learns 0 --node 'python3 -S plain_raft.py {1..2} --forget' --node "python3 -S 'plain_raft.py' 3 \"--forget\" # last" --json
says 'Using my_plain_raft.yaml' && is algorithm corrected
refuses 'was not written for these commands' fuzz --node 'python3 plain_raft.py {1..3}' --server-file my_plain_raft.yaml
refuses 'would replace my_plain_raft.yaml' fuzz --node 'python3 -S plain_raft.py {1..3} --forget' -o my_plain_raft.yaml
cmp before my_plain_raft.yaml || fail 'the server file has changed'

# Times, colours and names vary. The line of a follower that names its leader is no claim.
variant styled 'print(time.ctime(), f"\\033[3{ME}m[{os.environ['"'NAME'"']}] {self.role} -> {role} (currentTerm={self.term})")'
sed -i 's/elif kind == "heartbeat":/&\n            print("the leader is node", sender)/' styled.py
learns 0 --node 'NAME={a..c}x python3 -S styled.py {1..3}'
inside my_styled.yaml matches 'leads: .*\\w\+\\] candidate -> leader \\\(currentTerm=\{term\}' 'steps_down: .*leader -> follower' \
    election_safety 'NAME: cx'
inside my_styled.yaml omits 'leader is' 'leads: .*Jan'
[ ! -e state-1.json ] || fail 'a node has written into the folder'

# A term that never grows is only a number, and what never ended a leadership is no step-down.
variant partial 'print("I am leader, term 7" if role == "leader" else "")'
sed -i '1a print("starting as follower")' partial.py
learns 0 --node 'python3 -S partial.py {1..3}' --server-file "$work/elsewhere.yaml"
says 'no term that grows' 'no step-down line is known'
inside "$work/elsewhere.yaml" omits election_safety steps_down

# All nodes print this line, so it shows no role.
variant hearsay 'pass'
sed -i 's/elif kind == "heartbeat":/&\n            print("node", sender, "became leader"); time.sleep(9999)/; s/0\.3, 0\.6/9, 18/' hearsay.py
sed -i 's/time.monotonic() + 0.1/time.monotonic() + 9/' hearsay.py
learns 2 --node 'python3 -S hearsay.py {1..3}'
says 'no node claimed the lead' "hearsay.py {1..3}' --leads"
[ ! -e my_hearsay.yaml ] || fail 'a file without a leader was written'

# Bully needs no quorum, and a search could not fail.
ends_with 0 fuzz --node 'python3 -S bully.py n{1..3} n1,n2,n3' --shard 1/2 --program-timeout 120s
says 'needs no quorum' '| I am the leader' '| the leader is n' 'No random search'

refuses 'starts only one node' fuzz --node 'python3 plain_raft.py 1'
refuses 'the same length' fuzz --node 'python3 plain_raft.py {1..3} {1..4}'
refuses 'at most 32 nodes' fuzz --node 'python3 plain_raft.py {1..999999999}'
refuses 'sh -c' fuzz --node 'cd src && python3 plain_raft.py {1..3}'
refuses 'does not end' fuzz --node 'python3 "plain_raft.py {1..3}'
refuses 'names no program' fuzz --node 'ID={1..3}'
refuses 'go build' fuzz --node 'go run . {1..3}'
refuses 'did you mean ./plain_raft.py' fuzz --node 'plain_raft.py {1..3}'
refuses "can't open file" fuzz --node 'python3 -S missing.py {1..3}'
says 'A file is missing' && omits 'Without the key'
echo text >no_program && chmod +x no_program
refuses 'conclave: --node: ' fuzz --node './no_program {1..3}' && omits '\.yaml' 'command:'
mkdir a_folder
refuses 'Is a directory' fuzz --node './a_folder {1..3}' && omits '\.yaml' 'this file'
refuses 'must end in .yaml' fuzz --node 'python3 plain_raft.py {1..3}' --server-file notes.txt
refuses 'needs --node' fuzz --server-file x.yaml
refuses 'cannot be combined' fuzz --node 'true {1..3}' --program my_styled.yaml

# What --program does not take points to --node.
echo 'services: {n1: {image: raft}}' >compose.yaml
for wrong in 'echo listening' compose.yaml; do refuses 'fuzz --node' fuzz --program "$wrong"; done
PATH=/nowhere ends_with 2 fuzz --program ../mine
says 'fuzz --node'
echo "commands are enough"
