#!/usr/bin/env bash
# A thread in a spin-wait lets the others run, and a thread that computes does not.
source "$(dirname "$0")/library"
needs cc
cc -O0 -o plain "$root/tests/compatibility/native/spins.c" -pthread
cc -O2 -o static "$root/tests/compatibility/native/spins.c" -pthread -static

# The main thread ends the loop after 10.5 ms, and the spinning thread checks once per millisecond.
for program in plain static; do
    for loop in loads calls swaps; do
        serves "./$program $loop" 'start_spread: 0s'
        tries 0
        matches '^0\.011[0-9]* n1 prints = the loop has ended'
    done
done

serves './static counts' 'start_spread: 0s'
tries 0
matches '^0\.000[0-9]* n1 prints = the loop has ended'
echo 'spin-waits end'
