/* The result of the first step: one election group's events, sorted, with writer and peer. */
#ifndef CONCLAVE_LOGS_LOG_H
#define CONCLAVE_LOGS_LOG_H

#include "analysis/operate/logs/read/events.h"

/* Follows events_read(). `group` is --name, or NULL. False: see log->failure. */
bool log_prepare(struct log_events *log, const char *group);

/* The parts of log_prepare(), in their order. */
bool subject_choose(struct log_events *log, const char *group);
void shared_id_find(struct log_events *log); /* the holders then count as different members */
bool members_find(struct log_events *log);
void observers_separate(struct log_events *log);
/* Resolves the addresses in events and remarks. `members` maps each name to its member, or 0. */
void remarks_find_members(struct log_events *log, const name_id *members);
void observers_translate(struct log_events *log);
bool log_refuse_empty(const struct log_events *log); /* says which log is needed */

#define LINES_SEARCHED 5000 /* events; keeps searches from being quadratic */
#define ANYONE UINT16_MAX
#define RETRY (6 * SECOND) /* the retry interval of most reporters */

#define STARTING_KINDS (KIND(STARTS) | KIND(CRASHED))
#define CLOSING_KINDS (KIND(CLOSED) | KIND(DROPPED))
#define NAMING_KINDS (KIND(FOLLOWS) | KIND(ANNOUNCES) | KIND(HEARS) | KIND(PROMOTES)) /* a leader */
#define JOINING_KINDS (NAMING_KINDS | KIND(LEADS) | KIND(SERVES) | KIND(REJOINS))
#define ENDING_KIND(id, key, traits, says) | (uint64_t) !!((traits) &TRAIT_ENDS) << LINE_##id % 64
#define ENDING_KINDS (0 LINE_KINDS(ENDING_KIND))

/* Binary search. `is_before` is an expression of the variable `middle`. Moves `low` to the first
 * place for which it is false, or else to `high`. */
#define BISECT(low, high, is_before)                                                               \
    while ((low) < (high)) {                                                                       \
        typeof(low) middle = (low) + ((high) - (low)) / 2;                                         \
        if (is_before)                                                                             \
            (low) = middle + 1;                                                                    \
        else                                                                                       \
            (high) = middle;                                                                       \
    }

/* One key of a comparator for qsort(): returns from it unless the values are equal. */
#define ORDER_BY(a, b)                                                                             \
    do {                                                                                           \
        if ((a) != (b))                                                                            \
            return (a) < (b) ? -1 : 1;                                                             \
    } while (0)

/* The minimum and the maximum of two instants. `a` is ignored if it is TIME_NONE. */
static inline sim_ns earlier(sim_ns a, sim_ns b)
{
    return a == TIME_NONE || b < a ? b : a;
}
static inline sim_ns later(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

static inline const struct pattern *log_pattern(const struct log_events *log,
                                                const struct log_event *e)
{
    return &log->patterns->list[e->pattern];
}
/* NULL if the lines do not tell. */
static inline const char *log_system_name(const struct log_events *log)
{
    return log->fitting == NULL ? log->system->system.name : NULL;
}
static inline uint32_t log_system_bit(const struct log_events *log)
{
    return 1u << (log->system - log->patterns->systems);
}
/* Whether two lines say the same, whoever wrote them when. */
bool event_equals(const struct log_event *a, const struct log_event *b);
/* The first event at or after a time. */
const struct log_event *log_seek(const struct log_events *log, sim_ns at);
/* The first or the last event of these kinds that `who` wrote from `from` to `to`; or NULL. Unless
 * `about` is 0, it must name that member or nobody. A timeout can name an older leader. */
const struct log_event *log_first(const struct log_events *log, uint64_t kinds, name_id who,
                                  name_id about, sim_ns from, sim_ns to);
const struct log_event *log_last(const struct log_events *log, uint64_t kinds, name_id who,
                                 name_id about, sim_ns from, sim_ns to);
/* The last event of these kinds that the writer of `e` wrote before it; or NULL. */
const struct log_event *log_before(const struct log_events *log, const struct log_event *e,
                                   uint64_t kinds);
/* Whether the writer of `e` had lost its leader, and found none since. */
bool log_writer_had_timed_out(const struct log_events *log, const struct log_event *e);
/* Whether a voter was asked to replace the leader `peer`, and promoted nobody. */
static inline bool event_is_idle_request(const struct log_events *log, const struct log_event *e)
{
    return event_is(e, KIND(TRANSFER)) && log_pattern(log, e)->kind == LINE_LEAVES;
}
/* The request whose failover `e` aborts, if its writer had not lost the leader; otherwise NULL. */
const struct log_event *log_failed_request(const struct log_events *log, const struct log_event *e);
static inline bool event_is_about(const struct log_event *e, name_id member)
{
    return e->peer == 0 || member == 0 || e->peer == member || e->kind == LINE_TIMES_OUT;
}
static inline bool event_is_stall(const struct log_event *e)
{
    return event_is(e, KIND(SLOW_DISK) | KIND(LATE)) && e->number > 0;
}
static inline const char *log_store(const struct log_events *log)
{
    return log->system->store != NULL ? log->system->store : "the store";
}
/* The error of the timestamps: a second if some have no fraction, else 0. */
static inline sim_ns log_rounding(const struct log_events *log)
{
    return (log->lacks & STAMP_WHOLE_SECONDS) != 0 ? SECOND : 0;
}
const char *log_file_name(const struct log_events *log, const struct log_event *event);
/* The time of the last line in the file of this event. */
sim_ns log_file_end(const struct log_events *log, const struct log_event *event);
/* The pattern of an error that the log's system can write; else NULL. */
const struct pattern *log_error(const struct log_events *log, const struct log_remark *m);
/* Whether the remark stands for lines that would be events, if they had a time. */
bool log_is_untimed_event(const struct log_events *log, const struct log_remark *m);
void log_note(struct log_events *log, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#define NAMED_MAX 6u

/* A short list of names for a sentence: "a, b, c, …". Begin with zeros. */
struct listing {
    char text[1400];
    unsigned count;
};
void listing_add(struct listing *l, const char *name, unsigned most);

#endif
