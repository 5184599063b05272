/* What the files that put the answer into words share: sentences.c and its two companions. */
#ifndef CONCLAVE_COMPARE_ANSWER_TELLING_H
#define CONCLAVE_COMPARE_ANSWER_TELLING_H

#include "analysis/compare/answer/answer.h"

#define TEXT(...) arena_format(t->arena, __VA_ARGS__)

struct telling {
    struct arena *arena;
    const struct run_groups *groups;
    const struct contenders *all;
    const struct table *table;
    struct answer *answer;
    const struct entrant *entrants;
    const struct standing *standings;
    const struct naming *naming; /* for the title of a plot; else NULL */
};

struct refusal {
    const char *reason; /* follows "No choice: " */
    const char *hint;   /* a sentence that says what to add; or NULL */
};

struct name_list {
    const char **all;
    size_t count;
};

/* Does nothing for NULL. */
void telling_add_detail(const struct telling *t, const char *sentence);

/* "Ask `conclave why`." The terminal then also gets that command for a bad run of the group. */
const char *telling_ask_why(const struct telling *t, uint32_t group);
/* "3 of 20 runs" */
const char *telling_runs(const struct telling *t, uint32_t group, uint64_t some);
/* Without the joint, if one of the texts is empty. */
const char *telling_join(const struct telling *t, const char *a, const char *joint, const char *b);
/* "raft with failure_timeout=2s": what a user sets to get this group. */
const char *telling_name(const struct telling *t, uint32_t group, bool with_timeout);
/* Adds the name unless the list has it. */
void telling_add_name(const struct telling *t, struct name_list *names, const char *name);
/* "a, b and c", or "7 variants". */
const char *telling_names(const struct telling *t, struct name_list names);
const char *telling_timeout(const struct telling *t, uint32_t group);
/* Tells the group from its rivals in a few words: "2 s", "down_timer_adverts=4", or its name. */
const char *telling_label(const struct telling *t, uint32_t group);

/* Ends a hint. `compare` prints it, too, and the database still has the runs without the
 * setting. */
#define TELLING_SWEEP_AGAIN(setting) "sweep again with --set " setting " --replace."
/* Ends a sentence about keepalived or Sentinel. */
#define TELLING_UNAVOIDABLE                                                                        \
    "a false failover or a partition can cause split brain, and no setting prevents that."

/* ---- safety_sentences.c */

/* Why a variant is not safe by design, as a clause. */
const char *telling_design_gap(const struct telling *t, uint32_t group);
/* Adds what remains unsafe with the choice. */
void tell_risks_of_choice(const struct telling *t, uint32_t choice);
/* "bully and lease are not safe by design", of those that lose by that, after those that were
 * unsafe. NULL if none loses by its design. */
const char *telling_out_by_design(const struct telling *t);
/* Adds which variants lose to one that is safe by design. */
void tell_out_by_design(const struct telling *t);
/* Adds which variants are unsafe and why, if `says_why`; and what would make them safe. */
void tell_unsafe(const struct telling *t, bool says_why);

/* ---- timeout_sentences.c */

/* Adds what the rates of false failovers say about the choice. */
void tell_rate_of_choice(const struct telling *t, uint32_t choice);
/* Adds what the estimate leaves open about the best variants of all conditions. */
void tell_doubts_about_rates(const struct telling *t);
/* Says so if an earlier version has made one of the rates. */
void tell_version_of_rates(const struct telling *t);
/* `group` has the longest timeout of its family. */
struct refusal refuse_short_timeout(const struct telling *t, uint32_t group);
struct refusal refuse_uncovered(const struct telling *t, uint32_t group);

#endif
