#!/usr/bin/env bash
# The kernel forgives what it does not simulate, has what servers expect, and helps to explain a server that never leads.
source "$(dirname "$0")/library"
runs_script() { cat >start.sh && serves 'sh ${here}/start.sh' "$@"; } # [LINE…] <TEXT
trial=(one.yaml --program trial.yaml --program-timeout 120s)

# ---- Refusals ----
cat >refused.py <<'END'
import ctypes, errno, os, sys, time
libc = ctypes.CDLL(None, use_errno=True)
print("I le", end="")
results = [(call(), errno.errorcode[ctypes.get_errno()])[1] for call in (
    lambda: libc.semget(0, 1, 0), lambda: libc.prctl(27), lambda: libc.chroot(b"/tmp"), lambda: libc.inotify_init(),
    lambda: libc.access(b"/sys/fs/cgroup/cpu.max", 0), lambda: libc.access(b"/proc/7/stat", 0))]
print(sys.argv[1], *results)
time.sleep(99)
END
serves 'python3 -S ${here}/refused.py ad'
tries 0 && says 'prints I lead ENOSYS EINVAL EPERM ENOSYS ENOENT ENOENT' && omits 'saw no leader' 'refused these'
serves 'python3 -S ${here}/refused.py ave'
ends_with 0 run "${trial[@]}" --set cluster.nodes=2
says 'The last lines of n1 were: | I leave ENOSYS' '- the system call semget is not simulated, and fails with ENOSYS' \
    'prctl with the command 0x1b' 'chroot is not simulated, and fails with EPERM' 'the path /sys/fs/cgroup/cpu.max is'
omits /proc/7
[ "$(grep -c semget out)" = 1 ] || fail 'a refusal is listed twice'

runs_script <<<'cat /sys/class/net/eth0/speed; sleep 0.1; echo "cannot be run as root"; sleep 0.1; exit 1'
in_full 1 run "${trial[@]}"
[[ $(grep -m 1 ^WARN out) = 'WARN  A program did not start: n1 exited at its start with status 1'* ]] || fail 'the answer begins otherwise'
says '| cannot be run as root' 'such as `user: postgres`' '- the path /sys/class/net/eth0/speed' && omits legal_calls
ends_with 1 sweep "${trial[@]}" --seeds 1..2 --db starts.db && says 'A program did not start in 2 of 2 runs' && omits max-events
[ "$(sqlite3 starts.db 'SELECT DISTINCT outcome FROM run; SELECT count(*) FROM violation' | paste -sd' ')" = 'not_started 0' ] \
    || fail 'the database has another outcome, or a violation'
for command in survive review; do
    ends_with 2 $command "${trial[@]}" && says 'A program did not start' '| cannot be run as root' && omits budget
done
runs_script <<<'echo java.lang.Error; for i in $(seq 9); do printf "\tat a.Frame\n"; done; exit 1'
ends_with 1 run "${trial[@]}" && says '| java.lang.Error' && omits a.Frame
serves 'sleep 99' 'client: {command: "false"}'
ends_with 1 run "${trial[@]}" && says 'A program did not start: client exited'
runs_script <<<'for i in $(seq 200); do [ -e /sys/$i ]; done; echo "x509: certificate is not yet valid"; sleep 99'
ends_with 0 run "${trial[@]}" && says 'earlier ones: see --trace' 'the path /sys/200 is' '`clock: {offset: 237000h}`'
runs_script <<<'sleep 99 &'
ends_with 0 run "${trial[@]}" && says 'must stay in the foreground'
serves 'sleep 99'
ends_with 0 run "${trial[@]}" && says 'No server has printed anything'

# ---- /proc, /sys, /run and the user ----
runs_script 'user: somebody' <<END
echo I lead in \$(date +%B-%Y)
echo user \$(id) \$(stat -c %U:%G . /run) \$(grep Uid /proc/self/status)
chown somebody . && ! chown root . && echo owner stays
echo cores \$(cat /sys/devices/system/cpu/online) \$(ls /sys/devices/system/cpu) \$(grep MemTotal /proc/meminfo)
sleep 77 &
sleep 1
echo child \$(tr '\\0' + </proc/\$!/cmdline) \$(cut -d' ' -f2,3 /proc/\$!/stat) \$(ls /proc | grep -c "^\$!\$")
echo began \$((\$(date +%s) - \$(sed -n 's/^btime //p' /proc/stat) - \$(cut -d' ' -f22 /proc/\$!/stat) / 100)) s ago
echo 0 >/proc/sys/vm/overcommit_memory
echo run has \$(ls /run) and \$(ls /conclave).
touch /run/${work##*/} && { [ -p pipe ] || mkfifo pipe; }
cat pipe
END
tries 0 --set 'faults=[{at: 3s, for: 1s, crash: n1}, {at: 6s, for: 1s, kill: n1}]' --set clock.offset=237000h
says 'in January-2027' 'user uid=1000(somebody) gid=1000(somebody) groups=1000(somebody) somebody:somebody somebody:somebody Uid: 1000' \
    'owner stays' 'cores 0 cpu0 online possible present MemTotal: 16777216 kB' 'child sleep+77+ (sleep) S 1' 'Read-only file system'
matches 'began [0-3] s ago' '^5\..* run has and pipe\.' "^8\\..* run has ${work##*/} and pipe"
[ ! -e "/run/${work##*/}" ] || fail 'a node has written into the real /run'
cat >threads.py <<'END'
import ctypes, os, threading, time
thread = threading.Thread(target=lambda: (ctypes.CDLL(None).prctl(15, b"second"), time.sleep(2)))
thread.start()
time.sleep(1)
folder = f"/proc/self/task/{thread.native_id}"
print("I lead", len(os.listdir("/proc/self/task")), *os.listdir(folder), open(folder + "/stat").read().split()[1:3])
print("mounts", [line.split()[4] for line in open("/proc/self/mountinfo")] == [line.split()[1] for line in open("/proc/mounts")])
time.sleep(2)
print("thread remains", os.path.exists(folder))
time.sleep(99)
END
serves 'python3 -S ${here}/threads.py'
tries 0 && says "I lead 2 comm stat status ['(second)', 'S']" 'mounts True' 'thread remains False' && omits /proc/self/task
cat >limits.py <<'END'
import os, resource
def fill():
    try:
        while os.dup(0): pass
    except OSError as error:
        print("I lead", error.strerror, *resource.getrlimit(resource.RLIMIT_NOFILE))
fill()
resource.setrlimit(resource.RLIMIT_NOFILE, (65535, 65535))
fill()
END
serves 'python3 -S ${here}/limits.py'
tries 3 && says 'I lead Too many open files 1000 65536' 'more than 1000 descriptors are not simulated' && omits '65535 65535'
serves 'sleep 1' 'user: "a:b"'
refuses "trial.yaml:6:8: expected a user's name" run "${trial[@]}"

# ---- setup ----
printf '%s\n' 'echo >>tries; printf "I lead $WORD $(wc -l <tries)"' '[ $(wc -l <tries) = $1 ]' >setup.sh
runs_script 'setup: sh ${here}/setup.sh 3' <<<'sleep 4; echo I lead; sleep 99'
tries 0 --set 'faults=[{at: 500ms, for: 3s, crash: all}]' --set cluster.nodes=2 --set 'workload={interval: 1s}'
matches '^2\..* client prints conclave: setup has succeeded' && omits 'n[12] prints conclave: setup' 'I lead +4' 'never succeeded' 'of the client'
serves 'sleep 99' 'setup: {command: "sh ${here}/setup.sh 0", environment: {WORD: try}}'
ends_with 1 run "${trial[@]}" --set 'expect=[elections < 99]'
[[ $(grep -m 1 ^WARN out) = 'WARN  The command `setup` never succeeded: 10 attempts failed, the last one with status 1'* ]] \
    || fail 'the answer does not begin with the setup'
says '| I lead try 10'
ends_with 1 run "${trial[@]}" --set 'expect=[elections < 99]' --json && is 'untested.servers[0].kind' setup && is metrics.elections 0
runs_script 'setup: sh ${here}/setup.sh 2' "client: {command: [sh, -c, 'echo the client starts; exec sleep 99']}" <<<'echo I lead; sleep 99'
tries 0 && matches '^1\..* prints the client starts' && omits 'n[12] prints conclave: setup'
serves 'sleep 99' 'setup: "false"' 'client: {command: sleep 99}'
ends_with 0 run "${trial[@]}" --set settle=2s
[[ $(grep -m 1 ^WARN out) = 'WARN  The command `setup` never succeeded'* ]] || fail 'with a client, the answer does not begin with the setup'

# ---- Shipped files ----
serves 'echo ${bin}/../lib'
tries 0 && says "prints $(dirname "$(type -P echo)")/../lib"
mkdir empty && cd empty
ends_with 0 list servers && says 'etcd.yaml' 'apt install etcd-server' && omits chaos.yaml
PATH=/nonexistent "$conclave" run ../one.yaml --program etcd.yaml >../out 2>../err && fail 'etcd has run without a PATH'
says 'install it: apt install etcd-server'
refuses 'did you mean `etcd.yaml`?' run ../one.yaml --program ectd.yaml
ends_with 0 run ../one.yaml --program bully.yaml --program-timeout 120s && says python_bully
echo 'name: own' >bully.yaml
refuses 'the key `logs` is missing' run ../one.yaml --program bully.yaml
echo 'gaps are forgiven and explained'
