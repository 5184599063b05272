# Style of all plots.
# Each curve has its own shape, so that a picture can be read in grey. An unsafe one is dotted.
# Conclave has placed the axes, the title and the legend; a script draws only the data.
set encoding utf8
black = '#1B1F24'; grey = '#777777'
# A terminal shows shapes as letters.
array shapes[6] = [7, 5, 9, 13, 15, 11]
has_letters = GPVAL_TERM eq "dumb"
shape(n) = has_letters ? n : shapes[((n - 1) % 8 + 2 * ((n - 1) / 8)) % 6 + 1]
ring = has_letters ? 26 : 6
do for [i = 1:24] {
    set linetype i linecolor rgb colours[(i - 1) % 8 + 1] linewidth 1.6 dashtype solid \
        pointtype shape(i) pointsize dot
}
set linetype cycle 24
set border 3 linewidth 1 linecolor rgb '#8B949E'
set tics nomirror out textcolor rgb '#59636E'
set grid xtics ytics linetype 1 linecolor rgb '#E3E6EA' linewidth 0.6 dashtype solid
if (GPVAL_TERM eq "dumb") unset grid
if (GPVAL_TERM ne "dumb") set xtics offset 0, 0.3
set errorbars 0.5
unset key
