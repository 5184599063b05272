#!/usr/bin/env bash
# allocations [STEP | --sample]: let every allocation of whole commands fail, or every STEP-th one
# --sample takes every 11th one, but at most about 7000 of each command, evenly spaced.
source tests/checks/library

step=${1:-1} most=1000000
# The step is a prime, so that it does not keep pace with a loop. Without a limit, the time grows with the square of a command's work.
[ "$step" != --sample ] || step=11 most=7000
[[ $step =~ ^[1-9][0-9]*$ ]] || die "allocations takes a number, or --sample"
need_program
[ "$step" -eq 1 ] || say "sample: one in $step allocations, and at most about $most of each command"
FAILURES=$most bash tests/machine/allocations.sh build/conclave "$step"
