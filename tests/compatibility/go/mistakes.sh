#!/usr/bin/env bash
# mistakes.sh CONCLAVE: what users see if they build or start a program in the wrong way.
source "$(dirname "$0")/../../cli/program/library"
module=$root/tests/compatibility/go
fails_with() { # TEXT COMMAND…
    ! "${@:2}" >out 2>err || fail "this passes: ${*:2}"
    says "$1"
}
go build -C "$module" -o "$work/gobuild" conclave/gobuild

# The command that is asked for the release of Go is the first on the PATH.
mkdir other
for version in go1.26.8 go1.28.0 go1.270.1 'devel go1.27-abcdef'; do
    printf '#!/bin/sh\necho %q\n' "{\"GOVERSION\": \"$version\"}" >other/go
    chmod +x other/go
    PATH=$work/other:$PATH fails_with "this is $version, but Conclave supports only go1.27," ./gobuild .
done
printf '#!/bin/sh\necho %q\n' "{\"GOVERSION\": \"go1.27.1\", \"GOROOT\": \"$work/root\", \"GOMODCACHE\": \"/none\"}" >other/go
mkdir -p root/src/runtime
echo 'package runtime' >root/src/runtime/runtime2.go
PATH=$work/other:$PATH fails_with 'cannot adapt the runtime of go1.27.1: runtime/runtime2.go has' ./gobuild .
fails_with 'the flag -race does not work' ./gobuild -race .

go build -C "$module" -o "$work/plain" ./ordinary
ends_with 2 run quickstart --program ./plain && says 'build it with gobuild'
(cd "$module" && "$work/gobuild" -o "$work/node" ./ordinary)
fails_with 'start this program with `conclave run' ./node 3>&- </dev/null
echo "mistakes are explained"
