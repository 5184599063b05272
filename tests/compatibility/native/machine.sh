#!/usr/bin/env bash
# An unchanged program never meets a silent difference, and all faults reach it.
source "$(dirname "$0")/library"
needs cc
runs_script() { serves 'sh start.sh' "files: {start.sh: '$1'}" "${@:2}"; } # TEXT [LINE…]
printed() { sed -n "s/^[0-9.]* n[0-9] prints $1 //p" out; }         # WORD: what follows it
three=(--set cluster.nodes=3)

# ---- What cannot run ----
cat >odd.c <<'EOF'
#include <pthread.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>
static void *spin(void *flag) { while (!*(volatile char *) flag) continue; return flag; }
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static int is_set;
static void *poll_flag(void *unused)
{
    for (int seen = 0; !seen; pthread_mutex_unlock(&mutex)) pthread_mutex_lock(&mutex), seen = is_set;
    puts("the flag is set");
    return unused;
}
int main(int count, char **words)
{
    pthread_t thread;
    if (count == 1) return syscall(SYS_vmsplice, 1, 0, 0, 0);
    printf("I lead\n");
    if (*words[1] == 's') pthread_create(&thread, NULL, spin, "");
    if (*words[1] == 'l') pthread_create(&thread, NULL, poll_flag, NULL), usleep(10000), is_set = 1;
    return pause();
}
EOF
cc -o odd odd.c -pthread
cc -o static odd.c -pthread -static
printf '\177ELF\1' >foreign && chmod +x foreign
refuses_server() { serves "${@:2}" && tries 2 && says "$1"; } # TEXT COMMAND [LINE…]
refuses_server 'foreign is not built for x86-64' ./foreign
refuses_server 'trial.yaml:2:10: the program `no-such-program` is neither beside this file nor in the PATH' no-such-program
refuses_server 'nor a script that begins with #!' ./bully.py
refuses_server 'expected a duration, such as 2s, but found `soon`' ./odd 'start_spread: soon'
(ulimit -n 512 && refuses_server 'this machine cannot simulate' ./odd && says 'must allow 1024 open files')
serves "[sh, -c, 'sleep 2; $work/foreign']"
tries 3
says 'foreign is not built for x86-64'
serves ./static
tries 3
says 'the system call vmsplice (278) is not simulated'
serves './odd spins'
ends_with 1 run one.yaml --program trial.yaml --program-timeout 1s
says 'thread 2 (odd) of' 'spins in'
serves './odd locks'
tries 0
matches '^0\.[01].* n1 prints the flag is set'
runs_script 'sleep 0.5; exit 3'
tries 1
says 'n1 exited at its start with status 3'
runs_script 'echo I lead; sleep 2; exit 3'
tries 0,1
says 'the process exits with status 3'
omits 'at its start'
runs_script '[ ! -d used ] || exit 3; mkdir used; sync; echo I lead; sleep 99'
tries 0,1 --set 'faults=[{at: 2s, for: 1s, crash: n1}]'
says 'the process exits with status 3'
omits 'at its start'

# The C library does not hold a line back.
for program in odd static; do
    serves "./$program prints"
    tries 0
    says 'n1 leads'
done

# ---- The seed orders the threads ----
cat >order.c <<'EOF'
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>
static char order[4], *end = order;
static void *work(void *letter) { *end++ = *(char *) letter; return NULL; }
int main(void)
{
    pthread_t threads[3];
    for (int i = 0; i < 3; i++) pthread_create(&threads[i], NULL, work, "abc" + i);
    for (int i = 0; i < 3; i++) pthread_join(threads[i], NULL);
    printf("order %s\nI lead\n", order);
    return pause();
}
EOF
cc -o order order.c -pthread
serves ./order
[ "$(for seed in {1..12}; do tries 0 --seed "$seed" && printed order; done | sort -u | wc -l)" -ge 3 ] || fail 'all seeds give one order'

# ---- Starts ----
runs_script 'echo facts $$ $(date +%s.%N) $(od -An -N8 -tx8 /dev/urandom) $(uname -n); sleep 99' 'start_spread: 5s'
tries 0,1 "${three[@]}"
printed facts >first
for column in 1 2 3 4; do
    [ "$(cut -d' ' -f$column first | sort -u | wc -l)" = 3 ] || fail "two nodes have the same fact $column" first
done
grep -qE ' 94668480[1-4]\.' first || fail 'the starts are not spread' first
tries 0,1 "${three[@]}"
printed facts | cmp -s - first || fail 'the same seed gives other facts'
runs_script 'echo started $(date +%s); sleep 99'
tries 0,1 --set 'faults=[{at: 0s, for: 4s, crash: n1}]'
[ "$(printed started)" = 946684804 ] || fail 'the crash at 0 s has not hit'
if installed g++; then
    cat >draws.cpp <<'END'
#include <cstdio>
#include <random>
#include <unistd.h>
int main() { sleep(2); std::printf("drew %u\nI lead\n", std::random_device()()); pause(); }
END
    g++ -o draws draws.cpp
    serves ./draws
    tries 0
    printed drew >first
    tries 0
    printed drew | cmp -s - first || fail 'std::random_device gives other numbers for the same seed'
fi

# ---- Groups. The real kernel would send these datagrams to a real network, so calls.c cannot compare them. ----
cat >groups.py <<'END'
import sys, time
from socket import *
def bound(address):
    s = socket(type=SOCK_DGRAM | SOCK_NONBLOCK)
    s.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)
    s.setsockopt(SOL_SOCKET, SO_BROADCAST, 1)
    s.bind((address, 5000))
    return s
def heard(s):
    try: return s.recv(9).decode() + heard(s)
    except BlockingIOError: return ""
me, sockets = sys.argv[1], [bound(""), bound(""), bound("239.1.1.1")]
if me != "n3": sockets[0].setsockopt(IPPROTO_IP, IP_ADD_MEMBERSHIP, inet_aton("239.1.1.1") + bytes(4))
for text, to in ("b", "<broadcast>"), ("m", "239.1.1.1"), ("x", "10.0.0.255"):
    time.sleep(1)
    if me == "n1": sockets[0].sendto(text.encode(), (to, 5000))
print("heard", me, *map(heard, sockets))
sockets[0].connect(("10.0.0.99", 80))
print("own", sockets[0].getsockname()[0])
END
serves 'python3 -S ${here}/groups.py ${node}'
tries 0,1 "${three[@]}"
says 'heard n1 bm bm m' 'heard n2 bm bm m' 'own 10.0.0.3' 'datagrams to 10.0.0.255 are lost'
matches 'heard n3 b b *$'
runs_script 'echo addresses $(hostname -I); timeout 1 sleep 5; echo status $? $(date +%s)' 'start_spread: 0s'
tries 0,1
says 'status 124 946684801'
! installed hostname || says 'addresses 10.0.0.1'

# ---- Faults ----
runs_script 'echo x | tee -a lives /tmp/lives >>/dev/shm/lives; sync lives /tmp/lives; echo lives $(grep -hc x lives /tmp/lives /dev/shm/lives); sleep 99'
tries 0,1 --set 'faults=[{at: 2s, for: 1s, crash: n1}, {at: 5s, wipe: n1}]'
[ "$(printed lives | paste -sd,)" = '1 1 1,2 2 1,1 1 1' ] || fail 'a crash must keep the files, and a wipe must not'
runs_script 'sleep 1; sync .; echo synced $(date +%s.%N); trap "echo stopping; exit 0" TERM; sleep 99 & wait' 'start_spread: 0s'
tries 0,1 --set 'faults=[{at: 5s, stop: n1}]'
says 'synced 946684801.003' '5.000000000 n1 prints stopping' 'exits with status 0'
tries 0,1 --set 'faults=[{at: 4s, for: 2s, pause: n1}, {at: 5s, stop: n1}]'
says '6.000000000 n1 prints stopping' 'exits with status 0'
runs_script 'echo began $(date +%S); sleep 99' 'start_spread: 0s'
tries 0,1 --set 'faults=[{at: 1s, pause: n1}, {at: 2s, for: 2s, kill: n1}, {at: 3s, for: 3s, crash: n1}]'
[ "$(printed began | paste -sd,)" = 00,06 ] || fail 'a pause must end with its process, and the longer crash must count'
echo 'the simulated machine works'
