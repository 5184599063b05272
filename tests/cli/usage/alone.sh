#!/usr/bin/env bash
# A copy of the program alone has all shipped scenarios, a user's folder hides none, and a command names the files that it lacks.
source "$(dirname "$0")/../../library"
unset CONCLAVE_SCENARIOS CONDA_PREFIX
mkdir -p "$work/alone/bin" "$work/home"
cp "$conclave" "$work/alone/bin"
cd "$root"
"$conclave" list scenarios >"$work/listed"
"$conclave" describe bully >"$work/described"
ends_with 0 run quickstart --json
hash=$(json trace_hash)
conclave=$work/alone/bin/conclave
cd "$work/home"

# ---- It has the scenarios of the checkout ----
ends_with 0 list scenarios && diff "$work/listed" "$work/out"
ends_with 0 describe bully && diff "$work/described" "$work/out"
ends_with 0 run quickstart --json --db runs.db && is trace_hash "$hash"
ends_with 0 run "$(json file)" --json && is trace_hash "$hash" # printed commands name this path
ends_with 0 why runs.db 1
ends_with 0 sweep quickstart --runs 2 && says 'stored in quickstart.db'
ends_with 0 completion words run quicks && says quickstart
refuses 'did you mean `quickstart`' run quikstart
refuses 'No such file' run systems/etcd

# ---- The user's scenarios come first, name by name ----
mkdir scenarios given
ends_with 0 run quickstart --json && is trace_hash "$hash"
for file in scenarios/{quickstart,mine,both} given/both; do
    printf 'scenario: %s\nalgorithm: raft\ncluster: {nodes: 3}\nduration: 1s\n' "$file" >"$file.yaml"
done
export CONCLAVE_SCENARIOS=given
for pair in quickstart:scenarios/quickstart.yaml mine:scenarios/mine.yaml both:given/both.yaml latency-storm:shipped:/latency-storm.yaml; do
    ends_with 0 describe "${pair%%:*}" --json && is file "${pair#*:}"
done
ends_with 0 list scenarios && matches '^  mine +\(yours\) ' '^  both +\(yours\) given/both$' '^  quickstart +\(yours\) ' '^  latency-storm '
ends_with 0 list scenarios --all && matches '^  mine +\(yours\) ' '^  stories/bully/'
[ "$(grep -c '(yours)' "$work/out")" = 3 ] || fail "a shipped scenario is listed as the user's"
[ "$(grep -c '^  quickstart ' "$work/out")" = 1 ] || fail "a name is listed twice"
ln -s nowhere scenarios/loop.yaml
refuses 'loop' run loop
unset CONCLAVE_SCENARIOS

# ---- A group is a name, too ----
mkdir scenarios/stories
cp scenarios/mine.yaml scenarios/stories
ends_with 0 run stories/bully/ --junit inside.xml
(cd "$root" && ends_with 0 run stories/bully --junit "$work/home/files.xml")
diff <(grep -o ' \(class\)\?name="[^"]*"' inside.xml) <(grep -o ' \(class\)\?name="[^"]*"' files.xml)
mkdir scenarios/stories/bully
cp scenarios/mine.yaml scenarios/stories/bully
in_full 0 run stories/bully --junit both.xml && says scenarios/mine
[ "$(grep -c '<testcase' both.xml)" -gt "$(grep -c '<testcase' inside.xml)" ] || fail "a user's folder hides the shipped group"

# ---- Other files are named ----
ends_with 3 playground quickstart -o page.html && says "$work/alone/bin/../share/conclave/playground.html"
ends_with 0 list servers && says share/conclave/program/servers

# ---- Without gnuplot, the message names this user's installer ----
advises() { # command, then the programs on the PATH
    rm -rf "$work/path"
    mkdir "$work/path"
    for program in "${@:2}"; do ln -s /bin/true "$work/path/$program"; done
    PATH=$work/path ends_with 3 plot runs.db -o plot.svg
    says "$1"
}
advises 'apt-get install gnuplot-nox' apt-get sudo conda
advises 'dnf install gnuplot' dnf sudo
advises ': brew install gnuplot' brew
CONDA_PREFIX=$work advises ': conda install -c conda-forge gnuplot' apt-get conda
advises 'install the package gnuplot'
