# Style of all plots.
# Each curve also has its own dashes and shape, so that a picture can be read in grey.
# Conclave has placed the axes, the title and the legend; a script draws only the data.
set encoding utf8
blue = colours[1]; vermillion = colours[2]; green = colours[3]; purple = colours[4]
black = colours[5]; olive = colours[6]; sky = colours[7]; grey = colours[8]
set linetype 1 linecolor rgb blue       linewidth 1.6 dashtype solid        pointtype 7 pointsize dot
set linetype 2 linecolor rgb vermillion linewidth 1.6 dashtype (8,4)        pointtype 4 pointsize dot
set linetype 3 linecolor rgb green      linewidth 1.6 dashtype (2,3)        pointtype 9 pointsize dot
set linetype 4 linecolor rgb purple     linewidth 1.6 dashtype (8,3,2,3)    pointtype 12 pointsize dot
set linetype 5 linecolor rgb black      linewidth 1.2 dashtype solid        pointtype 2 pointsize dot
set linetype 6 linecolor rgb olive      linewidth 1.6 dashtype (4,4)        pointtype 11 pointsize dot
set linetype 7 linecolor rgb sky        linewidth 1.6 dashtype (14,4)       pointtype 6 pointsize dot
set linetype 8 linecolor rgb grey       linewidth 1.6 dashtype (6,3,2,3,2,3) pointtype 5 pointsize dot
array shapes[8] = [7, 4, 9, 12, 2, 11, 6, 5]
do for [i = 8:23] {
    set linetype i + 1 linecolor rgb colours[i % 8 + 1] linewidth 1.6 dashtype i / 8 + 1 \
        pointtype shapes[(i + 3 * (i / 8)) % 8 + 1] pointsize dot
}
set linetype cycle 24
set border 3 linewidth 1 linecolor rgb '#444444'
set tics nomirror out textcolor rgb black
set grid xtics ytics linetype 1 linecolor rgb '#e6e6e6' linewidth 0.6 dashtype solid
if (GPVAL_TERM eq "dumb") unset grid
if (GPVAL_TERM ne "dumb") set xtics offset 0, 0.3
set errorbars 0.5
unset key
