# leadership, from logs: who led when.
#   $bars  row, begin, end; duration
set style fill solid 1 border linecolor rgb '#ffffff'
set grid noxtics
seen(begin, end) = end - begin < duration / 200.0 ? begin + duration / 200.0 : end
plot $bars using 2:1:2:(seen($2, $3)):($1 - 0.32):($1 + 0.32) with boxxyerror fillcolor rgb blue linewidth 0.5
