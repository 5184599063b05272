/* How the settings of a system become options of its algorithm, and back. */
#ifndef CONCLAVE_LANGUAGE_TRANSLATION_H
#define CONCLAVE_LANGUAGE_TRANSLATION_H

#include "scenarios/language/systems/formula.h"
#include "scenarios/language/systems/system.h"

struct setting {
    const struct yaml *spec; /* its entry in the system's file */
    const char *name;
    struct formula_value value;
    const struct yaml *given; /* the value in the scenario; NULL: the default counts */
    const char *given_name;   /* the name that the scenario uses */
    int64_t clamped_default;  /* what the system makes of the default, if that differs; else 0 */
};

struct translation {
    struct reader *reader; /* NULL once the scenario is made */
    const struct system *system;
    const struct yaml *place; /* where the scenario names the system */
    struct setting *settings;
    uint32_t setting_count;
    const struct setting *used;     /* the first given setting that a formula read; or NULL */
    struct yaml_entry *options;     /* what comes out */
    const struct setting **origins; /* of each option: the setting that it comes from, or NULL */
    uint32_t option_count;
    const struct yaml *section;   /* the settings of the cluster, as the scenario has them */
    const struct yaml *overrides; /* `cluster.overrides`, as the scenario has them; or NULL */
    sim_ns restarts_after;        /* a killed member starts again after this time; 0: never */
};

/* Finds a setting for a formula; `context` is a struct translation. */
bool find_setting(void *context, const char *name, size_t length, struct formula_value *value);

/* Finds a setting by its name, or by another name that the system has for it, such as that of the
 * environment variable. NULL: there is none. */
struct setting *setting_called(const struct translation *t, const char *name);
/* Whether a setting of r->translation has this value, however it is spelt. A value that does not
 * fit the setting gives a diagnostic. */
bool setting_has_value(struct reader *r, const struct setting *setting, const struct yaml *value);

/* The settings of a scenario that names a system; else NULL. */
const struct translation *scenario_translation(const struct scenario *scenario);

/* The setting that an option of the algorithm stands for: the first one that its formula reads.
 * NULL: there is none. */
const struct setting *main_setting_of(const struct translation *translation, const char *option);
/* While a node is translated, and t->used is its setting that the option's formula reads: whether
 * the cluster's value stays. An option that the cluster sets by its own name yields only to its
 * main setting, and not to another one, such as the length of a tick. */
bool cluster_keeps_option(const struct translation *t, const char *option);
/* Whether the scenario sets the option that the system's `replaced_by` names for this one. */
bool option_is_replaced(const struct translation *t, const char *option);
/* The user's name for an option of the algorithm: the setting that the option comes from, as the
 * scenario spells it; else `option`. `translation` may be NULL. */
const char *setting_name_of(const struct translation *translation, const char *option);
/* A message of the algorithm in which the options have these names. NULL: no memory. */
const char *in_setting_names(struct arena *arena, const struct translation *translation,
                             const char *text);
/* Whether a key or value comes from the system's file alone. `translation` may be NULL. */
bool is_system_default(const struct translation *translation, const struct yaml *value);

/* What the vendor's advice can depend on, besides the settings. */
struct surroundings {
    sim_ns round_trip; /* the longest between two servers */
    uint32_t servers;
};
/* Calls the visitor for each piece of advice whose comparison `key` is true. With `if`, the
 * scenario does not follow the advice; with `differs`, only `conclave tune` says so. `at` is the
 * setting that the advice is about, and `entry` has `say`. Advice with a wrong formula is left out;
 * *why says what is wrong with the last one, or is NULL. */
typedef void advice_visitor(void *context, const struct yaml *at, const struct yaml *entry,
                            bool about_round_trip);
void system_judge(const struct translation *translation, const char *key,
                  struct surroundings surroundings, advice_visitor *visitor, void *context,
                  const char **why);

/* For struct formula_names, with a translation as its context. */
bool find_setting_or_option(void *context, const char *name, size_t length,
                            struct formula_value *value);
/* The system's `network.keep_alive` with these settings. 0 if it has none, or a wrong one. */
sim_ns system_keep_alive(struct translation *t);
/* Whether a comparison in the form of an advice's `if` is true. *why says what is wrong with the
 * comparison, or is NULL. */
bool system_finds_true(const struct translation *translation, const char *comparison,
                       struct surroundings surroundings, const char **why);

/* Calculates the value of a setting from the options: what the system really does with it. Returns
 * false if the options do not tell, or after a diagnostic. */
bool setting_from_options(struct translation *t, const struct setting *setting,
                          struct formula_value *value);
/* Adds a remark for each given setting that has another effect than its value: etcd counts only
 * whole ticks. Returns false after a diagnostic, or if there is no memory. */
bool remark_effects(struct translation *t);
/* The same for the settings of a single node, once they have been translated. */
bool remark_node_effects(const struct translation *t);
/* system_judge() for a scenario and its network. Returns the longest round trip between two
 * servers. Does nothing if the scenario names no system. */
sim_ns advice_of_vendor(const struct scenario *scenario, const char *key, advice_visitor *visitor,
                        void *context);

#endif
