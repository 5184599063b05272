#include "analysis/explain/changes/judge.h"

#include <string.h>

#include "analysis/explain/rounds/mechanism.h"
#include "sim/cluster/times.h"

#define OCCURRENCES_MIN 3
/* Ratios to the figure as written. */
#define GONE 0.1
#define HELPED 0.5
#define REDUCED 0.75
#define WORSE 1.2
#define SLOWER_FAILOVER 1.5
#define LONGER_IN_ISOLATION 4
#define LESSER_FLAW 0.2      /* in a score; it decides between rows that are otherwise equal */
#define MORE_RUNS 5          /* a fifth of the runs */
#define DOWNTIME_SHARE 0.001 /* of the run; less is no rise */

/* ---- Problems -------------------------------------------------------------------------------- */

static enum change_figure figure_of_downtime(const struct change_sample *s)
{
    if (s->summary.never_led + s->summary.slow_starts.runs > 0)
        return FIGURE_AVAILABILITY; /* the others leave the start out */
    return HELPED * s->sums[FIGURE_WRITE_OUTAGE] > s->sums[FIGURE_DOWNTIME] ? FIGURE_WRITE_OUTAGE
                                                                            : FIGURE_DOWNTIME;
}

/* The figure that shows why these runs have the mark. */
static enum change_figure figure_of(const struct change_sample *s, enum problem_topic topic)
{
    switch (topic) {
    case TOPIC_INVARIANTS:
        return FIGURE_VIOLATIONS;
    case TOPIC_SPLIT_BRAIN:
        if (!problems_have(&s->problems, PROBLEM_SPLIT_BRAIN))
            return FIGURE_DOUBLE_GRANTS;
        return problems_have_overlap(&s->problems) ? FIGURE_SPLIT_BRAIN : FIGURE_STALE_WRITES;
    case TOPIC_LOST_WRITES:
        return FIGURE_LOST_WRITES;
    case TOPIC_STORMS:
        return FIGURE_STORMS;
    case TOPIC_DOWNTIME:
        return figure_of_downtime(s);
    case TOPIC_LEADER_CHANGES:
        return s->summary.marked_changes.count > s->summary.spurious.count ? FIGURE_WITHOUT_CRASH
                                                                           : FIGURE_SPURIOUS;
    case TOPIC_COUNT:
        break;
    }
    sim_unreachable();
}

static void add_if(struct change_table *t, bool applies, struct change_problem problem)
{
    if (applies)
        t->problems[t->problem_count++] = problem;
}

void change_find_problems(struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++)
        add_if(t, s->marks[topic] > 0, (struct change_problem){topic, figure_of(s, topic), true});
    const bool needs_figure = t->goals.count > 0; /* for the columns */
    /* A member with a higher priority may take over once after the start. */
    const bool is_start = !needs_figure && t->request.record->result.fault_count == 0
                          && s->sums[FIGURE_LEADER_CHANGES] <= 1;
    if (t->problem_count > 0 || is_start)
        return;
    const double timeout = (double) times_timeout(t->scenario) / 1e9;
    add_if(t, s->sums[FIGURE_LEADER_CHANGES] >= MANY_LEADER_CHANGES,
           (struct change_problem){TOPIC_LEADER_CHANGES, FIGURE_LEADER_CHANGES, false});
    add_if(t, s->sums[FIGURE_STALE_LEADER] >= STALE_TIMEOUTS * timeout,
           (struct change_problem){TOPIC_SPLIT_BRAIN, FIGURE_STALE_LEADER, false});
    add_if(t, s->sums[figure_of_downtime(s)] > 0 || needs_figure,
           (struct change_problem){TOPIC_DOWNTIME, figure_of_downtime(s), false});
}

unsigned change_runs_with_problem(const struct change_table *t)
{
    const struct change_problem *p = &t->problems[0];
    return p->is_marked ? t->written.sample.marks[p->topic] : t->written.sample.nonzero[p->figure];
}

/* One incident can have many violations or lost writes, so those do not count. */
static double count_incidents(const struct change_sample *s, const struct change_problem *p)
{
    const double counts[TOPIC_COUNT] = {
        [TOPIC_INVARIANTS] = s->marks[TOPIC_INVARIANTS],
        [TOPIC_SPLIT_BRAIN] = (double) s->problems.of[PROBLEM_SPLIT_BRAIN].count,
        [TOPIC_LOST_WRITES] = (double) s->problems.of[PROBLEM_LOST_WRITES].count,
        [TOPIC_STORMS] = s->sums[FIGURE_STORMS],
        [TOPIC_DOWNTIME] = (double) s->problems.of[PROBLEM_OUTAGE].count,
        [TOPIC_LEADER_CHANGES] = s->sums[p->figure],
    };
    return counts[p->topic];
}

/* The incidents of one unlucky run among many are not independent. */
bool change_problem_is_rare(const struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    const unsigned runs = change_runs_with_problem(t);
    return runs < OCCURRENCES_MIN
           && (runs < s->runs || count_incidents(s, &t->problems[0]) < OCCURRENCES_MIN);
}

/* ---- A row beside the scenario as written ---------------------------------------------------- */

/* The runs as written with the same seeds. */
static const struct change_sample *written_beside(const struct change_table *t,
                                                  const struct change_row *row)
{
    return row->sample.runs == 1 ? &t->first : &t->written.sample;
}

static double share_left(const struct change_table *t, const struct change_row *row,
                         enum change_figure figure)
{
    const double was = change_sample_cost(written_beside(t, row), figure);
    return was > 0 ? change_sample_cost(&row->sample, figure) / was : 1;
}

static bool fell_to(const struct change_table *t, const struct change_row *row,
                    enum change_figure figure, double ratio)
{
    return share_left(t, row, figure) <= ratio;
}

static bool rose_to(const struct change_table *t, const struct change_row *row,
                    enum change_figure figure, double ratio)
{
    const struct change_sample *written = written_beside(t, row);
    const double was = change_sample_cost(written, figure),
                 is = change_sample_cost(&row->sample, figure);
    double least = figure == FIGURE_AVAILABILITY ? DOWNTIME_SHARE : 0;
    if (figure == FIGURE_DOWNTIME || figure == FIGURE_WRITE_OUTAGE)
        least = DOWNTIME_SHARE * (double) scenario_end(t->scenario) / 1e9;
    return is > ratio * was && is - was > least * written->runs;
}

/* Bits of the figures of downtime that rose. */
static uint32_t more_downtime(const struct change_table *t, const struct change_row *row,
                              double ratio)
{
    if (figure_of_downtime(written_beside(t, row)) == FIGURE_AVAILABILITY)
        return (uint32_t) rose_to(t, row, FIGURE_AVAILABILITY, ratio) << FIGURE_AVAILABILITY;
    if (rose_to(t, row, FIGURE_DOWNTIME, ratio))
        return 1u << FIGURE_DOWNTIME;
    return (uint32_t) rose_to(t, row, FIGURE_WRITE_OUTAGE, ratio) << FIGURE_WRITE_OUTAGE;
}

static bool is_more_frequent(const struct change_sample *written, unsigned was, unsigned is)
{
    return is > was && MORE_RUNS * (is - was) >= written->runs;
}

/* A fault without a target, or a cluster without a first leader, only looks like a fix. */
static bool is_comparable(const struct change_table *t, const struct change_row *row)
{
    const struct change_sample *was = written_beside(t, row), *is = &row->sample;
    return !is->is_cut && !is_more_frequent(was, was->missed_faults, is->missed_faults)
           && is->summary.never_led <= was->summary.never_led;
}

bool change_may_meet_goals(const struct change_table *t, const struct change_row *row)
{
    const struct change_sample *was = written_beside(t, row), *is = &row->sample;
    bool is_as_safe = row->goals.violations == 0;
    for (unsigned topic = 0; topic < TOPIC_STORMS; topic++)
        is_as_safe &= was->marks[topic] > 0 || is->marks[topic] == 0;
    const bool misses_faults = was->missed_faults == 0 && is->missed_faults > 0;
    return is_as_safe && !row->goals.is_cut && is_comparable(t, row) && !misses_faults
           && !is_more_frequent(was, was->ends_down, is->ends_down);
}

static void find_worse(const struct change_table *t, struct change_row *row)
{
    const struct change_sample *was = written_beside(t, row), *is = &row->sample;
    row->worse = more_downtime(t, row, WORSE);
    row->is_unsafe = false;
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++) {
        const bool is_new_risk
            = topic < TOPIC_STORMS && was->marks[topic] == 0 && is->marks[topic] > 0;
        if (!is_new_risk && !is_more_frequent(was, was->marks[topic], is->marks[topic]))
            continue;
        const enum change_figure figure = figure_of(is, topic);
        const bool is_only_longer = figure == FIGURE_DOWNTIME && !rose_to(t, row, figure, WORSE);
        row->worse |= 1u << (is_only_longer ? FIGURE_LONGEST_OUTAGE : figure);
        row->is_unsafe |= topic < TOPIC_STORMS;
    }
    for (unsigned i = 0; i < t->problem_count; i++)
        if (t->problems[i].is_marked && rose_to(t, row, t->problems[i].figure, WORSE))
            row->worse |= 1u << t->problems[i].figure;
}

/* Whether the elections are gone because the leader stays, and not because none is won. */
static bool keeps_leader(const struct change_table *t, const struct change_row *row)
{
    const double was = (double) written_beside(t, row)->problems.of[PROBLEM_LEADER_CHANGES].count,
                 is = (double) row->sample.problems.of[PROBLEM_LEADER_CHANGES].count;
    return was > 0 && is <= GONE * was
           && row->sample.ends_down <= written_beside(t, row)->ends_down;
}

bool change_moves_leader(const struct change_table *t, const struct change_row *row)
{
    const struct change_sample *was = written_beside(t, row), *is = &row->sample;
    return is->named_leads + (was->runs - is->runs) <= REDUCED * was->named_leads;
}

void change_compare(const struct change_table *t, struct change_row *row)
{
    row->helped = row->gone = 0;
    for (unsigned i = 0; i < t->problem_count && is_comparable(t, row); i++) {
        const struct change_problem *p = &t->problems[i];
        const bool is_halved = fell_to(t, row, p->figure, HELPED);
        const bool is_gone
            = p->is_marked ? row->sample.marks[p->topic] == 0 : fell_to(t, row, p->figure, GONE);
        if (p->topic == TOPIC_DOWNTIME && !is_halved) {
            /* What remains without any election is the fault's own length. */
            row->helped |= (uint32_t) (keeps_leader(t, row) && fell_to(t, row, p->figure, REDUCED))
                           << i;
            continue;
        }
        if (p->topic == TOPIC_STORMS && more_downtime(t, row, 1) != 0 && !keeps_leader(t, row))
            continue; /* the rounds are only slower */
        row->gone |= (uint32_t) is_gone << i;
        row->helped |= (uint32_t) (is_gone || is_halved) << i;
    }
    if (change_moves_leader(t, row)) {
        row->helped &= row->helped_if_named;
        row->gone &= row->gone_if_named;
    }
    find_worse(t, row);
}

/* Bits of the figures of the marks that most runs of the row still have. */
static uint32_t lasting_marks(const struct change_table *t, const struct change_row *row)
{
    uint32_t figures = 0;
    for (unsigned i = 0; i < t->problem_count; i++) {
        const enum problem_topic topic = t->problems[i].topic;
        if (t->problems[i].is_marked && 2 * row->sample.marks[topic] > row->sample.runs)
            figures |= 1u << figure_of(&row->sample, topic);
    }
    return figures;
}

uint32_t change_leaves(const struct change_table *t, const struct change_row *row)
{
    if (t->is_for_goals)
        return row->meets_goals ? lasting_marks(t, row) : 0;
    if ((row->helped & 1) == 0)
        return 1u << t->problems[0].figure;
    return (row->gone & 1) != 0 && row->verdict != CHANGE_TRADE_OFF ? lasting_marks(t, row) : 0;
}

bool change_leaves_write_outage(const struct change_table *t, const struct change_row *row)
{
    return t->written.sample.marks[TOPIC_DOWNTIME] > 0
           && figure_of_downtime(&row->sample) == FIGURE_WRITE_OUTAGE
           && !fell_to(t, row, FIGURE_WRITE_OUTAGE, GONE);
}

bool change_halves(const struct change_table *t, const struct change_row *row,
                   enum problem_kind kind)
{
    const struct change_sample *was = written_beside(t, row), *is = &row->sample;
    if (kind == PROBLEM_STAYS_DOWN)
        return t->stays_down && was->ends_down > 0 && 2 * is->ends_down <= was->ends_down;
    const struct problem *before = &was->problems.of[kind], *after = &is->problems.of[kind];
    if (before->seconds > 0)
        return 2 * after->seconds <= before->seconds;
    return before->count > 0 && 2 * after->count <= before->count;
}

/* ---- Timeouts that only outlast the faults --------------------------------------------------- */

static bool is_safety_goal(const struct user_goals *goals, unsigned goal)
{
    static const char *const metrics[] = {"split_brain", "stale_", "double_grant", "lost_writes"};
    for (size_t i = 0; i < sizeof metrics / sizeof *metrics; i++)
        if (user_goal_reads(goals, &goals->all[goal], metrics[i]))
            return true;
    return false;
}

static bool waits_longer(const struct change_table *t, const struct change_row *row)
{
    return times_timeout(row->scenario) > times_timeout(t->scenario);
}

static bool is_part_of(const struct fix_changes *part, const struct fix_changes *all)
{
    for (const struct override *o = part->list; o < part->list + part->count; o++) {
        const char *value = fix_changes_value(all, o->key);
        if (value == NULL || strcmp(value, o->value) != 0)
            return false;
    }
    return true;
}

/* Whether some of the row's changes have met the goal without a longer timeout. */
static bool holds_without_waiting(const struct change_table *t, const struct change_row *row,
                                  unsigned goal)
{
    for (const struct change_row *part = t->candidates; part != NULL; part = part->next) {
        const struct goal_sample *runs = change_row_goals(part);
        const bool holds = runs->runs > 0 && goal_sample_state(runs, goal) != GOAL_FAILS;
        if (holds && !waits_longer(t, part)
            && is_part_of(&part->remedy.changes, &row->remedy.changes))
            return true;
    }
    return false;
}

const struct goal_result *change_credited_results(struct change_table *t,
                                                  const struct change_row *row)
{
    const struct goal_result *own = change_row_goals(row)->results, *now = t->written.goals.results;
    if (!has_any_fault(t->scenario) || !waits_longer(t, row))
        return own;
    struct goal_result *all = arena_array(&t->arena, t->goals.count, sizeof *all);
    for (unsigned i = 0; all != NULL && i < t->goals.count; i++) {
        const bool is_unsafe = now[i].state == GOAL_FAILS && is_safety_goal(&t->goals, i);
        all[i] = is_unsafe && !holds_without_waiting(t, row, i) ? now[i] : own[i];
    }
    return all != NULL ? all : now;
}

/* ---- With the probes ------------------------------------------------------------------------- */

bool change_slows_failover(const struct change_table *t, const struct change_row *row)
{
    return change_probes_failover(row->probes)
           > SLOWER_FAILOVER * change_probes_failover(t->written.probes);
}

/* The isolation grows with the timeout, and so does its figure. */
static double per_timeout(const struct change_row *row, const struct scenario *s,
                          enum problem_topic topic)
{
    const enum change_figure figure
        = topic == TOPIC_SPLIT_BRAIN ? FIGURE_SPLIT_BRAIN : FIGURE_LOST_WRITES;
    return change_sample_mean(&row->probes[PROBE_ISOLATION].sample, figure)
           / (double) times_timeout(s);
}

static bool is_new_in_isolation(const struct change_table *t, const struct change_row *row,
                                enum problem_topic topic)
{
    if (!change_probes_show(row->probes, topic))
        return false;
    return !change_probes_show(t->written.probes, topic)
           || per_timeout(row, row->scenario, topic)
                  > LONGER_IN_ISOLATION * per_timeout(&t->written, t->scenario, topic);
}

bool change_fails_isolation(const struct change_table *t, const struct change_row *row,
                            enum problem_topic topic)
{
    return topic == t->problems[0].topic ? change_probes_show(row->probes, topic)
                                         : is_new_in_isolation(t, row, topic);
}

static bool has_probe_runs(const struct change_row *row)
{
    return row->probes[PROBE_CRASH].sample.runs > 0 && row->probes[PROBE_ISOLATION].sample.runs > 0;
}

static bool is_risky(const struct change_table *t, const struct change_row *row)
{
    return is_new_in_isolation(t, row, TOPIC_SPLIT_BRAIN)
           || is_new_in_isolation(t, row, TOPIC_LOST_WRITES);
}

bool change_is_rejected(const struct change_table *t, const struct change_row *row)
{
    if (row->remedy.kind == REMEDY_WEAKENS)
        return row->is_unsafe || is_risky(t, row);
    return row->is_unsafe && (row->helped & 1) == 0;
}

enum change_verdict change_verdict_of(const struct change_table *t, const struct change_row *row)
{
    const bool has_cost = row->worse != 0 || is_risky(t, row) || change_slows_failover(t, row);
    if (t->is_for_goals)
        return !row->meets_goals ? CHANGE_NEAREST : has_cost ? CHANGE_TRADE_OFF : CHANGE_FIX;
    if (row->helped == 0)
        return CHANGE_USELESS;
    if (has_cost)
        return CHANGE_TRADE_OFF;
    /* Fewer elections are worth little to a cluster that is still down. */
    const bool stays_marked
        = t->problems[0].topic >= TOPIC_STORMS
          && (lasting_marks(t, row) >> figure_of_downtime(&row->sample) & 1) != 0;
    const bool is_whole = (row->gone & 1) != 0 && !stays_marked;
    return is_whole && has_probe_runs(row) && has_probe_runs(&t->written) ? CHANGE_FIX
                                                                          : CHANGE_HELPS;
}

struct goal_score change_score(const struct change_table *t, const struct change_row *row)
{
    struct goal_score score = goals_judge_problem((struct problem_effect){
        is_comparable(t, row) ? share_left(t, row, t->problems[0].figure) : 1, (row->gone & 1) != 0,
        (row->helped & 1) != 0, row->helped != 0,
        row->helped != 0 && change_verdict_of(t, row) == CHANGE_TRADE_OFF});
    goal_score_add(&score, 1, row->gone != (1u << t->problem_count) - 1 ? LESSER_FLAW : 0);
    score.cost += row->kind == CHANGE_COSTLY ? DISTANCE_UNKNOWN : 0;
    score.cost += change_fails_isolation(t, row, TOPIC_SPLIT_BRAIN) ? 2 * DISTANCE_UNKNOWN : 0;
    score.cost += row->is_unsafe ? score.cost + 4 * DISTANCE_UNKNOWN : 0;
    score.is_out = row->sample.is_cut || change_is_rejected(t, row);
    return score;
}
