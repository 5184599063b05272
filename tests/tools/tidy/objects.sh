#!/usr/bin/env bash
# objects.sh LIBRARY…: checks that the object files of these static libraries are pure: they contain
# no writable data, and call only each other and the functions in the list below.
source "$(dirname "$0")/../../library"
export LC_ALL=C

# Functions for which a C compiler makes calls by itself (clang turns memcmp into bcmp), our own
# assertion, and the compiler's helpers.
allowed='memcpy|memset|memmove|memcmp|bcmp|strlen|sim_assert_failed|__[a-z]+[dst]i[234]|__stack_chk_fail|_GLOBAL_OFFSET_TABLE_'

[ $# -gt 0 ] || { echo "objects.sh: no library named" >&2; exit 2; }
failed=0

# Constant tables with pointers are in .data.rel.ro, which is read-only after loading.
size -A "$@" >"$work/sizes"
grep -q '^\.text' "$work/sizes" || { echo "objects.sh: no code found" >&2; exit 2; }
if ! awk '
    $2 == "(ex" { object = $1 }
    $1 ~ /^\.(data|bss|tdata|tbss)($|\.)/ && $1 !~ /^\.data\.rel\.ro/ && $2 > 0 {
        print object ": " $2 " bytes of changeable data in " $1
        found = 1
    }
    $2 == "common" { print "common symbols"; found = 1 }
    END { exit found }' "$work/sizes"; then
    failed=1
fi

# With link-time optimisation, nm reads another table, which omits built-in functions such as strcmp.
readelf --syms --wide "$@" | awk '$5 == "GLOBAL" || $5 == "WEAK" { print $(NF - 1), $NF }' >"$work/symbols"
awk '$1 == "UND" { print $2 }' "$work/symbols" | sort -u >"$work/wanted"
awk '$1 != "UND" { print $2 }' "$work/symbols" | sort -u >"$work/given"
if comm -23 "$work/wanted" "$work/given" | grep -vxE "$allowed" >"$work/outside"; then
    sed 's/^/called from outside the pure line: /' "$work/outside"
    failed=1
fi
exit $failed
