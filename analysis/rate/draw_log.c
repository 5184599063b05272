#include "analysis/rate/draw_log.h"

#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"

static constexpr sim_ns EPISODE_UNITS = 3; /* without an alarm */
static constexpr size_t BUCKETS_MAX = 1 << 16;

static struct draw_source *add_source(struct draw_log *log, struct draw_source source)
{
    struct draw_source *added = arena_array(&log->arena, 1, sizeof *added);
    *added = source;
    added->state.next_at = added->saved.next_at = SIM_FOREVER;
    ARRAY_APPEND(&log->arena, log->sources, log->source_count, added);
    return added;
}

void draw_log_open(struct draw_log *log, const struct rate_model *model, struct rng *random)
{
    const size_t nodes = scenario_node_total(model->everyday.written);
    *log = (struct draw_log){
        model, random, .bucket_count = nodes * nodes < BUCKETS_MAX ? nodes * nodes : BUCKETS_MAX};
    log->buckets = memory_array(log->bucket_count, sizeof *log->buckets);
    for (uint32_t i = 0; i < model->everyday.source_count; i++)
        (void) add_source(log,
                          (struct draw_source){.recurrence = &model->recurrences[i], .hazard = 1});
}

void draw_log_close(struct draw_log *log)
{
    for (size_t i = 0; i < log->source_count; i++)
        free(log->sources[i]->draws);
    free(log->alarms);
    free(log->buckets);
    arena_free(&log->arena);
}

/* ---- Alarms ---------------------------------------------------------------------------------- */

static void raise_alarm(struct draw_log *log, sim_ns at, sim_ns until)
{
    if (until > log->state.quiet_at)
        log->state.quiet_at = until;
    if (log->state.failover_count == 0)
        ARRAY_APPEND(NULL, log->alarms, log->state.alarm_count, (struct alarm){at, until});
}

/* The end of a stall can depose the leader, too, as when an isolated follower returns. */
void draw_log_note_stall(struct draw_log *log, sim_ns now, sim_ns length)
{
    const struct time_scale *scale = &log->model->scale;
    if (length <= scale->timeout / 2)
        return;
    const sim_ns until = now + (length < scale->stall_max ? length : scale->stall_max);
    if (until > log->state.stalls_end)
        log->state.stalls_end = until;
    raise_alarm(log, now, until);
}

static void take_record(void *context, const struct world *w, const struct record *r)
{
    struct draw_log *log = context;
    struct log_state *s = &log->state;
    s->campaigns += r->kind == RECORD_PRE_CAMPAIGNED || r->kind == RECORD_CAMPAIGNED;
    if (r->kind == RECORD_PRE_CAMPAIGNED) /* it changes nothing yet */
        return;
    raise_alarm(log, r->at, r->at);
    s->election_at = r->at;
    s->election_steps++;
    const struct election_row *row = world_last_election(w);
    if (row == NULL || row->false_failover == FALSE_FAILOVER_NONE
        || row->number <= s->last_failover)
        return;
    s->last_failover = row->number;
    if (s->failover_count++ == 0) {
        s->failover_at = r->at;
        s->suspect = row->suspect;
        s->deposed = row->previous_leader;
    }
}

struct observer draw_log_observer(struct draw_log *log)
{
    const uint64_t campaigns = INTEREST(PRE_CAMPAIGNED) | INTEREST(CAMPAIGNED);
    return (struct observer){log, campaigns | INTEREST(STEPPED_DOWN) | INTEREST(LED),
                             .on_record = take_record};
}

sim_ns draw_log_episode_end(const struct draw_log *log, sim_ns begin)
{
    const struct time_scale *scale = &log->model->scale;
    sim_ns end = begin + EPISODE_UNITS * scale->unit;
    size_t i = log->state.alarm_count;
    while (i > 0 && log->alarms[i - 1].at > begin)
        i--;
    for (; i < log->state.alarm_count && log->alarms[i].at <= end; i++)
        if (log->alarms[i].until + scale->calm > end)
            end = log->alarms[i].until + scale->calm;
    return end < begin + scale->episode_max ? end : begin + scale->episode_max;
}

/* ---- Draws ----------------------------------------------------------------------------------- */

void draw_log_take(struct draw_log *log, struct draw_source *source, struct logged_draw *draw)
{
    if (log->state.failover_count > 0)
        return;
    draw->election_steps = log->state.election_steps;
    const bool waits_for_extra_stall
        = source->recurrence != NULL && source->recurrence->takes_extra_stalls;
    if (source->bias.is_on && draw->at >= source->bias.onset && !waits_for_extra_stall)
        bias_apply(&source->bias, draw, &log->model->scale, log->random);
    ARRAY_APPEND(NULL, source->draws, source->state.draw_count, *draw);
}

static struct draw_source *source_of(struct draw_log *log, node_id from, node_id to)
{
    const size_t link = (size_t) from * scenario_node_total(log->model->everyday.written) + to;
    struct draw_source **bucket
        = &log->buckets[link < log->bucket_count ? link : link % BUCKETS_MAX];
    for (struct draw_source *s = *bucket; s != NULL; s = s->next_in_bucket)
        if (s->from == from && s->to == to)
            return s;
    return *bucket = add_source(log, (struct draw_source){from, to, .next_in_bucket = *bucket});
}

void draw_log_take_sampled(struct draw_log *log, struct sampled_draw *sampled, sim_ns now)
{
    /* TCP stalls if either a packet or its answer is lost, so one bias must reach both. */
    const bool is_answer = sampled->purpose == DRAW_ANSWER;
    struct draw_source *source = is_answer ? source_of(log, sampled->to, sampled->from)
                                           : source_of(log, sampled->from, sampled->to);
    const struct tail_table *tail = source->latest.tail;
    if (tail == NULL || !tail_is_of(tail, sampled->lengths))
        tail = model_tail(log->model, sampled->lengths);
    sim_assert(tail != NULL);
    struct logged_draw draw = {now,
                               sampled->length,
                               tail,
                               (double) sampled->loss * 0x1p-32,
                               sampled->thousandths,
                               .purpose = sampled->purpose,
                               .is_lost = sampled->is_lost};
    draw_log_take(log, source, &draw);
    source->latest = draw;
    sampled->length = draw.length;
    sampled->is_lost = draw.is_lost;
    if (draw.purpose == DRAW_SYNC)
        draw_log_note_stall(log, now, draw.length);
}

/* ---- Going back ------------------------------------------------------------------------------ */

void draw_log_forget(struct draw_log *log, sim_ns now)
{
    log->since = now;
    log->state.alarm_count = log->state.failover_count = 0;
    for (size_t i = 0; i < log->source_count; i++)
        log->sources[i]->state.draw_count = 0;
}

void draw_log_save(struct draw_log *log)
{
    log->saved = log->state;
    for (size_t i = 0; i < log->source_count; i++)
        log->sources[i]->saved = log->sources[i]->state;
}

void draw_log_restore(struct draw_log *log)
{
    log->state = log->saved;
    for (size_t i = 0; i < log->source_count; i++) {
        log->sources[i]->state = log->sources[i]->saved;
        log->sources[i]->bias.is_on = false;
    }
}
