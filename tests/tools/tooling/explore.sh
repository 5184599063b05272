#!/usr/bin/env bash
# `./bootstrap explore` draws fresh seeds, prints a failure as a command, and does not fail. No gate draws fresh seeds.
source "$(dirname "$0")/../../library"
! grep -nE 'RANDOM|date \+%s|rev-parse.*HEAD|max_total_time' "$root"/{.ci/run,tests/tools/checks/*.sh} | grep -v '/explore\.sh:' \
    || fail "the verdict of these gates depends on the clock or the commit" /dev/null

mkdir -p "$work"/{cmake/commands,tests/tools/checks}
cd "$work"
cp "$root/bootstrap" .
cp "$root/tests/tools/checks/explore.sh" tests/tools/checks
echo 'set -euo pipefail; say() { echo "$*"; }; need_program() { :; }' >tests/tools/checks/library
echo 'echo "seeds $1"; exit 1' >tests/tools/checks/planted.sh
echo true >tests/tools/checks/agreement.sh

./bootstrap explore 0 agreement >out
says '0 of 1 turns failed'
./bootstrap explore 0 planted >out
says '1 of 1 turns failed'
command=$(tail -1 out)
[ "$(bash -c "$command" || true)" = "$(cat "${command#*# }")" ] || fail "the command does not repeat the failure"
./bootstrap explore 0 planted >out
[ "$(tail -1 out)" != "$command" ] || fail "the seeds are not fresh"
! ./bootstrap explore 0 plant >out || fail "an unknown kind passes"
says 'unknown kind' planted

# Without a kind, a randomised check and a slow one each get a turn. All of them fail here, because they are missing.
echo 'configure_release() { :; }; ctest() { printf "  Test #%s: test%s\n" 1 1 2 2 3 3 4 4 5 5 6 6; }' >>tests/tools/checks/library
mkdir -p tests/properties/mutants
printf 'mutant %s file\n' one two >tests/properties/mutants/list
./bootstrap explore 0 >out
says '2 of 2 turns failed'
matches '^build/conclave run swarm' '^./bootstrap '

# The command names the tests and the bugs that were drawn.
./bootstrap explore 0 sanitizers >out
matches "^./bootstrap sanitizers -R '\^\((test[1-6]\|){4}test[1-6]\)"
./bootstrap explore 0 mutants >out
matches '^./bootstrap mutants (one two|two one) '
