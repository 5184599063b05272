# The values of each variant in a row.
#   $marks   shape (1 box, 2 pooled value), left, right, row, height above and below, colour
only(shape) = $1 == shape ? $2 : NaN
unset grid
if (GPVAL_TERM ne "dumb") set grid xtics linetype 1 linecolor rgb '#e6e6e6' linewidth 0.6
set border 1
if (GPVAL_TERM eq "dumb") {
    plot $marks using (only(1)):4:2:3:($4 - $5):($4 + $6) with boxxyerror linetype 1, \
         $marks using (only(2)):4 with points pointtype "|"
} else {
    plot $marks using (only(1)):4:2:3:($4 - $5):($4 + $6):7 with boxxyerror linetype 1 linewidth 1 \
             linecolor rgb variable fillstyle solid 0.45 border, \
         $marks using (only(2)):($4 - $5):(0):($5 + $6) with vectors nohead linetype 1 linecolor rgb black linewidth 1.2
}
