#!/usr/bin/env bash
# The build takes the first Go that can build etcd's raft. Without one, it builds the program without this library.
source "$(dirname "$0")/../../library"
cd "$work"

mkdir -p gocode/src/go.etcd.io/etcd/raft
touch gocode/src/go.etcd.io/etcd/raft/raft.go
printf '%s\n' '#!/bin/sh' 'echo "this Go is too new"; exit 1' >broken
printf '%s\n' '#!/bin/sh' '[ -z "$GOROOT$GOFLAGS" ]' >working
chmod +x broken working

configure() { # the programs of Go
    GOROOT=/another/go GOFLAGS=-mod=vendor cmake -S "$root" -B build -G Ninja -DCONCLAVE_TESTS=OFF \
        -DCONCLAVE_GO_PATH="$work/gocode" -DCONCLAVE_GO="$1" >out 2>&1 || fail "cmake fails with $1"
}
builds_library() { grep -q 'libconclave_etcd\.so' build/build.ninja; }

configure "$work/missing;$work/broken"
! builds_library || fail "the build depends on a Go that fails"
grep -q 'this Go is too new' out || fail "cmake does not say why Go failed"

configure "$work/broken;$work/working"
builds_library || fail "the second Go is not tried, or gets the user's settings"
ninja -C build conclave_etcd >out 2>&1 || fail "the build does not use the Go that works"

rm working
ninja -C build build.ninja >out 2>&1 || fail "the build fails after the removal of Go"
! builds_library || fail "the build depends on a Go that was removed"
