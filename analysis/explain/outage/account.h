/* The account of an outage: a few parts that add up to its length, with the setting behind each
 * wait. It follows the causes of the outage's last event back to its begin. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_ACCOUNT_H
#define CONCLAVE_EXPLAIN_OUTAGE_ACCOUNT_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/text/arena.h"

enum part_kind {
    PART_WAIT, /* for a timer */
    PART_MESSAGES,
    PART_RETRANSMISSIONS,
    PART_HOLD,
    PART_BUSY, /* a message waited at its receiver */
    PART_WARM_UP,
    PART_KILLED_WARM_UP, /* the watchdog ended it */
    PART_FAILED_WARM_UP, /* something else ended it early */
    PART_HANG,
    PART_DISK,
    PART_PAUSE,
    PART_PROCESS,     /* it was starting, or shutting down */
    PART_NO_QUORUM,   /* too few nodes for any leader */
    PART_OBSTACLE,    /* the nodes said why none could lead, fail over or finish writes */
    PART_HINDERED,    /* elections failed for as long as a fault lasted */
    PART_ROUNDS,      /* of a storm, one for each piece */
    PART_UNTIL_FAULT, /* the recovery began with a fault, or with its end */
    PART_UNDECIDED,   /* nobody won before the run ended, or an obstacle or a quorum loss */
    PART_WITH_LEADER, /* of an outage of writes */
    PART_UNEXAMINED,  /* whole outages, one for each piece */
    PART_REST         /* small parts, and time without a recorded cause */
};

#define PART_NODES_MAX 5u

struct outage_part {
    enum part_kind kind;
    sim_ns begin; /* of its first piece */
    sim_ns duration;
    uint32_t pieces;
    node_id nodes[PART_NODES_MAX]; /* in order */
    uint32_t node_count;           /* above PART_NODES_MAX: there are more */
    uint32_t fault;                /* a row of the result, or NO_FAULT */
    bool has_more_faults;          /* of PART_NO_QUORUM: other occurrences of the same entry */
    const char *words;             /* of a wait, a lost quorum or an obstruction; or NULL */
    uint32_t timer;                /* of PART_WAIT */
    node_id owner;                 /* of PART_WAIT: see wait_owner() */
    bool is_after_candidacy;       /* of PART_WAIT */
    const char *what;              /* the part in words */
    const char *setting;           /* that decides its length, or NULL */
};

/* All zero is an empty account. Its texts live as long as it and the scenario. */
struct account {
    struct outage_part *parts; /* in the order of their begin; "the rest" is last */
    size_t count;
    bool is_of_writes;
    bool had_leader;      /* which warmed up or hung */
    uint32_t other_count; /* the outages of account_of_several(); else 0 */
    struct arena arena;
};

struct blame;
struct outage;

/* Repeats the run. `blame` has the faults behind the outage. False: *failure says why. Call
 * account_clear() in any case. */
bool account_find(const struct run_record *record, const struct outage *outage,
                  const struct blame *blame, struct account *account, struct failure *failure);
/* The same for the outage that an election ended. The account is empty if there was none. */
bool account_of_election(const struct run_record *record, const struct election_row *row,
                         const struct blame *blame, struct account *account,
                         struct failure *failure);
/* One account for at least one further outage of one kind, which blames no faults. It repeats the
 * run only for the first `examined_max` of them. */
bool account_of_several(const struct run_record *record, const struct outage *outages,
                        uint32_t count, uint32_t examined_max, struct account *account,
                        struct failure *failure);
void account_clear(struct account *account);

/* For account_find(): adds the time to the part with the name of `piece`. A node can be
 * NODE_NONE. */
void account_add(struct account *account, const struct run_record *record, struct outage_part piece,
                 struct sim_range time, node_id node, node_id peer);
/* For account_find(): orders the parts, which add up to `length`, and forms "the rest". */
void account_gather_rest(struct account *account, sim_ns length);
/* For account_find(): sets `what` and `setting` of each part. */
void account_put_into_words(struct account *account, const struct run_record *record);
/* What the cluster was without: "writes", "a leader" or "a usable leader". */
const char *account_lack(const struct account *account);
/* Writes whole lines, which follow a paragraph; nothing if no part has a cause. */
void account_print(FILE *out, const struct scenario *scenario, const struct account *account);
/* Writes the member `outage_parts`. */
void account_json(struct json *j, const struct account *account);

#endif
