#include "analysis/variants/conditions.h"

#include <string.h>

#include "analysis/settings/value_ranges.h"
#include "scenarios/language/language.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml.h"

/* ---- Fingerprints ---------------------------------------------------------------------------- */

enum part {
    PART_SETUP,
    PART_CONDITIONS,
    /* It changes the load, or how `lost_time` is measured, so one of its values always seems best.
     * It is a condition if --vary lists it. Otherwise it may belong to a system or to a named
     * variant. */
    PART_MEASURE,
    PART_NONE
};

/* The first row that matches counts; `*` is any one key. All other keys belong to the setup. */
static const struct {
    const char *path;
    enum part part;
} parts[] = {
    {"network.transport", PART_SETUP},
    {"network.keep_alive", PART_SETUP},
    {"network", PART_CONDITIONS},
    {"disk", PART_CONDITIONS},
    {"clock", PART_CONDITIONS},
    {"workload.warm_up", PART_CONDITIONS},
    {"workload.wind_down", PART_CONDITIONS},
    {"workload.interval", PART_MEASURE},
    {"workload.duration", PART_MEASURE},
    {"workload.clients", PART_MEASURE},
    {"workload.hold", PART_MEASURE},
    {"leader_change_cost", PART_MEASURE},
    {"faults.*.name", PART_NONE},
    {"faults", PART_CONDITIONS},
    {"steps", PART_CONDITIONS},
    {"hiccups", PART_CONDITIONS},
    {"chaos", PART_CONDITIONS},
    {"heal", PART_CONDITIONS},
    {"settle", PART_CONDITIONS},
    {"cluster.overrides.*.network", PART_CONDITIONS},
    {"cluster.overrides.*.disk", PART_CONDITIONS},
    {"cluster.overrides.*.clock", PART_CONDITIONS},
    {"scenario", PART_NONE},
    {"about", PART_NONE},
    {"seed", PART_NONE},
    {"runs", PART_NONE},
    {"duration", PART_NONE},
    {"expect", PART_NONE},
    {"objectives", PART_NONE},
    {"variants", PART_NONE},
    {"ignore_store", PART_NONE},
    {"phases", PART_NONE},
    {"assumed", PART_NONE},
    {"observed", PART_NONE},
};

bool key_lies_in(const char *path, const char *pattern)
{
    for (; *pattern != '\0'; pattern++)
        if (*pattern == '*')
            path += strcspn(path, ".");
        else if (*path++ != *pattern)
            return false;
    return *path == '\0' || *path == '.';
}

static enum part part_of(const char *path)
{
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (key_lies_in(path, parts[i].path))
            return parts[i].part;
    return PART_SETUP;
}

bool is_condition(const char *key)
{
    const enum part part = part_of(key);
    return part == PART_CONDITIONS || part == PART_MEASURE;
}

uint64_t setting_hash(const char *key, const char *value)
{
    const uint64_t hash = evidence_mix(evidence_mix(EVIDENCE_HASH_START, key), value);
    return (hash ^ hash >> 32) * EVIDENCE_HASH_START; /* or two changes could cancel out */
}

static bool names_key(const char *variant, const char *key)
{
    const char *at = strstr(variant, key);
    return at != NULL && at[strlen(key)] == '=';
}

void fingerprint_add(struct fingerprint *f, const char *variant, const char *key, const char *value)
{
    enum part part = part_of(key);
    if (part == PART_MEASURE)
        part = names_key(variant, key) ? PART_CONDITIONS : PART_SETUP;
    const uint64_t hash = setting_hash(key, value);
    f->setup += part == PART_SETUP ? hash : 0;
    f->conditions += part == PART_CONDITIONS ? hash : 0;
}

static void visit_tree(const char *path, const struct yaml *value, setting_visitor *visitor,
                       void *context)
{
    if (part_of(path) == PART_NONE)
        return; /* each variant would else walk through all variants */
    if (value->kind == YAML_SCALAR) {
        visitor(context, path, value->text);
        return;
    }
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *key = value->entries[i].key;
        char inner[256];
        if (key != NULL)
            (void) snprintf(inner, sizeof inner, "%s%s%s", path, *path == '\0' ? "" : ".",
                            key->text);
        else
            (void) snprintf(inner, sizeof inner, "%s.%u", path, i);
        visit_tree(inner, value->entries[i].value, visitor, context);
    }
}

void settings_visit(const struct yaml *map, setting_visitor *visitor, void *context)
{
    visit_tree("", map, visitor, context);
}

struct fingerprinting {
    const char *variant;
    struct fingerprint print;
};

static void add_setting(void *context, const char *key, const char *value)
{
    struct fingerprinting *f = context;
    fingerprint_add(&f->print, f->variant, key, value);
}

struct designing {
    const struct scenario *scenario;
    struct value_ranges ranges;
    uint64_t hash;
};

static bool is_time(const struct designing *d, const char *key)
{
    const struct algorithm *a = d->scenario->algorithm;
    for (unsigned i = 0; i < d->ranges.count; i++)
        if (key_lies_in(key, d->ranges.all[i].setting.key))
            return true;
    for (const struct scaled_time *t = a->scaled_times; t != NULL && t->option != NULL; t++)
        if (key_lies_in(key, phrase_format("%s.%s", a->name, t->option).text))
            return true;
    return strcmp(key, "failure_timeout") == 0;
}

static bool is_default(const struct scenario *s, const char *key, const char *value)
{
    const char *name = setting_of_owner(s, key);
    struct tune_setting setting;
    return name != NULL && tune_setting_read(&setting, s, name)
           && strcmp(value, setting.standard) == 0;
}

static void add_to_design(void *context, const char *key, const char *value)
{
    struct designing *d = context;
    if (part_of(key) != PART_CONDITIONS && !is_time(d, key) && !is_default(d->scenario, key, value))
        d->hash += setting_hash(key, value);
}

/* A system's times are known only by their written keys. */
static uint64_t design_of(const struct scenario *scenario)
{
    struct designing d = {scenario, .hash = EVIDENCE_HASH_START};
    struct failure failure = {};
    if (!value_ranges_open(&d.ranges, scenario, NULL, 0, &failure)) {
        failure_clear(&failure);
        return 0;
    }
    settings_visit(scenario_written_tree(scenario), add_to_design, &d);
    return d.hash;
}

struct fingerprint fingerprint_of(const struct scenario *scenario, const char *variant)
{
    struct fingerprinting f = {.variant = variant};
    if (scenario_tree(scenario) == NULL)
        return f.print;
    settings_visit(scenario_tree(scenario), add_setting, &f);
    f.print.design = design_of(scenario);
    return f.print;
}
