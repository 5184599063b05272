/* The settings that `conclave tune` varies, and the candidates: combinations of their values. An
 * algorithm declares these settings (`tunable` in sim/algorithm.h), or the file of a system does
 * (scenarios/systems/README.md). */
#ifndef CONCLAVE_EXPLAIN_CHANGES_SPACE_H
#define CONCLAVE_EXPLAIN_CHANGES_SPACE_H

#include "analysis/base/failure.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/units.h"

#define TUNE_SETTINGS_MAX 8u
#define TUNE_VALUE_MAX (2 * UNIT_TEXT_MAX + 2)
#define TUNE_STEPS 4 /* this many steps double a value */
#define TUNE_NAME_MAX 80u

enum tune_kind {
    TUNE_DURATION,
    TUNE_RANGE, /* of times */
    TUNE_UNITS, /* a system's own setting: a number without a unit, as people type it */
    TUNE_SWITCH
};

/* An option or a setting that varies. */
struct tune_setting {
    enum tune_kind kind;
    char name[TUNE_NAME_MAX];    /* election_timeout */
    char key[2 * TUNE_NAME_MAX]; /* raft.election_timeout */
    struct sim_range present;    /* a single value has min == max */
    struct sim_range limits;     /* --vary: for the lower end; max == 0: no limits */
    /* Of TUNE_UNITS: the size of 1, or 1 if it is no time. Of a duration: its step, or 0. */
    int64_t unit;
    const char *other;             /* of a switch: the other position */
    char written[TUNE_VALUE_MAX];  /* the present value as text */
    char standard[TUNE_VALUE_MAX]; /* the default as text; "" if there is none */
    bool is_size;                  /* of TUNE_UNITS: it counts bytes, and its texts have a unit */
    bool is_default;               /* the user has not changed it */
    double of_default;             /* of a number: its ratio to the default; 0: unknown */
    const struct tune_setting *counted_in; /* it grows when this setting shrinks; or NULL */
};

/* Settings that change together: by the same factor, or one switch. */
struct tune_dimension {
    uint32_t settings; /* bit i: settings[i] */
    bool is_switch;
};

struct tune_space {
    struct tune_setting settings[TUNE_SETTINGS_MAX];
    struct tune_dimension dimensions[TUNE_SETTINGS_MAX];
    unsigned setting_count, dimension_count;
};

/* A combination of values. The zero candidate has the present values. */
struct tune_point {
    /* By dimension: see tune_factor(). A switch is 0 or 1, and 1 is the other position. */
    int steps[TUNE_SETTINGS_MAX];
    double stretch; /* one more factor for the first dimension; 0: none */
};

/* Finds the settings of the scenario's system or algorithm. `limits` are the texts of --vary, such
 * as raft.election_timeout=1s..5s: then only dimensions with one of these keys vary. False:
 * *failure says why. */
bool tune_space_open(struct tune_space *space, const struct scenario *scenario,
                     const char *const *limits, unsigned limit_count, struct failure *failure);

/* Whether the scenario's system or algorithm names such settings. */
bool tune_has_space(const struct scenario *scenario);
/* The setting with the longest default in the first dimension; NULL if that has no numbers. */
const struct tune_setting *tune_timeout(const struct tune_space *space);
/* The greatest `stretch` that --vary allows; 0 if it does not limit the first dimension. */
double tune_stretch_limit(const struct tune_space *space);

/* The steps of all dimensions that have this setting, and what they multiply its value with. */
int tune_steps(const struct tune_space *space, const struct tune_point *point, unsigned setting);
double tune_factor(int steps);

/* Writes the value of a setting at this point. Times have two significant digits, except the
 * present ones. Returns false if the value is outside the limits. */
bool tune_value(const struct tune_space *space, const struct tune_point *point, unsigned setting,
                char text[TUNE_VALUE_MAX]);

/* Writes the value of a number or a time, multiplied and rounded. False: there is none. */
bool tune_value_times(const struct tune_setting *setting, double factor, char text[TUNE_VALUE_MAX]);
/* The same, but not rounded. */
bool tune_value_multiple(const struct tune_setting *setting, unsigned factor,
                         char text[TUNE_VALUE_MAX]);

/* Writes the changes from the present values into `changes`, which has room for every setting.
 * Their texts are in `values`. Returns the number of changes, or -1 if a value is outside its
 * limits. */
int tune_changes(const struct tune_space *space, const struct tune_point *point,
                 char values[][TUNE_VALUE_MAX], struct override *changes);

/* settings.c: reads the present value of a setting, with the name `name` of this length, into
 * *setting. Returns false if there is no such setting. */
bool tune_setting_read(struct tune_setting *setting, const struct scenario *scenario,
                       const char *name, size_t length);
/* Reads FROM..TO, as --vary has it. A number without a unit has the unit of the setting. Returns
 * false if *why says what is wrong. */
bool tune_setting_read_limits(struct tune_setting *setting, const char *text, const char **why);

#endif
