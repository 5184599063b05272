/* The sentences about the leaders that did not work during an outage. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_WORK_WORDS_H
#define CONCLAVE_EXPLAIN_OUTAGE_WORK_WORDS_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

/* Writes who won while it hung, who fell before it worked, and whose warm-up ended the outage. Each
 * sentence has a leading blank. May write nothing. */
void work_words_print(FILE *out, const struct run_record *record, struct sim_range outage);

#endif
