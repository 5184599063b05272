#!/usr/bin/env bash
# labs.sh CONCLAVE [--all]: --program FOLDER with testdata/lab. With --all, also in the layouts of other years, and with `fuzz`.
source "$(dirname "$0")/../../cli/program/library"
GOCACHE=$(go env GOCACHE)
export GOCACHE XDG_CACHE_HOME=$work/cache
original=$root/tests/compatibility/go/testdata/lab
cat >faults.yaml <<'END'
scenario: A leader falls behind, and all nodes restart
algorithm: lab
cluster: {nodes: 3}
network: {latency: 1ms}
duration: 12s
faults:
  - {at: 2s, for: 5s, isolate: leader}
  - {at: 9s, for: 100ms, crash: all}
expect: [availability > 50%]
END

runs() { ends_with "$1" run faults.yaml --program "$lab" "${@:2}"; }
line_of() { grep -nF "$1" "$lab/raft.go" | cut -d: -f1; }

# copy FOLDER PREFIX: a new lab, whose local imports have this prefix.
copy() {
    cp -r "$original" "$1"
    lab=$1/raft
    sed -i "s|\"6.824/|\"$2|" "$lab"/*.go
    sed -i "s|6.824|${2%/}|" "$1/go.mod"
}

passes_and_shows_bugs() {
    runs 0 "$@"
    VARIANT=commits-alone runs 1 && says 'different entries applied'
    VARIANT=panics runs 1 && says "raft.go:$(line_of ') termAt('): panic: runtime error: index out of range" \
        "$lab/raft.go:$(line_of 'termAt(7)')"
}

copy "it's 2021" 6.824/
passes_and_shows_bugs --trace first
inside first matches 'RequestVoteReply Term=1 .*Success=true' 'InstallSnapshot Term='
runs 0 --trace second && omits Building
cmp first second || fail 'the run does not repeat'
diff -r "$original" "it's 2021" || fail 'the folder has changed'
for variant in only-elects seeds-nanoseconds spins; do VARIANT=$variant runs 0; done
VARIANT=times-get-state runs 0 --trace wakes
[ "$(grep -c wake-up wakes)" -lt 4000 ] || fail 'the timers of GetState multiply'
VARIANT=locks-twice runs 1 && says 'deadlock: GetState()' "raft.go:$(line_of '// again'): 1 waiting in raft.(*Raft).campaign"
VARIANT=decodes-snapshot runs 0 --trace snapshots
inside snapshots matches 'snapshot 9 begins with 10[0-9]{2}' # a command
VARIANT=skips-entry runs 1 && says 'applied index 4 before index 3'
VARIANT=forgets-snapshot runs 1 && says 'wrong snapshot applied'
VARIANT=votes-twice runs 0,1 --set network.latency=100ms..300ms && says 'voted for two candidates in term'
runs 0,1 --set network.latency=100ms..300ms && omits 'voted for two'

# An edit of another package leads to a new build, whose error has the user's line and column.
echo 'func f() { for { missing() } }' >>"$lab/../timing/timing.go"
runs 2 && says "2021/timing/timing.go:$(wc -l <"$lab/../timing/timing.go"):18: undefined: missing" 'replaces labrpc'
refuses "did you mean $(realpath "$lab")?" fuzz --program "it's 2021"
refuses 'name the folder that has its raft.go' fuzz --program src/raft/raft.go
PATH=/nowhere runs 2
says 'there is no command' 'install Go'
cp -r "$original" $'two\nlines'
refuses 'has a line break' fuzz --program $'two\nlines/raft'

# A command wins over a folder of the same name.
mkdir mine
printf '#!/bin/sh\necho the command ran\n' >bin/mine
chmod +x bin/mine
refuses 'the command ran' fuzz --program mine
refuses 'has no Go files' fuzz --program ./mine
echo "a lab runs"
[ "${2:-}" = --all ] || exit 0

# Several commands build one lab at the same time.
copy 2023 6.5840/
echo 'func (c *config) ingestSnap() {}' >>"$lab/config.go"
"$conclave" run faults.yaml --program "$lab" >beside 2>&1 &
passes_and_shows_bugs
wait $! || fail 'a simultaneous build failed' beside
VARIANT=decodes-snapshot runs 0 --trace snapshots
inside snapshots says 'snapshot 9 begins with 9'
VARIANT=seeds-seconds runs 0
VARIANT=calls-under-lock runs 0,1 --set 'faults=[{at: 0s, isolate: n1}]' && omits deadlock
VARIANT=exits runs 1 && says "raft.go:$(line_of log.Fatal): exit with status 1" 'giving up'
VARIANT=unlocks-twice runs 1 && matches 'unlock of unlocked mutex' '2023/raft/raft.go:[0-9]+'
VARIANT=stores-nothing runs 0,1 && omits 'applied'
runs 2 --set lab.fresh_process=true && says 'share one process'
ends_with 0 sweep faults.yaml --program "$lab" --seeds 1..6 --jobs 3 --db runs.db
ends_with 0 replay runs.db --run 5 --program "$lab"
ends_with 0 fuzz --program "$lab" --runs "${RUNS:-300}"
VARIANT=forgets-vote ends_with 1 fuzz --program "$lab" -o bug.yaml && says 'two leaders in one term'
VARIANT=forgets-vote ends_with 1 run bug.yaml --program "$lab"
ends_with 0 run bug.yaml --program "$lab"
VARIANT=panics-twice ends_with 1 fuzz --program "$lab" --runs 1 -o two.yaml && says 'bug in the runs before the search' '(two.yaml), legal_calls (two-2.yaml)'

# Before 2021, students named the fields of a snapshot.
copy renamed 6.824/
sed -i -E 's/\bSnapshot(:| +\[\]byte)/Data\1/' "$lab"/{message,raft}.go
runs 0 && says 'snapshots are not tested, because ApplyMsg has no field Snapshot'

# GOPATH, no snapshots, and test files that do not compile.
copy 2018 ''
rm 2018/go.mod
sed -i '/Snapshot/d' "$lab/message.go"
sed -i '/SnapshotValid/d' "$lab/raft.go"
echo 'package raft; func {' >"$lab/broken_test.go"
echo 'package raft_test; import "gone"' >"$lab/outer_test.go"
GO111MODULE=off passes_and_shows_bugs

copy 2020 ../
rm 2020/go.mod
sed -i 's/ApplyMsg) \*Raft/ApplyMsg, group ...int) *Raft/' "$lab/raft.go"
passes_and_shows_bugs
rm -r 2020/timing
runs 2 && says "raft.go:$(line_of ../timing):2: cannot find the package \"../timing\""

# A third party's package, and snapshots that the service must confirm.
copy 2022 github.com/student/labs/
grep -m1 -o 'github.com/google/uuid v[0-9.]*' "$root/analysis/program/go/examples/go.mod" | sed 's/^/require /' >>2022/go.mod
cat >"$lab/confirm.go" <<'END'
package raft
import "github.com/google/uuid"
func (r *Raft) CondInstallSnapshot(int, int, []byte) bool { println("confirmed", uuid.NewString()); return true }
END
passes_and_shows_bugs --trace confirmations
inside confirmations says confirmed

# An edit of a module that go.mod replaces with a folder leads to a new build.
mkdir 'my uuid'
echo 'module github.com/google/uuid' >'my uuid/go.mod'
echo 'replace github.com/google/uuid => "../my uuid"' >>2022/go.mod
for version in one two; do
    echo "package uuid; func NewString() string { return \"$version\" }" >'my uuid/uuid.go'
    runs 0 --trace confirmations
    inside confirmations says "confirmed $version"
done

copy 2025 6.5840/
mv 2025/raft 2025/raft1
lab=2025/raft1
mkdir 2025/{tester1,raftapi}
sed 's/^package raft/&api/; $a type Raft interface{ GetState() (int, bool) }' "$lab/message.go" >2025/raftapi/raftapi.go
sed 's/^package raft/package tester/' "$lab/persister.go" >2025/tester1/persister.go
sed 's/^package raft/package tester/' "$lab/config.go" >2025/tester1/config.go
rm "$lab"/{message,persister}.go
echo 'package raft; import "6.5840/tester1"; type rfsrv struct{ *tester.Config }' >"$lab/server.go"
sed -i 's|"6.5840/labrpc"|&; "6.5840/raftapi"; "6.5840/tester1"|; s/ApplyMsg/raftapi.&/; s/\*Persister/*tester.Persister/
        s/) \*Raft {/) raftapi.Raft { tester.Annotate("peer", "starts", "")/' "$lab/raft.go"
passes_and_shows_bugs

# Only the student's own files. The vote is not stored, which these faults do not reveal.
rm -r 2025/{tester1,raftapi,go.mod}
sed -i 's/persister.Get()/persister.ReadRaftState(), persister.ReadSnapshot(), -1/; s/Put(\(.*\), r.vote)/Save(\1)/' "$lab/raft.go"
passes_and_shows_bugs
echo "labs of all layouts run"
