#include "analysis/plot/board/plan.h"

#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/compare/answer/marks.h"

#define FACETS_MAX 16u
#define ROWS_MAX 120u

bool plan_assign(struct board_plan *plan, const struct plot_request *request, const char *x,
                 struct failure *failure)
{
    struct plot_runs *runs = plan->runs;
    struct factors *f = &plan->factors;
    struct view view = {.series = request->series, .x = x, .panels = request->y};
    *f = factors_assign(runs->groups, runs->contenders, &view, &runs->arena);
    if (factors_find_wanted(f, x) == NULL) /* an axis can also show a key that named variants set */
        view.x = NULL;
    if (!factors_check(f, &view, failure))
        return false;
    const struct factor *y = factors_find(f, request->y);
    if (y != NULL && (y->count > FACETS_MAX || y->role != FACTOR_PANEL))
        return failure_set_user(
            failure,
            "--y takes a parameter that has at most %u values and is not on the x axis, not `%s`",
            FACETS_MAX, y->key);
    plan->kept = request->y;
    return true;
}

const char *plan_x_key(const struct board_plan *plan)
{
    const struct factor *x = factors_first(&plan->factors, FACTOR_X);
    return x != NULL && x->is_setting ? x->key : NULL;
}

/* ---- The form -------------------------------------------------------------------------------- */

static bool is_free(const struct factor *factor, const struct plot_request *request)
{
    const bool is_series = request->series != NULL && strcmp(request->series, factor->key) == 0;
    const bool is_y = request->y != NULL && strcmp(request->y, factor->key) == 0;
    return !is_series && !is_y;
}

static bool describes_axes(const struct plot_request *r)
{
    const bool has_labels = r->x_label != NULL || r->y_label_count > 0;
    const bool has_ranges = r->x_range != NULL || r->y_range_count > 0;
    const bool has_scales = r->x_log != LOG_AUTOMATIC || r->overlay != NULL;
    return r->y != NULL || has_labels || has_ranges || has_scales;
}

bool plan_find_axis(struct board_plan *plan, const struct plot_request *request, const char **key,
                    struct failure *failure)
{
    if (!plan_assign(plan, request, request->x, failure))
        return false;
    const char *number = NULL;
    for (unsigned i = plan->factors.count; i-- > 0;)
        if (plan->factors.all[i].kind != VALUES_NAMES && is_free(&plan->factors.all[i], request))
            number = plan->factors.all[i].key;
    const bool lacks_axis = request->x == NULL && plan_x_key(plan) == NULL;
    const bool needs_axis = request->metric_count > 1 || describes_axes(request);
    if (lacks_axis && needs_axis && number != NULL && !plan_assign(plan, request, number, failure))
        return false;
    const char *const named[] = {request->x, request->y};
    for (size_t i = 0; i < 2; i++) {
        const bool is_other
            = named[i] != NULL && factors_find_wanted(&plan->factors, named[i]) == NULL;
        if (is_other && varied_key(plan->runs, named[i], 0, "overview", failure) == NULL)
            return false;
    }
    const bool is_factor = factors_find_wanted(&plan->factors, request->x) != NULL;
    *key = request->x != NULL && !is_factor ? request->x : plan_x_key(plan);
    const unsigned curves = factors_levels(&plan->factors, FACTOR_SERIES);
    const bool are_readable = curves <= CHART_LOOKS && 2 * curves <= plan->runs->groups->count;
    if (!are_readable && request->x == NULL && request->series == NULL)
        *key = NULL;
    return true;
}

/* The number with the most values; of several, the one that has the x axis. Or NULL. */
static const char *longest_number(const struct factors *f, const struct plot_request *request)
{
    const struct factor *best = NULL;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++) {
        if (one->kind >= VALUES_RANGES || one->count < CURVE_VALUES_MIN || !is_free(one, request))
            continue;
        if (best == NULL || one->count > best->count || one->role == FACTOR_X)
            best = one;
    }
    return best != NULL ? best->key : NULL;
}

/* The rows of a block differ in one factor, so that their names are short. */
static void give_roles_of_rows(struct factors *f)
{
    struct factor *rows = NULL;
    for (struct factor *one = f->all; one < f->all + f->count; one++)
        if (rows == NULL || rows->role != FACTOR_SERIES || one->role == FACTOR_SERIES)
            rows = one;
    for (struct factor *one = f->all; one < f->all + f->count; one++)
        one->role = one == rows ? FACTOR_SERIES : FACTOR_PANEL;
}

bool plan_choose_form(struct board_plan *plan, const struct plot_request *request, const char *key,
                      struct failure *failure)
{
    const bool is_wanted
        = request->x != NULL || plan->shows_timeouts || (key != NULL && describes_axes(request));
    if (!is_wanted) {
        key = longest_number(&plan->factors, request);
        if (key != NULL && !plan_assign(plan, request, key, failure))
            return false;
        if (factors_levels(&plan->factors, FACTOR_SERIES) > CHART_LOOKS && request->series == NULL)
            key = NULL;
    }
    if (key != NULL)
        return axis_read_varied(&plan->x, plan->runs, key, failure);
    give_roles_of_rows(&plan->factors);
    return (request->y == NULL && request->y_log != LOG_YES)
           || failure_set_user(
               failure,
               "the variants are rows here, so --y and --log y do not apply; --x KEY draws curves");
}

/* An overlay, and a label such as "raft, 3 nodes=small", refer to the curves of a single panel. */
static bool needs_one_panel(const struct plot_request *request)
{
    bool needs = request->overlay != NULL;
    for (unsigned i = 0; i < request->label_count; i++) {
        const char *comma = strstr(request->labels[i], ", ");
        needs |= comma != NULL && strchr(comma, '=') != NULL;
    }
    return needs && request->series == NULL;
}

bool plan_curves(struct board_plan *plan, const struct plot_request *request, struct chart *chart,
                 struct failure *failure)
{
    const char *key = NULL, *keys[2];
    plan->has_guides = request->curves == CURVES_OVER_SIZE;
    if (plan->has_guides) {
        axis_read(&plan->x, plan->runs, NULL);
        if (plan->x.count == 1)
            return chart_empty(chart,
                               "all clusters have %.0f nodes; simulate other sizes with `conclave "
                               "sweep … --vary cluster.nodes=3,5,9`",
                               plan->x.at[0]);
    } else {
        const bool skips_first
            = runs_varied(plan->runs, keys, 2) == 2 && strcmp(keys[0], "algorithm") == 0;
        key = varied_key(plan->runs, request->x, skips_first, "sensitivity", failure);
        if (key == NULL)
            return false;
    }
    /* A range or a label is for the first varied setting, whichever one suits the axis best. */
    const bool describes_x
        = request->series == NULL && (request->x_range != NULL || request->x_label != NULL);
    const bool keeps_key
        = plan->has_guides || request->x != NULL || needs_one_panel(request) || describes_x;
    if (!keeps_key && !plan_assign(plan, request, NULL, failure))
        return false;
    if (plan_x_key(plan) != NULL)
        return axis_read_varied(&plan->x, plan->runs, plan_x_key(plan), failure);
    return axis_read_varied(&plan->x, plan->runs, key, failure)
           && (needs_one_panel(request) || plan_assign(plan, request, plan->x.key, failure));
}

/* ---- Variants that are left out -------------------------------------------------------------- */

/* For each algorithm and name, a digest of the runs and the guards of its variants. */
static const uint64_t *digests_of(const struct plot_runs *runs, const struct factor *names,
                                  const struct factor *designs, struct arena *arena)
{
    const struct run_groups *groups = runs->groups;
    uint64_t *digests = arena_array(arena, (size_t) designs->count * names->count, sizeof *digests);
    for (const struct grouped_run *run = groups->runs; run < groups->runs + groups->run_count;
         run++)
        digests[designs->of_group[run->group] * names->count + names->of_group[run->group]]
            += run->trace_hash + runs->contenders->all[run->group].traits.guard;
    return digests;
}

static const char *pair_name(struct arena *arena, const char *algorithm, const char *name)
{
    return strstr(name, algorithm) != NULL ? name : arena_format(arena, "%s, %s", algorithm, name);
}

/* `--vary algorithm` overrides the algorithm of each named variant, so most of them get the same
 * runs. If so, the two factors become one, whose values are the pairs that differ. Returns whether
 * each group only repeats another one; NULL if none does. */
static const bool *merge_names(struct board_plan *plan, struct arena *arena)
{
    struct factors *f = &plan->factors;
    const struct factor *names = factors_find(f, FACTOR_VARIANT);
    const struct factor *designs = factors_find(f, "algorithm");
    if (names == NULL || designs == NULL || designs->role != FACTOR_SERIES)
        return NULL;
    const unsigned pairs = designs->count * names->count, groups = plan->runs->groups->count;
    const uint64_t *digests = digests_of(plan->runs, names, designs, arena);
    unsigned *value_of = arena_array(arena, pairs, sizeof *value_of);
    bool *is_duplicate = arena_array(arena, pairs, sizeof *is_duplicate);
    struct factor merged = {FACTOR_VARIANT, .kind = VALUES_NAMES, .role = FACTOR_SERIES,
                            .values = (const char **) arena_array(arena, pairs, sizeof(char *))};
    for (unsigned pair = 0; pair < pairs; pair++) {
        const char *algorithm = designs->values[pair / names->count];
        const unsigned start = pair - pair % names->count;
        unsigned first = start;
        while (digests[first] != digests[pair])
            first++;
        is_duplicate[pair] = first < pair;
        value_of[pair] = is_duplicate[pair] ? value_of[first] : merged.count++;
        if (!is_duplicate[pair])
            merged.values[value_of[pair]]
                = pair_name(arena, algorithm, names->values[pair % names->count]);
        else if (first == start)
            merged.values[value_of[pair]] = algorithm;
    }
    if (merged.count == pairs || merged.count > CHART_LOOKS)
        return NULL;
    unsigned *of_group = arena_array(arena, groups, sizeof *of_group);
    bool *repeats = arena_array(arena, groups, sizeof *repeats);
    for (unsigned i = 0; i < groups; i++) {
        const unsigned pair = designs->of_group[i] * names->count + names->of_group[i];
        of_group[i] = value_of[pair];
        repeats[i] = is_duplicate[pair];
    }
    merged.of_group = of_group;
    f->all[names - f->all] = merged;
    for (size_t i = (size_t) (designs - f->all); i + 1 < f->count; i++)
        f->all[i] = f->all[i + 1];
    f->count--;
    return repeats;
}

static void drop_groups(struct plot_runs *runs, const bool *is_dropped)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < runs->count; i++)
        if (!is_dropped[runs->runs[i].group])
            runs->runs[kept++] = runs->runs[i];
    runs->count = kept;
}

static void tell_fixed(struct chart *chart, const struct factors *f, const struct answer *a)
{
    unsigned unsafe = 0;
    if (factors_first(f, FACTOR_FIXED) == NULL)
        return;
    for (uint32_t i = 0; i < a->count; i++)
        unsafe += !factors_show(f, i) && marks_have_sign(a, i, SIGN_UNSAFE);
    chart->omission = chart_words(chart, "Only for %s; --variant selects other values",
                                  factors_fixed_name(f, &chart->arena));
    if (unsafe > 0)
        chart->omission = chart_words(chart, "%s. Not shown: %s", chart->omission,
                                      phrase_counted(unsafe, "unsafe variant").text);
}

/* Only one factor, or the settings that the seeds draw, can give so many. */
static void drop_last_rows(struct plot_runs *runs, struct chart *chart)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < runs->count; i++)
        if (runs->runs[i].series < ROWS_MAX)
            runs->runs[kept++] = runs->runs[i];
    chart->omission
        = chart_words(chart, "Only the first %u of %u rows; the others may have failures, too",
                      ROWS_MAX, runs->series_count);
    runs->count = kept;
}

static bool comes_before(const struct axis *axis, const struct plot_run *a,
                         const struct plot_run *b)
{
    return axis_find(axis, a) < axis_find(axis, b);
}

/* The rows of drawn settings would have the order of their seeds. A stable sort by each key, from
 * the last one to the first one, gives them that of their values. */
static void sort_drawn_rows(struct plot_runs *runs)
{
    unsigned *order = arena_array(&runs->arena, runs->series_count, sizeof *order);
    for (unsigned i = 0; i < runs->series_count; i++)
        order[i] = i;
    for (unsigned k = runs->key_count; k-- > 0;) {
        struct axis axis;
        axis_read(&axis, runs, runs->keys[k].key);
        for (unsigned i = 1; i < runs->series_count; i++) {
            const unsigned own = order[i];
            unsigned at = i;
            for (; at > 0 && comes_before(&axis, runs->firsts[own], runs->firsts[order[at - 1]]);
                 at--)
                order[at] = order[at - 1];
            order[at] = own;
        }
    }
    unsigned *places = arena_array(&runs->arena, runs->series_count, sizeof *places);
    const char **labels
        = (const char **) arena_array(&runs->arena, runs->series_count, sizeof *labels);
    for (unsigned i = 0; i < runs->series_count; i++) {
        places[order[i]] = i;
        labels[i] = runs->labels[order[i]];
    }
    runs->labels = labels;
    for (unsigned i = runs->count; i-- > 0;) {
        runs->runs[i].series = places[runs->runs[i].series];
        runs->firsts[runs->runs[i].series] = &runs->runs[i];
    }
}

static bool has_room(const struct board_plan *plan)
{
    const unsigned facets = factors_levels(&plan->factors, FACTOR_PANEL);
    if (plan->x.count > 0)
        return facets <= FACETS_MAX;
    return facets * factors_levels(&plan->factors, FACTOR_SERIES) <= ROWS_MAX;
}

void plan_group(struct board_plan *plan, struct chart *chart)
{
    struct factors *f = &plan->factors;
    struct plot_runs *runs = plan->runs;
    const char *key = plan->x.count > 0 ? plan->x.key : "";
    for (struct factor *one = f->all; one < f->all + f->count; one++)
        if (one->role == FACTOR_X && strcmp(one->key, key) != 0)
            one->role = FACTOR_PANEL;
    const bool *repeats = merge_names(plan, &chart->arena);
    while (!has_room(plan) && factors_fix_last(f, plan->kept))
        continue;
    tell_fixed(chart, f, runs->answer);
    if (repeats != NULL) {
        chart_note(chart, "Variants with identical runs are drawn once.");
        drop_groups(runs, repeats);
    }
    runs_group_by_roles(runs, f, key);
    if (plan->x.count == 0 && runs->series_count > ROWS_MAX) {
        drop_last_rows(runs, chart);
        runs_group_by_roles(runs, f, key);
    }
    if (plan->x.count == 0 && runs->groups->count == 1 && runs->groups->groups->drawn)
        sort_drawn_rows(runs);
    for (unsigned i = 0; repeats != NULL && i < runs->series_count; i++)
        runs->labels[i] = factors_level_name(
            f, FACTOR_SERIES, factors_level_of(f, FACTOR_SERIES, runs->firsts[i]->group),
            &runs->arena);
}
