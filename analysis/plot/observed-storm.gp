# storm, from logs: elections over time. It takes the data of storm.gp, with one row.
set boxwidth bin * 0.9
set style fill solid 1 noborder
set grid noxtics
plot $bins using 2:3 with boxes linecolor rgb blue
