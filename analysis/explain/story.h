/* The few steps that led to split brain or to lost writes. Each step is an event of the run. */
#ifndef CONCLAVE_EXPLAIN_STORY_H
#define CONCLAVE_EXPLAIN_STORY_H

#include "analysis/explain/blame.h"
#include "analysis/explain/tell.h"
#include "analysis/harm/harms.h"

struct story {
    enum harm_kind harm;
    struct told steps; /* earliest first */
    struct blame blame;
};

/* Repeats the run to explain the worst incident of HARM_TWO_WRITERS or HARM_LOST_WRITES, which the
 * run must have. End with told_clear(&story->steps), also after a failure. False: *failure says
 * why. */
bool story_find(const struct run_record *record, uint64_t events_max, enum harm_kind harm,
                struct story *story, struct failure *failure);

#endif
