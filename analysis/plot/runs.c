#include "analysis/plot/runs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/plot/colours.h"
#include "analysis/store/read/metrics.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_untested.h"

/* ---- Reading --------------------------------------------------------------------------------- */

/* Neighbouring runs mostly have the same texts, and then share them. */
static const char *keep(struct plot_runs *runs, const char *text, const char *before)
{
    return before != NULL && strcmp(before, text) == 0 ? before
                                                       : arena_format(&runs->arena, "%s", text);
}

static bool load_runs(struct database *database, bool all, struct plot_runs *runs,
                      struct failure *failure)
{
    struct named_run row;
    struct plot_run run = {0};
    struct selection rows = select_named_runs(database, &row, failure);
    while (selection_next(&rows)) {
        run = (struct plot_run){
            .id = row.id,
            .seed = row.seed,
            .scenario = keep(runs, row.scenario, run.scenario),
            .variant = keep(runs, row.variant, run.variant),
            .algorithm = keep(runs, row.algorithm, run.algorithm),
            .system = keep(runs, row.system, run.system),
            .group = groups_of(runs->groups, row.id),
            .nodes = (unsigned) row.nodes,
            .size = keep(runs, phrase_format("%u", (unsigned) row.nodes).text, run.size),
            .duration = row.duration};
        if (all || run.group != GROUP_NONE)
            ARRAY_APPEND(NULL, runs->runs, runs->count, run);
    }
    return selection_close(&rows);
}

/* The runs of a group have the same settings, unless their seeds draw some. */
static bool have_same_parameters(const struct plot_runs *runs, const struct plot_run *a,
                                 const struct plot_run *b)
{
    const bool share_group = a->group == b->group && a->group != GROUP_NONE;
    return share_group && !runs->groups->groups[a->group].drawn;
}

static bool load_parameters(struct database *database, struct plot_runs *runs,
                            struct failure *failure)
{
    struct stored_parameter row;
    struct plot_parameter p = {0};
    struct selection rows = select_parameters(database, 0, &row, failure);
    for (unsigned i = 0; i < runs->count; i++) {
        struct plot_run *run = &runs->runs[i];
        if (i > 0 && have_same_parameters(runs, run - 1, run)) {
            run->parameters = run[-1].parameters;
            run->parameter_count = run[-1].parameter_count;
            continue;
        }
        selection_again(&rows, run->id);
        while (selection_next(&rows)) {
            p = (struct plot_parameter){keep(runs, row.key, p.key), keep(runs, row.value, p.value)};
            ARRAY_APPEND(&runs->arena, run->parameters, run->parameter_count, p);
        }
    }
    return selection_close(&rows);
}

/* Whether the variant's name contains the key, because a sweep varied it (KEY=VALUE). */
static bool named_in_variant(const struct plot_run *run, const char *key)
{
    const char *at = strstr(run->variant, key);
    return at != NULL && at[strlen(key)] == '=';
}

static struct plot_key *find_key(const struct plot_runs *runs, const char *key)
{
    for (unsigned k = 0; k < runs->key_count; k++)
        if (strcmp(runs->keys[k].key, key) == 0)
            return &runs->keys[k];
    return NULL;
}

/* A run without the key differs from one that has it. */
static bool differ_in(const char *key, const struct plot_run *a, const struct plot_run *b)
{
    const char *left = runs_parameter(a, key), *right = runs_parameter(b, key);
    return left == NULL || right == NULL ? left != right : strcmp(left, right) != 0;
}

static void collect_keys(struct plot_runs *runs)
{
    for (unsigned i = 0; i < runs->count; i++)
        for (unsigned p = 0; p < runs->runs[i].parameter_count; p++) {
            const char *key = runs->runs[i].parameters[p].key;
            struct plot_key *known = find_key(runs, key);
            bool swept = named_in_variant(&runs->runs[i], key);
            if (known != NULL) {
                known->swept |= swept;
                continue;
            }
            struct plot_key new = {key, .swept = swept, .everywhere = true};
            for (unsigned k = 0; k < runs->count; k++) {
                new.differs |= differ_in(key, runs->runs, &runs->runs[k]);
                new.everywhere &= runs_parameter(&runs->runs[k], key) != NULL;
            }
            ARRAY_APPEND(&runs->arena, runs->keys, runs->key_count, new);
        }
}

/* The order of the groups, which after `sweep --replace --variant` is not that of the runs. Groups
 * share a rank where they can, because runs_next() passes all runs for each rank. */
static void rank_by_groups(struct plot_runs *runs)
{
    const struct run_groups *g = runs->groups;
    size_t *firsts = arena_array(&runs->arena, g->count + 1, sizeof *firsts);
    unsigned *ranks = arena_array(&runs->arena, g->count + 1, sizeof *ranks);
    for (size_t i = g->run_count; i-- > 0;)
        firsts[g->runs[i].group] = i;
    for (uint32_t i = 1; i < g->count; i++)
        runs->last_rank = ranks[i] = ranks[i - 1] + (firsts[i] < firsts[i - 1]);
    for (struct plot_run *run = runs->runs; run < runs->runs + runs->count; run++)
        run->rank = run->group == GROUP_NONE ? 0 : ranks[run->group];
}

/* There are more algorithms than colours. One without a colour of its own takes a free one, and so
 * does each further system with the same algorithm. */
static void assign_colours(struct plot_runs *runs)
{
    const char *owners[COLOUR_SERIES] = {0};
    struct plot_run *run = NULL;
    for (unsigned i = 0; i < 2 * runs->count; i++) {
        const struct plot_run *last = i == runs->count ? NULL : run;
        run = runs_next(runs, last);
        if (last != NULL && run->algorithm == last->algorithm && run->system == last->system) {
            run->colour = last->colour;
            continue;
        }
        const unsigned look = (unsigned) colour_look_of_algorithm(run->algorithm);
        const char *design = *run->system != '\0' ? run->system : run->algorithm;
        const bool must_wait = look >= COLOUR_SERIES && i < runs->count;
        for (unsigned k = 0; k <= COLOUR_SERIES && !must_wait; k++) {
            run->colour = (look % COLOUR_SERIES + k) % COLOUR_SERIES;
            if (owners[run->colour] == NULL)
                owners[run->colour] = design;
            if (strcmp(owners[run->colour], design) == 0)
                break;
        }
    }
}

static void describe(struct plot_runs *runs)
{
    for (unsigned i = 1; i < runs->count; i++) {
        const struct plot_run *a = &runs->runs[0], *b = &runs->runs[i];
        runs->several_algorithms |= strcmp(a->algorithm, b->algorithm) != 0;
        runs->several_scenarios |= strcmp(a->scenario, b->scenario) != 0;
    }
    collect_keys(runs);
    rank_by_groups(runs);
    assign_colours(runs);
}

bool runs_load(struct database *database, const struct run_groups *groups, bool all,
               struct plot_runs *runs, struct failure *failure)
{
    *runs = (struct plot_runs){.groups = groups};
    if (!load_runs(database, all, runs, failure) || !load_parameters(database, runs, failure))
        return false;
    describe(runs);
    return true;
}

static bool is_among(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(*names, name) != 0)
        names++;
    return *names != NULL;
}

void runs_copy(const struct plot_runs *from, const char *const *variants, struct plot_runs *runs)
{
    *runs = (struct plot_runs){.runs = memory_array((size_t) from->count + 1, sizeof *runs->runs),
                               .untested = from->untested,
                               .groups = from->groups,
                               .contenders = from->contenders,
                               .answer = from->answer};
    for (const struct plot_run *run = from->runs; run < from->runs + from->count; run++)
        if (variants == NULL || is_among(from->groups->groups[run->group].name, variants))
            runs->runs[runs->count++] = *run;
    describe(runs);
}

const struct objective_verdicts *runs_objectives(struct database *database,
                                                 const struct plot_runs *runs, struct arena *arena,
                                                 struct failure *failure)
{
    return runs->answer != NULL ? runs->answer->checks.objectives
                                : objectives_read(database, runs->groups, arena, failure);
}

const struct answer *runs_answer(struct database *database, struct plot_runs *runs,
                                 struct failure *failure)
{
    if (runs->answer != NULL)
        return runs->answer;
    struct answer *answer = arena_array(&runs->arena, 1, sizeof *answer);
    if (answer_judge(database, runs->groups, runs->contenders, &(struct answer_question){0},
                     &runs->arena, answer, failure))
        runs->answer = answer;
    return runs->answer;
}

/* As in `compare`, split brain is an overlap of leaders, and late writes have their own name. */
static void note_own_problems(struct plot_runs *runs, const struct contender *group)
{
    for (const struct scores *own = group->runs; own < group->runs + group->run_count; own++) {
        struct plot_run *run = runs_find(runs, own->run);
        if (run == NULL)
            continue;
        const double *of = own->of;
        run->violation = of[SCORE_BROKEN] > 0;
        run->split_brain = of[SCORE_SPLIT_BRAIN] > 0;
        run->late_writes = of[SCORE_LATE_WRITES] > 0;
        run->double_grants = of[SCORE_DOUBLE_GRANTS] > 0;
        run->stale_writes = of[SCORE_STALE_WRITES] > of[SCORE_LATE_WRITES] + of[SCORE_LOST_WRITES];
        run->lost_writes = of[SCORE_LOST_WRITES] > 0;
        run->has_workload = group->traits.writes;
    }
}

bool runs_find_writers(struct database *database, const struct contenders *all,
                       struct plot_runs *runs, struct failure *failure)
{
    runs->contenders = all;
    for (uint32_t group = 0; group < runs->groups->count; group++)
        note_own_problems(runs, &all->all[group]);
    struct stored_value value;
    struct selection values = select_values(database, "storms", &value, failure);
    while (selection_next(&values)) {
        struct plot_run *run = runs_find(runs, value.run);
        if (run != NULL)
            run->storms = value.value > 0;
    }
    return selection_close(&values);
}

static void note_gaps(struct plot_run *run, struct run_gaps gaps)
{
    run->untested = gaps.skips;
    run->never_led = gaps.never_led;
    run->ended_early = gaps.ended_early;
}

static void copy_untested(const struct contenders *from, struct plot_runs *runs)
{
    runs->untested = from->untested;
    for (size_t i = 0; i < runs->groups->run_count; i++) {
        struct plot_run *run = runs_find(runs, runs->groups->runs[i].id);
        if (run != NULL)
            note_gaps(run, from->run_gaps[i]);
    }
}

bool runs_find_untested(struct database *database, struct plot_runs *runs, struct failure *failure)
{
    if (runs->contenders != NULL) {
        copy_untested(runs->contenders, runs);
        return true;
    }
    struct stored_untested reader = {0};
    const bool good = stored_untested_open(&reader, database, failure);
    for (unsigned i = 0; good && i < runs->count; i++) {
        const struct untested one = stored_untested_next(&reader, runs->runs[i].id);
        note_gaps(&runs->runs[i], run_gaps_of(&one));
        untested_add(&runs->untested, &one);
    }
    return stored_untested_close(&reader, failure) && good;
}

void runs_free(struct plot_runs *runs)
{
    free(runs->runs);
    arena_free(&runs->arena);
    *runs = (struct plot_runs){0};
}

static int by_id(const void *id, const void *run)
{
    const int64_t a = *(const int64_t *) id, b = ((const struct plot_run *) run)->id;
    return (a > b) - (a < b);
}

struct plot_run *runs_find(const struct plot_runs *runs, int64_t id)
{
    return runs->count == 0 ? NULL
                            : bsearch(&id, runs->runs, runs->count, sizeof *runs->runs, by_id);
}

const char *runs_parameter(const struct plot_run *run, const char *key)
{
    for (unsigned i = 0; i < run->parameter_count; i++)
        if (strcmp(run->parameters[i].key, key) == 0)
            return run->parameters[i].value;
    return NULL;
}

unsigned runs_varied(const struct plot_runs *runs, const char **keys, unsigned max)
{
    unsigned count = 0;
    for (int swept = 1; swept >= 0; swept--)
        for (unsigned k = 0; k < runs->key_count; k++)
            if (runs->keys[k].differs && runs->keys[k].everywhere
                && runs->keys[k].swept == (swept == 1) && count < max)
                keys[count++] = runs->keys[k].key;
    return count;
}

/* ---- Series ---------------------------------------------------------------------------------- */

static bool left_out(const char *key, const char *const *keys, unsigned key_count)
{
    for (unsigned i = 0; i < key_count; i++)
        if (strcmp(key, keys[i]) == 0)
            return true;
    return false;
}

/* Whether a setting differs because of an axis. --each-fault sets `faults` to the entries of one
 * failure, which has a name, and these contain the value of an axis such as `faults.1.for`. */
static bool follows_axis(const char *key, const char *const *keys, unsigned key_count)
{
    for (unsigned i = 0; strcmp(key, "faults") == 0 && i < key_count; i++)
        if (strncmp(keys[i], "faults.", strlen("faults.")) == 0)
            return true;
    return false;
}

static void add_part(FILE *out, const char *text, size_t length)
{
    if (length > 0)
        fprintf(out, "%s%.*s", ftell(out) > 0 ? ", " : "", (int) length, text);
}

/* Writes the variant's name without the KEY=VALUE parts that are on an axis. */
static void write_variant(FILE *out, const struct plot_run *run, const char *const *keys,
                          unsigned key_count)
{
    const char *at = run->variant;
    while (*at != '\0') {
        size_t skipped = 0;
        for (unsigned i = 0; i < run->parameter_count && skipped == 0; i++) {
            const struct plot_parameter *p = &run->parameters[i];
            size_t key = strlen(p->key), value = strlen(p->value);
            if (left_out(p->key, keys, key_count) && strncmp(at, p->key, key) == 0 && at[key] == '='
                && strncmp(at + key + 1, p->value, value) == 0)
                skipped = key + 1 + value;
        }
        if (skipped == 0) {
            const char *end = strstr(at, ", ");
            size_t length = end == NULL ? strlen(at) : (size_t) (end - at);
            size_t prefix = strncmp(at, "algorithm=", 10) == 0 ? 10 : 0;
            add_part(out, at + prefix, length - prefix);
            at += length;
        } else {
            at += skipped;
        }
        at += strncmp(at, ", ", 2) == 0 ? 2 : 0;
    }
}

/* Writes the label of a series. `all`: include settings that are not in the variant's name, because
 * another series has the same name. */
static void write_label(FILE *out, const struct plot_runs *runs, const struct plot_run *run,
                        const char *const *keys, unsigned key_count, bool all)
{
    char text[24];
    const struct run_group *group
        = all && run->group != GROUP_NONE ? &runs->groups->groups[run->group] : NULL;
    const char *origin = group == NULL ? "" : group->origin;
    unsigned number = group == NULL ? 0 : group->text_number;
    if (runs->several_scenarios)
        add_part(out, run->scenario, groups_title_length(runs->groups, run->scenario));
    if (number > 0) {
        (void) snprintf(text, sizeof text, "text %u", number);
        add_part(out, text, strlen(text));
    }
    const bool on_axis = left_out("algorithm", keys, key_count);
    if (runs->several_algorithms && !on_axis && strstr(run->variant, run->algorithm) == NULL)
        add_part(out, run->algorithm, strlen(run->algorithm));
    write_variant(out, run, keys, key_count);
    for (unsigned i = 0; (all || *run->variant == '\0') && i < run->parameter_count; i++) {
        const struct plot_parameter *p = &run->parameters[i];
        if (left_out(p->key, keys, key_count) || !find_key(runs, p->key)->differs
            || strcmp(p->key, "algorithm") == 0 || named_in_variant(run, p->key))
            continue;
        add_part(out, p->key, strlen(p->key));
        fprintf(out, "=%s", p->value);
    }
    add_part(out, origin, strlen(origin));
    if (ftell(out) == 0)
        fputs(on_axis ? "all" : run->algorithm, out);
}

/* Whether two runs can be in the same series: they differ only in the seed and in the keys on an
 * axis. */
static bool belong(const struct plot_runs *runs, const struct plot_run *a, const struct plot_run *b,
                   const char *const *keys, unsigned key_count)
{
    if (a->group == b->group || a->group == GROUP_NONE || b->group == GROUP_NONE)
        return true;
    const struct run_group *x = &runs->groups->groups[a->group];
    const struct run_group *y = &runs->groups->groups[b->group];
    if (x->texts[GROUP_SCENARIO_TEXT] != y->texts[GROUP_SCENARIO_TEXT]
        || x->texts[GROUP_INPUTS] != y->texts[GROUP_INPUTS]
        || x->texts[GROUP_VERSION] != y->texts[GROUP_VERSION]
        || (strcmp(a->algorithm, b->algorithm) != 0 && !left_out("algorithm", keys, key_count)))
        return false;
    const bool are_apart = strcmp(a->variant, b->variant) != 0; /* on an axis */
    for (unsigned k = 0; k < runs->key_count; k++) {
        const char *key = runs->keys[k].key;
        const bool may_differ
            = left_out(key, keys, key_count) || (are_apart && follows_axis(key, keys, key_count));
        if (!may_differ && differ_in(key, a, b))
            return false;
    }
    return true;
}

static bool differ_only_in_seed(const struct plot_runs *runs, const struct plot_run *a,
                                const struct plot_run *b)
{
    return a->group == b->group && a->group != GROUP_NONE && !runs->groups->groups[a->group].drawn;
}

/* Puts runs with the same label into the same series. Returns false if a series then has
 * runs that do not belong together. */
static bool sort_by_label(struct plot_runs *runs, const char *const *keys, unsigned key_count,
                          bool all)
{
    runs->firsts = NULL;
    unsigned first_count = 0;
    runs->labels = NULL;
    runs->series_count = 0;
    bool clear = true;
    for (struct plot_run *run, *last = NULL; (run = runs_next(runs, last)) != NULL; last = run) {
        if (last != NULL && differ_only_in_seed(runs, last, run)) {
            run->series = last->series;
            continue;
        }
        struct arena scratch = {0}; /* only the first run of a series keeps its label */
        struct builder b;
        write_label(builder_open(&b, &scratch), runs, run, keys, key_count, all);
        const char *label = builder_close(&b);
        unsigned at = 0;
        while (at < first_count && strcmp(runs->labels[at], label) != 0)
            at++;
        run->series = at;
        if (at < first_count) {
            clear = clear && belong(runs, runs->firsts[at], run, keys, key_count);
        } else {
            ARRAY_APPEND(&runs->arena, runs->labels, runs->series_count, keep(runs, label, NULL));
            ARRAY_APPEND(&runs->arena, runs->firsts, first_count, run);
        }
        arena_free(&scratch);
    }
    return clear;
}

static void divide(struct plot_runs *runs, const char *const *keys, unsigned key_count)
{
    if (!sort_by_label(runs, keys, key_count, false))
        (void) sort_by_label(runs, keys, key_count, true);
}

void runs_group(struct plot_runs *runs, const char *const *keys, unsigned key_count)
{
    divide(runs, keys, key_count);
    if (runs->whole != NULL)
        divide(runs->whole, keys, key_count);
}

/* Joins the series that differ only in names that the panels show. */
static void join_series(struct plot_runs *runs, const struct factors *f)
{
    unsigned count = 0;
    for (struct plot_run *run = NULL; (run = runs_next(runs, run)) != NULL;) {
        run->series = 0;
        if (run->group == GROUP_NONE)
            continue;
        const unsigned level = factors_level_of(f, FACTOR_SERIES, run->group);
        while (run->series < count
               && factors_level_of(f, FACTOR_SERIES, runs->firsts[run->series]->group) != level)
            run->series++;
        if (run->series < count)
            continue;
        sim_assert(count < runs->series_count);
        const char *name = factors_level_name(f, FACTOR_SERIES, level, &runs->arena);
        runs->firsts[count] = run;
        runs->labels[count++] = *name != '\0' ? name : "all";
    }
    runs->series_count = count;
}

void runs_group_by_roles(struct plot_runs *runs, const struct factors *f, const char *x)
{
    const char *keys[FACTORS_MAX + 1] = {x};
    unsigned count = 1;
    bool needs_joining = factors_find(f, "system") != NULL; /* which also sets the algorithm */
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++) {
        if (one->role == FACTOR_SERIES)
            continue;
        keys[count++] = one->key;
        needs_joining |= !one->is_setting;
    }
    runs_group(runs, keys, count);
    if (needs_joining)
        join_series(runs, f);
}

void runs_order(struct plot_runs *runs, const char *const *variants)
{
    for (unsigned i = 0; i < runs->count; i++) {
        struct plot_run *run = &runs->runs[i];
        const char *name = run->group == GROUP_NONE ? "" : runs->groups->groups[run->group].name;
        run->rank = 0;
        for (const char *const *v = variants;
             *v != NULL && strcmp(*v, name) != 0 && strcmp(*v, run->variant) != 0; v++)
            run->rank++;
        runs->last_rank = run->rank > runs->last_rank ? run->rank : runs->last_rank;
    }
}

struct plot_run *runs_next(const struct plot_runs *runs, const struct plot_run *run)
{
    size_t i = run == NULL ? 0 : (size_t) (run - runs->runs) + 1;
    for (unsigned rank = run == NULL ? 0 : run->rank; rank <= runs->last_rank; rank++, i = 0)
        for (; i < runs->count; i++)
            if (runs->runs[i].rank == rank)
                return &runs->runs[i];
    return NULL;
}

bool runs_compare_files(const struct plot_runs *runs)
{
    const struct run_group *first = runs->groups->groups;
    return runs->several_scenarios && strcmp(first->name, first->texts[GROUP_VARIANT]) == 0;
}

#define TITLE_BYTES 72u /* about one line */

const char *runs_title(const struct plot_runs *runs, struct arena *arena)
{
    const struct distinct *titles = &runs->groups->titles;
    if (!runs->several_scenarios)
        return runs->runs[0].scenario;
    if (!runs_compare_files(runs) || titles->count < 2)
        return "Several scenarios";
    const char *first = titles->texts[0].text, *second = titles->texts[1].text;
    /* A scenario without a title has the name of its file, which its variant repeats. */
    if (titles->count == 2 && file_name_is_yaml(first) != file_name_is_yaml(second))
        return file_name_is_yaml(first) ? second : first;
    const char *all = first;
    for (unsigned i = 1; i < titles->count; i++)
        all = arena_format(arena, "%s vs. %s", all, titles->texts[i].text);
    if (titles->count > 2 && file_name_is_yaml(first) != file_name_is_yaml(all))
        return "Several scenarios";
    return titles->count == 2 || strlen(all) <= TITLE_BYTES ? all : "Several scenarios";
}
