#!/usr/bin/env bash
# hardening.sh PROGRAM OPTIMISED NAME=OBJECT;OBJECT… …: the program's relocations are read-only, and each named group of
# objects has stack protectors. If OPTIMISED is 1, each group also has fortified calls.
source "$(dirname "$0")/../../library"
export LC_ALL=C
program=$1 optimised=$2
[ $# -gt 2 ] || fail "no objects are named"

readelf --wide --program-headers --dynamic "$program" >"$work/headers"
grep -q GNU_RELRO "$work/headers" || fail "the program's relocations stay writable" "$work/headers"
grep -q BIND_NOW "$work/headers" || fail "the program binds its symbols lazily" "$work/headers"

for group in "${@:3}"; do
    name=${group%%=*}
    IFS=';' read -ra objects <<<"${group#*=}"
    nm --undefined-only "${objects[@]}" >"$work/calls"
    grep -q ' __stack_chk_fail$' "$work/calls" || fail "$name has no stack protector"
    [ "$optimised" = 0 ] || grep -qE ' __[a-z]+_chk$' "$work/calls" || fail "$name has no fortified call"
done
