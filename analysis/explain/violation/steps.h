/* Collects the steps that led to a violation from the records of the run. */
#ifndef CONCLAVE_EXPLAIN_VIOLATION_STEPS_H
#define CONCLAVE_EXPLAIN_VIOLATION_STEPS_H

#include "analysis/base/phrase.h"
#include "analysis/explain/history/packets.h"
#include "analysis/explain/violation/explain.h"

struct search {
    const struct run_record *record;
    struct history history; /* ends with the violation's instant */
    bool is_program;        /* of --program: its steps show the fields of messages */
    struct packets packets; /* of a server: its steps show only data */
    struct violation_explained *explained;
    struct failure *failure;
};

struct phrase steps_name(const struct search *s, node_id id);
/* "a follower", "a leader", … */
const char *steps_role(enum role role);
/* The node's last record of this kind, or NULL. With `term`, only of that term; with `peer` other
 * than NODE_NONE, only with that peer. */
const struct record *steps_last(const struct search *s, enum record_kind kind, node_id node,
                                node_id peer, const uint64_t *term);
/* The first record of this kind at the node of `from`, between two records; or NULL. */
const struct record *steps_between(enum record_kind kind, const struct record *from,
                                   const struct record *to);

/* Whether a message has arrived; of a server, a packet with data. */
bool steps_is_arrival(const struct search *s, const struct record *r);

/* Adds a step at the place of a record. */
__attribute__((format(printf, 3, 4))) void steps_add(struct search *s, const struct record *r,
                                                     const char *format, ...);
/* Adds a message or a timer that a node handled; `then` continues the sentence. If the message is a
 * reply to a program's node, also adds the request. Does nothing if `then` is empty and the record
 * already has a step. */
void steps_add_input(struct search *s, const struct record *r, const char *then);
/* Adds the arrival of a candidate's message that the node answered. */
void steps_add_request(struct search *s, const struct record *r);
/* Of a program, adds the message or timer at which the node made this record. */
void steps_add_cause(struct search *s, const struct record *r);
/* For a node that did not restart between two of its records: adds how it learned of the win `led`
 * in that time, which can be NULL. Returns words that continue "In between, it". */
struct phrase steps_add_news(struct search *s, const struct record *first,
                             const struct record *second, const struct record *led);
/* Adds the begin of a leadership, unless `led` is NULL. */
void steps_add_leading(struct search *s, const struct record *led);

/* Call it after the last step. It repeats the run of a program, because the history has neither
 * roles nor the fields of messages. False: s->failure says why. */
bool steps_complete(struct search *s);

/* ---- program.c and voter.c ------------------------------------------------------------------- */

/* The steps of a violation that only the views and the data of a program (--program) show.
 * Adds no step for the invariants about votes. False: s->failure says why. */
bool violation_program_add(struct search *s, const struct violation_row *v);

/* Two leaders in one term, of code that does not report its votes. Two quorums have a member in
 * common; the order of the messages shows which one.
 * Adds that member's part in both elections, and what happened to it in between; nothing if there
 * is no such member. False: s->failure says why. */
bool violation_voter_add(struct search *s, const struct violation_row *v);

#endif
