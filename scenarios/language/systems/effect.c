/* What a system makes of its settings: values that it really uses, and its vendor's advice. */
#include <inttypes.h>
#include <string.h>

#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"

/* Finds an option, or with `.min` and `.max` an end of its range. */
static bool find_option(void *context, const char *name, size_t length, struct formula_value *value)
{
    const struct translation *t = context;
    const bool min = length > 4 && memcmp(name + length - 4, ".min", 4) == 0;
    const bool max = length > 4 && memcmp(name + length - 4, ".max", 4) == 0;
    length -= min || max ? 4 : 0;
    for (uint32_t i = 0; i < t->option_count; i++) {
        const struct yaml_entry *option = &t->options[i];
        const char *text = option->value->text, *why;
        struct sim_range range;
        uint64_t count;
        if (option->key->length != length || memcmp(option->key->text, name, length) != 0)
            continue;
        *value = (struct formula_value){FORMULA_WORD, 0, text};
        if (read_count(text, option->value->length, &count, &why) && count <= INT64_MAX)
            *value = (struct formula_value){FORMULA_NUMBER, (int64_t) count, NULL};
        else if (read_signed_range(text, option->value->length, &range, &why))
            *value = (struct formula_value){FORMULA_TIME, max ? range.max : range.min, NULL};
        return true;
    }
    return false;
}

/* The option that is the setting itself: `tick_time: "{tickTime}"`. */
static const char *same_option(const struct translation *t, const struct setting *setting)
{
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    const size_t length = strlen(setting->name);
    for (uint32_t i = 0; options != NULL && i < options->count; i++) {
        const struct yaml *value = system_value_of(t->system, options->entries[i].value);
        if (value->length == length + 2 && value->text[0] == '{'
            && memcmp(value->text + 1, setting->name, length) == 0)
            return options->entries[i].key->text;
    }
    return NULL;
}

/* Notes the first setting that a formula reads, also if the scenario does not give it. */
static bool find_first(void *context, const char *name, size_t length, struct formula_value *value)
{
    struct translation *t = context;
    for (uint32_t i = 0; t->used == NULL && i < t->setting_count; i++)
        if (strlen(t->settings[i].name) == length && memcmp(t->settings[i].name, name, length) == 0)
            t->used = &t->settings[i];
    return find_setting(t, name, length, value);
}

const struct setting *main_setting_of(const struct translation *t, const char *option)
{
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    const struct yaml *formula = system_value_of(t->system, yaml_find(options, option, NULL));
    if (formula == NULL || formula->text[0] != '{')
        return NULL;
    struct translation own = *t;
    const char *why; /* the closing brace ends the formula */
    own.used = NULL;
    (void) formula_value_of(formula->text + 1, &(struct formula_names){find_first, &own}, &why);
    return own.used;
}

bool option_is_replaced(const struct translation *t, const char *option)
{
    const struct yaml *by
        = yaml_find(yaml_find(t->system->file, "replaced_by", NULL), option, NULL);
    return by != NULL && by->kind == YAML_SCALAR && yaml_find(t->section, by->text, NULL) != NULL;
}

bool cluster_keeps_option(const struct translation *t, const char *option)
{
    return yaml_find(t->section, option, NULL) != NULL && setting_called(t, option) == NULL
           && main_setting_of(t, option) != t->used;
}

const char *setting_name_of(const struct translation *t, const char *option)
{
    if (t == NULL || yaml_find(t->section, option, NULL) != NULL)
        return option;
    const struct setting *setting = main_setting_of(t, option);
    if (setting == NULL)
        return option;
    return setting->given != NULL ? setting->given_name : setting->name;
}

const char *in_setting_names(struct arena *arena, const struct translation *t, const char *text)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz_";
    const char *done = "";
    while (done != NULL && *text != '\0') {
        const size_t length = strspn(text, letters), gap = strcspn(text + length, letters);
        const char *word = arena_text(arena, text, length);
        if (word == NULL)
            return NULL;
        done = arena_format(arena, "%s%s%.*s", done, setting_name_of(t, word), (int) gap,
                            text + length);
        text += length + gap;
    }
    return done;
}

bool is_system_default(const struct translation *t, const struct yaml *value)
{
    return t != NULL && value->source == t->place->source && value->begin == t->place->begin;
}

void write_option_key(char *text, size_t size, const struct scenario *scenario, const char *option)
{
    const struct translation *t = scenario_translation(scenario);
    const char *section = t != NULL ? t->system->name : scenario->algorithm->name, *name = option;
    for (uint32_t i = 0; t != NULL && i < t->setting_count; i++) {
        const char *same = same_option(t, &t->settings[i]);
        if (same != NULL && strcmp(same, option) == 0)
            name = t->settings[i].name;
    }
    sim_assert(size > 0);
    (void) snprintf(text, size, "%s.%s", section, name);
}

bool setting_from_options(struct translation *t, const struct setting *setting,
                          struct formula_value *value)
{
    const struct yaml *from = yaml_find(setting->spec, "from", NULL);
    const char *formula = from != NULL ? from->text : same_option(t, setting), *why = NULL;
    const struct formula_names names = {find_option, t};
    if (formula == NULL)
        return false;
    *value = formula_value_of(formula, &names, &why);
    if (why != NULL)
        complain(t->reader, from != NULL ? from : setting->spec, NULL, "%s", why);
    return why == NULL;
}

/* Writes the value in the setting's own unit, if it is a whole number there: 900 ms. */
static void write_effect(const struct setting *setting, struct formula_value value,
                         char text[UNIT_TEXT_MAX])
{
    const struct yaml *unit = yaml_find(setting->spec, "unit", NULL);
    char one[UNIT_TEXT_MAX];
    sim_ns size = 0;
    const char *why;
    (void) snprintf(one, sizeof one, "1%.20s", unit != NULL ? unit->text : "");
    if (unit != NULL && value.kind == FORMULA_TIME && read_duration(one, strlen(one), &size, &why)
        && value.number % size == 0)
        (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64 " %.20s", value.number / size, unit->text);
    else
        formula_write(value, text);
}

bool remark_effects(struct translation *t)
{
    for (uint32_t i = 0; i < t->setting_count; i++) {
        struct setting *s = &t->settings[i];
        struct formula_value effect;
        /* The system uses a size as it is. Only the model counts in larger steps. */
        if (s->value.kind == FORMULA_WORD || setting_is_size(s->spec))
            continue;
        const unsigned before = t->reader->diagnostics->count;
        if (!setting_from_options(t, s, &effect)) {
            if (t->reader->diagnostics->count > before)
                return false;
            continue;
        }
        if (effect.kind != s->value.kind || effect.number == s->value.number)
            continue;
        if (s->given == NULL) {
            s->clamped_default = effect.number;
            continue;
        }
        char text[UNIT_TEXT_MAX];
        write_effect(s, effect, text);
        struct remark *remark = arena_take(t->reader->arena, sizeof *remark);
        if (remark == NULL)
            return false;
        *remark
            = (struct remark){s->given,
                              arena_format(t->reader->arena, "%s uses %s for `%s: %s`",
                                           t->system->name, text, s->given_name, s->given->text),
                              .next = t->reader->remarks};
        t->reader->remarks = remark;
    }
    return !t->reader->arena->failed;
}

bool remark_node_effects(const struct translation *t)
{
    struct arena *arena = t->reader->arena;
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    struct translation own = *t;
    own.option_count = options != NULL ? options->count : 0;
    own.options = arena_array(arena, own.option_count, sizeof *own.options);
    struct yaml *values = arena_array(arena, own.option_count, sizeof *values);
    if (own.options == NULL || values == NULL)
        return false;
    const struct formula_names names = {find_setting, &own};
    for (uint32_t i = 0; i < own.option_count; i++) {
        const char *why;
        values[i] = *system_value_of(t->system, options->entries[i].value);
        values[i].text = formula_fill(arena, values[i].text, &names, &why);
        sim_assert(why == NULL); /* the node's options came from the same formulas */
        if (values[i].text == NULL)
            return false;
        values[i].length = strlen(values[i].text);
        own.options[i] = (struct yaml_entry){options->entries[i].key, &values[i]};
    }
    return remark_effects(&own);
}

/* ---- Advice of the vendor ------------------------------------------------------------------- */

struct judging {
    struct translation *translation;
    struct surroundings surroundings;
    bool about_round_trip; /* whether the last formula used it */
    bool about_size;       /* the same for an option: then no single setting is to blame */
};

/* An option of the algorithm that no setting stands for, such as the number of sentinels. */
static bool find_count(const struct translation *t, const char *name, size_t length,
                       struct formula_value *value)
{
    const struct algorithm *a = t->system->algorithm;
    for (uint32_t i = 0; i < a->option_count; i++) {
        const struct field *f = &a->options[i];
        const bool is_choice = f->type == FIELD_CHOICE;
        if ((f->type != FIELD_COUNT && !is_choice) || strlen(f->name) != length
            || memcmp(f->name, name, length) != 0)
            continue;
        const struct yaml *given = yaml_find(t->section, f->name, NULL);
        const char *text
            = given != NULL && given->kind == YAML_SCALAR ? given->text : f->default_text,
            *why;
        uint64_t count = 0; /* the reader of the options reports a wrong value */
        if (text != NULL && !is_choice)
            (void) read_count(text, strlen(text), &count, &why);
        *value = is_choice ? (struct formula_value){FORMULA_WORD, 0, text != NULL ? text : ""}
                           : (struct formula_value){FORMULA_NUMBER, (uint32_t) count, NULL};
        return true;
    }
    return false;
}

bool find_setting_or_option(void *context, const char *name, size_t length,
                            struct formula_value *value)
{
    return find_setting(context, name, length, value) || find_count(context, name, length, value);
}

sim_ns system_keep_alive(struct translation *t)
{
    const struct yaml *value
        = yaml_find(yaml_find(t->system->file, "network", NULL), "keep_alive", NULL);
    if (value == NULL)
        return 0;
    const struct formula_names names = {find_setting_or_option, t};
    const char *why, *formula = system_value_of(t->system, value)->text;
    const char *text = formula_fill(t->reader->arena, formula, &names, &why);
    sim_ns time;
    return text != NULL && read_duration(text, strlen(text), &time, &why) ? time : 0;
}

static bool find_anything(void *context, const char *name, size_t length,
                          struct formula_value *value)
{
    struct judging *j = context;
    if (length == 10 && memcmp(name, "round-trip", length) == 0) {
        j->about_round_trip = true;
        *value = (struct formula_value){FORMULA_TIME, j->surroundings.round_trip, NULL};
        return true;
    }
    if (length == 7 && memcmp(name, "servers", length) == 0) {
        *value = (struct formula_value){FORMULA_NUMBER, j->surroundings.servers, NULL};
        return true;
    }
    if (find_setting(j->translation, name, length, value))
        return true;
    j->about_size = true;
    return find_count(j->translation, name, length, value);
}

bool system_finds_true(const struct translation *translation, const char *comparison,
                       struct surroundings surroundings, const char **why)
{
    struct translation own = *translation;
    struct judging j = {&own, surroundings, false, false};
    return formula_is_true(comparison, &(struct formula_names){find_anything, &j}, why);
}

void system_judge(const struct translation *translation, const char *key,
                  struct surroundings surroundings, advice_visitor *visitor, void *context,
                  const char **why)
{
    const struct yaml *advice = yaml_find(translation->system->file, "advice", NULL);
    struct translation own = *translation;
    *why = NULL;
    for (uint32_t i = 0; advice != NULL && i < advice->count; i++) {
        struct judging j = {&own, surroundings, false, false};
        const struct formula_names names = {find_anything, &j};
        const struct yaml *say = yaml_find(advice->entries[i].value, "say", NULL);
        const struct yaml *condition = yaml_find(advice->entries[i].value, key, NULL);
        const char *wrong;
        own.used = NULL;
        if (say == NULL || condition == NULL)
            continue;
        const bool ignored = formula_is_true(condition->text, &names, &wrong);
        *why = wrong != NULL ? wrong : *why;
        if (ignored && visitor != NULL)
            visitor(context, own.used != NULL && !j.about_size ? own.used->given : own.place,
                    advice->entries[i].value, j.about_round_trip);
    }
}
