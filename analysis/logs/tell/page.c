/* Writes the story as a page or as Markdown. */
#include <ctype.h>
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/sheet.h"
#include "analysis/logs/tell/words.h"

#define ROWS_MAX 2000u

static void put_table(const struct sheet *p, const struct grid *g, const char *title, size_t rows)
{
    if (rows == 0)
        return;
    sheet_put(p, SHEET_SUBHEADING, "%s", title);
    sheet_put_table(p, g, title);
    if (rows > ROWS_MAX)
        sheet_put(p, SHEET_NOTE, "The table leaves out the last %s.",
                  phrase_counted(rows - ROWS_MAX, "row").text);
}

static void add_evidence(const struct sheet *p, const struct story *s, struct grid *g,
                         const struct evidence *evidence)
{
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX];
    const unsigned count = show_evidence(s, evidence, lines);
    for (const struct shown_line *l = lines; l < lines + count; l++) {
        const struct sentence says = said(s, "%s %s", l->time, l->says);
        const struct sentence source
            = said(s, "%s%s%s%s", l->place, l->repeats, l->quote != NULL ? ": " : "",
                   l->quote != NULL ? l->quote : "");
        if (p->markdown) {
            fprintf(out, "%s%s (%s)", l > lines ? "; " : "", says.text, source.text);
            continue;
        }
        fputs("<div>", out);
        xml_escape(out, says.text);
        fputs(" <code>", out);
        xml_escape(out, source.text);
        fputs("</code></div>", out);
    }
    const char *text = builder_close(&b);
    GRID_CELL(g, .text = p->markdown ? text : "", .markup = p->markdown ? NULL : text);
}

static struct sentence title_of(const struct story *s)
{
    const bool two = harms_have(&s->harms, HARM_TWO_WRITERS);
    const struct mistakes mistakes = narrate_mistakes(s);
    if (mistakes.count > 0 && harms_worst(&s->harms) > HARM_OUTAGE)
        return said(s, "The logs show errors about %s", mistake_kinds[mistakes.list->kind].about);
    if (!harms_have(&s->harms, HARM_OUTAGE))
        return two ? said(s, "Two leaders for %s", words_overlap(s).text)
                   : said(s, "The logs do not measure any time without a leader");
    struct sentence t = said(s, "%s without a leader", words_total(s).text);
    t.text[0] = (char) toupper((unsigned char) t.text[0]);
    if (two)
        say_on(&t, s, ", and %s with two", words_overlap(s).text);
    return t;
}

static void put_cure(const struct sheet *p, const struct story *s, const struct fit *fit)
{
    const bool same = fit_verdict(s, fit) == FIT_SAME;
    const char *otherwise
        = same ? "The search found no change of settings that clearly helps."
               : "Conclave recommends nothing, because it has no simulation of this incident.";
    if (!fit_matters(s) && fit_verdict(s, fit) != FIT_REFUSAL)
        return;
    sheet_put(p, SHEET_HEADING, "Fix");
    sheet_put(p, SHEET_PARAGRAPH, "%s", fit->cure != NULL ? fit->cure : otherwise);
    sheet_put(p, SHEET_NOTE, "%s%s%s", fit_describe(s, fit).text, same ? " " : "",
              same ? fit_describe_guesses(s, fit).text : "");
}

static void put_changes(const struct sheet *p, const struct story *s)
{
    struct grid g = {p->arena, "lllll", .heading_count = 1, .labelled = true};
    const size_t rows = (size_t) (s->ending - s->leaderships);
    GRID_ROW(&g, "from", said(s, "leader").text, "outage", "cause", "what the lines say");
    for (const struct leadership *c = s->leaderships;
         c < s->ending && c - s->leaderships < ROWS_MAX; c++) {
        const bool has_bounds
            = c->vacant_late && !c->is_seamless && c->outage.estimate != TIME_NONE;
        grid_add(&g, "%s%s", c->exact ? "" : "by ", words_time(s, c->at).text);
        grid_add(&g, "%s%s", s->members[c->member].name,
                 c->term != NO_TERM ? said(s, ", term %" PRId64, c->term).text : "");
        grid_add(&g, "%s%s", words_outage(s, c).text,
                 has_bounds ? phrase_format(" (%s)", words_bounds(&c->outage).text).text : "");
        grid_add(&g, "%s", narrate_cause(s, c).text);
        add_evidence(p, s, &g, &c->evidence);
    }
    put_table(p, &g, said(s, "Each leader").text, rows);
    if (rows > 0)
        sheet_put(p, SHEET_NOTE, "%s", said(s, WORDS_LEGEND).text);
}

static void put_periods(const struct sheet *p, const struct story *s)
{
    struct grid g = {p->arena, "lllll", .heading_count = 1, .labelled = true};
    size_t rows = 0;
    GRID_ROW(&g, "from", "state", "length", "reason", "what the lines say");
    for (const struct period *t = s->periods; t < s->periods + s->period_count; t++) {
        if (!period_is_remarkable(t) || rows++ >= ROWS_MAX)
            continue;
        const struct phrase length = t->state == PERIOD_NO_LEADER
                                         ? words_bounds(&t->outage)
                                         : words_length(t->to - t->from, ROUND_NEAREST);
        grid_add(&g, "%s", words_start(s, t).text);
        grid_add(&g, "%s", words_state(s, t->state).text);
        grid_add(&g, "%s%s", length.text, t->open ? ", to the end" : "");
        grid_add(&g, "%s", narrate_reason(s, t).text);
        add_evidence(p, s, &g, &t->evidence);
    }
    put_table(p, &g, "Other problems", rows);
    struct grid lines = {p->arena, "l", .heading_count = 1};
    GRID_ROW(&lines, "what the lines say");
    add_evidence(p, s, &lines, &s->other_lines);
    put_table(p, &lines, "Notable lines", s->other_lines.quote_count);
}

static const char style[]
    = "tbody th { white-space: nowrap; }\n"
      "td:empty::before { content: none; }\nmain > p { max-width: 48rem; }\n"
      "td code { overflow-wrap: anywhere; color: var(--quiet); }\n"
      ".lane svg { height: 1.8rem; }\n.scenario { margin: 0.8rem 0; font-weight: normal; }\n"
      ".lane .outage { stroke: var(--outage); }\n.lane .needless { stroke: var(--needless); }\n"
      ".lane rect { vector-effect: non-scaling-stroke; }\n"
      "@media (min-width: 62.01rem) { td[data-label=outage] { min-width: 9rem; }\n"
      "  td:nth-child(2) { min-width: 8rem; } }\n"
      "@media (min-width: 40.01rem) { .lane { grid-template-columns: 13rem minmax(0, 1fr); } }\n";

void page_write(FILE *out, const struct story *story, const struct fit *fit, bool markdown)
{
    const struct story brief = story_with_short_names(story), *s = &brief;
    const struct sheet p = {out, s->log->arena, .markdown = markdown};
    const struct sentence impact = narrate_impact(s), cause = narrate_answer(s, false);
    const struct notes notes = narrate_notes(s, false);
    sheet_begin(&p, words_scope(s).text, style);
    sheet_put(&p, SHEET_TITLE, "%s", title_of(s).text);
    sheet_put(&p, SHEET_SCOPE, "From the logs of %s", words_scope(s).text);
    sheet_put(&p, story_has_harm(s) ? SHEET_HARM : SHEET_PARAGRAPH, "%s", impact.text);
    if (!markdown && !s->clocks_differ)
        page_draw(out, s);
    sheet_put(&p, SHEET_HEADING, "Cause");
    sheet_put(&p, SHEET_PARAGRAPH, "%s", *cause.text ? cause.text : "The logs show no failover.");
    put_cure(&p, s, fit);
    sheet_put(&p, SHEET_HEADING, "Evidence");
    put_changes(&p, s);
    put_periods(&p, s);
    if (notes.count > 0)
        sheet_put(&p, SHEET_HEADING, "Limits of these logs");
    for (unsigned i = 0; i < notes.count; i++)
        sheet_put(&p, SHEET_PARAGRAPH, "%s", notes.list[i]);
    sheet_end(&p);
}
