/* Stores a story in the tables of simulated runs. */
#ifndef CONCLAVE_LOGS_DATABASE_H
#define CONCLAVE_LOGS_DATABASE_H

#include "analysis/logs/story/story.h"
#include "analysis/store/writer.h"

/* Adds one observed run, and commits it. False: the failure of the story's log says why. */
bool story_store(const struct story *s, struct store *store);

#endif
