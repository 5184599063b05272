#!/usr/bin/env bash
# A frequent call of the C library takes a shortcut into the kernel, and still acts as it does on Linux.
source "$(dirname "$0")/library"
needs cc
cc -fexceptions -o shortcuts "$root/tests/compatibility/native/shortcuts.c" -pthread
./shortcuts >real.txt
inside real.txt says 'getppid traps' '= handled 80, unwound 80' '= cleaned 40' '= the end'
serves ./shortcuts
tries 0,1
says 'getppid has a shortcut'
diff <(grep '^=' real.txt) <(sed -n 's/^[0-9.]* n1 prints \(= .*\)/\1/p' out) >difference || fail 'the results differ' difference err
echo 'shortcuts act as traps do'
