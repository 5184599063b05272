/* The changes that a review proposes: the cures that its searches have found, each once, and the
 * most important first. Each cure was tried alone, against the present settings. */
#ifndef CONCLAVE_ADVICE_REVIEW_CHANGES_H
#define CONCLAVE_ADVICE_REVIEW_CHANGES_H

#include "analysis/advice/cure/recipe.h"
#include "analysis/advice/survive/survey.h"

#define CHANGES_SHOWN 3u
#define CHANGES_MAX 16u

struct review;

/* What a change is for. */
enum occasion {
    OCCASION_SCENARIO, /* the answer of `tune` */
    OCCASION_DOUBT,    /* `tune` keeps short timeouts only if the machines never stall */
    OCCASION_MEMBERS,  /* no setting helps against the scenario's faults, but more members do */
    OCCASION_FAILURE,  /* a case of the survey */
    OCCASION_PAUSE,    /* the checklist's long pause of the leader */
    OCCASION_SHUTDOWN  /* the checklist's clean shutdown */
};

struct change {
    enum occasion occasion;
    size_t case_index; /* of OCCASION_FAILURE */
    struct cures *cures;
    const struct cure *cure;
    enum harm_kind harm; /* that it is against */
    /* The owner must decide: it is a trade, or the system accepts the harm by design. */
    bool is_optional;
    struct recipe recipe;
};

static inline bool change_is_of_tune(const struct change *c)
{
    return c->occasion == OCCASION_SCENARIO || c->occasion == OCCASION_DOUBT;
}

/* A search for the cure of one trial. */
struct trial_search {
    struct scenario *scenario; /* owned */
    struct cures cures;
    struct trial_search *next;
};

struct changes {
    struct change list[CHANGES_MAX];
    unsigned count;
    /* By case: what cures its worst harm, or else its lost writes; `cure` is NULL if nothing does.
     */
    struct change *of_case;
    struct change of_shutdown; /* the same for a slow handover */
    struct trial_search *searches;
};

/* Fills in review->changes; the checklist must be there. False: *failure says why. */
bool changes_find(struct review *review, struct failure *failure);
void changes_close(struct changes *changes);

/* The number of changes that are not optional. */
unsigned changes_needed(const struct changes *changes);
/* The number, from 1, of the change that contains this cure; 0: none. */
unsigned changes_number_of(const struct changes *changes, const struct cure *cure);

#endif
