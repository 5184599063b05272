/* Loads the run, chooses the problem to explain, tests its causes, and prints text or JSON. */
#include "analysis/explain/why/command.h"

#include "analysis/adviser/of_run.h"
#include "analysis/base/builder.h"
#include "analysis/base/check_list.h"
#include "analysis/base/json.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/explain/contributors/text.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/explain/why/election.h"
#include "analysis/explain/why/logs.h"
#include "analysis/explain/why/outage.h"
#include "analysis/explain/why/overview.h"
#include "analysis/explain/why/print.h"
#include "analysis/explain/why/step.h"
#include "analysis/explain/why/topic.h"
#include "analysis/explain/why/violation.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/problems/problems.h"
#include "analysis/runner/load.h"
#include "analysis/runner/next.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/warnings.h"
#include "sim/observe/metric_traits.h"

/* ---- The answer ------------------------------------------------------------------------------ */

struct why_report {
    const struct why_request *request;
    const struct run_record *record;
    const struct scenario *counterfactual; /* the changed scenario of --twin, or NULL */
    uint64_t events_max;                   /* of its run */
    const struct goal_options *options;
    struct why_overview *overview;
    struct json *json; /* NULL: the answer is text */
    struct failure *failure;
    FILE *out;                 /* of the text about an election, an outage or a safety problem */
    struct why_screen *screen; /* NULL for JSON, and for a part that the user has chosen */
};

static bool compare_with(const struct why_report *a)
{
    struct election_diff diff;
    if (!election_diff_find(a->record, a->counterfactual, a->events_max, &diff, a->failure))
        return false;
    if (a->json != NULL)
        why_json_counterfactual(a->json, &diff);
    else
        why_print_counterfactual(a->record, &diff, &a->request->load.counterfactual);
    election_diff_clear(&diff);
    return true;
}

/* Whether the failed goal is about the elections after the start, and the run has none. */
static bool lacks_election(const struct why_report *a)
{
    const struct run_result *r = &a->record->result;
    const enum subject subject = a->overview->scope.subject;
    const bool includes_start = subject == OF_STORM || subject == OF_SPLIT_VOTE;
    return a->overview->failed != NULL && subject_is_elections(subject) && !includes_start
           && elections_of_start(r) == r->election_count;
}

/* If outages are the problem, one of them is explained, however ordinary it is. */
static uint32_t find_outage(const struct why_report *a)
{
    const struct why_overview *o = a->overview;
    const bool is_of_outages = subject_is_outages(o->scope.subject);
    if (lacks_election(a)) {
        const struct scope whole_run = scope_of(a->record, OF_NOTHING);
        return why_main_outage(&whole_run, NULL);
    }
    if (why_reads(o, ABOUT_ANY_ELECTIONS | ABOUT_LEADER_CHANGES) && !is_of_outages)
        return NO_OUTAGE;
    const uint32_t number = why_main_outage(&o->scope, o->focus);
    if (number != NO_OUTAGE) {
        /* A cluster that stays down comes first, unless a goal asks about something else. */
        const struct outage outage = outage_of(a->record, number);
        const bool asks_for_other
            = o->failed != NULL && (!is_of_outages || o->scope.subject == OF_START);
        if (!asks_for_other || scope_has_outage(&o->scope, &outage))
            return number;
    }
    return is_of_outages ? why_longest_outage(&o->scope, o->focus) : NO_OUTAGE;
}

/* If the problem is a total, one outage explains only a part of it. */
static bool explain_other_outages(const struct why_report *a, uint32_t outage)
{
    const enum subject subject = a->overview->scope.subject;
    const struct metric_traits failed = user_goal_traits(&a->overview->goals, a->overview->failed);
    const bool is_total = subject_is_outages(subject) && subject != OF_START
                          && subject != OF_FAILOVER && (failed.statistic & STATISTIC_MAX) == 0;
    return !is_total || why_other_outages(a->out, a->record, outage, a->json, a->failure);
}

/* Scripts find a long outage in the JSON even if it is no part of the worst problem. */
static bool explain_main_outage(const struct why_report *a, const struct why_election *found)
{
    const struct scope whole_run = scope_of(a->record, OF_NOTHING);
    uint32_t outage = find_outage(a);
    if (outage == NO_OUTAGE && a->json != NULL)
        outage = why_main_outage(&whole_run, NULL);
    if (outage == NO_OUTAGE && a->json != NULL)
        account_json(a->json, &found->account);
    return outage == NO_OUTAGE
           || (why_outage_before_more(a->out, a->record, outage, a->json, a->failure)
               && explain_other_outages(a, outage));
}

/* The breakdown matters only if the overview blames no fault, or one with several effects. */
static bool shows_breakdown(const struct why_overview *overview, const struct breakdown *breakdown)
{
    const bool has_several_effects = overview->ranking.count == 1 && breakdown->group_count > 1;
    return breakdown->main != NULL && (overview->focus == NULL || has_several_effects);
}

/* Only the explanation of the worst problem has a fix. */
static bool put_fix(const struct why_report *a, struct prevention *prevention)
{
    *prevention = (struct prevention){.prevented = 0};
    if (why_is_narrowed(a->request) || a->request->skips_advice)
        return true;
    struct run_advice *advice = run_advice_find(a->record, &a->overview->options, a->failure);
    if (advice == NULL)
        return false;
    struct scenario *fixed = run_advice_apply(advice);
    run_advice_write_json(a->json, advice);
    const bool good = fixed == NULL || prevention_find(a->record, fixed, prevention, a->failure);
    scenario_free(fixed);
    run_advice_close(advice);
    return good;
}

/* For sentences that have no shorter form. */
static FILE *how_of(const struct why_report *a)
{
    return why_section(a->screen, SECTION_HOW);
}

/* A safety problem, which is explained step by step. At most one member is not NULL. */
struct steps {
    const struct why_violation *violation;
    const struct safety_explained *safety;
};

/* The steps name the faults. Contributors that need none come before them. */
static void print_safety(const struct why_report *a, const struct safety_explained *safety)
{
    const struct contributor_findings *contributors = &a->overview->of_safety;
    if (!contributors->keeps_faults)
        contributors_print(a->out, "", a->record, contributors);
    why_safety_print(a->out, a->record, safety, NULL);
    if (contributors->keeps_faults)
        contributors_print(a->out, CONTRIBUTORS_LABEL, a->record, contributors);
    why_screen_add_safety(a->screen, safety);
    why_overview_print_causes(a->out, a->record, a->overview, true);
}

static void print_steps(const struct why_report *a, struct steps steps)
{
    const struct why_overview *overview = a->overview;
    if (a->json != NULL && !why_is_narrowed(a->request))
        why_overview_json(a->json, a->record, overview);
    if (steps.violation != NULL && a->json != NULL)
        why_violation_json(a->json, steps.violation);
    else if (steps.violation != NULL)
        why_violation_print(a->out, a->screen, a->record, a->overview, steps.violation);
    if (steps.safety != NULL && a->json != NULL)
        why_safety_print(a->out, a->record, steps.safety, a->json);
    else if (steps.safety != NULL)
        print_safety(a, steps.safety);
}

static bool election_as_json(const struct why_report *a, struct steps steps,
                             const struct why_election *found)
{
    struct prevention prevention;
    json_begin(a->json, NULL, '{');
    print_steps(a, steps);
    if (!put_fix(a, &prevention)) /* the breakdown needs it */
        return false;
    if (a->request->election != NULL)
        account_json(a->json, &found->account);
    else if (!explain_main_outage(a, found))
        return false;
    if (found->breakdown.main != NULL)
        why_breakdown_json(a->json, a->record, &found->breakdown, &prevention, &a->overview->arena);
    why_json_election(a->json, found);
    why_common_json(a->record, a->json);
    if (a->counterfactual != NULL && !compare_with(a))
        return false;
    json_end(a->json, '}');
    return true;
}

static bool election_as_text(const struct why_report *a, struct steps steps,
                             const struct why_election *found)
{
    print_steps(a, steps);
    if (steps.violation != NULL || steps.safety != NULL)
        fputc('\n', a->out);
    if (a->request->election == NULL && !explain_main_outage(a, found))
        return false;
    if (shows_breakdown(a->overview, &found->breakdown))
        why_breakdown_print(a->out, a->record, &found->breakdown);
    why_print_election(a->out, a->record, found, a->overview->known);
    if (a->screen != NULL)
        why_election_to_screen(a->screen, found);
    return true;
}

/* The JSON has this inside the object of the election. */
static bool print_counterfactual(const struct why_report *a)
{
    return a->json != NULL || a->counterfactual == NULL || compare_with(a);
}

/* `steps` come first. */
static bool explain_one_election(const struct why_report *a, struct steps steps)
{
    struct why_election found;
    bool good = why_election_find(&a->overview->scope, a->request->election, a->overview->focus,
                                  &found, a->failure);
    if (good && a->json != NULL)
        good = election_as_json(a, steps, &found);
    else if (good)
        good = why_election_find_details(a->record, &found, a->failure)
               && election_as_text(a, steps, &found);
    why_election_clear(&found);
    return good;
}

static bool explain_stale_leader(const struct why_report *a)
{
    struct chain chain;
    const bool good = safety_explain_stale_leader(a->record, &chain, a->failure);
    if (good) {
        fputs("The old leader could not commit, so this is no split brain.\n"
              "Steps, earliest first\n",
              how_of(a));
        chain_print_steps(how_of(a), &chain);
    }
    chain_clear(&chain);
    return good;
}

/* Whether the problem is that no write succeeded. A write outage begins only after a success, and
 * the start of the cluster would be the wrong explanation. */
static bool has_no_row_for_outage(const struct why_report *a)
{
    const struct run_result *r = &a->record->result;
    const enum subject subject = a->overview->scope.subject;
    const bool is_asked
        = a->overview->failed == NULL || (subject_is_outages(subject) && subject != OF_START);
    const bool had_only_start
        = r->outage_count == 1 && !r->outages[0].open && r->election_count > 0;
    return is_asked && had_only_start && r->clients->accepted == 0
           && problems_end_in_outage(a->record);
}

/* A run without a safety problem. The text of an outage includes its election, so the text needs
 * only one of them. The JSON always has the key `election`. */
static bool explain_by_default(const struct why_report *a)
{
    if (a->json != NULL)
        return explain_one_election(a, (struct steps){0});
    why_overview_print_causes(a->out, a->record, a->overview, false);
    why_screen_add_causes(a->screen);
    const bool has_stale_leader = metric_of_run(&a->record->result, "leader_overlap_time")->lo > 0
                                  && a->record->result.overlap_count == 0;
    if (why_reads(a->overview, ABOUT_SPLIT_BRAIN) && has_stale_leader && a->counterfactual == NULL)
        return explain_stale_leader(a);
    if (has_no_row_for_outage(a) && a->counterfactual == NULL) {
        fputs("The cluster had a leader, but no write ever succeeded, so `why` has no event to "
              "trace. Perhaps no write can pass `workload.guard`, or a write takes longer than "
              "`workload.timeout`.\n",
              how_of(a));
        return true;
    }
    const bool has_election = a->record->result.election_count > 0;
    uint32_t outage = a->counterfactual == NULL || !has_election ? find_outage(a) : NO_OUTAGE;
    if (outage == NO_OUTAGE && !has_election)
        outage = 0; /* only the start is left to explain */
    if (outage == NO_OUTAGE)
        return explain_one_election(a, (struct steps){0});
    return why_outage(a->out, a->screen, a->record, outage, a->overview->known, NULL, a->failure)
           && explain_other_outages(a, outage);
}

static bool explain_steps(const struct why_report *a, struct steps steps)
{
    const bool asked = a->request->violation != NULL;
    /* An unrelated election would distract a reader, but scripts rely on its keys. */
    const bool compares_elections
        = a->counterfactual != NULL && a->record->result.election_count > 0;
    if (!asked && (a->json != NULL || compares_elections))
        return explain_one_election(a, steps);
    if (a->json != NULL)
        json_begin(a->json, NULL, '{');
    print_steps(a, steps);
    if (a->json != NULL) {
        why_common_json(a->record, a->json);
        if (!put_fix(a, &(struct prevention){0}))
            return false;
        json_end(a->json, '}');
    } else if (!asked && steps.violation != NULL) {
        fputs("--violation N, --election N and --outage N explain other parts of the run.\n",
              a->out);
    }
    return true;
}

/* --election or --outage */
static bool explain_part(const struct why_report *a)
{
    const uint64_t *outage = a->request->outage;
    if (outage != NULL
            ? !why_outage(a->out, a->screen, a->record, *outage, NO_FAULT, a->json, a->failure)
            : !explain_one_election(a, (struct steps){0}) || !print_counterfactual(a))
        return false;
    const bool is_final = outage != NULL && why_outage_is_final(a->record, *outage);
    if (a->json == NULL)
        why_overview_print_worse(a->record, a->overview, is_final);
    return true;
}

/* A violation is often the cause of the failed step, so its explanation follows. */
static bool explain_failed_step(const struct why_report *a)
{
    struct why_violation violation;
    const bool is_broken = run_record_broken(a->record) > 0;
    const bool has_json_counterfactual = a->json != NULL && a->counterfactual != NULL;
    if ((is_broken && !why_violation_find(a->record, 1, a->overview, &violation, a->failure))
        || !why_step(a->screen, a->record, is_broken ? &violation : NULL, a->json, a->failure)
        || (has_json_counterfactual && !compare_with(a)))
        return false;
    if (a->json != NULL)
        json_end(a->json, '}');
    return true;
}

static bool explain_violation(const struct why_report *a)
{
    struct why_violation violation;
    const uint64_t number = a->request->violation != NULL ? *a->request->violation : 1;
    return why_violation_find(a->record, number, a->overview, &violation, a->failure)
           && explain_steps(a, (struct steps){.violation = &violation});
}

static bool explain_safety(const struct why_report *a)
{
    struct safety_explained safety;
    const bool good
        = safety_explain(a->record, why_safety_problem(a->record, a->overview), &safety, a->failure)
          && why_overview_find_contributors(a->record, &safety, a->overview, a->failure)
          && explain_steps(a, (struct steps){.safety = &safety});
    chain_clear(&safety.chain);
    return good;
}

static bool explain_run(const struct why_report *a)
{
    switch (why_topic_of(a->request, a->record, a->overview)) {
    case WHY_ASKED_PART:
        return explain_part(a);
    case WHY_FAILED_STEP:
        return explain_failed_step(a);
    case WHY_VIOLATION:
        return explain_violation(a);
    case WHY_SAFETY:
        return explain_safety(a);
    case WHY_AVAILABILITY:
        return explain_by_default(a);
    }
    sim_unreachable();
}

static const char *next_of(const struct why_report *a, struct run_advice *advice)
{
    struct arena *arena = &a->overview->arena;
    const char *fix = advice != NULL ? run_advice_options(advice) : NULL;
    if (fix != NULL)
        return next_command(arena, "run", a->record->scenario, a->request->load.seed, fix);
    return a->screen->has_problem ? NULL : next_more_seeds(arena, a->record->scenario);
}

static bool print_fix(const struct why_report *a, struct run_advice **advice)
{
    /* The search for a fix takes seconds. text_out() only passes its lines on to stdout. */
    (void) fflush(text_out());
    (void) fflush(stdout);
    if (!a->request->skips_advice) {
        *advice = run_advice_find(a->record, &a->overview->options, a->failure);
        if (*advice == NULL)
            return false;
        run_advice_print(text_out(), *advice);
    }
    check_print_next(text_out(), next_of(a, *advice));
    return true;
}

/* The answer without an option, as text. It is printed also if it ends with a failure. */
static bool explain_on_screen(struct why_report a)
{
    const struct why_request *request = a.request;
    const enum why_topic topic = why_topic_of(request, a.record, a.overview);
    struct why_screen screen;
    struct run_advice *advice = NULL;
    why_screen_open(&screen, a.record, a.overview);
    a.screen = &screen;
    a.out = why_section(&screen, SECTION_DETAILS);
    if (topic == WHY_SAFETY || topic == WHY_AVAILABILITY)
        why_screen_add_problems(&screen, request->load.seed != NULL || request->load.run != NULL);
    bool good = explain_run(&a);
    const char *details = why_screen_print(&screen);
    good = good && print_counterfactual(&a);
    why_print_misses(a.record, "\n", "", &a.overview->arena);
    why_print_hidden_stall(a.record, "\n", "");
    good = good && print_fix(&a, &advice);
    if (request->all) {
        text_line("\nSummary");
        problem_checks_print_all(text_out(), &a.overview->arena, &a.overview->table,
                                 TOPIC_DOWNTIME);
    }
    if (request->all || a.counterfactual != NULL) {
        text_line("\nDetails");
        text_indent(text_out(), details, 2);
    }
    if (request->all && advice != NULL)
        run_advice_print_tests(text_out(), advice);
    run_advice_close(advice);
    return good;
}

static bool find_overview(const struct why_report *a)
{
    if (!why_overview_find(a->record, a->options, a->overview, a->failure))
        return false;
    if (why_is_narrowed(a->request))
        a->overview->failed = NULL;
    const enum why_topic topic = why_topic_of(a->request, a->record, a->overview);
    const bool needs_ranking = topic == WHY_SAFETY || topic == WHY_AVAILABILITY;
    return !needs_ranking
           || why_overview_rank(a->record, topic == WHY_SAFETY, a->overview, a->failure);
}

static enum exit_status explain(const struct why_request *request, struct run_record *record,
                                const struct scenario *counterfactual, uint64_t events_max)
{
    struct failure failure = {0};
    struct why_overview overview = {.focus = NULL};
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    enum exit_status status = EXIT_WELL;
    struct expression *unwanted
        = request->unwanted != NULL ? load_expression("--for", request->unwanted, &status) : NULL;
    if (status != EXIT_WELL)
        return status;
    const struct goal_options options = {.unwanted = unwanted, .unwanted_text = request->unwanted};
    const struct why_report a = {request,   record, counterfactual, events_max, &options,
                                 &overview, j,      &failure,       text_out(), NULL};
    const bool is_plain = !request->json && !why_is_narrowed(request);
    bool good = run_find_tail(record, &failure) && find_overview(&a);
    const bool explains
        = good && (request->json || why_logs_print(text_out(), record) || !is_plain);
    if (explains && !request->json)
        why_print_untested(record);
    if (explains)
        good = is_plain ? explain_on_screen(a) : explain_run(&a);
    if (explains && !request->json && !is_plain)
        why_print_misses(record, "\n", "", &overview.arena);
    why_overview_clear(&overview);
    expression_free(unwanted);
    return good ? EXIT_WELL : cli_fail_with(&failure);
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
    if (status == EXIT_WELL) {
        struct failure failure = {0};
        struct run_record record = {0};
        const uint64_t seed = load_seed(&request->load, scenario);
        warnings_print_misconfigurations(text_err(), scenario);
        status = run_once(scenario, seed, EVENTS_MAX_DEFAULT, NULL, &record, &failure)
                     ? explain(request, &record, counterfactual, EVENTS_MAX_DEFAULT)
                     : cli_fail_with(&failure);
        run_record_free(&record);
    }
    scenario_free(counterfactual);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}

static enum exit_status why_stored(const struct why_request *request,
                                   const struct override *changes, unsigned count)
{
    struct loaded_run stored;
    struct run_record record;
    enum exit_status status = stored_repeat(&request->load, &stored, &record);
    struct scenario *counterfactual = NULL;
    if (status == EXIT_WELL && count > 0) {
        counterfactual = load_stored_changed(&stored, changes, count);
        status = counterfactual == NULL ? EXIT_USAGE : EXIT_WELL;
    }
    if (status == EXIT_WELL) {
        warnings_print_misconfigurations(text_err(), stored.scenario);
        status = explain(request, &record, counterfactual, load_stored_events_max(&stored));
    }
    run_record_free(&record);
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
    enum exit_status status
        = load_changes("--twin", &request->load.counterfactual, &changes, &count);
    counterfactuals_watch(show_progress, &counter);
    if (status == EXIT_WELL)
        status = request->load.run != NULL ? why_stored(request, changes, count)
                                           : why_scenario(request, changes, count);
    counterfactuals_watch(NULL, NULL);
    load_changes_free(changes, count);
    return status;
}
