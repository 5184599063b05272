#include "analysis/explain/why_topic.h"

#include "analysis/explain/why_harm.h"
#include "sim/steps/step.h"

/* The first rule that applies decides. */
enum why_topic why_topic_of(const struct why_request *request, const struct run_record *record)
{
    const struct harms harms = harms_of(record, 0);
    const enum harm_kind worst = harms_worst(&harms);
    if (request->outage != NULL || request->election != NULL)
        return WHY_ASKED_PART;
    if (request->violation != NULL)
        return WHY_VIOLATION;
    if (steps_failed(&record->result) != NULL)
        return WHY_FAILED_STEP;
    if (worst == HARM_BROKEN_PROMISE)
        return WHY_VIOLATION;
    if (worst == HARM_TWO_WRITERS || worst == HARM_LOST_WRITES)
        return WHY_STORY;
    return WHY_AVAILABILITY;
}

bool why_is_narrowed(const struct why_request *request)
{
    return request->election != NULL || request->outage != NULL || request->violation != NULL;
}
