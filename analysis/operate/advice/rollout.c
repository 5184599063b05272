#include "analysis/operate/advice/rollout.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/needs.h"

struct writing {
    const struct tune_space *space;
    const struct adjustment *const *adjustments;
    unsigned adjustment_count;
    const struct yaml *change; /* of the system's file */
};

/* Puts the name and the value of a setting in the place of {name} and {value}. */
static void write_each(const struct yaml *change, const char *name, const char *value, FILE *out)
{
    static const char name_word[] = "{name}", value_word[] = "{value}";
    const struct yaml *each = yaml_find(change, "each", NULL);
    const bool is_by_setting = each != NULL && each->kind == YAML_MAP;
    const char *pattern
        = is_by_setting ? yaml_text_or(each, name, "") : yaml_text_or(change, "each", "");
    while (*pattern != '\0') {
        if (strncmp(pattern, name_word, sizeof name_word - 1) == 0) {
            fputs(name, out);
            pattern += sizeof name_word - 1;
        } else if (strncmp(pattern, value_word, sizeof value_word - 1) == 0) {
            fputs(value, out);
            pattern += sizeof value_word - 1;
        } else {
            fputc(*pattern++, out);
        }
    }
}

/* Limits whose default is a multiple of a setting that shrinks get their present values. */
static void write_kept(const struct yaml *change, const struct tune_setting *s, const char *between,
                       FILE *out)
{
    const struct yaml *kept = yaml_find(yaml_find(change, "keeps", NULL), s->name, NULL);
    for (uint32_t i = 0; kept != NULL && kept->kind == YAML_MAP && i < kept->count; i++) {
        const double factor = strtod(kept->entries[i].value->text, NULL);
        char value[TUNE_VALUE_MAX];
        (void) snprintf(value, sizeof value, "%.15g",
                        factor * (double) s->present.min / (double) s->unit);
        fputs(between, out);
        write_each(change, kept->entries[i].key->text, value, out);
    }
}

static bool pastes_setting(const struct fix *r, const struct tune_setting *s)
{
    for (uint32_t i = 0; r->pastes != NULL && i < r->pastes->count; i++)
        if (strcmp(r->pastes->entries[i].value->text, s->name) == 0)
            return true;
    return false;
}

/* NULL if the setting stays, or if the step of a fix changes it. */
static const char *new_value(const struct writing *w, const struct tune_setting *s)
{
    const char *value = NULL;
    for (unsigned i = 0; i < w->adjustment_count; i++) {
        const struct fix *r = &w->adjustments[i]->fix;
        if (pastes_setting(r, s))
            return NULL;
        if (fix_changes_value(&r->changes, s->key) != NULL)
            value = r->paste == NULL ? fix_changes_value(&r->changes, s->key) : NULL;
    }
    return value != NULL && strcmp(value, s->written) != 0 ? value : NULL;
}

/* The system itself takes a size as a plain number of bytes. */
static const char *for_system(const struct tune_setting *s, const char *value,
                              char text[UNIT_TEXT_MAX])
{
    int64_t bytes;
    const char *why;
    if (!s->is_size || !read_size(value, strlen(value), &bytes, &why))
        return value;
    (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64, bytes);
    return text;
}

static void write_lines(const struct writing *w, FILE *out)
{
    const char *begin = yaml_text_or(w->change, "begin", ""),
               *end = yaml_text_or(w->change, "end", "");
    const char *between = yaml_find(w->change, "one_line", NULL) != NULL ? " " : "\n";
    bool first = *begin == '\0';
    fputs(begin, out);
    for (unsigned i = 0; i < w->space->setting_count; i++) {
        const struct tune_setting *s = &w->space->settings[i];
        if (new_value(w, s) == NULL)
            continue;
        fputs(first ? "" : between, out);
        char bytes[UNIT_TEXT_MAX];
        write_each(w->change, s->name, for_system(s, new_value(w, s), bytes), out);
        const bool shrinks = strtod(new_value(w, s), NULL) < strtod(s->written, NULL);
        if (s->kind == TUNE_UNITS && shrinks && s->of_default <= 1)
            write_kept(w->change, s, between, out);
        first = false;
    }
    if (*end != '\0')
        fprintf(out, "%s%s", between, end);
}

/* `key` is the name of a setting, or several names with `+` between them. */
static bool are_all_among(const char *key, const char *const *names, unsigned count)
{
    for (size_t length; *key != '\0'; key += length + strspn(key + length, "+ ")) {
        bool is_among = false;
        length = strcspn(key, "+ ");
        for (unsigned i = 0; i < count; i++)
            is_among |= strlen(names[i]) == length && strncmp(names[i], key, length) == 0;
        if (!is_among)
            return false;
    }
    return true;
}

const char *rollout_meanwhile(const struct yaml *change, const char *const *names, unsigned count)
{
    const struct yaml *texts = yaml_find(change, "meanwhile", NULL);
    if (texts == NULL || texts->kind != YAML_MAP)
        return texts != NULL ? texts->text : NULL;
    for (uint32_t i = 0; i < texts->count; i++)
        if (are_all_among(texts->entries[i].key->text, names, count))
            return texts->entries[i].value->text;
    return NULL;
}

/* The file knows the syntax only for the settings that `tune` varies. Returns "" if that is all. */
static const char *other_settings(const struct writing *w, const struct fix *r, struct arena *arena)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (unsigned i = 0, count = 0; r->how == NULL && i < r->changes.count; i++) {
        const struct override *o = &r->changes.list[i];
        const bool has_line = w->change != NULL && tune_setting_of(w->space, o->key) != NULL;
        if (strncmp(o->key, "cluster.", strlen("cluster.")) != 0 && strcmp(o->key, "system") != 0
            && !has_line)
            fprintf(out, "%s `%s` to %s", count++ == 0 ? "set" : ", and", name_in_key(o->key),
                    o->value);
    }
    return builder_close(&b);
}

const char *rollout_restarts(const struct scenario *scenario, struct arena *arena)
{
    const struct yaml *change = yaml_find(system_file_of(scenario), "change", NULL);
    const char *then = yaml_text_or(change, "then", "");
    if (*then == '\0')
        return then;
    if (*yaml_text_or(change, "wait_for", "") != '\0')
        then
            = arena_format(arena, "%s. Before each restart, wait until `%s` %s", then,
                           yaml_text_or(change, "wait_for", ""), yaml_text_or(change, "until", ""));
    if (needs_of(scenario).what != NEEDS_MAJORITY || scenario_first_members(scenario) > 2)
        return then;
    return arena_format(
        arena, "%s. With fewer than three members, each restart loses quorum, so plan for downtime",
        then);
}

struct rollout rollout_of(struct advice_search *search, const struct candidate *candidate,
                          unsigned first)
{
    struct arena *arena = &search->arena;
    const struct yaml *system = system_file_of(search->bench.scenario);
    const struct writing w
        = {&search->bench.ranges.space, candidate->adjustments + first,
           candidate->adjustment_count - first, yaml_find(system, "change", NULL)};
    struct rollout rollout = {.count = 0};
    const char *changed[TUNE_SETTINGS_MAX];
    unsigned changed_count = 0;
    for (unsigned i = 0; i < w.adjustment_count && system != NULL; i++) {
        const struct fix *r = &w.adjustments[i]->fix;
        const char *where = r->how != NULL ? r->how : other_settings(&w, r, arena);
        if (r->how == NULL && r->kind == FIX_GROWS)
            where = arena_format(arena, "provide %s%s%s", r->name,
                                 *where != '\0' ? "; in the scenario, " : "", where);
        if (*where != '\0')
            rollout.steps[rollout.count++] = (struct rollout_step){where, .lines = r->paste};
    }
    for (unsigned i = 0; i < w.space->setting_count; i++)
        if (new_value(&w, &w.space->settings[i]) != NULL)
            changed[changed_count++] = w.space->settings[i].name;
    if (w.change == NULL || changed_count == 0)
        return rollout;
    const char *then = rollout_restarts(search->bench.scenario, arena);
    const char *where = arena_format(arena, "%s%s%s", yaml_text_or(w.change, "where", ""),
                                     *then != '\0' ? ", then " : "", then);
    struct builder b;
    write_lines(&w, builder_open(&b, arena));
    rollout.steps[rollout.count++] = (struct rollout_step){
        where, builder_close(&b), rollout_meanwhile(w.change, changed, changed_count)};
    return rollout;
}

void rollout_write_step(FILE *out, const struct rollout_step *step)
{
    fprintf(out, step->lines != NULL ? "Make the change %s:" : "To make the change, %s.",
            step->where);
}
