/* The numeric settings that the advice varies. Each has a ladder of round values, or follows the
 * main timeout, or both. The facts come from `timing` in the file of a system, or from
 * the algorithm; without them, from `tunable`. Sizes are nanoseconds, or counts. */
#ifndef CONCLAVE_SETTINGS_VALUE_RANGES_H
#define CONCLAVE_SETTINGS_VALUE_RANGES_H

#include "analysis/settings/fixes.h"
#include "analysis/settings/space.h"

#define LADDER_RUNGS_MAX 64u

struct ladder {
    struct tune_setting setting;
    double present, standard;     /* the second is the default; or 0 */
    double low, high;             /* the sensible range; both 0: the setting has no rungs */
    double share_low, share_high; /* of the main timeout; both 0: the setting does not follow it */
    const char *cost;             /* a clause: what a change does beyond the election; or NULL */
    bool is_off;                  /* a timeout that never ends; `present` is then the usual one */
};

struct ladders {
    struct ladder all[TUNE_SETTINGS_MAX]; /* the main timeout is the first */
    unsigned count;                       /* 0: no timeout is known */
    /* The main timeout from which a change counts: the present one. But an absurd one says nothing
     * about the user's needs, and then this is the usual one. */
    double start;
    double unit_time;        /* the nanoseconds that 1 of the main timeout stands for */
    struct tune_space space; /* has the limits of --vary */
    bool is_limited;         /* by --vary: then only the settings with limits have rungs */
};

/* `limits` are the texts of --vary. *ladders must not move. False: *failure says why. */
bool ladders_open(struct ladders *ladders, const struct scenario *scenario,
                  const char *const *limits, unsigned limit_count, struct failure *failure);

/* The main timeout in a scenario, which is the one of `ladders` with some changes. */
double ladders_timeout(const struct ladders *ladders, const struct scenario *scenario);
/* Whether a main timeout is above the sensible range, or far below it. A timeout that is only a
 * little short is not absurd, because good machines allow it. */
bool ladders_is_absurd(const struct ladders *ladders, double timeout);
/* Whether the timeout of any node of the scenario is absurd. */
bool ladders_have_absurd(const struct ladders *ladders, const struct scenario *scenario);
/* Whether a setting that must be a small share of the timeout is more than half of it,
 * and the two are not both at their defaults. */
bool ladders_have_rare_heartbeat(const struct ladders *ladders, const struct scenario *scenario);
/* Whether the scenario is within the limits of --vary. */
bool ladders_allow(const struct ladders *ladders, const struct scenario *scenario);

/* Lists the round sizes from `low` to `high`, those two, and the default if it lies between them,
 * in ascending order. Returns their number. */
unsigned ladder_rungs(const struct ladder *ladder, double low, double high,
                      double rungs[LADDER_RUNGS_MAX]);

/* The change that gives the setting this size. A setting that follows the main timeout moves only
 * if it leaves its share; with `from_defaults`, it begins at its default. The remedy borrows from
 * *ladders and from the arena. */
struct remedy ladder_remedy(const struct ladders *ladders, const struct ladder *ladder, double size,
                            bool from_defaults, struct arena *arena);

/* A size as the user would write it. */
struct phrase ladder_text(const struct ladder *ladder, double size);

#endif
