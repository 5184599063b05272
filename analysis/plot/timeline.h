/* The events of one run in a time window, for a space-time diagram or a trace. An observer collects
 * the events, and the write functions draw them. */
#ifndef CONCLAVE_PLOT_TIMELINE_H
#define CONCLAVE_PLOT_TIMELINE_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "analysis/explain/election/cause.h"
#include "analysis/plot/painter.h"
#include "analysis/runner/run_one.h"

/* A picture leaves out further records of its window; a trace fails. */
#define TIMELINE_RECORDS_MAX 500000u
#define TIMELINE_LANES_MAX 32u
#define TIMELINE_LANES_FEW 10u /* of a cluster that is larger than that */

struct timeline_record {
    struct record record; /* the body is separate: see timeline_body() */
    size_t body;          /* offset of the body, or TIMELINE_NO_BODY */
};
#define TIMELINE_NO_BODY SIZE_MAX

struct timeline {
    const struct scenario *scenario;
    sim_ns from, to; /* both included */
    /* all records of the window; also sent messages from a time before it that is as long as the
     * window */
    struct timeline_record *records;
    unsigned char *bodies;
    size_t count, body_size, body_capacity;
    struct timeline_state *states; /* all changes of the nodes' roles since the start of the run */
    size_t state_count;
    struct timeline_lease *leases; /* since the start of the run */
    size_t lease_count;
    struct record last;                /* the observer has not yet seen its effect on a lease */
    node_id shown[TIMELINE_LANES_FEW]; /* rising; zeros unless `shows_few` */
    bool is_picture, shows_few, too_many;
    /* the width in pixels of a picture for a web page, which has larger letters; 0: a picture of
     * the usual size */
    int width;
    const char *title;           /* borrowed; or NULL */
    const char *const *subtitle; /* its lines, below that title; borrowed */
    unsigned subtitle_count;
    bool may_end_early;     /* nobody has asked for `to`, so a picture leaves out an empty end */
    struct sim_range focus; /* the picture magnifies this part if it is narrow; or zeros */
};

/* The state of a node from time `at` on. */
struct timeline_state {
    sim_ns at;
    node_id node;
    enum role role;
    uint64_t term;
    bool running, paused;
};

/* A time in which a store names one holder. A renewal after the expiry begins a new one. */
struct timeline_lease {
    node_id store, holder;
    sim_ns begin, end, expires; /* SIM_FOREVER: not known */
    bool is_renewed;
};

/* Call this after setting the window, and before gathering. Of a large cluster, it chooses the
 * nodes that matter most in this result of the same run. */
void timeline_for_picture(struct timeline *t, const struct run_result *result);
/* The node's lane, from 0; or -1 if it is left out. */
int timeline_lane(const struct timeline *t, node_id node);

/* Returns an observer that fills *t. Set t->scenario, t->from and t->to before. *t must outlive the
 * observer. */
struct observer timeline_observer(struct timeline *t);
/* Call this after the run. It can move t->to; see `may_end_early`. False: the events do not
 * suffice, and *failure says why. */
bool timeline_gathered(struct timeline *t, struct failure *failure);
void timeline_clear(struct timeline *t);

/* The record's message, or NULL. */
const void *timeline_body(const struct timeline *t, const struct timeline_record *r);
/* The sending that caused a delivery or loss; NULL if it is too far back. */
const struct timeline_record *timeline_sending(const struct timeline *t, uint64_t number);

/* Election `number` (from 1; 0: the first after the start of the run, or the start). NULL: the run
 * has no such election, and *failure says how many it has. */
const struct election_row *timeline_election(const struct run_result *result, uint64_t number,
                                             struct failure *failure);
/* The window around an election, with what led to it as *e explains it. */
void timeline_around_election(const struct run_result *result, const struct election_row *row,
                              const struct explanation *e, sim_ns *from, sim_ns *to);
/* Sets that window, and the focus, for election `number` of the run. False: *failure says why. */
bool timeline_choose_election(struct timeline *t, const struct run_record *run, uint64_t number,
                              struct failure *failure);

/* Writes the diagram: a lane for each node, messages as slanted lines, and losses as crosses. */
void timeline_paint(FILE *out, const struct painter *painter, const struct timeline *t,
                    const struct run_record *run);
/* Writes trace-event JSON, which Perfetto and chrome://tracing can open. Each node has a track with
 * its roles, and arrows show messages. Elections, failed rounds, storms and faults have their own
 * tracks. */
void timeline_write_perfetto(FILE *out, const struct timeline *t, const struct run_record *run);
/* Writes a log with vector clocks for ShiViz. */
void timeline_write_shiviz(FILE *out, const struct timeline *t);
/* Writes one line for each record, violation, step, storm and failed round of the window. */
void timeline_write_text(FILE *out, const struct timeline *t, const struct run_record *run);

#endif
