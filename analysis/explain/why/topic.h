/* Chooses what `why` explains. */
#ifndef CONCLAVE_EXPLAIN_WHY_TOPIC_H
#define CONCLAVE_EXPLAIN_WHY_TOPIC_H

#include "analysis/explain/why/command.h"
#include "analysis/explain/why/overview.h"

enum why_topic {
    WHY_ASKED_PART,  /* --election or --outage */
    WHY_FAILED_STEP, /* of the scenario's `steps:` */
    WHY_VIOLATION,   /* --violation, or the first violation */
    WHY_SAFETY,      /* split brain or lost writes, step by step */
    WHY_AVAILABILITY /* the main outage or election */
};

/* Whether the failed goal reads a metric about one of these subjects. */
bool why_reads(const struct why_overview *o, unsigned subjects);
/* What WHY_SAFETY explains: PROBLEM_SPLIT_BRAIN, PROBLEM_LOST_WRITES, or PROBLEM_COUNT for neither.
 * A real client's lost writes have happened, whereas split brain only allows them. */
enum problem_kind why_safety_problem(const struct run_record *record, const struct why_overview *o);
/* The first rule that applies decides. Problems have the order of the summary. */
enum why_topic why_topic_of(const struct why_request *request, const struct run_record *record,
                            const struct why_overview *o);
/* Whether the user gave --election, --outage or --violation. */
bool why_is_narrowed(const struct why_request *request);

#endif
