#!/usr/bin/env bash
# Each system call that Conclave supports gives the same results as without Conclave.
source "$(dirname "$0")/library"
needs cc
cc -o calls "$root/tests/compatibility/native/calls.c" -pthread
mkdir real
(cd real && ../calls) </dev/null | cat >real.txt
inside real.txt says '= the end'
serves ./calls
tries 0,1
sed -n 's/^[0-9.]* n1 prints \(= .*\)/\1/p' out >simulated.txt
diff real.txt simulated.txt >difference || fail 'the results differ' difference err

# The C library makes the first calls for the program. The others would concern the whole real machine.
indirect=(arch_prctl clone vfork set_tid_address set_robust_list sync syncfs mlockall)
cat "$root"/analysis/program/native/calls/*.c | tr -d ' \n' | grep -oP 'CALL(_REAL|_AS)?\(\K[a-z_0-9]+(,[a-z_]+)?(?=\))' \
    | grep -vE ',(call_is_missing|call_is_forbidden|lacks_attributes)' | cut -d, -f1 | sort -u >supported
[ "$(wc -l <supported)" -gt 150 ] || fail 'the list of calls is incomplete' supported
{ sed -n 's/^= \([a-z_0-9]*\)(.*/\1/p' real.txt && printf '%s\n' "${indirect[@]}" fork exit exit_group; } | sort -u >tested
comm -23 supported tested >untested
[ ! -s untested ] || fail 'calls.c does not make these calls' untested
echo "$(wc -l <real.txt) results of $(wc -l <supported) calls are the same"
