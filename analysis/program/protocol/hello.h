/* Turns the first line of a program into the tables of an algorithm. */
#ifndef CONCLAVE_PROGRAM_HELLO_H
#define CONCLAVE_PROGRAM_HELLO_H

#include "analysis/base/distinct.h"
#include "analysis/base/failure.h"
#include "analysis/program/protocol/bytes.h"
#include "analysis/record/message_fields.h"
#include "scenarios/language/text/limits.h"
#include "sim/algorithm.h"
#include "sim/words.h"

union program_option {
    struct sim_range range; /* a duration is `min` alone */
    uint32_t count;         /* or the index of a choice */
    bool flag;
};

/* The options of one node. Callbacks such as patience() get nothing else, so the option that they
 * need has a fixed place. */
struct program_config {
    bool fresh_process;
    union program_option election_timeout, others[PROGRAM_NAMES_MAX];
    int64_t drift_bound;
    uint32_t fixed_nodes;        /* `nodes` of a server file; or 0 */
    uint32_t services;           /* that run the program's own code */
    uint32_t store, store_nodes; /* these four are zero without a store */
    struct sim_range store_election_timeout;
    sim_ns store_heartbeat_interval;
};

/* Events that a program gets only if it asks for them. */
enum program_event {
    ASKS_SYNCED,
    ASKS_DISCONNECT,
    ASKS_STOP,
    ASKS_END,
    ASKS_CAMPAIGN,
    ASKS_TRANSFER,
    ASKS_FORGET_LEADER,
    ASKS_WRITE,
    ASKS_COUNT
};
extern const char *const program_event_names[ASKS_COUNT + 1];

#define INVARIANTS_OF_LOGS (LEADER_COMPLETENESS | STATE_MACHINE_SAFETY)
/* The other invariants hold without terms. */
#define INVARIANTS_OF_TERMS                                                                        \
    (ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM | LEADER_OF_TERM             \
     | INVARIANTS_OF_LOGS)

#define PROGRAM_SERVICES_MAX 9
#define ADDED_MAX 8u /* options, and kinds of messages, that Conclave adds to those of a program */

/* The body of the message that a node sends to itself for the event `synced`. */
struct synced_message {
    struct json_message json; /* comes first */
    uint32_t life;            /* the message can arrive after a restart */
};

/* It must not move: `algorithm` points into it. */
struct hello {
    struct algorithm algorithm;
    struct algorithm_words words;
    bool is_server; /* of a server file */
    bool has_store; /* Conclave's own */
    bool has_folder, asks[ASKS_COUNT];
    char services[4]; /* the default of that option; "": there are none of the program's own */
    struct field options[PROGRAM_NAMES_MAX + ADDED_MAX]; /* the program's come first */
    uint32_t own_option_count;
    const char *choices[PROGRAM_NAMES_MAX][PROGRAM_NAMES_MAX + 1];
    /* Those of the store, the one for `synced`, and then the program's. */
    struct message_kind messages[PROGRAM_NAMES_MAX + ADDED_MAX];
    uint32_t first_own_message;
    const char *message_names[PROGRAM_NAMES_MAX + 1]; /* the program's; NULL at the end */
    struct message_alias aliases[PROGRAM_NAMES_MAX + 1];
    struct distinct texts;
};

/* Adds to h->algorithm all but the callbacks of a run. The rest of *h, but `is_server`, must be
 * zero. A failure of the user continues the words "the program". */
bool hello_read(struct hello *h, const struct bytes *line, struct failure *failure);

/* Adds the values of the program's options as a JSON object. */
void hello_write_options(const struct hello *h, const struct program_config *config,
                         struct bytes *out);

#endif
