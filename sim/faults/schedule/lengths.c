#include "sim/faults/schedule/lengths.h"

#include "sim/engine/world_state.h"

bool lengths_is_endless(const struct scenario *scenario, const struct fault_spec *s)
{
    return !s->has_for || s->lasting.min >= scenario->duration;
}

sim_ns lengths_draw(const struct world *w, uint32_t spec, const struct fault_spec *s,
                    struct rng *stream)
{
    if (w->given_length > 0)
        return w->given_length;
    const struct hiccup_source *h = scenario_hiccup(w->scenario, spec);
    if (h != NULL && h->recording != NULL)
        return h->recording->stalls[(w->occurrences[spec] - 1) % h->recording->count].length;
    if (s->lengths != NULL)
        return distribution_draw(s->lengths, stream);
    if (!s->has_for)
        return SIM_FOREVER;
    const sim_ns length = rng_between(stream, s->lasting.min, s->lasting.max);
    const bool is_kept = w->options.keeps_endless_faults && spec < w->scenario->fault_count
                         && lengths_is_endless(w->scenario, s);
    return is_kept ? sim_add(length, sim_add(w->options.overtime, 1)) : length;
}
