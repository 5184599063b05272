# A plot over time. Places are shares of the panel, from its top left corner;
# at() turns them into times.
#   $boxes   left, right, top, bottom, colour; later ones cover earlier ones. A hatched box
#            also has one of the `patterns`.
#   $curves  x, y; an index for each of `curves`. The last one covers those that are equal.
set style fill solid 1 noborder
set border 1
unset grid
set y2range [1:0]
boxes = "$boxes using (at($1)):3:(at($1)):(at($2)):3:4:(valid(6) ? 0xFFFFFF : $5) axes x1y2 with boxxyerror linecolor rgb variable, NaN"
do for [p in patterns] {
    boxes = boxes . ", $boxes using (valid(6) && $6 == " . p . " ? at($1) : NaN):3:(at($1)):(at($2)):3:4:5 axes x1y2 with boxxyerror"
    boxes = boxes . " linecolor rgb variable linewidth 1 dashtype solid fillstyle transparent pattern " . p . " border"
}
lines = ", for [i = 1:curves - 1] $curves index i - 1 using (at($1)):2 axes x1y2 with lines linetype i dashtype solid"
lines = lines . ", $curves index curves - 1 using (at($1)):2 axes x1y2 with lines linecolor rgb grey linewidth 5 dashtype solid"
evaluate "plot " . boxes . (curves > 0 ? lines : "")
