/* Finds the trouble that crashes, stops, stalls and cuts do not explain, and the errors that belong
 * to it. A wrong cause is worse than none, so an error without such trouble is not blamed. */
#ifndef CONCLAVE_LOGS_DIAGNOSIS_H
#define CONCLAVE_LOGS_DIAGNOSIS_H

#include "analysis/logs/events.h"

struct story;
struct period;

enum trouble {
    TROUBLE_NONE,
    TROUBLE_NO_LEADER,   /* in `period` */
    TROUBLE_TWO_LEADERS, /* in `period` */
    TROUBLE_EXIT,        /* a member exited with an error, and did not start again */
    TROUBLE_LEFT_OUT,    /* a member runs, but takes no part */
    TROUBLE_LASTING,     /* an error with members or the store lasts to the end */
    TROUBLE_EXCERPT      /* the lines show an error, but too little around it */
};

#define BLAMED_MAX 3u
#define ASIDES_MAX 2u
#define NAMED_MEMBERS_MAX 8u

struct member_list {
    name_id list[NAMED_MEMBERS_MAX];
    unsigned count;
};

/* The remarks of one pattern, taken together. */
struct error_group {
    const struct log_remark *first;
    struct member_list writers, targets;
    uint64_t lines;
};

/* Logs that run at the same time, and claim the same id. */
struct twins {
    name_id id; /* a number in `names`; 0: there are no such logs */
    struct twin {
        name_id label, member;
        uint32_t file, line;
    } list[NAMED_MEMBERS_MAX];
    unsigned count;
};

struct diagnosis {
    enum trouble trouble;
    const struct period *period;
    sim_ns since; /* the beginning of the period, or the later time until which a member followed */
    struct mistakes configured; /* in the files of --config; they are blamed if there is trouble */
    struct twins twins;
    bool blames_twins;
    struct error_group blamed[BLAMED_MAX]; /* the likeliest first, after the twins */
    unsigned blamed_count;
    struct mistakes mistakes; /* those of the twins, of `blamed`, and of the configuration */
    uint32_t logged_count;    /* of the mistakes that are not those of the configuration */

    /* The logs end without a leader, and that is all they show, or it lasts longer than a
     * failover. */
    bool stays_leaderless;

    /* What the logs show beside that. None of it is called the cause. */
    struct error_group away;               /* failed connections during the trouble */
    struct error_group asides[ASIDES_MAX]; /* errors that are not blamed */
    unsigned aside_count;
    const struct log_remark *warning;   /* an unknown one that began with the trouble; or NULL */
    const struct log_remark *exit;      /* an unknown one with which a member exited; or NULL */
    struct member_list idle;            /* they started, and have not taken part since */
    const struct log_event *obstacle;   /* a second reason why no failover happened; or NULL */
    const struct log_event *lone_doubt; /* an observer gave up on the leader, and nobody agreed */
    sim_ns lone_doubt_length;
    /* The longest slow sync of another system in the same logs. Its `number` is 0 without one. */
    struct log_event store_stall;
    const char *store; /* the name of that system */
};

/* Call it before members_find(). Twins then count as different members. */
void twins_find(struct twins *twins, struct log_events *log);
/* Sets `who` and `target` of the remarks, and finds those that concern clients. `members` has the
 * member of each name, or 0. */
void remarks_find_members(struct story *s, const name_id *members);
/* Fills in s->diagnosis. False: memory is out. */
bool diagnosis_find(struct story *s);

/* What the logs show of one member up to some time. */
struct presence {
    sim_ns heard;                           /* its last line in all the logs; 0: there is no log */
    sim_ns joined;                          /* the last line in which it leads or follows; or 0 */
    sim_ns left;                            /* when it last ceased to take part; or 0 */
    bool is_in;                             /* it takes part, as far as its lines show */
    const struct log_event *start, *latest; /* its last start, and its last event; or NULL */
};
static inline bool presence_joins_after(const struct presence *p, sim_ns at)
{
    return p->joined != 0 && p->joined > at;
}
/* For each member, from 1. NULL: memory is out. */
const struct presence *presences_until(const struct story *s, sim_ns until);

/* Whether a line of this kind shows that its writer leads or follows. */
bool event_joins(enum line_kind kind);

/* The steps of diagnosis_find(). */
bool diagnosis_list_mistakes(struct story *s); /* with the present names of the files */
void hints_find(struct story *s, const struct presence *members, const struct period *unexplained);
void member_list_add(struct member_list *l, name_id member);
void error_group_add(struct error_group *g, const struct log_remark *m);
/* The pattern of an error that the story's system can write; else NULL. */
const struct pattern *story_error(const struct story *s, const struct log_remark *m);

#endif
