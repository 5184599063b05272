/* What a finished search prints, draws and stores. */
#ifndef CONCLAVE_TUNE_ANSWER_H
#define CONCLAVE_TUNE_ANSWER_H

#include "analysis/base/phrase.h"
#include "analysis/operate/advice/findings/words.h"
#include "analysis/operate/tune/search.h"
#include "analysis/store/writer.h"
#include "scenarios/language/text/wording.h"

/* Writes in the system's own words. */
#define SAY(t, out, ...) wording_print(out, &(t)->request.scenario->wording, __VA_ARGS__)
#define TIME(seconds) tune_time(seconds, "any length").text

struct tune_answer {
    const char *headline;  /* the verdict in a few words, without a full stop */
    const char *sentences; /* what to do and why, without a line break */
    const char *decision;  /* the part of them that follows the findings */
    const char *notes;     /* what else is worth knowing, each on a line of its own */
};

/* A function with a `failure` returns false if *failure says why. */

/* ---- answer.c */

/* Texts live in the arena of the request. */
bool tune_answer_make(const struct tune *t, struct tune_answer *answer, struct failure *failure);

/* The text of the finding that TUNE_RULE_DEPOSES_LEADERS adds. */
const char *tune_deposals_text(const struct tune *t);
/* What the candidate changes: "heartbeat-interval 50, election-timeout 500". */
const char *tune_name(const struct tune *t, const struct tune_candidate *c);
/* The word before "settings": guesses are not the user's. */
const char *tune_your(const struct tune *t);
/* "recommended", "now", "trade-off" or "". */
const char *tune_row_mark(const struct tune *t, const struct tune_candidate *c);
/* A time with two or three digits, because estimates have no more; `endless` for INFINITY. */
struct phrase tune_time(double seconds, const char *endless);
/* The upper bound of the failover's p99, rounded up. */
struct phrase tune_bound(const struct tune_candidate *c);

/* ---- problem.c */

/* The findings with which the answer begins; each ends with a space. */
void tune_write_problem(const struct tune *t, FILE *out);
/* The findings that the decision is not about, and that follow it; each begins with a space. */
void tune_write_other_problems(const struct tune *t, FILE *out);
/* "nopreempt true: 1 master change instead of 8. But …." */
void tune_write_fix(FILE *out, const struct fix_search *search, const struct fix *c);
/* The same for the fix of a finding. */
void tune_write_finding_fix(FILE *out, const struct finding *one);
void tune_write_trade_off(const struct tune *t, FILE *out);
void tune_write_no_fix(const struct tune *t, FILE *out);
void tune_write_inconclusive(const struct tune *t, FILE *out);
/* Notes about the fixes that the answer does not name, and about the runs. */
void tune_write_other_fixes(const struct tune *t, FILE *out);

/* ---- table.c, json.c */

/* Whether the table has the values of the scenario's runs in the place of yearly ones. */
bool tune_shows_runs(const struct tune *t);
/* The answer, the table, and how to make the change. `out` is text_out(). */
void tune_print(const struct tune *t, const struct tune_answer *answer, FILE *out);
void tune_print_json(struct tune *t, const struct tune_answer *answer, FILE *out);

/* ---- database.c */

/* Runs the whole scenario with the settings of each row, and stores these *runs and the answer.
 * Close the store before the search. */
bool tune_store(struct tune *t, const struct tune_answer *answer, struct store *store,
                uint64_t *runs, struct failure *failure);

/* ---- plot.c */

/* Draws into `file`, in the format of `path`, which plot_format_find() must know. False: *failure
 * says why. */
bool tune_draw(const struct tune *t, const char *path, FILE *file, struct failure *failure);

#endif
