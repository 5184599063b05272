#!/usr/bin/env bash
# same_tcp.sh CONCLAVE PROGRAM: Go servers and other programs have the same TCP and UDP. Two players make the same drawn calls on
# a bad network: PROGRAM, which is built from tests/go/player, and tests/native/player.c. Whichever of them runs at either end, the
# same packets must leave at the same nanoseconds, and the calls must have the same results.
#
# Go servers differ from Linux and from other programs in three points, which the players avoid or this test hides: a close that
# resets sends a FIN first, a shutdown does not end a handshake, and a reset after a FIN is ECONNRESET (104) instead of EPIPE (32).
go_player=$(realpath "$2")
source "$(dirname "$0")/../native/library"
needs cc
ln -s "$go_player" go
cc -o native "$root/tests/native/player.c"

cat >draw.py <<'END'
import random, sys
draw, lines = random.Random(int(sys.argv[1])), []
calls = dict(write=12, read=8, shutdown=1, close=1, linger=0.3, keep_alive=1, user_timeout=0.5)
for port in range(1000, 1080):
    ends, at = draw.sample(["n1", "s1"], 2), draw.uniform(1, 64)
    if port % 10 == 0:
        steps = [(end, "udp") for end in ends] + [(draw.choice(ends), draw.choice(["write", "read"])) for _ in range(9)]
    else:
        steps = [(ends[0], "listen")] * (port % 10 > 1) + [(ends[1], "connect"), (ends[1], "write"), (ends[0], "accept")]
        steps += [(draw.choice(ends), call) for call in draw.choices(list(calls), list(calls.values()), k=draw.randrange(30))]
    for end, call in steps:
        at += 2 if call == "accept" else 10 ** draw.uniform(-3, 0)
        number = dict(keep_alive=draw.randint(1, 20), user_timeout=draw.randint(100, 9000))
        lines.append((at, end, call, port, number.get(call, draw.choice([1, 9, 60] * 20 + [65536, 70000]))))
    lines += [(1400 + port + i / 2, end, "read", port, 0) for i, end in enumerate(ends)]
for i, (at, *rest) in enumerate(sorted(lines)):
    print(int(at * 1e9) + i * 60000, *rest)
END
cat >bad.yaml <<'END'
duration: 45m
settle: 0s
cluster: {nodes: 1}
algorithm: players
network: {latency: "uniform(1ms, 30ms)", loss: 15%, duplicate: 5%}
faults: [{at: 20s, for: 3s, isolate: n1}, {at: 60s, for: 20m, isolate: n1}]
END

# The numbers of connections are random.
plays() { # SEED, then the players of both ends
    printf '%s\n' 'name: players' "command: ./$2 \${here}/script n1" 'start_spread: 0s' 'promises: []' 'logs: [leads: ^I lead]' \
        "service: {command: './$3 \${here}/script s1', start_spread: 0s}" >players.yaml
    ends_with 0,1 run bad.yaml --program players.yaml --seed "$1" --trace - --program-timeout 120s
    sed -nE '/ prints = | sent .* kind=/{s/ <?#[0-9]+//g; s/ connection=[0-9]+//; s/ -104$/ -32/; p}' out >"$2-$3.txt"
}

for seed in $(seq "${SEEDS:-1}"); do
    python3 draw.py "$seed" >script
    plays "$seed" go go
    inside go-go.txt matches kind={syn,syn_ack,data,gap,keep_alive,reset,udp}' ' fin=true ' -110$' ' -111$'
    for ends in 'native native' 'go native'; do
        # shellcheck disable=SC2086
        plays "$seed" $ends
        diff go-go.txt "${ends/ /-}.txt" >difference || fail "seed $seed: the players $ends differ from those in Go" difference
    done
done
echo "both kernels send the same $(grep -c ' sent ' go-go.txt) packets"
