/* The code under test: what `fuzz` keeps of the scenario, which faults the code obeys and claims to
 * survive, and what a run must show. */
#ifndef CONCLAVE_SEARCH_FUZZ_TARGET_H
#define CONCLAVE_SEARCH_FUZZ_TARGET_H

#include "analysis/base/failure.h"
#include "analysis/base/progress.h"
#include "analysis/search/fuzz/suspect.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

#define TARGET_NODES_MIN 3u
#define TARGET_NODES_MAX 6u
#define TCP_CONNECT_TIMEOUT (127 * SECOND)
#define TARGET_LONGEST_WAIT (5 * MINUTE) /* for a leader, if the timeout is unknown */
#define OF_LIVENESS ((uint32_t) (EVENTUAL_LEADER | EVENTUAL_AGREEMENT | HIGHEST_LEADS))
/* These hold for nearly any code, or are about liveness. */
#define NOT_OF_SAFETY ((uint32_t) (LEGAL_CALLS | FENCING_MONOTONIC) | OF_LIVENESS)

enum ability {
    CAN_CUT = 1 << 0, /* it assumes no synchrony: partitions, loss, late messages, slow disks */
    CAN_PAUSE = 1 << 1,
    CAN_STALL = 1 << 2, /* it has a disk, which may be slow */
    CAN_KILL = 1 << 3,  /* the end of a process differs from that of its machine */
    CAN_WIPE = 1 << 4,
    CAN_JUMP = 1 << 5, /* the wall clock */
    CAN_TRANSFER = 1 << 6,
    CAN_CAMPAIGN = 1 << 7, /* on command */
    CAN_FILTER = 1 << 8,   /* faults can have `only` */
    CAN_CHANGE_MEMBERS = 1 << 9,
    CAN_LOSE_STORE = 1 << 10,    /* it has services */
    CAN_RESTART_OFTEN = 1 << 11, /* it is no slow starter */
    CAN_RECOVER = 1 << 12,       /* it claims to elect a leader whenever a quorum is healthy */
    CAN_CHECK_QUORUM = 1 << 13,  /* also while a leader can send, but not receive */
    SHOWS_VOTES = 1 << 14,
    SHOWS_SYNCS = 1 << 15,
    SHOWS_ELECTION_MESSAGES = 1 << 16,
    NEEDS_VOTES = 1 << 17,   /* no node may lead without a majority */
    CAN_SETTLE = 1 << 18,    /* CAN_RECOVER, or it declares another liveness property */
    CAN_RESTART = 1 << 19,   /* unless the check-up has shown that it stores nothing */
    CAN_RUN_ALONE = 1 << 20, /* a cluster of one elects its node */
    CAN_CRASH_STORE = 1 << 21,
    CAN_SKEW = 1 << 22 /* a server whose safety does not depend on clocks */
};

/* What a run costs, from the cheapest to the dearest. */
enum target_kind { TARGET_MODEL, TARGET_PROGRAM, TARGET_SERVER, TARGET_SLOW_STARTER };

struct target {
    struct arena arena;
    const struct scenario *base; /* borrowed */
    const char *file;            /* the name of all drawn scenarios; borrowed */
    struct progress *progress;   /* borrowed; the caller sets it */
    enum target_kind kind;
    uint32_t can;        /* set of enum ability */
    uint32_t properties; /* set of enum property, for the size of `base` */

    const char *sections; /* YAML: the algorithm and its options */
    const char *cluster;  /* YAML: ", key: value" for each kept key but `nodes` and `spares` */
    bool keeps_cluster;
    bool has_fixed_size;              /* by its server file */
    uint32_t sizes[TARGET_NODES_MAX]; /* the possible numbers of members, in ascending order */
    uint32_t size_count;
    struct override *pins; /* changes of --set that replace drawn values */
    unsigned pin_count;
    bool spreads_clocks;       /* by a last pin, which target_calibrate() has added */
    const char **expectations; /* those of the scenario that are about safety */
    uint32_t expectation_count;

    sim_ns timeout; /* 0: not known until target_calibrate() */
    bool is_measured;
    bool is_scaled_to_start; /* no failover was measured, so a measured `timeout` is a start */
    bool lacks_failover;     /* no node has replaced a crashed leader */
    bool has_successor;      /* one has replaced a crashed or killed leader, so its line is known */
    sim_ns slow_failover;    /* after a crash, if `timeout` is a much shorter time; else 0 */
    /* Of a server, with the same seed. */
    struct failovers {
        bool are_measured;
        sim_ns after_crash, after_kill; /* TIME_NONE: no leader came */
        const char *dead_peer;          /* why the crash takes much longer, as a clause; or NULL */
    } failovers;
    /* What runs of a server without faults have shown, as clauses; or NULL. */
    const char *rivals, *absent_peer;
    bool has_leaderless_start, never_elects; /* with some seed, and with all */
    const char **messages; /* with CAN_FILTER: the kinds that the code sends with its options */
    uint32_t message_count;
    sim_ns startup;               /* of a server: until the first leader, without faults */
    bool bootstraps;              /* one server leads by its configuration, without votes */
    struct suspect illegal_probe; /* a run of target_calibrate() that violated legal_calls */
    struct suspect failed_probe;  /* an assertion that failed in target_calibrate() */
};

/* `keeps_cluster`: the user has described the cluster. False: *failure says why. Call
 * target_close() in both cases. */
bool target_open(struct target *t, const struct scenario *base, const char *file,
                 bool keeps_cluster, struct failure *failure);
/* Measures in a few runs what the code does not declare. False: *failure says why; `failed_probe`
 * may have a bug then. */
bool target_calibrate(struct target *t, struct failure *failure);
void target_close(struct target *t);

static inline bool target_can(const struct target *t, uint32_t abilities)
{
    return (t->can & abilities) == abilities;
}

/* Whether a random run can fail in another way than by a crash. */
bool target_has_checks(const struct target *t);
/* Whether it may fail over only after its nodes have had time to discover each other. */
bool target_discovers(const struct target *t);
/* Whether its safety may depend on clocks, as that of a lease does. */
bool target_trusts_clocks(const struct target *t);
/* No wait for a leader may be shorter, because of `slow_failover` or `lacks_failover`. */
sim_ns target_least_wait(const struct target *t);
/* An outage with a healthy quorum is a bug if it lasts so long. */
sim_ns target_outage_limit(const struct target *t, uint32_t nodes);

/* A scenario of the target, read from a text. */
struct reading {
    struct document *document;
    struct scenario *scenario;
};
/* The text must outlive the reading. False: *failure says why. Call reading_close() in any case. */
bool reading_open(struct reading *r, const struct target *t, const char *text,
                  struct failure *failure);
/* The same for a regression test, which has the pinned values. `variant` can be NULL. */
bool reading_open_saved(struct reading *r, const struct target *t, const char *text,
                        const char *variant, struct failure *failure);
void reading_close(struct reading *r);

/* Writes the sections that all scenarios of the target have. `conditions`: the drawn keys of
 * `network`. */
void target_write_sections(FILE *out, const struct target *t, uint32_t nodes, uint32_t spares,
                           const char *conditions);

#endif
