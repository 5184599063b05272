/* The failures that a variant's runs can have. The rule, the tables and the lines above a grid all
 * read this list, so that none of them omits a failure that another one shows. */
#ifndef CONCLAVE_COMPARE_ANSWER_MARKS_H
#define CONCLAVE_COMPARE_ANSWER_MARKS_H

#include <stdint.h>

struct arena;
struct answer;

enum failure_mark { /* the worst first */
                    FAILURE_VIOLATION,
                    FAILURE_SPLIT_BRAIN,
                    FAILURE_LATE_WRITES,
                    FAILURE_DOUBLE_GRANTS,
                    FAILURE_STALE_WRITES, /* other than the late writes of split brain */
                    FAILURE_LOST_WRITES,
                    FAILURE_STAYS_DOWN,
                    FAILURE_MISSED_GOAL,
                    FAILURE_OPEN_GOAL, /* it is undecided or untested, and none has failed */
                    FAILURE_UNSTABLE,  /* outages keep returning, and no run stays down */
                    FAILURE_STORMS,
                    FAILURE_FALSE_FAILOVERS, /* too many, or else those of any run */
                    FAILURE_FLAPPING,        /* of a variant without false failovers */
                    FAILURE_MARK_COUNT
};

#define SIGN_UNSAFE '!'
#define SIGN_MISSED 'x'
#define SIGN_UNSTABLE '~'

struct mark_words {
    const char *label;   /* of its line above a grid; NULL: it gets none */
    const char *heading; /* of its column, and in a cell */
    const char *noun;    /* in a legend, and after "has" */
    char sign;           /* beside a value */
};
extern const struct mark_words mark_words[FAILURE_MARK_COUNT];

/* Its heading; but "too many false failovers" where rates decide. */
const char *marks_heading(const struct answer *answer, enum failure_mark mark);

/* In how many runs the group had this failure; 0 if in none. An objective fails in all. */
uint64_t marks_runs(const struct answer *answer, uint32_t group, enum failure_mark mark);
/* FAILURE_MARK_COUNT if the group has none. */
enum failure_mark marks_worst(const struct answer *answer, uint32_t group);
/* Whether the group's worst failure has this sign. */
bool marks_have_sign(const struct answer *answer, uint32_t group, char sign);

/* What follows a value: the star, and the sign of the group's worst failure. */
const char *marks_signs(struct arena *arena, const struct answer *answer, uint32_t group,
                        bool has_star);
/* "split brain or lost writes": the failures with this sign, of the groups that are `among`. */
const char *marks_nouns(struct arena *arena, const struct answer *answer, char sign,
                        const bool *among);
/* "* choice, ~ false failovers, ! split brain", for the signs that occur; or "". `star` is the
 * meaning of the star, or NULL if there is none. */
const char *marks_legend(struct arena *arena, const struct answer *answer, const char *star);

#endif
