# Style of all plots.
# Each curve also has its own dashes and shape, so that a picture can be read in grey.
# Conclave has placed the axes, the title and the legend; a script draws only the data.
set encoding utf8
black = '#1B1F24'; grey = '#777777'
# All shapes are filled, because a hollow one marks split brain. A terminal shows shapes as letters.
array shapes[6] = [7, 5, 9, 13, 15, 11]
has_letters = GPVAL_TERM eq "dumb"
shape(n) = has_letters ? n : shapes[((n - 1) % 8 + 2 * ((n - 1) / 8)) % 6 + 1]
ring = has_letters ? 26 : 6
outline = has_letters ? 25 : 4
hollow(n) = has_letters ? outline : shape(n)
set linetype 1 linecolor rgb colours[1] linewidth 1.6 dashtype solid        pointtype shape(1) pointsize dot
set linetype 2 linecolor rgb colours[2] linewidth 1.6 dashtype (8,4)        pointtype shape(2) pointsize dot
set linetype 3 linecolor rgb colours[3] linewidth 1.6 dashtype (2,3)        pointtype shape(3) pointsize dot
set linetype 4 linecolor rgb colours[4] linewidth 1.6 dashtype (8,3,2,3)    pointtype shape(4) pointsize dot
set linetype 5 linecolor rgb colours[5] linewidth 1.6 dashtype (12,3,2,3)   pointtype shape(5) pointsize dot
set linetype 6 linecolor rgb colours[6] linewidth 1.6 dashtype (4,4)        pointtype shape(6) pointsize dot
set linetype 7 linecolor rgb colours[7] linewidth 1.6 dashtype (14,4)       pointtype shape(7) pointsize dot
set linetype 8 linecolor rgb colours[8] linewidth 1.6 dashtype (6,3,2,3,2,3) pointtype shape(8) pointsize dot
do for [i = 8:23] {
    set linetype i + 1 linecolor rgb colours[i % 8 + 1] linewidth 1.6 dashtype i / 8 + 1 \
        pointtype shape(i + 1) pointsize dot
}
set linetype cycle 24
set border 3 linewidth 1 linecolor rgb '#8B949E'
set tics nomirror out textcolor rgb '#59636E'
set grid xtics ytics linetype 1 linecolor rgb '#E3E6EA' linewidth 0.6 dashtype solid
if (GPVAL_TERM eq "dumb") unset grid
if (GPVAL_TERM ne "dumb") set xtics offset 0, 0.3
set errorbars 0.5
unset key
