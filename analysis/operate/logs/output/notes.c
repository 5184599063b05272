/* Says what the logs lack, and what Conclave assumed. */
#include "analysis/operate/logs/output/words.h"

struct writer {
    const struct log_timeline *timeline;
    struct notes notes;
    bool names_options;
};

/* `advice` can name an option, and can be NULL. */
static void note(struct writer *w, const char *advice, struct sentence text)
{
    struct sentence t = {""};
    const bool advises = advice != NULL && w->names_options;
    say(&t, w->timeline, "%s%s%s.", text.text, advises ? "; " : "", advises ? advice : "");
    sim_assert(w->notes.count < sizeof w->notes.list / sizeof *w->notes.list);
    w->notes.list[w->notes.count++] = arena_format(w->timeline->log->arena, "%s", t.text);
}

#define NOTE(advice, ...) note(w, advice, said(t, __VA_ARGS__))

static void note_leaders(struct writer *w, const struct log_timeline *t)
{
    const struct leadership *gap = NULL;
    for (const struct leadership *c = t->leaderships + 1; c < t->ending; c++)
        gap = gap == NULL && c->predecessor == 0 ? c : gap;
    if (t->early != NULL)
        NOTE(NULL,
             "The clocks contradict the order of terms: %s must follow %s, but its time is %s "
             "earlier. %s",
             words_place(t, t->early).text, words_place(t, t->late).text,
             phrase_time(t->late->at - t->early->at).text,
             t->clocks_differ ? "Clocks or time zones differ, or the cluster was re-created. So "
                                "causes and outages stay unknown; read each log alone"
                              : "Durations may be off by as much");
    if (gap != NULL)
        NOTE(NULL, "A log may be missing: another member may have led before %s took over (%s)",
             t->members[gap->member].title, words_place(t, gap->shown).text);
    if (t->restarts > 0)
        NOTE(NULL, "Restarts of the leader without a failover: %u. They are not leader changes",
             t->restarts);
    if (t->untimed > 0 && problems_have(&t->problems, PROBLEM_OUTAGE))
        NOTE(NULL, "The total omits %s whose length the logs do not show",
             phrase_counted(t->untimed, "outage").text);
}

static void note_files(struct writer *w, const struct log_timeline *t)
{
    const struct log_events *log = t->log;
    struct listing unused = {0}, damaged = {0}, copies = {0}, absent = {0};
    for (const struct log_file *file = log->files; file < log->files + log->file_count; file++)
        if (file->is_copy || file->damaged)
            listing_add(file->damaged ? &damaged : &copies, file->name, NAMED_MAX);
        else if (!file->has_events && file->end != TIME_NONE)
            listing_add(&unused, file->name, NAMED_MAX);
    for (const struct log_member *m = t->members + 1; m <= t->members + log->member_count; m++)
        if (m->is_candidate && m->last == 0)
            listing_add(&absent, m->title, NAMED_MAX);
    if (copies.count > 0)
        NOTE(NULL, "Skipped as duplicates of other files: %s", copies.text);
    if (damaged.count > 0)
        NOTE(NULL, "Read only in part, because the compressed data is truncated or corrupt: %s",
             damaged.text);
    if (unused.count > 0)
        NOTE(NULL, "Conclave finds nothing more about this election in %s", unused.text);
    if (log->writers_unknown)
        NOTE("give a file for each member", "Lines of several members are mixed, and some name no "
                                            "writer, so leader changes and causes may be missing");
    if (absent.count > 0)
        NOTE(NULL,
             "No log could be attributed to %s, so leader changes and causes may be missing%s",
             absent.text, log->has_aliases ? ", and one member may appear under two names" : "");
    else if (log->logs == 1)
        NOTE(NULL, "All lines about the election are attributed to one member. Without the other "
                   "members' logs, leader changes and causes may be missing");
}

/* The last time at which a leader or a member was missing, or two members led. */
static sim_ns incident_end(const struct log_timeline *t)
{
    sim_ns end = 0;
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++)
        if (p->state != PERIOD_LEADER)
            end = later(end, p->to);
    for (uint32_t i = 0; i < t->histories->count; i++)
        if (t->histories->spans[i].state > MEMBER_UP)
            end = later(end, t->histories->spans[i].to);
    return end;
}

/* A file that was collected early looks like that of a quiet or a failed member. */
static void note_early_ends(struct writer *w, const struct log_timeline *t)
{
    const sim_ns end = incident_end(t);
    sim_ns earliest = end;
    struct listing early = {0};
    for (uint32_t m = 1; m <= t->log->member_count; m++) {
        const sim_ns last_line = t->histories->of[m].last_line;
        if (last_line == 0 || last_line + SECOND >= end)
            continue;
        listing_add(&early, t->members[m].title, NAMED_MAX);
        earliest = earlier(earliest, last_line);
    }
    if (early.count > 0)
        NOTE(NULL,
             "The %s of %s %s %s before the incident does. Conclave assumes that no later "
             "lines are missing; otherwise, states and outages can be wrong",
             plural(early.count, "log", "logs"), early.text,
             plural(early.count, "ends", "end up to"), words_length(end - earliest, ROUND_UP).text);
}

static void note_times(struct writer *w, const struct log_timeline *t)
{
    const struct log_events *log = t->log;
    const struct timing *timing = &t->timing;
    const bool is_guessed = timing->setting != NULL && t->total.guessed;
    char text[LIMIT_TEXT_MAX];
    if (log->lines_without_time > 0)
        NOTE(NULL, "Lines about elections that were skipped because they have no timestamp: %s",
             phrase_count(log->lines_without_time).text);
    if (log->long_lines > 0)
        NOTE(NULL, "Lines that are too long: %s; %s", phrase_count(log->long_lines).text,
             limit_write(text, LIMIT_LOG_LINE));
    if (log_rounding(log) > 0)
        NOTE(NULL, "Timestamps have only whole seconds, so each duration may be off by a second");
    if (is_guessed && timing->origin == TIMING_DEFAULT)
        NOTE("give --config", "The logs do not show %s. The estimates assume the default, %s",
             timing->setting,
             (timing->is_time ? words_length(timing->value, ROUND_NEAREST)
                              : phrase_count((uint64_t) timing->value))
                 .text);
    else if (is_guessed && timing->origin == TIMING_FITTED)
        NOTE("give --config", "The logs do not show %s, and their timing does not fit the default",
             timing->setting);
    else if (is_guessed)
        NOTE("provide their logs from their previous start",
             "The logs do not show which %s the members had during each outage", timing->setting);
    if (t->total.guessed && outage_has_estimate(t, &t->total))
        NOTE(NULL, "The downtime is about %s if you have the default timeouts",
             words_length(t->total.estimate, ROUND_NEAREST).text);
    if (t->total.excludes_hang)
        NOTE("give --config", "The timeouts are unknown, so the upper bounds assume that each "
                              "leader served until it exited");
    for (const struct leadership *c = t->ending; c != NULL && timing->origin != TIMING_KNOWN;
         c = c->old)
        if (change_ran_while_failing(c)) {
            NOTE(NULL,
                 "Unless a renewal succeeded meanwhile, %s retried for %s before it gave up "
                 "(%s), so its timeout is at least that long",
                 t->members[c->predecessor].title,
                 words_length(c->loss->at - c->failing_from + MILLISECOND, ROUND_DOWN).text,
                 words_place(t, c->loss).text);
            break;
        }
    if ((log->lacks & STAMP_NO_YEAR) != 0 && log->calendar.year == 0)
        NOTE("change it with --year", "Timestamps have no year. Conclave assumes %.4s",
             stamp_text(log->begin, 'T').text);
    if ((log->lacks & STAMP_NO_ZONE) != 0 && !log->calendar.has_zone)
        NOTE("change it with --time-zone", "Timestamps have no time zone. Conclave assumes UTC");
}

struct notes describe_notes(const struct log_timeline *t, bool names_options)
{
    struct writer writer = {t, .names_options = names_options}, *w = &writer;
    for (unsigned i = 0; i < t->log->note_count && names_options; i++)
        w->notes.list[w->notes.count++] = t->log->notes[i];
    for (unsigned i = 0; i < WARN_COUNT && w->notes.count == 0 && !names_options; i++)
        if (i != WARN_MEMBER && t->log->warnings[i].count > 0)
            NOTE(NULL, "Some lines could not be read");
    if (!t->log->is_excerpt) {
        note_leaders(w, t);
        note_files(w, t);
        note_early_ends(w, t);
        note_times(w, t);
    }
    return writer.notes;
}
