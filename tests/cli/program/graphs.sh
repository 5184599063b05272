#!/usr/bin/env bash
# graphs.sh CONCLAVE: programs that know their ranks and neighbours, and the examples that use them.
source "$(dirname "$0")/library"

printf 'duration: 2s\ncluster: {nodes: 8}\nalgorithm: bully\nnetwork: {latency: 1ms}\n' >one.yaml
# elects PROGRAM NODES LEADER EXPECTATIONS [OPTION…]: the run meets the expectations, and all nodes follow this leader.
elects() {
    ends_with 0 run one.yaml --program "$1" --set "cluster.nodes=$2" --set "expect=[$4]" \
        --set "steps=[{wait: 1s}, {check: all.leader == $3}]" "${@:5}"
}
unruly=(--set network.latency=1ms..9ms --set network.duplicate=20% --seeds 1..3)

# ---- FloodMax takes 2mD messages in D rounds ----
floodmax() { # TOPOLOGY NODES EDGES DIAMETER
    elects 'python3 floodmax.py' "$2" "n$2" "election_messages == $((2 * $3 * $4)), convergence_rounds == $4" \
        --set "network.topology=$1"
}
for n in 3 8 20; do
    floodmax complete $n $((n * (n - 1) / 2)) 1
    floodmax line $n $((n - 1)) $((n - 1))
    floodmax ring $n $n $((n / 2))
    floodmax star $n $((n - 1)) 2
done
for side in 2 4; do floodmax grid $((side * side)) $((2 * side * (side - 1))) $((2 * side - 2)); done
printf '%s %s {}\n' 0 1 0 4 0 5 1 2 1 6 2 3 2 7 3 4 3 8 4 9 5 7 5 8 6 8 6 9 7 9 >petersen.txt
floodmax 'edges(petersen.txt)' 10 15 2
elects 'python3 floodmax.py' 9 n4 '' --set 'network.topology=random(3)' --set 'cluster.priorities={n4: 2, n2: 2}' "${unruly[@]}"

# A timeline labels the messages of a program with the nodes that they name.
ends_with 0 timeline one.yaml --program 'python3 floodmax.py' --set network.topology=line -o t.svg
[ "$(grep -o '>n8</text>' t.svg | wc -l)" -gt 8 ] || fail "the messages with n8 have no labels" t.svg

# ---- Franklin takes 2n messages in each phase, and n for the announcement ----
for n in 2 5 16; do
    elects 'python3 franklin.py' $n "n$n" "election_messages == $((5 * n))" --set network.topology=ring
done
# In this order, each phase defeats only half of the candidates, so there are 4.
worst='cluster.priorities={n1: 8, n2: 1, n3: 5, n4: 2, n5: 7, n6: 3, n7: 6, n8: 4}'
elects 'python3 franklin.py' 8 n1 'election_messages == 72' --set "$worst"
elects 'python3 franklin.py' 8 n1 '' --set "$worst" "${unruly[@]}"

# ---- The modified Bully takes 3n - 3 messages if the highest node is down ----
for n in 3 8 20; do
    ends_with 0 run one.yaml --program 'python3 modified_bully.py' --set cluster.nodes=$n --set campaigns=manual \
        --set cluster.priorities=shuffled --set 'faults=[{at: 0s, crash: highest}, {at: 1ms, campaign: lowest}]' \
        --set "expect=[election_messages == $((3 * n - 3)), convergence_time == 52ms]"
done
elects 'python3 modified_bully.py' 8 n1 '' --set cluster.priorities=descending "${unruly[@]}"

# ---- A stored run needs no file of its graph ----
flooding=(--program 'python3 floodmax.py' --set cluster.nodes=10 --set 'network.topology=edges(petersen.txt)')
ends_with 0 check one.yaml "${flooding[@]}" && says '15 edges, diameter 2'
ends_with 0 run one.yaml "${flooding[@]}" --db graph.db
rm petersen.txt
ends_with 0 replay graph.db 1 --program 'python3 floodmax.py'

# ---- A study of one election is recognised without its program ----
is_study() { # DB
    ends_with 0 compare "$1" && says convergence rounds && omits downtime
    ends_with 0 compare "$1" --json && says '"election_messages"' '"convergence_rounds"'
    ends_with 0 plot "$1" --csv - && says convergence_rounds
}
flood=(--program 'python3 floodmax.py' --set cluster.nodes=4 --runs 1)
ends_with 0 sweep one.yaml "${flood[@]}" --vary network.topology=line,star --db shapes.db
is_study shapes.db
sed 's/latency: 1ms/&, topology: ring/' one.yaml >written.yaml
ends_with 0 sweep written.yaml "${flood[@]}" --vary network.latency=1ms,2ms --db written.db
is_study written.db
ends_with 0 sweep one.yaml "${flood[@]}" --vary network.latency=1ms,2ms --db plain.db
ends_with 0 compare plain.db && omits convergence
# Runs with services have no values of convergence.
sqlite3 shapes.db "UPDATE metric SET value = NULL WHERE name LIKE 'convergence%'"
ends_with 0 compare shapes.db && omits convergence

# ---- A file gives the size, also to a test in a suite, and to a shipped scenario from the current folder ----
printf '%s\n' '10: 20 70' '20: 30' '30: 70' >square.txt
printf '%s\n' '3 3' '0 1' '1 2' '2 0' >triangle.txt
mkdir sized
cp square.txt sized
printf '%s\n' 'algorithm: echo' 'duration: 1s' 'network: {topology: adjacency(square.txt)}' 'expect: [election_messages < 1]' >sized/fails.yaml
sed 's/< 1/> 1/' sized/fails.yaml >sized/passes.yaml
ends_with 1 run sized
ends_with 0 run sized/passes.yaml && says 'n4 leads (70'
{ cat sized/passes.yaml && echo 'cluster:'; } >sized/emptied.yaml
ends_with 0 run sized/emptied.yaml
ends_with 0 sweep count-echo --vary 'network.topology=adjacency(square.txt),edges(triangle.txt)' --runs 1 --db sizes.db
says 'note: square.txt' 'note: triangle.txt'
[ "$(sqlite3 sizes.db 'SELECT nodes FROM run ORDER BY id' | xargs)" = '4 3' ] || fail "the files do not give the sizes"
ends_with 2 run count-echo --set cluster.nodes=5 --set 'network.topology=edges(triangle.txt)'
rm square.txt triangle.txt
ends_with 0 replay sizes.db 1
ends_with 0 run sizes.db 2 --seed 2

# ---- A program gets what it asks for, and nothing else ----
cat >shows.py <<'END'
import sys
import conclave

class Shows(conclave.Node):
    def rank(self):  # `knows` must not replace it unless it has "ranks"
        return "own"

    def on_start(self, stored):
        rank = self.rank() if callable(self.rank) else (self.rank, self.rank_of("n3"))
        print(rank, vars(self).get("neighbours"), vars(self).get("diameter"), sorted(self._event))

conclave.run(Shows, name="shows", needs="nobody", invariants=[], knows=sys.argv[1:] or None)
END
cat >shows.js <<'END'
const knows = process.argv.slice(2);
require("conclave").run({ name: "shows", needs: "nobody", invariants: [], knows }, (host) => {
  console.log(JSON.stringify([host.rank, host.rankOf?.("n3"), host.neighbours, host.diameter]));
  return { view: () => ({ role: "follower" }) };
});
END
three=(run one.yaml --trace - --set 'cluster={nodes: 3, priorities: {n1: 5, n3: -1}}')
ends_with 0,1 "${three[@]}" --program 'python3 shows.py'
says "n1 prints own None None ['event', 'node', 'nodes', 'now', 'options', 'seed', 'stored']"
ends_with 0,1 "${three[@]}" --program 'python3 shows.py ranks' && says 'n1 prints (3, 1) None None' 'n2 prints (2, 1) None None'
ends_with 0,1 "${three[@]}" --program 'python3 shows.py topology' --set network.topology=line
says "n1 prints own ['n2'] 2" "n2 prints own ['n1', 'n3'] 2"
if installed node; then
    ends_with 0,1 "${three[@]}" --program 'node shows.js' && says 'n1 prints [null,null,null,null]'
    ends_with 0,1 "${three[@]}" --program 'node shows.js ranks topology' --set network.topology=line
    says 'n1 prints [3,1,["n2"],2]' 'n2 prints [2,1,["n1","n3"],2]'
fi
refuses '`topology` in `knows`' "${three[@]}" --program 'python3 shows.py ranks' --set network.topology=line
refuses '`knows`' "${three[@]}" --program 'python3 shows.py rank'
sed 's/"ranks", //' franklin.py >forgets.py
ends_with 1 run one.yaml --program 'python3 forgets.py' && says "add 'ranks' to \`knows\`"

# violates PROPERTY ARGUMENT…: the run ends with a violation of this property.
violates() {
    rm -f run.db
    ends_with 1 run one.yaml "${@:2}" --db run.db
    [ "$(sqlite3 run.db 'SELECT group_concat(DISTINCT property) FROM violation')" = "$1" ] || fail "no violation of only $1"
}
violates legal_calls --program 'python3 franklin.py' --set network.topology=line

# ---- A program is judged by the order that it can read ----
liveness='s/"one_leader"\]/"one_leader", "highest_leads"], options={"hop": "10ms"}, patience="hop"/'
sed "$liveness" franklin.py >reads.py
sed 's/self\.rank\b/int(self.id[1:])/g' reads.py >ignores.py
sed 's/"ranks", //' ignores.py >blind.py
sed 's/int(self.id\[1:\])/(& + 3) % 8/g' blind.py >wrong.py
sed 's/int(self.id\[1:\])/-&/g' blind.py >lowest.py
descending=(--set cluster.priorities=descending --set settle=2s)
ends_with 0 run one.yaml "${descending[@]}" --program 'python3 reads.py' && omits 'cannot read'
ends_with 0 run one.yaml "${descending[@]}" --program 'python3 blind.py' && says 'cannot read the priorities'
ends_with 0 run one.yaml "${descending[@]}" --program 'python3 lowest.py'
ends_with 0 check one.yaml "${descending[@]}" --program 'python3 blind.py' --strict
ends_with 0 check one.yaml --set cluster.priorities=ascending --program 'python3 blind.py' && omits 'cannot read'
violates highest_leads "${descending[@]}" --program 'python3 ignores.py'
violates highest_leads "${descending[@]}" --program 'python3 wrong.py'

# ---- Its time for liveness grows with the diameter ----
liveness_is() { # STATE OPTION…
    rm -f run.db
    ends_with 0 run one.yaml --program 'python3 reads.py' --db run.db "${@:2}"
    [ "$(sqlite3 run.db 'SELECT liveness FROM conclave_summary')" = "$1" ] || fail "liveness is not $1"
}
liveness_is checked --set settle=1s
liveness_is too_short --set settle=3s --set network.topology=ring
liveness_is checked --set settle=4s --set network.topology=ring
liveness_is partial_graph --set settle=4s --set network.topology=ring --set heal=core

# ---- Without terms, a node counts as a follower even if it follows before the win ----
sed 's/self.send(self.best, "Grant", None)/[self.send(node, "Coordinator", self.best) for node in self.nodes]/
     s/self.accept(sender)/self.accept(body)/' modified_bully.py >announces.py
ends_with 0 run one.yaml --program 'python3 announces.py' --set campaigns=manual --db early.db \
    --set 'faults=[{at: 1ms, campaign: n1}, {at: 1s, crash: leader}, {at: 1001ms, campaign: n1}]' \
    --set 'expect=[agreement_time > 51ms, agreement_time < 53ms]'
[ "$(sqlite3 early.db 'SELECT count(recognized_ns) FROM election')" = 2 ] || fail "an election was not recognized"

# ---- An election ends with the win if the winner announces nothing ----
cat >silent.py <<'PYTHON'
import conclave


class Lcr(conclave.Node):
    def on_start(self, stored):
        self.next = self.nodes[(self.nodes.index(self.id) + 1) % len(self.nodes)]
        self.role = "candidate"
        self.send(self.next, "Probe", self.rank)

    def on_message(self, sender, kind, body):
        if body > self.rank:
            self.role = "follower"
            self.send(self.next, "Probe", body)
        elif body == self.rank:
            self.role, self.leader = "leader", self.id  # wins


conclave.run(Lcr, name="lcr", messages=["Probe"], needs="nobody", knows=["ranks", "topology"], invariants=["highest_leads"])
PYTHON
lcr() { ends_with "$1" run one.yaml --program "python3 $2" --set cluster.priorities=descending --json "${@:3}"; }
is_open() { holds "instr(j ->> '\$.at_least', '\"$1\"') > 0"; }
lcr 0 silent.py --set 'expect=[election_messages == 36, convergence_rounds == 8]'
ends_with 0 run one.yaml --program 'python3 silent.py' && says 'no other node sets'
ends_with 0 run count-echo && omits 'no other node sets'
restart='faults=[{at: 1s, crash: leader, for: 1s}]'
lcr 0 silent.py --set "$restart" --set 'expect=[convergence_rounds == 8]'
# The lowest node claims to lead, until the first probe deposes it.
sed 's/self.role = "candidate"/self.role = "leader" if self.id == self.nodes[-1] else "candidate"/' silent.py >hasty.py
lcr 0 hasty.py --set "$restart" --set 'expect=[convergence_rounds == 8]'
lcr 0 silent.py --set duration=3ms && is_open election_messages
sed 's/  # wins/; self.set_timer(60, self.on_start)/' silent.py >waits.py
lcr 0 waits.py && is_open convergence_rounds
sed 's/self.role = "follower"/self.role, self.leader = "follower", sender/' silent.py >misled.py
lcr 0 misled.py && is_open convergence_rounds

# ---- Without a timeout, the final state decides about liveness ----
sed 's/body > self.rank/body < self.rank/' silent.py >low.py
lcr 1 low.py && is 'violations[0].property' highest_leads
sed 's/highest_leads/eventual_agreement/' silent.py >agrees.py
lcr 1 agrees.py && is 'violations[0].property' eventual_agreement
sed 's/highest_leads/eventual_leader/; s/body == self.rank/False/' silent.py >nobody.py
lcr 1 nobody.py && is 'violations[0].property' eventual_leader
lcr 0 nobody.py --set duration=3ms
lcr 0 nobody.py --set network.loss=50%
