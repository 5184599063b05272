#include "sim/observe/clients.h"

#include <string.h>

#include "sim/cluster/times.h"

/* The operations that began at one instant: one for each acting leader. If one of them succeeds, a
 * client could write at that instant. */
struct attempt {
    sim_ns begun;
    sim_ns accepted_at; /* the first success, or TIME_NONE */
    uint32_t waiting;   /* operations without an answer */
};

struct clients {
    const struct sim_memory *memory;
    const struct scenario *scenario;
    void *attempts; /* in order of `begun`; those before `first` are decided */
    uint32_t attempt_capacity, first, attempt_count;
    void *outages; /* of struct write_outage */
    uint32_t outage_capacity;
    sim_ns failing_since;     /* the start of the first failed operation, or TIME_NONE */
    sim_ns counted_until;     /* the end of the last outage, or else the first success */
    sim_ns succeeded_at;      /* the latest success of the decided attempts */
    struct sim_range failing; /* see clients_fail_waiting() */
    struct client_view view;
    bool has_written; /* one of the decided attempts has succeeded, or an outage has begun */
    bool out_of_memory;
};

/* ---- Outages --------------------------------------------------------------------------------- */

static void end_outage(struct clients *c, sim_ns at)
{
    struct client_view *v = &c->view;
    sim_assert(c->failing_since != TIME_NONE);
    sim_assert(at >= c->failing_since);
    if (!memory_reserve(c->memory, &c->outages, &c->outage_capacity, sizeof(struct write_outage),
                        v->outage_count + 1)) {
        c->out_of_memory = true;
        return;
    }
    struct write_outage *outages = c->outages;
    outages[v->outage_count++] = (struct write_outage){c->failing_since, at};
    c->counted_until = at;
    c->failing_since = TIME_NONE;
}

/* The first success of this attempt and all later ones, which may have been faster. */
static sim_ns first_success(const struct clients *c, const struct attempt *a)
{
    const struct attempt *end = (const struct attempt *) c->attempts + c->attempt_count;
    sim_ns first = a->accepted_at;
    for (const struct attempt *later = a + 1; later < end && later->begun < first; later++)
        if (later->accepted_at != TIME_NONE && later->accepted_at < first)
            first = later->accepted_at;
    return first;
}

/* Slow operations overlap, so a failed one can have begun within the last outage. */
static void decide(struct clients *c, const struct attempt *a)
{
    if (a->accepted_at == TIME_NONE) {
        if (c->has_written && c->failing_since == TIME_NONE)
            c->failing_since = a->begun > c->counted_until ? a->begun : c->counted_until;
        return;
    }
    if (a->accepted_at > c->succeeded_at)
        c->succeeded_at = a->accepted_at;
    if (c->has_written && c->failing_since == TIME_NONE)
        return;
    const sim_ns success = first_success(c, a);
    if (!c->has_written)
        c->counted_until = success;
    else if (success > c->failing_since)
        end_outage(c, success);
    c->has_written = true;
    c->failing_since = TIME_NONE;
}

/* ---- Attempts -------------------------------------------------------------------------------- */

static bool is_late(const struct scenario *scenario, sim_ns begun, sim_ns at)
{
    sim_ns timeout = scenario->workload.timeout;
    sim_assert(at >= begun);
    return timeout > 0 && at - begun > timeout;
}

/* Decides, in order of their start, all attempts that have their answers or whose clients have
 * given up. */
static void decide_until(struct clients *c, sim_ns now)
{
    sim_assert(c->first <= c->attempt_count);
    const struct attempt *attempts = c->attempts;
    for (; c->first < c->attempt_count; c->first++) {
        const struct attempt *a = &attempts[c->first];
        if (a->waiting > 0 && !is_late(c->scenario, a->begun, now))
            return;
        c->view.operations += a->waiting;
        decide(c, a);
    }
    c->first = c->attempt_count = 0;
}

/* Moves the undecided attempts to the front when that makes much room: so the array stays as short
 * as a timeout is. */
static bool make_room(struct clients *c)
{
    sim_assert(c->attempt_count == c->attempt_capacity);
    struct attempt *attempts = c->attempts;
    if (c->first > 0 && c->first >= c->attempt_count / 2) {
        c->attempt_count -= c->first;
        memmove(attempts, attempts + c->first, c->attempt_count * sizeof *attempts);
        c->first = 0;
    }
    return memory_reserve(c->memory, &c->attempts, &c->attempt_capacity, sizeof *attempts,
                          c->attempt_count + 1);
}

void clients_begin(struct clients *c, sim_ns at)
{
    decide_until(c, at);
    struct attempt *attempts = c->attempts;
    if (c->attempt_count > 0 && attempts[c->attempt_count - 1].begun == at) {
        attempts[c->attempt_count - 1].waiting++;
        return;
    }
    sim_assert(c->attempt_count == 0 || attempts[c->attempt_count - 1].begun < at);
    if (c->attempt_count == c->attempt_capacity && !make_room(c)) {
        c->out_of_memory = true;
        return;
    }
    attempts = c->attempts;
    attempts[c->attempt_count++]
        = (struct attempt){.begun = at, .accepted_at = TIME_NONE, .waiting = 1};
}

static struct attempt *find_attempt(const struct clients *c, sim_ns begun)
{
    struct attempt *attempts = c->attempts;
    uint32_t low = c->first, high = c->attempt_count;
    sim_assert(low <= high);
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (attempts[middle].begun < begun)
            low = middle + 1;
        else
            high = middle;
    }
    sim_assert(c->out_of_memory || (low < c->attempt_count && attempts[low].begun == begun));
    return low < c->attempt_count ? &attempts[low] : NULL;
}

/* ---- Records --------------------------------------------------------------------------------- */

static inline void answer(struct clients *c, sim_ns begun, sim_ns at, bool accepted)
{
    decide_until(c, at);
    struct attempt *a = is_late(c->scenario, begun, at) ? NULL : find_attempt(c, begun);
    if (a == NULL)
        return;
    sim_assert(a->waiting > 0);
    a->waiting--;
    c->view.operations++;
    if (!accepted)
        return;
    c->view.accepted++;
    if (a->accepted_at == TIME_NONE)
        a->accepted_at = at;
}

void clients_answer(struct clients *c, sim_ns begun, sim_ns at, bool accepted)
{
    answer(c, begun, at, accepted);
}

static void on_record(void *context, const struct world *, const struct record *r)
{
    sim_assert(r->kind == RECORD_OPERATION);
    sim_assert(r->detail <= OPERATION_NO_LEADER);
    if ((r->flags & OPERATION_HAS_NO_CLIENT) == 0)
        answer(context, r->value, r->at, r->detail == OPERATION_ACCEPTED);
}

void clients_end_start(struct clients *c, sim_ns at)
{
    const bool has_clients = c->view.operations + c->attempt_count > 0;
    if (!has_clients || c->view.accepted > 0)
        return;
    c->has_written = true;
    c->failing_since = c->counted_until = at;
}

void clients_count_failures(struct clients *c, sim_ns now)
{
    if (c->has_written || c->view.accepted > 0)
        return;
    decide_until(c, now); /* these writes belong to the start */
    c->has_written = true;
    c->counted_until = now;
}

/* ---- Operations that still wait -------------------------------------------------------------- */

static bool waits(const struct attempt *a)
{
    return a->waiting > 0 && a->accepted_at == TIME_NONE;
}

/* On a slow network, operations always wait, but their answers keep coming. */
sim_ns clients_stalled_since(const struct clients *c, sim_ns now)
{
    const struct attempt *attempts = c->attempts;
    sim_ns succeeded_at = c->succeeded_at;
    uint32_t i = c->first;
    for (; i < c->attempt_count && !waits(&attempts[i]); i++)
        if (attempts[i].accepted_at > succeeded_at)
            succeeded_at = attempts[i].accepted_at;
    if (i == c->attempt_count || c->view.accepted == 0)
        return TIME_NONE;
    const struct workload *load = &c->scenario->workload;
    const sim_ns usual = sim_add(distribution_upper(&load->duration), times_handover(c->scenario));
    const bool stalls
        = now - attempts[i].begun > usual && now - succeeded_at > sim_add(load->interval, usual);
    return stalls ? attempts[i].begun : TIME_NONE;
}

void clients_fail_waiting(struct clients *c, struct sim_range begun)
{
    c->failing = begun;
}

static bool will_fail(const struct clients *c, sim_ns begun)
{
    return c->failing.min <= begun && begun < c->failing.max;
}

sim_ns clients_failing_since(const struct clients *c, sim_ns now)
{
    return c->failing_since == TIME_NONE && will_fail(c, now) ? c->failing.min : c->failing_since;
}

void clients_stop(struct clients *c, sim_ns at)
{
    decide_until(c, at);
    sim_assert(c->view.accepted <= c->view.operations);
    const struct attempt *attempts = c->attempts;
    for (uint32_t i = c->first; i < c->attempt_count; i++) {
        const struct attempt *a = &attempts[i];
        /* The success that has just ended an outage is followed by those of the next operations. */
        if (!waits(a) || (will_fail(c, a->begun) && a->begun >= c->counted_until))
            decide(c, a);
    }
    if (c->failing_since != TIME_NONE) {
        end_outage(c, at);
        c->view.outage_is_open = !c->out_of_memory;
    }
    c->first = c->attempt_count = 0;
    c->view.outages = c->outages;
}

static void on_end(void *context, const struct world *, sim_ns at)
{
    clients_stop(context, at);
}

/* ---- Outside --------------------------------------------------------------------------------- */

struct clients *clients_create(const struct sim_memory *memory, const struct scenario *scenario)
{
    struct clients *c = memory_zeroed(memory, sizeof *c);
    if (c == NULL)
        return NULL;
    c->memory = memory;
    c->scenario = scenario;
    clients_reset(c);
    return c;
}

void clients_reset(struct clients *c)
{
    c->first = c->attempt_count = 0;
    c->failing_since = TIME_NONE;
    c->counted_until = c->succeeded_at = 0;
    c->failing = (struct sim_range){0};
    c->view = (struct client_view){0};
    c->has_written = false;
    c->out_of_memory = false;
}

void clients_destroy(struct clients *c)
{
    if (c == NULL)
        return;
    memory_release(c->memory, c->attempts, c->attempt_capacity * sizeof(struct attempt));
    memory_release(c->memory, c->outages, c->outage_capacity * sizeof(struct write_outage));
    memory_release(c->memory, c, sizeof *c);
}

struct observer clients_observer(struct clients *c)
{
    return (struct observer){
        .context = c, .interest = INTEREST(OPERATION), .on_record = on_record, .on_end = on_end};
}

bool clients_gave_up(const struct scenario *scenario, const struct record *r)
{
    sim_assert(r->kind == RECORD_OPERATION);
    return (r->flags & OPERATION_HAS_NO_CLIENT) != 0 || is_late(scenario, r->value, r->at);
}

const struct client_view *clients_view(const struct clients *c)
{
    return &c->view;
}

bool clients_out_of_memory(const struct clients *c)
{
    return c->out_of_memory;
}

struct write_outage *clients_outages(struct clients *c, uint32_t **count, sim_ns *failing_since)
{
    *count = &c->view.outage_count;
    *failing_since = c->failing_since;
    return c->outages;
}
