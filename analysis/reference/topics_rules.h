/* Pages of `describe` with the rare rules of commands, which the manual leaves out. */
#ifndef CONCLAVE_REFERENCE_TOPICS_RULES_H
#define CONCLAVE_REFERENCE_TOPICS_RULES_H

#include "analysis/reference/topics.h"

extern const struct topic rule_topics[]; /* the last one has no name */

#endif
