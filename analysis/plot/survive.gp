# survive: the worst outcome for each kind of failure and each variant.
#   $cells   column, row, fate (0 unaffected, 1 recovers, 2 two leaders or unsafe, 3 down, 4 no such case), text, remark
array fill[5] = [0xe3f1fa, 0xa9d7f3, 0x5c1f47, 0xb84f00, 0xf4f4f4]
ink(fate) = fate == 2 || fate == 3 ? 0xffffff : 0x000000
unset grid
unset border
set style fill solid 1 noborder
plot $cells using 1:2:(0.48):(0.46):(fill[int($3) + 1]) with boxxyerror fillcolor rgb variable, \
     $cells using 1:2:4:(ink($3)) with labels font ",9" textcolor rgb variable, \
     $cells using 1:($2 + 0.28):5 with labels font ",8"
