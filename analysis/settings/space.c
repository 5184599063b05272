#include "analysis/settings/space.h"

#include <math.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/systems/translation.h"
#include "sim/assert.h"
#include "sim/scenario.h"

/* ---- Dimensions ------------------------------------------------------------------------------ */

bool tune_range_is_narrow(const struct tune_setting *setting)
{
    return setting->kind == TUNE_RANGE
           && setting->present.max - setting->present.min < setting->present.min / 2;
}

const struct tune_setting *tune_setting_of(const struct tune_space *space, const char *key)
{
    for (unsigned i = 0; i < space->setting_count; i++)
        if (strcmp(space->settings[i].key, key) == 0)
            return &space->settings[i];
    return NULL;
}

/* The index of the setting, which is added if it is new. Returns TUNE_SETTINGS_MAX if the system
 * has no such setting. */
static unsigned index_of(struct tune_space *space, const struct scenario *s, const char *name)
{
    struct tune_setting setting;
    if (!tune_setting_read(&setting, s, name))
        return TUNE_SETTINGS_MAX;
    if (tune_setting_of(space, setting.key) == NULL && space->setting_count < TUNE_SETTINGS_MAX)
        space->settings[space->setting_count++] = setting;
    const struct tune_setting *known = tune_setting_of(space, setting.key);
    return known != NULL ? (unsigned) (known - space->settings) : TUNE_SETTINGS_MAX;
}

/* Whether the setting can have other values. A time of 0 is switched off, and stays so. */
static bool can_vary(const struct tune_setting *t)
{
    return t->kind == TUNE_SWITCH ? t->other != NULL : t->present.min > 0;
}

/* Reads an entry of `tunable`: "a+b", "a / b" or "a = true". Returns false if a name is wrong. */
static bool read_dimension(struct tune_space *space, const struct scenario *s, const char *text,
                           size_t length)
{
    static const char turn_on[] = " = true";
    struct tune_dimension d = {0};
    const char *end = text + length;
    const unsigned before = space->setting_count;
    const struct tune_setting *unit = NULL;
    bool varies = true;
    while (text < end) {
        size_t word = strcspn(text, "+/ ");
        if (word > (size_t) (end - text))
            word = (size_t) (end - text);
        unsigned i = index_of(space, s, phrase_format("%.*s", (int) word, text).text);
        if (i == TUNE_SETTINGS_MAX)
            return false;
        struct tune_setting *t = &space->settings[i];
        text += word;
        const bool follows_others
            = t->kind == TUNE_DURATION && t->present.min == 0 && d.settings != 0;
        if (follows_others) {
            space->setting_count--;
            text += *text == '+';
            continue;
        }
        if (t->kind == TUNE_SWITCH && strcmp(text, turn_on) == 0) {
            t->other = strcmp(t->written, "true") != 0 ? "true" : NULL;
            text = end;
        }
        if (unit != NULL && (t->kind != TUNE_UNITS || unit->kind != TUNE_UNITS))
            return false;
        t->counted_in = unit;
        d.settings |= unit == NULL ? 1u << i : 0;
        d.is_switch = t->kind == TUNE_SWITCH;
        varies = varies && can_vary(t);
        for (; text < end && strchr("+/ ", *text) != NULL; text++)
            if (*text == '/')
                unit = t;
    }
    /* Several entries can come to mean `failure_timeout`. */
    const bool is_repeated = s->failure_timeout > 0 && space->dimension_count > 0
                             && space->dimensions[0].settings == d.settings;
    if (varies && !is_repeated && space->dimension_count < TUNE_SETTINGS_MAX)
        space->dimensions[space->dimension_count++] = d;
    else
        space->setting_count = before;
    return true;
}

static bool read_list(struct tune_space *space, const struct scenario *s,
                      const struct system *system, const char *key, struct failure *failure)
{
    const struct yaml *list = yaml_find(system->file, key, NULL);
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        if (!read_dimension(space, s, item->text, item->length))
            return failure_set_user(failure,
                                    "the file of the system `%s` names settings in `%s` that it "
                                    "does not have: `%.80s`",
                                    system->name, key, item->text);
    }
    return true;
}

static bool read_settings_of(struct tune_space *space, const struct scenario *s,
                             const struct system *system, bool limited, struct failure *failure)
{
    if (!tune_has_space(s))
        return failure_set_user(failure,
                                "the file of the system `%s` does not say which settings `tune` "
                                "can vary (`tunable`); use `conclave sweep` with --vary",
                                system->name);
    if (!read_list(space, s, system, "tunable", failure))
        return false;
    const unsigned usual = space->dimension_count;
    if (!read_list(space, s, system, "tunable_on_request", failure))
        return false;
    for (unsigned i = usual; i < space->dimension_count; i++)
        for (unsigned k = 0; k < space->setting_count; k++)
            space->settings[k].is_on_request |= (space->dimensions[i].settings >> k & 1) != 0;
    if (!limited)
        space->dimension_count = usual;
    return true;
}

static bool read_options_of(struct tune_space *space, const struct scenario *s,
                            struct failure *failure)
{
    const char *text = s->algorithm->tunable;
    if (text == NULL)
        return failure_set_user(failure,
                                "`%s` does not say which of its settings `tune` can vary; use "
                                "`conclave sweep` with --vary",
                                s->algorithm->name);
    while (*text != '\0') {
        size_t length = strcspn(text, " ");
        const bool is_fix = memchr(text, '=', length) != NULL;
        bool good = is_fix || read_dimension(space, s, text, length);
        sim_assert(good);
        text += length + (text[length] == ' ');
    }
    return true;
}

/* ---- Limits ---------------------------------------------------------------------------------- */

static bool fail_unknown(const struct tune_space *space, const char *limit, struct failure *failure)
{
    char names[1024];
    size_t used = 0;
    *names = '\0';
    for (unsigned i = 0; i < space->setting_count && used < sizeof names; i++)
        if (space->settings[i].kind != TUNE_SWITCH && space->settings[i].counted_in == NULL)
            used += (size_t) snprintf(names + used, sizeof names - used, "%s%s",
                                      used == 0 ? "" : ", ", space->settings[i].key);
    return failure_set_user(failure,
                            "--vary needs KEY=FROM..TO with one of these settings: %s; not `%s`",
                            names, limit);
}

/* Reads KEY=FROM..TO. */
static bool read_limit(struct tune_space *space, const char *limit, uint32_t *named,
                       struct failure *failure)
{
    const char *equals = strchr(limit, '='), *why;
    if (strchr(limit, ',') != NULL)
        return failure_set_user(failure,
                                "--vary %s: `tune` chooses the values itself, so it takes one "
                                "range, KEY=FROM..TO; to compare a list, use `conclave sweep`",
                                limit);
    for (unsigned i = 0; equals != NULL && i < space->setting_count; i++) {
        struct tune_setting *t = &space->settings[i];
        size_t length = strlen(t->key);
        if (t->kind == TUNE_SWITCH || t->counted_in != NULL || (size_t) (equals - limit) != length
            || memcmp(limit, t->key, length) != 0)
            continue;
        if (!tune_setting_read_limits(t, equals + 1, &why))
            return failure_set_user(failure, "--vary %s: `%s` %s", t->key, equals + 1, why);
        if (t->limits.min <= 0 || t->limits.min >= t->limits.max)
            return failure_set_user(failure, "--vary %s: FROM must be above 0 and below TO, not %s",
                                    t->key, equals + 1);
        *named |= 1u << i;
        return true;
    }
    return fail_unknown(space, limit, failure);
}

static void keep_named(struct tune_space *space, uint32_t named)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < space->dimension_count; i++)
        if ((space->dimensions[i].settings & named) != 0)
            space->dimensions[kept++] = space->dimensions[i];
    space->dimension_count = kept;
}

bool tune_space_open(struct tune_space *space, const struct scenario *scenario,
                     const char *const *limits, unsigned limit_count, struct failure *failure)
{
    *space = (struct tune_space){0};
    const struct translation *t = scenario_translation(scenario);
    if (!(t != NULL ? read_settings_of(space, scenario, t->system, limit_count > 0, failure)
                    : read_options_of(space, scenario, failure)))
        return false;
    uint32_t named = 0;
    for (unsigned i = 0; i < limit_count; i++)
        if (!read_limit(space, limits[i], &named, failure))
            return false;
    if (limit_count > 0)
        keep_named(space, named);
    return true;
}

bool tune_has_space(const struct scenario *scenario)
{
    const struct translation *t = scenario_translation(scenario);
    return t != NULL ? yaml_find(t->system->file, "tunable", NULL) != NULL
                     : scenario->algorithm->tunable != NULL;
}

static bool is_in_first(const struct tune_space *space, unsigned setting)
{
    return space->dimension_count > 0 && !space->dimensions[0].is_switch
           && (space->dimensions[0].settings >> setting & 1) != 0;
}

static double default_of(const struct tune_setting *t)
{
    return (double) t->present.min / (t->of_default > 0 ? t->of_default : 1);
}

/* Compares the defaults, because a misconfigured timeout can be the shortest of the settings. */
const struct tune_setting *tune_timeout(const struct tune_space *space)
{
    const struct tune_setting *timeout = NULL;
    for (unsigned i = 0; i < space->setting_count; i++)
        if (is_in_first(space, i)
            && (timeout == NULL || default_of(&space->settings[i]) > default_of(timeout)))
            timeout = &space->settings[i];
    return timeout;
}
