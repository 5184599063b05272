#include "analysis/compare/earlier_problems.h"

#include <math.h>

#define ROUNDING 1e-6 /* s; differences of metrics have such errors */

void earlier_add_outage(struct harm *outages, sim_ns begin, sim_ns end, bool open)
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

static double outage_time(const struct readings *r, const struct harm *rows, const struct traits *t)
{
    if (!isnan(r->of[READING_LOST_TIME]))
        return r->of[READING_LOST_TIME] - reading(r, READING_ELECTIONS) * t->change_cost;
    if (isnan(r->of[READING_AVAILABILITY])) /* from logs */
        return rows->seconds;
    /* Versions before 0.3.0 stored only the shares. */
    const double served = fmin(r->of[READING_AVAILABILITY], r->of[READING_CLIENTS]);
    return (1 - served) * r->duration - (served > 0 ? reading(r, READING_STARTUP) : 0);
}

static struct harm find_outages(const struct readings *r, const struct harm *rows,
                                const struct traits *t)
{
    struct harm h = *rows;
    h.seconds = outage_time(r, rows, t);
    if (r->of[READING_AVAILABILITY] == 0)
        return (struct harm){
            .runs = 1, .count = 1, .seconds = h.seconds, .unfinished = 1, .remaining = r->duration};
    if (h.seconds < ROUNDING)
        return (struct harm){0};
    h.runs = 1;
    h.count += h.count == 0;
    if (h.unfinished == 0) /* else the maxima may be those of the outage that did not end */
        h.longest = fmax(h.longest,
                         fmax(reading(r, READING_LONGEST), reading(r, READING_LONGEST_WRITES)));
    h.longest = fmin(h.longest, h.seconds);
    return h;
}

static struct harm counted(double count)
{
    return count >= 1 ? (struct harm){.runs = 1, .count = (uint64_t) fmin(count, 1e18)}
                      : (struct harm){0};
}

static struct harm lasting(double seconds, bool by_design)
{
    return (struct harm){
        .runs = 1, .count = 1, .seconds = seconds, .longest = seconds, .by_design = by_design};
}

struct harms earlier_harms(const struct readings *r, const struct harm *outages,
                           const struct traits *t)
{
    struct harms harms = {.runs = 1};
    const double two_writers = reading(r, READING_TWO_WRITERS);
    const double lost = reading(r, READING_LOST_WRITES);
    harms.of[HARM_BROKEN_PROMISE] = counted(reading(r, READING_VIOLATIONS));
    /* Then at least one overlap was longer than a handover. */
    if (two_writers > reading(r, READING_OVERLAPS) * t->handover)
        harms.of[HARM_TWO_WRITERS] = lasting(two_writers, t->needs_nobody);
    if (lost > 0)
        harms.of[HARM_LOST_WRITES] = lasting(lost * t->interval, t->asynchronous);
    harms.of[HARM_OUTAGE] = find_outages(r, outages, t);
    harms.of[HARM_LEADER_CHANGES] = counted(reading(r, READING_ELECTIONS));
    for (unsigned kind = 0; kind < HARM_COUNT; kind++)
        if (harms_have(&harms, kind))
            harms.of[kind].seed = r->seed;
    return harms;
}
