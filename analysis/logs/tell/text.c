/* Writes the story for the terminal. */
#include <inttypes.h>

#include "analysis/base/grid.h"
#include "analysis/logs/tell/words.h"
#include "scenarios/language/text/wording.h"

#define ROWS_SHOWN 40
#define LEADERSHIPS_SHOWN 8
#define PERIODS_SHOWN 2u
#define ABSENCES_SHOWN 12u

static void write_table(FILE *out, const struct story *s, bool all, int columns)
{
    struct grid g = {.arena = s->log->arena, .alignment = "rlrrrll", .heading_count = 1};
    const struct story brief = story_with_short_names(s);
    const struct leadership *c = s->leaderships;
    GRID_ROW(&g, "from", said(s, "leader").text, said(s, "term").text, "outage", "bounds", "cause",
             "see");
    for (; c < s->ending && (all || c - s->leaderships < ROWS_SHOWN); c++)
        GRID_ROW(&g, phrase_format("%s%s", c->exact ? "" : "by ", words_time(s, c->at).text).text,
                 s->members[c->member].name,
                 c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "",
                 words_outage(s, c).text,
                 outage_is_estimated(c) ? words_bounds(&c->outage).text : "", log_causes[c->cause],
                 words_place(&brief, c->decisive).text);
    grid_write_text(out, &g, columns);
    if (c < s->ending)
        fprintf(out, "… and %td more\n", s->ending - c);
    wording_print(out, &s->log->wording, WORDS_LEGEND "\n");
}

static void write_evidence(FILE *out, const struct story *s, const struct evidence *evidence)
{
    struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX];
    const unsigned count = show_evidence(s, evidence, lines);
    for (const struct shown_line *l = lines; l < lines + count; l++) {
        fprintf(out, "  %s%s%s (%s%s)\n", l->time, *l->time != '\0' ? "  " : "", l->says, l->place,
                l->repeats);
        if (l->quote != NULL)
            fprintf(out, "      > %s\n", l->quote);
    }
}

/* Ends the paragraph about a change or a period with the faults that look alike, and the lines. */
static void write_case(FILE *out, const struct story *s, struct sentence *t, unsigned possible,
                       const struct evidence *evidence)
{
    if (__builtin_popcount(possible) > 1)
        say(t, s, "The lines allow %s.", words_faults(s, possible).text);
    fprintf(out, "\n%s\n", t->text);
    write_evidence(out, s, evidence);
}

/* These functions return true if they leave something out. */
static bool write_periods(FILE *out, const struct story *s, bool all)
{
    unsigned told[PERIOD_UNKNOWN + 1] = {0};
    bool shortened = false;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const bool is_shown
            = period_is_remarkable(p) && (all || p->open || told[p->state]++ < PERIODS_SHOWN);
        shortened |= period_is_remarkable(p) && !is_shown;
        if (!is_shown)
            continue;
        struct sentence t
            = said(s, "%s from %s to %s", words_state(s, p->state).text, words_start(s, p).text,
                   p->open ? "the end" : words_time(s, p->to).text);
        if (p->state == PERIOD_NO_LEADER)
            say_on(&t, s, " (%s)", words_bounds(&p->outage).text);
        say_on(&t, s, ". %s", narrate_reason(s, p).text);
        write_case(out, s, &t, p->leadership == s->ending ? s->ending->possible : 0, &p->evidence);
    }
    return shortened;
}

static bool write_changes(FILE *out, const struct story *s, bool all)
{
    bool told[LOG_CAUSE_COUNT] = {0}, shortened = false;
    for (const struct leadership *c = s->leaderships; c < s->ending; c++) {
        const bool is_repeated
            = !all && s->ending - s->leaderships > LEADERSHIPS_SHOWN && told[c->cause];
        shortened |= is_repeated;
        if (is_repeated || (!all && !story_is_change(c)))
            continue;
        struct sentence t = {""};
        say(&t, s, "%s is the leader %s %s. %s", s->members[c->member].title,
            c->exact ? "from" : "by", words_time(s, c->at).text, narrate_cause(s, c).text);
        write_case(out, s, &t, c->possible, &c->evidence);
        told[c->cause] = true;
    }
    return shortened;
}

static bool write_absences(FILE *out, const struct story *s, bool all)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < s->histories->count && !s->clocks_differ; i++) {
        const struct member_span *span = &s->histories->spans[i];
        if (absence_matters(s, span) && (count++ < ABSENCES_SHOWN || all))
            fprintf(out, "%s  %s\n", count == 1 ? "\nMembers that were away:\n" : "",
                    words_span(s, span, true).text);
    }
    return !all && count > ABSENCES_SHOWN;
}

void narrate_story(FILE *out, const struct story *s, bool all, int columns)
{
    const struct notes notes = narrate_notes(s, true);
    fprintf(out, "%s\n", narrate_answer(s, true).text);
    if (!s->log->is_excerpt)
        fprintf(out, "\n%s\n", words_scope(s).text);
    if (s->ending->old != NULL)
        write_table(out, s, all, columns);
    bool shortened = write_periods(out, s, all);
    shortened |= write_changes(out, s, all);
    if (s->other_lines.quote_count > 0)
        fputs("\nNotable lines:\n", out);
    write_evidence(out, s, &s->other_lines);
    shortened |= write_absences(out, s, all);
    if (shortened || notes.count > 0)
        fputc('\n', out);
    if (shortened)
        fputs("Only the first case of each kind is explained above; --all explains every change "
              "and period.\n",
              out);
    for (unsigned i = 0; i < notes.count; i++)
        fprintf(out, "%s\n", notes.list[i]);
}
