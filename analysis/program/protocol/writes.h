/* The writes that a member has got: which entries hold them, and whether they are committed. */
#ifndef CONCLAVE_PROGRAM_WRITES_H
#define CONCLAVE_PROGRAM_WRITES_H

#include "analysis/program/process/hosting.h"

/* Of one incarnation of a member. All zero at its start. The ids of writes rise. */
struct pending_writes {
    uint64_t first_id, term; /* of the leadership that waits for writes; first_id 0: none does */
    uint64_t last_id;
    uint64_t last_index; /* of the entry that was reported last */
};

/* The member leads in `term`, and is about to get this write. */
void pending_writes_add(struct pending_writes *p, uint64_t id, uint64_t term);
/* Reads the list `writes` of an answer, and acknowledges or fails the writes that `view` decides.
 * False: h->failure says why. */
bool pending_writes_settle(struct hosting *h, struct pending_writes *p, struct node *self,
                           struct json_span list, const struct node_view *view);

#endif
