# storm: the election rounds of one run so far. The steeper the curve, the more rounds.
#   $sums      time, all rounds, won elections, spurious elections
#   $bins      as in storm-rows.gp
#   $storms    begin, end
#   $faults    begin, end
#   top: the end of the y axis; first_sum, last_sum: the columns of $sums to draw
set style fill solid 1 noborder
set grid noxtics
array curve[4] = [0, 5, 1, 2]
# Faults and storms have a strip each, so that neither hides the other. A terminal cannot shade.
if (GPVAL_TERM eq "dumb") {
    plot $faults using 1:(0):1:2:(0.9 * top):(0.9 * top) with boxxyerror linetype 4, \
         $bins using 2:($8 == 1 ? top : NaN) with linespoints linetype 7 pointtype "=", \
         for [c = last_sum:first_sum:-1] $sums using 1:c with lines linetype curve[c]
} else {
    plot $storms using 1:(0):1:2:(0):(top) with boxxyerror linecolor rgb storm_shade, \
         $storms using 1:(0):1:2:(0.96 * top):(top) with boxxyerror linecolor rgb vermillion, \
         $faults using 1:(0):1:2:(-0.07 * top):(-0.02 * top) with boxxyerror linecolor rgb grey, \
         for [c = first_sum:last_sum] $sums using 1:c with lines linetype curve[c] linewidth 1.8
}
