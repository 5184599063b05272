#include "analysis/runner/summary/happenings.h"

#include <inttypes.h>
#include <stdlib.h>

#include "algorithms/lock/lock.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/failed_rounds.h"
#include "analysis/record/member_words.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/steps.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/times.h"

#define LINES_MAX 40u
#define QUIET_TIMEOUTS 4   /* after its end, a fault can still cause an election */
#define GROUP_LINES_MAX 8u /* more regional leaders would hide the leaders of the cluster */

static int by_time(const void *a, const void *b)
{
    const struct happening *x = a, *y = b;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    if (x->turn != y->turn)
        return x->turn < y->turn ? -1 : 1;
    if (x->kind != y->kind)
        return x->kind < y->kind ? -1 : 1;
    return (x->index > y->index) - (x->index < y->index);
}

static void print_fault(const struct run_record *record, const struct fault_row *f, FILE *out)
{
    const char *name = scenario_fault_name(record->scenario, f->spec);
    if (name != NULL)
        fprintf(out, "fault \"%s\": ", name);
    else
        fputs(scenario_hiccup(record->scenario, f->spec) != NULL ? "hiccup: " : "fault: ", out);
    if (fault_words_write(out, record, f) && f->end > f->begin)
        fprintf(out, " for %s, until %s", phrase_time(f->end - f->begin).text,
                phrase_instant(f->end).text);
}

static void print_ending(const struct run_record *record, const struct ending *e, FILE *out)
{
    fprintf(out, "%s's process ended%s%s", phrase_node(record->scenario, e->node).text,
            *e->why == '\0' ? " by itself" : ": ", e->why);
}

static const char *reason_words(const struct scenario *s, enum leadership_end reason)
{
    switch (reason) {
    case LEADERSHIP_HIGHER_TERM:
        if (own_words_hide_step_down(s, STEP_DOWN_HIGHER_TERM))
            return "reason unknown";
        return own_words_yield_to_terms(s) ? "saw a newer term" : "saw another leader";
    case LEADERSHIP_LOST_QUORUM:
        return own_words_hide_step_down(s, STEP_DOWN_LOST_QUORUM) ? "reason unknown"
                                                                  : "lost quorum";
    case LEADERSHIP_LEASE_EXPIRED:
        /* The holder of a lock also steps down after an error or a refusal. That of a lease gives
         * up at its renew deadline, which can be long before the lease expires. */
        return s->algorithm == &lock_algorithm ? "gave up the lock" : "could not renew in time";
    case LEADERSHIP_TRANSFER:
    case LEADERSHIP_STOP:
    case LEADERSHIP_CRASH:
    case LEADERSHIP_RUN_ENDED:
        return leadership_end_names[reason];
    }
    sim_unreachable();
}

static void print_work(const struct run_record *record, const struct happening *h, FILE *out)
{
    const struct work_row *p = &record->result.work_periods[h->index];
    const struct phrase length = phrase_time(p->end - p->begin);
    fputs(phrase_node(record->scenario, p->node).text, out);
    if (h->kind == WORK_HUNG)
        fputs(" keeps its role, but its work hangs", out);
    else if (p->state == WORK_WARM_UP)
        fprintf(out, " works, after a warm-up of %s", length.text);
    else if (p->state == WORK_HANG)
        fprintf(out, " no longer hangs, after %s", length.text);
    else
        fprintf(out, " stopped working, after a wind-down of %s", length.text);
}

void happening_write(const struct run_record *record, const struct endings *endings,
                     const struct happening *h, FILE *out)
{
    const struct run_result *r = &record->result;
    if (h->kind == FAULT_BEGAN) {
        print_fault(record, &r->faults[h->index], out);
        return;
    }
    if (h->kind == STEP_ENDED) {
        steps_write_outcome(out, record, h->index);
        return;
    }
    if (h->kind == WORK_HUNG || h->kind == WORK_PERIOD_ENDED) {
        print_work(record, h, out);
        return;
    }
    if (h->kind == STORM_BEGAN) {
        fputs(storm_row_words(&r->storms[h->index]).text, out);
        return;
    }
    if (h->kind == PROCESS_ENDED) {
        print_ending(record, &endings->items[h->index], out);
        return;
    }
    if (h->kind == MEMBER_CHANGED || h->kind == REQUEST_ANSWERED) {
        member_words_event(out, &r->member_events[h->index]);
        return;
    }
    if (h->kind == GROUP_LED) {
        const struct group_leader_row *g = &r->group_leaders[h->index];
        fprintf(out, "%s becomes the regional leader of %s",
                phrase_node(record->scenario, g->node).text,
                phrase_group(record->scenario, g->group).text);
        return;
    }
    const struct leadership_row *l = &r->leaderships[h->index];
    const struct phrase node = phrase_node(record->scenario, l->node);
    if (h->kind != LEADERSHIP_ENDED) {
        wording_print(out, &record->scenario->wording,
                      h->kind == LEADERSHIP_BEGAN ? "%s leads" : "%s goes on as the leader",
                      node.text);
        own_words_put_term(out, record->scenario, ",", l->term);
        return;
    }
    wording_print(out, &record->scenario->wording, "%s stopped leading (", node.text);
    const struct watchdog_row *kill = work_kill_at(r, l->node, l->end);
    if (kill != NULL)
        fprintf(out, "killed by the watchdog%s", work_kill_reason(kill));
    else
        wording_put(out, &record->scenario->wording, reason_words(record->scenario, l->end_reason));
    fprintf(out, ") after %s", phrase_time(l->end - h->since).text);
}

static void print_one(const struct run_record *record, const struct endings *endings,
                      const struct happening *h, FILE *out)
{
    fprintf(out, "  %12s  ", phrase_instant(h->at).text);
    happening_write(record, endings, h, out);
    fputc('\n', out);
}

/* A request that the next event fulfils at once needs no line for its acceptance. */
static bool is_news(const struct run_result *r, uint32_t i)
{
    const struct member_row *e = &r->member_events[i];
    return e->event != MEMBER_EVENT_ACCEPTED || i + 1 == r->member_event_count
           || !member_event_changes_set(e[1].event) || e[1].node != e->node
           || e[1].at - e->at > SECOND;
}

/* A node that begins a new term in the instant in which its old one ends has never stopped leading.
 * `last_end` is working space: one pointer for each node, all NULL. Returns the number of
 * events. */
static uint32_t gather_leaderships(const struct run_result *r, struct happening **last_end,
                                   struct happening *all)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        struct happening *before = last_end[l->node];
        sim_ns since = l->begin;
        if (before != NULL && before->at == l->begin
            && r->leaderships[before->index].end_reason == LEADERSHIP_HIGHER_TERM) {
            since = before->since;
            *before = (struct happening){l->begin, LEADERSHIP_WENT_ON, i, 0, 0};
        } else {
            all[count++] = (struct happening){l->begin, LEADERSHIP_BEGAN, i, 0, 0};
        }
        if (l->end_reason != LEADERSHIP_RUN_ENDED) {
            last_end[l->node] = &all[count];
            all[count++] = (struct happening){l->end, LEADERSHIP_ENDED, i, since, 0};
        }
    }
    return count;
}

/* If there are many regional leaders, the timeline leaves out those of the start, or else all. */
static uint32_t gather_groups(const struct run_result *r, struct happening *all)
{
    uint32_t first = 0, count = 0;
    const sim_ns start_end = r->leadership_count > 0 ? r->leaderships[0].begin : SIM_FOREVER;
    while (r->group_leader_count > GROUP_LINES_MAX && first < r->group_leader_count
           && r->group_leaders[first].begin <= start_end)
        first++;
    if (r->group_leader_count - first > GROUP_LINES_MAX)
        return 0;
    for (uint32_t i = first; i < r->group_leader_count; i++)
        all[count++] = (struct happening){r->group_leaders[i].begin, GROUP_LED, i, 0, 0};
    return count;
}

/* Fills `all` with all events except leaderships, unsorted. Returns their number. */
static uint32_t gather(const struct run_record *record, const struct endings *endings,
                       struct happening *all)
{
    const struct run_result *r = &record->result;
    uint32_t count = gather_groups(r, all);
    for (uint32_t i = 0; i < r->fault_count; i++)
        all[count++] = (struct happening){r->faults[i].begin, FAULT_BEGAN, i, 0, 0};
    for (uint32_t i = 0; i < r->storm_count; i++)
        all[count++] = (struct happening){r->storms[i].begin, STORM_BEGAN, i, 0, 0};
    for (uint32_t i = 0; i < r->work_period_count; i++) {
        const struct work_row *p = &r->work_periods[i];
        const bool stops = p->state == WORK_WIND_DOWN && p->end_reason != WORK_END_WIN
                           && p->end_reason != WORK_END_OF_RUN;
        if (p->state == WORK_HANG)
            all[count++] = (struct happening){p->begin, WORK_HUNG, i, 0, 0};
        if (p->end_reason == WORK_END_ON_TIME || stops)
            all[count++] = (struct happening){p->end, WORK_PERIOD_ENDED, i, 0, 0};
    }
    for (uint32_t i = 0; endings != NULL && i < endings->count && i < ENDINGS_MAX; i++)
        all[count++] = (struct happening){endings->items[i].at, PROCESS_ENDED, i, 0, 0};
    for (uint32_t i = 0; i < r->member_event_count; i++) {
        const struct member_row *e = &r->member_events[i];
        if (is_news(r, i))
            all[count++] = (struct happening){
                e->at, e->event <= MEMBER_EVENT_LOST ? REQUEST_ANSWERED : MEMBER_CHANGED, i, 0, 0};
    }
    return count;
}

static bool ends_wait(const struct run_record *record, sim_ns at)
{
    for (uint32_t i = 0; i < record->result.step_count; i++)
        if (record->scenario->steps[i].kind == STEP_WAIT && record->result.steps[i].end == at)
            return true;
    return false;
}

/* A wait for a leader, and the fault that follows it, share the instant of the election. The
 * leader comes first, then the steps in their order, and then what they have caused. */
static void order_by_steps(const struct run_record *record, struct happening *all, uint32_t count)
{
    const struct scenario *s = record->scenario;
    for (struct happening *h = all; s->step_count > 0 && h < all + count; h++) {
        const uint32_t spec = h->kind == FAULT_BEGAN ? record->result.faults[h->index].spec : 0;
        if (h->kind == STEP_ENDED)
            h->turn = h->index + 1;
        else if (h->kind == FAULT_BEGAN)
            h->turn = spec < s->fault_count ? s->faults[spec].step : 0;
        else
            h->turn = h->kind == LEADERSHIP_BEGAN && ends_wait(record, h->at) ? 0 : UINT32_MAX;
    }
}

struct happening *happenings_list(struct arena *arena, const struct run_record *record,
                                  const struct endings *endings, bool with_steps, uint32_t *count)
{
    const struct run_result *r = &record->result;
    size_t room = (size_t) r->fault_count + 2 * (size_t) r->leadership_count + r->member_event_count
                  + 2 * (size_t) r->work_period_count + r->step_count + r->storm_count
                  + GROUP_LINES_MAX + ENDINGS_MAX;
    struct happening *all = arena_array(arena, room, sizeof *all);
    struct happening **last_end
        = arena_array(arena, record->scenario->nodes, sizeof(struct happening *));
    *count = gather(record, endings, all);
    *count += gather_leaderships(r, last_end, all + *count);
    for (uint32_t i = 0; with_steps && i < r->step_count && r->steps[i].outcome >= STEP_PASSED; i++)
        if (r->steps[i].fault == 0 || r->steps[i].outcome != STEP_PASSED) /* a fault has its line */
            all[(*count)++] = (struct happening){r->steps[i].end, STEP_ENDED, i, 0, 0};
    order_by_steps(record, all, *count);
    qsort(all, *count, sizeof *all, by_time);
    return all;
}

void happenings_write_json(struct arena *arena, struct json *j, const struct run_record *record,
                           const struct endings *endings)
{
    uint32_t count = 0;
    struct happening *all = happenings_list(arena, record, endings, true, &count);
    json_begin(j, "happenings", '[');
    for (uint32_t i = 0; i < count; i++) {
        const struct happening *h = &all[i];
        const bool begins = h->kind == LEADERSHIP_BEGAN || h->kind == LEADERSHIP_WENT_ON;
        struct builder b;
        happening_write(record, endings, h, builder_open(&b, arena));
        json_begin(j, NULL, '{');
        json_number(j, "at_ns", h->at);
        json_text(j, "text", builder_close(&b));
        json_node(j, "leader", record->scenario,
                  begins ? record->result.leaderships[h->index].node : NODE_NONE);
        json_bool(j, "begins_storm", h->kind == STORM_BEGAN);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* The index of the first storm with the most rounds. */
static uint32_t largest_storm(const struct run_result *r)
{
    uint32_t largest = 0;
    for (uint32_t i = 1; i < r->storm_count; i++)
        if (r->storms[i].rounds > r->storms[largest].rounds)
            largest = i;
    return largest;
}

/* Whether the cluster was up from the begin of a fault until `until`. */
static bool stays_up(const struct run_result *r, const struct fault_row *f, sim_ns until)
{
    for (uint32_t i = 0; i < r->outage_count && r->outages[i].begin <= until; i++)
        if (r->outages[i].end >= f->begin)
            return false;
    for (uint32_t i = 0; i < r->write_outage_count && r->write_outages[i].begin <= until; i++)
        if (r->write_outages[i].end >= f->begin)
            return false;
    return true;
}

/* Keeps faults that healed without an outage or another event out of the first `most` lines, which
 * they would fill before the first election. Returns the new count. */
static uint32_t skip_quiet_faults(const struct run_record *record, struct happening *all,
                                  uint32_t count, uint32_t most)
{
    const struct run_result *r = &record->result;
    const sim_ns margin = sim_times(times_timeout(record->scenario), QUIET_TIMEOUTS);
    uint32_t kept = 0;
    for (uint32_t i = 0, next = 0; i < count; i++) {
        while (next < count && (next < i || all[next].kind == FAULT_BEGAN))
            next++;
        if (all[i].kind == FAULT_BEGAN && kept < most && next < count) {
            const struct fault_row *f = &r->faults[all[i].index];
            const sim_ns until = sim_add(f->end, margin);
            if (f->lasts && all[next].at > until && stays_up(r, f, until))
                continue;
        }
        all[kept++] = all[i];
    }
    return kept;
}

void happenings_print(struct arena *arena, const struct run_record *record,
                      const struct endings *endings, FILE *out)
{
    const uint32_t most = LINES_MAX;
    uint32_t count = 0;
    struct happening *all = happenings_list(arena, record, endings, false, &count);
    if (all == NULL)
        return;
    const uint32_t whole = count;
    if (count > most)
        count = skip_quiet_faults(record, all, count, most);
    fputs("\nEvents", out);
    if (count < whole)
        fprintf(out, " (skipping %s without an outage)",
                phrase_counted(whole - count, "fault").text);
    fputc('\n', out);
    for (uint32_t i = 0; i < count && i < most; i++)
        print_one(record, endings, &all[i], out);
    if (count == 0)
        wording_put(out, &record->scenario->wording,
                    "  no leader was elected, and no fault began\n");
    if (count > most)
        fprintf(out, "  … and %" PRIu32 " more; --trace FILE writes everything\n", count - most);
    const uint32_t largest = largest_storm(&record->result);
    for (uint32_t i = most; i < count; i++)
        if (all[i].kind == PROCESS_ENDED || (all[i].kind == STORM_BEGAN && all[i].index == largest))
            print_one(record, endings, &all[i], out);
}
