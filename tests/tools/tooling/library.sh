#!/usr/bin/env bash
# Each check of tests/library passes when it should, and fails when it should.
source "$(dirname "$0")/../../library"
cd "$work"

# fails WORDS CHECK…: the check ends the test with status 1, and its message has the words.
fails() {
    local status=0
    ("${@:2}") >message 2>&1 || status=$?
    [ $status = 1 ] && grep -qF -- "$1" message || { echo "status $status: ${*:2}"; cat message; exit 1; }
}

conclave=bash
ends_with 0,1 -c 'printf "one\n  two (2)\n"; echo three >&2; exit 1'
says 'one two (2)' three
matches '^one$' '^thre+$'
omits four '^two'
inside err omits one
fails 'missing: four' says one four
fails 'missing: one' inside err says one
fails 'no line matches: ^two' matches one '^two'
fails 'unwanted: o.e' omits four o.e
fails 'unwanted: three' omits three
fails 'cannot search' inside nowhere omits one
fails 'cannot search' omits '('
fails 'cannot read a' is a ''
fails 'the status is 1, not 0,10' ends_with 0,10 -c 'exit 1'
refuses no -c 'echo no >&2; exit 2'
fails 'the status is 0, not 2' refuses no -c 'echo no'
fails 'missing: no' refuses no -c 'exit 2'
fails "library.sh:$LINENO: wrong" fail wrong

echo '{"a": [{"b": true}], "c": null}' >out
echo '[7]' >"it's"
is 'a[0].b' 1
is c ''
inside "it's" is '[0]' 7
holds "json_array_length(j, '\$.a') = 1"
fails "a[0].b is '1', not '0'" is 'a[0].b' 0
fails 'not true' holds "j ->> 'c' = 1"
fails 'not true' holds 'no SQL'

needs bash
status=0
(needs bash no-such-tool) >message || status=$?
[ $status = 77 ] || fail "a missing tool gives the status $status"
inside message says 'skipped: no-such-tool is not installed'
