#include "analysis/plot/timeline.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/election/explain.h"
#include "analysis/problems/failed_rounds.h"
#include "analysis/record/message_fields.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/trace_text.h"

/* ---- Lanes ----------------------------------------------------------------------------------- */

static void show(struct timeline *t, unsigned *count, node_id node)
{
    unsigned at = 0;
    while (at < *count && t->shown[at] < node)
        at++;
    const bool is_shown = at < *count && t->shown[at] == node;
    if (is_shown || node == NODE_NONE || *count == TIMELINE_LANES_FEW)
        return;
    memmove(t->shown + at + 1, t->shown + at, ((*count)++ - at) * sizeof node);
    t->shown[at] = node;
}

void timeline_for_picture(struct timeline *t, const struct run_result *r)
{
    const uint32_t total = scenario_node_total(t->scenario);
    unsigned count = 0;
    t->is_picture = true;
    t->shows_few = total > TIMELINE_LANES_MAX;
    if (!t->shows_few)
        return;
    for (uint32_t i = 0; i < r->violation_count; i++)
        if (r->violations[i].promised && r->violations[i].at >= t->from
            && r->violations[i].at <= t->to)
            show(t, &count, r->violations[i].node);
    for (uint32_t i = 0; i < r->leadership_count; i++)
        if (r->leaderships[i].begin <= t->to && r->leaderships[i].end >= t->from)
            show(t, &count, r->leaderships[i].node);
    for (uint32_t i = 0; i < total; i++) /* services first */
        show(t, &count, (t->scenario->nodes + i) % total);
}

int timeline_lane(const struct timeline *t, node_id node)
{
    for (unsigned i = 0; t->shows_few && i < TIMELINE_LANES_FEW; i++)
        if (t->shown[i] == node)
            return (int) i;
    return t->shows_few ? -1 : (int) node;
}

/* ---- Gathering ------------------------------------------------------------------------------- */

static size_t keep_body(struct timeline *t, const struct record *r)
{
    if (r->body == NULL)
        return TIMELINE_NO_BODY;
    const struct message_kind *kind = &t->scenario->algorithm->messages[r->detail];
    size_t size = message_copy_size(kind, r->body), at = t->body_size;
    size_t stride = (size + 15) / 16 * 16;
    if (at + stride > t->body_capacity) { /* bodies differ in size, so this is no array */
        t->body_capacity = 2 * (at + stride);
        t->bodies = memory_resize(t->bodies, t->body_capacity, 1);
    }
    message_copy(t->bodies + at, kind, r->body);
    t->body_size += stride;
    return at;
}

static void keep(struct timeline *t, const struct record *r)
{
    if (t->is_picture && r->at < t->from && t->count == TIMELINE_RECORDS_MAX / 2)
        t->count = t->body_size = 0; /* leaves room for the window itself */
    if (t->count == TIMELINE_RECORDS_MAX) {
        t->too_many = true;
        return;
    }
    struct timeline_record kept = {.record = *r, .body = keep_body(t, r)};
    kept.record.body = NULL;
    ARRAY_APPEND(NULL, t->records, t->count, kept);
}

/* During a callback, an observer cannot ask for the node's role. So this function uses the node's
 * announcements. */
static void keep_state(struct timeline *t, const struct world *w, const struct record *r)
{
    struct timeline_state s = {.at = r->at, .node = r->node, .term = r->term, .running = true};
    s.paused = world_is_paused(w, r->node);
    if (r->kind == RECORD_LED)
        s.role = ROLE_LEADER;
    else if (r->kind == RECORD_CAMPAIGNED)
        s.role = ROLE_CANDIDATE;
    else if (r->kind == RECORD_PRE_CAMPAIGNED)
        s.role = ROLE_PRE_CANDIDATE;
    else if (r->kind == RECORD_CRASHED)
        s.running = false;
    else if (r->kind == RECORD_PAUSED || r->kind == RECORD_RESUMED) {
        struct node_view v = world_view(w, r->node);
        s.role = v.role;
        s.term = v.term;
        s.running = world_is_running(w, r->node);
    }
    ARRAY_APPEND(NULL, t->states, t->state_count, s);
}

/* A record comes before its effects. So this looks at the store of the record before. */
static void keep_lease(struct timeline *t, const struct world *w)
{
    const node_id store = t->last.node;
    if (store == NODE_NONE || store < t->scenario->nodes || t->last.at > t->to)
        return;
    const struct node_view v = world_view(w, store);
    const struct timeline_lease now
        = {store,
           world_is_running(w, store) ? v.leader : NODE_NONE,
           t->last.at,
           SIM_FOREVER,
           v.lease_until == 0 ? SIM_FOREVER : world_true_time(w, store, v.lease_until),
           false};
    size_t i = t->lease_count;
    while (i > 0 && t->leases[i - 1].store != store)
        i--;
    struct timeline_lease *old = i > 0 ? &t->leases[i - 1] : NULL;
    if (old != NULL && old->end == SIM_FOREVER) {
        const bool is_revived = old->expires < now.begin && now.expires > now.begin;
        if (old->holder == now.holder && !is_revived) {
            old->is_renewed |= now.expires > old->expires;
            old->expires = now.expires > now.begin ? now.expires : old->expires;
            return;
        }
        old->end = now.begin;
    }
    if (now.holder != NODE_NONE && (v.lease_until != 0 || old != NULL))
        ARRAY_APPEND(NULL, t->leases, t->lease_count, now);
}

#define STATES                                                                                     \
    (INTEREST(LED) | INTEREST(CAMPAIGNED) | INTEREST(PRE_CAMPAIGNED) | INTEREST(FOLLOWED)          \
     | INTEREST(STEPPED_DOWN) | INTEREST(STARTED) | INTEREST(CRASHED) | INTEREST(PAUSED)           \
     | INTEREST(RESUMED))

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct timeline *t = context;
    keep_lease(t, w);
    t->last = *r;
    if (r->at > t->to || (t->shows_few && timeline_lane(t, r->node) < 0))
        return;
    if ((STATES >> r->kind & 1) != 0)
        keep_state(t, w, r);
    if (r->kind != RECORD_VOTED && r->peer != NODE_NONE && t->shows_few
        && timeline_lane(t, r->peer) < 0)
        return;
    sim_ns margin = t->to - t->from;
    if (r->at >= t->from || (r->kind == RECORD_SENT && r->at >= t->from - margin))
        keep(t, r);
}

struct observer timeline_observer(struct timeline *t)
{
    return (struct observer){.context = t, .interest = INTEREST_ALL, .on_record = on_record};
}

/* Ends the window soon after its last event, if more than a third of it would be empty. */
static void drop_empty_end(struct timeline *t)
{
    if (!t->may_end_early || t->too_many || t->count == 0)
        return;
    const sim_ns last = t->records[t->count - 1].record.at, used = last - t->from;
    if (used <= 0 || t->to - last <= used / 2)
        return;
    t->to = last + used / 6;
    t->focus.max = t->focus.max < t->to ? t->focus.max : t->to;
}

bool timeline_gathered(struct timeline *t, struct failure *failure)
{
    if (t->is_picture)
        drop_empty_end(t);
    if (t->too_many && !t->is_picture)
        return failure_set_user(failure,
                                "this time window has more than %u events; choose a shorter one "
                                "with --from and --to",
                                TIMELINE_RECORDS_MAX);
    return true;
}

void timeline_clear(struct timeline *t)
{
    free(t->records);
    free(t->bodies);
    free(t->states);
    free(t->leases);
    *t = (struct timeline){0};
}

/* ---- Looking up ------------------------------------------------------------------------------ */

const void *timeline_body(const struct timeline *t, const struct timeline_record *r)
{
    return r->body == TIMELINE_NO_BODY ? NULL : t->bodies + r->body;
}

const struct timeline_record *timeline_sending(const struct timeline *t, uint64_t number)
{
    size_t low = 0, high = t->count;
    while (low < high) { /* records are sorted by their numbers */
        size_t middle = low + (high - low) / 2;
        if (t->records[middle].record.number < number)
            low = middle + 1;
        else
            high = middle;
    }
    bool found = low < t->count && t->records[low].record.number == number
                 && t->records[low].record.kind == RECORD_SENT;
    return found ? &t->records[low] : NULL;
}

/* ---- Windows --------------------------------------------------------------------------------- */

/* an earlier beginning would make the election too narrow to see */
#define CAUSE_WITHIN (60 * SECOND)

const struct election_row *timeline_election(const struct run_result *r, uint64_t number,
                                             struct failure *failure)
{
    if (number > 0 && number <= r->election_count)
        return &r->elections[number - 1];
    if (r->election_count == 0)
        failure_set_user(failure,
                         "this run has no election; choose a time window with --from and --to");
    else if (number > 0)
        failure_set_user(failure, "this run has %s",
                         phrase_counted(r->election_count, "election").text);
    else
        return &r->elections[elections_of_start(r) % r->election_count];
    return NULL;
}

static sim_ns earlier(sim_ns at, const struct record *r)
{
    return r != NULL && r->at < at ? r->at : at;
}

/* When the causal chain of an election begins. If the leader was lost, it begins with the loss.
 * Otherwise it begins with the record that set the timer of the first candidate or pre-candidate,
 * or with an earlier problem that still lasted then. */
static sim_ns begin_of_cause(const struct explanation *e, sim_ns begin)
{
    if (e->election->trigger == TRIGGER_STARTUP
        || (e->lost != NULL && (e->timer == NULL || e->lost->at <= e->timer->at)))
        return begin;
    sim_ns at = earlier(begin, e->candidacy);
    const struct record *const parts[]
        = {e->timer, e->armed, e->asked, e->candidate_event, e->leader_event, e->decisive.sent};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        at = earlier(at, parts[i]);
    for (uint32_t i = 0; i < e->outcomes.bad_count; i++)
        at = earlier(at, e->outcomes.bad[i].sent);
    return begin - at <= CAUSE_WITHIN ? at : begin;
}

void timeline_around_election(const struct run_result *result, const struct election_row *row,
                              const struct explanation *e, sim_ns *from, sim_ns *to)
{
    bool vacant = row->lost != TIME_NONE && row->lost < row->started;
    sim_ns lost = vacant ? row->lost : row->started;
    sim_ns begin = begin_of_cause(e, lost);
    sim_ns end = row->recognized != TIME_NONE ? row->recognized : row->decided;
    if (end == TIME_NONE || end < begin)
        end = result->ended_at;
    sim_ns margin = (end - begin) / (begin < lost ? 12 : 3) + 20 * MILLISECOND;
    *from = begin > margin ? begin - margin : 0;
    *to = end + margin < result->ended_at ? end + margin : result->ended_at;
}

/* The time in which the nodes vote. Followers that poll learn the result too late to be in it. */
static struct sim_range focus_of(const struct election_row *row, const struct explanation *e)
{
    sim_ns begin = row->started,
           end = row->recognized > row->decided ? row->recognized : row->decided;
    if (row->decided > begin && (end - begin) / 10 > row->decided - begin)
        end = row->decided + (row->decided - begin);
    if (e->timer != NULL && e->timer->at < begin && begin - e->timer->at < 3 * (end - begin))
        begin = e->timer->at; /* with the pre-vote */
    return (struct sim_range){begin - (end - begin) / 6, end + (end - begin) / 3};
}

bool timeline_choose_election(struct timeline *t, const struct run_record *run, uint64_t number,
                              struct failure *failure)
{
    struct history h = {0};
    struct explanation e;
    const struct election_row *row = timeline_election(&run->result, number, failure);
    const bool known = row != NULL && explain_again(run, row, &h, &e, failure);
    if (known)
        timeline_around_election(&run->result, row, &e, &t->from, &t->to);
    if (known && row->decided != TIME_NONE)
        t->focus = focus_of(row, &e);
    t->may_end_early = known && row->decided != TIME_NONE; /* else the gap is an outage */
    history_clear(&h);
    return known;
}

static void begin_mark(FILE *out, sim_ns at)
{
    fprintf(out, "%" PRId64 ".%09" PRId64 " ! ", at / SECOND, at % SECOND);
}

struct round_marks {
    uint32_t next_storm;
    struct failed_round round; /* the next one */
    bool has_round;
};

/* Writes a line for each further storm and failed round that has begun by `until`. A storm that
 * began before the window has its line at the begin of the window. */
static void mark_rounds(FILE *out, const struct timeline *t, const struct run_result *r,
                        struct round_marks *m, sim_ns until)
{
    for (; m->next_storm < r->storm_count && r->storms[m->next_storm].begin <= until;
         m->next_storm++) {
        const struct storm_row *storm = &r->storms[m->next_storm];
        if (storm->end < t->from)
            continue;
        begin_mark(out, storm->begin < t->from ? t->from : storm->begin);
        fprintf(out, "%s\n", storm_row_words(storm).text);
    }
    for (; m->has_round && m->round.begin <= until; m->has_round = failed_round_next(r, &m->round))
        if (m->round.begin >= t->from) {
            begin_mark(out, m->round.begin);
            fprintf(out, "%s\n", failed_round_words(&m->round).text);
        }
}

/* Writes a line for each step from *next on that has ended by `until`, and moves *next on. */
static void mark_steps(FILE *out, const struct timeline *t, const struct run_record *run,
                       uint32_t *next, sim_ns until)
{
    for (; *next < run->result.step_count; ++*next) {
        const struct step_row *row = &run->result.steps[*next];
        if (row->outcome < STEP_PASSED || row->end > until)
            return;
        if (row->end < t->from)
            continue;
        begin_mark(out, row->end);
        steps_write_outcome(out, run, *next);
        fputc('\n', out);
    }
}

void timeline_write_text(FILE *out, const struct timeline *t, const struct run_record *run)
{
    const struct violation_row *rows = run->result.violations;
    uint32_t next = 0, next_step = 0, count = run->result.violation_count;
    struct round_marks rounds = {0};
    rounds.has_round = failed_round_next(&run->result, &rounds.round);
    while (next < count && rows[next].at < t->from)
        next++;
    for (size_t i = 0; i < t->count; i++) {
        struct record r = t->records[i].record;
        if (r.at < t->from)
            continue;
        r.body = timeline_body(t, &t->records[i]);
        trace_text_mark(out, t->scenario, rows, count, &next, r.at - 1);
        mark_steps(out, t, run, &next_step, r.at - 1);
        mark_rounds(out, t, &run->result, &rounds, r.at - 1);
        trace_text_write(out, t->scenario, &r);
    }
    trace_text_mark(out, t->scenario, rows, count, &next, t->to);
    mark_steps(out, t, run, &next_step, t->to);
    mark_rounds(out, t, &run->result, &rounds, t->to);
}
