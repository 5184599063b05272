#!/usr/bin/env bash
# properties.sh CONCLAVE SERVER PLAIN: random numbers, timers and maps behave as in a plain build. Both programs are built
# from tests/compatibility/go/properties.
server=$(realpath "$2") plain=$(realpath "$3")
source "$(dirname "$0")/../../cli/program/library"
ln -s "$server" server

printf '%s\n' 'duration: 5s' 'cluster: {nodes: 2}' 'algorithm: properties' >two.yaml
printf '%s\n' 'name: properties' 'command: ./server stay' 'invariants: []' 'logs: [leads: I lead]' >properties.yaml
"$plain" | grep '^property' >plain.txt
inside plain.txt omits 'false$'
inside plain.txt says 'all are checked'

for seed in 1 2; do
    ends_with 0 run two.yaml --program properties.yaml --trace - --seed $seed
    for node in n1 n2; do
        sed -n "s/^.* $node prints property/property/p" out | diff plain.txt - || fail "$node differs from a plain build" /dev/null
    done
    sed -n 's/^.* prints sample //p' out >samples-$seed
done
[ -s samples-1 ] || fail 'no samples'
[ -z "$(sort samples-? | uniq -d)" ] || fail "nodes or seeds share their numbers: $(sort samples-? | uniq -d)" /dev/null
ends_with 0 run two.yaml --program properties.yaml --trace - --seed 1
sed -n 's/^.* prints sample //p' out | diff samples-1 - || fail 'the same seed gives other numbers' /dev/null

# gobuild proves that each edit finds its passage. But the compiler must also read the edited file.
edits=$root/analysis/program/go/gobuild/edits.go
files_of_go() { go list -f "{{range .$1}}{{\$.ImportPath}}/{{println .}}{{end}}" std; }
files_of_go GoFiles >compiled
files_of_go IgnoredGoFiles | sed 's/.*/"&"/' >ignored
! grep -F -f ignored "$edits" >unread || fail 'edits change files that this build ignores' unread

# A package that links to runtime.rand gets one number for the whole event. That is right only for the seeds of maps.
(cd "$(go env GOROOT)/src" && xargs grep -lE '^//go:linkname(std)? .* runtime\.rand$' <"$work/compiled") >linked
while IFS= read -r file; do
    [[ $file = unique/canonmap.go || $file = internal/sync/hashtriemap.go ]] || inside "$edits" says "drawsFrom(\"$file\""
done <linked
echo 'random numbers, timers and maps behave as in a plain build'
