# survive: the worst outcome for each kind of failure and each variant.
#   $cells   column, row, text, remark, outcome (0 unaffected, 1 recovers, 2 two leaders or unsafe, 3 down, 4 no such case)
array fill[5] = [0x90000000 + available_rgb, available_rgb, split_rgb, outage_rgb, fault_rgb]
ink(outcome) = outcome == 2 ? split_text_rgb : available_text_rgb
unset grid
unset border
set style fill solid 1 noborder
plot $cells using 1:2:(0.48):(0.46):(fill[int($5) + 1]) with boxxyerror fillcolor rgb variable, \
     $cells using 1:2:3:(ink($5)) with labels font ",9" textcolor rgb variable, \
     $cells using 1:($2 + 0.28):4:(ink($5)) with labels font ",8" textcolor rgb variable
