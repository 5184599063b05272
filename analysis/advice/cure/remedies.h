/* What the makers of a system recommend against a harm: `remedies` in its file (see
 * scenarios/systems/README.md). A plain algorithm has its techniques instead. */
#ifndef CONCLAVE_ADVICE_CURE_REMEDIES_H
#define CONCLAVE_ADVICE_CURE_REMEDIES_H

#include "analysis/advice/cure/space.h"
#include "scenarios/language/text/arena.h"

#define CURE_CHANGES_MAX 16u

/* Keys and values as for --set. */
struct cure_changes {
    struct override list[CURE_CHANGES_MAX];
    unsigned count;
};

struct remedy {
    struct cure_changes changes; /* only the values that differ from the present ones */
    const char *name;            /* "equal priorities"; NULL: the changes name it */
    uint32_t meant_for;          /* HARM_BIT() of each harm */
    const char *cost;            /* a clause: what a simulation cannot see; or NULL */
    const char *source;          /* or NULL */
    const char *how, *paste;     /* `where` and `lines` of struct recipe_step; or NULL */
    bool is_note;                /* it needs more members, so it is never the choice */
    struct remedy *next;
};

/* *first becomes the list of the remedies that apply to the scenario, in the order of the file. It
 * ends with the switches of `space`. The arena owns it. False: *failure says why. */
bool remedies_read(const struct scenario *scenario, const struct tune_space *space,
                   struct arena *arena, struct remedy **first, struct failure *failure);

/* The longest sensible timeout. */
struct ceiling {
    double factor;      /* of the present timeouts; at most 1 if they have reached it */
    const char *source; /* NULL: it is five times the default */
};
struct ceiling ceiling_of(const struct scenario *scenario, const struct tune_space *space);

/* Adds a change, or replaces the one with the same key. False: the list is full. */
bool cure_changes_add(struct cure_changes *changes, struct override change);

#endif
