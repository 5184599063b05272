#include "analysis/runner/account.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/record/fault_target.h"
#include "analysis/store/read/events.h"
#include "scenarios/language/read/describe.h"
#include "sim/observe/properties.h"

__attribute__((format(printf, 3, 4))) static void add(struct account *a, sim_ns at,
                                                      const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const struct account_line line = {at, builder_format_list(a->arena, format, arguments)};
    va_end(arguments);
    (void) ARRAY_APPEND(a->arena, a->lines, a->count, line);
}

static int in_order(const void *a, const void *b)
{
    const struct account_line *x = a, *y = b;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    return strcmp(x->text, y->text);
}

static bool finish(struct account *a, struct failure *failure)
{
    if (a->count > 0)
        qsort(a->lines, a->count, sizeof *a->lines, in_order);
    return arena_check(a->arena, failure);
}

/* ---- From the database ----------------------------------------------------------------------- */

bool account_of_stored(struct account *a, struct database *d, int64_t run, struct failure *failure)
{
    struct stored_line line;
    struct selection lines = select_account(d, run, &line, failure);
    while (selection_next(&lines))
        add(a, line.at_ns, "%s", line.text);
    return selection_close(&lines) && finish(a, failure);
}

/* ---- From a run ------------------------------------------------------------------------------ */

static struct phrase name_of(const struct run_record *record, node_id id)
{
    struct phrase name = {0};
    write_node_of(name.text, id, record->scenario);
    return name;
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
        e->number, election_outcome_names[e->outcome], name_of(record, e->winner).text,
        name_of(record, e->previous_leader).text, e->term, e->rounds, e->candidates, e->messages);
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
bool account_of_run(struct account *a, const struct run_record *record, struct failure *failure)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        const struct phrase node = name_of(record, l->node);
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
                name_of(record, v->node).text, name_of(record, v->other_node).text);
    }
    return finish(a, failure);
}

void account_omit_messages(struct account *a)
{
    for (size_t i = 0; i < a->count; i++) {
        const char *text = a->lines[i].text, *last = strrchr(text, ',');
        const bool is_election = strncmp(text, "election ", strlen("election ")) == 0;
        if (is_election && last != NULL && strstr(last, " messages") != NULL)
            a->lines[i].text = builder_format(a->arena, "%.*s", (int) (last - text), text);
    }
}

size_t account_difference(const struct account *a, const struct account *b)
{
    size_t both = a->count < b->count ? a->count : b->count;
    for (size_t i = 0; i < both; i++)
        if (in_order(&a->lines[i], &b->lines[i]) != 0)
            return i;
    return a->count == b->count ? SIZE_MAX : both;
}
