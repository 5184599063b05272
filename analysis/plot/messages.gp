# messages: messages per election by cluster size.
#   $points    series, nodes, estimate, low, high, runs; one index for each of the `series`
#   smallest and largest: sizes; least: where the guides begin
guide(n, power) = least * (1.0 * n / smallest) ** power
plot sample [smallest:largest] '+' using 1:(guide($1, 1)) with lines linecolor rgb '#aaaaaa' linewidth 3, \
     [smallest:largest] '+' using 1:(guide($1, 2)) with lines linecolor rgb '#aaaaaa' linewidth 3 dashtype (3,2), \
     for [i = 1:series] $points index i - 1 using 2:3:4:5 with yerrorbars \
         linetype look[i] linewidth 0.8 dashtype solid pointtype -1, \
     for [i = 1:series] $points index i - 1 using 2:3 with lines linetype look[i], \
     for [i = 1:series] $points index i - 1 using 2:3 with points \
         linetype look[i] linewidth 1.2 dashtype solid
