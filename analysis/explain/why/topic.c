#include "analysis/explain/why/topic.h"

#include "analysis/explain/violation/explain.h"
#include "sim/observe/metric_traits.h"
#include "sim/steps/step.h"

bool why_reads(const struct why_overview *o, unsigned subjects)
{
    return (user_goal_traits(&o->goals, o->failed).subject & subjects) != 0;
}

enum problem_kind why_safety_problem(const struct run_record *record, const struct why_overview *o)
{
    const struct problems problems = problems_of(record, 0);
    if (o->failed != NULL) {
        const bool is_of_two = why_reads(o, ABOUT_SPLIT_BRAIN | ABOUT_STALE_OWNERS);
        if (why_reads(o, ABOUT_LOST_WRITES) && problems_have(&problems, PROBLEM_LOST_WRITES))
            return PROBLEM_LOST_WRITES;
        return is_of_two && problems_have(&problems, PROBLEM_SPLIT_BRAIN) ? PROBLEM_SPLIT_BRAIN
                                                                          : PROBLEM_COUNT;
    }
    if (scenario_has_client(record->scenario) && record->result.lost_writes > 0
        && problems_have(&problems, PROBLEM_LOST_WRITES))
        return PROBLEM_LOST_WRITES;
    if (problems_have(&problems, PROBLEM_SPLIT_BRAIN))
        return PROBLEM_SPLIT_BRAIN;
    return problems_have(&problems, PROBLEM_LOST_WRITES) ? PROBLEM_LOST_WRITES : PROBLEM_COUNT;
}

enum why_topic why_topic_of(const struct why_request *request, const struct run_record *record,
                            const struct why_overview *o)
{
    if (request->outage != NULL || request->election != NULL)
        return WHY_ASKED_PART;
    if (request->violation != NULL)
        return WHY_VIOLATION;
    if (steps_failed(&record->result) != NULL
        && (request->unwanted == NULL || why_reads(o, ABOUT_STEPS)))
        return WHY_FAILED_STEP;
    if (run_record_broken(record) > 0
        && (request->unwanted == NULL || why_reads(o, ABOUT_VIOLATIONS)))
        return WHY_VIOLATION;
    if (why_safety_problem(record, o) != PROBLEM_COUNT)
        return WHY_SAFETY;
    const bool asks_for_excused = why_reads(o, ABOUT_VIOLATIONS) && violation_total(record) > 0;
    return asks_for_excused ? WHY_VIOLATION : WHY_AVAILABILITY;
}

bool why_is_narrowed(const struct why_request *request)
{
    return request->election != NULL || request->outage != NULL || request->violation != NULL;
}
