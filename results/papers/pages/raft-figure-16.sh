literal=scenarios/papers/raft-figure-16-literal.yaml
gated="150-155 150-175 150-200 150-300 100-200 50-100 25-50 12-24"
seeds=20000

for range in $gated; do f16 "$range" $seeds; done
for range in 150-150:200 150-151:2000; do
    sweep open "$figure_16" --variant "${range%:*}" --seeds "1..${range#*:}"
    agreement open
    mv "$work/open.ms" "$work/f16-${range%:*}.ms"
    [ "${range%:*}" != 150-150 ] || left_open=$(sql open "SELECT count(*) FROM metric WHERE name = 'agreement_time' AND value IS NULL")
done
check F16-max "150-200: 99.9 % are at most" 525 75 "$(calc "$(quantile "$work/f16-150-200.ms" 0.999)" %.0f)" ms
check F16-150 "150-150: mean of those decided" "$(published 150-150 mean)" report "$(calc "$(mean "$work/f16-150-150.ms")" %.0f)" ms
check F16-151 "150-151: mean of those decided" "$(published 150-151 mean)" report "$(calc "$(mean "$work/f16-150-151.ms")" %.0f)" ms

for range in $gated disk; do
    sweep literal "$literal" --variant "$range" --seeds 1..1000
    agreement literal
    mv "$work/literal.ms" "$work/literal-$range.ms"
done
# With a constant latency nothing sets the timers apart but their draws: how many of 200 are over at the end of the run?
for range in 150-150 150-151; do
    sweep literal "$literal" --variant "$range" --seeds 1..200
    agreement literal
    mv "$work/literal.ms" "$work/literal-$range.ms"
    check F16-same "constant 15 ms, $range: decided of 200" "" report "$(wc -l <"$work/literal-$range.ms")"
done
forget open literal
served=$(wc -l <"$work/literal-disk.ms")

# The largest distance between our distribution and the published one, where quantiles of it are known; with RUNS, those without a
# figure last longer than all.
gap() { # RANGE FILE [RUNS]
    local column known=""
    for column in p5:.05 p10:.10 p25:.25 p50:.50 p75:.75 p90:.90 p95:.95 p99:.99; do
        known+=" $(published "$1" "${column%:*}") ${column#*:}"
    done
    awk -v known="$known" -v runs="${3:-0}" '
        BEGIN { count = split(known, k, " ") }
        { for (i = 1; i < count; i += 2) below[i] += $1 <= k[i] + 0 }
        END {
            if (!runs) runs = NR
            for (i = 1; i < count; i += 2) {
                gap = below[i] / runs - k[i + 1]
                if (gap < 0) gap = -gap
                if (gap > largest) largest = gap
            }
            printf "%.3f\n", largest
        }' "$2"
}

check F16-literal "constant 15 ms: least of its eight gaps, twice what a curve of 1000 is known to" 0.086 least \
    "$(for range in $gated; do gap "$range" "$work/literal-$range.ms"; done | sort -n | head -1)"
check F16-disk "14.5 ms on the disk, 12-24: clusters of 1000 that replace their leader" "" report "$served"

# A step is a term whose vote was split: by 225 ms the first term is over and the second has not begun. The published
# quantiles on both sides of that hold the height of the first step between them.
for range in 150-155:25:50 150-175:75:90 150-200:90:95; do
    IFS=: read -r range low high <<<"$range"
    height=$(calc "100 * $(share_below "$work/f16-$range.ms" 225)" %.1f)
    check F16-step "$range: height of the first step, at least" "$low" least "$height" "%"
    check F16-step "$range: height of the first step, at most" "$high" most "$height" "%"
done

# How much hangs on latency and disk, which the paper does not give apart: latency, disk, range, mean, median, gap of the
# distributions, and elections of 1000 with a figure.
latencies="uniform(0ms,3ms) uniform(1ms,5ms) uniform(2ms,4ms) uniform(2ms,8ms)"
disks="0ms 1ms 15ms"
: >"$work/sensitivity"
for latency in $latencies; do
    for disk in $disks; do
        for range in $gated; do
            sweep other "$figure_16" --variant "$range" --set "network.latency=$latency" --set "disk.sync=$disk" --seeds 1..1000
            agreement other
            decided=$(wc -l <"$work/other.ms")
            figures="- -"
            [ "$decided" = 0 ] || figures="$(mean "$work/other.ms") $(quantile "$work/other.ms" 0.5)"
            echo "$latency $disk $range $figures $(gap "$range" "$work/other.ms" 1000) $decided" >>"$work/sensitivity"
        done
    done
done
forget other
# Of each latency and disk the largest gap, of all ranges but 150-155, where most hangs on how far apart the timers start.
awk '$3 != "150-155" { key = $1 " " $2; if (!(key in worst) || $6 > worst[key]) { worst[key] = $6; at[key] = $3 } }
    END { for (key in worst) print key, worst[key], at[key] }' "$work/sensitivity" | sort >"$work/worst"
best() { # DISK FIELD : of the latencies with that disk the one whose largest gap is least
    awk -v disk="$1" -v field="$2" '$2 == disk && (best == "" || $3 < best) { best = $3; found = $field } END { print found }' "$work/worst"
}
check F16-disk "15 ms of disk: largest gap with the best of four latencies, twice what a curve of 1000 is known to" 0.086 least "$(best 15ms 3)"
none=$(best 0ms 3) small=$(best 1ms 3)
# Two curves of 1000, ours and the published one, are known to 1.36 * sqrt(2 / 1000) = 0.061.
if awk "BEGIN { exit !($small <= $none + 0.061) }"; then
    small_disk="cannot be told from none"
else
    small_disk="fits worse than none"
fi
changes() { # RANGE : by how much the mean is greater with the worst of these latencies than with the best, without a disk
    awk -v range="$1" '$2 == "0ms" && $3 == range { if (!low || $4 < low) low = $4; if ($4 > high) high = $4 }
        END { printf "%.1f", high / low }' "$work/sensitivity"
}
above=$(for range in $gated; do echo "$range $(gap "$range" "$work/f16-$range.ms")"; done | awk '$1 != "150-155" && $2 > 0.043 {
    text = text (text == "" ? "" : ", ") $1 " (" $2 ")" } END { print text == "" ? "none" : text }')

for range in 150-150 150-151 $gated; do
    cdf "$work/f16-$range.ms" >"$work/ours-$range"
    [ ! -s "$work/literal-$range.ms" ] || cdf "$work/literal-$range.ms" >"$work/literal-$range"
    for column in min:.05 p5:5 p10:10 p25:25 p50:50 p75:75 p90:90 p95:95 p99:99 max:99.95; do
        echo "$(published "$range" "${column%:*}") ${column#*:}"
    done >"$work/paper-$range"
done

panel() { # NAME SUBTITLE KIND XRANGE LOG RANGE…
    local name=$1 subtitle=$2 kind=$3 xrange=$4 log=$5 range plots="" i
    shift 5
    for range in "$@"; do
        case $range in # a range has one colour in all panels
            150-155) i=1 ;; 150-175) i=2 ;; 150-200) i=3 ;; 150-300) i=4 ;; 100-200) i=5 ;; 50-100) i=6 ;;
            150-150 | 25-50) i=7 ;; 150-151 | 12-24) i=8 ;;
        esac
        plots+="work.'/$kind-$range' using 1:2 with lines linetype $i dashtype 1 title '$range ms', "
        plots+="work.'/paper-$range' using 1:2 with points linetype $i pointtype 7 pointsize 0.7 notitle, "
    done
    picture "$name" 830 520 "Time to replace a crashed leader: five servers, Raft" "$subtitle" <<GP
$log
set xrange [$xrange]
set yrange [0:101]
set ytics 25 format "%g %%"
set xlabel "from the crash until the others heard the new leader (ms)"
set ylabel "share of elections"
set key below left Left reverse maxcols 3
plot $plots NaN with points linecolor rgb black pointtype 7 pointsize 0.7 title 'as published (dots)'
GP
}
log_axis="set logscale x; set xtics (80, 100, 150, 200, 300, 500, 1000, 2000, 5000, 10000, 30000, 100000)"
panel raft-figure-16-randomness "figure 16, upper panel: more randomness. Lines: Conclave, latency 1–5 ms; dots: the paper" \
    ours 80:100000 "$log_axis" 150-150 150-151 150-155 150-175 150-200 150-300
panel raft-figure-16-scale "figure 16, lower panel: shorter timeouts. Lines: Conclave, latency 1–5 ms; dots: the paper" \
    ours 0:400 "" 12-24 25-50 50-100 100-200 150-300
panel raft-figure-16-literal "a constant 15 ms broadcast time is another cluster. Lines: Conclave so; dots: the paper" \
    literal 10:5000 "set logscale x; set xtics (10, 20, 30, 50, 100, 200, 500, 1000, 2000, 5000)" \
    12-24 25-50 50-100 100-200 150-155 150-300

farthest_mean=$(for range in $gated; do
    [ "$range" = 150-155 ] || calc "100 * ($(mean "$work/f16-$range.ms") / $(published "$range" mean) - 1)" '%.1f\n'
done | tr -d - | sort -n | tail -1)
tell f16_mean "$(calc "$(mean "$work/f16-150-300.ms")" %.0f)"
tell f16_farthest_mean "$farthest_mean"
tell f16_short_155 "$(calc "100 * (1 - $(mean "$work/f16-150-155.ms") / $(published 150-155 mean))" %.0f)"
tell f16_above "$above"
tell f16_small_disk "$small_disk"
tell f16_changes_155 "$(changes 150-155)"
tell f16_left_open "$left_open"
for range in 150-150 150-151 $gated; do
    file=$work/f16-$range.ms other=$work/literal-$range.ms
    printf '| %s' "$range"
    for column in mean:mean p50:0.5 p95:0.95; do
        printf ' | %s' "$(published "$range" "${column%:*}")"
        for which in "$file" "$other"; do
            if [ ! -s "$which" ]; then
                printf ' | no election ended'
            elif [ "$column" = mean:mean ]; then
                printf ' | %s' "$(calc "$(mean "$which")" %.4g)"
            else
                printf ' | %s' "$(calc "$(quantile "$which" "${column#*:}")" %.4g)"
            fi
        done
    done
    printf ' | %s' "$(gap "$range" "$file")"
    case $range in 150-150 | 150-151) runs=200 ;; *) runs=0 ;; esac
    printf ' | %s |\n' "$(gap "$range" "$other" $runs)"
done | table raft-figure-16 'timeouts (ms)' {'mean (ms)','median (ms)','p95 (ms)'}': '{paper,ours,literal} \
    'largest gap of the CDFs: '{ours,literal}
