/* Boxes in legends. */
#ifndef CONCLAVE_PLOT_SHADE_H
#define CONCLAVE_PLOT_SHADE_H

/* The sample of a legend's entry, in a colour of style.gp. */
#define BOX(colour) "fillcolor rgb " colour " fillstyle solid 1 noborder"

#endif
