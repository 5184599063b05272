/* The steps from a write that a real server acknowledged to the client that did not find it. */
#ifndef CONCLAVE_EXPLAIN_CLIENT_STORY_H
#define CONCLAVE_EXPLAIN_CLIENT_STORY_H

#include "analysis/explain/story.h"

/* The explanation never has more steps. */
#define CLIENT_STORY_STEPS_MAX 30u

/* Explains one of the run's write_losses. End with told_clear(&story->steps), also after a failure.
 * False: *failure says why. */
bool client_story_find(const struct run_record *record, uint64_t events_max,
                       const struct write_loss_row *loss, struct story *story,
                       struct failure *failure);

#endif
