#!/usr/bin/env bash
# storm_views.sh CONCLAVE: the plot, the timeline and the list of `run` show failed rounds and storms.
source "$(dirname "$0")/../../library"
cd "$work"
storm=("$root/tests/data/summary/storm.yaml" --seed 5)
csv() { sqlite3 :memory: '.import --csv storm.csv bin' "$1"; }

in_full 0 run "${storm[@]}" --db storm.db
matches '^ +60\.[0-9]+ s  election storm until 12[0-9.]+ s: 39[0-9] rounds, 39[0-9] without a winner$'
failed=$(sqlite3 storm.db "SELECT sum(rounds) - sum(outcome <> 'failed') FROM election")

# The largest storm has its line, even if the list ends before it.
ends_with 0 run mongodb-micro-partitions --variant plain
matches '^ +…  ' ' s  election storm for '

ends_with 0 plot storm.db --kind storm --csv storm.csv -o storm.gp
[ "$(head -1 storm.csv)" = panel,time,elections,needless,run,label,failed_rounds,in_storm ] || fail 'wrong columns' storm.csv
[ "$(csv 'SELECT sum(failed_rounds) FROM bin')" = "$failed" ] || fail "not $failed failed rounds" storm.csv
[ "$(csv 'SELECT min(0 + time), max(0 + time), min(0 + failed_rounds) > 0 FROM bin WHERE in_storm')" = '62.5|122.5|1' ] ||
    fail 'the storm is not from 60 s to 125 s' storm.csv
inside storm.gp says "1 storm of $(sqlite3 storm.db 'SELECT rounds FROM conclave_storm') rounds" 'election storm'
omits 'before 0.7.0'
ends_with 0 plot storm.db --kind leadership -o leadership.gp
inside leadership.gp says 'election storm'

# Earlier releases stored only the number of rounds of each election.
cp storm.db old.db
sqlite3 old.db 'DELETE FROM conclave_round; DELETE FROM conclave_storm; DELETE FROM conclave_summary'
ends_with 0 plot old.db --kind storm --csv storm.csv -o old.gp --no-notes
says 'Runs stored before 0.7.0 have no measured storms'
inside old.gp omits 'election storm'
[ "$(csv "SELECT sum(failed_rounds), max(in_storm), max(0 + failed_rounds) < 50 FROM bin")" = "$failed||1" ] ||
    fail 'the rounds of an old run are not spread over their election' storm.csv

ends_with 0 timeline "${storm[@]}" --from 0s --to 300s --format text
[ "$(grep -c ' ! failed round [0-9]* of election' out)" = "$failed" ] || fail "not $failed failed rounds"
cut -d' ' -f1 out | LC_ALL=C sort -Cg || fail 'the lines are not in the order of time'
ends_with 0 timeline "${storm[@]}" --from 70s --to 72s --format text
matches '^70\.000000000 ! election storm until'
ends_with 0 timeline "${storm[@]}" --from 70s --to 72s --format svg
says '>failed round<' '>election storm until'
ends_with 0 timeline "${storm[@]}" --from 10s --to 12s --format svg
omits 'failed round' 'election storm'
ends_with 0 timeline "${storm[@]}" --from 70s --to 72s --format perfetto
holds "(SELECT sum(value ->> 'cat' = 'storm') = 2 AND sum(value ->> 'cat' = 'round') > 20 FROM json_each(j, '\$.traceEvents'))"

if installed gnuplot; then
    ends_with 0 plot storm.db --kind storm --terminal
    says '~ election storm'
    matches ' ~{15,}$'
    ends_with 0 sweep "${storm[0]}" --seeds 5 --set duration=130s --vary cluster.nodes=3,4,5,6,7 --db rows.db
    ends_with 0 plot rows.db --kind storm -o rows.svg
    inside rows.svg says 'failed round' 'election storm'
fi
