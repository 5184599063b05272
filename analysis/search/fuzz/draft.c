#include "analysis/search/fuzz/draft.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/search/fuzz/strategy.h"
#include "scenarios/language/read/guard.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/times.h"
#include "sim/observe/stuck.h"

#define USUAL_LENGTH (30 * TIMEOUTS)
#define SLOW_STARTER_LENGTH (120 * TIMEOUTS)
#define DELAY_MAX (10 * MILLISECOND) /* other timeouts of the code may be far shorter */
#define DRIFT_MAX (SECOND / 5)
#define READ_BACK_MIN (60 * SECOND)
#define STAGGER_MAX (100 * MILLISECOND)
#define SKEW_LENGTH (10 * TIMEOUTS) /* in a run that checks liveness */
#define SEED_MAX 1000000u

static const struct move moves[] = {
    {"crash: leader", 4, 0, MOVE_RESTARTS_ONE},
    {"crash: follower", 4, 0, MOVE_RESTARTS_ONE},
    {"crash: random", 4, 0, MOVE_RESTARTS_ONE},
    {"crash: majority", 4, 0, MOVE_RESTARTS_MANY},
    {"crash: all", 4, 0, MOVE_RESTARTS_MANY},
    {"kill: leader", 2, CAN_KILL, MOVE_RESTARTS_ONE},
    {"kill: random", 2, CAN_KILL, MOVE_RESTARTS_ONE},
    {"stop: leader", 2, 0, MOVE_RESTARTS_ONE},
    {"stop: random", 1, 0, MOVE_RESTARTS_ONE},
    {"wipe: random", 2, CAN_WIPE | CAN_RESTART_OFTEN, MOVE_IS_INSTANT},
    {"isolate: leader", 5, CAN_CUT, MOVE_LASTS},
    {"isolate: leader, direction: in", 2, CAN_CUT, MOVE_LASTS},
    {"isolate: leader, direction: out", 2, CAN_CUT, MOVE_LASTS},
    {"isolate: follower", 2, CAN_CUT, MOVE_LASTS},
    {"isolate: follower, direction: in", 1, CAN_CUT, MOVE_LASTS},
    {"isolate: minority", 2, CAN_CUT, MOVE_LASTS},
    {"partition: halves", 3, CAN_CUT, MOVE_LASTS},
    {"partition: majority", 3, CAN_CUT, MOVE_LASTS},
    {"partition: ring", 1, CAN_CUT, MOVE_LASTS},
    {"partition: {bridge: random}", 2, CAN_CUT, MOVE_LASTS},
    {"block: {from: leader, to: follower}", 3, CAN_CUT, MOVE_LASTS},
    {"block: {from: follower, to: leader}", 2, CAN_CUT, MOVE_LASTS},
    {"block: {from: random, to: random}", 2, CAN_CUT, MOVE_LASTS},
    {"hold: {from: leader, to: follower}", 3, CAN_CUT, MOVE_LASTS},
    {"hold: {from: follower, to: leader}", 3, CAN_CUT, MOVE_LASTS},
    {"hold: {from: random, to: all}", 3, CAN_CUT, MOVE_LASTS},
    {"hold: {from: all, to: random}", 3, CAN_CUT, MOVE_LASTS},
    {"pause: leader", 4, CAN_PAUSE, MOVE_LASTS},
    {"pause: random", 3, CAN_PAUSE, MOVE_LASTS},
    {"disk_stall: leader", 3, CAN_STALL, MOVE_LASTS},
    {"disk_stall: random", 3, CAN_STALL, MOVE_LASTS},
    {"transfer: follower", 12, CAN_TRANSFER, MOVE_IS_INSTANT},
    {"campaign: follower", 5, CAN_CAMPAIGN, MOVE_IS_INSTANT},
    {"crash: s1", 3, CAN_CRASH_STORE, MOVE_RESTARTS_SERVICE},
    {"crash: store", 3, CAN_CRASH_STORE, MOVE_RESTARTS_SERVICE},
    {"hold: {from: store, to: random}", 4, CAN_LOSE_STORE | CAN_CUT, MOVE_LASTS},
    {"hold: {from: leader, to: store}", 4, CAN_LOSE_STORE | CAN_CUT, MOVE_LASTS},
};

/* ---- Draws ----------------------------------------------------------------------------------- */

uint32_t draft_below(struct draft *d, uint32_t bound)
{
    return (uint32_t) rng_below(&d->rng, bound);
}

bool draft_one_in(struct draft *d, uint32_t count)
{
    return draft_below(d, count) == 0;
}

static uint32_t weight_of(const struct draft *d, const struct move *move)
{
    const uint32_t implied = move->kind >= MOVE_RESTARTS_ONE ? CAN_RESTART : 0;
    return target_can(d->target, move->needs | implied) ? move->weight : 0;
}

const struct move *draft_move(struct draft *d, const struct move *table, size_t count)
{
    uint32_t total = 0;
    for (size_t i = 0; i < count; i++)
        total += weight_of(d, &table[i]);
    uint32_t left = draft_below(d, total);
    for (; left >= weight_of(d, table); table++)
        left -= weight_of(d, table);
    return table;
}

const struct move *draft_any_move(struct draft *d)
{
    return DRAFT_MOVE(d, moves);
}

struct span draft_any_length(struct draft *d)
{
    const struct span lengths[] = {SPAN_INSTANT, {50, 500}, {500, 2000}, {2000, 6000}};
    return DRAFT_PICK(d, lengths);
}

/* ---- Times ----------------------------------------------------------------------------------- */

struct phrase draft_duration(sim_ns time)
{
    char text[UNIT_TEXT_MAX];
    write_duration(text, time < MICROSECOND ? MICROSECOND : time - time % MICROSECOND);
    return phrase_format("%s", text);
}

static sim_ns scaled(const struct draft *d, uint32_t time)
{
    return sim_times(d->target->timeout / TIMEOUTS, time);
}

struct phrase draft_scaled(const struct draft *d, uint32_t time)
{
    return draft_duration(scaled(d, time));
}

struct phrase draft_span(const struct draft *d, struct span span)
{
    return phrase_format("%s..%s", draft_scaled(d, span.min).text, draft_scaled(d, span.max).text);
}

/* ---- Faults ---------------------------------------------------------------------------------- */

void draft_fault(struct draft *d, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    fputs("  - {", d->faults);
    vfprintf(d->faults, format, arguments);
    fputs("}\n", d->faults);
    va_end(arguments);
}

void draft_add(struct draft *d, const char *time, const struct move *move, struct span length)
{
    if (move->kind == MOVE_IS_INSTANT)
        draft_fault(d, "%s, %s", time, move->text);
    else
        draft_fault(d, "%s, for: %s, %s", time, draft_span(d, length).text, move->text);
}

void draft_repeat(struct draft *d, const struct move *move, struct span gap, struct span length)
{
    static const uint32_t restart_gaps[] = {[TARGET_MODEL] = 0,
                                            [TARGET_PROGRAM] = TIMEOUTS,
                                            [TARGET_SERVER] = TIMEOUTS,
                                            [TARGET_SLOW_STARTER] = 15 * TIMEOUTS};
    const uint32_t starts
        = move->kind == MOVE_RESTARTS_MANY ? 3 : (uint32_t) (move->kind == MOVE_RESTARTS_ONE);
    const bool is_real_service
        = move->kind == MOVE_RESTARTS_SERVICE && d->target->kind >= TARGET_SERVER;
    const uint32_t least = is_real_service ? 8 * TIMEOUTS : starts * restart_gaps[d->target->kind];
    if (2 * least > d->length) { /* the run could end before the first gap does */
        const sim_ns first = d->target->startup, last = first + scaled(d, d->length - TIMEOUTS);
        const struct phrase at
            = phrase_format("at: %s..%s", draft_duration(first).text, draft_duration(last).text);
        draft_add(d, at.text, move, length);
        return;
    }
    if (gap.min < least)
        gap = (struct span){least, 2 * least};
    draft_add(d, phrase_format("every: %s", draft_span(d, gap).text).text, move, length);
}

void draft_rhythms(struct draft *d, uint32_t count)
{
    static const struct span gaps[] = {{300, 1000}, {1000, 3000}, {3000, 8000}};
    for (uint32_t i = 0; i < count; i++) {
        const struct move *move = draft_any_move(d);
        const struct span length = draft_any_length(d);
        struct span gap = DRAFT_PICK(d, gaps);
        while (move->kind != MOVE_IS_INSTANT && gap.max < length.max) /* or it would never end */
            gap = DRAFT_PICK(d, gaps);
        draft_repeat(d, move, gap, length);
    }
    if (count > 0 && target_can(d->target, CAN_JUMP) && draft_one_in(d, 8)) {
        const char *sign = draft_one_in(d, 2) ? "-" : "";
        draft_fault(d, "every: %s, clock_jump: random, by: %s%s", draft_span(d, gaps[2]).text, sign,
                    draft_scaled(d, TIMEOUTS).text);
    }
}

void draft_hardships(struct draft *d)
{
    if (!target_can(d->target, CAN_CUT))
        return;
    const uint32_t disk = draft_below(d, 3), network = draft_below(d, 6);
    if (disk > 0)
        d->sync = phrase_format("exponential(%s)", draft_scaled(d, disk == 1 ? 33 : 166).text);
    if (network < 2)
        draft_fault(d, "at: 0s, latency: exponential(%s)",
                    draft_scaled(d, network ? 66 : 250).text);
    else if (network == 2)
        draft_fault(d, "at: 0s, latency: \"lognormal(%s, 2)\"", draft_scaled(d, 50).text);
    if (draft_one_in(d, 4))
        draft_fault(d, "at: 0s, loss: %s", draft_one_in(d, 2) ? "5%" : "25%");
}

/* ---- The whole scenario ---------------------------------------------------------------------- */

sim_ns draft_usual_delay(const struct target *t)
{
    const struct algorithm *a = t->base->algorithm;
    const sim_ns allowed = a->delay_bound != NULL ? a->delay_bound(t->base->config) / 2 : DELAY_MAX;
    const sim_ns delay = t->timeout / 30 < DELAY_MAX ? t->timeout / 30 : DELAY_MAX;
    return delay < allowed ? delay : allowed;
}

static void draw_setting(struct draft *d)
{
    static const uint32_t sizes[] = {0, 0, 0, 0, 1, 1, 2, 2, 2, 3}; /* 3 and 5 are the usual ones */
    static const uint32_t intervals[] = {0, 250, 250, TIMEOUTS, 5 * TIMEOUTS};
    const struct target *t = d->target;
    const sim_ns delay = draft_usual_delay(t);
    d->nodes = t->sizes[DRAFT_PICK(d, sizes) % t->size_count];
    d->spares = t->base->spares;
    d->length = t->kind == TARGET_SLOW_STARTER ? SLOW_STARTER_LENGTH : USUAL_LENGTH;
    d->sync = draft_duration(delay / 10);
    d->latency = phrase_format("%s..%s", d->sync.text, draft_duration(delay).text);
    d->duplicates = target_can(t, CAN_CUT) && draft_one_in(d, 2);
    d->write_interval = DRAFT_PICK(d, intervals);
}

/* The user's workload stays, because expectations depend on its guard. */
static void write_workload(FILE *out, const struct draft *d)
{
    const struct scenario *s = d->target->base;
    const struct yaml *own = yaml_find(scenario_tree(s), "workload", NULL);
    const bool has_own = s->workload.interval > 0;
    const uint32_t guard
        = has_own || s->workload.guard_written ? s->workload.guard : guard_default(s);
    const bool is_useful = guard != GUARD_NONE || scenario_replicates_writes(s);
    const bool adds_writes
        = !has_own && is_useful && d->write_interval > 0 && !scenario_has_client(s);
    const bool keeps_keys = has_own || (own != NULL && scenario_separates_work(s));
    if (!keeps_keys && !adds_writes)
        return;
    fprintf(out, "workload: {guard: %s", operation_guard_names[guard]);
    if (s->workload.acknowledged_by != ACKNOWLEDGED_BY_AUTO)
        fprintf(out, ", acknowledged_by: %s", acknowledged_by_words[s->workload.acknowledged_by]);
    if (adds_writes)
        fprintf(out, ", interval: %s", draft_scaled(d, d->write_interval).text);
    for (uint32_t i = 0; keeps_keys && i < own->count; i++) {
        const char *key = own->entries[i].key->text;
        const bool is_drawn = adds_writes && strcmp(key, "interval") == 0;
        if (is_drawn || strcmp(key, "guard") == 0 || strcmp(key, "acknowledged_by") == 0)
            continue;
        fprintf(out, ", %s: ", key);
        yaml_write(out, own->entries[i].value);
    }
    fputs("}\n", out);
}

void draft_write_stagger(FILE *out, const struct target *t)
{
    const bool is_quick = t->timeout > 0 && t->timeout / 4 < STAGGER_MAX;
    if (t->kind != TARGET_MODEL && !target_trusts_clocks(t))
        fprintf(out, "clock: {offset: 0s..%s}\n",
                draft_duration(is_quick ? t->timeout / 4 : STAGGER_MAX).text);
}

/* One clock runs at another rate, or jumps. It is right again long before liveness is judged. */
static void skew_clock(struct draft *d)
{
    static const int rates[] = {-80, -50, -20, 25, 80};
    const struct target *t = d->target;
    const uint32_t node = 1 + draft_below(d, d->nodes);
    const uint32_t length = d->expects_leader ? SKEW_LENGTH : d->length;
    const struct phrase end = draft_duration(t->startup + scaled(d, length - TIMEOUTS / 10));
    d->skews_clocks = true;
    if (draft_one_in(d, 2)) {
        draft_fault(d, "at: 0s, clock_drift: n%u, to: %d%%", node, DRAFT_PICK(d, rates));
        draft_fault(d, "at: %s, clock_drift: n%u, to: 0%%", end.text, node);
        return;
    }
    const bool is_back = draft_one_in(d, 2);
    const struct phrase by = draft_scaled(d, (1 + draft_below(d, 5)) * TIMEOUTS);
    draft_fault(d, "at: %s..%s, clock_jump: n%u, by: %s%s", draft_duration(t->startup).text,
                end.text, node, is_back ? "-" : "", by.text);
    draft_fault(d, "at: %s, clock_jump: n%u, by: %s%s", end.text, node, is_back ? "" : "-",
                by.text);
}

static void write_clock(FILE *out, struct draft *d)
{
    const struct scenario *s = d->target->base;
    const struct algorithm *a = s->algorithm;
    const int64_t bound = a->drift_bound != NULL ? a->drift_bound(s->config) : 0;
    const int64_t ppm = (bound < DRIFT_MAX ? bound : DRIFT_MAX) / 1000;
    if (!draft_one_in(d, 2) || (ppm == 0 && !target_can(d->target, CAN_JUMP))) {
        draft_write_stagger(out, d->target);
        return;
    }
    fprintf(out, "clock: {drift: %" PRId64 "ppm", ppm);
    if (target_can(d->target, CAN_JUMP))
        fprintf(out, ", offset: 0s..%s", draft_scaled(d, 2 * TIMEOUTS).text);
    fputs("}\n", out);
}

static void write_expectations(FILE *out, const struct draft *d)
{
    const struct target *t = d->target;
    const sim_ns limit = target_outage_limit(t, d->nodes);
    const bool has_fixed_members = d->spares == 0 && member_history_is_kept(t->base);
    fputs("expect:\n  - safety_violations == 0\n", out);
    /* With a wrong clock, a node may take office long after its votes. */
    if (has_fixed_members && target_can(t, NEEDS_VOTES) && !d->skews_clocks)
        fputs("  - elected_without_quorum == 0\n", out);
    if (has_fixed_members && d->expects_leader) {
        fputs("  - stuck_without_leader == 0", out);
        if (limit > STUCK_TIMEOUTS * times_timeout(t->base)) /* the metric counts too early */
            fprintf(out, " or lost_time < %s", draft_duration(limit).text);
        fputc('\n', out);
    }
    for (uint32_t i = 0; i < t->expectation_count; i++) {
        fputs("  - ", out);
        yaml_write_text(out, t->expectations[i]);
        fputc('\n', out);
    }
}

const char *draft_scenario(struct arena *arena, const struct target *t,
                           const struct strategy *strategy, uint64_t seed, uint64_t number)
{
    struct builder b;
    struct draft d
        = {t, rng_stream(seed, RNG_SWARM, UINT64_MAX, number), .faults = builder_open(&b, arena)};
    draw_setting(&d);
    strategy->draw(&d);
    if (target_can(t, CAN_SKEW) && d.length >= SKEW_LENGTH && draft_one_in(&d, 3))
        skew_clock(&d);
    const char *faults = builder_close(&b);
    if (scenario_has_client(t->base) && d.settle == 0) /* the client reads its writes back then */
        d.settle = sim_add(READ_BACK_MIN, scaled(&d, 10 * TIMEOUTS));

    FILE *out = builder_open(&b, arena);
    target_write_sections(
        out, t, d.nodes, d.spares,
        phrase_format("latency: %s%s", d.latency.text, d.duplicates ? ", duplicate: 10%" : "")
            .text);
    fprintf(out, "disk: {sync: %s}\nduration: %s\nseed: %" PRIu32 "\n", d.sync.text,
            draft_duration(t->startup + scaled(&d, d.length)).text, 1 + draft_below(&d, SEED_MAX));
    if (d.settle > 0)
        fprintf(out, "settle: %s\n%s", draft_duration(d.settle).text,
                d.heals_core ? "heal: core\n" : "");
    write_clock(out, &d);
    write_workload(out, &d);
    fprintf(out, "faults:\n%s", faults);
    write_expectations(out, &d);
    return builder_close(&b);
}
