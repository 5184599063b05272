/* Finds the trouble that crashes, stops, stalls and cuts do not explain, and the errors that belong
 * to it. A wrong cause is worse than none, so an error without such trouble is not blamed. */
#ifndef CONCLAVE_LOGS_DIAGNOSIS_H
#define CONCLAVE_LOGS_DIAGNOSIS_H

#include "analysis/logs/members/presence.h"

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

/* The remarks of one pattern, taken together. */
struct error_group {
    const struct log_remark *first;
    struct member_list writers, targets;
    uint64_t lines;
};

struct diagnosis {
    enum trouble trouble;
    const struct period *period;
    sim_ns since; /* the beginning of the period, or the later time until which a member followed */
    struct mistakes configured; /* in the files of --config; they are blamed if there is trouble */

    bool blames_shared_id;
    struct error_group blamed[BLAMED_MAX]; /* the likeliest first, after the shared id */
    unsigned blamed_count;
    struct mistakes mistakes; /* those of the shared id, of `blamed`, and of the configuration */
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
    const struct log_event *unheard; /* it suggests that leaders do not hear each other; or NULL */
    const struct log_remark *stranger; /* a failed connection to no member's address; or NULL */

    /* Warning signs that no change explains. With any of them, all is not well. */
    const struct log_event *store_error, *last_store_error; /* or NULL */
    struct member_list store_error_writers;
    const struct member_span
        *suspicion; /* a member is unreachable or outside to the end; or NULL */
    const struct log_remark *own_warning; /* an unknown one about the election; or NULL */
};

/* Fills in s->diagnosis. False: memory is out. */
bool diagnosis_find(struct story *s);

/* The steps of diagnosis_find(). */
void hints_find(struct story *s, const struct presence *members, const struct period *unexplained);

void warning_signs_find(struct story *s);
void error_group_add(struct error_group *g, const struct log_remark *m);

#endif
