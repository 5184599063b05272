#include "analysis/rate/stalls.h"

/* A random instant falls into one of so many drawn gaps, with chances that follow their lengths. */
static constexpr unsigned PAST_GAPS = 128;
/* A source whose next stall is due lies in the last of so many parts of its gap. */
static constexpr sim_ns GAP_PARTS = 4;

static sim_ns draw_gap(const struct recurrence *r, struct rng *random)
{
    const sim_ns gap = distribution_draw(&r->gaps, random);
    return gap > 0 ? gap : 1;
}

static sim_ns cut_length(const struct recurrence *r, sim_ns length)
{
    if (length > r->length_max)
        return r->length_max;
    return length > 0 ? length : 1;
}

sim_ns stalls_rest_end(const struct rate_model *m, const struct recurrence *r,
                       const struct logged_draw *stall)
{
    return r->is_poisson ? stall->at : stall->at + cut_length(r, stall->length) + m->scale.calm;
}

/* ---- The first stall of each source ---------------------------------------------------------- */

static sim_ns gap_around_instant(const struct recurrence *r, struct rng *random)
{
    sim_ns chosen = 1;
    double total = 0;
    for (unsigned i = 0; i < PAST_GAPS; i++) {
        const sim_ns gap = draw_gap(r, random);
        total += (double) gap;
        if (random_share(random) * total < (double) gap)
            chosen = gap;
    }
    return chosen;
}

static bool has_regular_gaps(const struct recurrence *r)
{
    return r->lengths != NULL && !r->is_poisson;
}

void stalls_draw_past(struct draw_log *log)
{
    for (uint32_t i = 0; i < log->model->everyday.source_count; i++) {
        struct draw_source *s = log->sources[i];
        if (!has_regular_gaps(s->recurrence))
            continue;
        s->past.gap = gap_around_instant(s->recurrence, log->random);
        s->past.age = rng_between(log->random, 0, s->past.gap - 1);
        s->past.length = distribution_draw(&s->recurrence->lengths->distribution, log->random);
    }
}

static void start_drawn(struct draw_log *log, struct draw_source *s, sim_ns now)
{
    const struct recurrence *r = s->recurrence;
    if (r->is_poisson) {
        s->state.next_at = sim_add(now, draw_gap(r, log->random));
        return;
    }
    const struct logged_draw last = {.at = now - s->past.age, .length = s->past.length};
    s->state.next_at = sim_add(last.at, s->past.gap);
    s->state.rests_until = stalls_rest_end(log->model, r, &last);
}

/* Machines that replay one recording each get their own shift. Each run has another leader, so the
 * shifts go by role: otherwise the leaders together would miss some stalls. They change with every
 * second pass, because the runs that count begin within the first one. */
static sim_ns shift_of(const struct hiccup_source *written, node_id leader, sim_ns phase)
{
    const sim_ns period = written->recording->period;
    uint32_t role = written->owner;
    if (leader != NODE_NONE && (role == leader || role == 0))
        role = leader - role; /* the leader changes places with the first member */
    struct rng shifts
        = rng_stream(written->entry, RNG_SWARM, role, (uint64_t) (phase / period / 2));
    return written->shifted && role > 0 ? rng_between(&shifts, 0, period - 1) : 0;
}

static void start_recorded(struct draw_source *s, const struct recording *r, sim_ns shift,
                           sim_ns now, sim_ns phase)
{
    if (r->count == 0)
        return;
    const sim_ns place = (phase % r->period + r->period + shift) % r->period;
    uint32_t next = 0;
    while (next < r->count && r->stalls[next].at < place)
        next++;
    s->state.next_recorded = next % r->count;
    s->state.next_at
        = now + r->stalls[next % r->count].at - place + (next == r->count ? r->period : 0);
}

void stalls_start(struct draw_log *log, node_id leader, sim_ns now, sim_ns phase)
{
    const struct everyday *e = &log->model->everyday;
    for (uint32_t i = 0; i < e->source_count; i++) {
        const struct hiccup_source *written = &e->sources[i];
        if (written->recording != NULL)
            start_recorded(log->sources[i], written->recording, shift_of(written, leader, phase),
                           now, phase);
        else
            start_drawn(log, log->sources[i], now);
    }
}

/* ---- The next one ---------------------------------------------------------------------------- */

struct next_stall stalls_next(const struct draw_log *log)
{
    struct next_stall next = {.at = SIM_FOREVER};
    for (uint32_t i = 0; i < log->model->everyday.source_count; i++) {
        const struct draw_source *s = log->sources[i];
        if (s->state.next_at < next.at)
            next = (struct next_stall){s->state.next_at, i, .is_extra = false};
        if (s->bias.is_on && s->recurrence->takes_extra_stalls && s->hazard > 0
            && s->bias.onset < next.at)
            next = (struct next_stall){s->bias.onset, i, .is_extra = true};
    }
    return next;
}

static void begin_occurrence(struct draw_log *log, struct world *w, uint32_t source, sim_ns length)
{
    length = cut_length(&log->model->recurrences[source], length);
    draw_log_note_stall(log, world_now(w), length);
    struct rng nodes = rng_stream(rng_next(log->random), RNG_FAULT, source, 0);
    world_begin_fault(w, everyday_source_spec(&log->model->everyday, source), length, &nodes);
}

static sim_ns take_recorded(struct source_state *state, const struct recording *r)
{
    const struct recorded_stall *stall = &r->stalls[state->next_recorded];
    state->next_recorded = (state->next_recorded + 1) % r->count;
    const sim_ns gap = r->stalls[state->next_recorded].at - stall->at;
    state->next_at = sim_add(state->next_at, state->next_recorded == 0 ? gap + r->period : gap);
    return stall->length;
}

void stalls_begin(struct draw_log *log, struct world *w, struct next_stall stall)
{
    struct draw_source *s = log->sources[stall.source];
    const struct recurrence *r = s->recurrence;
    const struct recording *recording = log->model->everyday.sources[stall.source].recording;
    sim_assert(stall.at == world_now(w));
    if (recording != NULL) {
        begin_occurrence(log, w, stall.source, take_recorded(&s->state, recording));
        return;
    }
    struct logged_draw draw = {stall.at, .tail = r->lengths, .thousandths = 1000,
                               .is_early = stall.at < s->state.rests_until};
    if (stall.is_extra && (draw.is_early || log->state.failover_count > 0)) {
        s->bias.is_on = false;
        return;
    }
    if (stall.is_extra)
        bias_apply(&s->bias, &draw, &log->model->scale, log->random);
    else
        draw.length = distribution_draw(&r->lengths->distribution, log->random);
    draw_log_take(log, s, &draw);
    s->state.next_at = sim_add(stall.at, draw_gap(r, log->random));
    s->state.rests_until = stalls_rest_end(log->model, r, &draw);
    begin_occurrence(log, w, stall.source, draw.length);
}

void stalls_begin_short(struct draw_log *log, struct world *w, uint32_t source)
{
    const struct recording *recording = log->model->everyday.sources[source].recording;
    sim_ns length = SIM_FOREVER;
    if (recording == NULL)
        length = distribution_draw(&log->model->recurrences[source].lengths->distribution,
                                   log->random);
    else if (recording->count > 0)
        length = recording->stalls[rng_below(log->random, recording->count)].length;
    if (length <= log->model->scale.timeout)
        begin_occurrence(log, w, source, length);
}

/* ---- Regular gaps, and who leads ------------------------------------------------------------- */

/* One of several machines with such stalls. */
static bool has_siblings(const struct everyday *e, uint32_t i)
{
    return (i > 0 && e->sources[i - 1].entry == e->sources[i].entry)
           || (i + 1 < e->source_count && e->sources[i + 1].entry == e->sources[i].entry);
}

bool stalls_repeat_past(struct draw_log *log, struct world *w, sim_ns *age)
{
    const struct rate_model *m = log->model;
    struct draw_source *oldest = NULL;
    uint32_t index = 0;
    for (uint32_t i = 0; i < m->everyday.source_count; i++) {
        struct draw_source *s = log->sources[i];
        const bool matters = s->past.length > m->scale.timeout && s->recurrence->degraded == 0
                             && has_siblings(&m->everyday, i);
        if (matters && s->past.age < *age && (oldest == NULL || s->past.age > oldest->past.age)) {
            oldest = s;
            index = i;
        }
    }
    if (oldest == NULL)
        return false;
    *age = oldest->past.age;
    oldest->past.is_repeated = true;
    begin_occurrence(log, w, index, oldest->past.length);
    return true;
}

void stalls_set_hazards(struct draw_log *log, sim_ns horizon)
{
    for (uint32_t i = 0; i < log->model->everyday.source_count; i++) {
        struct draw_source *s = log->sources[i];
        const sim_ns part = s->past.gap / GAP_PARTS;
        if (s->past.is_repeated && part > horizon)
            s->hazard = s->past.gap - s->past.age <= part ? GAP_PARTS : 0;
    }
}
