/* Checks whether the runs of a scenario reproduce what the real cluster showed (`observed:`). If
 * they do not, a recommendation would be about a different incident. */
#ifndef CONCLAVE_ADVICE_FIX_FIDELITY_H
#define CONCLAVE_ADVICE_FIX_FIDELITY_H

#include "analysis/explain/changes/guards.h"
#include "analysis/operate/advice/fix/search.h"

/* Needs the runs of the present settings, except for FIDELITY_MISCONFIGURED. */
enum fidelity fidelity_of(const struct fix_search *search);

/* change_rests_on_guess() for `c`, which may be NULL. False with --ride-out. */
bool fidelity_lacks_settings(const struct fix_search *search, const struct fix *c);

/* Writes sentences, without a line end; nothing for FIDELITY_FULL. */
void fidelity_write(FILE *out, const struct fix_search *search);

#endif
