/* Writes the timeline as text, for the terminal or a database. */
#include <inttypes.h>

#include "analysis/base/grid.h"
#include "analysis/operate/logs/output/words.h"
#include "scenarios/language/text/wording.h"

#define ROWS_SHOWN 40
#define LEADERSHIPS_SHOWN 8
#define PERIODS_SHOWN 2u
#define ABSENCES_SHOWN 12u

static void write_table(FILE *out, const struct log_timeline *t, bool all, int columns)
{
    struct grid g = {.arena = t->log->arena, .alignment = "rlrrrll", .heading_count = 1};
    const struct log_timeline brief = timeline_with_short_names(t);
    const struct leadership *c = t->leaderships;
    GRID_ROW(&g, "from", said(t, "leader").text, said(t, "term").text, "outage", "bounds", "cause",
             "see");
    for (; c < t->ending && (all || c - t->leaderships < ROWS_SHOWN); c++)
        GRID_ROW(&g, phrase_format("%s%s", c->exact ? "" : "by ", words_time(t, c->at).text).text,
                 t->members[c->member].name,
                 c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "",
                 words_outage(t, c).text,
                 outage_is_estimated(c) ? words_bounds(&c->outage).text : "", log_causes[c->cause],
                 words_place(&brief, c->decisive).text);
    grid_write_text(out, &g, columns);
    if (c < t->ending)
        fprintf(out, "… and %td more\n", t->ending - c);
    wording_print(out, &t->log->wording, WORDS_LEGEND "\n");
}

static void write_evidence(FILE *out, const struct log_timeline *t, enum audience audience,
                           const struct evidence *evidence)
{
    struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX];
    const unsigned count = show_evidence(t, evidence, audience, lines);
    for (const struct shown_line *l = lines; l < lines + count; l++) {
        fprintf(out, "  %s%s%s (%s%s", l->time, *l->time != '\0' ? "  " : "", l->says, l->place,
                l->repeats);
        if (l->quote == NULL)
            fputs(")\n", out);
        else if (audience == AUDIENCE_TERMINAL)
            fprintf(out, ")\n      > %s\n", l->quote);
        else
            fprintf(out, ": %s)\n", l->quote);
    }
}

/* Ends the paragraph about a change or a period with the faults that look alike, and the lines. */
static void write_case(FILE *out, const struct log_timeline *t, enum audience audience,
                       struct sentence *s, unsigned possible, const struct evidence *evidence)
{
    if (__builtin_popcount(possible) > 1)
        say(s, t, "The logs are consistent with %s.", words_faults(t, possible).text);
    fprintf(out, "\n%s\n", s->text);
    write_evidence(out, t, audience, evidence);
}

/* These functions return true if they leave something out. */
static bool write_periods(FILE *out, const struct log_timeline *t, enum audience audience, bool all)
{
    unsigned shown[PERIOD_UNKNOWN + 1] = {0};
    bool shortened = false;
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++) {
        const bool is_shown
            = period_is_remarkable(p) && (all || p->open || shown[p->state]++ < PERIODS_SHOWN);
        shortened |= period_is_remarkable(p) && !is_shown;
        if (!is_shown)
            continue;
        struct sentence s
            = said(t, "%s from %s to %s", words_state(t, p->state).text, words_start(t, p).text,
                   p->open ? "the end" : words_time(t, p->to).text);
        if (p->state == PERIOD_NO_LEADER)
            say_on(&s, t, " (%s)", words_bounds(&p->outage).text);
        say_on(&s, t, ". %s", describe_period(t, p).text);
        write_case(out, t, audience, &s, p->leadership == t->ending ? t->ending->possible : 0,
                   &p->evidence);
    }
    return shortened;
}

static bool write_changes(FILE *out, const struct log_timeline *t, enum audience audience, bool all)
{
    bool shown[LOG_CAUSE_COUNT] = {0}, shortened = false;
    for (const struct leadership *c = t->leaderships; c < t->ending; c++) {
        const bool is_repeated
            = !all && t->ending - t->leaderships > LEADERSHIPS_SHOWN && shown[c->cause];
        shortened |= is_repeated;
        if (is_repeated || (!all && !is_leader_change(c)))
            continue;
        struct sentence s = {""};
        say(&s, t, "%s is the leader %s %s. %s", t->members[c->member].title,
            c->exact ? "from" : "by", words_time(t, c->at).text, describe_cause(t, c).text);
        write_case(out, t, audience, &s, c->possible, &c->evidence);
        shown[c->cause] = true;
    }
    return shortened;
}

static bool write_absences(FILE *out, const struct log_timeline *t, bool all)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < t->histories->count && !t->clocks_differ; i++) {
        const struct member_span *span = &t->histories->spans[i];
        if (absence_matters(t, span) && (count++ < ABSENCES_SHOWN || all))
            fprintf(out, "%s  %s\n", count == 1 ? "\nUnavailable members:\n" : "",
                    words_span(t, span, true).text);
    }
    return !all && count > ABSENCES_SHOWN;
}

void log_timeline_print(FILE *out, const struct log_timeline *t, enum audience audience, bool all,
                        int columns)
{
    const struct notes notes = describe_notes(t, true);
    fprintf(out, "%s\n", describe_summary(t, true).text);
    if (!t->log->is_excerpt)
        fprintf(out, "\n%s\n", words_scope(t).text);
    if (t->ending->old != NULL)
        write_table(out, t, all, columns);
    bool shortened = write_periods(out, t, audience, all);
    shortened |= write_changes(out, t, audience, all);
    if (t->other_lines.quote_count > 0)
        fputs("\nNotable lines:\n", out);
    write_evidence(out, t, audience, &t->other_lines);
    shortened |= write_absences(out, t, all);
    if (shortened || notes.count > 0)
        fputc('\n', out);
    if (shortened)
        fputs("Only the first case of each kind is explained above; --all explains all of them.\n",
              out);
    for (unsigned i = 0; i < notes.count; i++)
        fprintf(out, "%s\n", notes.list[i]);
}
