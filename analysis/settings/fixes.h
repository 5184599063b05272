/* The changes that a search tries. The vendor of a system recommends some: `remedies` in its file
 * (see scenarios/systems/README.md). A plain algorithm has its techniques instead. suspects.h and
 * layouts.h add those that every cluster has. */
#ifndef CONCLAVE_SETTINGS_FIXES_H
#define CONCLAVE_SETTINGS_FIXES_H

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/problems.h"
#include "analysis/settings/space.h"
#include "scenarios/language/text/arena.h"

#define FIX_CHANGES_MAX 16u

/* Keys and values as for --set. */
struct fix_changes {
    struct override list[FIX_CHANGES_MAX];
    unsigned count;
};

/* In the order of preference. */
enum fix_kind {
    FIX_RESTORES, /* it moves settings of the user towards their defaults */
    FIX_ADDS,     /* it turns something on, or changes the layout or the version */
    FIX_GROWS,    /* it needs more machines */
    FIX_WEAKENS   /* it turns off a safety or placement setting */
};

/* From what a fix is computed again for other settings; see fix_for(). */
enum fix_recipe {
    RECIPE_NONE,      /* it is the same for all settings */
    RECIPE_ENTRY,     /* the formulas and the condition of its entry in the system's file */
    RECIPE_AUTOMATIC, /* the time that the option's default, 0, stands for */
    RECIPE_LOCK_DELAY /* the time between two renewals */
};

struct fix {
    struct fix_changes changes; /* only the values that differ from the present ones */
    const char *name;           /* "equal priorities"; NULL: the changes name it */
    const char *cost;           /* a clause: what a simulation cannot see; or NULL */
    const char *source;         /* or NULL */
    const char *how, *paste;    /* `where` and `lines` of struct rollout_step; or NULL */
    const struct yaml *pastes;  /* names of further settings whose values `paste` has; or NULL */
    enum fix_kind kind;
    struct fix_changes replaced; /* the user's values that it suspects; else empty */
    bool is_default;             /* all its values are the defaults */
    bool corrects_bug;           /* see struct algorithm_bug */
    enum fix_recipe recipe;
    const struct yaml *entry; /* of RECIPE_ENTRY; the listed scenario owns it */
    struct fix *next;
};

/* A list that grows at its end. The arena owns it. */
struct fix_list {
    struct fix *first, *last;
    struct arena *arena;
};

/* Adds a copy, and returns it. NULL: the fix changes nothing, whatever the settings. */
struct fix *fix_list_add(struct fix_list *list, const struct fix *fix);
/* Adds the corrections of the bugs that the scenario models. */
void fix_list_add_corrections(struct fix_list *list, const struct scenario *scenario);
/* Adds the fixes in the order of the file, and then the switches of `space`. One with a recipe
 * has no changes if it applies only to other settings. False: *failure says why. */
bool fix_list_read(struct fix_list *list, const struct scenario *scenario,
                   const struct tune_space *space, struct failure *failure);
/* A fix with a recipe, computed for a candidate: the listed scenario with other changes. It has
 * no changes if it does not apply there. It borrows from the arena, and not from the candidate. */
struct fix fix_for(const struct fix *fix, const struct scenario *candidate, struct arena *arena);
/* The scenario with the changes, which the caller owns. NULL if they are refused. */
struct scenario *change_apply(const struct scenario *scenario, const struct fix_changes *changes);
/* The same for changes that must fit. NULL: *failure says why. */
struct scenario *change_require(const struct scenario *scenario, const struct fix_changes *changes,
                                struct failure *failure);

/* A duration as a scenario takes it: "1500ms". */
struct phrase exact_time(sim_ns time);

/* NULL if the key is not among the changes. */
const char *fix_changes_value(const struct fix_changes *changes, const char *key);

bool fix_changes_share_keys(const struct fix_changes *a, const struct fix_changes *b);
/* Whether `all` has each change of `part`, with the same value. */
bool fix_changes_include(const struct fix_changes *all, const struct fix_changes *part);
bool fix_changes_are_equal(const struct fix_changes *a, const struct fix_changes *b);

/* Adds a change, or replaces the one with the same key. False: the list is full. */
bool fix_changes_add(struct fix_changes *changes, struct override change);
/* The same for a change that is known to fit, or that a full list can do without. */
void fix_changes_set(struct fix_changes *changes, const char *key, const char *value);
static inline bool has_any_fault(const struct scenario *s)
{
    return s->fault_count + s->chaos.faults + s->hiccup_count > 0;
}

/* Adds what the scenario needs so that only its `faults` disturb it. */
void fix_changes_calm(struct fix_changes *changes, const struct scenario *scenario);

/* Adds an entry to the open list "settings". */
void override_write_json(struct json *j, struct override change);
/* Writes that list. */
void fix_changes_write_json(struct json *j, const struct fix_changes *changes);

/* The file of the scenario's system; NULL for a plain algorithm. */
const struct yaml *system_file_of(const struct scenario *scenario);
/* The version after the name of the scenario's system, even one older than any model; or "". */
const char *stated_version(const struct scenario *scenario);
/* The text of a key in a mapping, which can be NULL; or else `otherwise`. */
const char *yaml_text_or(const struct yaml *map, const char *key, const char *otherwise);
#define yaml_text_of(map, key) yaml_text_or(map, key, NULL)

/* Whether 0 makes the algorithm derive this option from its timeout; see RECIPE_AUTOMATIC. */
bool option_can_be_automatic(const struct algorithm *algorithm, const char *name);

/* Whether a restart of the store resets the fencing tokens. Fencing is then no fix. */
bool lock_tokens_restart(const struct scenario *s);

#endif
