/* The one search of `why`, `tune`, `review` and `survive`, for the smallest change that meets some
 * goals. It chooses what to try, and runs nothing itself: its caller measures each row, and states
 * the result as a score (distance.h).
 *
 * A step screens each move, and gives further runs only to the leading row. The next step adds a
 * move to that row. Moves that need machines or weaken a protection are the last resort. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_SEARCH_H
#define CONCLAVE_EXPLAIN_CHANGES_SEARCH_H

#include "analysis/explain/changes/distance.h"
#include "analysis/explain/changes/remedies.h"

#define SEARCH_REACH 16.0 /* the usual greatest factor */

enum search_stage {
    STAGE_SCREENED, /* with a few runs */
    STAGE_MEASURED,
    STAGE_VERIFIED /* with new seeds */
};

struct search_row {
    struct remedy remedy; /* all its moves together */
    double size;          /* of the change; `measure` may add to it */
    enum search_stage stage;
    struct goal_score score;
    void *data; /* the caller's */
    struct search_row *next;
};

/* It must not move. The arena owns the rows, and records a lack of memory. */
struct search {
    const struct scenario *scenario;
    const struct remedy **moves; /* in the order of preference; see search_add_move() */
    size_t move_count;
    double reach;              /* above 0: each duration also moves, from 1/8 to this factor */
    const char *const *limits; /* --vary: only these durations, and as far as they allow */
    unsigned limit_count;
    unsigned steps;
    double equal;   /* see goals_are_near() */
    bool tries_all; /* else the first solution without a cost ends the search */
    /* Sets the score of a row for its stage. It may advance the stage, and set `is_spent`. */
    bool (*measure)(void *context, struct search_row *row, struct failure *failure);
    void *context;
    struct arena *arena;

    struct search_row present; /* the first row; the caller gives it its score */
    bool is_spent;             /* no further row is screened or measured; some are still verified */
    uint64_t measurements;
};

/* The move must outlive the search. NULL is ignored. */
void search_add_move(struct search *search, const struct remedy *move);

/* These functions return false if *failure says why. */

/* *row has these changes and at least this stage, unless it is out. NULL: the search is spent. */
bool search_try(struct search *search, const struct remedy *remedy, enum search_stage stage,
                struct search_row **row, struct failure *failure);
/* Adds moves to the row `base`. *best is verified, or is `present`; NULL: all rows are out. */
bool search_steps(struct search *search, const struct search_row *base, struct search_row **best,
                  struct failure *failure);
/* The best row that is still in, and whose distance is below `limit`; or NULL. */
bool search_next(struct search *search, double limit, struct search_row **best,
                 struct failure *failure);

#endif
