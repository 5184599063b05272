/* The state of learn_server(), and the plans of its probes. */
#ifndef CONCLAVE_LEARN_LEARNING_H
#define CONCLAVE_LEARN_LEARNING_H

#include "analysis/program/learn/file.h"
#include "analysis/program/learn/learn.h"

struct learning {
    const struct learn_request *request;
    struct arena arena;
    struct commands commands;
    const char *path;
    const char *heading, *keys; /* the file without its roles */
    struct probes probes;
    struct failure failure;
};

/* All three return false if `failure` says why. */

/* Runs the calm probe, for longer and with other seeds until a node seems to lead. */
bool learning_probe_calm(struct learning *l);
/* Runs the other probes, for the leader that choice_guess() has found. */
bool learning_probe_faults(struct learning *l);
/* Runs PROBE_KILL. */
bool learning_probe_kill(struct learning *l, node_id victim);

bool learning_has_ended_early(const struct learning *l);

#endif
