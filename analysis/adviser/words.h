/* Puts the parts of a search into words, in the system's own terms. A clause has no capital and no
 * full stop. The search's arena owns all texts. */
#ifndef CONCLAVE_ADVISER_WORDS_H
#define CONCLAVE_ADVISER_WORDS_H

#include "analysis/adviser/rule.h"

/* A text of the program, in the system's own words. */
const char *system_worded(struct advice_search *search, const char *text);

/* Whether the trial leaves the false failovers after stalls of the leader to the rate. */
bool trial_omits_stalls_of_leader(const struct advice_search *search, unsigned trial);

/* "split brain", or the text of a goal. */
const char *symptom_words(struct advice_search *search, unsigned trial, unsigned symptom);
/* "split brain (leader isolated)"; of the scenario as written, only the symptom. */
const char *finding_words(struct advice_search *search, unsigned trial, unsigned symptom);
/* The first three of these findings, each symptom once, with semicolons between them. */
const char *findings_words(struct advice_search *search, uint64_t findings);
/* The same two as nouns that fit into a clause: the rate is only "false failovers". */
const char *finding_name(struct advice_search *search, unsigned trial, unsigned symptom);
const char *findings_names(struct advice_search *search, uint64_t findings);
/* findings_words() for the findings that nobody asked about. It says which are of a standard
 * failure. */
const char *other_findings_words(struct advice_search *search);

/* The findings that were asked about, but only one for each problem in a trial, and no rate
 * or single stall that is set aside. */
uint64_t findings_distinct(const struct advice_search *search);

/* What a trial measures: "write outage", or "interruption" if the leader's work is something else
 * than writes. */
const char *noun_of_trial_outage(const struct scenario *scenario);
/* "write outage after a crash (median)". */
const char *crash_outage_label(struct advice_search *search);
/* The name of result_downtime(). With a workload, that is more than the metric `downtime`. */
const char *downtime_label(const struct advice_search *search);

/* A cell of the table: "3 of 40", or the estimate of an objective or of the rate. "-" if it is not
 * measured. */
struct phrase count_words(const struct advice_search *search, const struct candidate *candidate,
                          unsigned trial, unsigned symptom);

/* What an adjustment changes: "pre-vote true". */
const char *adjustment_name(struct advice_search *search, const struct adjustment *adjustment);
/* What a candidate changes; "now" for the present one. */
const char *candidate_name(struct advice_search *search, const struct candidate *candidate);
/* "--set etcd.pre-vote=true", quoted for a shell. */
const char *changes_options(struct advice_search *search, const struct fix_changes *changes);

/* The drawbacks of the new adjustments, and the problems that are new or clearly larger than with
 * `before`, as clauses with semicolons between them; or "". */
const char *candidate_cost(struct advice_search *search, const struct candidate *candidate,
                           const struct candidate *before);
/* The problems of the present settings that the candidate leaves, with their sizes; or "". */
const char *candidate_remains(struct advice_search *search, const struct candidate *candidate);

/* Where the candidate fails one step away from the scenario, unless that is a cost; or "". */
const char *candidate_margin_words(struct advice_search *search, const struct candidate *candidate);

/* "without pre_vote true: false failovers in 3 of 4 runs". */
const char *rival_words(struct advice_search *search, const struct rival *rival);

/* fidelity.c: why the logs allow no advice, or only one with a caveat, in sentences; or "". */
const char *fidelity_words(struct advice_search *search);

#endif
