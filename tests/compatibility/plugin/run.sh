#!/usr/bin/env bash
# run.sh BUILD: installs BUILD, and follows algorithms/README.md outside the source tree, command by
# command. Then it loads plug-ins with one mistake each, and checks the messages.
source "$(dirname "$0")/../../library"
build=$(realpath "$1")
here=$root/tests/compatibility/plugin
quick=quickstart

cmake --install "$build" --prefix "$work/prefix" > "$work/log"
mkdir "$work/mine"
cd "$work/mine"

# ---- The page's code is the example, and its commands work -----------------------------------------
awk '/^```c$/ { if (seen++) print ""; inside = 1; next } /^```$/ { inside = 0 } inside' "$root/algorithms/README.md" > lowest.c
cmp lowest.c "$here/lowest.c" || fail "algorithms/README.md shows other code than tests/compatibility/plugin/lowest.c"
awk '/^```c test$/ { inside = 1; next } /^```$/ { inside = 0 } inside' "$root/algorithms/README.md" > machine.c
cmp machine.c "$here/machine.c" || fail "algorithms/README.md shows another test than tests/compatibility/plugin/machine.c"
awk '/^```sh$/ { inside = 1; next } /^```$/ { inside = 0 } inside' "$root/algorithms/README.md" \
    | sed "s|cmake --install build |cmake --install '$build' |; s|^cc |${CC:-cc} ${CONSUMER_FLAGS:-} |" > commands
grep -q "conclave replay" commands || fail "no commands in algorithms/README.md"
PREFIX=$work/prefix bash -euo pipefail commands > said 2> "$work/err" || fail "a command of algorithms/README.md fails"
for words in "Lowest node alive (algorithm: lowest)" "run 1 is the same" "hierarchical, 5 nodes"; do
    grep -qF "$words" said || fail "the commands of algorithms/README.md do not say '$words'"
done
conclave=$work/prefix/bin/conclave

# The commands for the source tree, without an installation.
awk '/^```bash$/ { inside = 1; next } /^```$/ { inside = 0 } inside' "$root/algorithms/README.md" \
    | sed "s|^cc |${CC:-cc} ${CONSUMER_FLAGS:-} |; s|-Ibuild/|-I$build/|; s|-Lbuild |-L$build |; s|-o machine|-o $work/machine|; s|^./machine|$work/machine|; s|^build/|$build/|; s|\./lowest\.so|lowest.so|; s|lowest\.so|$work/tree.so|; s|raft\.so|$work/&|" > tree-commands
grep -q generated/headers tree-commands || fail "no commands for the source tree in algorithms/README.md"
(cd "$root" && bash -euo pipefail "$work/mine/tree-commands") > said 2> "$work/err" || fail "a command for the source tree fails"
grep -qF "Lowest node alive (algorithm: lowest)" said || fail "it is not the page's algorithm"

# A plug-in that CMake builds with find_package gives the same runs.
cp "$here/CMakeLists.txt" .
cmake -S . -B by-cmake -DCMAKE_PREFIX_PATH="$work/prefix" -DCMAKE_C_FLAGS="${CONSUMER_FLAGS:-}" > "$work/log"
cmake --build by-cmake > "$work/log"
hash_with() { "$conclave" run $quick --plugin "$1" --set algorithm=lowest --json | grep trace_hash; }
[ "$(hash_with by-cmake/lowest.so)" = "$(hash_with lowest.so)" ] || fail "two builds of one plug-in run otherwise"

# ---- Every command knows it --------------------------------------------------------------------------
"$conclave" list algorithms --plugin lowest.so | grep -q '^  lowest ' || fail "list does not show it"
"$conclave" list algorithms | grep -q '^  lowest ' && fail "list shows it without --plugin"
printf 'duration: 20s\ncluster: {nodes: 5}\nalgorithm: lowest\nlowest: {timeout: 3s}\n' > mine.yaml
"$conclave" check mine.yaml --plugin lowest.so > said
"$conclave" sweep $quick --plugin lowest.so --set algorithm=lowest --set expect=[] --seeds 1..40 --jobs 2 --db two.db --quiet
"$conclave" sweep $quick --plugin lowest.so --set algorithm=lowest --set expect=[] --seeds 1..40 --jobs 1 --db one.db --quiet
[ "$(sqlite3 one.db 'SELECT seed, trace_hash FROM run ORDER BY seed')" = \
    "$(sqlite3 two.db 'SELECT seed, trace_hash FROM run ORDER BY seed')" ] || fail "it depends on the number of jobs"
"$conclave" hunt $quick --plugin lowest.so --set algorithm=lowest --for 'leader_overlap_time > 1s' --limit 1 > said
grep -qF -- "--plugin lowest.so" said || fail "the command that repeats a run lacks the plug-in"
eval "$(grep -o 'conclave run.*' said | head -1 | sed "s|^conclave|$conclave|")" > said || [ $? = 1 ] || fail "and does not work"
"$conclave" shrink $quick --plugin lowest.so --set algorithm=lowest --for 'leader_overlap_time > 1s' -o small.yaml > said
eval "$(grep '^conclave run small.yaml' said | sed "s|^conclave|$conclave|")" > said || [ $? = 1 ] || fail "nor does that of what shrink left"

# ---- What is wrong is said, with status 2 ------------------------------------------------------------
expect() { # words, then the command
    local words=$1 status=0
    shift
    "$@" > said 2> "$work/err" || status=$?
    [ $status = 2 ] || fail "status $status, not 2 with $words: $*"
    grep -qF -- "$words" "$work/err" || fail "no word of '$words': $*"
}
expect "unknown algorithm \`lowest\`" "$conclave" check mine.yaml
expect "must be at least twice the interval" "$conclave" check mine.yaml --plugin lowest.so --set lowest.timeout=1ms
expect "run 1 needs the algorithm \`lowest\`" "$conclave" replay mine.db 1
expect "--plugin FILE.so" "$conclave" replay mine.db 1
expect "\`regional_election\` takes first, majority or an algorithm, not \`lowest\`" "$conclave" check $quick --set algorithm=hierarchical --set hierarchical.regional_election=lowest
expect "missing.so: No such file" "$conclave" list --plugin missing.so
expect "--plugin needs a value" "$conclave" list --plugin
expect "unknown option \`--plugin\`" "$conclave" merge merged.db both.db --plugin lowest.so
expect "there already is an algorithm \`lowest\`, from lowest.so" "$conclave" list --plugin lowest.so --plugin lowest.so
printf 'no library' > text.so
expect "text.so: cannot load this file as a shared library" "$conclave" list --plugin text.so
expect "cannot load this file" "$conclave" list --plugin .
printf 'int nothing;\n' > nothing.c
# shellcheck disable=SC2086
${CC:-cc} ${CONSUMER_FLAGS:-} -shared -fPIC nothing.c -o nothing.so
expect "is not a Conclave plug-in" "$conclave" list --plugin nothing.so

wrong() { # words, then flags
    local words=$1
    shift
    # shellcheck disable=SC2086
    ${CC:-cc} ${CONSUMER_FLAGS:-} -std=c17 -shared -fPIC -I"$work/prefix/include/conclave" -I"$root" "$@" "$here/wrong.c" -o wrong.so
    expect "$words" "$conclave" list algorithms --plugin wrong.so
}
nothing="(void) 0"
wrong "built for the interface 0.0.1-old, but this program has" -DWRONG="$nothing" -DINTERFACE='"0.0.1-old"'
wrong "its tables have another layout" -DWRONG="$nothing" -DALGORITHM_SIZE=8
wrong "there already is an algorithm \`raft\`, one of Conclave's own" -DWRONG='wrong.name = "raft"'
wrong "scenarios already have a key \`network\`" -DWRONG='wrong.name = "network"'
wrong "must begin with a lower-case letter" -DWRONG='wrong.name = "My Algorithm"'
wrong "it has no name" -DWRONG='wrong.name = NULL'
wrong "\`timing\` names \`delay\`, which is no option" \
    -DWRONG='static const struct timing_advice t[2] = {{.rule = TIMING_ONE_WAY, .time.option = "delay"}}; wrong.timing = t'
wrong "it has no view()" -DWRONG='wrong.view = NULL'
wrong "it has no on_timer()" -DWRONG='wrong.on_timer = NULL'
wrong "it needs title, about and source" -DWRONG='wrong.source = NULL'
wrong "but no names for them" -DWRONG='wrong.timers = NULL'
wrong "but has no table of them" -DWRONG='wrong.messages = NULL'
wrong "can have at most 256 bytes" -DWRONG='changed_message.size = 300'
wrong "field \`term\` lies outside message \`Alive\`" -DWRONG='changed_message.size = 4'
wrong "the default of option \`interval\` is wrong" -DWRONG='changed_option.default_text = "200 parsecs"'
wrong "option \`interval\` has no default" -DWRONG='changed_option.default_text = NULL'
wrong "lies outside config_size" -DWRONG='changed_option.offset = 4000'
wrong "option 1 has no name" -DWRONG='changed_option.name = "In Terval"'
wrong "with its defaults and three nodes" -DWRONG='changed_option.default_text = "10s"'
wrong "it calls \`world_create\`, which this program does not offer" -include sim/world.h -DWRONG='(void) world_create(NULL, NULL, NULL, 0, NULL)'

# ---- A compiled plug-in loads as long as nothing that it uses has changed ------------------------------
# The plug-in is built with changed headers, as if the program had changed since then.
built_with() { # HEADER, a change for sed: makes other.so
    local include=$work/other
    rm -rf "$include"
    cp -r "$work/prefix/include/conclave" "$include"
    sed -i "$2" "$include/sim/$1"
    ! cmp -s "$include/sim/$1" "$work/prefix/include/conclave/sim/$1" || fail "nothing changed in $1: $2"
    cmake "-DHEADERS=$include/sim" -DVERSION=0.2.0 "-DOUTPUT=$include/sim/interface.h" -P "$root/cmake/interface.cmake"
    build_with_other_headers "$here/lowest.c" other.so
}
build_with_other_headers() { # SOURCE LIBRARY
    # shellcheck disable=SC2086
    ${CC:-cc} ${CONSUMER_FLAGS:-} -std=c17 -shared -fPIC -I"$work/other" "$1" -o "$2"
}
loads() {
    built_with "$@"
    [ "$(hash_with other.so)" = "$(hash_with lowest.so)" ] || fail "does not run as before, after: $*"
}
changed() { # NAME, then as for built_with
    local name=$1
    shift
    built_with "$@"
    expect "uses \`$name\`, which has changed" "$conclave" list algorithms --plugin other.so
    grep -q "build the plug-in again with the headers of version" "$work/err" || fail "does not say what to do"
}
loads algorithm.h 's|/\* This node.s number.*\*/|/* Another; comment { */|'
loads distribution.h 's/uint32_t table_count;/uint64_t table_count;/'                     # no option of the plug-in is a distribution
loads algorithm.h 's/void node_persist(struct node \*n,/void node_persist(struct node *n, int how,/' # the plug-in does not call this function
loads field.h 's/FIELD_NODES, .*/FIELD_NODES/; /^    FIELD_GROUPS,/,/^};/{/^};/!d}' # later versions can add values to enum field_type
last=$(awk '/^struct algorithm \{/ { on = 1 } on && /^    [a-z].*;/ { line = NR } on && /^};/ { print line; exit }' "$work/prefix/include/conclave/sim/algorithm.h")
loads algorithm.h "${last}d"                                                              # later versions can add members to struct algorithm
changed 'struct message' algorithm.h 's/^    unsigned kind;/    uint64_t kind;/'
changed 'struct node_view' algorithm.h 's/^    uint64_t last_index, last_term;/    uint64_t last_term, last_index;/'
changed 'enum role' algorithm.h 's/ROLE_CANDIDATE, ROLE_LEADER/ROLE_LEADER, ROLE_CANDIDATE/'
changed 'sim_ns' time.h 's/typedef int64_t sim_ns/typedef __int128 sim_ns/'
changed 'node_set_timer' algorithm.h 's/void node_set_timer(struct node \*n, unsigned timer, sim_ns after);/void node_set_timer(struct node *n, unsigned timer, sim_ns after, ...);/'

# Its calls would reach the program's function, if a later release has taken the name of one of its own.
built_with algorithm.h '/^unsigned node_diameter(/d'
own_function() { # NAME: makes own.so, which defines and calls this function
    sed "s/node_count(self)/$1(self)/; /^#include/a unsigned $1(struct node *n) { return node_count(n); }" "$here/lowest.c" >own.c
    build_with_other_headers own.c own.so
}
own_function node_diameter
expect "it defines \`node_diameter\`" "$conclave" list algorithms --plugin own.so
own_function node_total
[ "$(hash_with own.so)" = "$(hash_with lowest.so)" ] || fail "a name that Conclave does not have is refused"

# A table without `obeys` cannot say which commands on_admin() acts on.
loads algorithm.h '/^    uint32_t obeys;/,/^};/{/^};/!d}'
sed 's/^ *\.on_timer = .*/&\n.on_admin = on_admin,/
    /^#include/a static void on_admin(void *state, struct node *self, enum admin_command command, node_id target) {}' \
    "$here/lowest.c" >admin.c
build_with_other_headers admin.c admin.so
expect "\`.obeys = OBEYS_TRANSFER\`" "$conclave" list algorithms --plugin admin.so

printf '#include "sim/plugin.h"\n#if CONCLAVE_VERSION_NUMBER < 200\n#error "old"\n#endif\n' >version.c
${CC:-cc} -std=c17 -fsyntax-only -I"$work/prefix/include/conclave" version.c || fail "#if cannot test the version"

# ---- A plug-in that breaks a rule while it runs: a violation in the rule's words, not a crash ----------
breaks() { # words, then flags
    local words=$1 status=0
    shift
    # shellcheck disable=SC2086
    ${CC:-cc} ${CONSUMER_FLAGS:-} -std=c17 -shared -fPIC -I"$work/prefix/include/conclave" -I"$root" "$@" "$here/wrong.c" -o wrong.so
    "$conclave" run $quick --plugin wrong.so "${host[@]}" --set expect=[] > said 2> "$work/err" || status=$?
    [ $status = 1 ] || fail "status $status, not 1 with $words"
    for told in "$words" "legal_calls" "ended early: broken_rule"; do
        grep -qF -- "$told" said || fail "no word of '$told' with $words" said
    done
}
host=(--set algorithm=lowest)
breaks "node_send() to a node that does not exist" -DWRONG="$nothing" -DSTART='node_send(self, NODE_NONE, ALIVE, &(struct alive){0})'
breaks "node_send() of a message kind that the algorithm does not declare" -DWRONG="$nothing" -DSTART='node_send(self, 0, 9, &(struct alive){0})'
breaks "a timer that the algorithm does not declare" -DWRONG="$nothing" -DSTART='node_set_timer(self, 7, 0)'
breaks "node_set_timer() for a time in the past" -DWRONG="$nothing" -DSTART='node_set_timer(self, BEAT, -1)'
breaks "of a node that does not exist" -DWRONG="$nothing" -DSTART='(void) node_priority(self, 99)'
breaks "node_random() below 0" -DWRONG="$nothing" -DSTART='(void) node_random(self, 0)'
breaks "node_persist() without a durable state" -DWRONG="$nothing" -DSTART='node_persist(self, state)'
breaks "declares no workspace" -DWRONG="$nothing" -DSTART='*(int *) node_workspace(self) = 1'
breaks "declares no annex" -DWRONG="$nothing" -DSTART='*(int *) node_annex(self) = 1'
breaks "node_vote() for a node that does not exist" -DWRONG="$nothing" -DSTART='node_vote(self, 1, 99)'
breaks "node_step_down() by a node that does not lead" -DWRONG="$nothing" -DSTART='node_step_down(self, 1, STEP_DOWN_STOP)'
breaks "a leadership in a lower term than its previous one" -DWRONG="$nothing" -DSTART='node_lead(self, 2); node_lead(self, 1)'
breaks "disagree about whether the node leads" -DWRONG="$nothing" -DSTART='((struct state *) state)->leader = node_self(self)'
breaks "another leader than node_follow() announced" -DWRONG="$nothing" -DSTART='node_follow(self, 1, 1)'
"$conclave" shrink $quick --plugin wrong.so "${host[@]}" --set expect=[] -o small.yaml > said 2> "$work/err" || fail "shrink takes no broken rule"
host=(--set algorithm=hierarchical --set hierarchical.regional_election=lowest)
breaks "node_send() to a node that does not exist" -DWRONG="$nothing" -DSTART='node_send(self, NODE_NONE, ALIVE, &(struct alive){0})'
breaks "node_step_down() by a node that does not lead" -DWRONG="$nothing" -DSTART='node_step_down(self, 1, STEP_DOWN_STOP)'
breaks "disagree about whether the node leads" -DWRONG="$nothing" -DSTART='((struct state *) state)->leader = node_self(self)'
echo "an algorithm from outside the tree: built, run, replayed, and refused where it is wrong"
