#include "analysis/operate/logs/command.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/operate/import/folder.h"
#include "analysis/operate/logs/output/output.h"

struct work {
    const struct logs_request *request;
    struct arena arena;
    struct failure failure;
    struct diagnostics wrong;
    struct patterns patterns;
    struct log_events log;
    struct histories histories;
    struct log_timeline timeline;
    struct fit fit;
    struct store *store;
};

static bool wants_scenario(const struct logs_request *r)
{
    return path_has_ending(r->output, ".yaml .yml");
}

static bool wants_report(const struct logs_request *r)
{
    return path_has_ending(r->output, ".html .md");
}

static bool check_request(struct work *w)
{
    const struct logs_request *r = w->request;
    if (r->output != NULL && !wants_scenario(r) && !wants_report(r))
        return failure_set_user(
            &w->failure,
            "-o: write FILE.yaml for a scenario, FILE.html for a report, or FILE.md for a ticket");
    w->log.calendar.year = r->year;
    return r->zone == NULL || calendar_set_zone(&w->log.calendar, r->zone)
           || failure_set_user(&w->failure,
                               "--time-zone: unknown zone `%s`; write UTC, an offset like +02:00, "
                               "or a name like Europe/Berlin",
                               r->zone);
}

static bool read_events(struct work *w)
{
    const struct logs_request *r = w->request;
    struct paths paths = {0};
    for (unsigned i = 0; i < r->file_count; i++)
        if (!folder_expand(&paths, r->files[i], NULL, &w->arena, &w->failure))
            return false;
    if (!events_read(&w->log, paths.list, paths.count, r->quiet))
        return false;
    const struct log_zones *zones = &w->log.two_zones;
    const int minutes = zones->minutes + w->log.calendar.offset / 60;
    return zones->minutes == 0
           || failure_set_user(&w->failure,
                               "%s:%u: the lines without a time zone are %s %s their neighbours "
                               "that have one; give --time-zone %c%02d:%02d, or the zone's name",
                               w->log.files[zones->file].name, zones->line,
                               phrase_time(abs(zones->minutes) * (60 * SECOND)).text,
                               zones->minutes > 0 ? "ahead of" : "behind", minutes < 0 ? '-' : '+',
                               abs(minutes) / 60, abs(minutes) % 60);
}

static const char *const warning_texts[WARN_COUNT] = {
    [WARN_DAMAGED] = "a record is truncated or malformed, and was skipped",
    [WARN_MESSAGE] = "no field is recognized as the message; name it `message`",
    [WARN_HEADING]
    = "this looks like a table, but no heading names its columns; add one like `time,host,message`",
    [WARN_TIME] = "Conclave cannot read the field with the time, so only a time in the message "
                  "counts; export times like 2026-01-31T12:00:00.000Z",
    [WARN_MEMBER]
    = "no field names the member; if the file has several, export `host` or `pod`, too",
    [WARN_SPLIT] = "the message has no time of its own; if the platform split the line into "
                   "fields, causes can be missing, so export the original line",
    [WARN_BLOB] = "journalctl has left out a message; run it with --all",
    [WARN_HOUR]
    = "this time occurs twice, because daylight saving time ends; Conclave assumes the first until "
      "the log steps back, so a log that was silent then may be an hour early",
};

/* If there is no timeline, the parse warnings are the likely reason, so they precede the error. */
static void report_warnings(struct work *w, bool has_timeline)
{
    for (unsigned i = 0; i < WARN_COUNT; i++) {
        const struct parse_warning *d = &w->log.warnings[i];
        const bool knows_members = !has_timeline || (w->log.logs > 1 && !w->log.writers_unknown);
        if (d->count == 0 || (i == WARN_MEMBER && knows_members))
            continue;
        /* Only the first lines of a file can show a missing heading. */
        const char *more = d->count > 1 && i != WARN_HEADING
                               ? arena_format(&w->arena, " and %" PRIu64 " more", d->count - 1)
                               : "";
        const char *text = arena_format(&w->arena, "%s:%u%s: %s", w->log.files[d->file].name,
                                        d->line, more, warning_texts[i]);
        if (has_timeline)
            log_note(&w->log, "%s.", text);
        else
            (void) cli_fail(EXIT_USAGE, "%s", text);
    }
}

static bool read_timeline(struct work *w)
{
    const struct logs_request *r = w->request;
    struct scenario scenario = {.file = "scenario", .inputs = "{}"};
    struct reader reader = {.arena = &w->arena, .diagnostics = &w->wrong, .scenario = &scenario};
    w->log.arena = &w->arena;
    w->log.patterns = &w->patterns;
    w->log.failure = &w->failure;
    if (!patterns_open(&w->patterns, &reader, r->system) || !read_events(w))
        return false;
    const bool has_timeline = log_prepare(&w->log, r->name);
    report_warnings(w, has_timeline);
    if (r->nodes > 0 && r->output == NULL)
        log_note(&w->log, "--nodes counts only for the scenario of -o FILE.");
    if (!has_timeline)
        return false;
    histories_find(&w->histories, &w->log);
    return log_timeline_make(&w->timeline, &w->log, &w->histories, r, &w->wrong);
}

static bool write_report(struct work *w)
{
    const struct logs_request *r = w->request;
    const bool is_markdown = path_has_ending(r->output, ".md");
    struct output out = {0};
    if (!output_open(&out, r->output, is_markdown ? OUTPUT_MARKDOWN : OUTPUT_HTML, &w->failure))
        return false;
    const bool good = log_scenario_find_fix(&w->timeline, r, &w->fit, &w->wrong);
    if (good)
        log_report_write(out.file, &w->timeline, &w->fit, is_markdown);
    return output_close(&out, good, &w->failure) && good;
}

/* An excerpt has no leaders to draw, store or simulate. Only a misconfiguration that it shows can
 * go into a scenario, where `tune` reads it. */
static bool check_outputs(struct work *w)
{
    const struct logs_request *r = w->request;
    const struct log_timeline *t = &w->timeline;
    const bool carries_misconfiguration = t->is_misconfigured && log_system_name(t->log) != NULL;
    const bool can_write = r->output == NULL || (wants_scenario(r) && carries_misconfiguration);
    /* Systems that log the same lines still differ in their timeouts. */
    const bool needs_timeouts = r->output != NULL || r->database != NULL || t->total.guessed;
    if (t->log->fitting != NULL && !t->log->is_excerpt && needs_timeouts)
        return failure_set_user(&w->failure, "these lines fit several systems (%s); give --system",
                                t->log->fitting);
    if (!t->log->is_excerpt || (r->database == NULL && can_write))
        return true;
    return failure_set_user(&w->failure,
                            "%s: no line with a timestamp is about an election; omit this option "
                            "to see what the lines show",
                            r->database != NULL ? "--db" : "-o");
}

static bool run(struct work *w)
{
    const struct logs_request *r = w->request;
    if (!check_request(w) || !read_timeline(w) || !check_outputs(w))
        return false;
    if (r->database != NULL && (w->store = store_open(r->database, &w->failure)) == NULL)
        return false;
    bool written = wants_scenario(r) ? log_scenario_write(&w->timeline, r, &w->fit, &w->wrong)
                                     : !wants_report(r) || write_report(w);
    const bool has_scenario = written && wants_scenario(r);
    written = written && (w->store == NULL || log_timeline_store(&w->timeline, w->store));
    if (!written && (w->failure.user || diagnostics_any(&w->wrong)))
        return false;
    if (r->json) {
        struct json j = {.out = stdout};
        json_begin(&j, NULL, '{');
        log_timeline_json(&j, &w->timeline);
        if (has_scenario)
            fit_json(&j, &w->timeline, &w->fit);
        json_end(&j, '}');
    } else if (!r->quiet) {
        log_timeline_print(text_out(), &w->timeline, AUDIENCE_TERMINAL, r->all, text_columns());
        if (has_scenario)
            fit_print(text_out(), &w->timeline, &w->fit, r->output);
    }
    return written;
}

enum exit_status logs_run(const struct logs_request *request)
{
    struct work *w = memory_array(1, sizeof *w);
    w->request = request;
    enum exit_status status = EXIT_WELL;
    const bool good = run(w);
    if (!good && diagnostics_any(&w->wrong)) {
        diagnostics_print(&w->wrong, stderr);
        status = EXIT_USAGE;
    } else if (!good) {
        status = cli_fail_with(&w->failure);
    }
    store_close(w->store);
    log_timeline_close(&w->timeline);
    histories_close(&w->histories);
    failure_clear(&w->failure);
    diagnostics_clear(&w->wrong);
    patterns_close(&w->patterns);
    events_close(&w->log);
    arena_free(&w->arena);
    free(w);
    return status;
}
