/* How the systems of stored runs call a leader, a follower and a term. The database keeps these
 * words, so that a later version of the system's file changes no text about an old run. */
#ifndef CONCLAVE_STORE_STORED_WORDING_H
#define CONCLAVE_STORE_STORED_WORDING_H

#include "analysis/store/query.h"
#include "scenarios/language/text/wording.h"

/* Reads the words of one run, or of all runs if `run` is 0. If runs have different words, the usual
 * words count. False: *failure says why. */
[[nodiscard]] bool stored_wording_read(struct database *database, int64_t run,
                                       struct wording *wording, struct failure *failure);

#endif
