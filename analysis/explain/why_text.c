#include "analysis/explain/why_text.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/headline.h"
#include "analysis/problems/client_words.h"
#include "analysis/problems/untested.h"
#include "analysis/record/phrase_node.h"

static void print_heading(const struct run_record *record, const struct history *h,
                          const struct explanation *e, uint32_t known)
{
    const struct election_row *row = e->election;
    text_printf("Election %" PRIu32 " happened because ", row->number);
    headline_cause(text_out(), record, e->cause, e->fault, row->vacant,
                   root_cause_about(record->scenario, e->cause));
    fault_print_aside(text_out(), record, e->fault, known);
    fputc('.', text_out());
    headline_settings(text_out(), "\n", h, record, e);
    headline_split_brain(text_out(), "\n", record, row);
}

void why_print_election(const struct run_record *record, const struct why_election *found,
                        uint32_t known)
{
    print_heading(record, &found->history, &found->explanation, known);
    fputs(found->obstacles, text_out());
    quorum_loss_print(text_out(), "\n", &found->quorum);
    quorum_print_margin(text_out(), "\n", &found->quorum, &record->result, found->blame.fault);
    blame_print(text_out(), "\n", record, &found->blame, known);
    fputc('\n', text_out());
    chain_print(text_out(), &found->chain);
    if (found->explanation.incomplete)
        fputs("  earlier causes are beyond the history that `why` keeps\n", text_out());
    printed_print(text_out(), record, &found->printed);
}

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

/* An established leader uses its disk only for writes, so an idle cluster hides a stall. */
void why_print_hidden_stall(const struct run_record *record, const char *before, const char *after)
{
    const struct scenario *s = record->scenario;
    if (s->workload.interval > 0 || s->algorithm->on_operation == NULL)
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
    const bool has_misses = untested_print_misses(text_out(), record);
    const bool ended_early = !run_record_is_complete(record);
    if (ended_early)
        text_printf("The run ended early, at %s.\n", phrase_instant(record->result.ended_at).text);
    if (has_verdict || has_misses || ended_early)
        text_line("");
}
