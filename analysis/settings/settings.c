/* Reads the present values of the settings that `conclave tune` varies. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/settings/space.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/read/latency_bound.h"
#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/translation.h"
#include "sim/assert.h"
#include "sim/scenario.h"

/* ---- Options of an algorithm ----------------------------------------------------------------- */

static void read_option(struct tune_setting *t, const struct scenario *s, const struct field *field)
{
    const char *at = (const char *) s->config + field->offset;
    if (field->type == FIELD_BOOL) {
        t->kind = TUNE_SWITCH;
        (void) snprintf(t->written, sizeof t->written, *(const bool *) at ? "true" : "false");
        t->other = *(const bool *) at ? NULL : "true"; /* a safety option is never turned off */
    } else if (field->type == FIELD_CHOICE) {
        const uint32_t choice = *(const uint32_t *) (const void *) at;
        t->kind = TUNE_SWITCH;
        (void) snprintf(t->written, sizeof t->written, "%s", field->choices[choice]);
        t->other = field->choices[choice == 0];
    } else if (field->type == FIELD_RANGE) {
        t->kind = TUNE_RANGE;
        memcpy(&t->present, at, sizeof t->present);
        write_range(t->written, t->present);
    } else if (field->type == FIELD_COUNT) {
        t->kind = TUNE_UNITS;
        t->unit = 1;
        t->present.min = t->present.max = *(const uint32_t *) (const void *) at;
        field_write(t->written, sizeof t->written, field, s->config, s);
    } else if (field->type != FIELD_DURATION) {
        t->kind = TUNE_SWITCH;
        field_write(t->written, sizeof t->written, field, s->config, s);
    } else {
        t->kind = TUNE_DURATION;
        memcpy(&t->present.min, at, sizeof t->present.min);
        t->present.max = t->present.min;
        write_duration(t->written, t->present.min);
    }
    if (latency_bound_follows_network(scenario_tree(s), s->algorithm, field->name))
        write_duration(t->standard, t->present.min);
    else if (field->default_text != NULL)
        (void) snprintf(t->standard, sizeof t->standard, "%s", field->default_text);
    struct sim_range standard = {0};
    const char *why;
    if (t->kind != TUNE_SWITCH && read_range(t->standard, strlen(t->standard), &standard, &why)
        && standard.min > 0)
        t->of_default = (double) t->present.min / (double) standard.min;
    t->is_default = strcmp(t->standard, t->written) == 0
                    || (t->of_default == 1 && t->present.max == standard.max);
}

/* The key stands for each option that it sets, so that a change keeps their ratios. */
static void read_failure_timeout(struct tune_setting *t, const struct scenario *s)
{
    const bool is_rounded
        = failure_timeout_is_rounded(s->algorithm, s->algorithm->scaled_times, s->config);
    *t = (struct tune_setting){TUNE_DURATION, FAILURE_TIMEOUT_KEY, FAILURE_TIMEOUT_KEY,
                               .present = {s->failure_timeout, s->failure_timeout},
                               .unit = is_rounded ? SECOND : 0};
    write_duration(t->written, s->failure_timeout);
}

/* ---- Settings of a system -------------------------------------------------------------------- */

/* The size of the setting's unit in nanoseconds; 1 if it is no time. */
static int64_t unit_of(const struct setting *setting)
{
    const struct yaml *unit = yaml_find(setting->spec, "unit", NULL);
    char one[UNIT_TEXT_MAX];
    sim_ns size = 1;
    const char *why;
    (void) snprintf(one, sizeof one, "1%.20s", unit != NULL ? unit->text : "ns");
    bool good = read_duration(one, strlen(one), &size, &why);
    sim_assert(good);
    return size;
}

/* "" if the setting has none. */
static const char *default_of(const struct system *system, const struct setting *setting)
{
    const struct yaml *standard
        = system_value_of(system, yaml_find(setting->spec, "default", NULL));
    return standard != NULL ? standard->text : "";
}

static void read_switch(struct tune_setting *t, const struct system *system,
                        const struct setting *setting)
{
    t->kind = TUNE_SWITCH;
    (void) snprintf(t->written, sizeof t->written, "%.40s", setting->value.text);
    t->other = strcmp(setting->value.text, "true") == 0 ? "false" : "true";
    t->is_default = strcmp(default_of(system, setting), t->written) == 0;
    if (t->is_default)
        t->other = NULL;
}

static void read_system(struct tune_setting *t, const struct system *system,
                        const struct setting *setting)
{
    (void) snprintf(t->standard, sizeof t->standard, "%.40s", default_of(system, setting));
    if (setting->value.kind == FORMULA_WORD) {
        read_switch(t, system, setting);
        return;
    }
    t->kind = TUNE_UNITS;
    t->unit = unit_of(setting);
    /* Multiples of a clamped default would be clamped too, and give a warning. */
    const int64_t value
        = setting->clamped_default > 0 ? setting->clamped_default : setting->value.number;
    t->present = (struct sim_range){value, value};
    if (setting->value.number % t->unit == 0)
        (void) snprintf(t->written, sizeof t->written, "%" PRId64, setting->value.number / t->unit);
    else
        (void) snprintf(t->written, sizeof t->written, "%.40s",
                        setting->given != NULL ? setting->given->text : "");
    const double standard = strtod(default_of(system, setting), NULL) * (double) t->unit;
    t->is_default = strcmp(default_of(system, setting), t->written) == 0;
    t->of_default = standard > 0 ? (double) setting->value.number / standard : 0;
    t->is_size = setting_is_size(setting->spec);
    if (t->is_size) {
        write_size(t->written, setting->value.number);
        write_size(t->standard, (int64_t) standard);
    }
}

/* ---- Both ------------------------------------------------------------------------------------ */

const char *settings_owner(const struct scenario *scenario)
{
    const struct translation *t = scenario_translation(scenario);
    return t != NULL ? t->system->name : scenario->algorithm->name;
}

const char *setting_of_owner(const struct scenario *scenario, const char *key)
{
    const char *owner = settings_owner(scenario);
    const size_t length = strlen(owner);
    return strncmp(key, owner, length) == 0 && key[length] == '.' ? key + length + 1 : NULL;
}

const char *name_in_key(const char *key)
{
    const char *dot = strchr(key, '.');
    return dot != NULL ? dot + 1 : key;
}

bool tune_setting_read(struct tune_setting *setting, const struct scenario *scenario,
                       const char *name)
{
    const struct translation *t = scenario_translation(scenario);
    *setting = (struct tune_setting){0};
    if (snprintf(setting->name, sizeof setting->name, "%s", name) >= (int) sizeof setting->name)
        return false;
    (void) snprintf(setting->key, sizeof setting->key, "%.70s.%.80s", settings_owner(scenario),
                    name);
    const bool is_shorthand = failure_timeout_applies(scenario_tree(scenario), scenario->algorithm)
                              && strcmp(name, FAILURE_TIMEOUT_KEY) == 0;
    if (is_shorthand
        || failure_timeout_behind(scenario_tree(scenario), scenario->algorithm, name) != NULL) {
        read_failure_timeout(setting, scenario);
        return true;
    }
    if (t == NULL) {
        const struct field *field = catalog_option(scenario->algorithm, name, strlen(name));
        if (field != NULL)
            read_option(setting, scenario, field);
        return field != NULL;
    }
    for (uint32_t i = 0; i < t->setting_count; i++)
        if (strcmp(t->settings[i].name, name) == 0) {
            read_system(setting, t->system, &t->settings[i]);
            return true;
        }
    return false;
}

bool tune_setting_read_size(const struct tune_setting *setting, const char *text, size_t length,
                            int64_t *size, const char **why)
{
    uint64_t count;
    if (setting->is_size)
        return read_size(text, length, size, why);
    if (setting->kind != TUNE_UNITS
        || (setting->unit > 1 && !read_count(text, length, &count, why)))
        return read_duration(text, length, size, why);
    if (!read_count(text, length, &count, why))
        return false;
    if (count > (uint64_t) (INT64_MAX / setting->unit)) {
        *why = "is too large";
        return false;
    }
    *size = (int64_t) count * setting->unit;
    return true;
}

bool tune_setting_read_limits(struct tune_setting *setting, const char *text, const char **why)
{
    const char *dots = strstr(text, "..");
    if (setting->kind != TUNE_UNITS || dots == NULL)
        return read_range(text, strlen(text), &setting->limits, why);
    if (!tune_setting_read_size(setting, text, (size_t) (dots - text), &setting->limits.min, why)
        || !tune_setting_read_size(setting, dots + 2, strlen(dots + 2), &setting->limits.max, why))
        return false;
    if (setting->limits.min > setting->limits.max)
        *why = "starts after its end";
    return setting->limits.min <= setting->limits.max;
}
