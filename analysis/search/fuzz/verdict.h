/* What a search without a bug has left unchecked, and the last line of `fuzz`. */
#ifndef CONCLAVE_SEARCH_FUZZ_VERDICT_H
#define CONCLAVE_SEARCH_FUZZ_VERDICT_H

#include "analysis/search/fuzz/report.h"

#define VERDICT_GAPS_MAX (TEST_COUNT + 5)

struct fuzz_verdict {
    struct phrase gaps[VERDICT_GAPS_MAX]; /* what was not checked, each as a noun */
    uint32_t gap_count;
};

struct fuzz_verdict verdict_of(const struct fuzz_result *r);
/* Writes "Not checked: " and the gaps. */
void verdict_write_gaps(FILE *out, const struct fuzz_verdict *v);
/* The number of safety invariants and expectations that the search has checked. */
int verdict_invariant_count(const struct search *s);
/* Whether any run of the search could have failed in another way than by a crash. */
bool verdict_has_checked(const struct search *s);
/* Why a result without a bug is no pass: nothing was checked, or not the scenario's expectations.
 * NULL: it passes. */
const char *verdict_why_untested(const struct fuzz_result *r);
/* Prints the last line. */
void verdict_tell(const struct fuzz_result *r);

#endif
