#!/usr/bin/env bash
# modules.sh CONCLAVE: gobuild leaves the user's module alone, and a program keeps the language of its go line.
source "$(dirname "$0")/../../cli/program/library"
cp -r "$root/tests/compatibility/go/old" .
go build -o gobuild "$root"/analysis/program/go/gobuild/*.go
builds() { # FOLDER ARGUMENT…
    (cd "$1" && "$work/gobuild" -o "$work/server" "${@:2}") >out 2>err || fail "cannot build ${*:2}"
}
echo '{duration: 1s, cluster: {nodes: 1}}' >one.yaml
echo '{name: old, command: ./server, invariants: [], logs: [leads: "shared=|C was"]}' >old.yaml
prints() { ends_with 0 run one.yaml --program old.yaml --trace - && says "n1 prints $1"; }

normal=$(go run -C old ./language)
[[ $normal = 'shared=true buffer='?' seeded=true wildcards=false' ]] || fail "Go 1.21 is not what we think: $normal"
builds old ./language && omits cgo
prints "$normal"
diff -r "$root/tests/compatibility/go/old" old || fail 'gobuild has changed the module'

# A server keeps the go line of its own module, also if a newer module requires it, and from a folder `vendor`.
mkdir new
printf 'module new\ngo 1.27\nrequire example.com/old v0.0.0\nreplace example.com/old => ../old\ntool example.com/old/language\n' >new/go.mod
go mod vendor -C new
builds new example.com/old/language
prints "$normal"

# A program can import conclave without a line in go.mod.
mkdir old/imports
cat >old/imports/main.go <<'END'
package main

import ("context"; "conclave")

func main() {
	conclave.Run(conclave.Program{Name: "imports", Main: func(context.Context, *conclave.Node) error { println("hello"); return nil }})
}
END
builds old ./imports
ends_with 0 run one.yaml --program ./server --trace - && says 'n1 prints hello'
cmp "$root/tests/compatibility/go/old/go.mod" old/go.mod || fail 'gobuild has changed go.mod'

if [ "$(go env CGO_ENABLED)" = 1 ]; then
    builds old ./withc && says 'these packages use cgo: example.com/old/withc'
    prints 'C was here <nil>'
    [ ! -e from-c ] || fail "C code writes into the user's folder"
fi
echo "modules stay as they are"
