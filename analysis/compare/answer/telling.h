/* What the files that put the answer into words share: sentences.c and timeout_sentences.c. */
#ifndef CONCLAVE_COMPARE_ANSWER_TELLING_H
#define CONCLAVE_COMPARE_ANSWER_TELLING_H

#include "analysis/compare/answer/verdict.h"

#define TEXT(...) arena_format(t->arena, __VA_ARGS__)

struct telling {
    struct arena *arena;
    const struct run_groups *groups;
    const struct contenders *all;
    const struct table *table;
    struct verdict *verdict;
    const struct entrant *entrants;
    const struct standing *standings;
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

/* Without the joint, if one of the texts is empty. */
const char *telling_join(const struct telling *t, const char *a, const char *joint, const char *b);
/* "raft with failure_timeout=2s": what a user sets to get this group. */
const char *telling_name(const struct telling *t, uint32_t group, bool with_timeout);
/* Adds the name unless the list has it. */
void telling_add_name(const struct telling *t, struct name_list *names, const char *name);
/* "a, b and c", or "7 variants". */
const char *telling_names(const struct telling *t, struct name_list names);
const char *telling_timeout(const struct telling *t, uint32_t group);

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
