#include "analysis/variants/earlier_problems.h"

#include <math.h>

#define ROUNDING 1e-6 /* s; differences of metrics have such errors */

void earlier_add_outage(struct problem *outages, sim_ns begin, sim_ns end, bool open)
{
    const double length = (double) (end - begin) / 1e9;
    if (length > fmax(outages->longest, outages->remaining))
        outages->at = begin;
    outages->count++;
    outages->seconds += length;
    outages->unfinished += open;
    if (open)
        outages->remaining = length;
    else
        outages->longest = fmax(outages->longest, length);
}

static double outage_time(const struct readings *r, const struct problem *rows,
                          const struct traits *t)
{
    if (!isnan(r->of[READING_LOST_TIME]))
        return r->of[READING_LOST_TIME] - reading(r, READING_ELECTIONS) * t->change_cost;
    if (isnan(r->of[READING_AVAILABILITY])) /* from logs */
        return rows->seconds;
    /* Versions before 0.3.0 stored only the shares. */
    const double served = fmin(r->of[READING_AVAILABILITY], r->of[READING_CLIENTS]);
    return (1 - served) * r->duration - (served > 0 ? reading(r, READING_STARTUP) : 0);
}

static struct problem find_outages(const struct readings *r, const struct problem *rows,
                                   const struct traits *t)
{
    struct problem h = *rows;
    h.seconds = outage_time(r, rows, t);
    if (r->of[READING_AVAILABILITY] == 0)
        return (struct problem){
            .runs = 1, .count = 1, .seconds = h.seconds, .unfinished = 1, .remaining = r->duration};
    if (h.seconds < ROUNDING)
        return (struct problem){0};
    h.runs = 1;
    h.count += h.count == 0;
    if (h.unfinished == 0) /* else the maxima may be those of the outage that did not end */
        h.longest = fmax(h.longest,
                         fmax(reading(r, READING_LONGEST), reading(r, READING_LONGEST_WRITES)));
    h.longest = fmin(h.longest, h.seconds);
    return h;
}

static struct problem counted(double count)
{
    return count >= 1 ? (struct problem){.runs = 1, .count = (uint64_t) fmin(count, 1e18)}
                      : (struct problem){0};
}

static struct problem lasting(double seconds, bool by_design)
{
    return (struct problem){
        .runs = 1, .count = 1, .seconds = seconds, .longest = seconds, .by_design = by_design};
}

struct problems earlier_problems(const struct readings *r, const struct problem *outages,
                                 const struct traits *t)
{
    struct problems problems = {.runs = 1};
    const double split_brain = reading(r, READING_SPLIT_BRAIN);
    const double lost = reading(r, READING_LOST_WRITES);
    problems.of[PROBLEM_VIOLATION] = counted(reading(r, READING_VIOLATIONS));
    /* Then at least one overlap was longer than a handover. */
    if (split_brain > reading(r, READING_OVERLAPS) * t->handover)
        problems.of[PROBLEM_SPLIT_BRAIN] = lasting(split_brain, t->needs_nobody);
    if (lost > 0)
        problems.of[PROBLEM_LOST_WRITES] = lasting(lost * t->interval, t->asynchronous);
    problems.of[PROBLEM_OUTAGE] = find_outages(r, outages, t);
    problems.of[PROBLEM_LEADER_CHANGES] = counted(reading(r, READING_ELECTIONS));
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(&problems, kind))
            problems.of[kind].seed = r->seed;
    return problems;
}
