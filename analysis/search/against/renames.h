/* Asks git which of the tests without a partner were renamed. */
#ifndef CONCLAVE_SEARCH_AGAINST_RENAMES_H
#define CONCLAVE_SEARCH_AGAINST_RENAMES_H

#include "analysis/search/against/git.h"
#include "analysis/search/against/partners.h"

/* Call it after partners_match(). Git compares copies of the files, so they need not be tracked,
 * nor lie in a repository. False with g->failure. */
bool renames_match(struct git *g, struct partner_files old, struct partner_files new);

#endif
