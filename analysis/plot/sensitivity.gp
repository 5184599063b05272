# sensitivity: a metric over one varied parameter.
#   $points    series, place, estimate, low, high, runs; one index for each of the `series`
#   joined: something lies between two values, so that a line may join them
plot for [i = 1:series] $points index i - 1 using 2:3:4:5 with yerrorbars \
         linetype look[i] linewidth 0.8 dashtype solid pointtype -1, \
     for [i = 1:series] $points index i - 1 using 2:(joined ? $3 : NaN) with lines linetype look[i], \
     for [i = 1:series] $points index i - 1 using 2:3 with points \
         linetype look[i] linewidth 1.2 dashtype solid
