/* Makes one measurement for each host, or pair of sites, in a file of round trips. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/ping.h"
#include "analysis/operate/import/site_table.h"
#include "analysis/operate/import/tree.h"
#include "scenarios/language/samples/times.h"

static const char *const doubts[] = {
    [TRIPS_SINGLE] = NULL,
    [TRIPS_COARSE] = "this ping shows no fractions of a millisecond; `<1ms` counts as 1 ms",
    [TRIPS_SPREAD] = "this summary has no individual samples; the scenario has times with the same "
                     "best, worst, average and deviation",
    [TRIPS_AVERAGE] = "this summary has no individual samples, so the scenario has only their "
                      "average, and no spikes; use plain `ping`, `fping -C` or `mtr --raw`",
};

static bool report_error(struct reader *reader, const struct import_file *file,
                         const struct file_error *error)
{
    diagnostics_add(reader->diagnostics, file->name, error->line, 0, NULL, 0, error->hint, "%s",
                    file_error_sentence(reader->arena, error));
    return false;
}

/* `mtr --json`; the last hop counts. */
static bool read_json(struct reader *reader, struct measurements *into)
{
    struct input input = {.arena = reader->arena, .wrong = reader->diagnostics};
    const struct text text = {.input = &input,
                              .file = into->file,
                              .text = into->file->text,
                              .length = into->file->length,
                              .line = 1};
    const struct tree *report = tree_at(tree_first(tree_parse(&text, true, true), ""), "report");
    const struct tree *hops = tree_at(report, "hubs");
    if (hops == NULL || hops->last == NULL)
        return input_good(&input);
    const char *loss = tree_text(hops->last, "Loss%");
    const double average = strtod(tree_text(hops->last, "Avg"), NULL);
    struct measured m = {.from = "",
                         .to = clean_name(tree_text(report, "mtr.dst")),
                         .address = tree_text(hops->last, "host"),
                         .line = hops->last->word.line,
                         .lost = strtod(loss, NULL) / 100,
                         .sent = (uint32_t) strtoul(tree_text(hops->last, "Snt"), NULL, 10),
                         .doubt = doubts[TRIPS_AVERAGE]};
    if (!(m.lost >= 0 && m.lost <= 1))
        return report_error(
            reader, into->file,
            &(struct file_error){
                m.line, {loss, strlen(loss)}, "is not a loss between 0% and 100%", NULL});
    if (average > 0 && average < 1e9)
        ARRAY_APPEND(reader->arena, m.times, m.count, (int64_t) (average * 1e6 / 2));
    ARRAY_APPEND(reader->arena, into->list, into->count, m);
    return input_good(&input);
}

static bool has_same_host(const struct round_trips *a, const struct round_trips *b)
{
    return a == b || (*a->host != '\0' && strcmp(a->host, b->host) == 0);
}

/* Adds the sum of `first` and the later round trips to its host. */
static void add_host(struct arena *arena, const struct round_trips *first,
                     const struct round_trips *end, struct measurements *into)
{
    struct measured sum
        = {.from = "", .to = first->host, .address = first->address, .line = first->line};
    double sent = 0, lost = 0;
    for (const struct round_trips *t = first; t < end; t++) {
        if (!has_same_host(first, t))
            continue;
        for (uint32_t i = 0; i < t->count; i++)
            ARRAY_APPEND(arena, sum.times, sum.count, t->halves[i]);
        sent += t->sent;
        lost += t->lost;
        into->skipped += t->skipped;
        sum.doubt = sum.doubt != NULL ? sum.doubt : doubts[t->source];
    }
    sum.sent = (uint32_t) fmin(sent, UINT32_MAX);
    sum.lost = sent > 0 ? lost / sent : NAN;
    if (sum.count > 0)
        times_sort(sum.times, sum.count);
    ARRAY_APPEND(arena, into->list, into->count, sum);
}

bool measurements_read(struct cluster *cluster, const struct import_file *file,
                       struct measurements *into)
{
    struct reader *reader = &cluster->reader;
    struct file_error error;
    uint32_t count;
    *into = (struct measurements){.file = file};
    if (file->text[strspn(file->text, " \r\n")] == '{')
        return read_json(reader, into);
    if (!check_no_gc_log((struct slice){file->text, file->length}, &error))
        return report_error(reader, file, &error);
    if (site_table_read(cluster, into, &error))
        return error.what == NULL || report_error(reader, file, &error);
    const struct round_trips *trips = read_measured_trips(
        reader->arena, (struct slice){file->text, file->length}, &count, &error);
    if (trips == NULL)
        return report_error(reader, file, &error);
    for (const struct round_trips *t = trips; t < trips + count; t++) {
        const struct round_trips *first = trips;
        while (!has_same_host(first, t))
            first++;
        if (first == t)
            add_host(reader->arena, t, trips + count, into);
    }
    return true;
}
