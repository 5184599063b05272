/* Writes the story for the terminal. */
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/grid.h"
#include "analysis/base/phrase.h"
#include "analysis/logs/tell/narrate.h"
#include "scenarios/language/text/wording.h"

#define ROWS_SHOWN 40u
#define LEADERSHIPS_SHOWN 8u
#define PERIODS_SHOWN 2u
#define ABSENCES_SHOWN 12u

static void write_table(FILE *out, const struct story *s, uint32_t rows, int columns)
{
    char leader[WORDING_TEXT_MAX], term[WORDING_TEXT_MAX];
    struct grid g = {.arena = s->log->arena, .alignment = "rlrrrll", .heading_count = 1};
    const struct log_file *files = narrate_short_files(s->log);
    if (files == NULL)
        return;
    GRID_ROW(&g, "from", wording_text(leader, &s->log->wording, "leader"),
             wording_text(term, &s->log->wording, "term"), "outage", "bounds", "cause", "see");
    for (const struct leadership *c = s->leaderships; c < s->leaderships + rows; c++)
        GRID_ROW(&g, narrate_begin(s, c).text, s->members[c->member].name,
                 c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "",
                 narrate_outage(s, c).text,
                 narrate_is_estimated(c) ? narrate_bounds(&c->outage).text : "",
                 log_causes[c->cause].name,
                 builder_format(g.arena, "%s:%u",
                                files[s->log->stretches[c->decisive->stretch].file].name,
                                c->decisive->line));
    grid_write_text(out, &g, columns);
}

static void write_evidence(FILE *out, const struct story *s,
                           const struct log_event *const *evidence, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "  %s  %s (%s)\n", narrate_time(s, evidence[i]->at).text,
                narrate_event(s, evidence[i]).text, narrate_place(s, evidence[i]).text);
}

/* The periods that the rows of the changes do not tell. True: some are left out. */
static bool write_periods(FILE *out, const struct story *s, bool all)
{
    unsigned told[PERIOD_STATE_COUNT] = {0};
    bool shortened = false;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const bool ends = p->kind == PERIOD_OF_CHANGE && p->open && p->state == PERIOD_NO_LEADER;
        if (!ends && !story_period_is_remarkable(p))
            continue;
        if (!all && !p->open && told[p->state]++ >= PERIODS_SHOWN) {
            shortened = true;
            continue;
        }
        fprintf(out, "\n%s from %s to %s", narrate_state(s, p).text, narrate_start(s, p).text,
                p->open ? "the end" : narrate_time(s, p->to).text);
        if (p->state == PERIOD_NO_LEADER)
            fprintf(out, " (%s)", narrate_bounds(&p->outage).text);
        fprintf(out, ". %s\n", narrate_reason(s, p).text);
        write_evidence(out, s, p->evidence, p->evidence_count);
    }
    return shortened;
}

static void narrate_leadership(FILE *out, const struct story *s, const struct leadership *c)
{
    if (c->member == 0)
        wording_put(out, &s->log->wording, "\nThe logs end without a known leader. ");
    else
        wording_print(out, &s->log->wording, "\n%s is the leader %s%s. ",
                      narrate_sentences(s->members[c->member].title).text, c->exact ? "from " : "",
                      narrate_begin(s, c).text);
    const char *possible = narrate_possible_faults(s, c);
    fprintf(out, "%s%s%s\n", narrate_cause(s, c).text, *possible != '\0' ? " " : "", possible);
    write_evidence(out, s, c->evidence, c->evidence_count);
}

/* True: some absences are left out. */
static bool write_absences(FILE *out, const struct story *s, bool all)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < s->histories.count && !s->clocks_differ; i++) {
        const struct member_span *span = &s->histories.spans[i];
        if (!absence_matters(s, span))
            continue;
        if (count++ == 0)
            fputs("\nMembers that were away:\n", out);
        if (all || count <= ABSENCES_SHOWN)
            fprintf(out, "  %s\n", narrate_span(s, span));
    }
    return !all && count > ABSENCES_SHOWN;
}

void narrate_story(FILE *out, const struct story *s, bool all, int columns)
{
    const uint32_t rows
        = all || s->leadership_count <= ROWS_SHOWN ? s->leadership_count : ROWS_SHOWN;
    fprintf(out, "%s\n", narrate_answer(s).text);
    if (!s->log->is_excerpt)
        fprintf(out, "\n%s\n", narrate_scope(s).text);
    if (rows > 0) {
        write_table(out, s, rows, columns);
        if (rows < s->leadership_count)
            fprintf(out, "… and %u more\n", s->leadership_count - rows);
        wording_put(out, &s->log->wording, narrate_legend);
        fputc('\n', out);
    }
    bool told[LOG_CAUSE_COUNT] = {0}, shortened = write_periods(out, s, all);
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        if (!all && !story_is_change(s, c))
            continue;
        if (all || s->leadership_count <= LEADERSHIPS_SHOWN || !told[c->cause])
            narrate_leadership(out, s, c);
        else
            shortened = true;
        told[c->cause] = true;
    }
    const struct period *last = s->leaderless ? &s->periods[s->period_count - 1] : NULL;
    if (last != NULL && last->state != PERIOD_NO_LEADER && !story_period_is_remarkable(last))
        narrate_leadership(out, s, &s->ending);
    shortened |= write_absences(out, s, all);
    if (shortened || s->log->note_count > 0)
        fputc('\n', out);
    if (shortened)
        fputs("Only the first case of each kind is explained above; --all explains every change "
              "and period.\n",
              out);
    for (unsigned i = 0; i < s->log->note_count; i++)
        fprintf(out, "%s\n", narrate_sentences(s->log->notes[i]).text);
}
