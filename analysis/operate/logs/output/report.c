/* Writes the timeline as an HTML report or as Markdown. */
#include <ctype.h>
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/operate/logs/output/words.h"
#include "analysis/report/sheet.h"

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

static void add_evidence(const struct sheet *p, const struct log_timeline *t, struct grid *g,
                         const struct evidence *evidence)
{
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX];
    const unsigned count = show_evidence(t, evidence, AUDIENCE_FILE, lines);
    for (const struct shown_line *l = lines; l < lines + count; l++) {
        const struct sentence says = said(t, "%s %s", l->time, l->says);
        const struct sentence source
            = said(t, "%s%s%s%s", l->place, l->repeats, l->quote != NULL ? ": " : "",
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

static struct sentence title_of(const struct log_timeline *t)
{
    const bool two = problems_have(&t->problems, PROBLEM_SPLIT_BRAIN);
    const struct misconfigurations misconfigurations = describe_misconfigurations(t);
    if (misconfigurations.count > 0 && problems_worst(&t->problems) > PROBLEM_OUTAGE)
        return said(t, "The logs show errors about %s",
                    misconfiguration_kinds[misconfigurations.list->kind].about);
    if (!problems_have(&t->problems, PROBLEM_OUTAGE))
        return two ? said(t, "Split brain for %s", words_overlap(t).text)
                   : said(t, "The logs do not measure any time without a leader");
    struct sentence s = said(t, "%s without a leader", words_total(t).text);
    s.text[0] = (char) toupper((unsigned char) s.text[0]);
    if (two)
        say_on(&s, t, ", and %s of split brain", words_overlap(t).text);
    return s;
}

static void put_fix(const struct sheet *p, const struct log_timeline *t, const struct fit *fit)
{
    const bool same = fit_verdict(t, fit) == FIT_SAME;
    const char *otherwise
        = same ? "The search found no change of settings that clearly helps."
               : "Conclave recommends nothing, because it has no simulation of this incident.";
    if (!fit_matters(t) && fit_verdict(t, fit) != FIT_REFUSAL)
        return;
    sheet_put(p, SHEET_HEADING, "Fix");
    sheet_put(p, SHEET_PARAGRAPH, "%s", fit->fix != NULL ? fit->fix : otherwise);
    sheet_put(p, SHEET_NOTE, "%s%s%s", fit_describe(t, fit).text, same ? " " : "",
              same ? fit_describe_guesses(t, fit).text : "");
}

static void put_changes(const struct sheet *p, const struct log_timeline *t)
{
    struct grid g = {p->arena, "lllll", .heading_count = 1, .labelled = true};
    const size_t rows = (size_t) (t->ending - t->leaderships);
    GRID_ROW(&g, "from", said(t, "leader").text, "outage", "cause", "log lines");
    for (const struct leadership *c = t->leaderships;
         c < t->ending && c - t->leaderships < ROWS_MAX; c++) {
        const bool has_bounds
            = c->vacant_late && !c->is_seamless && c->outage.estimate != TIME_NONE;
        grid_add(&g, "%s%s", c->exact ? "" : "by ", words_time(t, c->at).text);
        grid_add(&g, "%s%s", t->members[c->member].name,
                 c->term != NO_TERM ? said(t, ", term %" PRId64, c->term).text : "");
        grid_add(&g, "%s%s", words_outage(t, c).text,
                 has_bounds ? phrase_format(" (%s)", words_bounds(&c->outage).text).text : "");
        grid_add(&g, "%s", describe_cause(t, c).text);
        add_evidence(p, t, &g, &c->evidence);
    }
    put_table(p, &g, said(t, "Timeline of leaders").text, rows);
    if (rows > 0)
        sheet_put(p, SHEET_NOTE, "%s", said(t, WORDS_LEGEND).text);
}

static void put_periods(const struct sheet *p, const struct log_timeline *t)
{
    struct grid g = {p->arena, "lllll", .heading_count = 1, .labelled = true};
    size_t rows = 0;
    GRID_ROW(&g, "from", "state", "length", "reason", "log lines");
    for (const struct period *period = t->periods; period < t->periods + t->period_count;
         period++) {
        if (!period_is_remarkable(period) || rows++ >= ROWS_MAX)
            continue;
        const struct phrase length = period->state == PERIOD_NO_LEADER
                                         ? words_bounds(&period->outage)
                                         : words_length(period->to - period->from, ROUND_NEAREST);
        grid_add(&g, "%s", words_start(t, period).text);
        grid_add(&g, "%s", words_state(t, period->state).text);
        grid_add(&g, "%s%s", length.text, period->open ? ", to the end" : "");
        grid_add(&g, "%s", describe_period(t, period).text);
        add_evidence(p, t, &g, &period->evidence);
    }
    put_table(p, &g, "Other problems", rows);
    struct grid lines = {p->arena, "l", .heading_count = 1};
    GRID_ROW(&lines, "log lines");
    add_evidence(p, t, &lines, &t->other_lines);
    put_table(p, &lines, "Notable lines", t->other_lines.quote_count);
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

void log_report_write(FILE *out, const struct log_timeline *timeline, const struct fit *fit,
                      bool markdown)
{
    const struct log_timeline brief = timeline_with_short_names(timeline), *t = &brief;
    const struct sheet p = {out, t->log->arena, .markdown = markdown};
    const struct sentence impact = describe_impact(t), cause = describe_summary(t, false);
    const struct notes notes = describe_notes(t, false);
    sheet_begin(&p, words_scope(t).text, style);
    sheet_put(&p, SHEET_TITLE, "%s", title_of(t).text);
    sheet_put(&p, SHEET_SCOPE, "From the logs of %s", words_scope(t).text);
    sheet_put(&p, timeline_has_problem(t) ? SHEET_PROBLEM : SHEET_PARAGRAPH, "%s", impact.text);
    if (!markdown && !t->clocks_differ)
        log_report_draw(out, t);
    sheet_put(&p, SHEET_HEADING, "Cause");
    sheet_put(&p, SHEET_PARAGRAPH, "%s", *cause.text ? cause.text : "The logs show no failover.");
    put_fix(&p, t, fit);
    sheet_put(&p, SHEET_HEADING, "Evidence");
    put_changes(&p, t);
    put_periods(&p, t);
    if (notes.count > 0)
        sheet_put(&p, SHEET_HEADING, "Limits of these logs");
    for (unsigned i = 0; i < notes.count; i++)
        sheet_put(&p, SHEET_PARAGRAPH, "%s", notes.list[i]);
    sheet_end(&p);
}
