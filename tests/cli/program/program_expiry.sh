#!/usr/bin/env bash
# program_expiry.sh CONCLAVE: a key in the store of a program (--program) expires also while nobody asks for it.
# shellcheck source=tests/cli/program/library
source "$(dirname "$0")/library"

printf 'duration: 62s\ncluster: {nodes: 1}\n' >expiry.yaml
# finds ANSWER SECOND STORE FAULT: the program reads the key at this second. Its time ends at 13 s.
finds() {
    ends_with 0 run expiry.yaml --program "python3 expiry.py $2" --set "expiry.store=$3" --set "faults=[$4]" --trace -
    says 'written: True' "the key $1"
}
finds 'is gone' 60 replicated ''
finds 'is gone' 60 replicated '{at: 54s, for: 1s, crash: store_leader}'
finds 'is gone' 60 replicated '{at: 54s, for: 1s, crash: store}'
finds 'is gone' 60 single '{at: 54s, for: 1s, crash: store}'

# A new leader gives a living key its whole time again, but only once.
finds exists 18 replicated '{at: 12s, for: 1s, crash: store_leader}'
finds 'is gone' 60 replicated '{at: 12s, for: 1s, crash: store_leader}, {at: 54s, for: 1s, crash: store_leader}'
