#include "analysis/suite/screen.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/grid.h"
#include "analysis/base/text.h"
#include "analysis/runner/next.h"
#include "analysis/suite/events.h"
#include "analysis/variants/study.h"
#include "scenarios/language/text/ascii.h"

#define SCREEN_LINES 24
#define SCREEN_COLUMNS 80
#define FRAME_LINES 5 /* Result, Next, and three empty ones */
#define EVENT_LINES_MIN 5
#define EVENT_LINES_MAX 9

/* A `length` of TIME_NONE is left out. */
static const char *heading_of(struct arena *arena, const struct scenario *s, sim_ns length,
                              uint64_t first_seed, uint64_t last_seed)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(strcmp(s->file, "-") == 0 ? s->title : next_name(arena, s->file), out);
    if (*s->variant != '\0')
        fprintf(out, " [%s]", s->variant);
    fprintf(out, ": %s, %s", *s->system != '\0' ? s->system : s->algorithm->name,
            phrase_counted(scenario_first_members(s), "node").text);
    if (length != TIME_NONE)
        fprintf(out, ", %s", phrase_time(length).text);
    if (first_seed == last_seed)
        fprintf(out, ", seed %" PRIu64, first_seed);
    else /* with `draw`, other seeds can have another algorithm and size */
        fprintf(out, "%s seeds %" PRIu64 "..%" PRIu64,
                scenario_draws(s) ? " in the first of the" : ",", first_seed, last_seed);
    return builder_close(&b);
}

const char *screen_heading(struct arena *arena, const struct scenario *s, uint64_t first_seed,
                           uint64_t last_seed)
{
    return heading_of(arena, s, s->ends_with_steps ? TIME_NONE : scenario_end(s), first_seed,
                      last_seed);
}

/* ---- Metrics --------------------------------------------------------------------------------- */

/* Whether a check has the metric's value: its warning, or a goal that compares only this metric. */
static bool is_in_checks(const struct check_list *list, const char *name)
{
    const uint32_t metric = metric_find(name, strlen(name));
    for (size_t i = 0; i < list->count; i++) {
        const struct check_line *line = &list->lines[i];
        const size_t length = strcspn(line->subject, " <=>");
        if (line->value == NULL || metric_find(line->subject, length) != metric)
            continue;
        const char *rest = line->subject + length;
        if (*rest == '\0' || (strspn(rest, " <=>") > 1 && starts_with(line->value, "is ")))
            return true;
    }
    return false;
}

static bool are_alike(const struct run_result *r, const char *a, const char *b)
{
    return values_alike(metric_of_run(r, a)->lo, metric_of_run(r, b)->lo);
}

static bool is_only_outage(const struct run_result *r)
{
    return metric_of_run(r, "downtime.max")->lo == metric_of_run(r, "downtime.total")->lo;
}

static bool is_news(const struct run_screen *s, const char *name)
{
    const struct run_result *r = &s->record->result;
    if (!metric_of_run(r, name)->defined || is_in_checks(&s->verdict->list, name))
        return false;
    for (unsigned i = 0; i < s->metrics.count; i++)
        if (metric_of_run(r, s->metrics.texts[i]) == metric_of_run(r, name))
            return false;
    if (strcmp(name, "downtime.max") == 0)
        return !are_alike(r, name, "failover_time.max") && !is_only_outage(r);
    if (strcmp(name, "write_outage.max") == 0)
        return !is_in_checks(&s->verdict->list, "write_outage.total")
               || !are_alike(r, name, "write_outage.total");
    return strcmp(name, "stale_writes") != 0 || metric_of_run(r, name)->lo > 0;
}

static void add_metric(struct grid *g, const struct run_result *r, const char *name)
{
    const uint32_t i = metric_find(name, strlen(name));
    GRID_ROW(g, metric_infos[i].name,
             phrase_metric_value(metric_infos[i].unit, &r->metrics[i]).text);
}

static bool has_row(const struct grid *g, const char *name)
{
    for (size_t i = 0; i < g->cell_count; i += 2)
        if (metric_find(g->cells[i].text, strlen(g->cells[i].text))
            == metric_find(name, strlen(name)))
            return true;
    return false;
}

/* A check shows only the left side of its comparison. */
static bool is_hidden_in_failure(const struct run_screen *s, const char *name)
{
    const struct scenario *scenario = s->record->scenario;
    for (uint32_t i = 0; i < scenario_expect_count(scenario); i++) {
        const struct expectation *e = &scenario->expectations[i];
        const bool fails = !e->sometimes && s->record->expectations[i].truth == TRUTH_FALSE;
        const bool is_named = strstr(e->text, name) != NULL;
        if (fails && is_named && expression_has_metric(e->expression, name))
            return is_news(s, name);
    }
    return false;
}

/* A scripted test makes its outages on purpose, so their lengths say nothing. Beside the costs of
 * one election, the usual metrics appear only if they are above 0. */
static void print_metrics(FILE *out, struct arena *arena, const struct run_screen *s)
{
    static const char *const usual[] = {"failover_time.max", "downtime.max", "downtime.total",
                                        "write_outage.max",  "stale_writes", "leader_changes"};
    struct grid g = {.arena = arena, .alignment = "ll"};
    const bool is_of_election = study_suits_election(s->record->scenario);
    for (unsigned i = 0; is_of_election && i < study_election_metrics.count; i++)
        if (is_news(s, study_election_metrics.texts[i]))
            add_metric(&g, &s->record->result, study_election_metrics.texts[i]);
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
        const bool is_idle = is_of_election && metric_of_run(&s->record->result, usual[i])->lo == 0;
        if (!s->record->scenario->ends_with_steps && !is_idle && is_news(s, usual[i]))
            add_metric(&g, &s->record->result, usual[i]);
    }
    for (uint32_t i = 0; i < metric_count(); i++)
        if (is_hidden_in_failure(s, metric_infos[i].name) && !has_row(&g, metric_infos[i].name))
            add_metric(&g, &s->record->result, metric_infos[i].name);
    for (unsigned i = 0; i < s->metrics.count; i++)
        add_metric(&g, &s->record->result, s->metrics.texts[i]);
    if (g.cell_count == 0)
        return;
    grid_write_text(out, &g, INT_MAX);
    fputc('\n', out);
}

/* ---- The screen ------------------------------------------------------------------------------ */

static void print_body(FILE *out, struct arena *arena, const struct run_screen *s)
{
    print_metrics(out, arena, s);
    check_list_print(out, &s->verdict->list, 0);
}

/* The events get the lines that the rest leaves on a standard screen, whatever the real one is. */
static unsigned lines_for_events(struct arena *arena, const struct run_screen *s,
                                 const char *heading)
{
    struct builder whole, fitted;
    FILE *out = builder_open(&whole, arena);
    fputs(heading, out);
    print_body(out, arena, s);
    text_fit(builder_open(&fitted, arena), builder_close(&whole), SCREEN_COLUMNS);
    unsigned left = SCREEN_LINES - FRAME_LINES;
    for (const char *c = builder_close(&fitted); *c != '\0' && left > EVENT_LINES_MIN; c++)
        left -= *c == '\n';
    return left < EVENT_LINES_MAX ? left : EVENT_LINES_MAX;
}

void screen_print(FILE *out, struct arena *arena, const struct run_screen *s)
{
    const struct run_record *record = s->record;
    const struct check_list *list = &s->verdict->list;
    const uint64_t seed = record->result.seed;
    const char *extension = "";
    if (record->is_extended)
        extension = arena_format(arena, "Extended beyond %s to show the effects of a fault.\n",
                                 phrase_time(scenario_end(record->scenario)).text);
    const char *heading
        = arena_format(arena, "%s, hash %016" PRIx64 "\n%s",
                       heading_of(arena, record->scenario, record->result.ended_at, seed, seed),
                       run_record_hash(record), extension);
    fprintf(out, "%s\n", heading);
    events_print(out, record, s->endings, s->table, lines_for_events(arena, s, heading));
    fputc('\n', out);
    print_body(out, arena, s);
    fputc('\n', out);
    run_verdict_print_result(out, s->verdict, s->status);
    const char *next = check_list_next(list);
    if (next == NULL && list->marked[MARK_FAIL] + list->marked[MARK_WARN] == 0)
        next = next_more_seeds(arena, record->scenario);
    check_print_next(out, next);
}
