#include "algorithms/shared/detector.h"

const char *const detector_fixed_or_phi[] = {"fixed", "phi_accrual", NULL};
const char *const detector_randomized_or_phi[] = {"randomized", "phi_accrual", NULL};
const char *const detector_timeouts[] = {"randomized", "fixed", "phi_accrual", NULL};
const char *const detector_timeouts_and_dynatune[]
    = {"randomized", "fixed", "phi_accrual", "dynatune", NULL};

const char *detector_check(const struct detector_options *o, const char **option)
{
    const char *wrong = phi_check(&o->phi, option);
    return wrong != NULL ? wrong : breaker_check(&o->breaker, option);
}

/* After the last fault, two estimates in a row may still have the greatest length that is allowed.
 */
sim_ns detector_delay(const struct detector_options *o, sim_ns silence, sim_ns busy)
{
    sim_assert(silence >= 0);
    sim_assert(busy >= 0);
    sim_ns delay = breaker_delay(&o->breaker);
    if (detector_adapts(o))
        delay = sim_add(delay, sim_times(silence, 2 * ADAPTED_MAX));
    return o->load.aware ? sim_add(delay, busy) : delay;
}

/* ---- State ----------------------------------------------------------------------------------- */

static bool has_phi(const struct detector_options *o)
{
    return o->estimated != 0 || o->timeouts == DETECTOR_PHI;
}

static size_t phi_size(const struct detector_options *o)
{
    return has_phi(o) ? sizeof(struct phi_accrual) + o->phi.window * sizeof(sim_ns) : 0;
}

static size_t dynatune_size(const struct detector_options *o)
{
    if (o->timeouts != DETECTOR_DYNATUNE)
        return 0;
    return sizeof(struct dynatune) + dynatune_room(o->phi.window) * sizeof(sim_ns);
}

static size_t breaker_size(const struct detector_options *o)
{
    if (o->breaker.elections == 0)
        return 0;
    return sizeof(struct circuit_breaker) + o->breaker.elections * sizeof(sim_ns);
}

size_t detector_size(const struct detector_options *o)
{
    return phi_size(o) + dynatune_size(o) + breaker_size(o);
}

void detector_begin(struct detector *p, const struct detector_options *o, sim_ns rhythm, void *room)
{
    sim_assert(rhythm > 0);
    sim_assert((uintptr_t) room % _Alignof(sim_ns) == 0);
    char *at = room;
    *p = (struct detector){.options = o};
    if (phi_size(o) > 0) {
        p->phi = (struct phi_accrual *) (void *) at;
        phi_accrual_begin(p->phi, &o->phi, rhythm, (sim_ns *) (void *) (p->phi + 1));
        at += phi_size(o);
    }
    if (dynatune_size(o) > 0) {
        p->dynatune = (struct dynatune *) (void *) at;
        dynatune_begin(p->dynatune, &o->dynatune, o->phi.window,
                       (sim_ns *) (void *) (p->dynatune + 1));
        at += dynatune_size(o);
    }
    if (breaker_size(o) > 0) {
        p->breaker = (struct circuit_breaker *) (void *) at;
        breaker_begin(p->breaker, &o->breaker, (sim_ns *) (void *) (p->breaker + 1));
        at += breaker_size(o);
    }
    sim_assert((size_t) (at - (char *) room) == detector_size(o));
}

void detector_compete(struct detector *p, const struct node *self, node_id id)
{
    sim_assert(p->options->priority_timeouts);
    priority_rank_count(&p->rank, node_priority(self, node_self(self)), node_priority(self, id));
    sim_assert(p->rank.all <= node_count(self));
}

/* ---- Events ---------------------------------------------------------------------------------- */

void detector_forget(struct detector *p)
{
    if (p->phi != NULL)
        phi_accrual_forget(p->phi);
    if (p->dynatune != NULL)
        dynatune_reset(p->dynatune);
}

/* Another leader means another network path, so the measurements no longer apply. */
void detector_measure(struct detector *p, const struct node *self, uint64_t whose,
                      enum detector_sign sign)
{
    if (p->whose != whose)
        detector_forget(p);
    p->whose = whose;
    if (p->phi == NULL)
        return;
    switch (sign) {
    case DETECTOR_HEARTBEAT:
        phi_accrual_heard(p->phi, node_monotonic(self));
        return;
    case DETECTOR_RESTART:
        phi_accrual_restart(p->phi, node_monotonic(self));
        return;
    case DETECTOR_WORD:
        return;
    }
    sim_unreachable();
}

sim_ns detector_tune(struct detector *p, uint32_t number, sim_ns round_trip)
{
    if (p->dynatune == NULL)
        return 0;
    dynatune_heard(p->dynatune, number, round_trip);
    return dynatune_heartbeat(p->dynatune);
}

void detector_expect(struct detector *p, sim_ns rhythm)
{
    sim_assert(rhythm > 0);
    if (p->phi == NULL || p->phi->estimate == rhythm)
        return;
    p->phi->estimate = rhythm;
    phi_accrual_forget(p->phi);
}

/* ---- Timeouts -------------------------------------------------------------------------------- */

sim_ns detector_within(const struct detector *p, sim_ns configured, sim_ns longest)
{
    sim_assert(p->least <= configured);
    sim_ns silence = configured;
    if (p->phi != NULL)
        silence = phi_accrual_timeout(p->phi);
    else if (p->dynatune != NULL && dynatune_is_tuned(p->dynatune))
        silence = dynatune_timeout(p->dynatune);
    if (silence < p->least)
        silence = p->least;
    return silence < longest ? silence : longest;
}

static struct sim_range adapted(const struct detector *p, struct sim_range range, node_id leader)
{
    sim_assert(p->least <= range.min);
    const struct detector_options *o = p->options;
    if (detector_adapts(o) && leader != NODE_NONE)
        range = adapted_range(detector_least(p, range), range, sim_times(range.max, ADAPTED_MAX));
    return o->priority_timeouts ? priority_part(&p->rank, range, p->rank.all) : range;
}

sim_ns detector_draw(const struct detector *p, struct node *self, struct sim_range range,
                     enum role role, node_id leader)
{
    const struct detector_options *o = p->options;
    sim_assert(role != ROLE_LEADER);
    if (role == ROLE_FOLLOWER)
        range = adapted(p, range, leader);
    sim_ns wait = o->timeouts == DETECTOR_FIXED ? range.min : node_random_range(self, range);
    return role == ROLE_FOLLOWER ? load_lengthened(&o->load, self, wait) : wait;
}

/* After an election timeout, Dynatune begins to measure again (arXiv 2507.15154). */
sim_ns detector_held_back(struct detector *p, const struct node *self)
{
    if (p->dynatune != NULL)
        dynatune_reset(p->dynatune);
    return p->breaker == NULL ? 0 : breaker_wait(p->breaker, node_monotonic(self));
}
