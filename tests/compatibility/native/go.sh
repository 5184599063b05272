#!/usr/bin/env bash
# A Go binary runs as it is deployed. $GO names another release's command.
source "$(dirname "$0")/library"
go=${GO:-go}
needs "$go" cc
cp "$root/tests/compatibility/go/plain/main.go" .
export GOTOOLCHAIN=local GOFLAGS=
builds() { "$go" build -o plain "$@" main.go || fail 'go build has failed'; }
works() {
    serves './plain stacks finalizer nil signal child addresses clock yield channel'
    tries 0
    says '= stacks 124750' '= finalizer ran' 'nil pointer dereference' '= signal hangup' '= child "n1\n" <nil>' \
        '= addresses [127.0.0.1/8 10.0.0.1/8] <nil>' '= clock ends' '= yield ends' '= channel ends'
    omits 'does not know'
}
orders() { # prints how many orders of five goroutines eight seeds give
    serves './plain order'
    for seed in {1..8}; do tries 0 --seed "$seed" && grep -o '= order .*' out; done | sort -u | wc -l
}

CGO_ENABLED=0 builds -ldflags '-s -w -buildid='
works
[ "$(orders)" -ge 4 ] || fail 'the seed does not vary the order of goroutines'
serves './plain count'
ends_with 1 run one.yaml --program trial.yaml --program-timeout 1s && says 'spins in main.count' 'main.main at 0x'

# ---- Go needs no personality(), which some containers forbid ----
cat >forbids.c <<'END'
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>
int main(int count, char **words)
{
    struct sock_filter rule[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_personality, 0, 1),
                                 BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, rule}) || execv(words[1], words + 1);
}
END
cc -o forbids forbids.c
serves './plain order stacks finalizer clock'
tries 0
mv out usual
./forbids "$conclave" run one.yaml --program trial.yaml --trace - --program-timeout 120s >out 2>err || fail 'Go needs personality()'
cmp -s out usual || fail 'random addresses change the run'
serves 'sleep 99'
! ./forbids "$conclave" run one.yaml --program trial.yaml >out 2>err || fail 'the filter has no effect'
says 'personality(ADDR_NO_RANDOMIZE) is forbidden' '--security-opt seccomp=unconfined'

# ---- An unknown release runs without the changes to its runtime ----
python3 -c 'import re; b = open("plain", "rb").read(); open("plain", "wb").write(re.sub(rb"(?s)(\xff Go buildinf:.{19}go1\.)..", rb"\g<1>99", b))'
serves './plain order clock'
tries 0 && says "warning: $work/./plain has a Go runtime that Conclave does not know" '= order eabcd' '= clock ends'

if [ "${2:-}" = --all ]; then # each of these builds compiles Go's library again
    CGO_ENABLED=1 builds -ldflags=-linkmode=external && works
    CGO_ENABLED=0 builds -buildmode=pie && works
    # As in Nomad, megabytes of relocations precede the code.
    echo 'void *pointers[150000] = {[0 ... 149999] = pointers};' | cc -fPIC -c -o pointers.o -x c -
    CGO_ENABLED=1 builds -buildmode=pie -ldflags="-linkmode=external -extldflags=$work/pointers.o" && works
fi
echo 'Go binaries run unchanged'
