/* The space-time diagram of a run's worst election, message by message. */
#include "analysis/report/diagram.h"

#include <inttypes.h>

#include "analysis/explain/explain.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/run_one.h"

static bool simulate(const struct loaded_run *stored, const struct observer *observer,
                     struct run_record *record, struct failure *failure)
{
    return run_once(stored->scenario, stored->run.seed, load_stored_events_max(stored), observer,
                    record, failure);
}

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

/* False: there is no election to show, or *failure is set. */
static bool choose_window(const struct loaded_run *stored, const struct run_record *first,
                          struct timeline *t, uint64_t *number, struct failure *failure)
{
    struct failure none = {0};
    struct history h = {0};
    struct explanation e;
    const struct election_row *row
        = timeline_election(&first->result, worst_election(&first->result), &none);
    bool known
        = row != NULL && explain_again(first, load_stored_events_max(stored), row, &h, &e, failure);
    if (known) {
        timeline_around_election(&first->result, row, &e, &t->from, &t->to);
        t->focus = timeline_focus(row, &e);
        timeline_for_picture(t, &first->result);
        *number = row->number;
    }
    history_clear(&h);
    failure_clear(&none);
    return known;
}

/* Pictures for a wide and for a narrow screen. */
static const struct {
    int width;          /* in pixels */
    const char *before; /* HTML before the picture's data */
    const char *after;
} forms[] = {
    {820,
     "<object class=\"on-wide\" type=\"image/svg+xml\" aria-label=\"Space-time diagram of the "
     "election: a lane for each node, messages as slanted lines, losses as crosses\" data=",
     "></object>"},
    {350,
     "<img class=\"on-narrow\" alt=\"Space-time diagram of the election: a lane for each node, "
     "messages as slanted lines, losses as crosses\" src=",
     ">"},
};

static void write_figure(struct report *r, struct timeline *t, const struct run_record *run,
                         uint64_t election)
{
    fputs("<figure>", r->out);
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        struct builder b;
        t->width = forms[i].width;
        timeline_write_svg(builder_open(&b, &r->arena), t, run);
        const char *svg = builder_close(&b);
        fprintf(r->out, "%s\"data:image/svg+xml;base64,", forms[i].before);
        r->picture_bytes += b.size;
        report_base64(r->out, (const unsigned char *) svg, b.size);
        fprintf(r->out, "\"%s", forms[i].after);
    }
    fprintf(r->out,
            "<figcaption>Election %" PRIu64 ", message by message. The diagram begins at %s, and "
            "shows %s.<span class=\"on-wide\"> Point at a message or a band to see its "
            "fields.</span></figcaption></figure>\n",
            election, phrase_instant(t->from).text, phrase_time(t->to - t->from).text);
}

static bool write_diagram(struct report *r, const struct loaded_run *stored)
{
    struct run_record first = {0}, second = {0};
    struct timeline t = {.scenario = stored->scenario};
    struct observer observer = timeline_observer(&t);
    uint64_t number = 0;
    bool good = simulate(stored, NULL, &first, r->failure);
    if (good && choose_window(stored, &first, &t, &number, r->failure)) {
        good
            = simulate(stored, &observer, &second, r->failure) && timeline_gathered(&t, r->failure);
        if (good)
            write_figure(r, &t, &second, number);
    }
    good = good && !r->failure->set;
    timeline_clear(&t);
    run_record_free(&first);
    run_record_free(&second);
    return good;
}

bool report_diagram(struct report *r, int64_t run)
{
    struct loaded_run stored = {0};
    enum exit_status loaded = load_stored(r->path, run, &stored);
    bool good = loaded != EXIT_MACHINE
                || failure_set(r->failure, "%s: run %" PRId64 " could not be read", r->path, run);
    if (loaded == EXIT_WELL)
        good = write_diagram(r, &stored) && report_play(r, &stored);
    else if (good)
        fputs("<p>This version of Conclave cannot repeat the run. <code>conclave report</code> "
              "printed the reason.</p>\n",
              r->out);
    load_stored_free(&stored);
    return good;
}
