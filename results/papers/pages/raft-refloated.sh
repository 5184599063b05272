ranges="12-24 25-50 50-100 100-200 150-151 150-155 150-175 150-200 150-300"
variants="Original Fixed Expo Combo"

refloated_order 5000
for variant in $variants; do cdf "$work/refloated-$variant.ms" >"$work/cdf-$variant"; done
check REFLOATED "p95 Original, contested set-up" 1330 report "$(calc "$(quantile "$work/refloated-Original.ms" 0.95)" %.0f)" ms
check REFLOATED "p95 Fixed, contested set-up" 281 report "$(calc "$(quantile "$work/refloated-Fixed.ms" 0.95)" %.0f)" ms

# All nine ranges, in both set-ups. That of the code has no crash, and takes off a draw from (0, half the least timeout).
: >"$work/ranges"
index=0
for range in $ranges; do
    index=$((index + 1))
    least=${range%-*}
    case $range in 150-151 | 150-155) duration=40s ;; *) duration=8s ;; esac
    sweep ranges "$refloated" --set "raft.election_timeout=${least}ms..${range#*-}ms" \
        --set "raft.heartbeat_interval=$((least * 500))us" --set duration=$duration --seeds 1..1000
    for variant in $variants; do
        sql ranges "SELECT value * 1e3 FROM metric JOIN run ON run_id = id WHERE name = 'agreement_time'
            AND variant = '$variant' AND value NOT NULL ORDER BY 1" >"$work/crash"
        sql ranges "SELECT decided_ns / 1e6 - seed * 618034 % 1000000 / 1e6 * $least / 2 FROM election JOIN run
            ON run_id = id WHERE number = 1 AND variant = 'code $variant' AND decided_ns NOT NULL ORDER BY 1" >"$work/code"
        [ "$range" != 150-300 ] || cp "$work/code" "$work/wide-$variant"
        printf '%d %s %s' $index "$range" "$variant" >>"$work/ranges"
        for file in crash code; do
            printf ' %s %s %d' "$(quantile "$work/$file" 0.5)" "$(quantile "$work/$file" 0.95)" "$(wc -l <"$work/$file")" \
                >>"$work/ranges"
        done
        echo >>"$work/ranges"
    done
done
forget ranges

picture raft-refloated-distribution 830 500 "Raft Refloated: what should a candidate wait for?" \
    "five servers, follower timeouts 150–155 ms, leader crashes; 5000 elections each" <<'GP'
set logscale x
set xrange [80:5000]
set xtics (80, 100, 150, 200, 300, 500, 1000, 2000, 5000)
set yrange [0:101]
set ytics ("0 %%" 0, "25 %%" 25, "50 %%" 50, "75 %%" 75, "95 %%" 95)
set xlabel "from the crash until the others heard the new leader (ms)"
set ylabel "share of elections"
set key below maxcols 2
names = "Original Fixed Expo Combo"
$paper << END
1330 95 1
281 95 2
END
plot for [i = 1:4] work.'/cdf-'.word(names, i) using 1:2 with lines linetype i linewidth (i == 2 ? 5 : 2) \
         title word(names, i), \
     $paper using 1:2:3 with points linecolor variable pointtype 6 pointsize 1.6 linewidth 2 notitle, \
     NaN with points linecolor rgb black pointtype 6 pointsize 1.4 linewidth 2 title "published p95: Original, Fixed"
GP

picture raft-refloated-ranges 830 500 "Raft Refloated, over the follower timeouts of Raft's figure 16" \
    "from the crash until the others heard the new leader: bars from median to 95th percentile, 1000 elections each" <<'GP'
set logscale y
set xrange [0.5:9.5]
set yrange [20:8000]
set ytics (20, 50, 100, 200, 500, 1000, 2000, 5000)
set xtics () scale 0
ranges = "12–24 25–50 50–100 100–200 150–151 150–155 150–175 150–200 150–300"
do for [i = 1:9] { set xtics add (word(ranges, i) i) }
set grid noxtics
set xlabel "follower timeouts (ms)"
set ylabel "time to a leader (ms)"
names = "Original Fixed Expo Combo"
set key below maxcols 4
plot for [v = 1:4] work.'/ranges' using (strcol(3) eq word(names, v) ? $1 + (v - 2.5) * 0.17 : NaN):4:4:5 with yerrorbars \
         linetype v dashtype 1 linewidth 5 pointtype 7 pointsize 0.7 title word(names, v)
GP

at() { awk -v range="$1" -v variant="$2" -v field="$3" '$2 == range && $3 == variant { print $field }' "$work/ranges"; }
original=$(quantile "$work/refloated-Original.ms" 0.95) fixed=$(quantile "$work/refloated-Fixed.ms" 0.95)
tell factor "$(calc "$original / $fixed" %.1f)"
tell original "$(calc "100 * (1 - $original / 1330)" %.0f)"
tell fixed "$(calc "100 * (1 - $fixed / 281)" %.0f)"
# What the page claims of the wide ranges: a candidate's timeout makes no difference where a second round is rare. Two
# shares of 1000: four standard errors.
check REF-wide "150-300, code: share of Fixed within the p95 of Original" 0.95 "$(calc "4 * sqrt(2 * .95 * .05 / 1000)" %.2g)" \
    "$(calc "$(share_below "$work/wide-Fixed" "$(at 150-300 Original 8)")" %.4f)"
