#!/usr/bin/env bash
# go [--all]: check the Go module with `go vet`, its tests, and a short test with hashicorp/raft
# It downloads that library, and the supported release of Go if another one is installed. With --all, it also checks client-go,
# tests all layouts of labs, repeats 200 seeds on a busy machine, compares the libraries with our
# models, and measures the speed.
source tests/tools/checks/library
source tests/compatibility/go/library

[ "${*:---all}" = --all ] || die "this check knows only the option --all"
need "python3:the tests of programs"
need_program
conclave=$PWD/build/conclave programs=$PWD/build-go
mkdir -p "$programs"

use_go
build_go "$programs/ordinary" tests/compatibility/go ./ordinary
bash tests/compatibility/go/runtime.sh "$conclave" "$programs/ordinary"
build_go "$programs/server" tests/compatibility/go ./server
bash tests/compatibility/go/servers.sh "$conclave" "$programs/server"
bash tests/compatibility/go/modules.sh "$conclave"
bash tests/compatibility/native/go.sh "$conclave" "$@" || [ $? = 77 ] # a machine may lack the simulated kernel
build_go "$programs/files" tests/compatibility/go ./files
bash tests/compatibility/native/crashes.sh "$conclave" "$programs/files"
build_go "$programs/properties" tests/compatibility/go ./properties
go build -C tests/compatibility/go -o "$programs/properties-plain" ./properties
bash tests/compatibility/go/properties.sh "$conclave" "$programs"/properties{,-plain}
bash tests/compatibility/go/mistakes.sh "$conclave"
bash tests/compatibility/go/labs.sh "$conclave" "$@"
build_go "$programs/hashicorp_raft" "$go_examples" ./hashicorp_raft
build_go "$programs/snapshots" "$go_examples" "$PWD/tests/compatibility/go/snapshots/main.go"
go test -C tests/compatibility/go -vet=off conclave/internal/network
vet_go tests/compatibility/go ./plain ./files ./ordinary ./server ./properties
vet_go "$go_examples" "$PWD/tests/compatibility/go/snapshots/main.go"
vet_go "$go_examples" ./hashicorp_raft conclave conclave/{gobuild,lab/...,internal/harness,internal/machine,internal/network,hashicorpraft}
bash tests/compatibility/go/hashicorp_raft.sh "$conclave" "$programs"
[ $# -gt 0 ] || exit 0

# client-go imports the whole API of Kubernetes, which takes longer to compile than all the rest.
build_go "$programs/client_go" "$go_examples" ./client_go
vet_go "$go_examples" ./... conclave/clientgo
bash tests/compatibility/go/client_go.sh "$conclave" "$programs/client_go"
bash tests/compatibility/go/repeat.sh "$conclave" "$programs"/{hashicorp_raft,client_go}
results/real/make-go "$programs"
bash tests/tools/bench/go.sh "$conclave" "$programs/hashicorp_raft"
