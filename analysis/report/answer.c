/* The report's beginning: the title, and the answer, default plot and table of the terminal. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/report/report.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/scenario_text/model.h"

/* Writes a paragraph, and returns the text after the paragraph. Indented lines, such as tables and
 * commands, keep their form. */
static const char *write_paragraph(FILE *out, const char *text)
{
    bool kept = *text == ' ';
    fputs(kept ? "<pre tabindex=\"0\">" : "<p>", out);
    while (*text != '\0' && *text != '\n') {
        size_t length = strcspn(text, "\n");
        report_prose(out, text, length);
        fputc('\n', out);
        text += length + (text[length] == '\n');
    }
    fputs(kept ? "</pre>\n" : "</p>\n", out);
    return text + strspn(text, "\n");
}

/* Writes the scenario's `about:`, and the model as `check` prints it. */
static bool write_about(struct report *r)
{
    const struct grouped_run *first = r->groups.runs;
    if (report_missing_algorithm(r, first->id) != NULL
        || contenders_doubt(&r->source->contenders, first->group) != NULL)
        return true;
    struct loaded_run stored = {0};
    enum exit_status loaded = load_stored(r->path, first->id, &stored);
    const char *text = loaded == EXIT_WELL ? stored.scenario->about : "";
    text += strspn(text, "\n");
    while (*text != '\0')
        text = write_paragraph(r->out, text);
    if (loaded == EXIT_WELL) {
        struct sample_files samples = {};
        sample_files_add(&r->arena, &samples, stored.scenario);
        fprintf(r->out, "<pre tabindex=\"0\">%s</pre>\n",
                report_text(r, model_text(&r->arena, stored.scenario, &samples)));
    }
    load_stored_free(&stored);
    return loaded != EXIT_MACHINE
           || failure_set(r->failure, "%s: the first run could not be read", r->path);
}

#define TITLES_MAX 3u

static void write_title(struct report *r)
{
    const struct distinct *titles = &r->groups.titles;
    fputs("<header>\n<h1>", r->out);
    for (uint32_t i = 0; i < titles->count && i < TITLES_MAX; i++)
        fprintf(r->out, "%s%s", i > 0 ? "; " : "", report_text(r, titles->texts[i].text));
    if (titles->count > TITLES_MAX)
        fprintf(r->out, "; and %" PRIu32 " more", titles->count - TITLES_MAX);
    fputs("</h1>\n", r->out);
}

static void write_size(struct report *r)
{
    const struct stored_overview *o = &r->overview;
    fprintf(r->out, "<p class=\"note\">%s, %s in total: %s, ",
            phrase_counted(r->groups.run_count, "simulated run").text,
            phrase_seconds(o->simulated).text, phrase_counted(r->groups.count, "variant").text);
    if (o->seeds == 1)
        fprintf(r->out, "seed %" PRId64, o->first_seed);
    else
        fprintf(r->out, "%" PRId64 " seeds (%" PRId64 " to %" PRId64 ")", o->seeds, o->first_seed,
                o->last_seed);
    fputs(".</p>\n", r->out);
}

static void write_headlines(struct report *r, const struct headlines *h)
{
    fputs("<dl class=\"lead\">\n", r->out);
    for (const struct headline *line = h->all; line < h->all + h->count; line++) {
        fprintf(r->out, "<dt%s>%s</dt>", line->is_failure ? " class=\"problem\"" : "",
                report_text(r, line->label));
        for (unsigned i = 0; i < line->count; i++)
            fprintf(r->out, "<dd>%s</dd>", report_text(r, line->entries[i]));
        fputc('\n', r->out);
    }
    fputs("</dl>\n", r->out);
}

/* The whole answer of `tune` has many paragraphs, so it follows the table. */
static void write_lead(struct report *r, const struct overview *o)
{
    const struct answer *a = o->answer;
    if (a->is_advice) {
        report_element(r->out, "<p class=\"lead\">", a->advice_headline, ".</p>\n");
        return;
    }
    report_element(r->out, "<p class=\"lead\">", a->sentence, "</p>\n");
    for (unsigned i = 0; i < a->detail_count; i++)
        report_element(r->out, "<p>", a->details[i], "</p>\n");
    if (a->headlines.count > 0)
        write_headlines(r, &a->headlines);
}

static bool has_false_failovers(const struct report *r)
{
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (r->answer->facts[i].shows_rate || r->sums[i].false_failovers.runs > 0)
            return true;
    return r->answer->has_rates;
}

static bool has_split_brain(const struct report *r)
{
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (problems_have(&r->problems[i], PROBLEM_SPLIT_BRAIN))
            return true;
    return false;
}

static void write_term(struct report *r, const char *definition)
{
    char words[WORDING_TEXT_MAX];
    report_element(r->out, "<p class=\"note term\">",
                   wording_text(words, &r->groups.wording, definition), "</p>\n");
}

/* A report has readers who have seen neither the command nor the manual. */
static void write_terms(struct report *r)
{
    if (has_false_failovers(r))
        write_term(r, "A false failover replaces a leader that is healthy, or only stalled.");
    if (has_split_brain(r))
        write_term(r, "Split brain means that two leaders can both write.");
}

/* The plot stands between the answer and the notes, so the gravest ones are announced above it. */
static void write_doubt(struct report *r, bool has_table)
{
    const struct answer *a = r->answer;
    const char *doubt = NULL;
    if (!has_table)
        doubt = a->untested;
    else if (a->untested != NULL)
        doubt = "The runs did not test everything; see the table and its notes.";
    else if (a->caveats[CAVEAT_UNFAIR] != NULL)
        doubt = "The comparison may be unfair; see the notes below the table.";
    if (doubt != NULL)
        report_element(r->out, "<p class=\"doubt\">", doubt, "</p>\n");
}

/* The advice of `tune` has settings that its headline and the table lack. */
static void write_advice(struct report *r, const struct answer *a)
{
    report_section(r, "Settings to change", true);
    for (const char *rest = a->sentence; *rest != '\0';)
        rest = write_paragraph(r->out, rest);
    fputs("</details>\n", r->out);
}

#define ROWS_PER_ALGORITHM 3u /* at least, as far as the report has room */

/* All variants, the best first. Those that pass their checks are better than all others. */
static const uint32_t *variants_by_merit(struct report *r, const struct answer *a)
{
    const uint32_t count = r->groups.count;
    uint32_t *by_rank = arena_array(&r->arena, count, sizeof *by_rank);
    uint32_t *sorted = arena_array(&r->arena, count, sizeof *sorted), *next = sorted;
    for (uint32_t i = 0; i < count; i++)
        by_rank[a->facts[i].rank] = i;
    for (enum check_result result = CHECK_PASSED; result <= CHECK_FAILED; result++)
        for (uint32_t i = 0; i < count; i++)
            if (a->checks.results[by_rank[i]] == result)
                *next++ = by_rank[i];
    sim_assert(next == sorted + count);
    return sorted;
}

static uint32_t count_same_algorithm(const struct run_groups *g, const uint32_t *some,
                                     uint32_t count, uint32_t variant)
{
    uint32_t same = 0;
    for (uint32_t i = 0; i < count; i++)
        same += g->groups[some[i]].texts[GROUP_ALGORITHM]
                == g->groups[variant].texts[GROUP_ALGORITHM];
    return same;
}

/* Of too many variants, keeps the first one, the one with the worst run, the best ones of each
 * algorithm, and then the best of the rest. */
static void choose_variants(struct report *r, const struct answer *a)
{
    const uint32_t count = r->groups.count;
    if (count <= REPORT_VARIANTS_MAX)
        return;
    const uint32_t *sorted = variants_by_merit(r, a);
    bool *chosen = arena_array(&r->arena, count, sizeof *chosen);
    uint32_t best[REPORT_VARIANTS_MAX - 2] = {}, taken = 0;
    for (uint32_t round = 1; round <= ROWS_PER_ALGORITHM + 1; round++)
        for (uint32_t i = 0; i < count && taken < sizeof best / sizeof *best; i++) {
            const uint32_t variant = sorted[i];
            const bool has_turn = round > ROWS_PER_ALGORITHM
                                  || count_same_algorithm(&r->groups, best, taken, variant) < round;
            if (has_turn && !chosen[variant]) {
                chosen[variant] = true;
                best[taken++] = variant;
            }
        }
    chosen[0] = chosen[report_worst_variant(r)] = true;
    r->shown = chosen;
    r->causes.count = 0;
    for (uint32_t i = 0; i < count; i++)
        if (chosen[i])
            r->causes.rows[r->causes.count++] = r->causes.rows[i];
}

static void write_summary_row(FILE *out, const struct problem_row *row)
{
    const size_t length = strcspn(row->text, "\n");
    fprintf(out, "<tr data-topic=\"%s\"%s><th scope=\"row\">%s%s</th><td>",
            problem_keys[row->topic], row->runs > 0 ? " class=\"problem\"" : "",
            row->runs > 0 ? "<span role=\"img\" aria-label=\"problem\">!</span>" : "", row->label);
    xml_escape_part(out, row->text, length);
    for (const char *line = row->text + length; *line == '\n'; line += strcspn(line, "\n")) {
        line++;
        fputs("<small>", out);
        xml_escape_part(out, line, strcspn(line, "\n"));
        fputs("</small>", out);
    }
    if (row->missing_expectation != NULL)
        report_element(out, "<small>", problem_hint(row).text, "</small>");
    fputs("</td></tr>\n", out);
}

/* The summary that `run` and `sweep` print. */
static void write_summary(struct report *r, uint32_t group)
{
    const struct problem_table table
        = problem_table_of(&r->arena, &r->groups.wording, &r->problems[group], &r->sums[group]);
    fputs("<table class=\"summary\">\n<caption>", r->out);
    if (r->groups.count == 1)
        fprintf(r->out, "Summary of %s", phrase_counted(table.runs, "run").text);
    else
        xml_escape(r->out, report_name(r->groups.groups[group].short_name));
    fputs("</caption>\n", r->out);
    for (unsigned i = 0; i < table.count; i++)
        write_summary_row(r->out, &table.rows[i]);
    fputs("</table>\n", r->out);
}

bool report_summaries(struct report *r)
{
    if (r->groups.count == 1) /* the page begins with it */
        return true;
    fputs("<h3>Summary of each variant, with the worst seeds</h3>\n<div class=\"summaries\">\n",
          r->out);
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (r->shown == NULL || r->shown[i])
            write_summary(r, i);
    fputs("</div>\n", r->out);
    return true;
}

#define TABLE_ROWS_MAX 100u /* a longer list has only the chosen variants, also in its plot */

static bool is_long_list(const struct overview *o)
{
    return o->grid.cells == NULL && o->row_count > TABLE_ROWS_MAX;
}

/* The key of the signs follows all tables. page.css moves it up to the first one, if only that one
 * has signs. */
static bool key_is_of_first_table(const struct overview *o)
{
    for (size_t i = 0; i < o->further_count; i++)
        if (o->further[i].has_signs)
            return false;
    return o->grid.cells != NULL && o->further_count > 0;
}

static void write_table(struct report *r, const struct overview *whole)
{
    struct overview o = *whole;
    struct answer shown = *o.answer;
    o.answer = &shown;
    shown.is_minor[CAVEAT_MISSED] = false; /* write_doubt() refers to it */
    bool can_shrink = overview_has_series_columns(&o);
    while (can_shrink && shown.grid.value_count > TABLE_ROWS_MAX)
        can_shrink = answer_fix_factor(&shown, &r->groups, &r->arena);
    if (is_long_list(whole)) {
        o.row_count = 0;
        for (uint32_t i = 0; i < r->groups.count; i++)
            if (r->shown[o.rows[i]])
                o.rows[o.row_count++] = o.rows[i];
    }
    if (r->playground != NULL && o.grid.cells == NULL) {
        o.players = (const char **) arena_array(&r->arena, r->groups.count, sizeof *o.players);
        for (uint32_t i = 0; i < o.row_count; i++)
            o.players[o.rows[i]] = report_play_button(r, o.rows[i]);
    }
    fputs(key_is_of_first_table(&o) ? "<div class=\"key-of-first\">\n" : "<div>\n", r->out);
    const struct overview_notes notes = overview_write_html(r->out, &o);
    fputs("</div>\n", r->out);
    for (unsigned i = 0; i < notes.count; i++)
        report_element(r->out, i == 0 ? "<ul class=\"note\">\n<li>" : "<li>", notes.lines[i],
                       i + 1 == notes.count ? "</li>\n</ul>\n" : "</li>\n");
}

/* A grid has no row for a variant. So the choice gets a button below it, or else the variant with
 * the worst problem. The others have theirs in their details. */
static void write_player_of_grid(struct report *r)
{
    const uint32_t choice = r->answer->outcome.choice;
    const uint32_t variant = choice != GROUP_NONE ? choice : report_worst_variant(r);
    const char *button = report_play_button(r, variant);
    if (button != NULL)
        fprintf(r->out, "<p>The worst run of <b>%s</b>: %s</p>\n", report_variant(r, variant),
                button);
}

bool report_judge(struct report *r)
{
    struct answer *a = arena_array(&r->arena, 1, sizeof *a);
    if (!answer_judge(r->database, &r->groups, &r->source->contenders,
                      &(struct answer_question){.view = r->view}, &r->arena, a, r->failure))
        return false;
    r->problems = a->problems;
    r->sums = a->sums;
    r->checks = &a->checks;
    r->answer = a;
    r->source->runs.answer = a;
    if (!election_causes_read(r->database, &a->ends.complete, &r->arena, &r->causes, r->failure))
        return false;
    choose_variants(r, a);
    return true;
}

bool report_answer(struct report *r)
{
    const struct answer *a = r->answer;
    struct overview o;
    if (!overview_read(r->database, &r->groups, a, (struct text_list){0}, NULL, &r->arena, &o,
                       r->failure))
        return false;
    write_title(r);
    write_lead(r, &o);
    write_terms(r);
    const bool has_table = r->groups.count > 1 || a->checks.has_objectives;
    write_doubt(r, has_table);
    if (!report_default_plot(r, is_long_list(&o) ? r->shown_source : r->source))
        return false;
    if (has_table)
        write_table(r, &o);
    if (o.grid.cells != NULL)
        write_player_of_grid(r);
    if (r->groups.count == 1)
        write_summary(r, 0);
    if (!has_table)
        report_play(r, 0);
    fputs("</header>\n", r->out);
    if (a->is_advice)
        write_advice(r, a);
    return true;
}

bool report_about(struct report *r)
{
    const char *text = r->groups.groups[0].texts[GROUP_SCENARIO_TEXT];
    bool several = false;
    for (uint32_t i = 0; i < r->groups.count; i++)
        several = several || r->groups.groups[i].texts[GROUP_SCENARIO_TEXT] != text;
    fputs("<h3>About this scenario</h3>\n", r->out);
    bool good = several || write_about(r);
    write_size(r);
    return good;
}
