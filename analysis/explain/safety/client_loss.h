/* The causal chain of an acknowledged write that a real server's client did not read back. */
#ifndef CONCLAVE_EXPLAIN_SAFETY_CLIENT_LOSS_H
#define CONCLAVE_EXPLAIN_SAFETY_CLIENT_LOSS_H

#include "analysis/explain/safety/explain.h"

/* The explanation never has more steps. */
#define CLIENT_LOSS_STEPS_MAX 30u

/* Explains one of the run's write_losses. Call chain_clear(&explained->chain) afterwards, also
 * after a failure. False: *failure says why. */
bool client_loss_explain(const struct run_record *record, const struct write_loss_row *loss,
                         struct safety_explained *explained, struct failure *failure);

#endif
