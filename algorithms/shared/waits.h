/* The setting behind each wait of Conclave's own algorithms. Only explanations read this.
 *
 * One timer can serve several settings, and a tick only counts another timeout. So a rule says in
 * which situation it holds. The first rule that holds names the wait. If none holds, the wait has
 * no setting: that is better than a wrong one. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_WAITS_H
#define CONCLAVE_ALGORITHMS_SHARED_WAITS_H

#include "sim/algorithm.h"

/* What is true of a wait. */
enum wait_fact {
    /* The node, just before the timer fires: */
    WAIT_FOLLOWS = 1u << 0, /* it knows a leader */
    WAIT_CAMPAIGNS = 1u << 1,
    WAIT_LEADS = 1u << 2,
    /* The event that set the timer: */
    WAIT_SET_BY_MESSAGE = 1u << 3,
    WAIT_SET_BY_CANDIDACY = 1u << 4,
    /* The outage: */
    WAIT_AFTER_CANDIDACY = 1u << 5, /* its first candidacy is over */
    WAIT_AFTER_HANDOVER = 1u << 6,  /* it began when the leader was stopped, or handed over */
    WAIT_AFTER_BLOCKAGE = 1u << 7,  /* nobody could win at first, while timeouts may have run out */
    /* Writes stalled under a usable leader. Only rules with this fact hold then. */
    WAIT_STALLS_WRITES = 1u << 8,
    WAIT_ALONE_SENDS = 1u << 9, /* meanwhile, only this timer made the node send to its peer */
    /* The store, when the timer fires: */
    WAIT_STORE_LACKS_LEADER = 1u << 10,
    /* The wait began with a message from a node that did not lead, and with one back to it. */
    WAIT_ASKS_FOLLOWER = 1u << 11,
    /* The store's lock, during this part of the wait: */
    WAIT_LOCK_IS_TAKEN = 1u << 12, /* nobody can get it */
    WAIT_LOCK_EXPIRES = 1u << 13,  /* that lasts until it expires */
    WAIT_LOCK_IS_DELAYED = 1u << 14
};

struct wait_rule {
    const char *timer; /* its name in the algorithm's `timers`; NULL ends a list */
    /* A text as in sim/words.h, without a full stop. Its first option is the setting to change. The
     * rule does not hold if one of its options is 0. */
    const char *text;
    uint32_t with, without; /* sets of enum wait_fact: all of these, and none of those */
    const char *only_if;    /* a switch that must be on; or NULL */
    const char *unless;     /* one that must be off; or NULL */
    /* The rule does not hold if the wait is shorter or longer than this percentage of the product
     * of the options. 0: no limit. */
    uint32_t least, most;
    bool repeats; /* the limits apply to the sum of the timer's periods, and not to each */
    /* Of a timer that polls for a timeout: the text for the time beyond that timeout. `most` then
     * limits this time, by the options of this text. NULL: `text` names the whole wait. */
    const char *beyond;
};

/* Parts of a rule. */
#define WAITED_FOR(options) "{node} waited for " options
#define LENGTH_FIXED .least = 80, .most = 125          /* on a clock that may drift */
#define LENGTH_DRAWN .least = 80, .most = 250          /* a time with a random part */
#define LENGTH_ONE_PERIOD .repeats = true, .most = 105 /* more periods wait for something else */
/* Polls for a timeout that began with the leader's last sign of life, before the outage. */
#define LENGTH_EXPIRY .repeats = true, .most = 170

/* The rule of each algorithm whose store elects its own leader. */
#define WAITED_IN_STORE_ELECTION                                                                   \
    {                                                                                              \
        "store election", "{node} waited in the store's election for {store_election_timeout}",    \
            LENGTH_DRAWN                                                                           \
    }

/* Whose value of an option decides how long a node waits. */
enum option_owner {
    OWNER_WAITER,
    OWNER_HOLDER, /* it gave its value to the store with the lease or the lock */
    OWNER_STORE
};
struct owned_option {
    const char *option;
    enum option_owner owner;
};
enum option_owner waits_option_owner(const struct algorithm *algorithm, const char *option);

/* Names a member's wait with WAIT_STORE_LACKS_LEADER for which no rule holds. */
#define WAIT_FOR_STORE_LEADER                                                                      \
    "the store had no leader: its servers wait for {store_election_timeout}"

/* What the options of an algorithm make a leader do that cannot keep its leadership. */
struct giving_up {
    const char *timer;   /* it gives up when this one fires */
    const char *lingers; /* why it steps down only later: continues "it worked on for 5 s" */
    const char *exits;   /* why its process then ends: continues "n1 gave up" */
};

/* Whether a message of this kind from the leader begins a follower's wait anew. */
bool waits_restart_with(const struct algorithm *algorithm, uint32_t kind);

#endif
