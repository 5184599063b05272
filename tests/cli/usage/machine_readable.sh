#!/usr/bin/env bash
# machine_readable.sh CONCLAVE: output for other programs: spreadsheets, CI servers and shells.
source "$(dirname "$0")/../../library"
cd "$root"

# These names have a special meaning for a spreadsheet, a CI server or a shell.
names=('=1+1' '+1' '-1' '@SUM(1)' 'a "b"' "it's" 'back\slash' 'two\\slashes\' '$HOME `id` $(id)' 'a!b' '%self' '~' 'x; y | z & #' '*.[c] {a,b} ?' '1.5 s')
{
    printf 'duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nexpect: [elections > 100]\nvariants:\n'
    for name in "${names[@]}"; do printf "  - {name: '%s'}\n" "${name//\'/\'\'}"; done
    printf '  - {name: "\\t=1+1"}\n'
} >"$work/names.yaml"
count=$((${#names[@]} + 1))
cd "$work"
"$conclave" sweep names.yaml --seeds 1..2 --db names.db --junit names.xml --json >names.json 2>log || [ $? = 1 ] || fail "the sweep failed" log

# ---- CSV: no cell is a formula -------------------------------------------------------------------------
"$conclave" compare names.db --metric availability --format csv >compare.csv 2>log || [ $? = 1 ] || fail "no CSV" log
"$conclave" plot names.db --kind election-time --csv plot.csv 2>log || fail "no CSV of a plot" log
[ "$(wc -l <compare.csv)" = $((count + 1)) ] || fail "not one line for each variant" compare.csv
for file in compare.csv plot.csv; do
    if grep -nP '(^|,)"?\s*[=+@-](?![\d.e-]*(,|$))' $file; then fail "a formula in $file"; fi
done
[ "$(grep -cP ",\"' ?[=+@-]" compare.csv)" = 5 ] || fail "a formula without an apostrophe" compare.csv

# ---- JUnit: times, and class names without dots ----------------------------------------------------------
"$conclave" run names.yaml --variant '1.5 s' --junit run.xml --quiet 2>log || [ $? = 1 ] || fail "no JUnit file" log
for file in names.xml run.xml; do
    if grep -P '<testcase(?!.* time="\d+\.\d+")|classname="[^"]*\.' $file; then fail "a test case without a time, or a class name with a dot"; fi
    if command -v xmllint >log; then xmllint --noout $file; fi
done
[ "$(grep -c '<testcase' names.xml)" = $((2 * count)) ] || fail "not two test cases for each variant" names.xml

# ---- XML and HTML: no character that they forbid ---------------------------------------------------------
printf 'scenario: "a \\uFFFE \\uFFFF é"\nduration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nexpect: [elections > 100]\nvariants: [{name: "é\\uFFFF"}, {name: b, set: {raft.pre_vote: true}}]\n' >$'odd\xff.yaml'
"$conclave" run $'odd\xff.yaml' --junit odd-run.xml --db odd.db --quiet >log 2>&1 || [ $? = 1 ] || fail "no JUnit file" log
"$conclave" sweep $'odd\xff.yaml' --seeds 1..20 --junit odd-sweep.xml --db odds.db >log 2>&1 || [ $? = 1 ] || fail "no JUnit file" log
"$conclave" report odds.db -o odd.html >log 2>&1 || [ $? = 1 ] || fail "no report" log
"$conclave" timeline $'odd\xff.yaml' -o odd-run.svg >log 2>&1 || [ $? = 1 ] || fail "no timeline" log
pictures=(odd-run.svg)
if command -v gnuplot >log; then
    "$conclave" plot odds.db --kind election-time -o odd.svg >log 2>&1 || fail "no plot" log
    pictures+=(odd.svg)
fi
for file in odd-run.xml odd-sweep.xml odd.html "${pictures[@]}"; do
    iconv -f UTF-8 -t UTF-8 "$file" >log || fail "$file is not UTF-8"
    if LC_ALL=C grep -q $'\xef\xbf[\xbe\xbf]' "$file"; then fail "U+FFFE or U+FFFF in $file"; fi
    grep -q é "$file" || fail "$file has lost a letter"
done

# ---- Commands: each shell reads the words that were meant ------------------------------------------------
# This program replaces conclave, and prints its arguments.
mkdir bin "it's a \\ folder"
printf '#!/bin/sh\nprintf "<%%s>" "$@"\n' >bin/conclave
chmod +x bin/conclave
cp names.yaml "it's a \\ folder/=names.yaml"
commands() { # one in each line
    local name
    for name in "${names[@]}"; do
        "$conclave" hunt "it's a \\ folder/=names.yaml" --variant "$name" --for 'elections < 9' --seeds 1..1 --set "expect=['elections > 1']" \
            | sed -n 's/^Next: //p'
    done
}
commands >commands
[ "$(wc -l <commands)" = ${#names[@]} ] || fail "not one command for each variant" commands
for name in "${names[@]}"; do
    printf "<why><it's a \\ folder/=names.yaml><--seed><1><--variant><%s><--set><expect=['elections > 1']><--for><elections < 9>\n" "$name"
done >meant
for shell in bash zsh fish; do
    command -v $shell >log || { echo "$shell is not installed, so nothing tries it"; continue; }
    while IFS= read -r command; do
        HOME=$work PATH=$work/bin:$PATH $shell -c "$command" </dev/null
        echo
    done <commands >words 2>log
    diff meant words || fail "$shell reads other words" log
done

# ---- list prints nothing but its lists, whatever the folder of scenarios holds ----------------------------
mkdir scenarios
printf 'algorithm: nonsense\n' >scenarios/wrong.yaml
CONCLAVE_SCENARIOS=$work/scenarios "$conclave" list >list 2>log
[ ! -s log ] || fail "list prints errors" log
grep -q '^  wrong  *(yours) has errors: see `conclave check wrong`$' list || fail "list does not mark a scenario with mistakes" list
CONCLAVE_SCENARIOS=$root/scenarios "$conclave" list --all >list 2>log
[ ! -s log ] || fail "list prints errors" log
"$conclave" list algorithms | sed -n 's/^  \([a-z_]*\)  *not built in.*/\1/p' | while read -r missing; do
    grep -q "needs\? .*$missing" list || grep -q "variants that need $missing" list || fail "no scenario says that it needs $missing" list
done
echo "spreadsheets, CI servers and shells read what is meant"
