# storm, for many variants: the election rounds over time, as bars in a row for each run.
#   $bins      row, time, won elections, spurious ones, run, label, failed rounds, in a storm; one index a row
#   $storms    begin, end; one index a row
#   $faults    begin, end; one index a row
#   rows; bin: the width of a bar; most: the highest bar
set style fill solid 1 noborder
unset grid
full = GPVAL_TERM eq "dumb" ? 0.5 : 0.76
level(row, count) = row + 0.42 - full * count / most
half = bin * 0.6
height(c) = c == 2 ? $3 + $7 : column(c)
# A terminal cannot shade, so it gets the faults as a part of the base line.
if (GPVAL_TERM eq "dumb") {
    plot for [i = 1:rows] $faults index i - 1 using 1:(i):1:2:(level(i, 0)):(level(i, 0)) with boxxyerror linetype 4, \
         for [i = 1:rows] for [c = 2:4] $bins index i - 1 \
             using 2:(height(c) > 0 ? level(i, 0) : NaN):($2 - bin / 4):($2 + bin / 4):(level(i, 0)):(level(i, height(c))) \
             with boxxyerror linetype (c == 2 ? 5 : c - 2), \
         for [i = 1:rows] $storms index i - 1 using 1:(i):1:2:(i - 0.3):(i - 0.3) with boxxyerror linetype 7
} else {
    plot for [i = 1:rows] $faults index i - 1 using 1:(i):1:2:(level(i, 0)):(i - 0.42) \
             with boxxyerror linecolor rgb shade, \
         for [i = 1:rows] $storms index i - 1 using 1:(i):1:2:(i - 0.34):(i - 0.46) \
             with boxxyerror linecolor rgb vermillion, \
         for [i = 1:rows] $bins index i - 1 using 2:(level(i, 0)) with lines linecolor rgb '#cccccc' linewidth 0.6 dashtype solid, \
         for [i = 1:rows] for [c = 2:4] $bins index i - 1 \
             using 2:(height(c) > 0 ? level(i, 0) : NaN):($2 - half):($2 + half):(level(i, 0)):(level(i, height(c))) \
             with boxxyerror linecolor rgb (c == 2 ? black : c == 3 ? sky : dark_red)
}
