#!/usr/bin/env bash
# names.sh CONCLAVE LIBRARY…: the program and a foreign library must not have functions with the
# same name. Otherwise calls of one would reach the other.
source "$(dirname "$0")/../../library"
export LC_ALL=C
shift
names() { nm "$@" | awk 'NF == 3 && $2 ~ /[TDBRVW]/ { print $3 }' | sort -u; }
common=$(comm -12 <(names --defined-only "$conclave") <(names -D --defined-only "$@" | sed 's/@.*//') |
    grep -vxE '_init|_fini|_edata|_end|__bss_start' || true)
[ -z "$common" ] || fail "both have: $common"
