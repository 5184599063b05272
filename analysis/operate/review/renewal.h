/* Whether the leader survives one lost heartbeat or lease renewal. */
#ifndef CONCLAVE_REVIEW_RENEWAL_H
#define CONCLAVE_REVIEW_RENEWAL_H

#include "analysis/operate/advice/adviser.h"

struct renewal {
    double to_outlast;     /* the length of the stall that stands for one lost renewal */
    double seconds;        /* between two; 0: not known */
    bool is_lease;         /* else the leader sends heartbeats */
    enum stall_type stall; /* the kind that drops renewals */
};

struct renewal renewal_of(const struct scenario *scenario);

/* Adds a late trial, for present settings that do not survive it. Returns its index. */
unsigned renewal_add_trial(struct advice_search *search);

#endif
