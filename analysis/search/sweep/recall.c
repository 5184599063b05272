/* Continues a sweep: reads the runs that its database already holds. */
#include <inttypes.h>
#include <string.h>

#include "analysis/search/sweep/sweep.h"
#include "analysis/store/identity.h"
#include "analysis/store/inputs.h"
#include "analysis/store/read/figures.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_untested.h"

struct recall {
    struct stored_untested untested;
    struct identity_reader identities;
    struct variant_identity *planned; /* for each variant */
};

static bool refuse(struct sweep *s, const struct named_run *row)
{
    const char *variant = row->variant;
    (void) failure_set_user(
        &s->failure,
        "%s: run %" PRId64 " (%s%sseed %" PRId64
        ") does not belong to this sweep; --resume needs the same --seeds, "
        "--vary, --variant and --shard (a sweep of one variant may add seeds at "
        "the end). If `run --db` added this run, delete its row from the table `run` first; "
        "nothing was written",
        s->db, row->id, variant, *variant == '\0' ? "" : ", ", row->seed);
    return false;
}

/* A run that --replace has kept must be of another variant, or the sweep would store it twice. */
static bool recall_kept_run(struct sweep *s, const struct named_run *row)
{
    s->kept++;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (strcmp(row->variant, s->plan->names[v]) == 0)
            return refuse(s, row);
    return true;
}

/* A stored scenario lacks the settings without a model, so it does not show such a change. */
static bool check_configuration(struct sweep *s, int64_t run,
                                const struct configuration_note *before,
                                const struct scenario *scenario)
{
    const struct configuration_note now = configuration_note_of(scenario);
    if (configuration_note_exists(before) == configuration_note_exists(&now))
        return true;
    return failure_set_user(&s->failure,
                            "%s: the extended configuration has changed since run %" PRId64
                            ", and --resume needs the same; "
                            "nothing was written (use --replace, or give --db another file)",
                            s->db, run);
}

static bool check_identity(struct sweep *s, struct recall *r, int64_t run, unsigned variant)
{
    struct variant_identity stored;
    if (!identity_of_run(&r->identities, run, &stored))
        return false;
    const char *difference = identity_difference(&s->arena, &stored, &r->planned[variant]);
    return difference == NULL
           || failure_set_user(&s->failure,
                               "%s: run %" PRId64
                               " has %s; --resume needs the same --set; nothing was written",
                               s->db, run, difference);
}

/* Runs are stored in the order of their numbers, without gaps. */
static bool recall_run(struct sweep *s, const struct named_run *row, struct recall *r)
{
    if (row->id <= s->offset)
        return recall_kept_run(s, row);
    uint64_t index = plan_mine(s->plan, s->before++);
    /* With `--runs auto`, a variant can end after any seed. */
    const uint64_t own = (uint64_t) (row->id - s->offset - 1);
    if (s->request->is_sequential)
        index = own % s->plan->seed_count == 0 ? own : s->recalled + 1;
    s->recalled = index;
    s->limited_runs += row->limited;
    if (index >= plan_run_count(s->plan) || row->id - s->offset != (int64_t) index + 1)
        return refuse(s, row);
    unsigned variant = plan_variant(s->plan, index);
    const struct scenario *sc = s->plan->scenarios[variant];
    if (strcmp(row->variant, s->plan->names[variant]) != 0
        || row->seed != (int64_t) plan_seed(s->plan, index))
        return refuse(s, row);
    const struct untested untested = stored_untested_next(&r->untested, row->id);
    if (!check_configuration(s, row->id, &untested.configuration, sc))
        return false;
    untested_add(&s->ledgers[variant].untested, &untested);
    return check_identity(s, r, row->id, variant);
}

static bool recall_runs(struct sweep *s, struct database *d)
{
    struct recall r
        = {.planned = arena_array(&s->arena, s->plan->variant_count, sizeof *r.planned)};
    identity_open(&r.identities, d, &s->failure);
    bool good = stored_untested_open(&r.untested, d, &s->failure);
    for (unsigned v = 0; good && v < s->plan->variant_count; v++)
        good = identity_of_scenario(&r.identities, s->plan->scenarios[v], &s->arena, &r.planned[v]);
    struct named_run run;
    struct selection runs = select_named_runs(d, &run, &s->failure);
    while (good && selection_next(&runs))
        good = recall_run(s, &run, &r);
    good = selection_close(&runs) && good;
    good = identity_close(&r.identities) && good;
    return stored_untested_close(&r.untested, &s->failure) && good;
}

static bool check_seed_choice(struct sweep *s, const struct sweep_plan *before)
{
    if (before->variant_count == 0 || sweep_plan_is_auto(before) == s->request->is_sequential)
        return true;
    return failure_set_user(
        &s->failure,
        "%s: its sweep ran %s --runs auto, and --resume needs the same; nothing was written", s->db,
        s->request->is_sequential ? "without" : "with");
}

/* Without the variants that have not begun, the database would look complete. */
static bool check_variant_count(struct sweep *s, const struct sweep_plan *before)
{
    return before->variant_count <= s->plan->variant_count
           || failure_set_user(&s->failure,
                               "%s: its sweep has %" PRIu64
                               " variants, and this one has %u; --resume needs the same --vary and "
                               "--variant; nothing was written",
                               s->db, before->variant_count, s->plan->variant_count);
}

/* Checks one run for each set of files that the runs of a variant used. */
static bool recall_inputs(struct sweep *s, const struct stored_inputs *row)
{
    if (row->run <= s->offset)
        return true;
    uint64_t index = (uint64_t) (row->run - s->offset) - 1;
    struct diagnostics wrong = {0};
    struct scenario *now = scenario_of_seed(s->plan->scenarios[plan_variant(s->plan, index)],
                                            plan_seed(s->plan, index), &wrong);
    const char *inputs = now == NULL ? NULL : inputs_text(&s->arena, now);
    if (inputs == NULL)
        (void) failure_set(&s->failure, "a file of samples changed");
    else if (strcmp(inputs, row->inputs) != 0)
        (void) failure_set_user(&s->failure,
                                "%s: run %" PRId64 " used the files %s, but now they are %s; "
                                "--resume needs the same samples and plug-ins; nothing was "
                                "written (give --db another file)",
                                s->db, row->run, row->inputs, inputs);
    scenario_free(now);
    diagnostics_clear(&wrong);
    return !s->failure.set;
}

static bool is_recalled(const struct sweep *s, int64_t run)
{
    return run > s->offset && (uint64_t) (run - s->offset - 1) <= s->recalled;
}

static unsigned variant_of(const struct sweep *s, int64_t run)
{
    return plan_variant(s->plan, (uint64_t) (run - s->offset - 1));
}

/* The rows do not mark a `sometimes` whose text the list also has without it. */
static bool is_unmarked_sometimes(const struct scenario *sc, uint32_t place, const char *text)
{
    const struct expectation *all = sc->expectations;
    if (place >= sc->expectation_count || !all[place].sometimes
        || strcmp(all[place].text, text) != 0)
        return false;
    for (uint32_t i = 0; i < sc->expectation_count; i++)
        if (!all[i].sometimes && strcmp(all[i].text, text) == 0)
            return true;
    return false;
}

static bool recall_outcomes(struct sweep *s, struct database *d)
{
    struct stored_ending ending;
    struct selection rows = select_endings(d, &ending, &s->failure);
    while (selection_next(&rows))
        if (is_recalled(s, ending.run)) {
            (void) ledger_add_ending(&s->ledgers[variant_of(s, ending.run)], &ending);
            s->broken_runs += ending.broken;
        }
    if (!selection_close(&rows))
        return false;
    struct stored_expectation row;
    rows = select_expectations(d, &row, &s->failure);
    uint32_t place = 0;
    for (int64_t last = 0; selection_next(&rows); last = row.run) {
        place = row.run == last ? place + 1 : 0;
        if (!is_recalled(s, row.run))
            continue;
        const unsigned v = variant_of(s, row.run);
        row.sometimes |= is_unmarked_sometimes(s->plan->scenarios[v], place, row.text);
        ledger_add_row(&s->ledgers[v], &row);
    }
    return selection_close(&rows);
}

bool sweep_recall(struct sweep *s)
{
    struct database *d = database_open(s->db, &s->failure);
    if (d == NULL)
        return false;
    struct sweep_plan plan;
    bool good = sweep_plan_of(d, &plan, &s->failure) && check_seed_choice(s, &plan)
                && recall_runs(s, d) && check_variant_count(s, &plan);

    struct stored_inputs input;
    struct selection inputs = select_inputs(d, &input, &s->failure);
    while (good && selection_next(&inputs))
        good = recall_inputs(s, &input);
    good = selection_close(&inputs) && good && recall_outcomes(s, d);
    database_close(d);
    return good;
}

void sweep_recall_forget(struct sweep *s)
{
    s->offset = 0;
    s->before = s->kept = s->limited_runs = s->broken_runs = 0;
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        ledger_close(&s->ledgers[v]);
        s->ledgers[v] = (struct ledger){.arena = &s->arena};
    }
}

static bool add_causes(void *context, uint64_t index, struct run_record *record)
{
    struct sweep *s = context;
    cause_tally_add(&s->causes[plan_variant(s->plan, index)], record);
    return store_causes(s->store, record, s->offset + (int64_t) index + 1, &s->failure);
}

static enum pool_end repeat_stored_runs(struct sweep *s, const struct pool_options *options)
{
    struct pool_options again = *options;
    again.first = 0;
    again.tells_of_pauses = false;
    again.end = options->first;
    if (!s->request->is_sequential)
        return pool_run(s->plan, &again, add_causes, s, &s->run_failure);
    enum pool_end end = POOL_DONE;
    for (unsigned v = 0; end == POOL_DONE && v < s->plan->variant_count; v++) {
        again.first = v * s->plan->seed_count;
        again.end = again.first + s->ledgers[v].runs;
        end = again.first < again.end ? pool_run(s->plan, &again, add_causes, s, &s->run_failure)
                                      : POOL_DONE;
    }
    return end;
}

enum pool_end sweep_recall_causes(struct sweep *s, const struct pool_options *options)
{
    if (s->causes == NULL || options->first == 0)
        return POOL_DONE;
    if (!s->request->quiet)
        fprintf(stderr, "repeating %" PRIu64 " stored runs to find their root causes\n", s->before);
    if (!store_begin(s->store, &s->failure))
        return POOL_STOPPED;
    const enum pool_end end = repeat_stored_runs(s, options);
    return !s->failure.set && store_commit(s->store, &s->failure) ? end : POOL_STOPPED;
}
