/* Decides what `why` explains. It runs nothing, and prints nothing. */
#ifndef CONCLAVE_EXPLAIN_WHY_TOPIC_H
#define CONCLAVE_EXPLAIN_WHY_TOPIC_H

#include "analysis/explain/why.h"
#include "analysis/problems/problems.h"

enum why_topic {
    WHY_ASKED_PART,  /* --election or --outage */
    WHY_FAILED_STEP, /* of the scenario's `steps:` */
    WHY_VIOLATION,   /* --violation, or the first violation */
    WHY_SAFETY,      /* split brain or lost writes, step by step */
    WHY_AVAILABILITY /* the main outage or election */
};

enum why_topic why_topic_of(const struct why_request *request, const struct run_record *record);
/* What WHY_SAFETY explains: PROBLEM_SPLIT_BRAIN, PROBLEM_LOST_WRITES, or PROBLEM_COUNT for
 * neither. */
enum problem_kind why_safety_problem(const struct run_record *record);
/* Whether the user gave --election, --outage or --violation. */
bool why_is_narrowed(const struct why_request *request);

#endif
