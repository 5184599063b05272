#include "analysis/compare/command.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/compare/curve_table.h"
#include "analysis/compare/gaps.h"
#include "analysis/compare/latex.h"
#include "analysis/compare/metric_answer.h"
#include "analysis/compare/overview.h"
#include "analysis/compare/verdict.h"

/* People first see the figures that grow with the trouble: the mean outage falls in a storm. JSON
 * and CSV keep their order, because scripts may count on it. */
static const char *const usual_for_people[] = {"availability",
                                               "failover_time.mean",
                                               "leader_moves",
                                               "storms",
                                               "split_brain",
                                               "effective_split_brain_time",
                                               "safety_violations",
                                               "needless_elections",
                                               "downtime.mean",
                                               "reelection_time.mean",
                                               "messages_per_reelection",
                                               "split_votes",
                                               "split_brain_time",
                                               "messages_per_second",
                                               "lost_time",
                                               NULL};
static const char *const usual[] = {"downtime.mean",
                                    "election_time.mean",
                                    "availability",
                                    "elections_per_hour",
                                    "split_votes",
                                    "needless_elections",
                                    "split_brain_time",
                                    "safety_violations",
                                    "effective_split_brain_time",
                                    "lost_time",
                                    "reelection_time.mean",
                                    "messages_per_reelection",
                                    "leader_moves",
                                    NULL};

/* The nearest figures of runs from before 0.6.0. */
static const struct {
    const char *now, *before;
} substitutes[]
    = {{"leader_moves", "elections_per_hour"}, {"reelection_time.mean", "election_time.mean"}};

#define ANSWERS_MAX 3u /* metrics that get a sentence */

/* Without --all, the answer for up to SHORT_VARIANTS variants has at most SHORT_LINES lines. */
#define SHORT_VARIANTS 12u
#define SHORT_LINES 80u
#define MORE_WITH_ALL "\nAdd --all for more: a table for each metric, with its worst seed.\n"

struct comparison {
    const struct compare_request *request;
    struct database *database;
    struct run_groups groups;
    struct json *json; /* NULL: print text */
    struct arena arena;
    const struct harms *harms; /* of each group; NULL if no person reads the answer */
    bool mixes_elections;      /* see overview_mixes_elections() */
};

static bool read_table(struct comparison *c, const char *name, struct table *t,
                       struct failure *failure)
{
    const struct metric_info *metric = &metric_infos[metric_find(name, strlen(name))];
    const bool read = table_read(c->database, metric, &c->groups, t, failure);
    const bool of_writes = strncmp(name, "write_outage.", 13) == 0;
    for (size_t i = 0; read && of_writes && c->harms != NULL && i < t->count; i++) {
        /* Earlier versions did not store that a write outage was open. It begins a little before
         * or after the outage of the leader. */
        const double remaining = overview_remaining(&c->harms[i]);
        if (!t->rows[i].worst.open && remaining > c->harms[i].of[HARM_OUTAGE].longest
            && 2 * t->rows[i].worst.value > remaining)
            table_leave_open(&t->rows[i]);
    }
    return read;
}

static bool read_usual(struct comparison *c, const char *name, struct table *t,
                       struct failure *failure)
{
    if (!read_table(c, database_usual_metric(c->database, name), t, failure))
        return false;
    for (size_t i = 0; i < sizeof substitutes / sizeof *substitutes; i++)
        if (strcmp(substitutes[i].now, name) == 0 && !table_is_stored(t)) {
            table_free(t);
            return read_table(c, substitutes[i].before, t, failure);
        }
    return true;
}

/* Reads the table of a metric that the user has named, or else of a usual one. */
static bool read_shown(struct comparison *c, const char *name, struct table *t,
                       struct failure *failure)
{
    if (c->request->metrics.count > 0)
        return read_table(c, name, t, failure);
    return c->harms != NULL ? read_usual(c, name, t, failure)
                            : read_table(c, database_usual_metric(c->database, name), t, failure);
}

static enum exit_status print_one(struct comparison *c, const char *name, bool first)
{
    struct failure failure = {0};
    struct table t = {0};
    const char *baseline = c->request->baseline;
    enum exit_status status = EXIT_WELL;
    if (!read_shown(c, name, &t, &failure))
        status = cli_fail_with(&failure);
    else if (!table_is_stored(&t) && c->request->metrics.count == 0)
        status = EXIT_WELL; /* an empty table that nobody asked for */
    else if (c->json != NULL)
        table_print_json(c->json, &t, table_find(&t, baseline));
    else if (!table_print(&t, table_find(&t, baseline), c->request->form, first))
        status = cli_fail(EXIT_MACHINE, "out of memory");
    else if (c->mixes_elections && metric_mixes_elections(t.metric))
        text_printf(
            "%sThis mixes failovers with takeovers or transfers; see the elections by cause.\n",
            c->request->form == TABLE_AS_MARKDOWN ? "\n" : "  ");
    table_free(&t);
    return status;
}

/* --prefer asks for a choice, and --metric alone for figures. */
static bool asks_for_figures(const struct compare_request *r)
{
    return r->metrics.count > 0 && r->prefer == NULL;
}

/* The warnings follow the first sentence at once. */
static bool answer_metrics(struct comparison *c, struct verdict *v, struct failure *failure)
{
    const struct text_list *wanted = &c->request->metrics;
    const char *text = v->untested == NULL ? "" : v->untested;
    bool read = true;
    for (unsigned i = 0; read && i < wanted->count && i < ANSWERS_MAX; i++) {
        struct table t = {0};
        read = read_table(c, wanted->texts[i], &t, failure);
        if (read)
            text = builder_format(&c->arena, "%s%s%s%s", text, *text == '\0' ? "" : " ",
                                  metric_answer(&c->arena, &t, &c->groups, &v->curves),
                                  i == 0 ? v->warnings : "");
        table_free(&t);
    }
    v->text = v->opening = text;
    v->details.count = v->flaws.count = 0;
    return read && arena_check(&c->arena, failure);
}

static bool read_answer(struct comparison *c, struct verdict *v, struct failure *failure)
{
    const struct compare_request *r = c->request;
    if (!verdict_read(c->database, &c->groups, r->prefer, r->baseline, &c->arena, v, failure))
        return false;
    c->harms = v->harms;
    return !asks_for_figures(r) || answer_metrics(c, v, failure);
}

static enum grid_form form_of(const struct comparison *c)
{
    return c->request->form == TABLE_AS_MARKDOWN ? GRID_AS_MARKDOWN : GRID_AS_TEXT;
}

static FILE *stream_of(const struct comparison *c)
{
    return c->request->form == TABLE_AS_MARKDOWN ? stdout : text_out();
}

/* The differences to a baseline are columns of the metrics' tables, so it asks for these. */
static bool is_short(const struct comparison *c)
{
    const struct compare_request *r = c->request;
    const bool asks_for_tables = r->all || r->metrics.count > 0 || r->baseline != NULL;
    return r->form == TABLE_AS_TEXT && !r->json && !asks_for_tables;
}

static bool print_curves(struct comparison *c, const struct verdict *verdict, const char *metric,
                         struct failure *failure)
{
    struct table table = {0};
    if (verdict->curves.count == 0)
        return true;
    const bool read = read_table(c, metric, &table, failure);
    if (read)
        curve_table_write(stream_of(c), &c->arena, form_of(c), verdict, &table);
    table_free(&table);
    return read;
}

static size_t lines_of(struct arena *arena, const char *text)
{
    struct builder b;
    size_t count = 0;
    text_fit(builder_open(&b, arena), text, NOTED_COLUMNS);
    for (const char *at = builder_close(&b); *at != '\0'; at++)
        count += *at == '\n';
    return count;
}

enum part { PART_FIRST, PART_CURVES, PART_ELECTIONS, PART_DOWNTIME, PART_COUNT };

static void write_part(FILE *out, const struct comparison *c, const struct verdict *verdict,
                       const struct overview *o, enum part part)
{
    const bool fits_pipe = is_short(c) && text_columns() == INT_MAX;
    const int width = fits_pipe ? NOTED_COLUMNS : text_columns();
    if (part == PART_CURVES) {
        curve_details_write(out, o->arena, form_of(c), verdict);
    } else if (part != PART_ELECTIONS || c->mixes_elections || !is_short(c)) {
        const struct noted_grid table = part == PART_FIRST ? overview_first(o, form_of(c))
                                        : part == PART_DOWNTIME
                                            ? overview_downtime(o, form_of(c))
                                            : overview_elections(o, form_of(c), !is_short(c));
        noted_grid_write(out, &table, width);
    }
}

/* Long names make the tables longer. A short answer leaves out the parts that then do not fit. */
static void print_overview(struct comparison *c, const struct verdict *verdict,
                           const struct overview *o)
{
    const bool is_limited = is_short(c) && o->count <= SHORT_VARIANTS;
    size_t lines = lines_of(&c->arena, verdict->opening) + 1 + lines_of(&c->arena, MORE_WITH_ALL);
    for (enum part part = 0; part < PART_COUNT; part++) {
        struct builder b;
        write_part(builder_open(&b, &c->arena), c, verdict, o, part);
        const char *text = builder_close(&b);
        const size_t more = lines_of(&c->arena, text);
        if (is_limited && part != PART_FIRST && lines + more > SHORT_LINES)
            continue;
        fputs(text, stream_of(c));
        lines += more;
    }
    if (is_short(c))
        fputs(MORE_WITH_ALL, text_out());
}

static bool names_mixed_metric(const struct compare_request *r)
{
    for (unsigned i = 0; i < r->metrics.count; i++) {
        const char *name = r->metrics.texts[i];
        if (metric_mixes_elections(&metric_infos[metric_find(name, strlen(name))]))
            return true;
    }
    return false;
}

/* What stands between the answer and the tables of the metrics. */
static bool print_middle(struct comparison *c, const struct verdict *verdict,
                         struct failure *failure)
{
    const struct compare_request *r = c->request;
    const char *curve_metric = asks_for_figures(r) ? r->metrics.texts[0] : r->prefer;
    const bool has_overview = r->metrics.count == 0 || r->all;
    struct overview o = {0};
    if ((has_overview || names_mixed_metric(r))
        && !overview_read(c->database, &c->groups, verdict, &c->arena, &o, failure))
        return false;
    c->mixes_elections = overview_mixes_elections(&o);
    if (has_overview)
        print_overview(c, verdict, &o);
    if (!is_short(c)
        && !print_curves(c, verdict, curve_metric != NULL ? curve_metric : "availability", failure))
        return false;
    if (!has_overview)
        write_part(stream_of(c), c, verdict, &o, PART_CURVES);
    if (!has_overview && c->mixes_elections)
        write_part(stream_of(c), c, verdict, &o, PART_ELECTIONS);
    return arena_check(&c->arena, failure);
}

/* A paper has room for few figures. */
static enum exit_status print_latex(struct comparison *c)
{
    static const char *const few[] = {"lost_time", "availability", "downtime.mean", "leader_moves"};
    const struct compare_request *r = c->request;
    struct failure failure = {0};
    struct verdict verdict;
    if (!read_answer(c, &verdict, &failure))
        return cli_fail_with(&failure);
    const unsigned count = r->metrics.count > 0 ? r->metrics.count : sizeof few / sizeof *few;
    struct table *tables = arena_array(&c->arena, count, sizeof *tables);
    bool good = arena_check(&c->arena, &failure);
    for (unsigned i = 0; good && i < count; i++)
        good = read_shown(c, r->metrics.count > 0 ? r->metrics.texts[i] : few[i], &tables[i],
                          &failure);
    if (good)
        latex_print(stdout, &c->arena, &verdict, tables, count, r->baseline);
    for (unsigned i = 0; tables != NULL && i < count; i++)
        table_free(&tables[i]);
    return good && arena_check(&c->arena, &failure) ? EXIT_WELL : cli_fail_with(&failure);
}

/* Figures for scripts have no sentence above them. */
static enum exit_status warn_of_gaps(struct comparison *c)
{
    struct failure failure = {0};
    const char *words;
    if (!gaps_read(c->database, &c->groups, &c->arena, &words, &failure))
        return cli_fail_with(&failure);
    if (*words != '\0')
        (void) cli_say("%s", words);
    return EXIT_WELL;
}

/* The answer in one sentence, above the tables that people read. */
static enum exit_status print_verdict(struct comparison *c)
{
    struct failure failure = {0};
    if (c->json != NULL || c->request->form == TABLE_AS_CSV)
        return warn_of_gaps(c);
    struct verdict verdict;
    if (!read_answer(c, &verdict, &failure))
        return cli_fail_with(&failure);
    if (c->request->form == TABLE_AS_MARKDOWN) {
        fputs("**", stdout);
        markdown_escape(stdout, verdict.opening);
        fputs("**\n", stdout);
    } else {
        text_print(verdict.opening, 0, is_short(c) ? NOTED_COLUMNS : 100);
    }
    return print_middle(c, &verdict, &failure) ? EXIT_WELL : cli_fail_with(&failure);
}

static enum exit_status print_all(struct comparison *c)
{
    const struct text_list *wanted = &c->request->metrics;
    enum exit_status status = print_verdict(c);
    if (is_short(c))
        return status;
    const char *const *names = c->harms != NULL ? usual_for_people : usual;
    unsigned count = wanted->count;
    while (wanted->count == 0 && names[count] != NULL)
        count++;
    if (c->json != NULL)
        json_begin(c->json, NULL, '[');
    for (unsigned i = 0; i < count && status == EXIT_WELL; i++)
        status = print_one(c, wanted->count > 0 ? wanted->texts[i] : names[i], i == 0);
    if (c->json != NULL)
        json_end(c->json, ']');
    return status;
}

static bool has_group(const struct run_groups *groups, const char *name)
{
    for (uint32_t i = 0; i < groups->count; i++)
        if (strcmp(groups->groups[i].name, name) == 0)
            return true;
    return false;
}

/* Checks all names before the first table, so that a wrong name prints no half answer. */
static bool names_are_known(const struct comparison *c, struct failure *failure)
{
    const struct text_list *wanted = &c->request->metrics;
    const char *baseline = c->request->baseline;
    uint32_t metric;
    for (unsigned i = 0; i < wanted->count; i++)
        if (!metric_named(wanted->texts[i], strlen(wanted->texts[i]), &metric, failure))
            return false;
    return baseline == NULL || has_group(&c->groups, baseline)
           || groups_fail_unknown(&c->groups, baseline, failure);
}

static enum exit_status compare_groups(struct comparison *c)
{
    struct failure failure = {0};
    if (c->groups.count == 0)
        return cli_fail(EXIT_FAILED, "%s: the database has no runs", c->request->db);
    if (!names_are_known(c, &failure))
        return cli_fail_with(&failure);
    cli_say_left_out(c->groups.twice);
    if (c->groups.proofs > 0)
        (void) cli_say("left out %s that `tune` ran without faults; --variant shows them",
                       phrase_counted(c->groups.proofs, "variant").text);
    return c->json == NULL && c->request->form == TABLE_AS_LATEX ? print_latex(c) : print_all(c);
}

enum exit_status compare_variants(const struct compare_request *request)
{
    struct failure failure = {0};
    struct json json = {.out = stdout};
    struct comparison c = {.request = request, .json = request->json ? &json : NULL};
    c.database = database_open(request->db, &failure);
    bool good = c.database != NULL
                && groups_read(c.database, request->variants.texts, &c.groups, &failure);
    enum exit_status status = good ? compare_groups(&c) : cli_fail_with(&failure);
    arena_free(&c.arena);
    groups_free(&c.groups);
    database_close(c.database);
    return status;
}
