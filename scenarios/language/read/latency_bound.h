/* Options such as Bully's `message_delay`, which an algorithm takes for an upper bound of the
 * latency. Unless the scenario writes them, they follow its network. */
#ifndef CONCLAVE_LANGUAGE_LATENCY_BOUND_H
#define CONCLAVE_LANGUAGE_LATENCY_BOUND_H

#include "scenarios/language/text/yaml.h"
#include "sim/algorithm.h"

struct reader;

/* Whether the option is such a bound, and the algorithm's section does not set it. */
bool latency_bound_follows_network(const struct yaml *root, const struct algorithm *a,
                                   const char *option);
/* Raises these options in `config` to the highest usual latency. The network must be complete and
 * valid. Returns whether an option has changed. */
bool latency_bound_fit(const struct reader *r, void *config);

#endif
