/* Loads the run, chooses the problem to explain, tests its causes, and prints text or JSON. */
#include "analysis/explain/why.h"

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/explain/changes/print.h"
#include "analysis/explain/why_election.h"
#include "analysis/explain/why_logs.h"
#include "analysis/explain/why_outage.h"
#include "analysis/explain/why_overview.h"
#include "analysis/explain/why_print.h"
#include "analysis/explain/why_step.h"
#include "analysis/explain/why_violation.h"
#include "analysis/problems/problems.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/load.h"
#include "analysis/runner/load_stored.h"
#include "sim/steps/step.h"

/* ---- The topic ------------------------------------------------------------------------------- */

enum why_topic {
    WHY_ASKED_PART,  /* --election or --outage */
    WHY_FAILED_STEP, /* of the scenario's `steps:` */
    WHY_VIOLATION,   /* --violation, or the first violation */
    WHY_SAFETY,      /* split brain or lost writes, step by step */
    WHY_AVAILABILITY /* the main outage or election */
};

/* A real client's lost writes have happened, whereas split brain only allows them.
 * What WHY_SAFETY explains: PROBLEM_SPLIT_BRAIN, PROBLEM_LOST_WRITES, or PROBLEM_COUNT for
 * neither. */
static enum problem_kind why_safety_problem(const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    if (scenario_has_client(record->scenario) && record->result.lost_writes > 0
        && problems_have(&problems, PROBLEM_LOST_WRITES))
        return PROBLEM_LOST_WRITES;
    if (problems_have(&problems, PROBLEM_SPLIT_BRAIN))
        return PROBLEM_SPLIT_BRAIN;
    return problems_have(&problems, PROBLEM_LOST_WRITES) ? PROBLEM_LOST_WRITES : PROBLEM_COUNT;
}

/* The first rule that applies decides. Problems have the order of the summary. */
static enum why_topic why_topic_of(const struct why_request *request,
                                   const struct run_record *record)
{
    if (request->outage != NULL || request->election != NULL)
        return WHY_ASKED_PART;
    if (request->violation != NULL)
        return WHY_VIOLATION;
    if (steps_failed(&record->result) != NULL)
        return WHY_FAILED_STEP;
    if (run_record_broken(record) > 0)
        return WHY_VIOLATION;
    return why_safety_problem(record) != PROBLEM_COUNT ? WHY_SAFETY : WHY_AVAILABILITY;
}

/* Whether the user gave --election, --outage or --violation. */
static bool why_is_narrowed(const struct why_request *request)
{
    return request->election != NULL || request->outage != NULL || request->violation != NULL;
}

/* ---- The answer ------------------------------------------------------------------------------ */

/* The run to explain, and the changed scenario of --twin (or NULL). */
struct subject {
    const struct scenario *scenario, *counterfactual;
    uint64_t seed, events_max;
    const struct why_overview *overview; /* once the run has been made */
};

static bool compare_with(const struct why_request *request, const struct subject *subject,
                         const struct run_record *here, struct json *j, struct failure *failure)
{
    struct election_diff diff;
    if (!election_diff_find(here, subject->counterfactual, subject->events_max, &diff, failure))
        return false;
    if (j != NULL)
        why_json_counterfactual(j, &diff);
    else
        why_print_counterfactual(here, &diff, &request->load.counterfactual);
    election_diff_clear(&diff);
    return true;
}

/* Scripts find a long outage in the JSON even if another fault has cost more. */
static bool explain_main_outage(const struct subject *subject, const struct run_record *record,
                                struct json *j, struct failure *failure)
{
    const struct ranked_entry *cause = subject->overview->focus;
    uint32_t outage;
    if (!why_main_outage(record, cause, &outage, failure))
        return false;
    const bool takes_any = outage == NO_OUTAGE && cause != NULL && j != NULL;
    if (takes_any && !why_main_outage(record, NULL, &outage, failure))
        return false;
    return outage == NO_OUTAGE
           || why_outage_before_more(record, subject->events_max, outage, j, failure);
}

/* The breakdown matters only if the overview blames no fault, or one with several effects. */
static bool shows_breakdown(const struct why_overview *overview, const struct breakdown *breakdown)
{
    const bool has_several_effects = overview->ranking.count == 1 && breakdown->group_count > 1;
    return breakdown->main != NULL && (overview->focus == NULL || has_several_effects);
}

/* Only the explanation of the worst problem ends with a fix. */
static bool print_fix(const struct why_request *request, const struct run_record *record,
                      struct json *j, struct prevention *prevention, struct failure *failure)
{
    struct change_table table;
    *prevention = (struct prevention){.prevented = 0};
    if (why_is_narrowed(request))
        return true;
    bool good = change_table_of_run(&table, record, failure);
    if (good && j != NULL) {
        change_table_write_json(j, &table);
        good = table.row_count == 0
               || prevention_find(record, table.rows[0]->scenario, prevention, failure);
    } else if (good) {
        change_table_print(text_out(), "\n", &table,
                           request->load.run == NULL ? request->load.path : NULL);
    }
    good = good && arena_check(&table.arena, failure);
    change_table_close(&table);
    return good;
}

/* A safety problem, which is explained step by step. At most one member is not NULL. */
struct steps {
    const struct why_violation *violation;
    const struct safety_explained *safety;
};

static void print_steps(const struct why_request *request, const struct subject *subject,
                        const struct run_record *record, struct steps steps, struct json *j)
{
    const struct why_overview *overview = subject->overview;
    if (j != NULL && !why_is_narrowed(request))
        why_overview_json(j, record, overview);
    if (steps.violation != NULL)
        why_violation_print(record, &overview->table, steps.violation, j);
    if (steps.safety != NULL && j == NULL)
        summary_print_marked(text_out(), &overview->table, &record->result);
    if (steps.safety != NULL)
        why_safety_print(record, steps.safety, j);
    if (steps.safety != NULL && j == NULL)
        why_overview_print_further(record, overview);
}

static bool election_as_json(const struct why_request *request, const struct subject *subject,
                             const struct run_record *record, struct steps steps,
                             const struct why_election *found, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = &json;
    struct prevention prevention;
    json_begin(j, NULL, '{');
    print_steps(request, subject, record, steps, j);
    if (!print_fix(request, record, j, &prevention, failure)) /* the breakdown needs it */
        return false;
    if (request->election == NULL && !explain_main_outage(subject, record, j, failure))
        return false;
    if (found->breakdown.main != NULL
        && !why_breakdown_json(j, record, &found->breakdown, &prevention, failure))
        return false;
    why_json_election(j, found);
    why_common_json(record, j);
    if (subject->counterfactual != NULL && !compare_with(request, subject, record, j, failure))
        return false;
    json_end(j, '}');
    return true;
}

static bool election_as_text(const struct why_request *request, const struct subject *subject,
                             const struct run_record *record, struct steps steps,
                             const struct why_election *found, struct failure *failure)
{
    print_steps(request, subject, record, steps, NULL);
    if (steps.violation != NULL || steps.safety != NULL)
        text_line("");
    if (request->election == NULL && !explain_main_outage(subject, record, NULL, failure))
        return false;
    if (shows_breakdown(subject->overview, &found->breakdown))
        why_breakdown_print(record, &found->breakdown);
    why_print_election(record, found, subject->overview->known);
    return subject->counterfactual == NULL || compare_with(request, subject, record, NULL, failure);
}

/* `steps` come first. */
static bool explain_one_election(const struct why_request *request, const struct subject *subject,
                                 const struct run_record *record, struct steps steps,
                                 struct failure *failure)
{
    struct why_election found;
    bool good = why_election_find(record, subject->events_max, request->election,
                                  subject->overview->focus, &found, failure);
    if (good && request->json)
        good = election_as_json(request, subject, record, steps, &found, failure);
    else if (good)
        good = why_election_find_details(record, subject->events_max, &found, failure)
               && election_as_text(request, subject, record, steps, &found, failure);
    why_election_clear(&found);
    return good;
}

/* A run without a safety problem. The text of an outage includes its election, so the text needs
 * only one of them. The JSON always has the released keys of an election. */
static bool explain_by_default(const struct why_request *request, const struct subject *subject,
                               const struct run_record *record, struct failure *failure)
{
    uint32_t outage = NO_OUTAGE;
    if (!request->json)
        why_overview_print(record, subject->overview);
    /* A run without any election has the released exit status 2. Explain its start first. */
    if (!request->json && record->result.election_count == 0) {
        if (!why_outage(record, subject->events_max, 0, NO_FAULT, NULL, failure))
            return false;
        (void) fflush(text_out());
    }
    if (!request->json && subject->counterfactual == NULL && record->result.election_count > 0
        && !why_main_outage(record, subject->overview->focus, &outage, failure))
        return false;
    return outage != NO_OUTAGE
               ? why_outage(record, subject->events_max, outage, subject->overview->known, NULL,
                            failure)
               : explain_one_election(request, subject, record, (struct steps){0}, failure);
}

static bool explain_steps(const struct why_request *request, const struct subject *subject,
                          const struct run_record *record, struct steps steps,
                          struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    const bool asked = request->violation != NULL;
    /* An unrelated election would distract a reader, but scripts rely on its keys. */
    if (!asked && record->result.election_count > 0
        && (j != NULL || subject->counterfactual != NULL))
        return explain_one_election(request, subject, record, steps, failure);
    if (j != NULL)
        json_begin(j, NULL, '{');
    print_steps(request, subject, record, steps, j);
    if (j != NULL) {
        why_common_json(record, j);
        if (!print_fix(request, record, j, &(struct prevention){0}, failure))
            return false;
        json_end(j, '}');
    } else if (!asked) {
        text_printf("\n%s--election N and --outage N explain other parts of the run.\n",
                    steps.violation != NULL ? "--violation N, " : "");
    }
    return true;
}

/* --election or --outage */
static bool explain_part(const struct why_request *request, const struct subject *subject,
                         const struct run_record *record, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    const uint64_t *outage = request->outage;
    if (outage != NULL
            ? !why_outage(record, subject->events_max, *outage, NO_FAULT, j, failure)
            : !explain_one_election(request, subject, record, (struct steps){0}, failure))
        return false;
    const bool is_final = outage != NULL && why_outage_is_final(record, *outage);
    if (j == NULL)
        why_overview_print_worse(record, subject->overview, is_final);
    return true;
}

/* A violation is often the cause of the failed step, so its explanation follows. */
static bool explain_failed_step(const struct why_request *request, const struct subject *subject,
                                const struct run_record *record, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    struct why_violation violation;
    const bool is_broken = run_record_broken(record) > 0;
    if ((is_broken && !why_violation_find(record, subject->events_max, 1, &violation, failure))
        || !why_step(record, subject->events_max, &subject->overview->table,
                     is_broken ? &violation : NULL, j, failure)
        || (subject->counterfactual != NULL && !compare_with(request, subject, record, j, failure)))
        return false;
    if (j != NULL)
        json_end(j, '}');
    return true;
}

static bool explain_violation(const struct why_request *request, const struct subject *subject,
                              const struct run_record *record, struct failure *failure)
{
    struct why_violation violation;
    const uint64_t number = request->violation != NULL ? *request->violation : 1;
    return why_violation_find(record, subject->events_max, number, &violation, failure)
           && explain_steps(request, subject, record, (struct steps){.violation = &violation},
                            failure);
}

static bool explain_safety(const struct why_request *request, const struct subject *subject,
                           const struct run_record *record, struct failure *failure)
{
    struct safety_explained safety;
    const bool good
        = safety_explain(record, subject->events_max, why_safety_problem(record), &safety, failure)
          && explain_steps(request, subject, record, (struct steps){.safety = &safety}, failure);
    chain_clear(&safety.chain);
    return good;
}

static bool explain_run(const struct why_request *request, const struct subject *subject,
                        const struct run_record *record, struct failure *failure)
{
    switch (why_topic_of(request, record)) {
    case WHY_ASKED_PART:
        return explain_part(request, subject, record, failure);
    case WHY_FAILED_STEP:
        return explain_failed_step(request, subject, record, failure);
    case WHY_VIOLATION:
        return explain_violation(request, subject, record, failure);
    case WHY_SAFETY:
        return explain_safety(request, subject, record, failure);
    case WHY_AVAILABILITY:
        return explain_by_default(request, subject, record, failure);
    }
    sim_unreachable();
}

/* The answer without an option, as text. */
static bool explain_all(const struct why_request *request, const struct subject *subject,
                        const struct run_record *record, struct failure *failure)
{
    const struct problems problems = problems_of(record, 0);
    const bool is_uneventful = problems_worst(&problems) == PROBLEM_COUNT;
    if (is_uneventful)
        why_print_hidden_stall(record, "", "\n");
    if (!explain_run(request, subject, record, failure))
        return false;
    if (!is_uneventful)
        why_print_hidden_stall(record, "\n", "");
    return print_fix(request, record, NULL, &(struct prevention){0}, failure);
}

static bool find_overview(const struct why_request *request, const struct run_record *record,
                          uint64_t events_max, struct why_overview *overview,
                          struct failure *failure)
{
    const enum why_topic topic = why_topic_of(request, record);
    const bool needs_ranking = topic == WHY_SAFETY || topic == WHY_AVAILABILITY;
    return why_overview_find(record, overview, failure)
           && (!needs_ranking
               || why_overview_rank(record, events_max, topic == WHY_SAFETY, overview, failure));
}

static enum exit_status explain(const struct why_request *request, struct subject asked)
{
    struct failure *failure = &(struct failure){0};
    struct why_overview overview = {.focus = NULL};
    const struct subject *subject = &asked;
    asked.overview = &overview;
    struct run_record record = {0};
    const bool is_plain = !request->json && !why_is_narrowed(request);
    advise_of_mistakes(text_err(), subject->scenario);
    bool good
        = run_once(subject->scenario, subject->seed, subject->events_max, NULL, &record, failure)
          && run_find_prognosis(&record, failure)
          && find_overview(request, &record, subject->events_max, &overview, failure);
    const bool explains
        = good && (request->json || why_logs_print(text_out(), &record) || !is_plain);
    if (explains && !request->json)
        why_print_untested(&record);
    if (explains)
        good = is_plain ? explain_all(request, subject, &record, failure)
                        : explain_run(request, subject, &record, failure);
    why_overview_clear(&overview);
    run_record_free(&record);
    return good ? EXIT_WELL : cli_fail_with(failure);
}

static enum exit_status why_scenario(const struct why_request *request,
                                     const struct override *changes, unsigned count)
{
    struct loaded loaded;
    enum exit_status status;
    struct scenario *scenario = load_asked(&request->load, &loaded, &status);
    struct scenario *counterfactual
        = scenario == NULL || count == 0
              ? NULL
              : load_scenario(&request->load, &loaded, request->load.variant, changes, count,
                              &status);
    if (status == EXIT_WELL)
        status = explain(request, (struct subject){scenario, counterfactual,
                                                   load_seed(&request->load, scenario),
                                                   EVENTS_MAX_DEFAULT, NULL});
    scenario_free(counterfactual);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}

static enum exit_status why_stored(const struct why_request *request,
                                   const struct override *changes, unsigned count)
{
    struct loaded_run stored;
    enum exit_status status = load_stored_asked(&request->load, &stored);
    struct scenario *counterfactual = NULL;
    if (status == EXIT_WELL && count > 0) {
        counterfactual = load_stored_changed(&stored, changes, count);
        status = counterfactual == NULL ? EXIT_USAGE : EXIT_WELL;
    }
    if (status == EXIT_WELL)
        status = explain(request, (struct subject){stored.scenario, counterfactual, stored.run.seed,
                                                   load_stored_events_max(&stored), NULL});
    scenario_free(counterfactual);
    load_stored_free(&stored);
    return status;
}

struct run_counter {
    struct progress progress;
    unsigned runs;
};

/* Parts of the answer are printed between the series of runs, so each series erases its line. */
static void show_progress(void *context, bool is_running)
{
    struct run_counter *c = context;
    if (is_running)
        progress_say(&c->progress, "counterfactual run %u", ++c->runs);
    else
        progress_end(&c->progress);
}

enum exit_status why_explain(const struct why_request *request)
{
    struct run_counter counter = {progress_begin(false), 0};
    struct override *changes;
    unsigned count;
    enum exit_status status = load_counterfactual(&request->load, &changes, &count);
    counterfactuals_watch(show_progress, &counter);
    if (status == EXIT_WELL)
        status = request->load.run != NULL ? why_stored(request, changes, count)
                                           : why_scenario(request, changes, count);
    counterfactuals_watch(NULL, NULL);
    load_counterfactual_free(changes, count);
    return status;
}
