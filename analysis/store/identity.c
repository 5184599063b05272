#include "analysis/store/identity.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/build.h"
#include "analysis/base/builder.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/read/parameters.h"
#include "scenarios/language/text/yaml.h"

/* ---- Settings -------------------------------------------------------------------------------- */

struct fixed_setting {
    const char *key, *value;
    bool is_overridden; /* as `faults.0.for` by a later `faults` */
};

struct fixed_settings {
    struct arena *arena;
    struct fixed_setting *all;
    unsigned count;
    bool draws_algorithm;
};

static bool is_within(const char *key, const char *outer)
{
    const size_t length = strlen(outer);
    return strncmp(key, outer, length) == 0 && (key[length] == '\0' || key[length] == '.');
}

/* Takes the settings in the order in which they were applied. */
static void take_setting(struct fixed_settings *s, const struct stored_setting *row)
{
    if (strcmp(row->key, "algorithm") == 0 || strcmp(row->key, "system") == 0)
        s->draws_algorithm = row->is_drawn;
    if (row->is_drawn)
        return;
    for (unsigned i = 0; i < s->count; i++)
        s->all[i].is_overridden |= is_within(s->all[i].key, row->key);
    const struct fixed_setting setting = {.key = arena_format(s->arena, "%s", row->key),
                                          .value = arena_format(s->arena, "%s", row->value)};
    ARRAY_APPEND(s->arena, s->all, s->count, setting);
}

/* The order of two --set matters only if one overrides the other. */
static int by_effect_and_key(const void *a, const void *b)
{
    const struct fixed_setting *x = a, *y = b;
    if (x->is_overridden != y->is_overridden)
        return x->is_overridden ? -1 : 1;
    const int order = strcmp(x->key, y->key);
    return order != 0 ? order : strcmp(x->value, y->value);
}

static void put_settings(struct fixed_settings *s, struct variant_identity *identity)
{
    if (s->count > 1)
        qsort(s->all, s->count, sizeof *s->all, by_effect_and_key);
    struct builder b;
    FILE *out = builder_open(&b, s->arena);
    for (unsigned i = 0; i < s->count; i++)
        fprintf(out, "%s%s=%s", i == 0 ? "" : "\n", s->all[i].key, s->all[i].value);
    identity->settings = builder_close(&b);
    if (s->draws_algorithm)
        identity->algorithm = "drawn";
}

/* ---- Reading --------------------------------------------------------------------------------- */

void identity_open(struct identity_reader *r, struct database *database, struct failure *failure)
{
    *r = (struct identity_reader){.database = database, .failure = failure};
    r->contents = select_contents(database, 0, &r->row, failure);
    r->settings = select_settings(database, 0, &r->setting, failure);
}

bool identity_close(struct identity_reader *r)
{
    arena_free(&r->tree);
    arena_free(&r->scratch);
    const bool read = selection_close(&r->contents);
    return selection_close(&r->settings) && read;
}

static void find_draw(struct identity_reader *r)
{
    if (r->parsed != NULL && strcmp(r->parsed, r->row.scenario_text) == 0)
        return;
    arena_free(&r->tree);
    r->parsed = arena_format(&r->tree, "%s", r->row.scenario_text);
    struct source *source = arena_take(&r->tree, sizeof *source);
    *source = (struct source){"-", r->parsed, strlen(r->parsed)};
    struct diagnostics ignored = {0};
    const struct yaml *root = yaml_read(&r->tree, source, 0, &ignored);
    diagnostics_clear(&ignored);
    const struct yaml *draw
        = root != NULL && root->kind == YAML_MAP ? yaml_find(root, "draw", NULL) : NULL;
    r->draw = draw != NULL && draw->kind == YAML_MAP ? draw : NULL;
}

/* A drawn section is stored as one setting for each of its keys. */
static bool may_be_drawn(const struct yaml *draw, const char *key)
{
    for (uint32_t i = 0; draw != NULL && i < draw->count; i++)
        if (is_within(key, draw->entries[i].key->text))
            return true;
    return false;
}

bool identity_of_run(struct identity_reader *r, int64_t run, struct variant_identity *identity)
{
    selection_again(&r->contents, run);
    if (!selection_next(&r->contents)) {
        if (selection_close(&r->contents))
            (void) failure_set(r->failure, "the database lacks the scenario of run %" PRId64, run);
        return false;
    }
    find_draw(r);
    *identity = (struct variant_identity){r->row.scenario, r->row.scenario_text, r->row.variant,
                                          r->row.algorithm, .version = r->row.version};
    arena_free(&r->scratch);
    struct fixed_settings settings = {.arena = &r->scratch};
    selection_again(&r->settings, run);
    while (selection_next(&r->settings)) {
        if (!r->row.knows_drawn_keys)
            r->setting.is_drawn = may_be_drawn(r->draw, r->setting.key);
        take_setting(&settings, &r->setting);
    }
    put_settings(&settings, identity);
    return true;
}

bool identity_of_scenario(const struct identity_reader *r, const struct scenario *s,
                          struct arena *arena, struct variant_identity *identity)
{
    *identity = (struct variant_identity){
        s->title, s->text, s->variant, s->algorithm->name,
        .version = arena_format(arena, "%s+%s", CONCLAVE_VERSION, build_digest)};
    struct fixed_settings settings = {.arena = arena};
    struct stored_setting row;
    struct selection rows = select_settings_in(r->database, s->parameters, &row, r->failure);
    while (selection_next(&rows)) {
        for (const char *const *key = scenario_drawn_keys(s); *key != NULL; key++)
            row.is_drawn |= strcmp(*key, row.key) == 0;
        take_setting(&settings, &row);
    }
    put_settings(&settings, identity);
    return selection_close(&rows);
}

/* ---- Comparing ------------------------------------------------------------------------------- */

struct variant_identity identity_copy(struct arena *arena, const struct variant_identity *from)
{
    return (struct variant_identity){
        arena_format(arena, "%s", from->scenario), arena_format(arena, "%s", from->scenario_text),
        arena_format(arena, "%s", from->variant),  arena_format(arena, "%s", from->algorithm),
        arena_format(arena, "%s", from->settings), arena_format(arena, "%s", from->version)};
}

/* On one line, and without the characters that would steer a terminal. */
static const char *quoted(struct arena *arena, const char *text)
{
    if (*text == '\0')
        return "(none)";
    char *copy = arena_format(arena, "`%s`", text);
    for (char *at = copy; *at != '\0'; at++)
        if ((unsigned char) *at < ' ')
            *at = ' ';
    return copy;
}

const char *identity_difference(struct arena *arena, const struct variant_identity *own,
                                const struct variant_identity *other)
{
    const struct {
        const char *name, *own, *other;
    } parts[] = {{"scenario", own->scenario, other->scenario},
                 {"version", own->version, other->version},
                 {"variant", own->variant, other->variant},
                 {"settings", own->settings, other->settings},
                 {"algorithm", own->algorithm, other->algorithm}};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strcmp(parts[i].own, parts[i].other) != 0)
            return arena_format(arena, "the %s %s instead of %s", parts[i].name,
                                quoted(arena, parts[i].own), quoted(arena, parts[i].other));
    return strcmp(own->scenario_text, other->scenario_text) == 0 ? NULL : "another scenario text";
}
