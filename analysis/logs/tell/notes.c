/* Says what the logs lack, and what Conclave assumed. */
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/logs/tell/words.h"

struct writer {
    const struct story *story;
    struct notes notes;
    bool names_options;
};

/* `remedy` can name an option, and can be NULL. */
static void note(struct writer *w, const char *remedy, struct sentence text)
{
    struct sentence t = {""};
    say(&t, w->story, "%s", text.text);
    if (remedy != NULL && w->names_options)
        say_on(&t, w->story, "; %s", remedy);
    say_on(&t, w->story, ".");
    sim_assert(w->notes.count < sizeof w->notes.list / sizeof *w->notes.list);
    w->notes.list[w->notes.count++] = builder_format(w->story->log->arena, "%s", t.text);
}

#define NOTE(remedy, ...) note(w, remedy, said(s, __VA_ARGS__))

static void note_leaders(struct writer *w, const struct story *s)
{
    const struct leadership *gap = NULL;
    uint32_t returns = 0;
    for (const struct leadership *c = s->leaderships + 1; c < s->ending; c++) {
        returns += !story_is_restart(c) && c->predecessor == c->member;
        gap = gap == NULL && c->predecessor == 0 ? c : gap;
    }
    if (s->early != NULL)
        NOTE(NULL,
             "The clocks contradict the order of terms: %s must follow %s, but its time is %s "
             "earlier. %s",
             words_place(s, s->early).text, words_place(s, s->late).text,
             phrase_time(s->late->at - s->early->at).text,
             s->clocks_differ ? "Clocks or time zones differ, or the cluster was set up anew. So "
                                "causes and outages stay unknown; read each log alone"
                              : "Lengths can be wrong by as much");
    if (gap != NULL)
        NOTE(NULL, "A log can be missing: another member may have led before %s took over (%s)",
             s->members[gap->member].title, words_place(s, gap->shown).text);
    if (returns > 0)
        NOTE(NULL, "In %u of the changes, the same member led again", returns);
    if (s->restarts > 0)
        NOTE(NULL, "Restarts of the leader without a failover: %u. They count as no change",
             s->restarts);
    if (s->untimed > 0 && harms_have(&s->harms, HARM_OUTAGE))
        NOTE(NULL, "The total lacks %s whose outage the logs do not tell",
             phrase_counted(s->untimed, "change").text);
}

static void note_files(struct writer *w, const struct story *s)
{
    const struct log_events *log = s->log;
    struct listing unused = {0}, damaged = {0}, copies = {0}, absent = {0};
    for (const struct log_file *file = log->files; file < log->files + log->file_count; file++)
        if (file->is_copy || file->damaged)
            listing_add(file->damaged ? &damaged : &copies, file->name, NAMED_MAX);
        else if (!file->has_events && file->end != TIME_NONE)
            listing_add(&unused, file->name, NAMED_MAX);
    for (const struct log_member *m = s->members + 1; m <= s->members + log->member_count; m++)
        if (m->is_candidate && m->last == 0)
            listing_add(&absent, m->title, NAMED_MAX);
    if (copies.count > 0)
        NOTE(NULL, "Conclave leaves out what only repeats another file: %s", copies.text);
    if (damaged.count > 0)
        NOTE(NULL, "Compressed data is cut off or damaged, and its rest is missing: %s",
             damaged.text);
    if (unused.count > 0)
        NOTE(NULL, "Conclave finds nothing more about this election in %s", unused.text);
    if (log->writers_unknown)
        NOTE("give a file for each member", "Lines of several members are mixed, and some name no "
                                            "writer. Changes and causes can be missing");
    if (absent.count > 0)
        NOTE(NULL, "No log is known to be that of %s. Changes and causes can be missing%s",
             absent.text, log->has_aliases ? ", and one member can appear under two names" : "");
    else if (log->logs == 1)
        NOTE(NULL, "All lines about the election count as those of one member. The logs of the "
                   "other members are missing, so changes and causes can be missing");
}

static void note_times(struct writer *w, const struct story *s)
{
    const struct log_events *log = s->log;
    const struct timing *t = &s->timing;
    const bool is_guessed = t->setting != NULL && s->total.guessed;
    char text[LIMIT_TEXT_MAX + STAMP_TEXT_MAX];
    if (log->lines_without_time > 0)
        NOTE(NULL, "Lines about elections that have no time, and are left out: %" PRIu64,
             log->lines_without_time);
    if (log->long_lines > 0)
        NOTE(NULL, "Lines that are too long: %" PRIu64 "; %s", log->long_lines,
             limit_write(text, LIMIT_LOG_LINE));
    if (log_blur(log) > 0)
        NOTE(NULL, "Lines have only whole seconds, so each length can be wrong by a second");
    if (is_guessed && t->origin == TIMING_DEFAULT)
        NOTE(
            "give --config", "The logs do not show %s. The estimates assume the default, %s",
            t->setting,
            (t->is_time ? words_length(t->value, ROUND_NEAREST) : phrase_count((uint64_t) t->value))
                .text);
    else if (is_guessed && t->origin == TIMING_FITTED)
        NOTE("give --config", "The logs do not show %s, and their timing does not fit the default",
             t->setting);
    else if (is_guessed)
        NOTE("bring their logs from the start before",
             "The logs do not show which %s the members had during each outage", t->setting);
    for (const struct leadership *c = s->ending; c != NULL && t->origin != TIMING_KNOWN; c = c->old)
        if (change_ran_while_failing(c)) {
            NOTE(NULL,
                 "Unless a renewal succeeded meanwhile, %s retried for %s before it gave up "
                 "(%s), so its timeout is at least that long",
                 s->members[c->predecessor].title,
                 words_length(c->loss->at - c->failing_from + MILLISECOND, ROUND_DOWN).text,
                 words_place(s, c->loss).text);
            break;
        }
    if ((log->lacks & STAMP_NO_YEAR) != 0 && log->calendar.year == 0)
        NOTE("change it with --year", "Lines have no year. Conclave assumes %.4s",
             stamp_write(text, log->begin));
    if ((log->lacks & STAMP_NO_ZONE) != 0 && !log->calendar.has_zone)
        NOTE("change it with --time-zone", "Lines have no time zone. Conclave assumes UTC");
}

struct notes narrate_notes(const struct story *s, bool names_options)
{
    struct writer writer = {s, .names_options = names_options}, *w = &writer;
    for (unsigned i = 0; i < s->log->note_count && names_options; i++)
        w->notes.list[w->notes.count++] = s->log->notes[i];
    for (unsigned i = 0; i < DOUBT_COUNT && w->notes.count == 0 && !names_options; i++)
        if (i != DOUBT_MEMBER && s->log->doubts[i].count > 0)
            NOTE(NULL, "Some lines could not be read");
    if (!s->log->is_excerpt) {
        note_leaders(w, s);
        note_files(w, s);
        note_times(w, s);
    }
    return writer.notes;
}
