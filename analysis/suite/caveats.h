/* What a test must say although it passes, also with --quiet. The texts live in the arena. */
#ifndef CONCLAVE_SUITE_CAVEATS_H
#define CONCLAVE_SUITE_CAVEATS_H

#include "analysis/problems/problem_table.h"
#include "analysis/problems/untested.h"

struct caveats {
    /* "split brain in 708 of 1024 runs, which no goal covers"; or "". */
    const char *problems;
    const char *notes;   /* whole lines: why the runs may be better than the real cluster; or "" */
    const char *excused; /* see excused_words() */
};

/* `table` is the summary of the scenario's runs. A scenario without a goal is no test, and has
 * only those of its bases and its invariants. */
struct caveats caveats_of(struct arena *arena, const struct scenario *scenario,
                          const struct problem_table *table);
/* Those of a failed test, whose invariants can still have passed. */
struct caveats caveats_of_invariants(struct arena *arena, const struct excused *excused);
/* Those of its notes that say what the runs lack of a configuration among the bases. */
struct caveats caveats_of_bases(struct arena *arena, const struct scenario *scenario);
/* What the tails have shown, as notes. Only --quiet lacks them otherwise. */
const char *caveats_tail_notes(struct arena *arena, const struct untested *untested);
/* The notes of several variants: `more` is appended unless `notes` has it already. */
const char *caveats_join_notes(struct arena *arena, const char *notes, const char *more);
bool caveats_exist(struct caveats caveats);
/* All of them as whole lines, each of which begins with `before`. */
const char *caveats_lines(struct arena *arena, struct caveats caveats, const char *before);
/* The same for JSON and JUnit; NULL if there are none. */
const char *caveats_text(struct arena *arena, struct caveats caveats);

#endif
