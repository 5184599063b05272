/* Finds out whether the old and the new runs of a variant were put to the same trial. If not, a
 * lower value may only show that the trial is milder. */
#include <string.h>

#include "analysis/compare/regression/regression.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/stored_run.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/text/yaml.h"

/* The first row that matches a key counts. A row without words is a choice of the user. */
static const struct {
    const char *key, *words;
} parts[] = {
    {"faults", "`faults`"},     {"hiccups", "`hiccups`"},
    {"chaos", "`chaos`"},       {"steps", "`steps`"},
    {"heal", "`heal`"},         {"settle", "`settle`"},
    {"workload.guard", NULL},   {"workload.acknowledged_by", NULL},
    {"workload", "`workload`"},
};
#define PART_COUNT (sizeof parts / sizeof *parts)

struct part_hashes {
    uint64_t of[PART_COUNT];
};

static void add_setting(void *context, const char *key, const char *value)
{
    struct part_hashes *trial = context;
    size_t i = 0;
    while (i < PART_COUNT && !key_lies_in(key, parts[i].key))
        i++;
    if (i < PART_COUNT)
        trial->of[i] += setting_hash(key, value);
}

/* Reads the text and the changed settings, because the scenario may need files that are gone. */
static bool read_trial(struct regression *r, unsigned side, uint32_t group,
                       struct part_hashes *trial, struct failure *failure)
{
    struct stored_run run;
    struct diagnostics d = {0};
    const int64_t id = r->contenders[side].all[group].runs[0].run;
    const bool read = stored_run_read(r->databases[side], id, &run, failure);
    if (read) {
        const struct source source = {"-", run.scenario_text, strlen(run.scenario_text)};
        const struct yaml *tree = yaml_read(&run.arena, &source, 0, &d);
        const bool is_map = tree != NULL && tree->kind == YAML_MAP;
        const struct yaml *draw = is_map ? yaml_find(tree, "draw", NULL) : NULL;
        const bool draws = draw != NULL && draw->kind == YAML_MAP;
        if (is_map)
            settings_visit(tree, add_setting, trial);
        if (draws)
            settings_visit(draw, add_setting, trial);
        for (const struct override *o = run.overrides;
             o != NULL && o < run.overrides + run.override_count; o++)
            if (!draws || yaml_find(draw, o->key, NULL) == NULL)
                add_setting(trial, o->key, o->value);
    }
    diagnostics_clear(&d);
    stored_run_free(&run);
    return read;
}

/* In the mean of the variant's runs. */
static bool count_faults(struct regression *r, unsigned side, const struct regression_runs *own,
                         double *mean, struct failure *failure)
{
    const struct run_groups *groups = &r->groups[side];
    struct run_rows rows;
    uint64_t count = 0;
    const bool good = run_rows_open(&rows, r->databases[side], RUN_ROWS_FAULTS, NULL, failure);
    for (size_t i = 0; good && i < groups->run_count; i++)
        while (run_rows_next(&rows, groups->runs[i].id) != NULL)
            count += groups->runs[i].group == own->group;
    *mean = (double) count / (double) own->count;
    return run_rows_close(&rows, failure) && good;
}

bool regression_has_lost_faults(const double faults[SIDE_COUNT])
{
    return faults[SIDE_NEW] < (1 - REGRESSION_TOLERANCE) * faults[SIDE_OLD];
}

static bool find_lost_faults(struct regression *r, struct regression_variant *v,
                             struct failure *failure)
{
    double faults[SIDE_COUNT];
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (!count_faults(r, side, &v->runs[side], &faults[side], failure))
            return false;
    v->has_lost_faults = regression_has_lost_faults(faults);
    return true;
}

/* Texts can differ where the scenarios agree, if --set has given one of them the other's faults. */
static bool may_differ_in(const struct regression_variant *v, const char *part)
{
    for (unsigned i = 0; i < v->change_count; i++)
        if (key_lies_in(v->changes[i].key, part) || key_lies_in(v->changes[i].key, "draw"))
            return true;
    return !v->knows_changes;
}

static void add_words(struct regression *r, struct regression_variant *v, const char *words)
{
    v->difference = v->difference == NULL
                        ? arena_format(&r->arena, "%s", words)
                        : arena_format(&r->arena, "%s and %s", v->difference, words);
}

static void add_time(struct regression *r, struct regression_variant *v, const char *what,
                     double old, double new)
{
    if (old != new)
        add_words(r, v,
                  phrase_format("%s (%s, before %s)", what, phrase_seconds(new).text,
                                phrase_seconds(old).text)
                      .text);
}

bool regression_compare_trials(struct regression *r, struct regression_variant *v,
                               struct failure *failure)
{
    struct part_hashes trials[SIDE_COUNT] = {0};
    const struct regression_runs *old = &v->runs[SIDE_OLD], *new = &v->runs[SIDE_NEW];
    if (old->group == GROUP_NONE)
        return true;
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (!read_trial(r, side, v->runs[side].group, &trials[side], failure))
            return false;
    for (size_t i = 0; i < PART_COUNT; i++)
        if (parts[i].words != NULL && trials[SIDE_OLD].of[i] != trials[SIDE_NEW].of[i]
            && may_differ_in(v, parts[i].key))
            add_words(r, v, parts[i].words);
    if (v->has_other_fault_data)
        add_words(r, v, "the data of the faults");
    if (v->difference != NULL && !find_lost_faults(r, v, failure))
        return false;
    const struct contender *before = regression_contender(r, v, SIDE_OLD),
                           *now = regression_contender(r, v, SIDE_NEW);
    /* With `draw`, other seeds may have another price and length. */
    const bool drawn_anew
        = r->groups[SIDE_NEW].groups[new->group].drawn && before->runs[0].seed != now->runs[0].seed;
    if (drawn_anew)
        return true;
    const bool has_doubt = regression_doubt(r, v) != NULL;
    if (!has_doubt)
        add_time(r, v, "`leader_change_cost`", before->traits.change_cost, now->traits.change_cost);
    /* Steps without `duration` have only a limit, which follows from the timeouts. A side whose
     * text does not count may have such steps, too. */
    const unsigned with_steps = before->traits.ends_with_steps + now->traits.ends_with_steps;
    if (with_steps < (has_doubt ? 1 : SIDE_COUNT))
        add_time(r, v, "`duration`", before->traits.duration, now->traits.duration);
    return true;
}
