#!/usr/bin/env bash
# stored_program.sh CONCLAVE: `why` says first that a program has changed since its run was stored.
source "$(dirname "$0")/../../library"
needs python3 sqlite3
cd "$work"
cp "$root/analysis/program/examples/my_raft.py" .
echo '{duration: 1s, cluster: {nodes: 3}, algorithm: raft}' >s.yaml
program=(--program 'python3 my_raft.py')

ends_with 0 run s.yaml "${program[@]}" --db r.db
ends_with 0 why r.db 1 "${program[@]}" --election 1 --json
is stored_run.id 1

sed -i 's, > len(self.nodes) // 2, == len(self.nodes),' my_raft.py
ends_with 1 why r.db 1 "${program[@]}" --election 1
head -1 err >first
inside first says 'differs from the stored run: the program `my_raft` has changed' \
    "conclave replay r.db 1 --program 'python3 my_raft.py'"
