/* The space-time diagram of a run's longest split brain or worst election, message by message. */
#include <inttypes.h>
#include <math.h>

#include "analysis/base/text.h"
#include "analysis/plot/timeline.h"
#include "analysis/report/report.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/stored_text.h"

/* The election after the longest time without a leader. 0: no leader was lost. */
static uint64_t worst_election(const struct run_result *result)
{
    uint64_t worst = 0;
    sim_ns longest = -1;
    for (uint32_t i = 0; i < result->election_count; i++) {
        const struct election_row *row = &result->elections[i];
        sim_ns end = row->outcome == ELECTION_OPEN ? result->ended_at : row->decided;
        if (row->vacant == TIME_NONE || end == TIME_NONE || end - row->vacant <= longest)
            continue;
        longest = end - row->vacant;
        worst = row->number;
    }
    return worst;
}

/* Returns what the window shows. NULL: there is nothing to show, or r->failure is set. */
static const char *choose_window(struct report *r, const struct run_record *run, struct timeline *t)
{
    const struct problems problems = problems_of(run, 0);
    const struct problem *split = &problems.of[PROBLEM_SPLIT_BRAIN];
    if (split->runs > 0) {
        const sim_ns length = (sim_ns) (1e9 * fmax(split->longest, split->remaining));
        const sim_ns margin = length / 4 + 20 * MILLISECOND, end = split->at + length + margin;
        t->from = split->at > margin ? split->at - margin : 0;
        t->to = end < run->result.ended_at ? end : run->result.ended_at;
        return "The worst split brain";
    }
    const uint64_t worst = worst_election(&run->result);
    if (run->result.election_count == 0 || !timeline_choose_election(t, run, worst, r->failure))
        return NULL;
    return arena_format(&r->arena, "Election %" PRIu64,
                        (uint64_t) timeline_election(&run->result, worst, r->failure)->number);
}

static void write_figure(struct report *r, struct timeline *t, const struct run_record *run,
                         const char *subject)
{
    fputs("<figure>", r->out);
    for (int is_narrow = 0; is_narrow <= 1; is_narrow++) {
        struct builder b;
        t->width = is_narrow ? 350 : 820;
        timeline_paint(builder_open(&b, &r->arena), &svg_painter, t, run);
        const char *svg = builder_close(&b);
        fprintf(r->out,
                "<%s=\"Space-time diagram: a lane for each node, messages as slanted lines, losses "
                "as crosses\" %s=\"data:image/svg+xml;base64,",
                is_narrow ? "img class=\"on-narrow\" alt"
                          : "object class=\"on-wide\" type=\"image/svg+xml\" aria-label",
                is_narrow ? "src" : "data");
        r->picture_bytes += b.size;
        report_base64(r->out, (const unsigned char *) svg, b.size);
        fputs(is_narrow ? "\">" : "\"></object>", r->out);
    }
    fprintf(r->out,
            "<figcaption>%s, message by message. The diagram begins at %s, and "
            "shows %s.<span class=\"on-wide\"> Point at a message or a band to see its "
            "fields.</span></figcaption></figure>\n",
            subject, phrase_instant(t->from).text, phrase_time(t->to - t->from).text);
}

static bool write_diagram(struct report *r, const struct loaded_run *stored,
                          const struct run_record *first)
{
    struct run_record second = {0};
    struct timeline t = {.scenario = stored->scenario};
    struct observer observer = timeline_observer(&t);
    const uint64_t events_max = load_stored_events_max(stored);
    const char *subject = choose_window(r, first, &t);
    if (subject != NULL) {
        timeline_for_picture(&t, &first->result);
        if (run_once(t.scenario, stored->seed, events_max, &observer, &second, r->failure)
            && timeline_gathered(&t, r->failure))
            write_figure(r, &t, &second, subject);
    }
    timeline_clear(&t);
    run_record_free(&second);
    return !r->failure->set;
}

static void write_difference(struct report *r, const struct loaded_run *stored)
{
    fprintf(r->out, "<p>" STORED_TEXT_DIFFERS " Its messages cannot be shown.</p>\n", stored->id,
            report_text(r, stored->comparison.reason));
}

bool report_diagram(struct report *r, int64_t run)
{
    const char *missing = report_missing_algorithm(r, run);
    if (missing != NULL) {
        fprintf(
            r->out,
            "<p>To see the messages of this run, give <code>conclave report</code> the algorithm "
            "<code>%s</code> with <code>--program</code> or <code>--plugin</code>.</p>\n",
            report_text(r, missing));
        return true;
    }
    struct loaded_run stored;
    struct run_record first;
    const enum exit_status status
        = stored_repeat_try(r->path, run, (struct stored_repeat){0}, &stored, &first);
    bool good
        = status != EXIT_MACHINE
          || failure_set(r->failure, "%s: run %" PRId64 " could not be repeated", r->path, run);
    if (status == EXIT_WELL && stored.comparison.differs)
        write_difference(r, &stored);
    else if (status == EXIT_WELL)
        good = write_diagram(r, &stored, &first);
    else if (good)
        fputs("<p>This version of Conclave cannot repeat the run. <code>conclave report</code> "
              "printed the reason.</p>\n",
              r->out);
    run_record_free(&first);
    load_stored_free(&stored);
    return good;
}
