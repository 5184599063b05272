#include "analysis/runner/agreement.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/build.h"
#include "analysis/base/phrase.h"
#include "analysis/record/fault_target.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/version_changes.h"
#include "analysis/store/read/events.h"
#include "analysis/store/read/metrics.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/read/describe.h"
#include "sim/metrics.h"
#include "sim/observe/metric_traits.h"
#include "sim/observe/properties.h"

/* ---- Accounts -------------------------------------------------------------------------------- */

struct account_line {
    sim_ns at;
    const char *text;
};

/* The events of a run as lines of text in the order of time: leaders, elections, faults and
 * violations. A stored run and a new run give the same lines, so that they can be compared. */
struct account {
    struct arena *arena;
    struct account_line *lines;
    size_t count;
};

__attribute__((format(printf, 3, 4))) static void add(struct account *a, sim_ns at,
                                                      const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const struct account_line line = {at, arena_format_list(a->arena, format, arguments)};
    va_end(arguments);
    ARRAY_APPEND(a->arena, a->lines, a->count, line);
}

static int in_order(const void *a, const void *b)
{
    const struct account_line *x = a, *y = b;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    return strcmp(x->text, y->text);
}

static void sort_lines(struct account *a)
{
    if (a->count > 0)
        qsort(a->lines, a->count, sizeof *a->lines, in_order);
}

/* Adds the lines of a run to the account, which has only an arena at first.
 * False: *failure says why. */
static bool account_of_stored(struct account *a, struct database *d, int64_t run,
                              struct failure *failure)
{
    struct stored_line line;
    struct selection lines = select_account(d, run, &line, failure);
    while (selection_next(&lines))
        add(a, line.at_ns, "%s", line.text);
    sort_lines(a);
    return selection_close(&lines);
}

static void add_election(struct account *a, const struct run_record *record,
                         const struct election_row *e)
{
    add(a, e->started, "election %" PRIu32 " begins, trigger %s, leader lost at %s", e->number,
        election_trigger_names[e->trigger],
        e->vacant == TIME_NONE ? "-" : phrase_format("%" PRId64 " ns", e->vacant).text);
    add(a, e->decided == TIME_NONE ? e->started : e->decided,
        "election %" PRIu32 " %s: winner %s, previous leader %s, term %" PRIu64 ", %" PRIu32
        " rounds, %" PRIu32 " candidates, %" PRIu64 " messages",
        e->number, election_outcome_names[e->outcome],
        phrase_node(record->scenario, e->winner).text,
        phrase_node(record->scenario, e->previous_leader).text, e->term, e->rounds, e->candidates,
        e->messages);
    if (e->recognized != TIME_NONE)
        add(a, e->recognized, "a majority follows the winner of election %" PRIu32, e->number);
}

static void add_fault(struct account *a, const struct run_record *record, const struct fault_row *f)
{
    const char *target = fault_target_text(a->arena, record, f);
    const char *kind = fault_kinds[f->kind]->name;
    add(a, f->begin, "fault %s begins: %s", kind, target);
    add(a, f->end, "fault %s ends: %s", kind, target);
}

/* Writes exactly the same texts as select_account(). */
static void account_of_run(struct account *a, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        const struct phrase node = phrase_node(record->scenario, l->node);
        add(a, l->begin, "%s leads term %" PRIu64, node.text, l->term);
        add(a, l->end, "%s stopped leading term %" PRIu64 ": %s", node.text, l->term,
            leadership_end_names[l->end_reason]);
    }
    for (uint32_t i = 0; i < r->election_count; i++)
        add_election(a, record, &r->elections[i]);
    for (uint32_t i = 0; i < r->fault_count; i++)
        add_fault(a, record, &r->faults[i]);
    for (uint32_t i = 0; i < r->violation_count; i++) {
        const struct violation_row *v = &r->violations[i];
        if (v->promised)
            add(a, v->at, "%s is broken by %s, %s", property_name(v->property),
                phrase_node(record->scenario, v->node).text,
                phrase_node(record->scenario, v->other_node).text);
    }
    sort_lines(a);
}

/* Removes the count of messages from each election. */
static void account_omit_messages(struct account *a)
{
    for (size_t i = 0; i < a->count; i++) {
        const char *text = a->lines[i].text, *last = strrchr(text, ',');
        const bool is_election = strncmp(text, "election ", strlen("election ")) == 0;
        if (is_election && last != NULL && strstr(last, " messages") != NULL)
            a->lines[i].text = arena_format(a->arena, "%.*s", (int) (last - text), text);
    }
}

/* Index of the first line that differs or that only one account has; SIZE_MAX if they are equal. */
static size_t account_difference(const struct account *a, const struct account *b)
{
    size_t both = a->count < b->count ? a->count : b->count;
    for (size_t i = 0; i < both; i++)
        if (in_order(&a->lines[i], &b->lines[i]) != 0)
            return i;
    return a->count == b->count ? SIZE_MAX : both;
}

static void print_line(FILE *out, const char *whose, const char *version, const struct account *a,
                       size_t at)
{
    fprintf(out, "    %s, version %s: ", whose, version);
    if (at < a->count)
        fprintf(out, "%.9f s, %s\n", (double) a->lines[at].at / 1e9, a->lines[at].text);
    else
        fputs("no further event\n", out);
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* The first difference, apart from counts of messages that a later version has corrected. */
static size_t first_difference(const struct agreement *a, struct account *stored,
                               struct account *now, FILE *out)
{
    const size_t first = account_difference(stored, now);
    const char *change = version_that_changed(ELECTION_MESSAGES, a->stored->version);
    if (change == NULL)
        return first;
    account_omit_messages(stored);
    account_omit_messages(now);
    const size_t remaining = account_difference(stored, now);
    if (remaining != first && !a->quiet)
        fprintf(out, "  %s differs\n    not compared: version %s changed this column\n",
                ELECTION_MESSAGES, change);
    return remaining;
}

static bool check_events(const struct agreement *a, struct database *d, FILE *out, bool *agree,
                         struct failure *failure)
{
    struct arena arena = {0};
    struct account stored = {.arena = &arena}, now = {.arena = &arena};
    const bool read = account_of_stored(&stored, d, a->id, failure);
    account_of_run(&now, a->now);
    size_t first = read ? first_difference(a, &stored, &now, out) : SIZE_MAX;
    *agree = first == SIZE_MAX;
    if (read && !*agree) {
        fputs("  the first event that differs\n", out);
        print_line(out, "stored", a->stored->version, &stored, first);
        print_line(out, "now   ", CONCLAVE_VERSION, &now, first);
    }
    arena_free(&arena);
    return read;
}

/* ---- Metrics --------------------------------------------------------------------------------- */

struct metric_check {
    const struct agreement *agreement;
    FILE *out;
    unsigned differences;
};

static void print_metric(FILE *out, const char *name, double stored, const struct metric_value *now)
{
    fprintf(out, "  %s: stored ", name);
    if (isnan(stored))
        fputs("no value", out);
    else
        fprintf(out, "%.12g", stored);
    if (now == NULL || !now->defined)
        fputs(", now no value\n", out);
    else
        fprintf(out, ", now %.12g\n", now->lo);
}

static void check_metric(struct metric_check *check, const struct stored_metric *row)
{
    const struct agreement *a = check->agreement;
    const char *name = row->name;
    if (renamed_metric_find(removed_metrics, name, strlen(name)) != NULL)
        return;
    uint32_t index = metric_find(name, strlen(name));
    if (index != UINT32_MAX && metric_has_flag(&metric_infos[index], METRIC_IS_PROGNOSIS))
        return; /* it comes from a longer run, which a repetition does not make */
    const struct metric_value *now = index == UINT32_MAX ? NULL : &a->now->result.metrics[index];
    bool had = !isnan(row->value), has = now != NULL && now->defined;
    if (had == has && (!had || row->value == now->lo))
        return;
    const char *change = version_that_changed(name, a->stored->version);
    check->differences += change == NULL;
    if (change != NULL && a->quiet)
        return;
    print_metric(check->out, name, row->value, now);
    if (change != NULL)
        fprintf(check->out, "    not compared: version %s changed this metric\n", change);
}

bool agreement_check(const struct agreement *a, struct database *d, FILE *out, bool *agree,
                     struct failure *failure)
{
    struct metric_check metrics = {.agreement = a, .out = out};
    if (!check_events(a, d, out, agree, failure))
        return false;
    struct stored_metric row;
    struct selection rows = select_metrics(d, a->id, &row, failure);
    while (selection_next(&rows))
        check_metric(&metrics, &row);
    *agree = *agree && metrics.differences == 0;
    return selection_close(&rows);
}
