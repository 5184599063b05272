# leadership: who led when in one run.
#   $bars         row, begin, end, term, part (0 acting, 1 paused, 2 beside another leader)
#   $stale_leaders  row, begin, end; one_writer: part 2 is no split brain
#   $nonvoters    row, begin, end, status
#   $regional     row, begin, end: leaders of regions
#   $faults       begin, end: shaded
#   $storms       begin, end
#   $violations   time, row
#   $stale        time, row: stale writes
#   rows, duration
set style fill solid 1 noborder
set grid noxtics
# All terms are light, so that a split brain stands out in grey, too.
array term_colour[3] = [0x5cc9a7, 0x56B4E9, 0xE6B040]
drawn(part) = one_writer && part == 2 ? 0 : part
fitting(text, begin, end) = across * (end - begin) / duration > 0.65 * strlen(text) + 0.2 ? text : ""
# A short split brain is drawn wide enough to be seen.
seen(begin, end) = end - begin < duration / 300.0 ? begin + duration / 300.0 : end
only(part, wanted, begin) = drawn(part) == wanted ? begin : NaN
plot $faults using 1:(1):1:2:(rows + 0.5):(0.5) with boxxyerror linecolor rgb shade, \
     $storms using 1:(1):1:(seen($1, $2)):(0.5):(0.5 + 0.03 * rows) with boxxyerror linecolor rgb vermillion, \
     $nonvoters using 2:1:2:3:($1 - 0.3):($1 + 0.3) with boxxyerror \
         fillcolor rgb '#f7f0d8' fillstyle solid 1 border linecolor rgb '#8a7a40' linewidth 1 dashtype solid, \
     $nonvoters using (0.5 * ($2 + $3)):1:(fitting(strcol(4), $2, $3)) with labels textcolor rgb '#555555', \
     $regional using 2:1:2:3:($1 + 0.2):($1 + 0.47) with boxxyerror linecolor rgb purple, \
     $bars using (only($5, 0, $2)):1:2:3:($1 - 0.34):($1 + 0.34):(term_colour[int($4) % 3 + 1]) \
         with boxxyerror linecolor rgb variable, \
     $bars using (only($5, 1, $2)):1:2:3:($1 - 0.1):($1 + 0.1) with boxxyerror linecolor rgb grey, \
     $bars using (only($5, 2, $2)):1:2:(seen($2, $3)):($1 - 0.4):($1 + 0.4) with boxxyerror linecolor rgb dark_red, \
     $bars using (0.5 * ($2 + $3)):1:($5 == 1 ? "" : fitting(sprintf("%d", $4), $2, $3)):(drawn($5) == 2 ? 0xffffff : 0) \
         with labels textcolor rgb variable, \
     $stale_leaders using 2:1:2:3:($1 - 0.34):($1 + 0.34) with boxxyerror \
         fillcolor rgb '#ffffff' fillstyle solid 1 border linecolor rgb '#444444' linewidth 1 dashtype solid, \
     $violations using 1:2 with points linetype 5 pointsize 1.3 * dot, \
     $stale using 1:($2 + 0.44) with points linetype 5 pointtype 9 pointsize 0.8 * dot
