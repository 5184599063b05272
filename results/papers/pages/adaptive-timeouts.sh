scenario=scenarios/papers/adaptive-timeouts.yaml
detectors=("1 to 2 s, as etcd|raft.timeouts=randomized" "150 to 300 ms|raft.election_timeout=150ms..300ms"
    "300 to 600 ms|raft.election_timeout=300ms..600ms" "φ of 1|raft.timeouts=phi_accrual raft.phi_threshold=1"
    "φ of 2|raft.timeouts=phi_accrual raft.phi_threshold=2" "φ of 3|raft.timeouts=phi_accrual raft.phi_threshold=3"
    "φ of 8 (akka)|raft.timeouts=phi_accrual raft.phi_threshold=8" "φ of 12|raft.timeouts=phi_accrual raft.phi_threshold=12"
    "φ of 8, pause 300 ms|raft.timeouts=phi_accrual raft.acceptable_pause=300ms"
    "Dynatune, s = 2 (paper)|raft.timeouts=dynatune" "Dynatune, s = 4|raft.timeouts=dynatune raft.dynatune_safety_factor=4"
    "Dynatune, s = 8|raft.timeouts=dynatune raft.dynatune_safety_factor=8"
    "Dynatune, s = 2, pre-vote|raft.timeouts=dynatune raft.pre_vote=etcd raft.check_quorum=true"
    "φ of 8, pre-vote|raft.timeouts=phi_accrual raft.pre_vote=etcd raft.check_quorum=true")
seeds=8

# detector number, detection and downtime in ms, needless elections an hour: crashing, wobbling; messages a second; availability;
# the standard errors of the first two; share of elections with a split vote
: >"$work/detectors"
for i in "${!detectors[@]}"; do
    sets=()
    for word in ${detectors[i]#*|}; do sets+=(--set "$word"); done
    sweep adaptive "$scenario" "${sets[@]}" --seeds 1..$seeds
    sql adaptive "SELECT $((i + 1)),
        (SELECT avg(started_ns - vacant_ns) / 1e6 FROM election WHERE trigger = 'crash'),
        (SELECT avg(decided_ns - vacant_ns) / 1e6 FROM election WHERE trigger = 'crash'),
        (SELECT 6.0 * avg(value) FROM metric JOIN run ON run_id = id WHERE name = 'spurious_elections' AND variant = 'crashes'),
        (SELECT 6.0 * avg(value) FROM metric JOIN run ON run_id = id WHERE name = 'spurious_elections' AND variant = 'wobble'),
        (SELECT avg(value) FROM metric JOIN run ON run_id = id WHERE name = 'messages_per_second' AND variant = 'wobble'),
        (SELECT 100 * avg(value) FROM metric JOIN run ON run_id = id WHERE name = 'availability' AND variant = 'wobble'),
        (SELECT sqrt((avg(d * d) - avg(d) * avg(d)) / count(*)) FROM (SELECT (started_ns - vacant_ns) / 1e6 AS d FROM election WHERE trigger = 'crash')),
        (SELECT sqrt((avg(d * d) - avg(d) * avg(d)) / count(*)) FROM (SELECT (decided_ns - vacant_ns) / 1e6 AS d FROM election WHERE trigger = 'crash')),
        (SELECT 100 * avg(rounds > 1) FROM election WHERE trigger = 'crash')" \
        >>"$work/detectors"
done
forget adaptive
figure() { # LABEL FIELD
    local i
    for i in "${!detectors[@]}"; do
        [ "${detectors[i]%%|*}" != "$1" ] || awk -v n=$((i + 1)) -v f="$2" '$1 == n { print $f }' "$work/detectors"
    done
}
etcd="1 to 2 s, as etcd" dynatune="Dynatune, s = 2 (paper)"
saved() { calc "100 * (1 - $(figure "$1" "$2") / $(figure "$etcd" "$2"))" %.0f; }
# Our network, timeouts and load may differ from the paper's, so no check judges these figures.
check DYN "detection time saved by Dynatune" 80 report "$(saved "$dynatune" 2)" "%"
check DYN "downtime saved by Dynatune" 45 report "$(saved "$dynatune" 3)" "%"
check ADAPT "both notice a crash sooner than etcd's timeouts: saved by φ of 8, at least" 50 least "$(saved "φ of 8 (akka)" 2)" "%"
check ADAPT "and by Dynatune, at least" 50 least "$(saved "$dynatune" 2)" "%"
check ADAPT "a higher φ waits longer: 12 over 1" 1 least "$(calc "$(figure "φ of 12" 2) / $(figure "φ of 1" 2)" %.2f)"
check ADAPT "and is mistaken less: 12 over 1" 1 most "$(calc "$(figure "φ of 12" 5) / $(figure "φ of 1" 5)" %.2f)"


# ---- Is one of 10^phi suspicions a mistake? ------------------------------------------------------------------

# What akka's rule makes of the promise: an interval that ended a suspicion is not recorded, so that the window holds a
# normal distribution cut off at the timeout, which follows from its own mean and deviation. The fixed point, in deviations.
fixed_point() {
    awk -v phi="$1" '
        function density(x) { return exp(-x * x / 2) / sqrt(2 * 3.14159265358979) }
        function normal(x,   i, n, h, sum) { # Simpson from -9
            n = 2000; h = (x + 9) / n; sum = density(-9) + density(x)
            for (i = 1; i < n; i++) sum += (i % 2 ? 4 : 2) * density(-9 + i * h)
            return sum * h / 3
        }
        BEGIN {
            low = 0; high = 9
            for (i = 0; i < 60; i++) { # where akka crosses the threshold
                y = (low + high) / 2
                e = exp(-y * (1.5976 + 0.070566 * y * y))
                if (-log(e / (1 + e)) / log(10) < phi) low = y; else high = y
            }
            at = y
            for (i = 0; i < 400; i++) { ratio = density(at) / normal(at); at = (at + y * sqrt(1 - at * ratio - ratio ^ 2) - ratio) / 2 }
            printf "%.5f", 100 * (1 - normal(at))
        }'
}
: >"$work/promise"
for phi in 1 2 3; do
    sweep promise scenarios/papers/phi-mistakes.yaml --set raft.phi_threshold=$phi --seeds 1..8
    # heartbeats that arrived, and suspicions: each asks both others
    read -r beats mistakes <<<"$(sql promise "SELECT sum(CASE message WHEN 'AppendEntries' THEN delivered END),
        sum(CASE message WHEN 'PreVote' THEN sent END) / 2 FROM traffic")"
    echo "$phi $(calc "100 / 10 ^ $phi" %g) $(fixed_point $phi) $beats $mistakes" >>"$work/promise"
    expected=$(fixed_point $phi)
    measured=$(calc "100 * $mistakes / $beats" %.3f)
    if [ $phi = 1 ]; then
        check PHI-rate "phi of 1: silences that are mistakes" "$(calc "$expected" %.1f)" report "$measured" "%"
    else
        check PHI-rate "phi of $phi: silences that are mistakes" "$(calc "$expected" %.3f)" \
            "$(calc "400 * sqrt($expected / 100 / $beats)" %.2g)" "$measured" "%"
    fi
done
forget promise

# Where each label stands, for many points are close: detector, x, y, and on which side of it the point is.
cat >"$work/places" <<'END'
φ of 1|120|420|right
φ of 2|120|230|right
φ of 3|120|140|right
Dynatune, s = 2 (paper)|120|85|right
Dynatune, s = 4|130|50|right
150 to 300 ms|230|230|left
φ of 8 (akka)|230|140|left
φ of 12|230|80|left
Dynatune, s = 8|230|13|left
Dynatune, s = 2, pre-vote|200|1.7|right
φ of 8, pre-vote|240|2.8|right
300 to 600 ms|400|2.8|left
φ of 8, pause 300 ms|600|1.7|left
1 to 2 s, as etcd|1350|2.8|left
END
for i in "${!detectors[@]}"; do
    awk -F'|' -v label="${detectors[i]%%|*}" -v drawn="$(awk -v n=$((i + 1)) '$1 == n { print $2 "|" ($5 < 1 ? 1 : $5) }' "$work/detectors")" '
        $1 == label {
            split(drawn, at, "|")
            family = label ~ /pre-vote/ ? 4 : label ~ /^Dynatune/ ? 3 : label ~ /^φ/ ? 2 : 1
            printf "%s\t%s\t%d\t%s\t%s\t%s\t%d\n", at[1], at[2], family, label, $2, $3, $4 == "left"
        }' "$work/places"
done >"$work/drawn"
[ "$(wc -l <"$work/drawn")" = ${#detectors[@]} ] # each has its place
picture adaptive-timeouts 830 560 "What does it cost to notice a crash sooner?" \
    "Raft, 50 ms one way; mistakes while latency trebles for 3 s twice a minute" <<'GP'
set datafile separator "\t"
set logscale xy
set xrange [35:3000]
set yrange [0.8:700]
set xtics (50, 70, 100, 150, 200, 300, 500, 1000, 2000)
set ytics ("none" 1, 2, 5, 10, 20, 50, 100, 200, 500)
set xlabel "mean time until a crash is noticed (ms)"
set ylabel "healthy leaders deposed, an hour"
set key below maxcols 2
plot work.'/drawn' using 5:6:($1 - $5):($2 - $6) with vectors nohead linecolor rgb '#aaaaaa' linewidth 1 dashtype 1 notitle, \
     for [f = 1:4] work.'/drawn' using ($3 == f ? $1 : NaN):2 with points linetype f pointtype 7 pointsize 1.1 \
         title f == 1 ? "drawn from a fixed range" : f == 2 ? "φ accrual" : f == 3 ? "Dynatune" : "adaptive, with pre-vote and check-quorum", \
     work.'/drawn' using ($7 == 1 ? $5 : NaN):6:4 with labels left offset 0.3, 0 font ',10' textcolor rgb '#444444' notitle, \
     work.'/drawn' using ($7 == 0 ? $5 : NaN):6:4 with labels right offset -0.3, 0 font ',10' textcolor rgb '#444444' notitle
GP
for i in "${!detectors[@]}"; do
    awk -v n=$((i + 1)) -v label="${detectors[i]%%|*}" '$1 == n {
        printf "| %s | %.0f ± %.0f ms | %.0f ± %.0f ms | %.1f | %.1f | %.2f %% | %.0f |\n", label, $2, $8, $3, $9, $4, $5, $7, $6 }' "$work/detectors"
done | table adaptive-timeouts "follower's timeout" detection failover 'healthy leaders deposed per hour: '{crashes,'latency spikes'} \
    'availability with spikes' messages/s
awk '{ printf "| %d | %s %% | %.3g %% | %.3g %% | %d |\n", $1, $2, $3, 100 * $5 / $4, $4 }' "$work/promise" \
    | table phi-false-suspicions φ claimed "long-run rate with Akka's rule" measured heartbeats
rounded() { calc "$(figure "$1" "$2")" "${3:-%.0f}"; }
tell dynatune_saved "$(saved "$dynatune" 2)"
tell dynatune_downtime_saved "$(saved "$dynatune" 3)"
tell dynatune_downtime_error "$(awk -v a="$(figure "$dynatune" 3)" -v b="$(figure "$etcd" 3)" -v c="$(figure "$dynatune" 9)" \
    -v d="$(figure "$etcd" 9)" 'BEGIN { printf "%.0f", 100 * a / b * sqrt((c / a) ^ 2 + (d / b) ^ 2) }')"
tell dynatune_splits "$(rounded "$dynatune" 10)"
tell etcd_splits "$(rounded "$etcd" 10)"
check ADAPT "300 to 600 ms: healthy leaders deposed, crashing and wobbling" 0 exact \
    "$(calc "$(figure "300 to 600 ms" 4) + $(figure "300 to 600 ms" 5)")"
check ADAPT "pre-vote and check-quorum: healthy leaders deposed, both" 0 exact \
    "$(calc "$(figure "Dynatune, s = 2, pre-vote" 5) + $(figure "φ of 8, pre-vote" 5)")"
