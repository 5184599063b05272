#!/usr/bin/env bash
# `./bootstrap explore` draws fresh seeds, prints a failure as a command, and does not fail. No gate draws fresh seeds.
source "$(dirname "$0")/../library"
! grep -nE 'RANDOM|date \+%s|rev-parse.*HEAD|max_total_time' "$root"/{.ci/run,tests/checks/*.sh} | grep -v '/explore\.sh:' \
    || fail "the verdict of these gates depends on the clock or the commit" /dev/null

mkdir -p "$work"/{cmake/commands,tests/checks}
cd "$work"
cp "$root/bootstrap" .
cp "$root/tests/checks/explore.sh" tests/checks
echo 'set -euo pipefail; say() { echo "$*"; }; need_program() { :; }' >tests/checks/library
echo 'echo "seeds $1"; exit 1' >tests/checks/planted.sh
echo true >tests/checks/agreement.sh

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
