/* Warnings about local health checks whose failure does not move leadership. */
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/warnings/look.h"
#include "sim/faults/fault.h"

static struct health_rule rule_of(const struct scenario *s, node_id id)
{
    return s->algorithm->health_rule(s->configs[id], s->priorities[id]);
}

/* The healthy member with the highest rank, other than `except`; or NODE_NONE. */
static node_id best_member(const struct scenario *s, node_id except, bool must_preempt)
{
    node_id best = NODE_NONE;
    for (node_id id = 0; id < s->nodes; id++)
        if (id != except && (!must_preempt || rule_of(s, id).preempts)
            && (best == NODE_NONE || rule_of(s, id).rank >= rule_of(s, best).rank))
            best = id;
    return best;
}

void look_at_health_weights(struct look *l)
{
    const struct scenario *s = l->scenario;
    if (s->algorithm->health_rule == NULL || s->nodes < 2)
        return;
    const node_id first = best_member(s, NODE_NONE, false), next = best_member(s, first, true);
    const struct health_rule rule = rule_of(s, first);
    if (rule.reaction != HEALTH_RANKS_LOWER)
        return;
    const struct yaml *at = warn_about(l, &l->parts[0], rule.option, NULL);
    const char *name = setting_name_of(scenario_translation(s), rule.option);
    if (next == NODE_NONE)
        tell(l, at,
             "a failed health check of n%u causes no failover: it only lowers the priority, and "
             "no other member preempts (`nopreempt`); set `%s` to 0",
             first + 1, name);
    else if (rule.failed_rank >= rule_of(s, next).rank)
        tell(l, at,
             "a failed health check of n%u causes no failover: its priority is then %d, which "
             "is not below the %d of n%u; %sset `%s` to 0",
             first + 1, rule.failed_rank, rule_of(s, next).rank, next + 1,
             rule.failed_rank < rule.rank ? "increase the check's weight, or " : "", name);
}

void look_at_health_faults(struct look *l)
{
    const struct scenario *s = l->scenario;
    bool checks = false;
    for (node_id id = 0; s->algorithm->health_rule != NULL && id < s->nodes; id++)
        checks = checks || rule_of(s, id).reaction != HEALTH_IGNORED;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_kind *kind = fault_kinds[s->faults[i].kind];
        const struct yaml *at = entry_of(l, i);
        if ((kind->effects & FAULT_SICKENS) == 0)
            continue;
        if (checks)
            is_used(l, at);
        else if (s->algorithm->health_rule == NULL)
            tell_idle(l, at,
                      "`%s` has no effect: the model of `%s` has no local health check; "
                      "try `kill` or `pause`",
                      kind->name, s->algorithm->name);
        else
            tell_idle(l, at,
                      "`%s` causes no failover, because no member checks its health; set `%s`",
                      kind->name, setting_name_of(scenario_translation(s), rule_of(s, 0).option));
    }
}
