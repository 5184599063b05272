#include "analysis/explain/history/replay.h"

bool replay_observed(const struct run_record *record, const struct observer *observer,
                     struct failure *failure)
{
    const bool was_limited = record->result.status == WORLD_EVENT_LIMIT;
    return run_observed(record, was_limited ? record->result.events : EVENTS_MAX_DEFAULT, observer,
                        failure);
}

bool replay_history(const struct run_record *record, struct sim_range window, struct history *h,
                    struct failure *failure)
{
    const struct observer observer = history_observer(h);
    history_reset(h);
    h->from = window.min;
    h->to = window.max;
    return replay_observed(record, &observer, failure)
           && lock_incidents_find(record, &h->locks, failure);
}

struct inspection {
    sim_ns at;
    void (*inspect)(void *context, const struct world *w); /* NULL once it has been called */
    void *context;
};

static void on_end(void *context, const struct world *w, sim_ns)
{
    struct inspection *i = context;
    if (i->inspect != NULL)
        i->inspect(i->context, w);
    i->inspect = NULL;
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    const struct inspection *i = context;
    if (r->at > i->at)
        on_end(context, w, r->at);
}

bool replay_inspect(const struct run_record *record, sim_ns at,
                    void (*inspect)(void *context, const struct world *w), void *context,
                    struct failure *failure)
{
    struct inspection inspection = {at, inspect, context};
    const struct observer observer = {&inspection, INTEREST_ALL, on_record, on_end};
    return replay_observed(record, &observer, failure);
}

bool replay_notes(const struct run_record *record, const struct observer *observer,
                  void (*read)(void *context, const struct program_note *note), void *context,
                  struct failure *failure)
{
    const struct observer idle = {.on_record = on_record}; /* without interests, it is not called */
    program_notes_read(read, context);
    const bool good = replay_observed(record, observer != NULL ? observer : &idle, failure);
    program_notes_read(NULL, NULL);
    return good;
}
