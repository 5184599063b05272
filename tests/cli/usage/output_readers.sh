#!/usr/bin/env bash
# output_readers.sh CONCLAVE: output fits those who read it: CI servers, pipes, terminals, LaTeX and people.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
export LC_ALL=C.UTF-8
cat >s.yaml <<'YAML'
duration: 3s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 1s, for: 1s, crash: leader}]
variants:
  - {name: "T ≥ 1 s", set: {failure_timeout: 400ms}}
  - {name: "Δ = 500 μs", set: {network.latency: 500us}}
  - {name: "Zürich ą 中 😀", set: {network.loss: 1%}}
YAML

# The schema of Jenkins's xUnit plug-in requires `errors`, and allows a suite's time three decimals.
ends_with 0 sweep s.yaml --runs 2 --db r.db --junit r.xml
inside r.xml matches '<testsuite name="[^"]*" tests="[0-9]+" failures="0" errors="0" time="[0-9]+\.[0-9]{3}" '

# Errors in a scenario go to standard error, however many runs there are.
echo '{duration: 1s, cluster: {nodes: 3}, algorithm: rafft}' >typo.yaml
for file in typo.yaml absent.yaml; do
    ends_with 2 run $file
    mv err once
    ends_with 2 run $file --runs 5
    [ ! -s out ] || fail "errors on standard output"
    cmp -s err once || fail "other errors than for one run" err once
done
ends_with 2 run typo.yaml --runs 5 --json
is 'scenarios[0].outcome' wrong

# A plot has the width of the terminal; in a pipe, it has 100 columns.
for columns in 60 140 ''; do
    COLUMNS=$columns ends_with 0 plot r.db --terminal
    [ "$(wc -L <out)" = "${columns:-100}" ] || fail "$(wc -L <out) columns, not ${columns:-100}"
done

# pdflatex knows few characters beyond ASCII.
ends_with 0 compare r.db --format latex
grep -v '^%' out >table.tex
inside table.tex says 'T $\geq$ 1 s' '$\Delta$ = 500 $\mu$s' 'Zürich' U+0105 U+4E2D U+1F600
inside table.tex omits '≥|Δ|μ|ą|中|😀'

# These steps crash each leader at once, so none is ever usable.
cat >scripted.yaml <<'YAML'
cluster: {nodes: 3}
algorithm: raft
steps: [wait: leaders == 1, crash: leader, wait: leaders == 1, crash: leader, wait: leaders == 1]
YAML
ends_with 1 sweep scripted.yaml --runs 2 --db scripted.db
ends_with 0,1 compare scripted.db
omits 'no (usable )?leader' 'before the first leader'
says 'FAIL 2/2'

# The limit of a file's size is a full disk, not a fatal signal.
for command in 'run s.yaml --trace big' 'timeline s.yaml -o big.svg' 'report r.db -o big.html' 'sweep s.yaml --runs 2 --db big.db'; do
    read -ra words <<<"$command"
    (ulimit -f 8 && ends_with 3 "${words[@]}")
    [ -z "$(find . -name '*.part')" ] || fail "a temporary file is left"
done
