/* The report's beginning: which variant to choose, and what the scenario is about. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/compare/verdict.h"
#include "analysis/report/lanes.h"
#include "analysis/report/report.h"
#include "analysis/runner/load_stored.h"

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

/* Writes the scenario's `about:`. Its first paragraph is always open. */
static bool write_about(struct report *r)
{
    struct loaded_run stored = {0};
    enum exit_status loaded = load_stored(r->path, r->groups.runs[0].id, &stored);
    const char *text = loaded == EXIT_WELL ? stored.scenario->about : "";
    text += strspn(text, "\n");
    if (*text != '\0')
        text = write_paragraph(r->out, text);
    if (*text != '\0') {
        fputs("<details><summary>More about this scenario</summary>\n", r->out);
        while (*text != '\0')
            text = write_paragraph(r->out, text);
        fputs("</details>\n", r->out);
    }
    load_stored_free(&stored);
    return loaded != EXIT_MACHINE
           || failure_set(r->failure, "%s: the first run could not be read", r->path);
}

#define TITLES_MAX 20u

static void write_titles(struct report *r)
{
    const struct distinct *titles = &r->groups.titles;
    for (uint32_t i = 0; i < titles->count && i < TITLES_MAX; i++) {
        fputs("<p class=\"scenario\">", r->out);
        xml_escape(r->out, titles->texts[i].text);
        fputs("</p>\n", r->out);
    }
    if (titles->count > TITLES_MAX)
        fprintf(r->out, "<p class=\"scenario\">and %" PRIu32 " others</p>\n",
                titles->count - TITLES_MAX);
}

static void write_size(struct report *r)
{
    const struct stored_overview *o = &r->overview;
    fprintf(r->out, "<p class=\"note\">%s, %s in all: %s, ",
            phrase_counted(r->groups.run_count, "simulated run").text,
            phrase_seconds(o->simulated).text, phrase_counted(r->groups.count, "variant").text);
    if (o->seeds == 1)
        fprintf(r->out, "seed %" PRId64, o->first_seed);
    else
        fprintf(r->out, "%" PRId64 " seeds (%" PRId64 " to %" PRId64 ")", o->seeds, o->first_seed,
                o->last_seed);
    fputs(".</p>\n", r->out);
}

#define HEADLINE_MAX 90u /* bytes */

static void write_each(FILE *out, struct sentences sentences, const char *before, const char *after)
{
    for (unsigned i = 0; i < sentences.count; i++) {
        fputs(before, out);
        report_prose(out, sentences.all[i], strlen(sentences.all[i]));
        fputs(after, out);
    }
}

static bool write_curves(struct report *r, const struct verdict *v)
{
    fputs("<div class=\"curves\">\n", r->out);
    if (!report_curve_picture(r))
        return false;
    fputs("<div>\n", r->out);
    write_each(r->out, v->flaws, "<p class=\"harm\">", "</p>\n");
    fputs("<ul>\n", r->out);
    write_each(r->out, v->details, "<li>", "</li>\n");
    fputs("</ul>\n</div>\n</div>\n", r->out);
    return true;
}

/* The headline, the choice in figures, and then the verdict's reasons and limits. */
static bool write_verdict(struct report *r, const struct verdict *v)
{
    const char *headline = v->headline, *rest = v->rest;
    const bool chooses = v->ruling == VERDICT_CHOOSE;
    if (strlen(headline) > HEADLINE_MAX && v->curves.count == 0
        && (chooses || (v->ruling == VERDICT_OPEN && r->groups.count > 1))) {
        headline = chooses ? "Choose these settings" : "No variant is the clear choice";
        rest = v->text;
    }
    fputs("<header>\n<h1>", r->out);
    report_prose(r->out, headline, strlen(headline));
    if (v->untested != NULL)
        fputs(". But the runs did not test everything.</h1>\n", r->out);
    else
        fputs(v->doubts.count > 0 ? ". But the comparison may be unfair.</h1>\n" : ".</h1>\n",
              r->out);
    if (v->untested != NULL) { /* `rest` begins with it, but other parts stand before `rest` */
        fputs("<p class=\"doubt\">", r->out);
        report_prose(r->out, v->untested, strlen(v->untested));
        fputs("</p>\n", r->out);
        rest += strnlen(rest, strlen(v->untested));
        rest += strspn(rest, " ");
    }
    write_each(r->out, v->doubts, "<p class=\"doubt\">", "</p>\n");
    if (v->curves.count > 0)
        return write_curves(r, v);
    if (r->groups.count == 1 && v->ruling == VERDICT_OPEN)
        return true; /* the summary has the rest */
    if (chooses && !report_choice(r, v->choice))
        return false;
    while (*rest != '\0')
        rest = write_paragraph(r->out, rest);
    return true;
}

/* Of too many variants, keeps the best ones, the first one and the one with the worst run. */
static bool choose_variants(struct report *r)
{
    if (r->groups.count <= REPORT_VARIANTS_MAX)
        return true;
    bool *chosen = arena_array(&r->arena, r->groups.count, sizeof *chosen);
    if (chosen == NULL
        || !verdict_best(r->database, &r->groups, REPORT_VARIANTS_MAX - 2, chosen, r->failure))
        return false;
    chosen[report_worst_variant(r)] = true;
    r->shown = chosen;
    r->measured.count = 0;
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (chosen[i])
            r->measured.rows[r->measured.count++] = r->measured.rows[i];
    return true;
}

bool report_answer(struct report *r)
{
    struct verdict verdict;
    if (!verdict_read(r->database, &r->groups, NULL, NULL, &r->arena, &verdict, r->failure))
        return false;
    r->harms = verdict.harms;
    r->problems = verdict.problems;
    r->curves = verdict.curves;
    if (!overview_read(r->database, &r->groups, &verdict, &r->arena, &r->measured, r->failure)
        || !choose_variants(r) || !write_verdict(r, &verdict))
        return false;
    report_summaries(r);
    const char *text = r->groups.groups[0].texts[GROUP_SCENARIO_TEXT];
    bool several = false;
    for (uint32_t i = 0; i < r->groups.count; i++)
        several = several || r->groups.groups[i].texts[GROUP_SCENARIO_TEXT] != text;
    write_titles(r);
    bool good = several || write_about(r);
    write_size(r);
    fputs("</header>\n", r->out);
    return good;
}
