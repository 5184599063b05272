/* `conclave timeline`: shows the events around an election, as a picture or as text. */
#ifndef CONCLAVE_PLOT_TIMELINE_COMMAND_H
#define CONCLAVE_PLOT_TIMELINE_COMMAND_H

#include "analysis/runner/load.h"

enum timeline_format {
    TIMELINE_SVG,
    TIMELINE_TEXT,
    TIMELINE_PERFETTO,
    TIMELINE_SHIVIZ,
    TIMELINE_PNG,
    TIMELINE_PDF,
    TIMELINE_FORMAT_COUNT
};

struct timeline_request {
    struct load_request load;
    uint64_t election;         /* from 1; 0: the first one after the start */
    const uint64_t *violation; /* from 1; NULL: the first, unless `election` is given */
    const char *from, *to;     /* times such as 4.5s; NULL: around the election */
    const char *output;        /* NULL: standard output */
    enum timeline_format format;
};

/* Repeats the run, and writes the events of the time window. */
enum exit_status timeline_draw(const struct timeline_request *request);

#endif
