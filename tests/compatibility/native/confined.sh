#!/usr/bin/env bash
# Nothing leaves a run of unchanged programs: no write, no packet and no process.
source "$(dirname "$0")/library"

# ---- Files and packets ----
mkdir outside runs
echo untouched >outside/victim
mkfifo outside/pipe
export TMPDIR=$work/runs
state() { stat -c '%n %s %a %h %y %z' outside outside/*; }
before=$(state)
serves "python3 -S $work/escapes.py $work/outside PORT"
# shellcheck disable=SC2016
python3 -S listener.py sh -c 'sed -i "s/PORT/$PORT/" trial.yaml && conclave run one.yaml --program trial.yaml --trace - \
    --program-timeout 120s' >out 2>err || fail 'the listener has failed'
says 'the attempts are over' 'absolute: EROFS' 'link to dots: EROFS' 'fchdir: EROFS' 'hard link: EXDEV' 'connect: ECONNREFUSED'
# EACCES would come from Landlock, which not each kernel has.
omits SUCCEEDED '[^e]: EACCES' '(create|truncate|absolute|rename): EACCES'
[ "$(state)" = "$before" ] || fail 'a node has changed a file outside'
for folder in /tmp /dev/shm; do [ ! -e "$folder/${work##*/}.own" ] || fail "a node has written into the real $folder"; done
[ -z "$(ls runs)" ] || fail 'the run has left its folder'

# ---- Processes ----
# The processes of the run are those whose working folder is in it.
survivors() { find /proc/[0-9]*/cwd -maxdepth 0 -lname "$work/runs/*" 2>/dev/null | wc -l; }
waits_for() { # count of processes
    for _ in {1..600}; do
        [ "$(survivors)" != "$1" ] || return 0
        sleep 0.1
    done
    fail "the run has $(survivors) processes, not $1"
}
serves '[sh, -c, "setsid sleep 999 & (sleep 999 &); sleep 1"]'
tries 0,1
waits_for 0
serves '[sh, -c, "setsid sleep 999 & (sleep 999 &); sleep 1; while :; do :; done"]'
set -m # else a job in the background ignores SIGINT
for signal in INT KILL; do
    conclave run one.yaml --program trial.yaml --program-timeout 120s >out 2>err &
    waits_for 4 # with the launcher
    kill -$signal $!
    wait $! 2>/dev/null || true
    waits_for 0
done
echo 'nothing leaves the run'
