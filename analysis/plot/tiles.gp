# A table. Conclave has placed its tiles and texts, so this only draws them.
unset border
unset tics
unset grid
plot [0:1] [0:1] 2 notitle
