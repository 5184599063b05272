/* The summary's list of events: leaders, faults and ended processes, in the order of time. */
#ifndef CONCLAVE_RUNNER_SUMMARY_HAPPENINGS_H
#define CONCLAVE_RUNNER_SUMMARY_HAPPENINGS_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/summary/endings.h"
#include "scenarios/language/text/arena.h"

enum happening_kind {
    FAULT_BEGAN,
    PROCESS_ENDED,
    MEMBER_CHANGED,
    LEADERSHIP_ENDED,
    STORM_BEGAN,
    GROUP_LED,
    LEADERSHIP_BEGAN,
    LEADERSHIP_WENT_ON,
    WORK_PERIOD_ENDED,
    WORK_HUNG,
    REQUEST_ANSWERED,
    STEP_ENDED /* only for the playground: the summary has a section for the steps */
};

struct happening {
    sim_ns at;
    enum happening_kind kind;
    uint32_t index;
    sim_ns since; /* of LEADERSHIP_ENDED: when the node began to lead, perhaps in an earlier term */
    uint32_t turn; /* within its instant; see order_by_steps() */
};

/* All events, sorted, in the arena. */
struct happening *happenings_list(struct arena *arena, const struct run_record *record,
                                  const struct endings *endings, bool with_steps, uint32_t *count);
/* Writes an event without its time. */
void happening_write(const struct run_record *record, const struct endings *endings,
                     const struct happening *h, FILE *out);

/* Prints at most 40 events and the number of further ones. A process that ended by itself is always
 * printed. `endings` may be NULL. */
void happenings_print(struct arena *arena, const struct run_record *record,
                      const struct endings *endings, FILE *out);
/* Writes all events as the JSON list `happenings`. */
void happenings_write_json(struct arena *arena, struct json *j, const struct run_record *record,
                           const struct endings *endings);

#endif
