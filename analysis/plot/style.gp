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
# After a `plot` command, these know its ranges. So ticks and texts can follow a changed range.
differs(a, b, from, to) = abs(a - from) + abs(b - to) > 1e-6 * abs(to - from)
has_x(x) = x >= GPVAL_X_MIN - 1e-6 * abs(x) && x <= GPVAL_X_MAX + 1e-6 * abs(x)
has_y(y) = y >= GPVAL_Y_MIN - 1e-6 * abs(y) && y <= GPVAL_Y_MAX + 1e-6 * abs(y)
clip_x(x) = x < GPVAL_X_MIN ? GPVAL_X_MIN : x > GPVAL_X_MAX ? GPVAL_X_MAX : x
round_up(v, power) = power * (v <= power ? 1 : v <= 2 * power ? 2 : v <= 5 * power ? 5 : 10)
round_step(v) = round_up(abs(v), 10.0**floor(log10(abs(v))))
set errorbars 0.5
unset key
