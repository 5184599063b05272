#!/usr/bin/env bash
# file_names.sh CONCLAVE: the name of a file stays a name, whatever it would mean to a shell.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"
cp "$root"/analysis/program/examples/{plain_raft,my_raft}.py .
export PYTHONPATH=$root/analysis/program/python
# A shell that read this name would create the file `ran`.
odd='my proj; touch ran; $(touch ran) `touch ran` it'\''s'
mkdir "$odd"
ran_nothing() { [ ! -e ran ] || fail 'a shell has read the name'; }
learns() { ends_with "$1" fuzz --runs 1 --shard 1/2 --jobs 1 --program-timeout 120s "${@:2}"; ran_nothing; }

# ---- --server-file is a file before it exists, and afterwards ----
learns 0 --node 'python3 -S plain_raft.py {1..3}' --server-file "$odd/s.yaml"
inside "$odd/s.yaml" says 'leads:'
learns 0 --node 'python3 -S plain_raft.py {1..3}' --server-file "$odd/s.yaml"

# ---- The command that a refusal prints has the name as one word ----
learns 2 --node 'python3 -S missing.py {1..3}' --server-file "$odd.yaml"
eval "set -- $(sed -n 's/^  conclave fuzz --program //p' err)"
[[ $# = 1 && $1 = "$odd.yaml" ]] || fail "the printed command names: $*"

# ---- --program takes a program, a server file or a misspelled one in such a folder ----
printf '#!/bin/sh\nexec python3 -S my_raft.py\n' >"$odd/node"
chmod +x "$odd/node"
ends_with 0 run one.yaml --set algorithm=my_raft --program "$odd/node" --program-timeout 120s
cp trial.yaml "$odd"
ends_with 0 check one.yaml --program "$odd/trial.yaml"
refuses 'cannot read the server file' check one.yaml --program "$odd/trail.yaml"
refuses 'not found' check one.yaml --program "$odd/nod"
refuses 'this file is an input' run one.yaml --set algorithm=my_raft --program "$odd/node" --junit "$odd/node"
ran_nothing

# ---- A command stays a command, also if it ends in the name of a file ----
ends_with 0 check one.yaml --set algorithm=my_raft --program 'python3 -S my_raft.py && cat ./trial.yaml'

# ---- The wrapper of a version manager is asked by its exact name ----
mkdir -p $'a\tb/shims' $'a\001b/shims'
printf '#!/bin/sh\ntouch ran\n' >$'a\001b/shims/python3'
printf '#!/bin/sh\nexec "%s" "$@"\n' "$python" >$'a\tb/shims/python3'
chmod +x a?b/shims/python3
PATH=$work/$'a\tb/shims':$PATH learns 2 --node 'python3 -S missing.py {1..3}'
matches 'command: \["?/'

# ---- So is a lab ----
mkdir fake $'a\tb/lab' $'a\001b/lab'
printf '#!/bin/sh\nfor last; do :; done\nprintf %%s "$last" >"%s/built"\n' "$work" >fake/go
chmod +x fake/go
if "$conclave" describe go_module >/dev/null 2>&1; then # the build can be anywhere
    PATH=$work/fake:$PATH refuses 'cannot build the lab' fuzz --program $'a\tb/lab'
    [ "$(cat built)" = "$(pwd -P)"/$'a\tb/lab' ] || fail 'Go got another folder' built
fi

# ---- A hint for a scenario of the user's ----
mkdir mine
echo 'algorithm: none' >'mine/a;b.yaml'
CONCLAVE_SCENARIOS=$work/mine ends_with 0 list scenarios
says "conclave check 'a;b'"
echo 'names stay names'
