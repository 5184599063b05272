#include "analysis/runner/load_added.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/record/origins.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/inherit.h"
#include "scenarios/language/text/yaml.h"

/* Only the main thread loads scenarios. */
static struct {
    struct added_choice choice;
    bool has_begun, has_loaded, has_said;
    char inherited[320];                     /* the options that were named last */
    const char *used[PLUGIN_ALGORITHMS_MAX]; /* files and commands */
    unsigned used_count;
} added;

void load_added_begin(const struct added_choice *choice)
{
    added.choice = *choice;
    added.has_begun = true;
}

/* ---- The only program ------------------------------------------------------------------------ */

static bool is_in_name(char c)
{
    return isalnum((unsigned char) c) || c == '_' || c == '.';
}

static bool has_name(const char *text, const char *name)
{
    for (const char *at = text; (at = strstr(at, name)) != NULL; at++)
        if ((at == text || !is_in_name(at[-1])) && !is_in_name(at[strlen(name)]))
            return true;
    return false;
}

/* Also `hierarchical.regional_election=NAME` chooses an algorithm. */
static bool command_line_chooses(const char *name)
{
    const struct added_choice *c = &added.choice;
    for (size_t k = 0; k < sizeof c->changes / sizeof *c->changes; k++)
        for (unsigned i = 0; i < c->changes[k].count; i++) {
            const char *change = c->changes[k].texts[i];
            if (load_changes_key(change, "algorithm") || load_changes_key(change, "system")
                || has_name(change + strcspn(change, "="), name))
                return true;
        }
    return false;
}

static bool has_value(const struct yaml *tree, const char *name)
{
    if (tree == NULL || tree->kind == YAML_SCALAR)
        return tree != NULL && strcmp(tree->text, name) == 0;
    for (uint32_t i = 0; i < tree->count; i++)
        if (has_value(tree->entries[i].value, name))
            return true;
    return false;
}

static bool is_named(const struct yaml *variant)
{
    const struct text_list *taken = &added.choice.variants;
    for (unsigned i = 0; i < taken->count; i++)
        if (has_value(yaml_find(variant, "name", NULL), taken->texts[i]))
            return true;
    return false;
}

/* A --variant that names none of them can name their file. */
static bool takes_all(const struct yaml *variants)
{
    for (uint32_t i = 0; i < variants->count; i++)
        if (is_named(variants->entries[i].value))
            return false;
    return added.choice.takes_all_variants;
}

/* The document has been opened, so its root and its variants are mappings. */
static bool document_chooses(const struct yaml *root, const char *name)
{
    const struct yaml *variants = yaml_find(root, "variants", NULL);
    for (uint32_t i = 0; i < root->count; i++) {
        const struct yaml_entry *e = &root->entries[i];
        const bool is_text
            = strcmp(e->key->text, "scenario") == 0 || strcmp(e->key->text, "about") == 0;
        if (!is_text && e->value != variants && has_value(e->value, name))
            return true;
    }
    const bool is_whole = variants != NULL && takes_all(variants);
    for (uint32_t i = 0; variants != NULL && i < variants->count; i++)
        if ((is_whole || is_named(variants->entries[i].value))
            && has_value(yaml_find(variants->entries[i].value, "set", NULL), name))
            return true;
    return false;
}

const char *load_added_default(const struct source *source)
{
    const char *only = added.choice.only_program;
    struct arena arena = {0};
    struct diagnostics wrong = {0};
    if (only == NULL || command_line_chooses(only))
        return NULL;
    const struct yaml *root = yaml_read(&arena, source, 0, &wrong);
    const bool replaces = root != NULL && !document_chooses(root, only);
    if (replaces && !added.has_said)
        (void) cli_say("testing `%s` of --program in place of the scenario's algorithm; --set "
                       "algorithm=NAME chooses another one",
                       only);
    added.has_said |= replaces;
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return replaces ? only : NULL;
}

/* ---- Unused code ----------------------------------------------------------------------------- */

/* False: the file was noted before. */
static bool note_file(const char *file)
{
    for (unsigned i = 0; i < added.used_count; i++)
        if (added.used[i] == file)
            return false;
    added.used[added.used_count++] = file;
    return true;
}

/* Most variants take over the same options, so equal lists are printed once. */
static void say_inherited(const struct scenario *scenario)
{
    const char *options = scenario_inherited(scenario);
    if (options == NULL || strstr(added.inherited, options) != NULL)
        return;
    (void) snprintf(added.inherited, sizeof added.inherited, "%s", options);
    (void) cli_say("`%s` takes over the scenario's %s; --set %s.OPTION=VALUE overrides that",
                   scenario->algorithm->name, options, scenario->algorithm->name);
}

void load_added_note(const struct scenario *scenario)
{
    if (!added.has_begun)
        return;
    added.has_loaded = true;
    say_inherited(scenario);
    const struct yaml *draws = yaml_find(scenario_tree(scenario), "draw", NULL);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        const char *file = plugin_file_of(*a);
        if (file != NULL
            && (file == plugin_file_of_scenario(scenario) || has_value(draws, (*a)->name)))
            (void) note_file(file);
    }
}

void load_added_end(void)
{
    for (const struct algorithm *const *a = catalog(); added.has_loaded && *a != NULL; a++)
        if (plugin_file_of(*a) != NULL && note_file(plugin_file_of(*a)))
            (void) cli_say("warning: this result says nothing about `%s`: no run uses it; add "
                           "--set algorithm=%s",
                           plugin_file_of(*a), (*a)->name);
}
