/* The factors that a sweep has varied, and their roles in all tables and plots. */
#ifndef CONCLAVE_VARIANTS_FACTORS_H
#define CONCLAVE_VARIANTS_FACTORS_H

#include "analysis/variants/contenders.h"
#include "analysis/variants/setting_values.h"
#include "analysis/variants/view.h"

#define FACTORS_MAX 12u /* further settings count as a part of the name */
/* The keys of the two factors that are no settings. */
#define FACTOR_VARIANT "variant" /* the names of variants that meet the same conditions */
#define FACTOR_FAULT "fault"     /* the names of conditions, as from --each-fault */

enum factor_role {
    FACTOR_PANEL,  /* panels, or blocks of rows */
    FACTOR_SERIES, /* curves, or the columns of a table */
    FACTOR_X,      /* the x axis, or the rows; at most one factor has this role */
    FACTOR_FIXED   /* for lack of room, only the value of the first group is shown */
};

struct factor {
    const char *key;
    bool is_setting;
    const char **values; /* numbers ascend; names have the order of their runs */
    unsigned count;      /* at least 2 */
    enum values_kind kind;
    const unsigned *of_group; /* the index of each group's value */
    enum factor_role role;
    bool competes; /* a user chooses between its values */
};

struct factors {
    struct factor all[FACTORS_MAX]; /* names first; then settings, in the order of the command */
    unsigned count;
    bool are_chosen; /* the user has given one of them its role */
};

/* Finds the factors and assigns their roles. Keys of the view that name no factor are ignored.
 * Without `contenders`, no names count as conditions. The result lives in the arena. */
struct factors factors_assign(const struct run_groups *groups, const struct contenders *contenders,
                              const struct view *view, struct arena *arena);
/* False: a key of the view names no factor, or has two roles; *failure says so. */
bool factors_check(const struct factors *factors, const struct view *view, struct failure *failure);
/* The same before any run, for the names of a sweep's variants. */
bool factors_check_names(const char *const *names, unsigned count, bool are_faults,
                         const struct view *view, struct failure *failure);

/* The first factor with this role, or the one with this key; or NULL. */
const struct factor *factors_first(const struct factors *factors, enum factor_role role);
const struct factor *factors_find(const struct factors *factors, const char *key);
/* The same for a user's key: the names of `variants` are variants to their user, even if they
 * differ only in conditions. */
const struct factor *factors_find_wanted(const struct factors *factors, const char *key);
unsigned factors_count(const struct factors *factors, enum factor_role role);
/* Whether the factor is the algorithm or the system. */
bool factor_is_design(const struct factor *factor);

/* The values of the factors with one role combine to levels; the last factor changes fastest.
 * Without such a factor there is one level. The number stops at UINT16_MAX. */
unsigned factors_levels(const struct factors *factors, enum factor_role role);
unsigned factors_level_of(const struct factors *factors, enum factor_role role, uint32_t group);
/* "1ms latency, 3 nodes"; "" without such a factor. */
const char *factors_level_name(const struct factors *factors, enum factor_role role, unsigned level,
                               struct arena *arena);
/* "3 nodes", for the index of a value. */
const char *factor_caption(const struct factor *factor, unsigned value, struct arena *arena);
/* The heading of a column of its values: "nodes". */
const char *factor_heading(const struct factor *factor);

/* Writes the factors that label a table's rows: those of the panels, then that of the x axis.
 * Returns their number. */
unsigned factors_of_rows(const struct factors *factors, const struct factor *into[FACTORS_MAX]);

/* Fixes the last factor of the panels whose key is not `kept`, which can be NULL.
 * False: there is none. */
bool factors_fix_last(struct factors *factors, const char *kept);
/* Whether the group has the values of the fixed factors. */
bool factors_show(const struct factors *factors, uint32_t group);
/* These values, as in "3 nodes"; "" if no factor is fixed. */
const char *factors_fixed_name(const struct factors *factors, struct arena *arena);

#endif
