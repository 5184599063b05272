#include "analysis/rate/proposal.h"

#include <math.h>

#include "analysis/record/rate.h"

enum source_role : uint8_t { OF_LEADER, OF_MEMBER, OF_SERVICE };

static constexpr double DRAWS_PER_SECOND = 100; /* of a link or disk, roughly at most */
static constexpr double TAIL_PER_YEAR_MIN = 0.001;
static constexpr sim_ns TAIL_UNITS_MAX = 3; /* the tail beyond this needs no further kinds */
static constexpr unsigned LATE_DECADE = 9;  /* of a latency that makes lateness worth a bias */

/* The first guess for the number of biases in a class. */
static constexpr double GUESS_OF_LEADER = 0.3;
static constexpr double GUESS_OF_OTHERS = 0.1;
static constexpr double GUESS_FACTOR_OF_LINKS = 1.5;
static constexpr double GUESS_OF_SOURCE_MAX = 0.2;
/* A leader can have a far shorter deadline than the timeout, so short stalls get a bias, too. */
static constexpr double GUESS_OF_SHORT_STALLS = 0.125;

static constexpr double LEARNED_SHARE = 0.7; /* of the episodes */
static constexpr double GUESS_IN_LEARNED = 0.15;
static constexpr double PASSED_DOWN = 0.4;
static constexpr double CHANCE_MAX = 0.95;    /* of a source's bias */
static constexpr double LEARNING_KEEPS = 0.5; /* of the earlier rounds */
static constexpr unsigned HEAVY_HITS = 5;     /* none counts more than the last of them */
static constexpr double HEAVIEST_FACTOR = 30; /* unless the heaviest exceeds that by more */

/* ---- The kinds of each source ---------------------------------------------------------------- */

static sim_ns decade_length(const struct tail_table *tail, unsigned decade, uint32_t thousandths)
{
    const unsigned step = (decade < TAIL_DECADES ? decade : TAIL_DECADES) * TAIL_STEPS_PER_DECADE;
    return sim_times(tail->steps[step].length, thousandths) / 1000;
}

/* Each decade of the tail is a kind, until the draws become too rare, too long, or all alike. In a
 * histogram, several decades can have one length, and much longer draws can follow them. */
static void add_tail_kinds(struct proposed_source *p, const struct rate_model *m,
                           const struct tail_table *tail, uint32_t thousandths)
{
    const struct recurrence *r = p->source->recurrence;
    const double per_year = (r != NULL ? r->per_second : DRAWS_PER_SECOND) * DAY_SECONDS * 365;
    const sim_ns longest = decade_length(tail, TAIL_DECADES, thousandths);
    for (unsigned decade = 0; decade <= TAIL_DECADES; decade++) {
        const uint32_t kind = 1u << (BIAS_TAIL + decade);
        const double share = tail->steps[bias_tail_step(BIAS_TAIL + decade)].share;
        const sim_ns least = decade_length(tail, decade, thousandths);
        const sim_ns most = decade_length(tail, decade + 1, thousandths);
        if (decade > 0 && per_year * share < TAIL_PER_YEAR_MIN)
            return;
        if (decade > 0 && (share >= 1 || least == decade_length(tail, decade - 1, thousandths)))
            continue;
        if (r != NULL || (decade > 0 && model_is_long(m, most)))
            p->kinds |= kind;
        if (r != NULL && !model_is_long(m, most))
            p->short_kinds |= kind;
        if (least > TAIL_UNITS_MAX * m->scale.unit || longest - least < least / 50)
            return;
    }
}

static void add_delay_kinds(struct proposed_source *p, const struct rate_model *m,
                            const struct tail_table *tail)
{
    const struct draw_source *s = p->source;
    const uint32_t slowness = model_slowness(m);
    add_tail_kinds(p, m, tail, 1000);
    if (slowness > 1000)
        add_tail_kinds(p, m, tail, slowness);
    /* One late packet holds up a connection, but the next datagram overtakes it. */
    const bool is_datagram
        = s->from != s->to && m->everyday.written->transport == TRANSPORT_DATAGRAM;
    const bool is_random = tail->distribution.kind != DISTRIBUTION_CONSTANT;
    if (is_datagram && is_random
        && decade_length(tail, LATE_DECADE, slowness) > m->scale.timeout / 2)
        p->kinds |= BIASES_OF_LATENESS;
}

/* A fault that begins in the episode can give a link loss, or another latency. */
static void add_link_kinds(struct proposed_source *p, const struct rate_model *m)
{
    const struct everyday *e = &m->everyday;
    if (p->source->latest.loss > 0 || model_has_effect(m, FAULT_LOSES))
        p->kinds
            |= e->written->transport == TRANSPORT_TCP ? BIASES_OF_LOSS : BIASES_OF_LOST_DATAGRAMS;
    for (const struct hiccup_source *h = e->sources; h < e->sources + e->source_count; h++)
        if ((fault_kinds[h->fault.kind]->effects & FAULT_DELAYS) != 0)
            add_delay_kinds(p, m, model_tail(m, &h->fault.arguments.latency));
}

static enum source_role role_of(const struct rate_model *m, node_id node, node_id leader)
{
    if (node >= m->everyday.written->nodes)
        return OF_SERVICE;
    return node == leader ? OF_LEADER : OF_MEMBER;
}

static struct proposed_source describe_stalls(const struct draw_log *log, uint32_t index,
                                              node_id leader)
{
    const struct hiccup_source *written = &log->model->everyday.sources[index];
    const struct selector *target = &written->fault.arguments.target;
    const bool names_node = target->count > 0 && target->items[0].kind == SELECTOR_NODE;
    const enum source_role role
        = names_node ? role_of(log->model, target->items[0].index, leader) : OF_SERVICE;
    struct proposed_source p
        = {log->sources[index],
           .class
           = FIRST_STALL_CLASS + written->entry % STALL_ENTRY_CLASSES * SOURCE_ROLE_COUNT + role};
    if (written->recording == NULL)
        add_tail_kinds(&p, log->model, p.source->recurrence->lengths, 1000);
    return p;
}

static struct proposed_source describe_link_or_disk(const struct draw_log *log,
                                                    struct draw_source *s, node_id leader)
{
    const struct rate_model *m = log->model;
    struct proposed_source p
        = {s, .class = role_of(m, s->from, leader) * SOURCE_ROLE_COUNT + role_of(m, s->to, leader)};
    /* Followers use the links between them only in an election. */
    if (s->latest.at < log->since && s->latest.at < log->state.election_at + m->scale.unit)
        return p;
    add_delay_kinds(&p, m, s->latest.tail);
    if (s->from != s->to)
        add_link_kinds(&p, m);
    return p;
}

/* ---- The chances ----------------------------------------------------------------------------- */

static bool concerns_leader(unsigned class)
{
    if (class >= FIRST_STALL_CLASS)
        return class % SOURCE_ROLE_COUNT != OF_MEMBER;
    return class / SOURCE_ROLE_COUNT == OF_LEADER || class % SOURCE_ROLE_COUNT == OF_LEADER;
}

static double kind_weight(const struct proposed_source *p, uint32_t kinds)
{
    return __builtin_popcount(p->kinds & kinds & ~p->short_kinds)
           + __builtin_popcount(p->short_kinds & kinds) * GUESS_OF_SHORT_STALLS;
}

/* The families of a source share its chance equally. */
static double first_guess(const struct proposed_source *p, unsigned kind, unsigned class_size)
{
    static const uint32_t families[] = {BIASES_OF_LOSS, BIASES_OF_LATENESS, BIASES_OF_TAIL};
    unsigned family_count = 0;
    double share = 0;
    for (size_t i = 0; i < sizeof families / sizeof *families; i++) {
        family_count += (p->kinds & families[i]) != 0;
        if ((families[i] & p->kinds & 1u << kind) != 0)
            share = kind_weight(p, 1u << kind) / kind_weight(p, families[i]);
    }
    double expected = concerns_leader(p->class) ? GUESS_OF_LEADER : GUESS_OF_OTHERS;
    if (p->class < FIRST_STALL_CLASS)
        expected *= GUESS_FACTOR_OF_LINKS;
    return fmin(expected / class_size, GUESS_OF_SOURCE_MAX) * share / family_count;
}

/* A strong bias finds its own part of the false failovers at once, while most may lie just outside
 * of it. So each length passes a share of what it has learned to the next shorter one. */
static double learned_of(const struct proposed_source *p, const float *blamed, unsigned kind)
{
    const uint32_t family = kind < BIAS_TAIL ? BIASES_OF_LATENESS : BIASES_OF_TAIL;
    const uint32_t ordered = kind < BIAS_LATE ? 0 : p->kinds & family;
    const bool has_shorter = (ordered << 1 & 1u << kind) != 0;
    const bool has_longer = (ordered >> 1 & 1u << kind) != 0;
    return (has_shorter ? 1 - PASSED_DOWN : 1) * (double) blamed[kind]
           + (has_longer ? PASSED_DOWN * (double) blamed[kind + 1] : 0);
}

static void set_chances(struct proposed_source *p, unsigned class_size,
                        const struct bias_blame *learned)
{
    double sums[COMPONENT_COUNT] = {};
    for (unsigned kind = 0; kind < BIAS_KIND_COUNT; kind++) {
        if ((p->kinds & 1u << kind) == 0)
            continue;
        const double guess = first_guess(p, kind, class_size);
        const double blamed = learned_of(p, learned->of[p->class], kind) / class_size;
        p->chance[COMPONENT_GUESSED][kind] = guess;
        p->chance[COMPONENT_LEARNED][kind]
            = GUESS_IN_LEARNED * guess + (1 - GUESS_IN_LEARNED) * blamed;
        for (unsigned c = 0; c < COMPONENT_COUNT; c++)
            sums[c] += p->chance[c][kind];
    }
    for (unsigned c = 0; c < COMPONENT_COUNT; c++) {
        for (unsigned kind = 0; kind < BIAS_KIND_COUNT && sums[c] > CHANCE_MAX; kind++)
            p->chance[c][kind] *= CHANCE_MAX / sums[c];
        p->unbiased[c] = 1 - fmin(sums[c], CHANCE_MAX);
    }
}

struct proposal proposal_of(struct draw_log *log, node_id leader,
                            const struct bias_learning *learning)
{
    const double learned_share = learning->has_hits ? LEARNED_SHARE : 0;
    struct proposal p = {arena_array(&log->arena, log->source_count + 1, sizeof *p.sources),
                         .share = {1 - learned_share, learned_share}, .all_unbiased = {1, 1}};
    unsigned class_sizes[SOURCE_CLASS_COUNT] = {};
    for (size_t i = 0; i < log->source_count; i++) {
        const struct proposed_source one
            = log->sources[i]->recurrence != NULL
                  ? describe_stalls(log, (uint32_t) i, leader)
                  : describe_link_or_disk(log, log->sources[i], leader);
        if (one.kinds == 0)
            continue;
        p.sources[p.count++] = one;
        class_sizes[one.class]++;
    }
    for (struct proposed_source *s = p.sources; s < p.sources + p.count; s++) {
        set_chances(s, class_sizes[s->class], &learning->blame);
        for (unsigned c = 0; c < COMPONENT_COUNT; c++)
            p.all_unbiased[c] *= s->unbiased[c];
    }
    return p;
}

/* ---- Drawing an episode ---------------------------------------------------------------------- */

static sim_ns draw_onset(const struct time_scale *scale, struct rng *random)
{
    sim_ns cells = 0;
    if (random_share(random) >= ONSET_AT_ONCE)
        while (random_share(random) < ONSET_WAITS)
            cells++;
    return cells * scale->cell + rng_between(random, 1, scale->cell);
}

void proposal_draw(const struct proposal *p, struct draw_log *log, sim_ns now)
{
    sim_assert(p->count > 0);
    const bool is_guess = random_share(log->random) < p->share[COMPONENT_GUESSED];
    const enum component c = is_guess ? COMPONENT_GUESSED : COMPONENT_LEARNED;
    for (bool has_bias = false; !has_bias;) {
        for (const struct proposed_source *s = p->sources; s < p->sources + p->count; s++) {
            double place = random_share(log->random) - s->unbiased[c];
            for (enum bias_kind kind = 0; kind < BIAS_KIND_COUNT && place >= 0; kind++) {
                place -= s->chance[c][kind];
                if (place >= 0)
                    continue;
                const sim_ns onset = now + draw_onset(&log->model->scale, log->random);
                s->source->bias = (struct bias){.is_on = true, .kind = kind, .onset = onset};
                has_bias = true;
            }
        }
    }
}

/* ---- Learning -------------------------------------------------------------------------------- */

/* A single heavy hit must not displace all that the others have shown. */
static double weight_limit(const struct hit *const *hits, size_t count)
{
    double heaviest[HEAVY_HITS] = {};
    for (size_t i = 0; i < count; i++) {
        double weight = hits[i]->weight;
        for (unsigned rank = 0; rank < HEAVY_HITS; rank++) {
            const double lighter = fmin(weight, heaviest[rank]);
            heaviest[rank] = fmax(weight, heaviest[rank]);
            weight = lighter;
        }
    }
    return fmax(heaviest[HEAVY_HITS - 1], heaviest[0] / HEAVIEST_FACTOR);
}

void learning_update(struct bias_learning *learning, const struct hit *const *hits, size_t count)
{
    const double limit = weight_limit(hits, count);
    double sums[SOURCE_CLASS_COUNT][BIAS_KIND_COUNT] = {}, total = 0;
    for (size_t i = 0; i < count; i++) {
        const double weight = fmin(hits[i]->weight, limit);
        total += weight;
        for (unsigned class = 0; class < SOURCE_CLASS_COUNT; class++)
            for (unsigned kind = 0; kind < BIAS_KIND_COUNT; kind++)
                sums[class][kind] += weight * (double) hits[i]->blame.of[class][kind];
    }
    if (total <= 0)
        return;
    const double kept = learning->has_hits ? LEARNING_KEEPS : 0;
    for (unsigned class = 0; class < SOURCE_CLASS_COUNT; class++) {
        for (unsigned kind = 0; kind < BIAS_KIND_COUNT; kind++) {
            float *learned = &learning->blame.of[class][kind];
            *learned = (float) (kept * (double) *learned + (1 - kept) * sums[class][kind] / total);
        }
    }
    learning->has_hits = true;
}
