#!/usr/bin/env bash
# page.sh CONCLAVE: the report as a browser sees it. Needs Debian's chromium and gnuplot-nox.
source "$(dirname "$0")/../../library"
cd "$root"
browser=$(command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || true)
if [ -z "$browser" ]; then skip "chromium is not installed"; fi

# This title and these variants would break out of a text, an attribute or a script if the page did
# not escape them.
sed -e "s/^scenario:.*/scenario: \"<script>alert('title')<\/script> \\\\\" onload=x\"/" scenarios/quickstart.yaml > "$work/hostile.yaml"
printf "\nvariants:\n  - {name: \"<img src=x onerror=alert(1)>\", set: {raft.pre_vote: true}}\n  - {name: plain, set: {raft.pre_vote: false}}\n" >> "$work/hostile.yaml"
"$conclave" sweep "$work/hostile.yaml" --seeds 1..20 --quiet --db "$work/it's.db" 2> "$work/log"
"$conclave" report "$work/it's.db" -o "$work/page.html"
if grep -qE "<script>alert|<img src=x|https?://[^w]" "$work/page.html"; then fail "markup or an address of the network got through"; fi
[ "$(stat -c %s "$work/page.html")" -lt 5000000 ] || fail "over 5 MB"
"$conclave" report "$work/it's.db" > "$work/again.html"
cmp "$work/page.html" "$work/again.html"

# The page begins with the title, the sentence of `compare`, the default plot and the table. The rest is folded.
equal() { [ -n "$2" ] && [ "$2" = "$3" ] || fail "$1: ${2//$'\n'/ } is not ${3//$'\n'/ }"; }
first_screen() { sed -n '/<header>/,/<\/header>/p' "$1"; }
# The words of a page or a text, one on each line.
words() { sed -E 's/<\/?(i|mark|code)>//g; s/<[^>]*>/ /g; s/&lt;/</g; s/&gt;/>/g; s/&quot;/"/g' | tr -d '`:' | tr -s ' \n' '\n' | sed '/^$/d'; }
text_words() { tr -d '`:' | tr -s ' \n' '\n' | sed '/^$/d'; }
picture() { first_screen "$1" | sed -n "s/.* $2=\"[^,]*base64,\([^\"]*\)\".*/\1/p" | base64 -d; } # PAGE ATTRIBUTE
equal 'the sentence' "$(grep '<p class="lead">' "$work/page.html" | words)" "$("$conclave" compare "$work/it's.db" | sed -n 1p | text_words)"
[ "$(first_screen "$work/page.html" | grep -oE '<(h1|figure|table|details)' | tr -d '\n')" = '<h1<figure<table' ]
if grep '<h2>' "$work/page.html" | grep -v '<details class="folded"><summary>'; then fail "a section is not folded"; fi
[[ $(grep -o "<h2>[^<]*" "$work/page.html" | tr -d '\n') == *"<h2>Expectations<h2>The worst run<h2>All metrics, and more plots<h2>Repeat these runs" ]]
grep -q "<p>This is a first scenario to run" "$work/page.html" || fail "the page does not say what the scenario is about"

# The worst run has its own values, and not the means of its variant.
"$conclave" sweep four-failures --set algorithm=bully --each-fault --runs 5 --quiet --db "$work/worst.db"
worst=$("$conclave" report "$work/worst.db" | sed -n 's/^<p>Seed \([0-9]*\)\..* could commit for \([0-9.]* s\).*/longest \2 (seed \1)/p')
equal 'the worst run' "$worst" "$("$conclave" report "$work/worst.db" | grep -o 'runs; longest [0-9.]* s (seed [0-9]*)' | cut -d' ' -f2-)"

# Above and below the plot, a grid has exactly the words of the terminal, and explains its terms. The plot has a wide and a narrow form.
echo '{duration: 20s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 5s, for: 5s, isolate: leader}]}' > "$work/cut.yaml"
for factors in network.latency=1ms,5ms,9ms 'network.latency=1ms,5ms --vary cluster.nodes=3,5'; do
    read -ra more <<< "$factors"
    "$conclave" sweep "$work/cut.yaml" --runs 5 --vary algorithm=raft,bully --vary "${more[@]}" --quiet --replace --db "$work/cut.db"
    "$conclave" report "$work/cut.db" -o "$work/cut.html"
    equal "the first screen of $factors" "$(first_screen "$work/cut.html" | grep -v '<h1>\|<figure>\|class="note term"' | words)" "$("$conclave" compare "$work/cut.db" | text_words)"
    inside "$work/cut.html" says '<dt class="problem">Split brain</dt><dd>bully' '!</i></mark>'
done
width() { picture "$work/cut.html" "$1" | sed -n 's/.*viewBox="0 0 \([0-9]*\).*/\1/p' | sed -n 1p; }
[[ $(picture "$work/cut.html" src) == *'The leader is isolated for 5 s; '* ]] || fail "the plot has no line of setup"
equal 'the widths of the plot' "$(width src) $(width srcset)" '1000 358'

# Names stay text in the lines above a grid, and in its rows.
sed 's/}$/, variants: [{name: "<u>a"}, {name: "<s>b", set: {algorithm: bully}}]}/' "$work/cut.yaml" > "$work/names.yaml"
"$conclave" sweep "$work/names.yaml" --runs 2 --vary network.latency=1ms,5ms,9ms --quiet --db "$work/names.db"
"$conclave" report "$work/names.db" -o "$work/names.html"
inside "$work/names.html" says '<dd>&lt;s&gt;b' '<th scope="row">&lt;u&gt;a'
inside "$work/names.html" omits '<[us]>'

# The answer has its reason. A name may contain a colon.
"$conclave" sweep - --seeds 1..10 --quiet --db "$work/choice.db" <<'END'
{duration: 20s, cluster: {nodes: 3}, algorithm: raft, leader_change_cost: 1s, faults: [{every: 1s, for: 100ms, pause: leader}, {at: 18.5s, crash: leader}], variants: [
  {name: hasty, set: {raft.election_timeout: 40ms..80ms, raft.heartbeat_interval: 20ms, raft.pre_vote: true}},
  {name: "b: calm", set: {raft.election_timeout: 500ms..600ms, raft.pre_vote: true}}]}
END
top=$("$conclave" report "$work/choice.db" | sed -n '/<header>/,/<\/header>/p')
[[ $top == *">Choose b: calm"?*"</p>"*"<p>"*"</p>"*"<figure>"* ]] || fail "the page begins with: ${top:0:500}"
[[ $top == *'data-label="leader changes"'* && $top == *'data-label="failover'* ]] || fail "the table lacks the gain or the cost of the choice: $(grep -o 'data-label="[^"]*' <<< "$top")"

# The commands that repeat a run have a line each.
grep -q "<code>stale_writes == 0</code></td><td><strong>PASS" "$work/page.html"
if grep -E "conclave replay .*conclave timeline|conclave timeline .*conclave replay" "$work/page.html"; then fail "two commands on one line"; fi
"$conclave" sweep scenarios/quickstart.yaml --seeds 1..3 --set algorithm=bully --quiet --db "$work/bully.db" > "$work/log" 2>&1 || true
ends_with 1 report "$work/bully.db" -o "$work/bully.html"
grep -q ' open><summary><h2>Expectations' "$work/bully.html" || fail "a failed expectation is folded"
grep -q "FAIL in 3 of 3 runs, first seed 1: <code>conclave why .* --run 1</code>" "$work/bully.html"

# Every variant has a row of elections, even if it has nothing to show there.
"$conclave" sweep scenarios/quickstart.yaml --seeds 1..5 --set 'expect=[]' --vary 'faults=[],[{at: 5s, crash: leader}]' --quiet --db "$work/calm.db" 2> "$work/log"
"$conclave" report "$work/calm.db" -o "$work/calm.html"
elections() { sed -n '/<h3>Elections over time/{n;s/.*base64,\([^"]*\)".*/\1/p}' "$1" | base64 -d; }
[[ $(elections "$work/calm.html") == *" 0 won after"*" 1 won after"* ]] || fail "a variant without elections is left out"
"$conclave" sweep scenarios/quickstart.yaml --seeds 1..2 --vary network.loss=0%,1%,2%,3%,4%,5%,6%,7%,8%,9%,10%,11% --set phases=fixed --quiet --db "$work/many.db" > "$work/log" 2>&1 || true
"$conclave" report "$work/many.db" -o "$work/many.html"
(($(elections "$work/many.html" | grep -c ' won after') >= 9)) || fail "fewer than 9 of 12 variants have a row"

# The sample has the worst variant of each algorithm, wherever it stands in the sweep.
"$conclave" sweep - --seeds 1 --vary algorithm=raft,bully,ring --vary cluster.nodes=3,5 --vary network.loss=0%,100% --quiet --db "$work/grid.db" > "$work/log" 2>&1 \
    <<< '{duration: 5s, cluster: {nodes: 3}, algorithm: raft}' || true
"$conclave" report "$work/grid.db" -o "$work/grid.html"
[ "$(elections "$work/grid.html" | grep -oE '(Raft|Bully|Ring), .* 100% loss' | cut -d, -f1 | sort -u | wc -l)" = 3 ] || fail "the sample hides an algorithm's failure"

# The best value among rivals is marked, if its variant passes. Nobody chooses between conditions.
marked() { # DATABASE COLUMN
    "$conclave" report "$1" | sed -n "s|.*<th [^>]*>\([^<]*\)<.*data-label=.$2.[^/]*/b> <i>best.*|\1|p"
}
equal 'the fewest leader changes' "$(marked "$work/choice.db" 'leader changes')" 'b: calm'
[ -z "$(marked "$work/choice.db" 'outage p99')" ] || fail "the longer outage, or a variant with storms, is marked as the best"
"$conclave" sweep scenarios/quickstart.yaml --seeds 1..20 --set 'expect=[]' --vary network.latency=1ms,60ms --quiet --db "$work/marks.db" 2> "$work/log"
[ -z "$(marked "$work/marks.db" availability)" ] || fail "a latency is marked as the best"

"$conclave" sweep - --seeds 1 --vary algorithm=raft,lease --quiet --db "$work/digits.db" <<< '{duration: 10m, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 9s, crash: leader}]}'
[ "$("$conclave" report "$work/digits.db" | grep -cE 'data-label="availability"[^/]*>9[0-9]\.[0-9]{4} %')" = 2 ] || fail "the shares of a column differ in their decimals"

# A second writer earns no "best".
"$conclave" sweep - --seeds 1..5 --quiet --db "$work/writers.db" <<'END'
{duration: 60s, cluster: {nodes: 5}, algorithm: raft, faults: [{at: 10s, for: 30s, isolate: leader}], variants: [
  {name: raft}, {name: bully, set: {algorithm: bully}}]}
END
"$conclave" report "$work/writers.db" -o "$work/writers.html"
flattered=$(grep -m1 '>bully</th>.*data-label="lost time".*data-label="availability"' "$work/writers.html")
[[ $flattered == *"split brain"* && $flattered != *best* ]] || fail "two writers look good: $flattered"
# The page begins with the worst problem, shows its run, and has one figure for it.
said=$(grep -m1 '>bully</th>' "$work/writers.html" | sed -n 's/.*data-label="split brain"[^>]*><mark>5.5<.mark><small>\([0-9.]* s\).*/\1/p')
grep -q "data-label=\"split-brain time\"[^/]*<b>${said:-nothing}</b>" "$work/writers.html" || fail "the table does not have the ${said:-figure} of the first harm"
grep -q '<details open><summary>Details: <b>bully' "$work/writers.html" || fail "an outage counts as worse than two writers"
[[ $(sed -n '/<header>/,/<\/header>/p' "$work/writers.html") == *'data-label="downtime"'* ]] || fail "the first table leaves out the downtime"
[[ $(grep -m1 '<object' "$work/writers.html" | sed 's/.* data="[^,]*,\([^"]*\)".*/\1/' | base64 -d) == *">split brain for 30 s"* ]] || fail "the diagram misses the split brain"
chosen=$("$conclave" plot "$work/writers.db" --kind trade-off --x availability --y availability --csv - | cut -d, -f1,8 | paste -sd ' ')
equal 'the choice' "$chosen" 'label,chosen "raft",1 "bully",0'

# An outage that lasts to the end of its run has only a lower bound.
"$conclave" sweep - --seeds 1..3 --quiet --db "$work/down.db" <<< '{duration: 60s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 23s, crash: [n1, n2, n3]}]}' 2> "$work/log"
"$conclave" report "$work/down.db" -o "$work/down.html"
[ "$(grep -oE 'data-label="(outage p99|mean outage)"[^/]*<b>≥ 37 s' "$work/down.html" | wc -l)" = 2 ] || fail "an open outage is no bound in the table"
if grep -E '(longest|median|worst value|up to|all runs:) 37 s' "$work/down.html"; then fail "an open outage has a length"; fi

# The worst run is that with the longest outage. The lanes have its seed, and the details of each variant have its own worst run.
worst=$(sqlite3 "$work/many.db" "SELECT seed FROM run JOIN metric ON run.id = run_id WHERE name = 'downtime.max' ORDER BY value DESC LIMIT 1")
shown=$(sed -n '/<h2>The worst run/,/<h3>Elections over/p' "$work/many.html" | sed -n 's/.*conclave replay [^ ]* \([0-9]*\)<.*/\1/p' | paste -sd ,)
outages="run JOIN metric ON run.id = run_id WHERE name = 'write_outage.max'" # the scenario has clients
equal 'the variants whose details have their worst run' 12 "$(sqlite3 "$work/many.db" "SELECT count(DISTINCT variant) FROM $outages AND run.id IN ($shown)
    AND (variant, value) IN (SELECT variant, max(value) FROM $outages GROUP BY variant)")"

lanes=$(sed -n '/<h2>The worst run/,$p' "$work/many.html" | sed -n '/<figure>/{p;q}' || true)
[[ $lanes == *" of the 12 variants"* && $lanes == *"per variant, seed $worst."* ]] || fail "the lanes are not those of seed $worst"

"$conclave" sweep latency-storm --runs 60 --set duration=130s --vary raft.election_timeout=150ms..300ms,200ms..400ms --vary cluster.nodes=3,5,7,9 \
    --quiet --db "$work/storm.db" > "$work/log" 2>&1
"$conclave" report "$work/storm.db" -o "$work/storm.html"
[ "$(stat -c %s "$work/storm.html")" -lt 2000000 ] || fail "the report of a storm has over 2 MB"

# Databases of version 0.1.0 give the same page.
for old in runs sweep; do
    expected=0
    "$conclave" compare "tests/data/databases/0.1.0/$old.db" > "$work/log" 2>&1 || expected=$?
    ends_with "$expected" report "tests/data/databases/0.1.0/$old.db" -o "$work/old.html"
    grep -q '<figcaption>Outage durations' "$work/old.html"
    if grep -q 'data-label="runs" data-value="0"' "$work/old.html"; then fail "$old.db: a variant without runs"; fi
done

# After a crash, stop or transfer of the scenario, one election is no alert. Any other election is
# one.
alert() { # FAULTS: prints the alert about more than one election an hour
    rm -f "$work/alert.db"
    "$conclave" run scenarios/quickstart.yaml --seed 1 --set 'expect=[]' --set "faults=$1" --quiet --db "$work/alert.db"
    "$conclave" report "$work/alert.db" | sed -n 's/.*<td>repeated elections[^<]*<\/td><td><strong>\([A-Z]*\)<.*/\1/p'
}
[ "$(alert '[{at: 5s, crash: leader}]')" = OK ]
[ "$(alert '[{at: 5s, crash: leader, for: 2s}, {at: 10s, stop: leader, for: 2s}, {at: 15s, transfer: follower}]')" = OK ]
[ "$(alert '[{at: 5s, crash: leader, for: 2s}, {at: 10s, isolate: leader, for: 2s}, {at: 15s, isolate: leader, for: 2s}]')" = ALERT ]

# The commands of the worst run name the election that makes it the worst. Here, that is the second
# one after the start.
"$conclave" run scenarios/quickstart.yaml --seed 4 --set phases=fixed --quiet --db "$work/four.db"
"$conclave" report "$work/four.db" -o "$work/four.html"
for command in why timeline; do
    grep -q "conclave $command .*four.db --run 1 --election 3" "$work/four.html" || fail "$command: of another election"
done

# The same holds for expectations that a single election can fail, such as those about the longest
# vacancy or needless candidacies.
"$conclave" run scenarios/quickstart.yaml --seed 2 --set 'expect=[downtime.max < 1ms, availability >= 99.999%, spurious_elections == 0, elections < 1]' \
    --set 'faults=[{at: 4s, crash: leader, for: 2s}, {at: 10s, for: 2s, isolate: n2}, {at: 20s, for: 2s, crash: leader}]' --quiet --db "$work/failed.db" > "$work/log" 2>&1 || true
ends_with 1 report "$work/failed.db" -o "$work/failed.html"
longest=$(sqlite3 "$work/failed.db" "SELECT number FROM election WHERE vacant_ns NOT NULL ORDER BY decided_ns - vacant_ns DESC LIMIT 1")
needless=$(sqlite3 "$work/failed.db" "SELECT min(number) FROM election WHERE trigger = 'timeout'")
[ "$longest $needless" = "4 3" ]
for row in "downtime.max &lt; 1ms:--run 1 --election $longest<" "availability &gt;= 99.999%:--run 1 --election $longest<" "spurious_elections == 0:--run 1 --election $needless<" "elections &lt; 1:--run 1<"; do
    [[ $(grep -F "<code>${row%%:*}</code>" "$work/failed.html") = *"${row#*:}"* ]] || fail "${row%%:*}: explained by another election"
done

cat > "$work/driver.js" << 'END'
const say = (name, good) => { document.title += good ? ` ${name}=yes` : ` ${name}=NO`; };
window.addEventListener("load", () => {
  document.title = "driven:";
  const table = document.querySelector("table.sortable");
  const names = () => [...table.tBodies[0].rows].map((row) => row.cells[0].textContent).join("|");
  const before = names();
  const figure = (row) => Number(row.cells[2].dataset.value);
  table.tHead.rows[0].cells[2].querySelector("button").click();
  const rows = [...table.tBodies[0].rows];
  say("ascends", rows.every((row, i) => i === 0 || figure(rows[i - 1]) <= figure(row)));
  const up = names();
  table.tHead.rows[0].cells[2].querySelector("button").click();
  say("turns", names() !== up && before.length === up.length);
  const details = [...document.querySelectorAll("details")].find((d) => !d.open);
  details.querySelector("summary").click();
  say("opens", details.open);
  say("alts", [...document.images].every((image) => image.alt.length > 20 && image.complete && image.naturalWidth > 0));
  say("two", table.tBodies[0].rows.length === 2);
  for (const one of document.querySelectorAll("details")) one.open = true;
  say("fits", document.documentElement.scrollWidth <= document.documentElement.clientWidth);
  const scrolls = (one) => one.scrollWidth > one.clientWidth && /auto|scroll/.test(getComputedStyle(one).overflowX);
  say("still", ![...document.querySelectorAll("*")].some(scrolls));
  say("narrow", document.documentElement.clientWidth <= 390);
});
END
sed "/<\/body>/e printf '<script>'; cat '$work/driver.js'; printf '</script>'" "$work/page.html" > "$work/driven.html"
# The usual table, of seven columns, fits a phone as it is, without cards.
"$conclave" sweep "$work/cut.yaml" --runs 5 --set failure_timeout=1s --set 'faults=[{at: 5s, crash: leader}]' --vary algorithm=raft,bully --quiet --db "$work/rivals.db"
"$conclave" report "$work/rivals.db" -o "$work/rivals.html"
cat > "$work/frame.html" << 'END'
<!doctype html><title>frame</title><iframe id="f" src="driven.html" style="width:390px;height:800px;border:0"></iframe>
<iframe id="g" src="page.html" style="width:1200px;height:800px;border:0"></iframe>
<iframe id="h" src="rivals.html" style="width:390px;height:800px;border:0"></iframe>
<script>document.getElementById("f").onload = () => setTimeout(() => {
  const usual = document.getElementById("h").contentDocument.querySelector("header .wide");
  const isTable = getComputedStyle(usual.firstElementChild).display === "table" && usual.scrollWidth <= usual.clientWidth;
  for (const one of document.getElementById("g").contentDocument.querySelectorAll("details")) one.open = true;
  const wide = [...document.getElementById("g").contentDocument.querySelectorAll(".wide")];
  const whole = wide.length > 3 && wide.every((one) => one.querySelector(".sortable") === null || one.scrollWidth <= one.clientWidth);
  document.title = document.getElementById("f").contentDocument.title + (whole ? " whole=yes" : " whole=NO")
    + (isTable ? " table=yes" : " table=NO");
}, 1500);</script>
END
"$browser" --headless --no-sandbox --disable-gpu --disable-background-networking --allow-file-access-from-files --enable-logging=stderr \
    --virtual-time-budget=20000 --dump-dom "file://$work/frame.html" > "$work/dom.html" 2> "$work/console"
title=$(sed -n 's/.*<title>\(driven:[^<]*\)<.*/\1/p' "$work/dom.html")
for check in ascends turns opens alts two fits still narrow whole table; do
    case "$title" in *"$check=yes"*) ;; *) echo "failed: $check ($title)"; exit 1 ;; esac
done
if grep "CONSOLE" "$work/console"; then fail "words on the console"; fi

echo "the page loads, sorts, opens, fits 390 pixels without scrolling sideways, and shows its first tables whole in 1200"
