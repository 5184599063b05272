/* The rows `times` and `options`. The algorithm's own tables say which of its options matter. */
#include <string.h>

#include "algorithms/lock/lock.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/systems/translation.h"
#include "sim/guest.h"

#define MAIN_SETTINGS 3u /* the file of a system has its main times first */
#define OWN_NODES_MAX 3u /* nodes with settings of their own */

struct lists {
    const char *times, *options;
};

static void add(const struct model *m, struct lists *l, bool is_time, const char *name,
                const char *value)
{
    const char **list = is_time ? &l->times : &l->options;
    *list = model_join(m, *list, ", ", TEXT(m, "%s %s", name, value));
}

static bool is_time(const struct field *f)
{
    return f->type == FIELD_DURATION || f->type == FIELD_RANGE || f->type == FIELD_DISTRIBUTION;
}

static bool is_tunable(const struct algorithm *a, const char *name)
{
    for (const char *at = a->tunable; at != NULL && *at != '\0'; at += strspn(at, " +=")) {
        const size_t length = strcspn(at, " +=");
        if (length == strlen(name) && strncmp(at, name, length) == 0)
            return true;
        at += length;
    }
    return false;
}

/* An algorithm that marks none of its options shows all its times. */
static bool is_main(const struct algorithm *a, const struct field *f)
{
    for (const struct scaled_time *t = a->scaled_times; t != NULL && t->option != NULL; t++)
        if (strcmp(t->option, f->name) == 0)
            return true;
    return is_tunable(a, f->name) || (a->scaled_times == NULL && a->tunable == NULL && is_time(f));
}

/* With these, the option is off, or follows from the others. */
static bool is_placeholder(const char *value)
{
    return strcmp(value, "0 s") == 0 || strcmp(value, "0") == 0 || strcmp(value, "auto") == 0;
}

/* The first of the scaled times is the algorithm's timeout, also where it follows from others. */
static const char *effective_value(const struct model *m, const struct algorithm *a,
                                   const struct field *f, const void *config)
{
    const char *value = model_value(m, f, config);
    const bool is_timeout = a->scaled_times != NULL && a->patience != NULL
                            && strcmp(a->scaled_times->option, f->name) == 0;
    if (!is_timeout || !is_placeholder(value))
        return value;
    if (lock_never_expires(a, config))
        return "0 s (the lock never expires)";
    return TEXT(m, "%s", model_time(a->patience(config, m->s->nodes)).text);
}

static void add_options(const struct model *m, struct lists *l, const struct algorithm *a,
                        const void *config)
{
    const struct yaml *section = yaml_find(m->root, a->name, NULL);
    for (const struct field *f = a->options; f != NULL && f < a->options + a->option_count; f++) {
        const char *value = effective_value(m, a, f, config);
        const bool is_shown = is_main(a, f) || yaml_find(section, f->name, NULL) != NULL;
        if (is_shown && !is_placeholder(value))
            add(m, l, is_time(f), f->name, value);
    }
}

static bool sets_main_option(const struct scenario *s, const struct setting *setting)
{
    const struct algorithm *a = s->algorithm;
    for (const struct field *f = a->options; f != NULL && f < a->options + a->option_count; f++) {
        char key[128];
        write_option_key(key, sizeof key, s, f->name);
        const char *dot = strchr(key, '.');
        if (is_main(a, f) && dot != NULL && strcmp(dot + 1, setting->name) == 0)
            return true;
    }
    return false;
}

/* Whether the scenario sets the option that this setting stands for by its own name. */
static bool is_replaced(const struct translation *t, const struct setting *setting)
{
    for (uint32_t i = 0; t->section != NULL && i < t->section->count; i++)
        if (main_setting_of(t, t->section->entries[i].key->text) == setting)
            return true;
    return false;
}

static void add_settings(const struct model *m, struct lists *l, const struct translation *t)
{
    for (const struct setting *s = t->settings; s < t->settings + t->setting_count; s++) {
        const struct formula_value v = s->value;
        const char *value = v.kind == FORMULA_WORD   ? v.text
                            : v.kind == FORMULA_TIME ? TEXT(m, "%s", model_time(v.number).text)
                                                     : TEXT(m, "%lld", (long long) v.number);
        const bool matters = sets_main_option(m->s, s)
                             || (s < t->settings + MAIN_SETTINGS && v.kind == FORMULA_TIME);
        if (s->given != NULL || (matters && !is_placeholder(value) && !is_replaced(t, s)))
            add(m, l, v.kind == FORMULA_TIME, s->name, value);
    }
    /* The section also takes the options of the algorithm. */
    for (uint32_t i = 0; t->section != NULL && i < t->section->count; i++) {
        const struct yaml_entry *e = &t->section->entries[i];
        if (setting_called(t, e->key->text) == NULL)
            add(m, l, false, e->key->text, model_yaml(m, e->value));
    }
}

static void write_overrides(struct model *m, const struct translation *t)
{
    const struct yaml *all
        = t != NULL ? t->overrides
                    : yaml_find(yaml_find(m->root, "cluster", NULL), "overrides", NULL);
    m->label = "exceptions";
    for (uint32_t i = 0; all != NULL && all->kind == YAML_MAP && i < all->count; i++) {
        if (i == OWN_NODES_MAX) {
            model_line(m, "and %u more", all->count - i);
            break;
        }
        model_line(m, "%s: %s", all->entries[i].key->text, model_yaml(m, all->entries[i].value));
    }
}

bool model_has_failure_timeout(const struct model *m)
{
    return failure_timeout_applies(m->root, m->s->algorithm);
}

static bool writes_scaled_time(const struct model *m)
{
    const struct algorithm *a = m->s->algorithm;
    for (const struct scaled_time *t = a->scaled_times; t->option != NULL; t++)
        if (failure_timeout_behind(m->root, a, t->option) == NULL)
            return true;
    return false;
}

void model_settings(struct model *m)
{
    const struct scenario *s = m->s;
    const struct translation *t = scenario_translation(s);
    const struct field *host = guest_field(s->algorithm);
    struct lists l = {"", ""};
    if (t != NULL)
        add_settings(m, &l, t);
    else
        add_options(m, &l, s->algorithm, s->config);
    if (host != NULL) {
        const struct guest_option *guest
            = (const struct guest_option *) (const void *) ((const char *) s->config
                                                            + host->offset);
        if (guest->algorithm != NULL)
            add_options(m, &l, guest->algorithm, guest->config);
    }
    const struct scaled_time *scaled = s->algorithm->scaled_times;
    const bool is_scaled = model_has_failure_timeout(m);
    m->label = "times";
    model_line(m, "%s%s", l.times,
               is_scaled ? TEXT(m, " (%sfrom " FAILURE_TIMEOUT_KEY " %s)",
                                writes_scaled_time(m) ? "partly " : "",
                                model_time(s->failure_timeout).text)
                         : "");
    if (scaled == NULL && s->algorithm->patience != NULL)
        model_line(m, "a node waits up to %s for a silent leader",
                   phrase_time(s->algorithm->patience(s->config, s->nodes)).text);
    m->label = "options";
    model_line(m, "%s", l.options);
    write_overrides(m, t);
}
