#include "analysis/logs/tell/page.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/sheet.h"
#include "analysis/logs/tell/narrate.h"
#include "scenarios/language/text/wording.h"

#define ROWS_MAX 2000u
#define STALLS_MAX 50u
#define REASONS_MAX 3u

struct writer {
    struct sheet sheet;
    const struct story *story;
};

/* ---- Tables ---------------------------------------------------------------------------------- */

static void put_table(const struct writer *p, const struct grid *g, const char *title,
                      uint32_t rows, uint32_t rows_max)
{
    if (rows == 0)
        return;
    sheet_put(&p->sheet, SHEET_SUBHEADING, "%s", title);
    sheet_put_table(&p->sheet, g, title);
    if (rows > rows_max)
        sheet_put(&p->sheet, SHEET_NOTE, "The table leaves out the last %s.",
                  phrase_counted(rows - rows_max, "row").text);
}

static void add_evidence(const struct writer *p, struct grid *g,
                         const struct log_event *const *evidence, unsigned count)
{
    const struct story *s = p->story;
    struct builder b;
    FILE *out = builder_open(&b, p->sheet.arena);
    for (unsigned i = 0; i < count; i++) {
        const struct sentence at = narrate_time(s, evidence[i]->at),
                              says = narrate_event(s, evidence[i]),
                              place = narrate_place(s, evidence[i]);
        if (p->sheet.markdown) {
            fprintf(out, "%s%s %s (%s)", i > 0 ? "; " : "", at.text, says.text, place.text);
            continue;
        }
        fprintf(out, "<div>%s ", at.text);
        xml_escape(out, says.text);
        fputs(" <code>", out);
        xml_escape(out, place.text);
        fputs("</code></div>", out);
    }
    const char *text = builder_close(&b);
    GRID_CELL(g, .text = p->sheet.markdown ? text : "", .markup = p->sheet.markdown ? NULL : text);
}

/* ---- Impact ---------------------------------------------------------------------------------- */

static const char *words(const struct writer *p, const char *text)
{
    char buffer[WORDING_TEXT_MAX];
    return builder_format(p->sheet.arena, "%s",
                          wording_text(buffer, &p->story->log->wording, text));
}

static const char *title_of(const struct writer *p)
{
    const struct story *s = p->story;
    const bool two = harms_have(&s->harms, HARM_TWO_WRITERS);
    const struct sentence twice = narrate_overlap(s);
    struct sentence total = narrate_total(s);
    total.text[0] = (char) toupper((unsigned char) total.text[0]);
    if (s->diagnosis.mistakes.count > 0 && harms_worst(&s->harms) > HARM_OUTAGE)
        return builder_format(p->sheet.arena, "The logs show errors about %s",
                              mistake_kinds[s->diagnosis.mistakes.list->kind].about);
    if (harms_have(&s->harms, HARM_OUTAGE))
        return builder_format(p->sheet.arena, "%s %s%s%s%s", total.text,
                              words(p, "without a leader"), two ? ", and " : "",
                              two ? twice.text : "", two ? " with two" : "");
    if (two)
        return builder_format(p->sheet.arena, "%s %s", words(p, "Two leaders for"), twice.text);
    return words(p, "The logs do not measure any time without a leader");
}

static void put_impact(const struct writer *p)
{
    const struct story *s = p->story;
    const struct harm *none = &s->harms.of[HARM_OUTAGE], *two = &s->harms.of[HARM_TWO_WRITERS];
    const char *open = " The logs end in this state, so it can have lasted longer.";
    sheet_put(&p->sheet, SHEET_TITLE, "%s", title_of(p));
    sheet_put(&p->sheet, SHEET_SCOPE, "From the logs of %s", narrate_scope(s).text);
    if (none->count > 0)
        sheet_put(&p->sheet, SHEET_HARM, "%s: %s, in %s.%s", words(p, "Without a leader"),
                  narrate_bounds(&s->total).text, phrase_counted(none->count, "outage").text,
                  none->unfinished > 0 ? open : "");
    if (two->count > 0)
        sheet_put(&p->sheet, SHEET_HARM, "%s: %s, in %s.%s", words(p, "With two leaders"),
                  narrate_overlap(s).text, phrase_counted(two->count, "period").text,
                  two->unfinished > 0 ? open : "");
    sheet_put(&p->sheet, SHEET_PARAGRAPH,
              "The logs show %s %s%s. Stalls without an election are not counted%s.",
              phrase_counted(story_changes(s), "change").text, words(p, "of leader"),
              two->count == 0 ? words(p, ", and no time with two leaders") : "",
              s->untimed > 0 ? builder_format(p->sheet.arena, ", nor is the unknown outage of %s",
                                              phrase_counted(s->untimed, "change").text)
                             : "");
}

/* ---- Cause and cure -------------------------------------------------------------------------- */

/* The changes with one cause, as one sentence. Returns their number. */
static uint32_t put_cause(const struct writer *p, enum log_cause cause)
{
    const struct story *s = p->story;
    struct leadership all = {0};
    uint32_t count = 0;
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        if (c->cause != cause || !story_is_change(s, c) || story_is_restart(s, c))
            continue;
        if (count++ == 0) {
            all = *c;
            continue;
        }
        all.stall = NULL;
        all.inferred |= c->inferred;
        all.predecessor = all.predecessor == c->predecessor ? c->predecessor : 0;
    }
    if (count > 0)
        sheet_put(&p->sheet, SHEET_PARAGRAPH, "%s %s. %s", phrase_counted(count, "change").text,
                  words(p, "of leader"), narrate_cause(s, &all).text);
    return count;
}

static bool is_remarkable(const struct period *t)
{
    return story_period_is_remarkable(t) || (t->open && t->kind == PERIOD_OF_CHANGE);
}

static void put_causes(const struct writer *p)
{
    const struct story *s = p->story;
    uint32_t told = 0, reasons = 0;
    const char *blamed = narrate_mistakes(s), *signs = narrate_warning_signs(s);
    const char *hints
        = builder_format(p->sheet.arena, "%s%s", narrate_members(s), narrate_hints(s));
    sheet_put(&p->sheet, SHEET_HEADING, "Cause");
    if (*blamed != '\0')
        sheet_put(&p->sheet, SHEET_HARM, "%.*s", (int) strlen(blamed) - 1, blamed);
    if (*signs != '\0')
        sheet_put(&p->sheet, SHEET_HARM, "%.*s", (int) strlen(signs) - 1,
                  narrate_sentences(signs).text);
    for (const struct period *t = s->periods; t < s->periods + s->period_count; t++)
        if (is_remarkable(t)
            && (t->open || (t->kind == PERIOD_OF_CHANGE && reasons++ < REASONS_MAX))) {
            sheet_put(&p->sheet, SHEET_PARAGRAPH, "%s from %s to %s. %s", narrate_state(s, t).text,
                      narrate_start(s, t).text, t->open ? "the end" : narrate_time(s, t->to).text,
                      narrate_reason(s, t).text);
            told++;
        }
    for (unsigned i = 1; i <= LOG_CAUSE_COUNT; i++) /* unknown comes last */
        told += put_cause(p, i % LOG_CAUSE_COUNT);
    if (told == 0)
        sheet_put(&p->sheet, SHEET_PARAGRAPH, "The logs show no failover.");
    if (*hints != '\0')
        sheet_put(&p->sheet, SHEET_PARAGRAPH, "%s",
                  narrate_sentences(hints + (*hints == ' ')).text);
}

static void put_cure(const struct writer *p, const struct fit *fit)
{
    const struct story *s = p->story;
    const bool same = fit_verdict(s, fit) == FIT_SAME;
    if (!fit_matters(s) && fit_verdict(s, fit) != FIT_REFUSAL)
        return;
    sheet_put(&p->sheet, SHEET_HEADING, "Cure");
    sheet_put(&p->sheet, SHEET_PARAGRAPH, "%s",
              fit->cure != NULL ? fit->cure
              : same            ? "The search found no change of settings that clearly helps."
                     : "Conclave names no cure, because it has no simulation of this incident.");
    sheet_put(&p->sheet, SHEET_NOTE, "%s%s%s", fit_describe(s, fit), same ? " " : "",
              same ? fit_describe_guesses(s, fit) : "");
}

/* ---- Evidence -------------------------------------------------------------------------------- */

static void put_changes(const struct writer *p)
{
    const struct story *s = p->story;
    struct grid g = {p->sheet.arena, "lllll", .heading_count = 1, .labelled = true};
    GRID_ROW(&g, "from", words(p, "leader"), "outage", "cause", "what the lines say");
    for (uint32_t i = 0; i < s->leadership_count && i < ROWS_MAX; i++) {
        const struct leadership *c = &s->leaderships[i];
        const struct sentence outage = narrate_outage(s, c);
        grid_add(&g, "%s", narrate_begin(s, c).text);
        if (c->term == NO_TERM)
            grid_add(&g, "%s", s->members[c->member].name);
        else
            grid_add(&g, "%s, %s %" PRId64, s->members[c->member].name, words(p, "term"), c->term);
        if (c->vacant_late && !c->overlap.prevents_outage && c->outage.estimate != TIME_NONE)
            grid_add(&g, "%s (%s)", outage.text, narrate_bounds(&c->outage).text);
        else
            grid_add(&g, "%s", outage.text);
        grid_add(&g, "%s", narrate_cause(s, c).text);
        add_evidence(p, &g, c->evidence, c->evidence_count);
    }
    put_table(p, &g, words(p, "Each leader"), s->leadership_count, ROWS_MAX);
    if (s->leadership_count > 0)
        sheet_put(&p->sheet, SHEET_NOTE, "%s", words(p, narrate_legend));
}

static void put_periods(const struct writer *p)
{
    const struct story *s = p->story;
    struct grid g = {p->sheet.arena, "lllll", .heading_count = 1, .labelled = true};
    uint32_t rows = 0;
    GRID_ROW(&g, "from", "state", "length", "reason", "what the lines say");
    for (const struct period *t = s->periods; t < s->periods + s->period_count; t++) {
        if (!is_remarkable(t) || rows++ >= ROWS_MAX)
            continue;
        grid_add(&g, "%s", narrate_start(s, t).text);
        grid_add(&g, "%s", narrate_state(s, t).text);
        grid_add(&g, "%s%s",
                 t->state == PERIOD_NO_LEADER ? narrate_bounds(&t->outage).text
                                              : narrate_length(t->to - t->from, ROUND_NEAREST).text,
                 t->open ? ", to the end" : "");
        grid_add(&g, "%s", narrate_reason(s, t).text);
        add_evidence(p, &g, t->evidence, t->evidence_count);
    }
    put_table(p, &g, "Other trouble", rows, ROWS_MAX);
}

static void put_stalls(const struct writer *p)
{
    const struct story *s = p->story;
    struct grid g = {p->sheet.arena, "ll", .heading_count = 1, .labelled = true};
    uint32_t rows = 0;
    GRID_ROW(&g, "from", "what the line says");
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++)
        if (page_shows_stall(e) && rows++ < STALLS_MAX) {
            grid_add(&g, "%s", narrate_time(s, e->at - e->number).text);
            add_evidence(p, &g, &e, 1);
        }
    put_table(p, &g, "Logged stalls", rows, STALLS_MAX);
}

static bool is_incomplete(const struct log_events *log)
{
    bool incomplete = log->long_lines > 0 || log->lines_without_time > 0;
    for (unsigned i = 0; i < DOUBT_COUNT; i++)
        incomplete |= i != DOUBT_MEMBER && log->doubts[i].count > 0;
    for (uint32_t i = 0; i < log->file_count; i++)
        incomplete |= log->files[i].damaged;
    return incomplete;
}

static void put_limits(const struct writer *p, const struct page *page)
{
    const struct story *s = p->story;
    const struct {
        bool holds;
        const char *text;
    } limits[] = {
        {s->clocks_differ, "The clocks of the members contradict each other."},
        {s->partial, "The logs of some members are missing, so changes and causes can be missing."},
        {s->log->writers_unknown, "Some lines do not show which member wrote them."},
        {is_incomplete(s->log), "Some lines could not be read."},
        {s->total.guessed && s->timing.origin == TIMING_DEFAULT,
         "The logs do not show the timeout; the estimates assume the default."},
        {s->total.guessed && s->timing.origin != TIMING_DEFAULT,
         "The logs do not show the timeout of each outage, so only the bounds are certain."},
        {(s->log->lacks & STAMP_WHOLE_SECONDS) != 0,
         "Lines have only whole seconds, so each length can be wrong by a second."},
        {(s->log->lacks & STAMP_NO_ZONE) != 0 && !page->zone_given,
         "Lines have no time zone; UTC is assumed."},
        {(s->log->lacks & STAMP_NO_YEAR) != 0 && !page->year_given,
         "Lines have no year; the one above is assumed."},
        {s->log->unmatched.count > 0, log_warnings(s->log)}};
    for (unsigned i = 0, told = 0; i < sizeof limits / sizeof *limits; i++) {
        if (limits[i].holds && told++ == 0)
            sheet_put(&p->sheet, SHEET_HEADING, "Limits of these logs");
        if (limits[i].holds)
            sheet_put(&p->sheet, SHEET_PARAGRAPH, "%s", limits[i].text);
    }
}

/* ---- The whole ------------------------------------------------------------------------------- */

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

void page_write(FILE *out, const struct page *page)
{
    struct story story = *page->story, *s = &story;
    const struct writer p = {{out, s->log->arena, .markdown = page->markdown}, s};
    struct log_file *const files = s->log->files, *const shortened = narrate_short_files(s->log);
    if (shortened == NULL)
        return;
    s->log->files = shortened;       /* every sentence takes the names from there */
    (void) narrate_list_mistakes(s); /* the arena tells */
    sheet_begin(&p.sheet, narrate_scope(s).text, style);
    put_impact(&p);
    if (!page->markdown && !s->clocks_differ)
        page_draw(out, s);
    put_causes(&p);
    put_cure(&p, page->fit);
    sheet_put(&p.sheet, SHEET_HEADING, "Evidence");
    put_changes(&p);
    put_periods(&p);
    put_stalls(&p);
    put_limits(&p, page);
    sheet_end(&p.sheet);
    s->log->files = files;
}
