splits=scenarios/papers/ongaro-split-votes.yaml
times=scenarios/papers/ongaro-election-time.yaml
wan=scenarios/papers/ongaro-wan.yaml

# Pr(D_{c,s} <= l) with c = s - floor(n/2) + 1, the dissertation's closed formula, as awk functions.
formula='
function choose(n, k,   r, i) { r = 1; for (i = 1; i <= k; i++) r = r * (n - k + i) / i; return r }
function share_split(n, s, l,   c, k, p) {
    c = s - int(n / 2) + 1
    for (k = c - 1; k <= s; k++) p += choose(s, k) * l ^ k * (1 - l) ^ (s - k)
    return p
}'
split_formula() { awk "$formula BEGIN { printf \"%.5f\", share_split($1, $2, $3) }"; }

# ---- The earliest timeout, and split votes with constant latency ---------------------------------------

first_round="FROM run LEFT JOIN election ON run_id = id AND number = 1"
# split_by_latency NAME : of its variants whose latency is drawn: least and greatest in ranges, elections, split ones.
split_by_latency() {
    sql "$1" "SELECT replace(replace(replace(substr(variant, instr(variant, '(') + 1), 'ms', ''), ')', ''), ',', ' '),
            count(*), sum(NOT (rounds = 1 AND election.outcome = 'won'))
        $first_round GROUP BY variant" | awk '{ print $1 / 100, $2 / 100, $3, $4 }'
}
latencies=5ms,10ms,20ms,30ms,40ms,50ms
sweep splits "$splits" --vary "network.latency=$latencies" --seeds 1..2000
sql splits "SELECT substr(variant, 1, 1), substr(variant, 1, 1) - substr(variant, 3, 1),
        replace(substr(variant, 22), 'ms', '') / 100.0,
        count(*), sum(NOT (rounds = 1 AND election.outcome = 'won'))
    $first_round GROUP BY variant ORDER BY 1, 2 DESC, 3" >"$work/splits"
forget splits
# One variant for each s: servers draw the same timeouts in all of them, so that more variants would be no more draws.
for variant in 3-1 3-0 5-1 5-0 7-1 7-0 9-1 9-0; do
    sweep earliest "$splits" --variant $variant --seeds 1..10000
    s=$((${variant%-*} - ${variant#*-}))
    sql earliest "SELECT (started_ns - 100e6) / 100e6 $first_round ORDER BY 1" >"$work/earliest-$s"
    cdf "$work/earliest-$s" 200 >"$work/earliest-cdf-$s"
done
forget earliest

# A mean of N uniform minima has standard deviation sqrt(s / (s + 2)) / (s + 1) / sqrt(N).
for s in 2 3 4 5 6 7 8 9; do
    n=$(wc -l <"$work/earliest-$s")
    check MIN-s "earliest of $s timeouts, mean" "$(calc "1 / ($s + 1)" %.5f)" \
        "$(calc "4 * sqrt($s / ($s + 2)) / ($s + 1) / sqrt($n)" %.2g)" "$(calc "$(mean "$work/earliest-$s")" %.5f)" ranges
    check MIN-s "earliest of $s timeouts: farthest from 1 - (1 - t)^$s" "$(farthest "$n")" most \
        "$(distance "$work/earliest-$s" "1 - (1 - x) ^ $s")"
done
n=$(wc -l <"$work/earliest-4")
check MIN-s "earliest of 4 timeouts within a quarter" .6836 "$(calc "4 * sqrt(.6836 * .3164 / $n)" %.2g)" \
    "$(calc "$(share_below "$work/earliest-4" 0.25)" %.4f)"

# All cells at once in which five are expected: how many standard errors the farthest is off. Of 84, none is beyond 4 in
# 199 of 200 sweeps.
awk "$formula"' { p = share_split($1, $2, $3); if ($4 * p < 5) next; z = ($5 / $4 - p) / sqrt(p * (1 - p) / $4); if (z < 0) z = -z
    if (z > worst) worst = z; n++ } END { print n, worst }' "$work/splits" >"$work/worst"
read -r cells worst <"$work/worst"
check SPLIT "split votes in $cells combinations of n, s and l: standard errors off, worst" 4 most "$(calc "$worst" %.2f)"

sweep printed "$splits" --variant 5-1 --vary network.latency=1ms,10ms,20ms --seeds 1..20000
while read -r latency printed; do
    p=$(split_formula 5 4 "$(calc "$latency / 100")")
    measured=$(sql printed "SELECT avg(NOT (rounds = 1 AND election.outcome = 'won')) $first_round
        WHERE variant LIKE '%=${latency}ms'")
    check SPLIT-5 "n = 5, s = 4, l = $(calc "$latency / 100"), printed as $printed %" "$(calc "100 * $p" %.3f)" \
        "$(calc "400 * sqrt($p * (1 - $p) / 20000)" %.2g)" "$(calc "100 * $measured" %.3f)" "%"
done <<'END'
1 0.06
10 5.2
20 18.1
END
forget printed

# What section 9.2 reads off its graphs, in round numbers; half of the last place, and four standard errors.
while read -r n down l read half; do
    measured=$(awk -v n="$n" -v s=$((n - down)) -v l="$l" '$1 == n && $2 == s && $3 + 0 == l { print 100 * $5 / $4 }' "$work/splits")
    check SPLIT-read "n = $n, $down down, l = $l, read off as about $read %" "$read" \
        "$(calc "$half + 400 * sqrt($read / 100 * (1 - $read / 100) / 2000)" %.2g)" "$(calc "$measured" %.1f)" "%"
done <<'END'
5 2 0.2 50 2.5
9 2 0.2 15 2.5
9 4 0.2 70 5
9 3 0.2 35 2.5
7 1 0.2 10 2.5
9 4 0.1 40 2.5
END

# Latency drawn for each message from .1 to .2. The dissertation reads about 16 % and nearly 40 % off contour lines of 1 %:
# half of one, and four standard errors of ours.
for variant in 3-1 5-0 5-1 5-2 7-3 9-4; do
    sweep even "$splits" --variant $variant --set 'network.latency=uniform(10ms,20ms)' --seeds 1..20000
    sql even "SELECT 100 * avg(NOT (rounds = 1 AND election.outcome = 'won')) $first_round" >"$work/even-$variant"
done
forget even
for variant in 5-1:16 5-2:39; do
    share=${variant#*:}
    check SPLIT-var "latency U[.1, .2], n = 5, ${variant:2:1} down: split votes" "$share" \
        "$(calc "0.5 + 4 * sqrt($share * (100 - $share) / 20000)" %.2g)" "$(calc "$(cat "$work/even-${variant%:*}")" %.2f)" "%"
done
# "In clusters with only a bare majority of servers available ... the fixed latency model using the average", and "a five-
# server cluster with no failures ... a similar split vote rate as a fixed latency of about 0.2".
while read -r variant s l; do
    p=$(split_formula "${variant%-*}" "$s" "$l")
    check SPLIT-mean "U[.1, .2], n = ${variant%-*}, ${variant#*-} down: as with a constant l = $l" "$(calc "100 * $p" %.2f)" \
        "$(calc "400 * sqrt($p * (1 - $p) / 20000)" %.2g)" "$(calc "$(cat "$work/even-$variant")" %.2f)" "%"
done <<'END'
3-1 2 .15
5-2 3 .15
7-3 4 .15
9-4 5 .15
5-0 5 .2
END
# Figure 9.6, every cluster of it: n, s, least and greatest latency, elections, split ones
drawn=$(awk 'BEGIN { for (a = 0; a <= 25; a += 5) for (r = 5; r <= 25; r += 5) { printf "%suniform(%dms,%dms)", sep, a, a + r; sep = "," } }')
for variant in 3-0 3-1 5-0 5-1 5-2 7-0 7-1 7-2 7-3 9-0 9-1 9-2 9-3 9-4; do
    sweep variable "$splits" --variant $variant --vary "network.latency=$drawn" --seeds 1..1000
    split_by_latency variable | awk -v n=${variant%-*} -v s=$((${variant%-*} - ${variant#*-})) '{ print n, s, $0 }'
done >"$work/variable"
# Where its contour lines run, each point by itself: the worst of all in standard errors, theirs of 10 000 terms and ours.
for variant in $(awk -F, '/^[0-9]/ { print $1 "-" $2 }' "$papers/ongaro-variable.csv" | sort -u); do
    points=$(awk -F, -v variant=$variant '$1 "-" $2 == variant && $4 > 0 {
        printf "%suniform(%gms,%gms)", sep, 100 * $5, 100 * ($5 + $4); sep = "," }' "$papers/ongaro-variable.csv")
    sweep variable "$splits" --variant "$variant" --vary "network.latency=$points" --seeds 1..4000
    split_by_latency variable | awk -v variant="$variant" '{ printf "%s %.4f %.2f %d %d\n", variant, $1, $2 - $1, $3, $4 }'
done >"$work/lines"
forget variable
awk 'FNR == NR { split($0, f, ","); split_rate[sprintf("%s-%s %.4f %.2f", f[1], f[2], f[5], f[4])] = f[3] / 100; next }
    { p = split_rate[$1 " " $2 " " $3]; print $1, $2, $3, p, $5 / $4, ($5 / $4 - p) / sqrt(p * (1 - p) * (1 / $4 + 1 / 10000)) }' \
    "$papers/ongaro-variable.csv" "$work/lines" >"$work/lines-compared"
check SPLIT-lines "figure 9.6: $(wc -l <"$work/lines-compared") points on its contour lines: standard errors off, worst" 4 most \
    "$(awk '{ z = $6 < 0 ? -$6 : $6; if (z > worst) worst = z } END { printf "%.2f", worst }' "$work/lines-compared")"
# "can be bounded with our fixed latency model using the maximum ... true for about 78 % of the data points shown".
bounded=$(awk "$formula"'{ of++; n += $6 / $5 <= share_split($1, $2, $4) } END { printf "%.0f", 100 * n / of }' "$work/variable")
check SPLIT-max "figure 9.6: its points that the formula of the greatest latency bounds, ours in steps of .05" 78 report "$bounded" "%"

# ---- How long an election takes ------------------------------------------------------------------------

sweep times "$times" --vary network.latency=2ms,5ms,10ms,15ms,20ms,30ms,40ms,50ms --seeds 1..2000
# n, s, l, elections, mean and its error in ranges, and how often the second term splits as well, where the first did;
# elections that the run cut off are counted apart
sql times "SELECT substr(variant, 1, 1), substr(variant, 3, 1), replace(substr(variant, 22), 'ms', '') / 100.0,
        count(d), avg(d), sqrt((avg(d * d) - avg(d) * avg(d)) / count(d)), sum(d IS NULL),
        1.0 * sum(r > 2) / max(sum(r > 1), 1), sum(r > 1)
    FROM (SELECT variant, (decided_ns - vacant_ns) / 100e6 AS d, rounds AS r FROM run JOIN election ON run_id = id
        WHERE trigger = 'crash' AND winner IS NOT previous_leader
        GROUP BY run.id HAVING number = min(number))
    GROUP BY variant ORDER BY 1, 2 DESC, 3" >"$work/times"
forget times
awk "$formula"' { p = share_split($1, $2, $3); e = (1 + 1 / ($2 + 1) + $3) / (1 - p) + $3 - 1 / 4
    print $1, $2, $3, $4, $5, $6, $7, e, p, $8, $9 }' "$work/times" >"$work/times-formula"

# Figure 9.7 draws the formula as it is printed: what was read from its curves, to half a per cent of what is read.
awk -F, "$formula"' /^[0-9]/ { l = 1 / $3; e = $3 * ((1 + 1 / ($2 + 1) + l) / (1 - share_split($1, $2, l)) + l - 1 / 4)
    gap = 100 * ($4 / e - 1); if (gap < 0) gap = -gap; if (gap > worst) worst = gap; n++ } END { printf "%d %.2f\n", n, worst }' \
    "$papers/ongaro-election-time.csv" >"$work/drawn"
read -r points gap <"$work/drawn"
check ELECTION-drawn "figure 9.7: $points points on its curves, farthest from the printed formula" 0.5 most "$gap" "%"
# Where the range is at least ten latencies: the formula, and one latency for the last heartbeat on its way, which
# the formula leaves out. Four standard errors.
while read -r n s l _ measured error _ expected _; do
    if awk "BEGIN { exit !($l <= 0.1) }"; then
        check ELECTION "n = $n, s = $s, l = $l: mean" "$(calc "$expected + $l" %.3f)" \
            "$(calc "4 * $error" %.2g)" "$(calc "$measured" %.3f)" ranges
    fi
done <"$work/times-formula"
cell() { awk -v n="$1" -v s="$2" -v l="$3" -v f="$4" '$1 == n && $2 == s && $3 == l { print '"$5"' }' "$work/times-formula"; }
tell within_tenth "$(awk '$3 <= 0.1 { d = 100 * (($8 + $3) / $5 - 1); if (d < 0) d = -d; if (d > worst) worst = d } END { printf "%.0f", worst }' "$work/times-formula")"
tell high_95_half "$(cell 9 5 0.5 0 'sprintf("%.1f", ($8 + $3) / $5)')"
# The reason given for it, as a gate: second terms split less often than first ones wherever l is 0.3 or more.
check ELECTION-2 "second terms that split, over the formula's share, largest for l of 0.3 and more" 1 most \
    "$(awk '$3 >= 0.3 { q = $10 / $9; if (q > worst) worst = q } END { printf "%.3f", worst }' "$work/times-formula")"

# ---- Over a wide-area network ----------------------------------------------------------------------------

for variant in same-0 same-1 same-2 different-0 different-1 different-2; do
    sweep wan "$wan" --variant $variant --seeds 1..10000
    sql wan "SELECT min(begin_ns) / 1e6 FROM leadership WHERE end_ns - begin_ns >= 16 * 150e6 OR end_reason = 'run_ended'
        GROUP BY run_id ORDER BY 1" >"$work/wan-$variant"
    cdf "$work/wan-$variant" >"$work/wan-cdf-$variant"
    awk '{ v[NR] = $1 } END { for (i = 1; i <= NR; i += (i < NR - 300 ? 50 : 1)) print v[i], (NR - i + 0.5) / NR }' \
        "$work/wan-$variant" >"$work/wan-tail-$variant"
done
forget wan
# wan_published LOGS DOWN WHAT : milliseconds at the curve's mark (mean), or where it reaches a share, if that was read.
wan_published() {
    awk -F, -v logs="$1" -v down="$2" -v what="$3" '$1 == logs && $2 == down && ($5 == what || $4 == what) { print $3; exit }' \
        "$papers/ongaro-wan.csv"
}
# Two samples of 10 000: four standard errors of the difference of the means; the largest distance that two such samples
# have once in a thousand times; and four standard errors of a share in the tail.
for logs in same different; do
    for down in 0 1 2; do
        file=$work/wan-$logs-$down
        check WAN-mean "$logs logs, $down down: mean" "$(wan_published $logs $down mean)" \
            "$(calc "4 * sqrt(2) * $(standard_error "$file")" %.2g)" "$(calc "$(mean "$file")" %.1f)" ms
        awk -F, -v logs=$logs -v down=$down '$1 == logs && $2 == down { print $3, $4 }' "$papers/ongaro-wan.csv" \
            | while read -r ms share; do echo "$share $(share_below "$file" "$ms")"; done \
            | awk '{ gap = $1 - $2; if (gap < 0) gap = -gap; if (gap > worst) worst = gap } END { print NR, worst }' \
                >"$work/wan-gap"
        read -r points gap <"$work/wan-gap"
        check WAN-curve "$logs logs, $down down: farthest of $points points from the published curve" "$(farthest 5000)" most \
            "$(calc "$gap" %.4f)"
        for share in 0.99 0.999; do
            ms=$(wan_published $logs $down $share)
            [ -z "$ms" ] || check WAN-tail "$logs logs, $down down: longer than the published $ms ms" "$(calc "1 - $share")" \
                "$(calc "4 * sqrt(2 * (1 - $share) / 10000)" %.2g)" "$(calc "1 - $(share_below "$file" "$ms")" %.4f)"
        done
    done
done
check WAN-text "same logs, 1 down: 99.9 %, text: within 1.5 s" 1500 most "$(calc "$(quantile "$work/wan-same-1" 0.999)" %.0f)" ms
check WAN-text "same logs, 2 down: 99.9 %, text: within 3 s" 3000 most "$(calc "$(quantile "$work/wan-same-2" 0.999)" %.0f)" ms
for down in 0 1 2; do
    more=$(calc "100 * ($(mean "$work/wan-different-$down") / $(mean "$work/wan-same-$down") - 1)" %.0f)
    theirs=$(calc "100 * ($(wan_published different $down mean) / $(wan_published same $down mean) - 1)" %.0f)
    check WAN-diff "$down down: what different logs add to the mean" "$theirs" report "$more" "%"
    tell more_$down "$more"
    tell their_more_$down "$theirs"
done
for logs in same different; do
    for down in 0 1 2; do
        file=$work/wan-$logs-$down
        calc "($(mean "$file") - $(wan_published $logs $down mean)) / (sqrt(2) * $(standard_error "$file"))" '%.2f\n'
    done
done >"$work/wan-errors"
tell errors "$(calc "$(tr -d - <"$work/wan-errors" | sort -n | tail -1)" %.1f)"

. "$papers/pages/ongaro-pictures.sh"

# ---- The results ---------------------------------------------------------------------------------------------

for logs in same different; do
    for down in 0 1 2; do
        file=$work/wan-$logs-$down p99=$(wan_published $logs $down 0.99) p999=$(wan_published $logs $down 0.999)
        case $logs-$down in
            same-1) said="mean about 475 ms, 99.9 % within 1.5 s" ;;
            same-2) said="mean about 650 ms, 99.9 % within 3 s" ;;
            different-*) said="very similar to the same logs" ;;
            *) said="–" ;;
        esac
        printf '| %s | %d | %s ms | %s ms | %s | %s ms | %s | %s ms | %s |\n' $logs $down "$(wan_published $logs $down mean)" \
            "$(calc "$(mean "$file")" %.1f)" "${p99:-–}${p99:+ ms}" "$(calc "$(quantile "$file" 0.99)" %.0f)" \
            "${p999:-–}${p999:+ ms}" "$(calc "$(quantile "$file" 0.999)" %.0f)" "$said"
    done
done | table ongaro-wan logs 'servers down' {mean,p99,p99.9}': '{published,ours} 'the text says'
