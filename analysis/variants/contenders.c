#include "analysis/variants/contenders.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/runner/stored_text.h"
#include "analysis/store/stored_facts.h"
#include "analysis/store/stored_problems.h"
#include "analysis/store/stored_sums.h"
#include "analysis/store/stored_untested.h"
#include "analysis/variants/conditions.h"
#include "analysis/variants/earlier_problems.h"
#include "analysis/variants/gaps.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/text/ascii.h"

enum {
    ROWS_RUN = READING_COUNT,
    ROWS_FAULTS,
    ROWS_FAILED,
    ROWS_TRIGGERS,
    ROWS_PROBLEMS,
    ROWS_OUTAGES,
    ROWS_SHARED_TERMS,
    ROWS_COUNT
};

/* What the scenario of a group says, if this program can read it. */
struct group_facts {
    bool guarded;    /* it names no guard, and gets the quorum by nature */
    unsigned place;  /* of its variant in the file, from 1; 0: it has none */
    unsigned places; /* the number of variants in that file */
    struct binding_expectations binding;
    const char *doubt; /* see contenders_doubt() */
};

struct gathering {
    struct database *database;
    const struct run_groups *groups;
    struct contenders *into;
    struct failure *failure;
    struct run_rows rows[ROWS_COUNT];
    struct stored_sums sums;
    struct stored_untested untested;
    bool any_fault;
    uint32_t effects;              /* of the faults that hit */
    struct stored_scenario stored; /* the last one; variants share its document */
};

/* ---- The scenario of a group ----------------------------------------------------------------- */

static void note_setup(struct gathering *g, uint32_t group, struct fingerprint *print)
{
    const struct stored_run *run = &g->stored.run;
    const struct scenario *s = g->stored.scenario;
    const bool complete = s != NULL && !g->stored.has_stand_ins;
    if (complete && g->into->differ_in_algorithm)
        handicaps_add(&g->into->handicaps, g->groups, group, s);
    struct fingerprint changes = {0};
    for (unsigned i = 0; !complete && i < run->override_count; i++)
        fingerprint_add(&changes, run->variant, run->overrides[i].key, run->overrides[i].value);
    *print = s != NULL
                 ? fingerprint_of(s, run->variant)
                 : (struct fingerprint){.setup = evidence_mix(changes.setup, run->scenario_text)};
    print->conditions += changes.conditions;
}

static void note_facts(const struct scenario *s, struct group_facts *facts)
{
    const bool has_plain_workload = s->workload.interval > 0 && *s->system == '\0';
    facts->guarded = !s->workload.guard_written && !has_plain_workload
                     && scenario_natural_guard(s) == GUARD_QUORUM;
}

static const char *owner_of_times(struct arena *arena, const struct scenario *s)
{
    if (*s->system == '\0' && failure_timeout_can_apply(scenario_tree(s), s->algorithm))
        return NULL;
    return arena_format(arena, "%s", *s->system != '\0' ? s->system : s->algorithm->name);
}

/* --vary and --each-fault append to a variant's name after a comma. Names can have commas, too, so
 * the longest one counts. */
static unsigned place_in_file(const struct document *document, const char *variant)
{
    unsigned place = 0;
    size_t longest = 0;
    for (unsigned i = 0; document != NULL && i < document_variant_count(document); i++) {
        const char *name = document_variant_name(document, i);
        const size_t length = strlen(name);
        if (length <= longest || !starts_with(variant, name))
            continue;
        if (variant[length] == '\0' || variant[length] == ',') {
            place = i + 1;
            longest = length;
        }
    }
    return place;
}

const char *contenders_doubt(const struct contenders *c, uint32_t group)
{
    return c->facts[group].doubt;
}

/* Only --each-fault sets `faults` under a name that neither the file nor --vary has given. */
static bool is_lone_failure(const struct document *document, const struct stored_run *run)
{
    bool sets_faults = false;
    for (unsigned i = 0; i < run->override_count; i++)
        sets_faults |= strcmp(run->overrides[i].key, "faults") == 0;
    if (document == NULL || !sets_faults || names_are_settings(run->variant))
        return false;
    for (unsigned i = 0; i < document_variant_count(document); i++) {
        const char *name = document_variant_name(document, i);
        const char *rest = starts_with(run->variant, name) ? run->variant + strlen(name) : NULL;
        if (rest != NULL && names_are_settings(rest + strspn(rest, ", ")))
            return false;
    }
    return true;
}

static bool has_first_text(const struct run_groups *groups, uint32_t group)
{
    return groups->groups[group].texts[GROUP_SCENARIO_TEXT]
           == groups->groups[0].texts[GROUP_SCENARIO_TEXT];
}

/* How many further runs of a group to repeat: at least one, and more as far as all groups together
 * take about a quarter of a second. */
static uint64_t further_repetitions(const struct gathering *g)
{
    const double all_events = 2e6, events_of_loading = 1e4, most = 20;
    const double events = events_of_loading + (double) g->stored.run.events;
    return (uint64_t) fmax(1, fmin(most, all_events / events / g->groups->count));
}

/* Rebuilds the scenario of the group's first run. A changed default can leave many seeds as they
 * were, so the last runs of another build must repeat, too. */
static bool rebuild_group(struct gathering *g, const struct grouped_run *first)
{
    const struct rebuilding how = {.allows_stand_ins = true};
    if (!stored_text_rebuild(g->database, first->id, how, &g->stored, g->failure))
        return false;
    if (g->stored.doubt != NULL || stored_text_is_of_this_build(&g->stored.run))
        return true;
    uint64_t left = further_repetitions(g);
    const struct grouped_run *last = &g->groups->runs[g->groups->run_count - 1];
    for (const struct grouped_run *run = last; left > 0 && run->id > first->id; run--) {
        if (run->group != first->group)
            continue;
        left--;
        if (!stored_text_rebuild(g->database, run->id, how, &g->stored, g->failure))
            return false;
        if (g->stored.doubt != NULL)
            return true;
    }
    return stored_text_rebuild(g->database, first->id, how, &g->stored, g->failure);
}

/* Begins a contender with its first run, whose row is `row`. */
static bool begin_contender(struct gathering *g, const struct grouped_run *first,
                            const struct database_row *row)
{
    const struct run_group *group = &g->groups->groups[first->group];
    struct contender *c = &g->into->all[first->group];
    const uint32_t nodes = (uint32_t) row_number(row, RUN_ROWS_NODES);
    *c = (struct contender){.name = *group->name == '\0' ? "the cluster" : group->name,
                            .short_name = *group->name == '\0' ? NULL : group->spoken_name,
                            .runs = arena_array(&g->into->arena, group->runs, sizeof *c->runs),
                            .traits = {.nodes = nodes,
                                       .tolerates = nodes == 1 ? 0 : TOLERATES_UNKNOWN,
                                       .duration = row_real(row, RUN_ROWS_DURATION_NS) / 1e9,
                                       .change_cost = 1}};
    if (!rebuild_group(g, first))
        return false;
    const struct scenario *s = g->stored.scenario;
    struct group_facts *facts = &g->into->facts[first->group];
    if (g->stored.doubt != NULL)
        facts->doubt = arena_format(&g->into->arena, "%s", g->stored.doubt);
    if (g->into->doubt == NULL)
        g->into->doubt = facts->doubt;
    note_setup(g, first->group, &c->fingerprint);
    g->into->are_lone_failures &= is_lone_failure(g->stored.document, &g->stored.run);
    if (has_first_text(g->groups, first->group))
        facts->place = place_in_file(g->stored.document, g->stored.run.variant);
    if (g->stored.document != NULL && has_first_text(g->groups, first->group))
        facts->places = document_variant_count(g->stored.document);
    if (s != NULL) {
        c->traits = traits_of(s);
        c->has_own_times = owner_of_times(&g->into->arena, s);
        c->untested.configuration = configuration_note_of_faults(s); /* older runs lack it */
        c->untested.written = written_entries_of(&g->into->arena, s);
        note_facts(s, facts);
    } else {
        c->traits.suits_election = study_text_suits_election(&g->stored);
    }
    if (group->drawn) { /* other seeds have other clusters */
        c->traits.tolerates = TOLERATES_UNKNOWN;
        c->traits.election_timeout = c->traits.failure_timeout = c->traits.least_timeout = 0;
        c->traits.knows_guard = false;
        if (first->seed != g->groups->runs[0].seed) /* its draw does not compare with the first */
            c->fingerprint.conditions = g->into->all[0].fingerprint.conditions;
        facts->guarded = false;
    }
    return true;
}

/* ---- Runs ------------------------------------------------------------------------------------ */

bool contenders_lack_variants(const struct contenders *c)
{
    for (unsigned place = 1; c->count > 0 && place <= c->facts[0].places; place++) {
        size_t i = 0;
        while (i < c->count && c->facts[i].place != place)
            i++;
        if (i == c->count)
            return true;
    }
    return c->is_selection;
}

bool contenders_is_binding(const struct contenders *c, uint32_t group, const char *expectation)
{
    return binding_has(&c->facts[group].binding, expectation);
}

static bool count_failed(struct gathering *g, const struct grouped_run *run, struct readings *r)
{
    const struct database_row *row;
    while ((row = run_rows_next(&g->rows[ROWS_FAILED], run->id)) != NULL) {
        const char *text = row_text(row, RUN_ROWS_TEXT);
        if (text == NULL)
            return failure_set(g->failure, "the database has an expectation without a text");
        r->failed_expectations += contenders_is_binding(g->into, run->group, text);
    }
    return true;
}

static bool open_rows(struct gathering *g, unsigned at, enum run_rows_kind kind, const char *metric)
{
    return run_rows_open(&g->rows[at], g->database, kind, metric, g->failure);
}

/* `end` is that of the run. False with a failure. */
static bool find_problems(struct gathering *g, const struct grouped_run *run,
                          const struct readings *r, sim_ns end, struct problems *problems)
{
    const struct traits *traits = &g->into->all[run->group].traits;
    struct run_rows *rows = &g->rows[ROWS_OUTAGES];
    if (!stored_problems_next(&g->rows[ROWS_PROBLEMS], run->id, run->seed, problems)) {
        struct problem outages = {0};
        if (rows->cursor == NULL && !open_rows(g, ROWS_OUTAGES, RUN_ROWS_OUTAGES, NULL))
            return false;
        /* Logs have rows only for outages that a new leader ended. */
        for (const struct database_row *row; (row = run_rows_next(rows, run->id)) != NULL;)
            earlier_add_outage(
                &outages, row_number(row, RUN_ROWS_BEGIN_NS), row_number(row, RUN_ROWS_END_NS),
                row_number(row, RUN_ROWS_END_NS) == end && !database_is_observed(g->database));
        *problems = earlier_problems(r, &outages, traits);
    }
    problems->of_writes = traits->writes || !isnan(r->of[READING_CLIENTS]);
    return true;
}

/* Few runs have split brain, so the rows are read only on demand. False with a failure. */
static bool find_shared_term(struct gathering *g, const struct grouped_run *run)
{
    struct run_rows *rows = &g->rows[ROWS_SHARED_TERMS];
    if (rows->cursor == NULL && !open_rows(g, ROWS_SHARED_TERMS, RUN_ROWS_SHARED_TERMS, NULL))
        return false;
    struct contender *c = &g->into->all[run->group];
    const struct database_row *row = run_rows_next(rows, run->id);
    c->shares_terms |= row != NULL && row_real(row, RUN_ROWS_VALUE) > c->traits.handover;
    return true;
}

static void add_fault(struct gathering *g, const struct database_row *row, struct readings *r)
{
    const char *name = row_text(row, RUN_ROWS_KIND);
    const struct fault_kind *kind = NULL;
    for (uint32_t i = 0; name != NULL && kind == NULL && fault_kinds[i] != NULL; i++)
        if (strcmp(fault_kinds[i]->name, name) == 0)
            kind = fault_kinds[i];
    readings_add_fault(r, kind, row_number(row, RUN_ROWS_BEGIN_NS));
    if (name == NULL || row_number(row, RUN_ROWS_HIT) == 0)
        return;
    g->any_fault = true;
    if (kind != NULL)
        g->effects |= kind->effects;
}

/* Every algorithm claims to survive crashes, and partitions tell them apart. */
static void note_tested_faults(const struct gathering *g)
{
    struct contenders *c = g->into;
    c->had_crash = (g->effects & FAULT_CRASHES) != 0;
    c->had_partition = (g->effects & (FAULT_CUTS | FAULT_HOLDS)) != 0;
    for (size_t i = 0; g->any_fault && i < c->count; i++)
        c->had_partition |= c->all[i].traits.silences;
}

struct run_gaps run_gaps_of(const struct untested *one)
{
    return (struct run_gaps){.skips = untested_skips(one),
                             .never_led = one->never_led > 0,
                             .ended_early = one->ended_early > 0};
}

static bool add_run(struct gathering *g, const struct grouped_run *run)
{
    struct contender *c = &g->into->all[run->group];
    const struct database_row *row = run_rows_next(&g->rows[ROWS_RUN], run->id);
    if (row == NULL)
        return run_rows_close(&g->rows[ROWS_RUN], g->failure)
               && failure_set(g->failure, "another program has deleted runs meanwhile");
    const bool is_first = c->runs == NULL;
    if (is_first && !begin_contender(g, run, row))
        return false;
    const bool may_expect_more = is_first || g->groups->groups[run->group].drawn;
    if (may_expect_more
        && !binding_read(g->database, run->id, &g->stored, &g->into->arena,
                         &g->into->facts[run->group].binding, g->failure))
        return false;
    const sim_ns end = row_number(row, RUN_ROWS_DURATION_NS);
    struct readings r = {.seed = run->seed, .duration = (double) end / 1e9};
    g->into->limited += row_number(row, RUN_ROWS_LIMITED) != 0;
    for (unsigned i = 0; i < READING_COUNT; i++)
        r.of[i] = run_rows_metric(&g->rows[i], run->id).value;
    while ((row = run_rows_next(&g->rows[ROWS_FAULTS], run->id)) != NULL)
        add_fault(g, row, &r);
    while ((row = run_rows_next(&g->rows[ROWS_TRIGGERS], run->id)) != NULL) {
        c->was_isolated |= row_number(row, RUN_ROWS_IS_PAUSE) == 0;
        c->was_paused |= row_number(row, RUN_ROWS_IS_PAUSE) != 0;
    }
    if (!count_failed(g, run, &r))
        return false;
    /* Versions without lost_time knew no natural guards: they let a cut-off Raft leader write. */
    if (isnan(r.of[READING_LOST_TIME]) && g->into->facts[run->group].guarded)
        r.of[READING_SPLIT_BRAIN] = r.of[READING_STALE_WRITES] = r.of[READING_LOST_WRITES] = 0;
    struct problems problems;
    if (!find_problems(g, run, &r, end, &problems))
        return false;
    if (problems_have_overlap(&problems) && !find_shared_term(g, run))
        return false;
    problems_add(&c->problems, &problems);
    struct problem_sums sums = stored_sums_next(&g->sums, run->id, run->seed);
    if (sums.runs > 0 && !problems_have(&problems, PROBLEM_SPLIT_BRAIN))
        sums.handover_time = fmax(r.of[READING_SPLIT_BRAIN], 0);
    if (isnan(r.of[READING_FLAPPING])) /* runs before 0.15.0 have only the mark */
        r.of[READING_FLAPPING] = sums.marked_changes.count > sums.spurious.count;
    problem_sums_add(&c->sums, &sums);
    c->sums.skips_quorum = c->traits.skips_quorum;
    struct scores *scores = &c->runs[c->run_count++];
    *scores = scores_from(&r, &problems, &c->traits);
    const struct untested untested = stored_untested_next(&g->untested, run->id);
    untested_add(&c->untested, &untested);
    untested_add(&g->into->untested, &untested);
    g->into->run_gaps[run - g->groups->runs] = run_gaps_of(&untested);
    scores->run = run->id;
    scores->of[SCORE_FALSE_FAILOVERS] = (double) sums.marked_false_failovers.runs;
    scores->of[SCORE_MISSED_ENTRY] = (double) untested.missed;
    scores->of[SCORE_OPEN] = (double) untested.open;
    scores->of[SCORE_ENDED_EARLY] = (double) untested.ended_early;
    scores->of[SCORE_TURNS_UNSAFE] = (double) untested.tails.unsafe;
    return true;
}

static bool read_runs(struct gathering *g)
{
    bool good = open_rows(g, ROWS_RUN, RUN_ROWS_RUN, NULL)
                && open_rows(g, ROWS_FAULTS, RUN_ROWS_FAULTS, NULL)
                && open_rows(g, ROWS_TRIGGERS, RUN_ROWS_TRIGGERS, NULL)
                && open_rows(g, ROWS_PROBLEMS, RUN_ROWS_PROBLEMS, NULL)
                && stored_sums_open(&g->sums, g->database, g->failure)
                && open_rows(g, ROWS_FAILED, RUN_ROWS_FAILED, NULL)
                && stored_untested_open(&g->untested, g->database, g->failure);
    for (unsigned i = 0; good && i < READING_COUNT; i++)
        good = open_rows(g, i, RUN_ROWS_METRIC, reading_metrics[i]);
    for (size_t i = 0; good && i < g->groups->run_count; i++)
        good = add_run(g, &g->groups->runs[i]);
    for (unsigned i = 0; i < ROWS_COUNT; i++)
        good = run_rows_close(&g->rows[i], g->failure) && good;
    good = stored_sums_close(&g->sums, g->failure) && good;
    return stored_untested_close(&g->untested, g->failure) && good;
}

int scores_by_seed(const void *a, const void *b)
{
    const struct scores *x = a, *y = b;
    return (x->seed > y->seed) - (x->seed < y->seed);
}

bool contenders_read(struct database *database, const struct run_groups *groups,
                     struct contenders *into, struct failure *failure)
{
    *into = (struct contenders){.wording = groups->wording, .is_selection = groups->is_selection};
    struct gathering g = {.database = database, .groups = groups, .into = into, .failure = failure};
    const size_t room = (size_t) groups->count + 1;
    into->differ_in_algorithm = groups_differ_in_algorithm(groups);
    into->all = arena_array(&into->arena, room, sizeof *into->all);
    into->facts = arena_array(&into->arena, room, sizeof *into->facts);
    into->run_gaps = arena_array(&into->arena, groups->run_count + 1, sizeof *into->run_gaps);
    into->count = groups->count;
    into->are_lone_failures = true;
    const bool good = table_z_read(database, &into->z, failure) && read_runs(&g);
    for (size_t i = 0; good && i < into->count; i++)
        if (into->all[i].runs != NULL)
            qsort(into->all[i].runs, into->all[i].run_count, sizeof(struct scores), scores_by_seed);
    for (size_t i = 0; good && i < into->count; i++)
        gaps_excuse_earlier(&into->all[i].untested, &into->all[i].problems,
                            into->z == Z_SEQUENTIAL);
    if (into->doubt != NULL) /* the unknown scenarios may have the same handicaps */
        into->handicaps.count = 0;
    note_tested_faults(&g);
    stored_scenario_free(&g.stored);
    return good && study_read(database, groups, into, &into->study, failure);
}

bool contenders_differ_in_duration(const struct contenders *c)
{
    for (size_t i = 1; i < c->count; i++) {
        const double first = c->all[0].traits.duration, own = c->all[i].traits.duration;
        if (is_noticeably_less(first, own) || is_noticeably_less(own, first))
            return true;
    }
    return false;
}

void contenders_free(struct contenders *c)
{
    arena_free(&c->handicaps.arena);
    arena_free(&c->arena);
    *c = (struct contenders){0};
}

bool contenders_write_outside(const struct contenders *contenders)
{
    bool some_do = false;
    for (size_t i = 0; i < contenders->count; i++) {
        const struct contender *c = &contenders->all[i];
        if (!c->traits.writes || c->sums.runs_timing_writes + c->sums.never_led == 0)
            return false;
        some_do |= c->traits.writes_outside;
    }
    return some_do;
}
