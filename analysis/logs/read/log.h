/* The result of the first step: the events of one election in the order of time, each with its
 * writer and its peer. */
#ifndef CONCLAVE_LOGS_LOG_H
#define CONCLAVE_LOGS_LOG_H

#include "analysis/logs/read/events.h"

/* A rule of a later step, as `conclave describe log_rules` lists it. */
struct log_rule {
    const char *name, *sentence;
};

/* Call it after events_read(). `group` is the value of --name, or NULL. False: log->failure says
 * why, or memory is out. */
bool log_prepare(struct log_events *log, const char *group);

/* The parts of log_prepare(), in their order. */
bool subject_choose(struct log_events *log, const char *group);
void shared_id_find(struct log_events *log); /* the holders then count as different members */
bool members_find(struct log_events *log);
/* Sets `who` and `target` of the remarks, and finds those that concern clients. `members` has the
 * member of each name, or 0. */
void remarks_find_members(struct log_events *log, const name_id *members);
bool log_refuse_empty(const struct log_events *log); /* says which log to bring */

#define LINES_SEARCHED 5000 /* events; so that no search takes the square of their number */

static inline bool event_is_start(const struct log_event *e)
{
    return e->kind == LINE_STARTS || e->kind == LINE_CRASHED;
}
/* Whether a leader needs the votes of most candidates, and not a store or observers. */
static inline bool log_needs_majority(const struct log_events *log)
{
    return log->system->observer == NULL && !log->system->quiet_timeout;
}
static inline bool log_has_all_logs(const struct log_events *log)
{
    return log->logs > 1 && log->logs >= log->candidates;
}

/* Of two instants. The first one can be TIME_NONE, and then does not count. */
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
/* The first event at or after a time. */
const struct log_event *log_seek(const struct log_events *log, sim_ns at);
const char *log_file_name(const struct log_events *log, const struct log_event *event);
/* The time of the last line in the file of this event. */
sim_ns log_file_end(const struct log_events *log, const struct log_event *event);
/* The pattern of an error that the log's system can write; else NULL. */
const struct pattern *log_error(const struct log_events *log, const struct log_remark *m);
/* Whether the remark stands for lines that would be events, if they had a time. */
bool log_is_untimed_event(const struct log_events *log, const struct log_remark *m);
/* A sentence about the warnings that match no pattern; "" if there are none. */
const char *log_warnings(const struct log_events *log);
void log_note(struct log_events *log, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
