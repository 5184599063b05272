/* What has happened in a run since its last false failover: the draws of each source, and the
 * alarms. The weight of the next false failover follows from these.
 *
 * A source is a directed link, a disk, or a source of stalls. An alarm is a campaign, a win, a
 * step-down, or a long stall or sync. It extends an episode, because a false failover may
 * follow. */
#ifndef CONCLAVE_RATE_DRAW_LOG_H
#define CONCLAVE_RATE_DRAW_LOG_H

#include "analysis/rate/bias.h"

struct source_state {
    size_t draw_count;
    /* Of stalls: */
    sim_ns next_at;         /* SIM_FOREVER: there is no further one */
    sim_ns rests_until;     /* an earlier stall is `is_early` */
    uint32_t next_recorded; /* index into the recording */
};

struct draw_source {
    node_id from, to;                    /* of a link; of a disk, both are its node */
    const struct recurrence *recurrence; /* NULL: it is no source of stalls */
    struct logged_draw *draws;
    struct logged_draw latest; /* of a link or disk, also before draw_log_forget() */
    struct {
        sim_ns age, length, gap;
        bool is_repeated;
    } past;        /* of stalls with regular gaps: the last one before stalls_start() */
    double hazard; /* of a stall in this run, as a multiple of the source's mean */
    struct source_state state, saved;
    struct bias bias;
    struct draw_source *next_in_bucket;
};

struct alarm {
    sim_ns at, until;
};

struct log_state {
    size_t alarm_count;
    sim_ns quiet_at;    /* the end of all alarms, also of forgotten ones */
    sim_ns stalls_end;  /* the same of those for stalls */
    sim_ns election_at; /* of the last campaign, win or step-down */
    uint32_t election_steps;
    uint32_t campaigns;     /* including pre-votes */
    uint32_t last_failover; /* the number of its election */
    /* The false failovers since draw_log_forget(). After the first one, no draw is biased or
     * kept. */
    uint32_t failover_count;
    sim_ns failover_at;
    struct election_suspect suspect; /* of the first one */
    node_id deposed;                 /* by the first one */
};

struct draw_log {
    const struct rate_model *model;
    struct rng *random;
    sim_ns since;
    struct draw_source **sources; /* those of the model's stalls come first */
    size_t source_count;
    struct draw_source **buckets;
    size_t bucket_count;
    struct alarm *alarms;
    struct log_state state, saved;
    struct arena arena;
};

/* *log must stay where it is. It borrows the model and the stream, from which biases draw. */
void draw_log_open(struct draw_log *log, const struct rate_model *model, struct rng *random);
void draw_log_close(struct draw_log *log);

/* Feeds the log from a world. */
struct observer draw_log_observer(struct draw_log *log);
void draw_log_take_sampled(struct draw_log *log, struct sampled_draw *sampled, sim_ns now);
/* Applies the source's bias to a new draw, and keeps it. */
void draw_log_take(struct draw_log *log, struct draw_source *source, struct logged_draw *draw);
/* Raises an alarm if the stall that begins now is long. */
void draw_log_note_stall(struct draw_log *log, sim_ns now, sim_ns length);

/* Begins anew at this time. */
void draw_log_forget(struct draw_log *log, sim_ns now);
/* Around an episode. Restoring also switches all biases off. */
void draw_log_save(struct draw_log *log);
void draw_log_restore(struct draw_log *log);

/* When an episode that begins at this time ends, given the alarms so far. */
sim_ns draw_log_episode_end(const struct draw_log *log, sim_ns begin);

#endif
