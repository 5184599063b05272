/* The answer of `tune`: the adviser's, with the rollout, and what files and databases need. */
#ifndef CONCLAVE_OPERATE_TUNE_TUNE_H
#define CONCLAVE_OPERATE_TUNE_TUNE_H

#include "analysis/operate/advice/answer.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/operate/advice/rollout.h"
#include "analysis/record/observed.h"
#include "analysis/runner/assumptions.h"
#include "analysis/store/writer.h"

/* What a change does against a fault that the logs allow: X(IDENTIFIER, key, words) */
#define FIX_EFFECTS(X)                                                                             \
    X(HELPS, "helps", "it helps against ")                                                         \
    X(MITIGATES, "softens", "it only mitigates ")                                                  \
    X(NO_HELP, "no_help", "it does not help against ")                                             \
    X(HARMS, "harms", "it worsens ")                                                               \
    X(UNKNOWN, "unknown", "no run reproduces your incident with ")                                 \
    X(UNTRIED, "untried", "it is untested against ")

#define FIX_EFFECT_ID(id, key, words) EFFECT_##id,
enum fix_effect { FIX_EFFECTS(FIX_EFFECT_ID) EFFECT_COUNT };
#undef FIX_EFFECT_ID

/* Logs can fit several faults, such as a pause or a partition, and their scenario assumes one. */
struct other_faults {
    unsigned with[EFFECT_COUNT];          /* a bit for each enum possible_fault with this effect */
    sim_ns lengths[POSSIBLE_FAULT_COUNT]; /* in the runs */
};

/* It must not move. The search's arena owns all texts. */
struct tune {
    struct adviser adviser;
    /* The settings to apply: the choice, or the present ones. NULL: no candidate meets the
     * goals. */
    const struct candidate *best;
    struct test_verdict verdict;     /* on `best`, or else on the choice; it is the exit status */
    const struct problems *problems; /* of the scenario as written, with the present settings */
    struct advice_lines lines;
    const char *answer, *notes; /* the lines above and below the table, as sentences */
    struct rollout rollout;     /* of `best` */
    struct assumptions assumptions;
    struct other_faults other_faults;
    /* A scenario without faults or problems gets a killed and a crashed leader in files and
     * databases, because it would show nothing. */
    struct fix_changes kills;
    bool has_all_causes; /* see tune_find_all_causes() */
    bool has_failures;   /* the user gave --failures */
    /* By candidate: of its runs in the database; owned. */
    struct scenario *stored[SHOWN_CANDIDATES_MAX];
};

/* A function with a `failure` returns false if *failure says why. */

/* Call tune_close() in any case. `ahead` is text_out(), or NULL. It gets the answer as soon as that
 * is final, and tune_print() then prints the rest. */
bool tune_make(struct tune *t, const struct adviser_request *request, bool shows_trade_off,
               FILE *ahead, struct failure *failure);
void tune_close(struct tune *t);

/* Adds the causes of rare findings, which take many runs, and which only JSON has. Call it after
 * tune_make(), so that the answer gets the same budget in every format. */
bool tune_find_all_causes(struct tune *t, struct failure *failure);

/* `kills`, and then the candidate's own changes. */
struct fix_changes tune_changes_of(const struct tune *t, const struct candidate *candidate);

/* The answer, the table, and how to make the change. `out` is text_out(). */
void tune_print(const struct tune *t, FILE *out);

/* ---- other_faults.c */

/* Tests the choice with each possible fault alone, and adds a line about the result. */
bool tune_try_other_faults(struct tune *t, struct failure *failure);
void tune_write_other_faults_json(struct json *j, const struct tune *t);

/* ---- json.c */

void tune_print_json(struct tune *t, FILE *out);

/* ---- database.c */

/* Runs the whole scenario with the settings of each candidate, and stores these *runs and the
 * answer. Close the store before *t. */
bool tune_store(struct tune *t, struct store *store, uint64_t *runs, struct failure *failure);

/* ---- plot.c */

/* Draws into `file`, in the format of `path`, which plot_format_find() must know. */
bool tune_draw(struct tune *t, const char *path, FILE *file, struct failure *failure);

#endif
