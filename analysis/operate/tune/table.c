/* The answer of a search on a terminal. */
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/grid.h"
#include "analysis/base/text.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/record/labels.h"

/* "100 / 1000": the values of the timeouts in which the rows differ, and the row's other changes.
 * Without `c`, the names of these timeouts. */
static const char *settings_cell(const struct tune *t, const struct tune_candidate *c)
{
    const struct tune_space *space = &t->search->space;
    struct builder b;
    FILE *out = builder_open(&b, t->request.arena);
    for (unsigned i = 0; i < space->setting_count; i++) {
        const struct tune_setting *s = &space->settings[i];
        bool shown = i == 0;
        for (unsigned k = 0; k < t->row_count; k++)
            shown |= strcmp(tune_value_of(t->rows[k], s), s->written) != 0;
        if (shown)
            fprintf(out, "%s%s", i == 0 ? "" : " / ", c != NULL ? tune_value_of(c, s) : s->name);
    }
    fputs(c != NULL && tune_has_other_changes(t, c) ? ", and the fix" : "", out);
    return builder_close(&b);
}

bool tune_shows_runs(const struct tune *t)
{
    bool all_ran = tune_has_problem(t) && t->reason != REASON_FINDING && !t->search->plan.as_year;
    for (unsigned i = 0; i < t->row_count; i++)
        all_ran = all_ran && t->rows[i]->fix->problems.runs > 0;
    return all_ran;
}

static void add_row(struct grid *g, const struct tune *t, const struct tune_candidate *c)
{
    const double shortest = tolerance_shortest(&c->tolerance),
                 *impact = fix_impact(t->search, c->fix)->of;
    const char *weakest
        = isinf(shortest) ? "all kinds" : stall_type_words[tolerance_weakest(&c->tolerance)];
    const bool runs = tune_shows_runs(t), years = tune_knows_years(t);
    const char *least = !runs && tune_misses_elections(c) ? "≥ " : "";
    const struct phrase down = tune_time(runs ? impact[PROBLEM_OUTAGE] : tune_time_down(c), "");
    const struct phrase changes
        = fix_number(runs ? impact[PROBLEM_LEADER_CHANGES] : tune_changes_a_year(c));
    GRID_ROW(g, tune_row_mark(t, c),
             c->fix->testbed.elects
                 ? phrase_format("%s (%s)", tune_time(shortest, "any").text, weakest).text
                 : "-",
             years                    ? ""
             : c->tolerates_recording ? "yes"
                                      : "no",
             tune_time(c->fix->crash.median, "down").text,
             tune_has_bound(t, c) ? tune_bound(c).text : "-",
             runs || years ? phrase_format("%s%s", least, down.text).text : "",
             runs || years ? phrase_format("%s%s", least, changes.text).text : "",
             fix_number(c->year.messages_per_second).text, settings_cell(t, c));
}

static void print_lines(FILE *out, const char *before, const char *text)
{
    for (; *text != '\0'; text += *text == '\n') {
        const size_t length = strcspn(text, "\n");
        fprintf(out, "%s%.*s\n", before, (int) length, text);
        text += length;
    }
}

/* The decision begins a paragraph, so that a long description of the problem does not hide it. */
static void print_sentences(const struct tune_answer *answer, FILE *out)
{
    const char *decision = strstr(answer->sentences, answer->decision);
    if (decision == NULL || decision == answer->sentences)
        fprintf(out, "%s\n", answer->sentences);
    else
        fprintf(out, "%.*s\n\n%s\n", (int) (decision - answer->sentences) - 1, answer->sentences,
                decision);
}

void tune_print(const struct tune *t, const struct tune_answer *answer, FILE *out)
{
    struct grid g = {.arena = t->request.arena, .alignment = "lllrrrrrl", .heading_count = 2};
    const char *per = tune_shows_runs(t) ? "per run" : "per year";
    const bool of_writes = !tune_shows_runs(t) || fix_counts_writes(t->search);
    const char *promotions
        = builder_format(g.arena, "%ss", noun_of_promotions(t->request.scenario));
    GRID_ROW(&g, "", "stall tolerance", "tolerates", noun_of_trial_outage(t->request.scenario),
             "worst", of_writes ? "no service" : LABEL_DOWNTIME, promotions, "messages",
             "settings");
    GRID_ROW(&g, "", "(worst kind)", "recording", "per crash", "crash", per, per, "/s", "(*)");
    for (unsigned i = 0; i < t->row_count; i++)
        add_row(&g, t, t->rows[i]);
    print_sentences(answer, out);
    fputs(t->is_over_budget ? "" : "\n", out);
    if (!t->is_over_budget) {
        grid_write_text(out, &g, text_columns());
        fprintf(out, "  (*) %s\n", settings_cell(t, NULL));
    }
    tune_print_conditions(t, out);
    print_lines(out, "\n", answer->notes);
    for (const struct rollout_step *s = t->rollout.steps; s < t->rollout.steps + t->rollout.count;
         s++) {
        fputc('\n', out);
        rollout_write_step(out, s);
        fputs(s->lines != NULL ? "\n\n" : "\n", out);
        if (s->lines != NULL) /* people copy these lines: never break them */
            print_lines(stdout, "    ", s->lines);
        if (s->meanwhile != NULL)
            fprintf(out, "\nDuring the rollout, %s.\n", s->meanwhile);
    }
}
