/* Warnings about the size of a quorum, and the weights of the votes. */
#include <string.h>

#include "algorithms/techniques.h"
#include "scenarios/language/read/guard.h"
#include "scenarios/language/warnings/look.h"
#include "sim/members.h"

const struct field *quorum_of(const struct algorithm *a)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (a->options[i].type == FIELD_QUORUM)
            return &a->options[i];
    return NULL;
}

void look_at_weights(struct look *l)
{
    const struct yaml *key = key_of(yaml_find(l->root, "cluster", NULL), "weights");
    const struct technique *quorum = technique_find("quorum");
    const struct field *weighs = NULL;
    if (key == NULL)
        return;
    for (unsigned i = 0; i < l->part_count; i++) {
        const struct algorithm *a = l->parts[i].algorithm;
        const struct technique_answer answer = technique_of(quorum, a);
        const struct field *f = quorum_of(a);
        bool always = answer.text != NULL && strstr(answer.text, "cluster.weights") != NULL;
        if (always || answer.state == TECHNIQUE_UNSAID
            || (f != NULL && option_is_on(l, &l->parts[i], f, NULL))) {
            is_used(l, key);
            return;
        }
        weighs = f != NULL ? f : weighs;
    }
    const char *name = l->parts[l->part_count - 1].algorithm->name;
    if (weighs != NULL)
        tell_idle(l, key, "no node uses weighted votes here; set %s.%s=weighted", name,
                  weighs->name);
    else
        tell_idle(l, key, "`%s` does not use weighted votes", l->parts[0].algorithm->name);
}

/* A guest elects within a part of the cluster, so only the scenario's own algorithm is judged. */
void look_at_small_quorum(struct look *l)
{
    const struct part *p = &l->parts[0];
    const struct field *f = quorum_of(p->algorithm);
    const uint32_t members = scenario_first_members(l->scenario);
    struct quorum_option quorum = {QUORUM_MAJORITY, 0};
    if (f != NULL)
        memcpy(&quorum, (const char *) p->config + f->offset, sizeof quorum);
    if (quorum.rule == QUORUM_COUNT && quorum.count <= members / 2)
        tell(l, warn_about(l, p, f->name, NULL),
             "two quorums of %u fit into %u members, so a partition can elect two leaders; "
             "set it to `majority`",
             quorum.count, members);
}

void look_at_weighted_quorum(struct look *l)
{
    if (key_of(yaml_find(l->root, "cluster", NULL), "weights") != NULL)
        return;
    for (unsigned i = 0; i < l->part_count; i++) {
        const struct part *p = &l->parts[i];
        const struct field *f = quorum_of(p->algorithm);
        if (f != NULL && option_is_on(l, p, f, NULL))
            tell(l, warn_about(l, p, f->name, NULL),
                 "all members have the same weight, so this quorum is a majority; set "
                 "`cluster.weights`");
    }
}

void look_at_replication(struct look *l)
{
    const struct workload *load = &l->scenario->workload;
    const bool awaits_quorum
        = load->interval > 0 && load->kind == WORKLOAD_OPERATIONS && workload_asks_majority(load);
    if (awaits_quorum && guard_lacks_log(l->scenario))
        tell(l, warn_about(l, &l->parts[0], "replication", NULL),
             "without replication, no write reaches a quorum, so none is acknowledged; set "
             "`replication: true`, or use `guard: fencing` and let the leader acknowledge");
}
