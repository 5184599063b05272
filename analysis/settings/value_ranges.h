/* The numeric settings that the advice varies. Each has a range of round values, or follows the
 * main timeout, or both. The facts come from `timing` in the file of a system, or from
 * the algorithm; without them, from `tunable`. Sizes are nanoseconds, or counts. */
#ifndef CONCLAVE_SETTINGS_VALUE_RANGES_H
#define CONCLAVE_SETTINGS_VALUE_RANGES_H

#include "analysis/settings/fixes.h"
#include "analysis/settings/space.h"

#define RANGE_VALUES_MAX 64u

struct value_range {
    struct tune_setting setting;
    double present, standard;     /* the second is the default; or 0 */
    double low, high;             /* the sensible range; both 0: the search tries no values of it */
    double share_low, share_high; /* of the main timeout; both 0: the setting does not follow it */
    const char *cost;             /* a clause: what a change does beyond the election; or NULL */
    bool is_off;                  /* a timeout that never ends; `present` is then the usual one */
};

struct value_ranges {
    struct value_range all[TUNE_SETTINGS_MAX]; /* the main timeout is the first */
    unsigned count;                            /* 0: no timeout is known */
    /* The main timeout from which a change counts: the present one. But an absurd one says nothing
     * about the user's needs, and then this is the usual one. */
    double start;
    double unit_time;        /* the nanoseconds that 1 of the main timeout stands for */
    struct tune_space space; /* has the limits of --vary */
    bool is_limited;         /* by --vary: then the search varies only the settings with limits */
    bool has_stalls;         /* then the rate of false failovers says which timeout is too long */
    bool fails_rate;         /* the present timeout does, by any cause; the same holds then */
};

/* `limits` are the texts of --vary. *ranges must not move. False: *failure says why. */
bool value_ranges_open(struct value_ranges *ranges, const struct scenario *scenario,
                       const char *const *limits, unsigned limit_count, struct failure *failure);

/* Sets `has_stalls` if `hiccups` or, `with_faults`, the scenario's `faults` have a stall that would
 * be one with a sensible timeout, too. No timeout is then above the sensible range. */
void value_ranges_note_stalls(struct value_ranges *ranges, const struct scenario *scenario,
                              bool with_faults);
bool value_ranges_is_above(const struct value_ranges *ranges, double timeout);

/* The main timeout in a scenario, which is the one of `ranges` with some changes. */
double value_ranges_timeout(const struct value_ranges *ranges, const struct scenario *scenario);
/* Whether a main timeout is above the sensible range, or far below it. A timeout that is only a
 * little short is not absurd, because good machines allow it. */
bool value_ranges_is_absurd(const struct value_ranges *ranges, double timeout);
/* The lowest main timeout that is not absurd. */
double value_ranges_floor(const struct value_ranges *ranges);
/* Whether the timeout of any node of the scenario is absurd. */
bool value_ranges_have_absurd(const struct value_ranges *ranges, const struct scenario *scenario);
/* Whether a setting that must be a small share of the timeout is more than half of it,
 * and the two are not both at their defaults. */
bool value_ranges_have_rare_heartbeat(const struct value_ranges *ranges,
                                      const struct scenario *scenario);
/* Whether the scenario is within the limits of --vary. */
bool value_ranges_allow(const struct value_ranges *ranges, const struct scenario *scenario);

/* Lists the round sizes from `low` to `high`, those two, and the default if it lies between them,
 * in ascending order. Returns their number. */
unsigned value_range_list(const struct value_range *range, double low, double high,
                          double values[RANGE_VALUES_MAX]);

/* The change that gives the setting this size. A setting that follows the main timeout moves only
 * if it leaves its share; with `from_defaults`, it begins at its default. The fix borrows from
 * *ranges and from the arena. */
struct fix value_range_fix(const struct value_ranges *ranges, const struct value_range *range,
                           double size, bool from_defaults, struct arena *arena);

/* For a fix that raises the main timeout: adds the present interval of heartbeats or retries, if
 * `failure_timeout` would raise that, too. The arena owns the texts. */
void fix_keep_heartbeat(struct fix *fix, const struct scenario *scenario, struct arena *arena);

/* A size as the user would write it. */
struct phrase value_range_text(const struct value_range *range, double size);

#endif
