#include "analysis/explain/why/print.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame/blame.h"
#include "analysis/explain/election/headline.h"
#include "analysis/explain/why/logs.h"
#include "analysis/problems/client_words.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/problems/server_notes.h"
#include "analysis/problems/untested.h"
#include "analysis/problems/words.h"
#include "analysis/record/fault_links.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/stored_repeat.h"

/* ---- A problem ------------------------------------------------------------------------------- */

static void print_storms(FILE *out, const struct problem_sums *sums)
{
    const struct storm_row *storm = &sums->largest_storm;
    if (sums->storms.count > 1)
        fprintf(out, "%" PRIu64 " election storms, the largest", sums->storms.count);
    else
        fputs("election storm", out);
    fprintf(out, " for %s, from %s: %s, %s won\n", phrase_time(storm->end - storm->begin).text,
            phrase_time(storm->begin).text, phrase_counted(storm->rounds, "round").text,
            storm->won == 0 ? "none" : phrase_count(storm->won).text);
}

void why_print_problem(FILE *out, const struct run_record *record,
                       const struct problem_table *table, const struct problem_row *row,
                       bool is_first)
{
    fputs(is_first ? "" : "also: ", out);
    if (row->topic == TOPIC_STORMS) {
        print_storms(out, &table->sums);
    } else if (row->topic < TOPIC_STORMS) {
        fprintf(out, "%s: %s\n", row->label, row->text);
    } else {
        struct arena arena = {0};
        const struct check_line line
            = problem_check(&arena, &record->scenario->wording, table, row);
        fprintf(out, "%s: %s\n", line.subject, line.value);
        if (is_first && line.details != NULL)
            text_indent(out, line.details, 0);
        arena_free(&arena);
    }
}

void why_print_excused(FILE *out, const char *before, const struct problem_table *table,
                       const char *after)
{
    struct arena arena = {0};
    if (table->excused.violated_runs > 0)
        fprintf(out, "%s%s%s\n", before, excused_words(&arena, &table->excused), after);
    arena_free(&arena);
}

/* ---- An election, and --twin ----------------------------------------------------------------- */

static void print_heading(FILE *out, const struct run_record *record,
                          const struct why_election *found, uint32_t known)
{
    const struct explanation *e = &found->explanation;
    const struct election_row *row = e->election;
    fprintf(out, "Election %" PRIu32 " happened because ", row->number);
    headline_cause(out, record, e->cause, e->fault, row->lost,
                   root_cause_about(record->scenario, e->cause));
    blame_print_aside(out, record, &found->blame, known);
    fputc('.', out);
    headline_settings(out, "\n", &found->history, record, e);
    headline_return(out, "\n", record, e);
    headline_split_brain(out, "\n", record, row);
}

void why_print_election(FILE *out, const struct run_record *record,
                        const struct why_election *found, uint32_t known)
{
    print_heading(out, record, found, known);
    fputs(found->obstacles, out);
    quorum_loss_print(out, "\n", &found->quorum);
    quorum_print_margin(out, "\n", &found->quorum, &record->result, found->blame.fault);
    blame_print(out, "\n", record, &found->blame, known);
    fputc('\n', out);
    account_print(out, record->scenario, &found->account);
    chain_print(out, &found->chain);
    if (found->explanation.incomplete)
        fputs("  earlier causes are beyond the history that `why` keeps\n", out);
    printed_print(out, record, &found->printed);
}

void why_election_to_screen(struct why_screen *screen, const struct why_election *found)
{
    struct builder b;
    print_heading(builder_open(&b, &screen->overview->arena), screen->record, found,
                  screen->has_problem ? screen->overview->known : NO_FAULT);
    const char *timeline = builder_close(&b);
    if (!screen->has_problem) /* the parts of the outage name the timeout */
        timeline = arena_text(&screen->overview->arena, timeline, strcspn(timeline, "\n"));
    why_screen_add_outage(screen, timeline, NULL, &found->account);
    printed_print(why_section(screen, SECTION_LOG), screen->record, &found->printed);
}

static void put_row(const struct run_record *record, const struct election_row *row)
{
    text_printf("election %" PRIu32 " (%s, first candidacy at %s, ", row->number,
                link_trigger_name(record, row), phrase_instant(row->started).text);
    if (row->decided == TIME_NONE)
        text_printf("%s)", election_outcome_names[row->outcome]);
    else
        text_printf("won by %s at %s)", phrase_node(record->scenario, row->winner).text,
                    phrase_instant(row->decided).text);
}

static void print_pairs(const struct run_record *here, const struct run_record *there,
                        const struct election_pair *pairs, size_t count)
{
    size_t counts[4] = {0};
    for (size_t i = 0; i < count; i++) {
        const struct election_pair *p = &pairs[i];
        counts[p->change]++;
        if (p->change == PAIR_SAME)
            continue;
        text_printf("  %-8s  ", election_change_names[p->change]);
        if (p->here != NULL)
            put_row(here, p->here);
        if (p->change == PAIR_MOVED)
            fputs(" becomes ", text_out());
        if (p->there != NULL)
            put_row(there, p->there);
        fputc('\n', text_out());
    }
    text_printf("  %zu the same, %zu moved, %zu vanished, %zu appeared\n", counts[PAIR_SAME],
                counts[PAIR_MOVED], counts[PAIR_VANISHED], counts[PAIR_APPEARED]);
}

void why_print_counterfactual(const struct run_record *here, const struct election_diff *diff,
                              const struct text_list *changes)
{
    const uint32_t elections = elections_counted(&diff->record.result, false);
    fputs("\nCounterfactual run with", text_out());
    for (unsigned i = 0; i < changes->count; i++)
        text_printf("%s %s", i == 0 ? "" : ",", changes->texts[i]);
    text_printf(": %" PRIu32 " %s instead of %" PRIu32 "\n", elections,
                plural(elections, "election", "elections"),
                elections_counted(&here->result, false));
    print_pairs(here, &diff->record, diff->pairs, diff->count);
}

void why_json_election(struct json *j, const struct why_election *found)
{
    const struct explanation *e = &found->explanation;
    if (e->election == NULL) {
        json_text(j, "election", NULL);
        return;
    }
    json_number(j, "election", e->election->number);
    json_text(j, "trigger", election_trigger_names[e->election->trigger]);
    json_text(j, "cause", root_cause_names[e->cause]);
    json_text(j, "role", candidate_role_names[e->role]);
    fault_json(j, "fault", e->fault);
    chain_json(j, "backwards", &found->chain);
    blame_json(j, &found->blame);
}

void why_json_counterfactual(struct json *j, const struct election_diff *diff)
{
    const struct election_pair *pairs = diff->pairs;
    json_begin(j, "twin", '[');
    for (size_t i = 0; i < diff->count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "change", election_change_names[pairs[i].change]);
        json_real(j, "election", pairs[i].here != NULL,
                  pairs[i].here != NULL ? pairs[i].here->number : 0);
        json_real(j, "twin_election", pairs[i].there != NULL,
                  pairs[i].there != NULL ? pairs[i].there->number : 0);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* ---- A run with many elections --------------------------------------------------------------- */

#define GROUPS_SHOWN 6u

void why_breakdown_print(FILE *out, const struct run_record *record,
                         const struct breakdown *breakdown)
{
    fprintf(out, "Root causes of the %s after the start\n",
            phrase_counted(breakdown_size(breakdown),
                           breakdown->elections > 0 ? "election" : "failed election")
                .text);
    uint32_t rest = breakdown_size(breakdown);
    for (uint32_t i = 0; i < breakdown->group_count && i < GROUPS_SHOWN; i++) {
        const struct election_group *group = &breakdown->groups[i];
        fprintf(out, "  %6" PRIu32 "  %-10s ", group->elections, root_cause_names[group->cause]);
        breakdown_print_group(out, record, group);
        fputc('\n', out);
        rest -= group->elections;
    }
    if (rest > 0)
        fprintf(out, "  %6" PRIu32 "  other causes\n", rest);
    fputc('\n', out);
}

static void put_groups(struct json *j, const struct run_record *record,
                       const struct breakdown *breakdown)
{
    json_begin(j, "groups", '[');
    for (uint32_t i = 0; i < breakdown->group_count; i++) {
        const struct election_group *group = &breakdown->groups[i];
        json_begin(j, NULL, '{');
        json_number(j, "elections", group->elections);
        json_text(j, "cause", root_cause_names[group->cause]);
        json_node(j, "node", record->scenario, group->node);
        json_node(j, "peer", record->scenario, group->peer);
        fault_json(j, "fault", group->fault);
        json_number(j, "faults", group->faults);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void put_prevention(struct json *j, const struct prevention *p)
{
    const bool found = p->prevented > 0;
    json_text(j, "technique", found ? p->technique.name : NULL);
    json_text(j, "key", found ? p->technique.key : NULL);
    json_text(j, "value", found ? p->technique.value : NULL);
    json_text(j, "upgrade", found ? p->technique.upgrade : NULL);
    json_number(j, "prevented", p->prevented);
}

void why_breakdown_json(struct json *j, const struct run_record *record,
                        const struct breakdown *breakdown, const struct prevention *prevention,
                        struct arena *arena)
{
    struct builder b;
    breakdown_print(builder_open(&b, arena), record, breakdown);
    json_begin(j, "storm", '{');
    json_text(j, "summary", builder_close(&b));
    json_number(j, "elections", breakdown->elections);
    json_number(j, "failed", breakdown->failed);
    json_number(j, "attempts", record->result.election_count - elections_of_start(&record->result));
    put_groups(j, record, breakdown);
    put_prevention(j, prevention);
    json_real(j, "remaining", breakdown->tested, breakdown->remaining);
    json_end(j, '}');
}

/* ---- Split brain and lost writes ------------------------------------------------------------- */

static void print_safety(FILE *out, const struct run_record *record,
                         const struct safety_explained *explained)
{
    const uint64_t count = problems_of(record, 0).of[explained->problem].count;
    const char *noun = explained->problem == PROBLEM_SPLIT_BRAIN ? "split brain" : "lost writes";
    if (count > 1)
        fprintf(out, "\nSteps to the %s (the worst of %s), earliest first\n", noun,
                phrase_counted(count, "case").text);
    else
        fprintf(out, "\nSteps to the %s, earliest first\n", noun);
    chain_print_steps(out, &explained->chain);
    blame_print(out, "\n", record, &explained->blame, NO_FAULT);
    if (explained->blame.outcome != BLAME_NO_FAULTS)
        fputc('\n', out);
}

void why_safety_print(FILE *out, const struct run_record *record,
                      const struct safety_explained *explained, struct json *j)
{
    if (j == NULL) {
        print_safety(out, record, explained);
        return;
    }
    json_begin(j, "story", '{');
    json_text(j, "harm", problem_kind_keys[explained->problem]);
    fault_json(j, "fault", explained->blame.fault);
    json_text(j, "setting", explained->is_due_to_guard ? "workload.guard" : NULL);
    blame_json(j, &explained->blame);
    chain_json(j, "steps", &explained->chain);
    json_end(j, '}');
}

/* ---- In every answer ------------------------------------------------------------------------- */

/* An established leader uses its disk only for writes, so an idle cluster hides a stall. */
void why_print_hidden_stall(const struct run_record *record, const char *before, const char *after)
{
    const struct scenario *s = record->scenario;
    if (s->workload.interval > 0 || !scenario_replicates_writes(s))
        return;
    for (uint32_t fault = 0; fault < record->result.fault_count; fault++) {
        if (!fault_does(&record->result, fault, FAULT_STALLS))
            continue;
        text_printf(
            "%sThe scenario has no writes, so it cannot show whether a stalled disk stops them (",
            before);
        fault_print(text_out(), record, fault);
        fputs("). Add writes with --set workload.interval=1s", text_out());
        /* A `system` sets its own guard; with a plain algorithm, writes have none by default. */
        if (s->system[0] == '\0' && s->workload.guard == GUARD_QUORUM)
            fputs(" --set workload.guard=quorum", text_out());
        text_printf(".\n%s", after);
        return;
    }
}

void why_print_untested(const struct run_record *record)
{
    const bool has_verdict = client_has_bad_news(&record->result);
    if (has_verdict) {
        client_write_verdict(text_out(), record);
        text_line("");
    }
    const bool has_notes = server_notes_write(text_out(), record->server_notes);
    const bool ended_early = !run_record_is_complete(record);
    if (ended_early)
        text_printf("The run ended early, at %s.\n", phrase_instant(record->result.ended_at).text);
    if (has_verdict || has_notes || ended_early)
        text_line("");
}

void why_print_misses(const struct run_record *record, const char *before, const char *after,
                      struct arena *arena)
{
    struct builder b;
    struct run_record without_notes = *record;
    without_notes.server_notes = NULL; /* why_print_untested() has them */
    const bool has_misses = untested_print_misses(builder_open(&b, arena), &without_notes);
    const char *text = builder_close(&b);
    if (has_misses)
        text_printf("%s%s%s", before, text, after);
}

void why_common_json(const struct run_record *record, struct json *j)
{
    const struct problems problems = problems_of(record, 0);
    const struct untested untested = untested_of(record);
    problems_write_json(j, &problems);
    problem_write_storms_json(j, &record->result);
    why_logs_json(j, record->scenario);
    untested_put(j, &untested);
    stored_repeat_put_json(j, record->scenario);
}
