/* See retransmission.h. The comments name functions in Linux's net/ipv4. */
#include "sim/network/retransmission.h"

#include "sim/assert.h"

#define INITIAL_WINDOW 10u          /* TCP_INIT_CWND, in packets */
#define SMALLEST_WINDOW 2u          /* cubictcp_recalc_ssthresh */
#define PROBE_MIN (2 * MILLISECOND) /* TCP_TIMEOUT_MIN_US */
#define JIFFY (4 * MILLISECOND)     /* CONFIG_HZ is 250 by default */
#define WHEEL_SLOTS 63              /* kernel/time/timer.c: LVL_START(1) */
#define WHEEL_FACTOR 8              /* LVL_CLK_DIV */

static void plan(struct retransmission *r, enum retransmission_step step, sim_ns at)
{
    r->step = (uint8_t) step;
    r->due = at;
}

/* ---- Timers ---------------------------------------------------------------------------------- */

static sim_ns jiffies_of(sim_ns time)
{
    return (time + JIFFY - 1) / JIFFY;
}

/* The longer the wait, the coarser the level of the wheel that holds the timer. The timer fires
 * when its slot is over (calc_wheel_index in kernel/time/timer.c). */
sim_ns retransmission_timer(const struct retransmission *r, sim_ns now, sim_ns wait)
{
    sim_assert(wait >= 0);
    wait = sim_min(wait, RETRANSMISSION_MAX);
    const sim_ns jiffies = jiffies_of(wait + wait * r->timers.later_percent / 100);
    sim_ns slot = 1;
    while (jiffies >= WHEEL_SLOTS * slot)
        slot *= WHEEL_FACTOR;
    const sim_ns uptime = now % (slot * JIFFY) + r->timers.phase;
    const sim_ns fires = ((uptime / JIFFY + jiffies) / slot + 1) * slot * JIFFY;
    return sim_add(now, fires - uptime);
}

/* ---- What a connection remembers ------------------------------------------------------------- */

/* The sender has measured a round trip that is so much longer than the true one. A shorter round
 * trip than expected raises the deviation only a little (tcp_rtt_estimator). */
static void measure(struct retransmission_memory *m, sim_ns longer)
{
    const sim_ns error = sim_min(longer, RETRANSMISSION_MAX) - m->delay;
    const sim_ns change = (error < 0 ? -error : error) - m->deviation / 4;
    m->delay += error / 8;
    m->deviation += error < 0 && change > 0 ? change / 8 : change;
    const sim_ns margin = m->deviation > RETRANSMISSION_MIN ? m->deviation - RETRANSMISSION_MIN : 0;
    m->margin = margin > m->margin ? margin : m->margin - (m->margin - margin) / 4;
}

/* The packets since the last loss have measured true round trips. Linux counts in microseconds. */
static void catch_up(struct retransmission_memory *m)
{
    for (; m->passed > 0 && m->delay + m->deviation + m->margin >= MICROSECOND; m->passed--)
        measure(m, 0);
    if (m->passed > 0)
        *m = (struct retransmission_memory){.window = m->window};
}

static unsigned window_of(const struct retransmission *r)
{
    return r->memory.window == 0 ? INITIAL_WINDOW : r->memory.window;
}

/* CUBIC keeps 70 % of its window. Only a sender that fills its window gets a larger one again
 * (tcp_is_cwnd_limited). Heartbeats fill it only during a stall, and the model leaves that out. */
void retransmission_note_arrival(struct retransmission *r, sim_ns now)
{
    if (r->repaired != SIM_FOREVER)
        return;
    const unsigned window = window_of(r) * 7 / 10;
    r->memory.window = (uint8_t) (window > SMALLEST_WINDOW ? window : SMALLEST_WINDOW);
    r->repaired = now;
}

/* ---- One loss -------------------------------------------------------------------------------- */

static sim_ns smoothed_round_trip(const struct retransmission *r)
{
    return r->round_trip + r->memory.delay;
}

void retransmission_end(struct retransmission *r)
{
    *r = (struct retransmission){.timers = r->timers, .memory = r->memory};
}

/* The answer to a single packet may be delayed, so its probe waits for RETRANSMISSION_MIN more
 * (tcp_schedule_loss_probe). The timeout is a whole number of jiffies before it doubles
 * (__tcp_set_rto). */
void retransmission_begin(struct retransmission *r, sim_ns now, sim_ns round_trip)
{
    retransmission_end(r);
    catch_up(&r->memory);
    r->oldest_sent = now;
    r->repaired = SIM_FOREVER;
    r->round_trip = sim_min(round_trip, RETRANSMISSION_MAX - RETRANSMISSION_MIN);
    r->room = INITIAL_WINDOW - 1;
    const sim_ns smoothed = smoothed_round_trip(r);
    r->timeout = sim_min(jiffies_of(smoothed + RETRANSMISSION_MIN + r->memory.margin) * JIFFY,
                         RETRANSMISSION_MAX);
    const sim_ns probe = sim_min(2 * smoothed + RETRANSMISSION_MIN, r->timeout);
    plan(r, RETRANSMIT_PROBE, retransmission_timer(r, now, probe));
}

/* In the first round trip, the answers to earlier packets still make room. */
bool retransmission_has_room(const struct retransmission *r, sim_ns now)
{
    if (r->step == RETRANSMIT_NOTHING)
        return true;
    return r->room > 0
           && (r->is_recovering || INITIAL_WINDOW - r->room < window_of(r)
               || now - r->oldest_sent <= r->round_trip);
}

/* A packet counts as lost if a later one has an answer, and its own answer is overdue by a quarter
 * of a round trip (tcp_rack_detect_loss). */
static void expect_answer(struct retransmission *r, sim_ns answer)
{
    if (answer == SIM_FOREVER)
        return;
    sim_ns overdue = sim_add(r->oldest_sent, r->round_trip + r->round_trip / 4);
    sim_ns at = answer >= overdue ? answer : retransmission_timer(r, answer, overdue - answer);
    r->answers++;
    r->has_answers = true;
    if (at <= r->due)
        plan(r, RETRANSMIT_FAST, at);
}

/* Each new packet sets the timer again, but only one probe is sent (tcp_send_loss_probe). */
void retransmission_note_new(struct retransmission *r, sim_ns now, sim_ns answer)
{
    sim_assert(r->room > 0);
    r->room--;
    r->has_later_packets = true;
    if (r->step != RETRANSMIT_FAST && !r->is_recovering) {
        sim_ns probe = 2 * smoothed_round_trip(r) + PROBE_MIN;
        sim_ns timeout = sim_add(r->oldest_sent, r->timeout) - now;
        timeout = timeout > 0 ? timeout : probe;
        if (r->has_probed)
            plan(r, RETRANSMIT_TIMEOUT, retransmission_timer(r, now, timeout));
        else
            plan(r, RETRANSMIT_PROBE, retransmission_timer(r, now, sim_min(probe, timeout)));
    }
    expect_answer(r, answer);
}

bool retransmission_repairs(const struct retransmission *r)
{
    return r->step != RETRANSMIT_PROBE || !r->has_later_packets;
}

void retransmission_note_repeated(struct retransmission *r, sim_ns now, sim_ns answer)
{
    const bool repairs = retransmission_repairs(r);
    sim_assert(r->step != RETRANSMIT_NOTHING);
    if (r->step == RETRANSMIT_PROBE) {
        r->has_probed = true;
    } else if (r->step == RETRANSMIT_FAST) {
        /* Each answer lets one packet leave, and this is the first (tcp_cwnd_reduction). So with
         * little traffic, only the timeout finds out that this packet was lost as well. */
        sim_assert(r->answers > 0);
        r->room = (uint8_t) ((r->is_recovering ? r->room : 0) + r->answers - 1);
        r->is_recovering = true;
    } else { /* tcp_enter_loss, tcp_retransmit_timer. The first answer doubles a window of 1. */
        r->memory.window = SMALLEST_WINDOW;
        r->room = 0;
        r->is_recovering = true;
        r->timeout = sim_min(2 * r->timeout, RETRANSMISSION_MAX);
    }
    plan(r, RETRANSMIT_TIMEOUT, retransmission_timer(r, now, r->timeout));
    /* A receiver that has later packets takes a further repetition for an old duplicate. Its answer
     * has the timestamp of the repetition that arrived first (tcp_sequence, tcp_replace_ts_recent),
     * and the sender measures with that timestamp (tcp_ack_update_rtt). */
    if (repairs && answer != SIM_FOREVER)
        measure(&r->memory, r->has_answers && r->repaired < now ? now - r->repaired : 0);
    if (repairs) {
        r->oldest_sent = now;
        r->answers = 0;
    } else {
        expect_answer(r, answer);
    }
}
