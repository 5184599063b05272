#include "analysis/operate/advice/year/stall_year.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/variants/evidence.h"
#include "sim/network/retransmission.h"

#define LONGEST_TIMEOUTS 12 /* longer stalls are extrapolated from this length */
#define RETURN_SEEDS 4u

struct weighing {
    struct testbed *testbed;
    const struct stalls *stalls;
    struct stall_sample sample;
    struct traits traits;
    unsigned year;
    struct failure *failure;
};

static void add_cost(struct problem_sizes *sum, const struct problem_sizes *c, double weight)
{
    for (unsigned i = 0; i < PROBLEM_COUNT; i++)
        sum->of[i] += weight * c->of[i];
}

/* ---- One stall ------------------------------------------------------------------------------- */

bool year_accepts(const struct run_record *record, struct failure *failure)
{
    if (record->result.status == WORLD_BROKEN_RULE)
        return failure_set_user(
            failure,
            "the algorithm broke a rule of its interface; `conclave hunt` finds such a run");
    return true;
}

bool year_follow(struct budget *budget, const struct run_record *record, run_visitor *visit,
                 void *context, struct failure *failure)
{
    static const sim_ns at_once = 1;
    if (!year_accepts(record, failure))
        return false;
    if (!problems_end_in_outage(record)) {
        (void) visit(context, record);
        return !failure->set;
    }
    struct batch longer = {record->scenario, {record->result.seed, 1}, .jobs = 1, .calm = &at_once};
    return budget_run(budget, &longer, visit, context, failure);
}

/* TCP doubles its retransmission timeout each time. So a member can stay silent for as long again
 * as the packet loss lasted, and only then depose the leader. */
static sim_ns aftermath(const struct testbed *testbed, const struct fault_spec *f)
{
    if (testbed->source->transport != TRANSPORT_TCP || !f->has_for
        || (fault_kinds[f->kind]->effects & (FAULT_CUTS | FAULT_LOSES)) == 0)
        return 0;
    const sim_ns again = sim_add(f->lasting.max, RETRANSMISSION_MIN);
    return again < RETRANSMISSION_MAX ? again : RETRANSMISSION_MAX;
}

struct outcome {
    const struct weighing *weighing;
    struct problem_sizes cost;
    bool met_leader;
    bool only_held_up; /* the leader was unavailable only during the stall */
    node_id returned;  /* the leader that was deposed and elected again; or NODE_NONE */
};

static bool note_outcome(void *context, const struct run_record *record)
{
    struct outcome *o = context;
    const struct run_result *r = &record->result;
    if (!year_accepts(record, o->weighing->failure) || r->fault_count == 0)
        return false;
    const struct fault_row *f = &r->faults[0];
    const struct outage_row *last = &r->outages[r->outage_count - 1];
    const struct problems problems = problems_of(record, f->begin);
    const struct problem_sizes found = problem_sizes_of(&problems);
    const sim_ns interval = record->scenario->workload.interval;
    o->cost = found;
    o->met_leader = r->outages[0].end <= f->begin;
    o->only_held_up = found.of[PROBLEM_LEADER_CHANGES] == 0 && last->begin == f->begin
                      && last->end == f->end
                      && found.of[PROBLEM_OUTAGE] <= (double) (f->end - f->begin + interval) / 1e9
                                                         + o->weighing->traits.handover;
    if (found.of[PROBLEM_LEADER_CHANGES] > 1 && f->target_count == 1
        && r->leaderships[r->leadership_count - 1].node == r->fault_targets[f->target_begin])
        o->returned = r->fault_targets[f->target_begin];
    return true;
}

static bool follow(void *context, const struct run_record *record)
{
    const struct outcome *o = context;
    return year_follow(o->weighing->testbed->budget, record, note_outcome, context,
                       o->weighing->failure);
}

static bool try_once(const struct weighing *w, struct fault_spec fault, sim_ns length, sim_ns more,
                     uint64_t seed, struct outcome *o)
{
    struct experiment e = testbed_stall(w->testbed, &fault, length);
    e.duration = sim_add(sim_add(e.duration, aftermath(w->testbed, &fault)), more);
    *o = (struct outcome){.weighing = w, .returned = NODE_NONE};
    return testbed_run(w->testbed, &e, (struct seeds){seed, 1}, follow, o, w->failure);
}

/* ---- One length ------------------------------------------------------------------------------ */

/* The expected outage if the leader is unavailable for these lengths. It is computed, because it is
 * random whether a write falls into a short stall, and their weight amplifies that noise. */
static double held_up(const struct weighing *w, const struct stall_bin *bins, unsigned count)
{
    const struct workload *load = &w->testbed->source->workload;
    const double interval = load->kind == WORKLOAD_OPERATIONS ? (double) load->interval / 1e9 : 0;
    double sum = 0, all = 0;
    for (const struct stall_bin *b = bins; b < bins + count; b++) {
        const double length = b->count > 0 ? b->seconds / b->count : 0;
        const double to_next_write
            = length >= interval ? interval / 2 : length - length * length / (2 * interval);
        sum += b->count * (length + to_next_write);
        all += b->count;
    }
    return sum / all;
}

/* Neighbouring bins that one length stands for. */
struct stratum {
    unsigned first, width;
    struct stall_bin sum;
};

static bool add_stratum(const struct weighing *w, const struct fault_spec *fault,
                        const struct stall_bin *bins, const struct stratum *s, unsigned runs,
                        struct problem_sizes *sum)
{
    const double mean = s->sum.seconds / s->sum.count;
    const double seconds = fmin(mean, LONGEST_TIMEOUTS * (double) w->testbed->timeout / 1e9);
    const sim_ns length = llround(seconds * 1e9);
    struct problem_sizes all = {0};
    unsigned valid = 0;
    for (unsigned i = 0; valid < runs && i < 2 * runs + 2; i++) {
        const uint64_t seed = 1 + ((uint64_t) i * YEARS_MAX + w->year) * STALL_BINS + s->first;
        struct outcome o, control = {0};
        if (!try_once(w, *fault, length, 0, seed, &o))
            return false;
        /* An election that also happens without the stall is counted with the calm runs. */
        if (o.cost.of[PROBLEM_LEADER_CHANGES] > 0 && length < w->testbed->timeout
            && !try_once(w, *w->testbed->stalls[STALL_DISK], 0, length, seed, &control))
            return false;
        if (!o.met_leader || control.cost.of[PROBLEM_LEADER_CHANGES] > 0)
            continue;
        double *outage = &o.cost.of[PROBLEM_OUTAGE];
        if (o.cost.of[PROBLEM_STAYS_DOWN] > 0)
            *outage = YEAR_REPAIR;
        else if (o.only_held_up)
            *outage = held_up(w, bins + s->first, s->width);
        else if (*outage > 0.75 * seconds)
            *outage += mean - seconds;
        add_cost(&all, &o.cost, 1);
        valid++;
    }
    add_cost(sum, &all, valid > 0 ? s->sum.count / valid : 0);
    return true;
}

/* Strata are narrow near the timeouts, where a little more length changes the outcome. */
static unsigned divide(const struct testbed *testbed, const struct stall_bin *bins,
                       unsigned narrowest, struct stratum strata[STALL_BINS])
{
    const int octave = STALL_BINS_PER_OCTAVE,
              timeout = (int) (log2((double) testbed->timeout) * octave);
    unsigned count = 0;
    for (unsigned i = 0; i < STALL_BINS;) {
        const int from_timeout = (int) i - timeout;
        struct stratum s = {.first = i, .width = narrowest};
        if (from_timeout < -6 * octave)
            s.width = (unsigned) (-6 * octave - from_timeout);
        else if (from_timeout >= 4 * octave)
            s.width = STALL_BINS - i;
        else if (from_timeout < -3 * octave || from_timeout >= octave)
            s.width = STALL_BINS_PER_OCTAVE;
        for (; i < s.first + s.width; i++) {
            s.sum.count += bins[i].count;
            s.sum.seconds += bins[i].seconds;
        }
        if (s.sum.count > 0)
            strata[count++] = s;
    }
    return count;
}

/* The cost of a year of these stalls on one machine. Those of followers seldom cost anything. */
static bool weigh(const struct weighing *w, const struct stall_class *c, bool of_follower,
                  struct problem_sizes *sum)
{
    struct stratum strata[STALL_BINS];
    struct fault_spec fault = c->fault;
    const unsigned count
        = divide(w->testbed, c->bins, of_follower ? STALL_BINS_PER_OCTAVE : 1, strata);
    const unsigned runs = w->sample.repeats / (of_follower ? 4 : 1);
    if (of_follower)
        fault.arguments.target = c->of_follower;
    *sum = (struct problem_sizes){0};
    for (unsigned i = 0; i < count; i++)
        if (!add_stratum(w, &fault, c->bins, &strata[i], runs / count + 1, sum))
            return false;
    return true;
}

/* ---- Where the leader is --------------------------------------------------------------------- */

/* *preferred becomes the member that always takes leadership back, or NODE_NONE. With shuffled
 * priorities, each seed has its own such member, and *preferred is that of the last one. */
static bool find_preferred(const struct weighing *w, node_id *preferred)
{
    const sim_ns timeout = w->testbed->timeout;
    for (uint64_t seed = 1; seed == 1 || (seed <= RETURN_SEEDS && *preferred != NODE_NONE);
         seed++) {
        struct outcome o;
        if (!try_once(w, *w->testbed->stalls[STALL_PAUSE], 4 * timeout, LONGEST_TIMEOUTS * timeout,
                      seed, &o))
            return false;
        const bool may_differ = seed == 1 || scenario_draws(w->testbed->source);
        *preferred = may_differ || o.returned == *preferred ? o.returned : NODE_NONE;
    }
    return true;
}

/* A member that often stalls soon loses leadership, after which its stalls cost little. So each
 * member is weighted by the expected length of its leaderships. But if shuffled priorities decide,
 * each member is the preferred one equally often. */
static struct problem_sizes mix(const struct weighing *w, const struct problem_sizes *common,
                                const struct problem_sizes *while_leading, node_id preferred)
{
    const struct scenario *s = w->testbed->source;
    struct problem_sizes sum = {0}, year = *common;
    double shares = 0;
    for (node_id id = 0; id < scenario_first_members(s); id++) {
        const double changes
            = common->of[PROBLEM_LEADER_CHANGES] + while_leading[id].of[PROBLEM_LEADER_CHANGES];
        const bool leads = preferred == NODE_NONE ? s->priorities[id] >= 0 : id == preferred;
        const double length = (leads ? 1 : 1e-12) / (w->sample.failures + fmax(changes, 0));
        const double share = preferred != NODE_NONE && scenario_draws(s) ? 1 : length;
        add_cost(&sum, &while_leading[id], share);
        shares += share;
    }
    add_cost(&year, &sum, 1 / shares);
    return year;
}

/* `while_leading`, by member, gets what a year costs beyond *common if this member always leads. */
static bool add_class(const struct weighing *w, const struct stall_class *c,
                      struct problem_sizes *common, struct problem_sizes *while_leading)
{
    const bool has_roles = c->of_follower.count > 0;
    struct problem_sizes direct, of_follower;
    if (!weigh(w, c, false, &direct) || (has_roles && !weigh(w, c, true, &of_follower)))
        return false;
    add_cost(common, has_roles ? &of_follower : &direct, c->count);
    for (uint32_t i = 0; has_roles && i < c->count; i++) {
        struct problem_sizes *own
            = &while_leading[c->sources[i].fault.arguments.target.items[0].index];
        add_cost(own, &direct, 1);
        add_cost(own, &of_follower, -1);
    }
    return true;
}

static bool add_year(const struct weighing *w, node_id preferred, struct problem_sizes *mean)
{
    const struct stalls *all = w->stalls;
    struct problem_sizes common = {0};
    struct problem_sizes *while_leading
        = memory_array(w->testbed->source->nodes, sizeof *while_leading);
    bool good = true;
    for (const struct stall_class *c = all->classes; good && c < all->classes + all->count; c++)
        good = c->use != STALL_WEIGHED || add_class(w, c, &common, while_leading);
    const struct problem_sizes year = mix(w, &common, while_leading, preferred);
    for (unsigned i = 0; i < PROBLEM_COUNT; i++)
        mean->of[i] += fmax(year.of[i], 0) / w->sample.years;
    free(while_leading);
    return good;
}

bool stalls_year(const struct stalls *stalls, struct testbed *testbed, struct stall_sample sample,
                 struct problem_sizes *year, struct failure *failure)
{
    struct weighing w = {testbed, stalls, sample, traits_of(testbed->source), 0, failure};
    node_id preferred = NODE_NONE;
    const bool any = stalls_have_rates(stalls) && testbed->elects;
    bool good = !any || find_preferred(&w, &preferred);
    *year = (struct problem_sizes){0};
    for (; good && any && w.year < sample.years; w.year++)
        good = add_year(&w, preferred, year);
    return good;
}
