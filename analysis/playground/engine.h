/* The engine of the playground: runs a scenario's text, and tells the page what happened. */
#ifndef CONCLAVE_PLAYGROUND_ENGINE_H
#define CONCLAVE_PLAYGROUND_ENGINE_H

#include "analysis/playground/scene.h"
#include "scenarios/language/language.h"

struct playground_ask {
    struct source source;            /* borrowed until playground_close() */
    const char *variant;             /* or NULL */
    const struct override *override; /* changes like those of --set */
    unsigned override_count;
    const uint64_t *seed; /* NULL: the scenario's own seed */
    uint64_t events_max;  /* ends a longer run with outcome event_limit */
};

struct playground; /* one run, or the errors in its text */

/* NULL: the cluster exceeds its memory limit. The caller frees the result with playground_close().
 */
struct playground *playground_open(const struct playground_ask *ask);
void playground_close(struct playground *p);

/* Writes JSON: {"errors": […]}; or the run, as `run --json` prints it, and the names in its
 * rows. */
void playground_tell(const struct playground *p, FILE *out);
/* The rows of the run; empty after an error. */
const struct scene *playground_scene(const struct playground *p);
/* Writes which elections of `here` stay the same, move, vanish or appear in its counterfactual run:
 * a JSON list of {"change", "here", "there"}. The number 0 means: not in this run. */
void playground_compare(const struct playground *here, const struct playground *there, FILE *out);
/* Writes the causes of election `number` (from 1) as JSON. False: there is no such election. */
bool playground_explain(const struct playground *p, uint32_t number, FILE *out);
/* Writes the names that `algorithm:` and `system:` can have, as JSON. */
void playground_names(FILE *out);
/* Writes the messages of a time window as a space-time diagram (SVG). False: too many messages. */
bool playground_draw(const struct playground *p, sim_ns from, sim_ns to, FILE *out);

#endif
