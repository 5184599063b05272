# trade-off: two metrics, a point per variant.
#   $points   x, x low, x high, y, y low, y high, size; one index for each of the `series`
plot for [i = 1:series] $points index i - 1 using 1:4:2:3:5:6 with xyerrorbars \
         linetype look[i] linewidth 0.8 dashtype solid pointtype -1, \
     for [i = 1:series] $points index i - 1 using 1:4 with lines linetype look[i], \
     for [i = 1:series] $points index i - 1 using 1:4:($7 * dot) with points \
         linetype look[i] linewidth 1.2 dashtype solid pointsize variable
