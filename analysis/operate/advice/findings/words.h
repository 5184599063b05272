/* Puts findings into sentences and JSON, in the system's own words. */
#ifndef CONCLAVE_ADVICE_FINDINGS_WORDS_H
#define CONCLAVE_ADVICE_FINDINGS_WORDS_H

#include "analysis/operate/advice/findings/retest.h"
#include "analysis/operate/advice/fix/words.h"

/* Whether short output includes the finding. It omits duplicates, and minor findings that are
 * normal. */
bool finding_is_reported(const struct finding *finding);

/* Whether experiments have traced the finding back to fault groups of the scenario. */
bool finding_blames_faults(const struct finding *finding);
/* Whether it comes from a defect that the user should repair. */
bool finding_needs_repair(const struct finding *finding);
/* Iterates in the order of the output: first the problem that the scenario's own faults cause,
 * because the user has it now, and then the others, the worst first. If the worst one has no fix, a
 * repair comes before it. NULL begins and ends. */
const struct finding *findings_next_to_report(const struct findings *f, const struct finding *last);
/* The first finding that needs a repair; or NULL. Its defect can make any other fix fail. */
const struct finding *findings_first_repair(const struct findings *f);

/* What was found and what causes it, in sentences on one line. */
void finding_write(FILE *out, const struct findings *f, const struct finding *finding);
/* The same as a text of the findings' arena. */
const char *finding_text(const struct findings *f, const struct finding *finding);
/* Whether an earlier finding that is reported has all of its sentences. */
bool finding_adds_nothing(const struct findings *f, const struct finding *finding);
/* Its fault groups in a few words: "n3 is down"; "" if it has none. */
const char *finding_faults_text(const struct findings *f, const struct finding *finding);
/* The words before the name of its fix: "Choose ", or "To mitigate it, choose ". */
const char *finding_choice_opening(const struct finding *finding);
/* What its fix achieves, and what it costs: "no downtime instead of 3 s. But …." */
void finding_write_effect(FILE *out, const struct finding *finding);
/* One sentence that names the fix; nothing if there is none. It begins with a blank. */
void finding_write_fix(FILE *out, const struct finding *finding);

/* " If you meant 20 s, write 20000."; nothing if no mistaken unit explains the timeout. */
void findings_write_unit(FILE *out, const struct findings *f);
/* What the budget has left out, and why, as a line; nothing if it has sufficed. */
void findings_write_budget(FILE *out, const struct findings *f);
/* What an outage stops: "writes". */
const char *findings_outage_stops(const struct scenario *scenario);

/* Each adds entries to an open list: "findings" and "untried". `variant` can be NULL. */
void findings_write_json(struct json *j, const struct findings *f, const char *variant);
void findings_write_untried(struct json *j, const struct findings *f, const char *variant);

/* ---- retest_words.c: sentences that follow the effect and the cost of a fix. Each of the first
 * two begins with a blank, and may write nothing. */

/* Whether it is untried or only mitigates the problem, and what remains of that. */
void fix_write_remains(FILE *out, const struct fix_search *search, const struct fix *c);
/* The same, and what it leaves of the problems of the user's scenario. */
void fix_write_last_runs(FILE *out, const struct fix_search *search, const struct fix *c);
/* What the user's scenario shows with all changes; nothing if fix_write_remains() has said it. */
void advice_set_write(FILE *out, const struct advice_set *set, const struct scenario *scenario);

/* ---- scenario_words.c */

/* A sentence with the fault groups that the search blames; it ends with a blank. */
void blame_write_faults(FILE *out, const struct fix_search *search);
/* The blamed fault groups that need a repair. A fault that `logs` has guessed needs none. */
uint8_t blamed_defects(const struct fix_search *search);
/* "First repair the disk of n2", without a full stop. There must be defects. */
void blame_write_repairs(FILE *out, const struct fix_search *search);
/* The problems that the search has found in its runs, the worst first, in sentences. */
void fix_search_write_problems(FILE *out, const struct fix_search *search);
/* Bit i: the search blames faults of the kind fault_kinds[i]; or else its runs have them. */
uint64_t blamed_fault_kinds(const struct fix_search *search);
/* The observed or lasting fault groups of the scenario, if they cause only normal problems; else
 * 0. */
uint8_t findings_tolerated(const struct findings *f);
/* The fault groups of the scenario that are dead members; and those of them that nothing names. */
uint8_t findings_dead_members(const struct findings *f);
uint8_t findings_unnamed_dead(const struct findings *f);
/* Sentences about the unnamed dead and the tolerated faults, each followed by `after`. */
void findings_write_unblamed(FILE *out, const struct findings *f, const char *after);

#endif
