#include "analysis/operate/advice/fix/retest_result.h"

#include <math.h>

/* The search accepts 0.5. The margin keeps noise from rejecting a fix near that limit. */
#define LEFT_MAX 0.75
#define WORSE 1.5
#define RECURRING 3.0 /* incidents in a run; one or two can depend on who leads first */
#define AGREES 1.25   /* two values within this factor agree */
#define DEVIATIONS 3.0

bool retest_helps(const struct evaluation *evaluation)
{
    return evaluation->is_whole || evaluation->left <= LEFT_MAX;
}

bool retest_undoes(const struct retest *earlier, const struct retest *further)
{
    if (earlier == NULL || further == NULL || !earlier->is_tried)
        return false;
    const double was = earlier->before.of[PROBLEM_OUTAGE],
                 fixed = earlier->impact.of[PROBLEM_OUTAGE];
    const double is = further->impact.of[PROBLEM_OUTAGE];
    return fixed <= LEFT_MAX * was && is > WORSE * fixed && is - fixed > FIX_EQUAL * was;
}

bool retest_brings_back(const struct retest *earlier, const struct retest *further)
{
    if (earlier == NULL || further == NULL || !earlier->is_tried)
        return false;
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++) {
        const bool was_removed
            = earlier->before.of[kind] > 0 && !problems_have(&earlier->problems, kind);
        if (was_removed && problems_have(&further->problems, kind))
            return true;
    }
    return false;
}

uint32_t retest_added_problems(const struct impact *before, const struct impact *after,
                               const struct problems *problems)
{
    uint32_t added = 0;
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++) {
        const uint64_t runs = problems->of[kind].runs;
        const bool is_no_chance = runs > 1 || runs == problems->runs || kind == PROBLEM_VIOLATION;
        if (is_no_chance && after->of[kind] > WORSE * before->of[kind])
            added |= PROBLEM_BIT(kind);
    }
    return added;
}

/* A recovered cluster can show a problem that its system accepts by design. That is not new. */
static bool adds_problem(const struct retests *all, const struct retest *r)
{
    for (unsigned kind = 0; r != NULL && kind < PROBLEM_OUTAGE; kind++) {
        const bool is_accepted = kind > all->problem && r->problems.of[kind].by_design;
        if ((r->adds & PROBLEM_BIT(kind)) != 0 && !is_accepted)
            return true;
    }
    return false;
}

static bool any_adds_problem(const struct retests *all)
{
    return adds_problem(all, all->own) || adds_problem(all, all->planned)
           || adds_problem(all, all->written) || problems_worst(&all->cases) < all->problem;
}

/* The share of the problem that the worst of the cases still has. */
static double left_in_cases(const struct retests *all)
{
    if (all->cases_before == NULL || !problems_have(&all->cases, all->problem))
        return 0;
    const struct problem *was = &all->cases_before->of[all->problem],
                         *is = &all->cases.of[all->problem];
    if (all->problem <= PROBLEM_STAYS_DOWN || is->unfinished > 0)
        return 1;
    return was->unfinished > 0 ? 0 : is->longest / fmax(was->longest, 1e-9);
}

static bool shows_problem(const struct retest *r)
{
    return r != NULL && r->is_tried && r->has_problem;
}

static bool does_not_help(const struct retests *all)
{
    return (shows_problem(all->own) && !all->own->helps) || left_in_cases(all) > LEFT_MAX;
}

static bool is_left_out(const struct retest *r)
{
    return r != NULL && !r->is_tried;
}

static bool is_untried(const struct retests *all)
{
    return all->is_incomplete || is_left_out(all->own) || is_left_out(all->planned)
           || is_left_out(all->written);
}

static bool only_mitigates(const struct retests *all)
{
    const bool leaves_problem = shows_problem(all->own) && !all->own->is_whole;
    return (leaves_problem && !all->is_normal) || left_in_cases(all) > FIX_EQUAL;
}

enum retest_result retests_result(const struct retests *all)
{
    if (any_adds_problem(all))
        return RETEST_ADDS_PROBLEM;
    if (does_not_help(all) || (all->must_remove && only_mitigates(all)))
        return RETEST_NO_HELP;
    if (is_untried(all))
        return RETEST_UNTRIED;
    return only_mitigates(all) ? RETEST_MITIGATES : RETEST_HOLDS;
}

uint32_t problem_bits(const struct problems *problems)
{
    uint32_t found = 0;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        found |= problems_have(problems, kind) ? PROBLEM_BIT(kind) : 0;
    return found;
}

uint32_t retests_remains(const struct retests *all)
{
    const struct retest *const runs[] = {all->own, all->planned, all->written};
    uint32_t found = problem_bits(&all->cases);
    for (size_t i = 0; i < sizeof runs / sizeof *runs; i++)
        found |= runs[i] != NULL ? problem_bits(&runs[i]->problems) : 0;
    return found;
}

/* Whether the difference is statistically significant, and beyond the error of an estimate. */
static bool exceeds(double more, double less)
{
    return more > AGREES * less && more - less > DEVIATIONS * sqrt(more);
}

double retest_changes_a_year(double estimate, const struct problems *runs, double years)
{
    const double seen = (double) runs->of[PROBLEM_LEADER_CHANGES].count,
                 expected = estimate * years;
    const double more = fmax(seen, expected);
    const bool recurs = more >= RECURRING * (double) runs->runs;
    return recurs && exceeds(more, fmin(seen, expected)) ? seen / years : estimate;
}

double retest_outages_a_year(double estimate, const struct problems *runs, double years,
                             bool has_rare_lengths)
{
    const double count = (double) runs->of[PROBLEM_OUTAGE].count,
                 seen = problems_time_down(runs) / years;
    if (count < RECURRING * (double) runs->runs || seen == 0)
        return estimate;
    const double expected = count * estimate / seen; /* outages of the mean length */
    const bool is_too_high = !has_rare_lengths && exceeds(expected, count);
    return exceeds(count, expected) || is_too_high ? seen : estimate;
}
