#include "analysis/explain/why_topic.h"

#include "sim/steps/step.h"

/* A real client's lost writes have happened, whereas split brain only allows them. */
enum problem_kind why_safety_problem(const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    if (scenario_has_client(record->scenario) && record->result.lost_writes > 0
        && problems_have(&problems, PROBLEM_LOST_WRITES))
        return PROBLEM_LOST_WRITES;
    if (problems_have(&problems, PROBLEM_SPLIT_BRAIN))
        return PROBLEM_SPLIT_BRAIN;
    return problems_have(&problems, PROBLEM_LOST_WRITES) ? PROBLEM_LOST_WRITES : PROBLEM_COUNT;
}

/* The first rule that applies decides. Problems have the order of the summary. */
enum why_topic why_topic_of(const struct why_request *request, const struct run_record *record)
{
    if (request->outage != NULL || request->election != NULL)
        return WHY_ASKED_PART;
    if (request->violation != NULL)
        return WHY_VIOLATION;
    if (steps_failed(&record->result) != NULL)
        return WHY_FAILED_STEP;
    if (run_record_broken(record) > 0)
        return WHY_VIOLATION;
    return why_safety_problem(record) != PROBLEM_COUNT ? WHY_SAFETY : WHY_AVAILABILITY;
}

bool why_is_narrowed(const struct why_request *request)
{
    return request->election != NULL || request->outage != NULL || request->violation != NULL;
}
