#!/usr/bin/env bash
# closed_pipes.sh CONCLAVE: every command ends quietly if the reader of its output leaves, as in `conclave … | head`. It
# keeps its exit status, and writes all its files.
source "$(dirname "$0")/../../library"
cd "$root"
quick=scenarios/quickstart.yaml
"$conclave" sweep $quick --seeds 1..4 --vary raft.pre_vote=true,false --db "$work/runs.db" --quiet
: >"$work/tried"

# Descriptor 3 is a pipe whose reader has left. Only a failed write proves that: in bash 5.2, `wait` sometimes fails for
# a process substitution.
exec 3> >(:)
while (trap '' PIPE && echo >&3) 2>"$work/err"; do sleep 0.01; done

# quiet STATUS COMMAND…: runs the command with that pipe as output.
quiet() {
    local wanted=$1 status=0
    shift
    echo "$1" >>"$work/tried"
    timeout 60 "$conclave" "$@" >&3 2>"$work/err" || status=$?
    [ $status = "$wanted" ] || fail "status $status, wanted $wanted: $*" "$work/err"
    if grep -iE 'pipe|write|standard output' "$work/err"; then fail "not quiet: $*"; fi
}
quiet 0 run $quick --db "$work/one.db" --trace "$work/trace" --junit "$work/run.xml"
quiet 0 run $quick --json
quiet 1 run $quick --set 'expect=[elections > 100]'
quiet 0 sweep $quick --seeds 1..4 --db "$work/four.db"
quiet 0 hunt $quick --seeds 1..9 --for 'elections > 1'
quiet 0 threshold $quick --vary network.loss=1%..60% --for 'elections > 4' --seeds 1..4
quiet 0 tune tests/data/transcripts/scenarios/keepalived-preempt.yaml
quiet 0 survive tests/data/transcripts/scenarios/keepalived-preempt.yaml
quiet 0 review --system keepalived --nodes 2 -o "$work/review.md"
quiet 0 probe --duration 1s --dir "$work" -o "$work/stalls.csv"
quiet 0 fuzz $quick --runs 2 -o "$work/bug.yaml"
quiet 0 shrink $quick --for 'elections > 1' --quiet
quiet 0 shrink $quick --for 'elections > 1' -o "$work/small.yaml"
quiet 0 replay "$work/runs.db" 1
quiet 0 merge "$work/all.db" "$work/four.db"
quiet 0 compare "$work/runs.db"
quiet 0 compare "$work/runs.db" --format csv
quiet 0 report "$work/runs.db"
quiet 0 timeline $quick
quiet 0 timeline $quick -o /dev/stdout
quiet 0 why $quick
quiet 0 check $quick
for command in list describe help version; do quiet 0 $command; done
quiet 0 completion bash
quiet 0 init "$work/new.yaml"
for format in svg png gp; do quiet 0 plot "$work/runs.db" --kind downtime --format $format -o -; done
printf 'initial-cluster: a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380\n' >"$work/etcd.yml"
quiet 0 import "$work/etcd.yml"
quiet 0 logs tests/data/logs/etcd.log.gz
# A build without the playground says so; then nothing writes.
if "$conclave" playground $quick -o "$work/page.html" 2>"$work/err"; then quiet 0 playground $quick -o -; else echo playground >>"$work/tried"; fi
for file in one.db trace run.xml four.db all.db review.md; do [ -s "$work/$file" ] || fail "$file is missing"; done

# SIGPIPE must end a long run whose only output is a trace for this pipe.
long=(run "$quick" --set duration=3000d --set 'expect=[]' --max-events 100000000000 --quiet --trace -)
{ timeout 20 "$conclave" "${long[@]}" 2>"$work/err" || echo $? >"$work/status"; } | head -1 >"$work/out"
status=$(cat "$work/status")
[ "$status" = 141 ] || fail "a trace for nobody: status $status" "$work/err"
[ ! -s "$work/err" ] || { cat "$work/err"; exit 1; }

"$conclave" help --all | sed -n 's/^  conclave \([a-z]*\) .*/\1/p' | sort >"$work/commands"
sort -u "$work/tried" | comm -23 "$work/commands" - >"$work/untried"
[ ! -s "$work/untried" ] || fail "commands that nothing tries:" "$work/untried"
echo "every command ends quietly"
