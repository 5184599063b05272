/* What a scenario has read from its files of samples, so that its author sees a wrong column. */
#ifndef CONCLAVE_RUNNER_SAMPLE_FILES_H
#define CONCLAVE_RUNNER_SAMPLE_FILES_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct sample_file {
    const char *path;
    const char *column; /* NULL: it has no named column, or only its excerpt is left */
    uint32_t count;
    sim_ns median, max; /* of round trips: their halves */
};

struct sample_files {
    struct sample_file *all;
    size_t count;
};

/* Adds those that the list lacks, in the order of their reading. All lies in the arena. */
void sample_files_add(struct arena *arena, struct sample_files *files, const struct scenario *s);

#endif
