/* Fills the ledgers from a database of any version. */
#include <math.h>
#include <stdlib.h>

#include "analysis/checks/checks.h"

static bool ends_in_outage(const struct contender *own, int64_t seed)
{
    const struct scores *run = bsearch(&(struct scores){.seed = (uint64_t) seed}, own->runs,
                                       own->run_count, sizeof *run, scores_by_seed);
    return run != NULL && run->of[SCORE_OPEN] > 0;
}

static bool read_rows(struct database *database, const struct run_groups *groups,
                      const struct contenders *contenders, struct ledger *ledgers,
                      struct failure *failure)
{
    struct stored_ending ending;
    struct selection rows = select_endings(database, &ending, failure);
    while (selection_next(&rows)) {
        const uint32_t group = groups_of(groups, ending.run);
        if (group != GROUP_NONE)
            (void) ledger_add_ending(&ledgers[group], &ending);
    }
    if (!selection_close(&rows))
        return false;
    struct stored_expectation row;
    rows = select_expectations(database, &row, failure);
    while (selection_next(&rows)) {
        const uint32_t group = groups_of(groups, row.run);
        if (group == GROUP_NONE)
            continue;
        if (!row.knows_kind)
            row.sometimes = !contenders_is_binding(contenders, group, row.text);
        if (row.undecided && ends_in_outage(&contenders->all[group], row.seed)) {
            struct ledger_goal *goal = ledger_goal(&ledgers[group], row.text, row.sometimes);
            goal->tally.cut_off += goal->last_run != row.run;
        }
        ledger_add_row(&ledgers[group], &row, (double) INFINITY);
    }
    return selection_close(&rows);
}

/* See gaps_excuse_earlier(). Another run must have passed the expectation. */
static void excuse_earlier_runs(struct ledger *ledger)
{
    for (size_t i = 0; ledger->untested.is_open_excused && i < ledger->goal_count; i++) {
        struct tally *t = &ledger->goals[i].tally;
        if (ledger->goals[i].kind == EXPECTED_ALWAYS && t->passed > 0
            && t->cut_off == tally_unmet(t)) {
            t->excused = t->undecided;
            t->undecided = 0;
        }
    }
}

struct ledger *ledgers_read(struct database *database, const struct run_groups *groups,
                            const struct contenders *contenders, struct arena *arena,
                            struct failure *failure)
{
    struct ledger *ledgers = arena_array(arena, (size_t) groups->count + 1, sizeof *ledgers);
    for (uint32_t i = 0; i < groups->count; i++)
        ledgers[i] = (struct ledger){arena, .is_spared = contenders->all[i].traits.is_spared,
                                     .untested = contenders->all[i].untested};
    const bool good = read_rows(database, groups, contenders, ledgers, failure);
    for (uint32_t i = 0; i < groups->count; i++) {
        excuse_earlier_runs(&ledgers[i]);
        ledger_close(&ledgers[i]);
    }
    return good ? ledgers : NULL;
}

struct checks checks_judge_stored(struct arena *arena, const struct contenders *contenders,
                                  const struct ledger *ledgers,
                                  const struct objective_verdicts *objectives,
                                  struct check_rules rules)
{
    rules.lacks_variants |= contenders_lack_variants(contenders);
    return checks_judge(arena, ledgers, objectives, (uint32_t) contenders->count, rules);
}

bool checks_read(struct database *database, const struct run_groups *groups,
                 const struct contenders *contenders, struct check_rules rules, struct arena *arena,
                 struct checks *checks, struct failure *failure)
{
    const struct objective_verdicts *objectives = objectives_read(database, groups, arena, failure);
    const struct ledger *ledgers
        = objectives != NULL ? ledgers_read(database, groups, contenders, arena, failure) : NULL;
    *checks = ledgers != NULL ? checks_judge_stored(arena, contenders, ledgers, objectives, rules)
                              : (struct checks){0};
    return ledgers != NULL;
}
