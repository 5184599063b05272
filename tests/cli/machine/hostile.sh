#!/usr/bin/env bash
# hostile.sh CONCLAVE: harmful scenarios. The program refuses them with a message, or runs them
# to their end in 200 MB. No text of a scenario may become a command, markup or SQL.
source "$(dirname "$0")/../../library"
cd "$work"
base=$'duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n'

# answers STATUS WORDS COMMAND…: gives the command a scenario on standard input, and checks the
# limits, the status and the message.
answers() {
    local wanted=$1 words=$2 status=0
    shift 2
    # Most commands need far less than a second. The limit of time ends one whose work explodes.
    (ulimit -v 200000 -t 10; exec timeout 60 "$conclave" "$@") >out 2>err || status=$?
    if [ "$status" != "$wanted" ] || { [ -n "$words" ] && ! grep -qF -- "$words" err; }; then
        echo "status $status, wanted $wanted and '$words': $*"; head -c 1000 err; exit 1
    fi
}
refused() { answers 2 "$1" run -; }
repeated() { head -c "$2" < <(yes -- "$1" | tr -d '\n'); } # TEXT BYTES

# ---- Too much of it --------------------------------------------------------------------------------
{ last=a; printf 'a: &a [ha, ha, ha]\n'; for i in {b..z}; do printf '%s: &%s [*%s, *%s, *%s]\n' $i $i $last $last $last; last=$i; done; } | refused "aliases expanded"
printf '%sabout: *b\n' "$base" | refused "unknown alias"
{ printf '%s' "$base"; repeated '# so what ' 10000000; } | refused "a scenario can have at most 1 MiB"
{ printf '%sabout: "' "$base"; repeated 'x' 1000000; printf '"\n'; } | answers 0 "" run -
repeated '[' 100000 | refused "nested at most 64 deep"
repeated '{a: ' 400000 | refused "nested at most 64 deep"
repeated '- ' 200000 | refused "nested at most 64 deep"

# ---- Bytes that are no text ------------------------------------------------------------------------
printf 'about: a\0b\n' | refused ":1:9: this is not UTF-8 text; save the file as UTF-8"
printf 'about: a\xffb\n' | refused ":1:9: this is not UTF-8 text; save the file as UTF-8"

# ---- Numbers ---------------------------------------------------------------------------------------
printf '%s' "${base/1s/365000000d}" | refused ":1:11: \`365000000d\` is too large" # 10^6 years
printf '%s' "${base/3/1000000000}" | refused ":2:18: a cluster can have at most 100000 nodes"
printf '%schaos: {faults: 1000000000000}' "$base" | refused "can be at most 1000000"
printf '%sfaults: [{every: 1ns, crash: n1}]' "$base" | refused "can begin at most 10000000 times"
printf '%sseed: 18446744073709551616' "$base" | refused ":4:7: \`18446744073709551616\` is too large"
printf '%snetwork: {loss: 1e99%%}' "$base" | refused ":4:17: "
printf '%sfaults: [{at: -1s, crash: n1}]' "$base" | refused ":4:15: "

# ---- Many things at once -----------------------------------------------------------------------------
runs() { answers 0 "" run - --quiet; }
printf '%schaos: {faults: 100000}' "$base" | runs
printf '%schaos: {faults: 100000, for: 1ms..1s}' "$base" | runs
for fault in 'block: {from: n1, to: n2}' 'hold: {from: n1, to: n2}' 'partition: halves' 'latency: 1s' 'slow: n1' 'crash: n1'; do
    printf '%sfaults: [{every: 20us, for: 500ms, %s}]' "$base" "$fault" | runs
done
for fault in 'hold: {from: n1, to: n2}' 'pause: n1'; do # many messages wait for one fault, and other faults must not search through them
    printf '%sraft: {heartbeat_interval: 1ms}\nfaults: [{at: 1s, %s}, {every: 10ms, for: 1ms, %s}]' \
        "${base/1s/100s}" "$fault" "${fault//n1/n3}" | runs
done
printf '%sfaults: [{at: 500ms, partition: halves}]' "${base/3/1000}" | runs

# ---- Faults that trigger themselves ----------------------------------------------------------------
for fault in 'any starts, wipe: it' 'any starts, wipe: all' 'any votes or n2 starts, kill: n2, for: 0s' 'any starts, crash: n1, for: 10ns'; do
    printf '%sfaults: [{when: %s}]' "$base" "$fault" | answers 2 "triggers itself without end" check -
done
printf '%sfaults: [{when: n1 starts, wipe: n2}]' "$base" | runs
loops=('{when: n1 starts, wipe: n2}, {when: n2 starts, wipe: n1}' '{when: any starts, chance: 90%, wipe: all}'
    '{when: any starts, wipe: random}' '{when: any starts, stop: it, for: 1ns}'
    '{when: any campaigns, campaign: it}' '{when: any receives, campaign: all}')
for faults in "${loops[@]}"; do # only a run can find these
    printf '%sfaults: [%s]' "$base" "$faults" | answers 2 "\`faults.0\`" run -
done
printf '%sfaults: [%s]' "$base" "${loops[0]}" >loop.yaml
names="\`faults.1\`: \`wipe\` in line 4"
answers 2 "$names" why loop.yaml
answers 2 "$names" run loop.yaml --runs 3
answers 2 "$names" sweep loop.yaml --seeds 1..3 --jobs 1 --db loop.db

# ---- Files outside the scenario's folder, and files that never end ---------------------------------
mkdir inside
printf '1ms\n' >outside
cd inside
for file in "$work/outside" ../outside; do
    printf '%snetwork: {latency: empirical(%s)}' "$base" "$file" | refused "cannot read \`$file\`"
done
mkfifo pipe
ln -s pipe endless
truncate -s 20G large
for file in pipe endless large; do
    printf '%snetwork: {latency: empirical(%s)}' "$base" $file >scenario.yaml
    answers 2 "$file" run scenario.yaml
done

# ---- Words that others could take for theirs -------------------------------------------------------
# gnuplot runs shell commands in system(), in `…`, and in lines that begin with !.
cat >words.yaml <<'END'
scenario: "'); DROP TABLE run; -- <script>alert(1)</script> \"; system(\"touch owned\"); `touch owned` '.system('touch owned').'\n!touch owned\n$(touch owned)"
duration: 3s
cluster: {nodes: 3, regions: {eu: [n1, n2, n3]}}
algorithm: raft
faults: [{at: 1s, for: 1s, crash: leader}]
variants:
  - {name: "'); DROP TABLE run; -- \"; system('touch owned'); `touch owned` <img src=x onerror=alert(1)>", set: {seed: 1}}
  - {name: "@{[system 'touch owned']} \n!touch owned\n", set: {seed: 2}}
END
"$conclave" sweep words.yaml --seeds 1..3 --db words.db --quiet 2>err || { cat err; exit 1; }
"$conclave" report words.db -o words.html
"$conclave" timeline words.yaml -o words.svg
drawn=0
while read -r kind _; do
    if "$conclave" plot words.db --kind "$kind" -o "words-$kind.svg" 2>err; then drawn=$((drawn + 1)); fi
done < <("$conclave" list plots --json | sed -n 's/.*"name": *"\([^"]*\)".*/\1/p')
[ "$drawn" -ge 4 ] || fail "only $drawn kinds of pictures were drawn" err
[ "$(sqlite3 words.db 'SELECT count(*), count(DISTINCT variant) FROM run')" = "6|2" ] || fail "SQL got through"
grep -q 'touch owned' words-*.svg || fail "no picture shows the words"
[ ! -e owned ] || fail "a title became a command"
if grep -lE '<script>alert|<img src=x' words*.html words*.svg; then fail "markup got through"; fi
echo "every hostile scenario was answered; $drawn pictures show their words as words"
