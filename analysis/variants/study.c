#include "analysis/variants/study.h"

#include <string.h>

#include "analysis/store/stored_scenario.h"
#include "analysis/variants/contenders.h"
#include "scenarios/language/read/graft.h"
#include "scenarios/language/read/variants.h"
#include "sim/observe/convergence.h"

#define ROUNDS "convergence_rounds"

static const char *const with_rounds[] = {"election_messages", ROUNDS, "convergence_time", NULL};
static const char *const without_rounds[] = {"election_messages", "convergence_time", NULL};
static const char *const messages[] = {"messages_per_election", "messages_per_second", NULL};
#define LIST(names)                                                                                \
    {                                                                                              \
        names, sizeof(names) / sizeof *(names) -1                                                  \
    }

const struct text_list study_election_metrics = LIST(with_rounds);

bool study_suits_election(const struct scenario *s)
{
    return (scenario_has_topology(s) || s->campaigns == CAMPAIGNS_MANUAL) && convergence_applies(s);
}

static const struct yaml *stored_value(struct stored_scenario *stored, const char *key)
{
    struct stored_run *run = &stored->run;
    struct reader r = {.arena = &run->arena,
                       .diagnostics = &stored->wrong,
                       .root = document_tree(stored->document)};
    return overridden_value(&r, key, run->overrides, run->override_count);
}

bool study_text_suits_election(struct stored_scenario *stored)
{
    if (stored->document == NULL)
        return false;
    const struct yaml *campaigns = stored_value(stored, "campaigns");
    if (campaigns != NULL && campaigns->kind == YAML_SCALAR
        && strcmp(campaigns->text, "manual") == 0)
        return true;
    return yaml_find(stored_value(stored, "network"), "topology", NULL) != NULL;
}

static bool is_of_one_election(const struct contenders *all)
{
    bool is_suited = false;
    for (const struct contender *c = all->all; c < all->all + all->count; c++) {
        if (c->sums.downtime > 0 || c->sums.write_outage > 0)
            return false;
        is_suited |= c->traits.suits_election;
    }
    return is_suited;
}

static bool has_no_downtime(const struct contenders *all)
{
    for (const struct contender *c = all->all; c < all->all + all->count; c++)
        if (problem_sums_lack_downtime(&c->sums) || c->sums.downtime > 0
            || problems_time_down(&c->problems) > 0)
            return false;
    return true;
}

static bool read_metric(struct database *database, const struct run_groups *groups,
                        const char *name, struct table *into, struct failure *failure)
{
    return table_read(database, &metric_infos[metric_find(name, strlen(name))], groups, into,
                      failure);
}

/* Runs before 0.13.0 lack the metrics, so they keep their tables. So do runs with services, which
 * have no values: that tells them apart if their scenario is unknown. False with *failure. */
static bool read_election(struct database *database, const struct run_groups *groups,
                          const struct contenders *all, struct study *into, struct failure *failure)
{
    struct table times = {0}, rounds = {0};
    const bool good = read_metric(database, groups, "convergence_time", &times, failure)
                      && read_metric(database, groups, ROUNDS, &rounds, failure);
    bool is_measured = good, has_rounds = false;
    for (size_t i = 0; good && i < times.count; i++) {
        const bool applies = all->all[i].traits.has_convergence || times.rows[i].count > 0;
        is_measured &= times.rows[i].runs > 0 && applies;
        has_rounds |= rounds.rows[i].count > 0;
    }
    table_free(&times);
    table_free(&rounds);
    if (is_measured && has_rounds)
        *into = (struct study){STUDY_OF_ELECTION, LIST(with_rounds)};
    else if (is_measured)
        *into = (struct study){STUDY_OF_ELECTION, LIST(without_rounds)};
    return good;
}

bool study_read(struct database *database, const struct run_groups *groups,
                const struct contenders *all, struct study *into, struct failure *failure)
{
    *into = (struct study){0};
    if (all->count > 1 && has_no_downtime(all))
        *into = (struct study){STUDY_OF_MESSAGES, LIST(messages)};
    return !is_of_one_election(all) || read_election(database, groups, all, into, failure);
}
