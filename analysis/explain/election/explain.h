/* Explains one election of a finished run. The run is simulated again with a recorded history that
 * reaches back as far as the causes do. After election_horizon(), it has only the records that
 * chain_add_election() needs. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_EXPLAIN_H
#define CONCLAVE_EXPLAIN_ELECTION_EXPLAIN_H

#include "analysis/base/failure.h"
#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"

/* Fills *h and *e. *e points into *h, so call history_clear(h) last; call it after a failure, too.
 * False: *failure says why. */
bool explain_again(const struct run_record *record, const struct election_row *row,
                   struct history *h, struct explanation *e, struct failure *failure);

#endif
