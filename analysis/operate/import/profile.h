/* What the file of a system says about its configuration: the key `import` in scenarios/systems,
 * which README.md there explains. Nothing here knows a system by name. */
#ifndef CONCLAVE_IMPORT_PROFILE_H
#define CONCLAVE_IMPORT_PROFILE_H

#include "analysis/operate/import/items.h"
#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/system.h"

struct profile {
    struct system system;
    const struct yaml *import; /* NULL: the file says nothing */
    const char
        *version; /* as the input shows it, also before the oldest that has a model; or NULL */
    const struct yaml *settings, *variables, *names; /* empty if they are missing */
};

struct profile profile_of(const struct system *system);
/* The value of a key of `import`; an empty one if the key is missing. */
const struct yaml *profile_key(const struct profile *profile, const char *key);
/* The text of a key, which can depend on the version; or "". */
const char *profile_text(const struct profile *profile, const char *key);
/* As path_matches(), for a list of patterns, which can be NULL. */
bool any_path_matches(const struct yaml *patterns, const char *path);
/* Whether the list below `key` has this word. */
bool profile_has(const struct profile *profile, const char *key, const char *word);

/* Whether the item has the form `PATH` or `PATH=VALUE`. */
bool item_is(const struct profile *profile, const char *form, const struct item *item);
/* Whether the item has one of the forms below `key`. */
bool profile_lists(const struct profile *profile, const char *key, const struct item *item);
/* If the condition `FORM & FORM & !FORM` holds, the last item with its first form; else NULL. */
const struct item *process_has(const struct profile *profile, const char *condition,
                               const struct process *process);
/* The same for a condition that can depend on the version, or for the first one of a list. */
const struct item *process_meets(const struct profile *profile, const struct yaml *condition,
                                 const struct process *process);
/* The same for the first condition below `key` that holds. In a mapping, the conditions are the
 * keys, and *value gets the value. `value` can be NULL. */
const struct item *profile_finds(const struct profile *profile, const char *key,
                                 const struct process *process, const struct yaml **value);

/* The item's value as the system reads it: see the key `spelling`. */
const char *item_meaning(struct arena *arena, const struct profile *profile,
                         const struct item *item);

/* The sum of these says how sure it is that a process belongs to the system. Each hint adds 1. */
enum { EVIDENCE_HINTS = 15, EVIDENCE_IMAGE = 16, EVIDENCE_KEY = 32, EVIDENCE_PROGRAM = 64 };
unsigned evidence_for(const struct profile *profile, const struct process *process);
/* Whether the name contains that of one of the system's images. */
bool is_similar_image(const struct profile *profile, const char *image);

bool starts_two_programs(const struct profile *profile, const struct process *process);

/* The setting that the item sets, by its name or another name; NULL if it sets none. */
const struct yaml_entry *setting_for(const struct profile *profile, const struct item *item);
/* The setting with this name or other name; or NULL. */
const struct yaml_entry *setting_named(const struct profile *profile, const char *name);
/* The setting whose name the item misses by a letter or two; or NULL. */
const struct yaml_entry *misspelt_setting(const struct profile *profile, const struct item *item);
const char *setting_default(const struct profile *profile, const struct yaml_entry *setting);
const char *setting_unit(const struct yaml_entry *setting); /* of a plain number; or "" */
/* If the text begins with the name, in any case and with any of `-_.`: what follows. Else NULL. */
const char *behind_name(const char *text, const char *name);

#endif
