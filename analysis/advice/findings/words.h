/* Puts findings into sentences and JSON, in the system's own words. */
#ifndef CONCLAVE_ADVICE_FINDINGS_WORDS_H
#define CONCLAVE_ADVICE_FINDINGS_WORDS_H

#include "analysis/advice/cure/words.h"
#include "analysis/advice/findings/findings.h"

/* Whether a short answer has the finding. It leaves out what repeats another finding, and minor
 * findings that are normal. */
bool finding_is_told(const struct finding *finding);

/* What was found and what causes it, in sentences on one line. */
void finding_write(FILE *out, const struct findings *f, const struct finding *finding);
/* The same as a text of the findings' arena. */
const char *finding_text(const struct findings *f, const struct finding *finding);
/* What its cure achieves, and what it costs: "no outage instead of 3 s. But …." */
void finding_write_effect(FILE *out, const struct finding *finding);
/* One sentence that names the cure; nothing if there is none. It begins with a blank. */
void finding_write_cure(FILE *out, const struct finding *finding);

/* " If you meant 20 s, write 20000."; nothing if no mistaken unit explains the timeout. */
void findings_write_unit(FILE *out, const struct findings *f);
/* What the budget has left out, and why, as a line; nothing if it has sufficed. */
void findings_write_budget(FILE *out, const struct findings *f);
/* What an outage stops: "writes". */
const char *findings_outage_stops(const struct scenario *scenario);

/* Each adds entries to an open list: "findings" and "untried". `variant` can be NULL. */
void findings_write_json(struct json *j, const struct findings *f, const char *variant);
void findings_write_untried(struct json *j, const struct findings *f, const char *variant);

/* ---- scenario_words.c */

/* The harms that the search has found in its runs, the worst first, in sentences.
 * `with_cause`: they begin with a weak spot or overlapping restarts. */
void cures_write_problem(FILE *out, const struct cures *cures, bool with_cause);
/* Bit i: the runs of the search have faults of the kind fault_kinds[i]. */
uint64_t cures_fault_kinds(const struct cures *cures);

#endif
