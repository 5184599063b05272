#include "analysis/compare/variants/study.h"

#include <string.h>

#include "analysis/compare/variants/contenders.h"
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

static bool is_of_one_election(const struct contenders *all)
{
    bool is_suited = false;
    for (const struct contender *c = all->all; c < all->all + all->count; c++) {
        const bool has_lost_leader = c->sums.downtime > 0 || c->sums.write_outage > 0;
        if (!c->traits.has_convergence || has_lost_leader)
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

/* Runs before 0.13.0 lack the metrics, so they keep their tables. False with *failure. */
static bool read_election(struct database *database, const struct run_groups *groups,
                          struct study *into, struct failure *failure)
{
    struct table rounds = {0};
    const bool good = table_read(database, &metric_infos[metric_find(ROUNDS, strlen(ROUNDS))],
                                 groups, &rounds, failure);
    bool is_stored = good, has_rounds = false;
    for (size_t i = 0; good && i < rounds.count; i++) {
        is_stored &= rounds.rows[i].runs > 0;
        has_rounds |= rounds.rows[i].count > 0;
    }
    table_free(&rounds);
    if (is_stored && has_rounds)
        *into = (struct study){STUDY_OF_ELECTION, LIST(with_rounds)};
    else if (is_stored)
        *into = (struct study){STUDY_OF_ELECTION, LIST(without_rounds)};
    return good;
}

bool study_read(struct database *database, const struct run_groups *groups,
                const struct contenders *all, struct study *into, struct failure *failure)
{
    *into = (struct study){0};
    if (all->count > 1 && has_no_downtime(all))
        *into = (struct study){STUDY_OF_MESSAGES, LIST(messages)};
    return !is_of_one_election(all) || read_election(database, groups, into, failure);
}
