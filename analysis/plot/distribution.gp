# A cumulative distribution, or its tail, for each series.
#   $curves  value, share in percent; one index for each of the `series`
#   $marks   series, value, share: percentiles 50, 90, 99
plot for [i = 1:series] $curves index i - 1 using 1:2 with lines linetype look[i], \
     for [i = 1:series] $marks using ($1 == i ? $2 : NaN):3 with points \
         linetype look[i] linewidth 1.2 dashtype solid
