/* Tells a start that failed from an ordinary one. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_START_H
#define CONCLAVE_EXPLAIN_HISTORY_START_H

#include "analysis/record/run_record.h"

/* Whether the first leader never came, or took far longer than an election. */
bool outage_start_failed(const struct run_record *record);

#endif
