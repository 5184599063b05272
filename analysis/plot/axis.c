#include "analysis/plot/axis.h"

#include <math.h>
#include <string.h>

#include "scenarios/language/diagnostic.h"

static const char *text_of(const struct axis *axis, const struct plot_run *run)
{
    return axis->of_sizes ? run->size : runs_parameter(run, axis->key);
}

void axis_read(struct axis *axis, const struct plot_runs *runs, const char *key)
{
    const struct plot_run *firsts[AXIS_VALUES_MAX] = {0};
    *axis = (struct axis){.key = key != NULL ? key : "cluster.nodes", .of_sizes = key == NULL};
    for (unsigned i = 0; i < runs->key_count; i++)
        if (strcmp(runs->keys[i].key, axis->key) == 0)
            axis->caption = runs->keys[i].caption;
    for (const struct plot_run *run = NULL; (run = runs_next(runs, run)) != NULL;) {
        if (text_of(axis, run) == NULL || axis_find(axis, run) < axis->count)
            continue;
        axis->overflow = axis->count == AXIS_VALUES_MAX;
        if (axis->overflow)
            break;
        firsts[axis->count] = run;
        axis->texts[axis->count++] = text_of(axis, run);
    }
    axis->kind = setting_values_sort(axis->texts, axis->at, axis->count);
    for (unsigned i = 0; i < axis->count; i++)
        axis->place[axis->kind == VALUES_NAMES ? axis_find(axis, firsts[i]) : i] = i + 1;
}

bool axis_fits(const struct axis *axis, struct failure *failure)
{
    return !axis->overflow
           || failure_set_user(failure, "%s has more than %u values, too many for one axis",
                               axis->key, AXIS_VALUES_MAX);
}

bool axis_read_varied(struct axis *axis, const struct plot_runs *runs, const char *key,
                      struct failure *failure)
{
    axis_read(axis, runs, key);
    if (!axis_fits(axis, failure))
        return false;
    return axis->count > 1
           || failure_set_user(failure, "%s has the same value in all runs: %s", axis->key,
                               axis->texts[0]);
}

unsigned axis_find(const struct axis *axis, const struct plot_run *run)
{
    const char *text = text_of(axis, run);
    unsigned i = 0;
    if (text == NULL)
        return axis->count;
    while (i < axis->count && strcmp(axis->texts[i], text) != 0)
        i++;
    return i;
}

static enum metric_unit unit_of(const struct axis *axis)
{
    if (axis->kind == VALUES_DURATIONS)
        return UNIT_SECONDS;
    return axis->kind == VALUES_RATES ? UNIT_RATIO : UNIT_COUNT;
}

const char *axis_caption(const struct axis *axis, struct arena *arena)
{
    return axis->caption != NULL ? arena_format(arena, "%s", axis->caption)
                                 : caption_key(arena, axis->key);
}

/* A topology or a guard can have the name of an algorithm. */
static const char *name_of(const struct axis *axis, unsigned i, struct arena *arena)
{
    const bool is_design = strcmp(axis->key, "algorithm") == 0 || strcmp(axis->key, "system") == 0;
    return (is_design ? caption_algorithm : caption_values)(arena, axis->texts[i]);
}

/* Numbers share one unit, which stands in the label. */
static void add_marks(const struct axis *axis, struct chart *chart, struct chart_axis *into)
{
    struct caption_unit unit = caption_unit(unit_of(axis), axis->at[axis->count - 1]);
    if (axis->kind == VALUES_COUNTS)
        unit.name = caption_plain_unit(&chart->arena, axis->key);
    into->unit = unit_of(axis);
    into->factor = unit.factor;
    into->label = caption_with_unit(&chart->arena, axis_caption(axis, &chart->arena), unit);
    for (unsigned i = 0; i < axis->count; i++) {
        /* A rate is a multiple of 2^-32, so its later digits are not the user's. */
        const struct phrase number
            = phrase_format("%.*g", axis->kind == VALUES_RATES ? 4 : 9, axis->at[i] * unit.factor);
        chart_mark(chart, into,
                   into->kind == MARKS_NAMES ? axis->place[i] : axis->at[i] * unit.factor,
                   axis->kind >= VALUES_RANGES ? name_of(axis, i, &chart->arena) : number.text);
    }
}

struct chart_axis axis_evenly(const struct axis *axis, struct chart *chart, bool downwards)
{
    struct chart_axis made = chart_names(axis->count, downwards);
    add_marks(axis, chart, &made);
    return made;
}

struct extent axis_extent(const struct axis *axis)
{
    struct extent e = {0};
    for (unsigned i = 0; i < axis->count; i++)
        extent_add(&e, axis->at[i], NAN, NAN);
    return e;
}

struct chart_axis axis_to_scale(const struct axis *axis, struct chart *chart, enum chart_log wish)
{
    if (axis->kind >= VALUES_RANGES)
        return axis_evenly(axis, chart, false);
    const struct extent e = axis_extent(axis);
    struct chart_axis made = {.kind = MARKS_VALUES};
    made.logarithmic = scale_choose_logarithmic(chart, &e, axis_caption(axis, &chart->arena), wish);
    if (made.logarithmic) {
        const double room = fmax(pow(e.most / e.least_positive, 0.04), 1.01);
        made.from = e.least_positive / room;
        made.to = e.most * room;
    } else {
        const double room = e.most > e.least ? 0.04 * (e.most - e.least) : 1;
        made.from = e.least - room;
        made.to = e.most + room;
    }
    add_marks(axis, chart, &made);
    made.from *= made.factor;
    made.to *= made.factor;
    return made;
}

static const char *no_such_key(const struct plot_runs *runs, const char *wanted,
                               struct failure *failure)
{
    const char *names[64] = {};
    unsigned count = 0;
    for (unsigned i = 0; i < runs->key_count && count < 64; i++)
        names[count++] = runs->keys[i].key;
    const char *near = nearest_name(wanted, strlen(wanted), names, count);
    failure_set_user(failure, "no run of this database sets `%s`%s%s%s", wanted,
                     near == NULL ? "" : "; did you mean `", near == NULL ? "" : near,
                     near == NULL ? "" : "`?");
    return NULL;
}

const char *varied_key(const struct plot_runs *runs, const char *wanted, unsigned index,
                       const char *option, struct failure *failure)
{
    const char *keys[16];
    unsigned count = runs_varied(runs, keys, 16);
    for (unsigned i = 0; wanted != NULL && i < runs->key_count; i++)
        if (strcmp(runs->keys[i].key, wanted) == 0)
            return runs->keys[i].key;
    if (wanted != NULL)
        return no_such_key(runs, wanted, failure);
    if (index < count)
        return keys[index];
    failure_set_user(
        failure,
        "%s needs %s with different values, but this database has %s; vary one with `conclave "
        "sweep … --vary KEY=V1,V2,…`",
        option, index == 0 ? "a parameter" : "two parameters", count == 0 ? "none" : "only one");

    return NULL;
}
