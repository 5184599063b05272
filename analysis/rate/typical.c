#include "analysis/rate/typical.h"

static constexpr double BLAMED = 0.5;
static constexpr sim_ns LOSS_UNITS = 2;

/* False if one selector cannot say whom the stall hits. */
static bool find_target(const struct scenario *s, const struct fault_spec *f, bool hits_leader,
                        enum stall_target *target)
{
    const struct selector *nodes = &f->arguments.target;
    const bool is_simple
        = (fault_kinds[f->kind]->effects & (FAULT_PAUSES | FAULT_STALLS | FAULT_CUTS)) != 0
          && f->arguments.direction == DIRECTION_BOTH && f->arguments.only.count == 0;
    if (!is_simple || nodes->count == 0)
        return false;
    const struct selector_item first = nodes->items[0];
    if (first.kind == SELECTOR_STORE || (first.kind == SELECTOR_NODE && first.index >= s->nodes))
        *target = STALL_OF_STORE;
    else if (first.kind == SELECTOR_ALL || (nodes->count >= s->nodes && s->nodes > 1))
        *target = STALL_OF_ALL;
    else
        *target = hits_leader ? STALL_OF_LEADER : STALL_OF_FOLLOWER;
    return true;
}

/* The expected number of these biases on the classes from `first` to before `end`. */
static double blame_of(const struct hit *hit, unsigned first, unsigned end, uint32_t kinds)
{
    double sum = 0;
    for (unsigned class = first; class < end; class++)
        for (unsigned kind = 0; kind < BIAS_KIND_COUNT; kind++)
            sum += (kinds & 1u << kind) != 0 ? (double) hit->blame.of[class][kind] : 0;
    return sum;
}

/* Returns whether a stall explains the hit. */
static bool add_stall(struct typical_cause *cause, const struct rate_model *m,
                      const struct hit *hit, double weight)
{
    const struct everyday *e = &m->everyday;
    const struct election_suspect suspect = hit->suspect;
    const bool is_blamed
        = suspect.length > m->scale.timeout / 2
          || blame_of(hit, FIRST_STALL_CLASS, SOURCE_CLASS_COUNT, BIASES_OF_TAIL) >= BLAMED;
    if (suspect.length == 0 || suspect.spec < everyday_source_spec(e, 0) || !is_blamed)
        return false;
    const struct fault_spec *f = &e->sources[suspect.spec - everyday_source_spec(e, 0)].fault;
    struct rate_example stall = {.fault = f->kind};
    if (!find_target(e->written, f, suspect.hits_leader, &stall.target))
        return false;
    cause->stall_weight += weight;
    cause->weighted_stall_length += weight * (double) suspect.length;
    if (weight > cause->heaviest_stall_weight) {
        cause->heaviest_stall_weight = weight;
        cause->heaviest_stall = stall;
    }
    return true;
}

void typical_add(struct typical_cause *cause, const struct rate_model *m, const struct hit *hit,
                 double scale)
{
    const double weight = hit->weight * scale;
    cause->weight += weight;
    if (add_stall(cause, m, hit, weight)
        || blame_of(hit, 0, FIRST_STALL_CLASS, BIASES_OF_LOSS) < BLAMED)
        return;
    cause->loss_weight += weight;
    cause->loss
        = (struct rate_example){LOSS_UNITS * m->scale.unit, fault_kind_with_effects(FAULT_LOSES),
                                .target = STALL_OF_LEADER};
}

struct rate_example typical_example(const struct typical_cause *cause)
{
    if (cause->stall_weight > 0 && 2 * cause->stall_weight >= cause->weight) {
        struct rate_example stall = cause->heaviest_stall;
        stall.length = (sim_ns) (cause->weighted_stall_length / cause->stall_weight);
        return stall;
    }
    return 2 * cause->loss_weight >= cause->weight ? cause->loss : (struct rate_example){};
}
