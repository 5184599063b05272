/* Gives a candidate its score: which new problems rule it out, what it costs, and which one is
 * better. */
#include <math.h>

#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"

/* ---- New problems ---------------------------------------------------------------------------- */

/* Aim: neither a faster failover nor a lost protection may make the user's own scenario unsafe.
 * Only the repair of a cluster that is down, or has an absurd timeout, may. */
static bool may_risk_scenario(const struct advice_search *search, const struct candidate *candidate)
{
    bool is_broken = false;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->fix.kind == FIX_WEAKENS)
            return false;
    EACH_FINDING (f, search)
        is_broken |= f->standing != STANDING_NORMAL
                     && (rule_is_halted(search, f) || f->symptom == SYMPTOM_RANGE);
    return is_broken;
}

/* Aim: a cluster that never fails over is safe in vain, so its repair may bring what the defaults
 * have. This counts as true until they have run. */
static bool comes_with_failover(const struct advice_search *search,
                                const struct candidate *candidate, unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    if (s->rank != RANK_SAFETY || s->goal != NULL || !rule_lacks_failover(search, trial))
        return false;
    const bool is_worsened = fails(search, search->present, trial, symptom);
    if (search->trials[trial].role == ROLE_OWN
        && (is_worsened || !may_risk_scenario(search, candidate)))
        return false;
    if (candidate->reference == NULL)
        return true;
    const bool is_pending = !candidate->reference->is_refused
                            && !candidate_has_depth(candidate->reference, trial, DEPTH_SAMPLE);
    return is_pending || fails(search, candidate->reference, trial, symptom);
}

/* Aim: a fix brings no warning, breaks no goal, and costs no safety. */
bool rule_is_forbidden(const struct advice_search *search, unsigned symptom)
{
    const enum rank rank = search->bench.symptoms.all[symptom].rank;
    return rank == RANK_SAFETY || rank == RANK_GOAL
           || (rank == RANK_WARNING && symptom != SYMPTOM_RANGE);
}

/* Aim: tell a new problem from a side effect, such as a slower failover or one more election. */
static bool is_serious(const struct advice_search *search, const struct candidate *candidate,
                       unsigned trial, unsigned symptom)
{
    const enum rank rank = search->bench.symptoms.all[symptom].rank;
    if (rank == RANK_ELECTIONS && (trial == TRIAL_WRITTEN || trial == TRIAL_RATE))
        return mean_of(candidate, TRIAL_WRITTEN, "elections")
               > MUCH * mean_of(search->present, TRIAL_WRITTEN, "elections");
    return rank == RANK_DOWN;
}

/* ---- Prices ---------------------------------------------------------------------------------- */

/* Aim: round up. A fix pays for each trace of its problems, and more if longer faults bring them
 * back, or if a failover during the faults is slow in most runs. */
static double price_of_thin_margin(const struct advice_search *search,
                                   const struct candidate *candidate, uint64_t asked)
{
    bool has_trace = false;
    const struct count late = rule_count(search, candidate, TRIAL_MEANWHILE, SYMPTOM_NO_SUCCESSOR);
    double longer = 2 * late.touched > late.runs ? share_of(late.touched, late) : 0;
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++) {
        bool is_asked = false;
        EACH_FINDING (f, search)
            if ((asked & bit_of(search, f)) != 0
                && trial_varies_scenario(&search->trials[f->trial]))
                is_asked |= f->symptom == symptom;
        /* If the rate decides, false failovers have a limit, and need no margin. */
        const bool has_limit
            = (symptom_is_false_failover(symptom) && rates_are_among(search, asked))
              || rates_judge_symptom(search, symptom);
        /* A candidate that is still unsafe must not cost less than one with a thin margin. */
        const bool remains = fails(search, candidate, TRIAL_WRITTEN, symptom)
                             && search->bench.symptoms.all[symptom].rank != RANK_SAFETY;
        if (!is_asked || has_limit || remains)
            continue;
        const struct count count = rule_count(search, candidate, TRIAL_LONGER, symptom);
        const uint64_t traces = rule_count(search, candidate, TRIAL_WRITTEN, symptom).touched
                                + rule_count(search, candidate, TRIAL_EXTENDED, symptom).touched;
        /* The faults themselves cause a long outage now and then. */
        has_trace |= symptom != SYMPTOM_LONG_OUTAGE && traces > 0;
        /* Even a rare storm shows that the timeout is close to the time that an election needs. */
        has_trace |= symptom == SYMPTOM_STORM && count.touched > 0;
        longer = fmax(longer, share_of(count.touched, count));
    }
    return has_trace + (longer > OFTEN_SHARE) + MUCH * longer;
}

bool rule_leaves_range(const struct advice_search *search, const struct candidate *candidate)
{
    const struct value_range *main = search->bench.ranges.all;
    const double size = candidate->pace.size;
    const bool is_inside = size >= rates_lowest_timeout(search)
                           && !value_ranges_is_above(&search->bench.ranges, size);
    const bool is_chosen_by_user = size == main->present || search->bench.ranges.is_limited;
    return size != 0 && !is_inside && !is_chosen_by_user;
}

/* Shares near 100 % would all be ties, so what is missing counts. */
double rule_preferred_cost(const struct advice_search *search, const struct candidate *candidate)
{
    const struct metric_info *metric = search->request.preferred;
    const double value = candidate_preferred(search, candidate);
    if (metric->less_is_better)
        return value;
    return metric->unit == UNIT_RATIO ? 1 - value : 1 / value;
}

/* With --prefer, an adjustment must pay for itself: it costs as much as a tie. */
static double price_of_adjustments(const struct advice_search *search,
                                   const struct candidate *candidate)
{
    double price = 0;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        price += search->request.preferred != NULL ? 1 : candidate->adjustments[i]->price;
    if (search->request.preferred == NULL || candidate == search->present)
        return price;
    const double most = MUCH * MUCH * MUCH; /* of a gain, so that a value of 0 has a price */
    if (!candidate_has_depth(candidate, search->preferred_trial, DEPTH_SCREEN))
        return price - most;
    const double own = rule_preferred_cost(search, candidate),
                 now = rule_preferred_cost(search, search->present);
    const double change = own == now ? 0 : log(own / now) / log(TIE_FACTOR);
    return price + (isnan(change) ? most : fmax(change, -most));
}

/* ---- The order of the candidates ------------------------------------------------------------- */

static bool is_among(const struct advice_search *search, uint64_t findings, unsigned trial,
                     unsigned symptom)
{
    EACH_FINDING (f, search)
        if ((findings & bit_of(search, f)) != 0 && f->trial == trial && f->symptom == symptom)
            return true;
    return false;
}

/* Adds the new problems to the score. `worst` is the rank of the question, which is `asked`. */
static void score_new(const struct advice_search *search, const struct candidate *candidate,
                      uint64_t asked, enum rank worst, struct candidate_score *score)
{
    double price = 0;
    for (unsigned trial = 0; trial < search->trial_count; trial++)
        for (unsigned symptom = 0;
             candidate->results[trial][0] != NULL && symptom < search->bench.symptoms.count;
             symptom++) {
            if (!rule_is_new(search, candidate, trial, symptom))
                continue;
            if (comes_with_failover(search, candidate, trial, symptom)) {
                price = fmax(price, search->trials[trial].role == ROLE_OWN ? MUCH : 0);
                continue;
            }
            const enum rank rank = search->bench.symptoms.all[symptom].rank;
            const bool is_grave = is_serious(search, candidate, trial, symptom);
            /* A candidate that fixes nothing may add nothing. */
            score->is_out |= worst == RANK_COUNT || rule_is_forbidden(search, symptom);
            score->is_out |= trial == TRIAL_RATE && candidate_shortens_timeout(search, candidate);
            if (trial == TRIAL_RATE && candidate_must_pass(search, candidate))
                score->asked[rank] += GRADE_REMAINS;
            /* Aim: do not trade one problem for another that is as bad. Of two fixes for safety,
             * the one that still recovers from a single failure wins. */
            const bool costs_recovery
                = symptom == SYMPTOM_STAYS_DOWN && !search->trials[trial].is_double;
            /* Aim: no lesser gain makes up for more of the storms that the user asks about. Longer
             * outages are different: they are the price of any longer timeout. */
            const bool adds_storms
                = symptom == SYMPTOM_STORM && is_among(search, asked, trial, symptom);
            if ((is_grave && rank <= worst) || costs_recovery || adds_storms)
                score->asked[rank] += GRADE_REMAINS;
            /* For the rate, the shortest timeout that passes wins, however slow its failover is. */
            const bool is_slower = symptom == SYMPTOM_SLOW || symptom == SYMPTOM_LONG_OUTAGE;
            if (!is_slower || !rates_are_among(search, asked))
                price = fmax(price, is_grave ? MUCH : 1);
        }
    score->price += price;
}

/* Aim: the smallest change that also holds one step away from the scenario. But a margin is no
 * reason to leave the sensible range. */
static unsigned fragility(const struct advice_search *search, const struct candidate *candidate)
{
    const struct finding *worst = rule_worst_problem(search);
    const bool leaves_worst
        = worst != NULL && rule_grade(search, candidate, worst, false) != GRADE_GONE;
    if (leaves_worst || rule_leaves_range(search, candidate))
        return candidate == search->present ? 0 : MARGIN_TRIALS;
    return rule_margin(search, candidate).failure_count;
}

/* Aim: to wait out a long fault is no lighter a step than to add a machine against it. An outage of
 * the store does not count as a long outage, so there the downtime shows the wait. */
static bool waits_out_fault(const struct advice_search *search, const struct candidate *candidate)
{
    const struct count outages = rule_count(search, candidate, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE);
    if (outages.failing == outages.runs && outages.runs >= SCREEN_RUNS
        && rule_is_new(search, candidate, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE))
        return true;
    return candidate != search->present && outages.amount > LONG_TIME / 1e9
           && fails(search, search->present, TRIAL_WRITTEN, SYMPTOM_STORE);
}

static bool drops_change(const struct candidate *candidate, const struct candidate *kept)
{
    for (unsigned i = 0; kept != NULL && i < kept->changes.count; i++)
        if (fix_changes_value(&candidate->changes, kept->changes.list[i].key) == NULL)
            return true;
    return false;
}

struct candidate_score rule_score(const struct advice_search *search,
                                  const struct candidate *candidate, struct aim aim)
{
    struct candidate_score score
        = {.is_out = candidate->is_refused || drops_change(candidate, aim.kept)};
    enum rank worst = RANK_COUNT;
    bool helps = candidate == search->present || search->request.preferred != NULL;
    bool has_own = false, helps_own = helps;
    EACH_FINDING (f, search) {
        if (((aim.asked | aim.others) & bit_of(search, f)) == 0)
            continue;
        const enum rank rank = symptom_of(search, f)->rank;
        const unsigned grade = rule_grade(search, candidate, f, aim.accepts_outlasting);
        const bool is_asked = (aim.asked & bit_of(search, f)) != 0;
        (is_asked ? score.asked : score.others)[rank] += grade;
        helps |= grade < GRADE_REMAINS;
        score.is_out |= aim.base != NULL && f->fix != NULL
                        && grade > rule_grade(search, aim.base, f, aim.accepts_outlasting);
        has_own |= is_asked && rule_is_own(search, f);
        helps_own |= is_asked && rule_is_own(search, f) && grade < GRADE_REMAINS;
        if (is_asked && rank < worst)
            worst = rank;
    }
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        score.heavy
            += candidate->adjustments[i]->is_heavy || candidate->adjustments[i]->is_last_resort;
    score.heavy += waits_out_fault(search, with_same_faults(candidate));
    if (aim.needs_margin)
        score.fragile = fragility(search, candidate);
    /* With --prefer, the user has said what counts. For the rate, the shortest timeout wins. */
    score.adds_downtime = search->request.preferred == NULL && !rates_are_among(search, aim.asked)
                          && rule_adds_outage(search, candidate);
    /* Aim: an answer to another question is no help. */
    score.is_out |= has_own ? !helps_own : !helps;
    /* Aim: no credit for a start that lasts until the faults are over. */
    score.is_out |= rule_evades_faults(search, candidate);
    score.is_out |= rule_keeps_timeout(search) && candidate_shortens_timeout(search, candidate);
    score.price = price_of_adjustments(search, candidate);
    /* Aim: even for a goal, a timeout that vendors ship is better. */
    if (rule_leaves_range(search, candidate))
        score.price += MUCH;
    if (aim.rounds_up)
        score.price += price_of_thin_margin(search, candidate, aim.asked);
    if (candidate != search->present)
        score_new(search, candidate, aim.asked, worst, &score);
    return score;
}

static int compare_grades(const unsigned a[RANK_COUNT], const unsigned b[RANK_COUNT])
{
    for (enum rank rank = 0; rank < RANK_COUNT; rank++)
        if (a[rank] != b[rank])
            return a[rank] < b[rank] ? -1 : 1;
    return 0;
}

bool score_is_better(const struct candidate_score *a, const struct candidate_score *b)
{
    if (a->is_out != b->is_out)
        return b->is_out;
    if (compare_grades(a->asked, b->asked) != 0)
        return compare_grades(a->asked, b->asked) < 0;
    if (a->heavy != b->heavy)
        return a->heavy < b->heavy;
    if (a->fragile != b->fragile)
        return a->fragile < b->fragile;
    if (compare_grades(a->others, b->others) != 0)
        return compare_grades(a->others, b->others) < 0;
    if (a->adds_downtime != b->adds_downtime)
        return b->adds_downtime;
    /* Logarithms differ in their last bits between C libraries. */
    return round(100 * a->price) < round(100 * b->price);
}
