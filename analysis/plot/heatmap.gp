# heatmap: a metric over two varied parameters. The shades darken evenly, also in grey.
#   $figures column, row, value (NaN: none), its text, its marks, what is unsafe, 1: no leader ever
#   written: the texts have room
#   least and most of the values; logarithmic; less_is_better
set palette defined (0 '#eef4fa', 0.5 '#6aa5d2', 1 '#08306b')
if (less_is_better) { set palette positive } else { set palette negative }
unset logscale cb
set cbrange [least:most]
if (logarithmic) { set logscale cb }
set cbtics scale 0.3 offset -0.7, 0
set colorbox vertical user origin graph 1.03, 0 size screen em, graph 1 noborder
if (written || has_letters) { unset colorbox }
unset grid
unset border
set style fill solid 1 noborder
# A terminal has no shades, and the signs of its boxes would read as marks.
cell(x) = has_letters ? NaN : x
if (has_letters) { unset xtics; unset ytics }
place(v) = logarithmic ? log(1.0 * v / least) / log(1.0 * most / least) : (v - least) / (1.0 * most - least)
ink(v) = (less_is_better ? place(v) : 1 - place(v)) > 0.62 ? 0xffffff : 0x000000
unsafe(row) = strcol(6) ne ""
led(row) = $7 == 0
text(row) = strcol(written || has_letters ? 4 : 5) . (has_letters && unsafe(row) ? " unsafe" : "")
plot $figures using (cell($1)):2:($1 - 0.485):($1 + 0.485):($2 - 0.475):($2 + 0.475):3 \
         with boxxyerror fillcolor palette, \
     $figures using (led(0) && !unsafe(0) ? NaN : cell($1)):2:($1 - 0.485):($1 + 0.485):($2 - 0.475):($2 + 0.475): \
         (led(0) ? split_rgb : outage_rgb) with boxxyerror fillcolor rgb variable, \
     $figures using 1:2:(text(0)):(unsafe(0) ? 0xffffff : valid(3) ? ink($3) : 0x000000) \
         with labels textcolor rgb variable
