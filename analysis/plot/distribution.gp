# downtime, election-time: a cumulative distribution for each series, or a row if `in_rows`.
#   $curves  series, time, share in percent; one index for each of the `series`
#   $marks   series, time, share: percentiles 50, 90, 99
#   $rows    row, p50, p90, shortest, longest
if (in_rows) {
    plot $rows using 2:1:4:5 with xerrorbars linetype 5 pointtype -1, \
         $rows using 3:1 with points linetype 2 linewidth 1.2 dashtype solid, \
         $rows using 2:1 with points linetype 1 pointsize 0.7 * dot
} else {
    plot for [i = 1:series] $curves index i - 1 using 2:3 with steps linetype look[i], \
         for [i = 1:series] $marks using ($1 == i ? $2 : NaN):3 with points \
             linetype look[i] linewidth 1.2 dashtype solid
}
