/* The picture of `survive`: the worst outcome for each kind of failure and each variant. */
#ifndef CONCLAVE_SURVIVE_PLOT_H
#define CONCLAVE_SURVIVE_PLOT_H

#include "analysis/operate/survive/print.h"

/* The ending of `path` names the format. False: *failure says why. */
bool survive_draw(const struct surveys *all, const char *path, FILE *file, struct failure *failure);

#endif
