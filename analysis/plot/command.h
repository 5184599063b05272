/* `conclave plot`: draws the runs of a database. */
#ifndef CONCLAVE_PLOT_COMMAND_H
#define CONCLAVE_PLOT_COMMAND_H

#include "analysis/base/status.h"
#include "analysis/plot/plot.h"

struct plot_outputs {
    const char *picture, *csv; /* files, or NULL */
    struct plot_format format; /* of `picture` */
    bool terminal;
    bool omits_setup; /* the line below the title */
};

/* EXIT_FAILED: there is nothing to draw. */
enum exit_status plot_to_files(const char *db, const struct plot_kind *kind,
                               struct plot_request request, const struct plot_outputs *to);

#endif
