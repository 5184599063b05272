/* The settings that a search varies, and their values. An algorithm declares these settings
 * (`tunable` in sim/algorithm.h), or the file of a system does (scenarios/systems/README.md). */
#ifndef CONCLAVE_SETTINGS_SPACE_H
#define CONCLAVE_SETTINGS_SPACE_H

#include "analysis/base/failure.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/units.h"

#define TUNE_SETTINGS_MAX 8u
#define TUNE_VALUE_MAX (2 * UNIT_TEXT_MAX + 2)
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
    bool is_on_request;            /* `tunable_on_request` names it */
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

/* Finds the settings of the scenario's system or algorithm. `limits` are the texts of --vary, such
 * as raft.election_timeout=1s..5s: then only dimensions with one of these keys vary. False:
 * *failure says why. */
bool tune_space_open(struct tune_space *space, const struct scenario *scenario,
                     const char *const *limits, unsigned limit_count, struct failure *failure);

/* Whether the scenario's system or algorithm names such settings. */
bool tune_has_space(const struct scenario *scenario);
/* The setting with the longest default in the first dimension; NULL if that has no numbers. */
const struct tune_setting *tune_timeout(const struct tune_space *space);
/* Whether it is a range of times with less than half of the usual width, which is T to 2T. */
bool tune_range_is_narrow(const struct tune_setting *setting);
/* NULL if the key is not one of its settings. */
const struct tune_setting *tune_setting_of(const struct tune_space *space, const char *key);
/* ---- settings.c */

/* The system, or else the algorithm. The keys of its settings begin with this name. */
const char *settings_owner(const struct scenario *scenario);
/* The rest of a key that begins so; NULL for any other key. */
const char *setting_of_owner(const struct scenario *scenario, const char *key);
/* The key without its first part, if it has several. */
const char *name_in_key(const char *key);

/* Reads the present value of a setting. Returns false if there is no such setting. */
bool tune_setting_read(struct tune_setting *setting, const struct scenario *scenario,
                       const char *name);
/* Reads one value. A number without a unit has the unit of a system's setting. Returns false if
 * *why says what is wrong. */
bool tune_setting_read_size(const struct tune_setting *setting, const char *text, size_t length,
                            int64_t *size, const char **why);

/* Reads FROM..TO, as --vary has it. A number without a unit has the unit of the setting. Returns
 * false if *why says what is wrong. */
bool tune_setting_read_limits(struct tune_setting *setting, const char *text, const char **why);

#endif
