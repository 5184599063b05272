# storm: elections over time, for one run or in a row for each run.
#   $bins      row, time, elections in the bar, needless ones; one index for each of the `rows`
#   $faults    begin, end: shaded; one index a row
#   bin: the width of a bar; most: the highest bar
set style fill solid 1 noborder
set grid noxtics
if (rows > 1) { unset grid }
level(row, count) = rows > 1 ? row + 0.42 - 0.84 * count / most : count
half = bin * (rows > 1 ? 0.6 : 0.45)
plot for [i = 1:rows] $faults index i - 1 using 1:(level(i, 0)):1:2:(level(i, 0)):(level(i, 1.1 * most)) \
         with boxxyerror linecolor rgb shade, \
     for [i = 1:rows] $bins index i - 1 using 2:(level(i, 0)) with lines linecolor rgb '#cccccc' linewidth 0.6 dashtype solid, \
     for [i = 1:rows] for [c = 3:4] $bins index i - 1 \
         using 2:(column(c) > 0 ? level(i, 0) : NaN):($2 - half):($2 + half):(level(i, 0)):(level(i, column(c))) \
         with boxxyerror linecolor rgb (c == 3 ? sky : dark_red)
