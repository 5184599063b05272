#include "analysis/explain/why.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/phrase_node.h"
#include "analysis/base/text.h"
#include "analysis/base/untested.h"
#include "analysis/explain/explain.h"
#include "analysis/explain/headline.h"
#include "analysis/explain/printed.h"
#include "analysis/explain/refusals.h"
#include "analysis/explain/shortage.h"
#include "analysis/explain/storm.h"
#include "analysis/explain/tell.h"
#include "analysis/explain/twin.h"
#include "analysis/explain/why_harm.h"
#include "analysis/explain/why_logs.h"
#include "analysis/explain/why_outage.h"
#include "analysis/explain/why_step.h"
#include "analysis/explain/why_storm.h"
#include "analysis/explain/why_violation.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/load.h"
#include "analysis/runner/load_stored.h"
#include "scenarios/language/text/wording.h"
#include "sim/steps/step.h"

/* The run to explain, and the changed scenario of --twin (or NULL). */
struct subject {
    const struct scenario *scenario, *twin;
    uint64_t seed, events_max;
};

/* ---- One election ---------------------------------------------------------------------------- */

/* A preferred member may take over soon after the start. The faults matter more. */
static bool is_early_takeover(const struct run_result *result, uint32_t index)
{
    const struct election_row *row = &result->elections[index];
    return row->trigger == TRIGGER_TAKEOVER && index + 1 < result->election_count
           && result->fault_count > 0 && row->decided < result->faults[0].begin;
}

/* A planned handover surprises nobody. It matters less than a later loss of the leader. */
static bool is_handover_before_trouble(const struct run_result *result, uint32_t index)
{
    if (result->elections[index].trigger != TRIGGER_TRANSFER)
        return false;
    for (uint32_t i = index + 1; i < result->election_count; i++) {
        const struct election_row *row = &result->elections[i];
        if (row->outcome == ELECTION_WON && row->trigger != TRIGGER_TRANSFER
            && row->trigger != TRIGGER_TAKEOVER)
            return true;
    }
    return false;
}

/* The first election after the start that has a winner; else one without; else the start itself. */
static const struct election_row *first_change(const struct run_result *result)
{
    const uint32_t start = elections_of_start(result);
    for (uint32_t i = start; i < result->election_count; i++)
        if (result->elections[i].outcome == ELECTION_WON && !is_early_takeover(result, i)
            && !is_handover_before_trouble(result, i))
            return &result->elections[i];
    return &result->elections[start % result->election_count];
}

static const struct election_row *choose(const struct why_request *request,
                                         const struct run_result *result, const struct storm *storm,
                                         struct failure *failure)
{
    uint64_t number = request->election != NULL ? *request->election : 0;
    if (request->election != NULL && (number == 0 || number > result->election_count))
        failure_set_user(failure, "the run has %s, but no election %" PRIu64,
                         phrase_counted(result->election_count, "election").text, number);
    else if (result->election_count == 0)
        failure_set_user(failure, "the run has no election");
    else if (number == 0)
        return storm->main != NULL ? &result->elections[storm->example] : first_change(result);
    else
        return &result->elections[number - 1];
    return NULL;
}

static void print_heading(const struct run_record *record, const struct history *h,
                          const struct explanation *e)
{
    const struct election_row *row = e->election;
    text_printf("Election %" PRIu32 " of %" PRIu32 " happened because ", row->number,
                record->result.election_count);
    headline_cause(text_out(), record, e->cause, e->fault, row->vacant,
                   root_cause_about(record->scenario, e->cause));
    if (e->fault != NO_FAULT) {
        fputs(" (", text_out());
        tell_fault(text_out(), record, e->fault);
        fputc(')', text_out());
    }
    fputc('.', text_out());
    headline_settings(text_out(), "\n", h, record, e);
    headline_two_leaders(text_out(), "\n", record, row);
}

/* Counts the nodes in the middle of an election that took longer than a timeout. */
static bool find_shortage(const struct run_record *record, uint64_t events_max,
                          const struct election_row *row, struct shortage *shortage,
                          struct failure *failure)
{
    const sim_ns end = row->outcome == ELECTION_OPEN ? record->result.ended_at : row->decided;
    *shortage = (struct shortage){.nodes = NULL};
    if (row->vacant == TIME_NONE || end == TIME_NONE
        || end - row->vacant <= blame_timeout(record->scenario))
        return true;
    return shortage_find(record, events_max, row->vacant + (end - row->vacant) / 2, shortage,
                         failure);
}

static bool find_printed(const struct run_record *record, uint64_t events_max,
                         const struct election_row *row, struct printed *printed,
                         struct failure *failure)
{
    const sim_ns from
        = row->vacant != TIME_NONE && row->vacant < row->started ? row->vacant : row->started;
    const sim_ns to = row->decided != TIME_NONE ? row->decided : record->result.ended_at;
    return printed_find(record, events_max, from, to, printed, failure);
}

static void print_text(const struct run_record *record, const struct history *h,
                       const struct explanation *e, const struct shortage *shortage,
                       const struct blame *blame, const struct told *told)
{
    print_heading(record, h, e);
    shortage_tell(text_out(), "\n", shortage);
    blame_tell(text_out(), "\n", record, blame);
    fputc('\n', text_out());
    tell_text(text_out(), told);
    if (e->incomplete)
        fputs("  the causes of that lie further back than `why` searches\n", text_out());
}

static void print_json(struct json *j, const struct explanation *e, const struct told *told)
{
    json_number(j, "election", e->election->number);
    json_text(j, "trigger", election_trigger_names[e->election->trigger]);
    json_text(j, "cause", root_cause_names[e->cause]);
    json_text(j, "role", candidate_role_names[e->role]);
    if (e->fault == NO_FAULT)
        json_text(j, "fault", NULL);
    else
        json_number(j, "fault", (int64_t) e->fault + 1);
    tell_json(j, told);
}

/* ---- The twin -------------------------------------------------------------------------------- */

static void put_row(const struct run_record *record, const struct election_row *row)
{
    text_printf("election %" PRIu32 " (%s, first candidacy at %s, ", row->number,
                election_trigger_names[row->trigger], phrase_instant(row->started).text);
    if (row->decided == TIME_NONE)
        text_printf("%s)", election_outcome_names[row->outcome]);
    else
        text_printf("won by %s at %s)", phrase_node(record->scenario, row->winner).text,
                    phrase_instant(row->decided).text);
}

static void print_pairs(const struct run_record *here, const struct run_record *there,
                        const struct twin_pair *pairs, size_t count)
{
    size_t counts[4] = {0};
    for (size_t i = 0; i < count; i++) {
        const struct twin_pair *p = &pairs[i];
        counts[p->change]++;
        if (p->change == TWIN_SAME)
            continue;
        text_printf("  %-8s  ", twin_change_names[p->change]);
        if (p->here != NULL)
            put_row(here, p->here);
        if (p->change == TWIN_MOVED)
            fputs(" becomes ", text_out());
        if (p->there != NULL)
            put_row(there, p->there);
        fputc('\n', text_out());
    }
    text_printf("  %zu the same, %zu moved, %zu vanished, %zu appeared\n", counts[TWIN_SAME],
                counts[TWIN_MOVED], counts[TWIN_VANISHED], counts[TWIN_APPEARED]);
}

static void print_pairs_json(struct json *j, const struct twin_pair *pairs, size_t count)
{
    json_begin(j, "twin", '[');
    for (size_t i = 0; i < count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "change", twin_change_names[pairs[i].change]);
        json_real(j, "election", pairs[i].here != NULL,
                  pairs[i].here != NULL ? pairs[i].here->number : 0);
        json_real(j, "twin_election", pairs[i].there != NULL,
                  pairs[i].there != NULL ? pairs[i].there->number : 0);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static bool compare_with(const struct why_request *request, const struct subject *subject,
                         const struct run_record *here, struct json *j, struct failure *failure)
{
    struct run_record there = {0};
    if (!run_once(subject->twin, here->result.seed, subject->events_max, NULL, &there, failure))
        return false;
    struct twin_pair *pairs = calloc(
        (size_t) here->result.election_count + there.result.election_count + 1, sizeof *pairs);
    if (pairs == NULL) {
        run_record_free(&there);
        return failure_set(failure, "out of memory");
    }
    size_t count = twin_pair(&here->result, &there.result, pairs);
    if (j != NULL) {
        print_pairs_json(j, pairs, count);
    } else {
        const struct text_list *changes = &request->load.twin;
        fputs("\nThe same seed with", text_out());
        for (unsigned i = 0; i < changes->count; i++)
            text_printf("%s %s", i == 0 ? "" : ",", changes->texts[i]);
        text_printf(": %" PRIu32 " %s instead of %" PRIu32 "\n", there.result.election_count,
                    plural(there.result.election_count, "election", "elections"),
                    here->result.election_count);
        print_pairs(here, &there, pairs, count);
    }
    free(pairs);
    run_record_free(&there);
    return true;
}

/* ---- The command ----------------------------------------------------------------------------- */

/* For a run without an election after the start, and without an outage that has a number. */
static void print_calm(const struct run_record *record)
{
    const struct harms harms = harms_of(record, 0);
    const enum harm_kind worst = harms_worst(&harms);
    if (worst < HARM_OUTAGE)
        return;
    if (worst != HARM_COUNT) {
        why_harm_print(record, worst);
        text_line("");
        return;
    }
    text_printf("After the start, the run had no election and no outage");
    uint32_t hits = 0;
    for (uint32_t i = 0; i < record->result.fault_count; i++)
        hits += record->result.faults[i].miss == MISS_NONE;
    if (hits > 0)
        text_printf(", despite %s", phrase_counted(hits, "fault").text);
    text_printf(".\n\n");
}

/* What happened to the whole run, before the explanation of one election: a long outage, or a storm
 * of elections. */
static bool tell_whole(const struct run_record *record, uint64_t events_max,
                       const struct storm *storm, const struct prevention *prevention,
                       struct json *j, struct failure *failure)
{
    uint32_t outage;
    if (!why_main_outage(record, &outage, failure)
        || (outage != NO_OUTAGE && !why_outage_before_more(record, events_max, outage, j, failure)))
        return false;
    if (j == NULL && outage == NO_OUTAGE
        && record->result.election_count == elections_of_start(&record->result))
        print_calm(record);
    return storm->main == NULL || why_storm(record, storm, prevention, j, failure);
}

/* Only the explanation of the worst harm ends with a cure. */
static bool tell_cure(const struct why_request *request, const struct run_record *record,
                      struct json *j, struct prevention *prevention, struct failure *failure)
{
    *prevention = (struct prevention){.tested = false};
    if (request->election != NULL || request->outage != NULL || request->violation != NULL)
        return true;
    if (!request->cure(record, j, text_out(), "\n", prevention, failure))
        return false;
    if (j == NULL)
        prevention_tell(text_out(), record, prevention);
    return true;
}

/* A harm that is told step by step. At most one member is not NULL. */
struct steps {
    const struct why_violation *violation;
    const struct story *story;
};

static void print_steps(const struct run_record *record, struct steps steps, struct json *j)
{
    if (steps.violation != NULL)
        why_violation_print(record, steps.violation, j);
    if (steps.story != NULL)
        why_harm_print_story(record, steps.story, j);
}

/* `steps` come first. */
static bool tell_election_of(const struct why_request *request, const struct subject *subject,
                             const struct run_record *record, struct steps steps,
                             struct failure *failure)
{
    struct history h = {0};
    struct told told = {0};
    struct explanation e;
    struct blame blame;
    struct shortage shortage;
    struct printed printed;
    struct prevention prevention = {.tested = false};
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    struct storm storm = {0};
    const bool has_storm = request->election == NULL && storm_is(&record->result);
    const struct election_row *row = NULL;
    if (!has_storm || storm_explain(record, subject->events_max, &storm, failure))
        row = choose(request, &record->result, &storm, failure);
    bool good = row != NULL
                && explain_and_test(record, subject->events_max, row, &h, &e, &blame, failure);
    if (good) {
        tell_election(&told, &h, record, &e);
        good = tell_refusals(&told, record, subject->events_max, row, failure)
               && (j != NULL
                   || (find_shortage(record, subject->events_max, row, &shortage, failure)
                       && find_printed(record, subject->events_max, row, &printed, failure)));
    }
    if (good && j != NULL)
        json_begin(j, NULL, '{');
    if (good && (steps.violation != NULL || steps.story != NULL)) {
        print_steps(record, steps, j);
        if (j == NULL)
            text_line("");
    }
    if (good && j != NULL) /* the keys of a storm need the cure */
        good = tell_cure(request, record, j, &prevention, failure);
    if (good && request->election == NULL)
        good = tell_whole(record, subject->events_max, &storm, &prevention, j, failure);
    if (good && j != NULL) {
        print_json(j, &e, &told);
        blame_json(j, &blame);
        why_harm_json(record, j);
    } else if (good) {
        print_text(record, &h, &e, &shortage, &blame, &told);
        printed_tell(text_out(), record, &printed);
    }
    if (good && subject->twin != NULL)
        good = compare_with(request, subject, record, j, failure);
    if (good && j != NULL)
        json_end(j, '}');
    storm_clear(&storm);
    told_clear(&told);
    history_clear(&h);
    return good;
}

/* A run without steps to tell. An outage's text includes its election, but scripts rely on the keys
 * of an election. */
static bool tell_by_default(const struct why_request *request, const struct subject *subject,
                            const struct run_record *record, struct failure *failure)
{
    const struct harms harms = harms_of(record, 0);
    uint32_t outage = NO_OUTAGE;
    if (!request->json && harms_have(&harms, HARM_STAYS_DOWN)
        && why_final_outage(record) == NO_OUTAGE) {
        why_harm_print(record, HARM_STAYS_DOWN);
        why_harm_print_others(record, HARM_STAYS_DOWN);
        text_line("");
    }
    /* Scripts also rely on the failure if there is no election. People need the reason first. */
    if (!request->json && record->result.election_count == 0) {
        if (!why_outage(record, subject->events_max, 0, NULL, failure))
            return false;
        (void) fflush(text_out());
    }
    if (!request->json && subject->twin == NULL && record->result.election_count > 0
        && !why_main_outage(record, &outage, failure))
        return false;
    return outage != NO_OUTAGE
               ? why_outage(record, subject->events_max, outage, NULL, failure)
               : tell_election_of(request, subject, record, (struct steps){0}, failure);
}

static bool tell_steps(const struct why_request *request, const struct subject *subject,
                       const struct run_record *record, struct steps steps, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    const bool asked = request->violation != NULL;
    /* An unrelated election would distract a reader, but scripts rely on its keys. */
    if (!asked && record->result.election_count > 0 && (j != NULL || subject->twin != NULL))
        return tell_election_of(request, subject, record, steps, failure);
    if (j != NULL)
        json_begin(j, NULL, '{');
    print_steps(record, steps, j);
    if (j != NULL) {
        why_harm_json(record, j);
        if (!tell_cure(request, record, j, &(struct prevention){0}, failure))
            return false;
        json_end(j, '}');
    } else if (!asked) {
        text_printf("\n%s--election N and --outage N explain other parts of the run.\n",
                    steps.violation != NULL ? "--violation N, " : "");
    }
    return true;
}

/* --election or --outage */
static bool tell_part(const struct why_request *request, const struct subject *subject,
                      const struct run_record *record, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    const uint64_t *outage = request->outage;
    if (outage != NULL ? !why_outage(record, subject->events_max, *outage, j, failure)
                       : !tell_election_of(request, subject, record, (struct steps){0}, failure))
        return false;
    const bool is_final = outage != NULL && why_outage_is_final(record, *outage);
    if (j == NULL)
        why_harm_print_worse(record, is_final ? HARM_STAYS_DOWN : HARM_OUTAGE);
    return true;
}

/* A broken promise often lies behind the failed step, so its explanation follows. */
static bool tell_failed_step(const struct why_request *request, const struct subject *subject,
                             const struct run_record *record, struct failure *failure)
{
    struct json json = {.out = stdout}, *j = request->json ? &json : NULL;
    struct why_violation violation;
    const bool is_broken = run_record_broken(record) > 0;
    if ((is_broken && !why_violation_find(record, subject->events_max, 1, &violation, failure))
        || !why_step(record, subject->events_max, is_broken ? &violation : NULL, j, failure)
        || (subject->twin != NULL && !compare_with(request, subject, record, j, failure)))
        return false;
    if (j != NULL)
        json_end(j, '}');
    return true;
}

static bool tell_run(const struct why_request *request, const struct subject *subject,
                     const struct run_record *record, struct failure *failure)
{
    const struct harms harms = harms_of(record, 0);
    const enum harm_kind worst = harms_worst(&harms);
    if (request->outage != NULL || request->election != NULL)
        return tell_part(request, subject, record, failure);
    if (request->violation == NULL && steps_failed(&record->result) != NULL)
        return tell_failed_step(request, subject, record, failure);
    if (request->violation != NULL || worst == HARM_BROKEN_PROMISE) {
        struct why_violation violation;
        const uint64_t number = request->violation != NULL ? *request->violation : 1;
        return why_violation_find(record, subject->events_max, number, &violation, failure)
               && tell_steps(request, subject, record, (struct steps){.violation = &violation},
                             failure);
    }
    if (worst != HARM_TWO_WRITERS && worst != HARM_LOST_WRITES)
        return tell_by_default(request, subject, record, failure);
    struct story story;
    const bool good
        = story_find(record, subject->events_max, worst, &story, failure)
          && tell_steps(request, subject, record, (struct steps){.story = &story}, failure);
    told_clear(&story.steps);
    return good;
}

/* Only a write waits for the disk of a leader that is in office. */
static void print_hidden_stall(const struct run_record *record, const char *before,
                               const char *after)
{
    const struct scenario *s = record->scenario;
    if (s->workload.interval > 0 || s->algorithm->on_operation == NULL)
        return;
    for (uint32_t fault = 0; fault < record->result.fault_count; fault++) {
        if (!fault_does(&record->result, fault, FAULT_STALLS))
            continue;
        text_printf(
            "%sThe scenario has no writes, so it cannot show whether a hung disk stops them (",
            before);
        tell_fault(text_out(), record, fault);
        fputs("). Add writes with --set workload.interval=1s", text_out());
        /* A system brings its guard, but the writes of a plain algorithm have none by default. */
        if (s->system[0] == '\0' && s->workload.guard == GUARD_QUORUM)
            fputs(" --set workload.guard=quorum", text_out());
        text_printf(".\n%s", after);
        return;
    }
}

/* The answer without an option, as text. */
static bool tell_all(const struct why_request *request, const struct subject *subject,
                     const struct run_record *record, struct failure *failure)
{
    const struct harms harms = harms_of(record, 0);
    const bool seems_calm = harms_worst(&harms) == HARM_COUNT;
    if (seems_calm)
        print_hidden_stall(record, "", "\n");
    if (!tell_run(request, subject, record, failure))
        return false;
    if (!seems_calm)
        print_hidden_stall(record, "\n", "");
    return tell_cure(request, record, NULL, &(struct prevention){0}, failure);
}

static void print_untested(const struct run_record *record)
{
    const bool has_misses = untested_print_misses(text_out(), record);
    const bool is_cut_short = !run_record_is_complete(record);
    if (is_cut_short)
        text_printf("A limit ended the run early, at %s.\n",
                    phrase_instant(record->result.ended_at).text);
    if (has_misses || is_cut_short)
        text_line("");
}

static bool tell(const struct why_request *request, const struct subject *subject,
                 struct failure *failure)
{
    struct run_record record = {0};
    const bool is_plain = !request->json && request->election == NULL && request->outage == NULL
                          && request->violation == NULL;
    advise_of_mistakes(text_err(), subject->scenario);
    bool good
        = run_once(subject->scenario, subject->seed, subject->events_max, NULL, &record, failure)
          && run_find_outlook(&record, failure);
    if (good && !request->json) {
        why_logs_print(text_out(), &record);
        print_untested(&record);
    }
    good = good
           && (is_plain ? tell_all(request, subject, &record, failure)
                        : tell_run(request, subject, &record, failure));
    run_record_free(&record);
    return good;
}

static enum exit_status why_scenario(const struct why_request *request,
                                     const struct override *changes, unsigned count)
{
    struct loaded loaded;
    struct failure failure = {0};
    enum exit_status status;
    struct scenario *scenario = load_asked(&request->load, &loaded, &status);
    struct scenario *twin = scenario == NULL || count == 0
                                ? NULL
                                : load_scenario(&request->load, &loaded, request->load.variant,
                                                changes, count, &status);
    if (status == EXIT_WELL) {
        const struct subject subject
            = {scenario, twin, load_seed(&request->load, scenario), EVENTS_MAX_DEFAULT};
        if (!tell(request, &subject, &failure))
            status = cli_fail_with(&failure);
    }
    scenario_free(twin);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}

static enum exit_status why_stored(const struct why_request *request,
                                   const struct override *changes, unsigned count)
{
    struct loaded_run stored;
    struct failure failure = {0};
    enum exit_status status = load_stored_asked(&request->load, &stored);
    struct scenario *twin = NULL;
    if (status == EXIT_WELL && count > 0) {
        twin = load_stored_changed(&stored, changes, count);
        status = twin == NULL ? EXIT_USAGE : EXIT_WELL;
    }
    if (status == EXIT_WELL) {
        const struct subject subject
            = {stored.scenario, twin, stored.run.seed, load_stored_events_max(&stored)};
        if (!tell(request, &subject, &failure))
            status = cli_fail_with(&failure);
    }
    scenario_free(twin);
    load_stored_free(&stored);
    return status;
}

enum exit_status why_explain(const struct why_request *request)
{
    struct override *changes;
    unsigned count;
    enum exit_status status = load_twin(&request->load, &changes, &count);
    if (status == EXIT_WELL)
        status = request->load.run != NULL ? why_stored(request, changes, count)
                                           : why_scenario(request, changes, count);
    load_twin_free(changes, count);
    return status;
}
