#!/usr/bin/env bash
# learned_roles.sh CONCLAVE: `fuzz --node` learns only what its probes show, and does not pass what it has not tested.
source "$(dirname "$0")/../../compatibility/native/library"
mkdir mine && cd mine
${CC:-cc} "$root/tests/compatibility/native/greeter.c" -o greeter
cp "$root"/tests/cli/program/electors/*.py .

# fuzzes STATUS COMMAND OPTION…
fuzzes() { rm -f my_*; ends_with "$1" fuzz --jobs 1 --program-timeout 120s --json --node "${@:2}"; }
# learns STATUS COMMAND OPTION…: this shard has neither the check-up nor a run of the search.
learns() { fuzzes "$@" --runs 1 --shard 1/2; }

# A search that did not run is a gap.
fuzzes 0 './greeter {1..3}' && holds "j ->> '\$.not_checked[0]' LIKE 'random faults%'"
learns 0 './greeter {1..3}' && holds "j ->> '\$.not_checked[0]' LIKE 'random faults%'"

# A text matches the line as it is shown. A pattern with colour codes matches, too.
coloured='python3 -S vote.py {1..3} colour=32 "leads=on top, term #"'
fuzzes 0 "$coloured" --leads 'INFO on top' --steps-down 'INFO became follower' --runs 1 && is not_checked '[]'
inside my_vote.yaml says election_safety
learns 0 "$coloured" --leads $'INFO\e[0m on top'

# These nodes send the number of files in their folder. No file that `fuzz` writes changes it.
fuzzes 1 'python3 -S vote.py {1..3} count=. bug=forgets' --runs 1 --junit my_vote.xml
is bug.test 'restart all' && holds "json_array_length(j, '\$.bugs') = 1"
echo '<testsuite name="mine"/>' >other.xml
serves "sh -c ls" 'folder: .'
ends_with 0,1,2 run ../one.yaml --program trial.yaml --trace - && says vote.py trial.yaml other.xml && omits my_vote

# A founder leads alone, but its successors need votes.
learns 0 'python3 -S vote.py {1..3} founder=1' && inside my_vote.yaml says election_safety
fuzzes 0 'python3 -S vote.py {1..3} founder=1 "leads=became leader"' && inside my_vote.yaml omits nobody
# These nodes need none, although they block in connect(), or wait for the first leader.
learns 0 'python3 -S knock.py {1..3}' && inside my_knock.yaml says 'needs: nobody'
sed 's/^while True:/due += 1e6 * (me < 3)\n&/' rank.py >waits.py
learns 0 'python3 -S waits.py {1..3}' && inside my_waits.yaml says 'needs: nobody'
# A Raft that wins without votes looks the same, so the answer names the check that is off.
sed 's/send("ask", \*peers)/send("yes", me)/' vote.py >alone.py
ends_with 0 fuzz --jobs 1 --program-timeout 120s --node 'python3 -S alone.py {1..3}' --runs 1 --shard 1/2
says election_safety
# Only n3 prints its wins, which does not make it a founder.
learns 2 './greeter {1..3} answers-leader is-silent-without-highest' && inside my_greeter.yaml says 'needs: nobody'

# What both followers print when they lose their leader is no win.
notice='"notice=I think the leader has died"'
fuzzes 1 "python3 -S rank.py {1..3} bug=stuck $notice" && is bug.check no_leader
fuzzes 0 "python3 -S rank.py {1..3} $notice" && inside my_rank.yaml omits 'leads: .*died'
# Only a kill shows this successor, which prints one of the first leader's two lines.
learns 2 'python3 -S heir.py {1..3}' && inside my_heir.yaml matches 'leads: .*becoming leader'
# A line that followers print at each heartbeat is never proposed.
beats='python3 -S vote.py {1..3} "beat=appended 5 Term=# LeaderCommit=#" stands= follows='
learns 2 "$beats colour=32 'leads=lead 5 Term=#'" && says "--leads 'INFO lead'"
learns 2 "$beats leads=" && says "--leads 'LEADER TEXT'"

# Either of two files can be the log.
learns 2 'python3 -S vote.py {1..3} log=node' && says state1 node1.log

echo "only what was tested passes"
