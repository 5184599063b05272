#!/usr/bin/env bash
# Unrelated packages do not change a run, and `replay` names the file that does.
source "$(dirname "$0")/library"

# ---- More modules, and a longer file, take no time ----
mkdir modules
echo 1 >modules/table
cat >modules/main.py <<'END'
import os, sys, time
for name in os.listdir(sys.path[0]):
    file = os.open(sys.path[0] + "/" + name, os.O_RDONLY)
    while os.read(file, 4096): continue
    os.close(file)
print("I lead at", time.monotonic_ns())
time.sleep(99)
END
shown() { grep -E 'prints|, hash ' out; }
serves 'python3 -S ${here}/modules/main.py'
tries 0 && says 'I lead at' && shown >before
touch modules/unrelated_{1..1500}.py
seq 50000 >modules/table
tries 0
shown | diff before - || fail 'other modules change the run'

# ---- More libraries move no address, at the start or in dlopen() ----
serves "[python3, -I, -S, -u, -c, 'import ctypes, time; print(\"I lead\", id([]), id(ctypes.Array), ctypes.cast(ctypes.CDLL(\"libresolv.so.2\").inet_net_pton, ctypes.c_void_p)); time.sleep(99)']"
tries 0 && says c_void_p && shown >before
{ cat /etc/ld.so.cache; head -c 200000 /dev/zero; } >longer.cache
if unshare -rm mount --bind longer.cache /etc/ld.so.cache 2>/dev/null; then
    unshare -rm sh -c 'mount --bind longer.cache /etc/ld.so.cache && exec "$@"' - conclave run one.yaml --program trial.yaml --trace - >out 2>err
    shown | diff before - || fail "the size of the loader's cache changes the run"
fi

# ---- Time passes for a loop that waits for an installed file ----
serves "[sh, -c, 'echo I lead; until [ -e /never ]; do :; done']" 'start_spread: 0s'
tries 0 --set duration=2ms

# ---- A file that matters is named, also after a merge ----
serves "[sh, -c, 'sleep \$(cat \${here}/delay \${here}/more) 0; echo I lead; sleep 99']"
echo 1 >delay
ends_with 0 sweep one.yaml --program trial.yaml --seeds 1..2 --db first.db
ends_with 0 merge runs.db first.db
replays() { ends_with "$1" replay runs.db --run 2 --program trial.yaml; }
replays 0 && omits 'the server'
echo 2 >delay
replays 1 && says "has changed: $PWD/delay" && omits libc
rm delay
replays 1 && says "is missing: $PWD/delay"
echo 1 | tee delay >./more
replays 1 && says "now also reads: $PWD/more"
echo 'installed files are harmless, or named'
