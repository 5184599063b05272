/* The one rule of the advice: what is a problem, and which candidate is the best. These functions
 * only read results. What is not measured yet counts as good, so further runs can only make a score
 * worse. `describe tune_rules` explains the rule, and thresholds.h has its numbers. */
#ifndef CONCLAVE_ADVISER_RULE_H
#define CONCLAVE_ADVISER_RULE_H

#include "analysis/adviser/search.h"

#define FINDING_BIT(index) (UINT64_C(1) << (index))
#define TRIAL_BIT(index) (UINT64_C(1) << (index))
#define MARGIN_TRIALS 3u /* TRIAL_LONGER, TRIAL_MEANWHILE and TRIAL_EXTENDED */

/* What a candidate does to a finding. Between these two, it leaves a third, a ninth, or less. */
enum { GRADE_GONE = 0, GRADE_REMAINS = 8 };

#define RIVALS_MAX (2 * ADJUSTMENTS_MAX + 1)

/* Why a candidate is not the choice. X(NAME, key in JSON) */
#define LOSSES(X)                                                                                  \
    X(INVALID, "invalid")       /* the scenario does not accept it */                              \
    X(TRIAL, "trial")           /* it is worse in a trial */                                       \
    X(BUG, "bug")               /* it leaves a bug that has a part in the problem */               \
    X(RANGE, "range")           /* its timeout is outside the sensible range */                    \
    X(UNASKED, "unasked")       /* no problem and no preference has called for a search */         \
    X(BUDGET, "budget")         /* the budget has ended before its trials */                       \
    X(UNTRIED, "untried")       /* no search has run it */                                         \
    X(SMALL_GAIN, "small_gain") /* it ties with the present settings in the preferred metric */    \
    X(PREFERRED, "preferred")   /* it is worse than the choice in that metric */                   \
    X(DOWNTIME, "downtime")     /* it adds downtime, and the choice does not */                    \
    X(SCORE, "score")           /* it only has a worse score */

#define LOSS_ENUM(name, key) LOSS_##name,
enum loss { LOSSES(LOSS_ENUM) LOSS_COUNT };
#undef LOSS_ENUM

extern const char *const loss_keys[LOSS_COUNT];

/* A candidate that a user might take instead of the choice, and why it loses. */
struct rival {
    const struct candidate *candidate;
    /* Of the choice; the candidate lacks it. NULL: the choice is the present candidate. */
    const struct adjustment *adjustment;
    /* The next shorter value, or the adjustment of search->undone; or NULL. */
    const struct adjustment *instead;
    enum loss loss;
    unsigned trial, symptom; /* of LOSS_TRIAL; else the trial is TRIALS_MAX */
};

/* Whether the rival loses only for lack of runs, so that it may be as good as the choice. */
static inline bool rival_is_open(const struct rival *r)
{
    return r->loss == LOSS_BUDGET || r->loss == LOSS_UNTRIED;
}

/* The findings by which candidates are compared. */
struct aim {
    uint64_t asked, others;
    /* A candidate is out if it undoes a part of this one's fixes; or NULL. */
    const struct candidate *base;
    /* A candidate is out unless it sets the keys of this one; or NULL. */
    const struct candidate *kept;
    bool accepts_outlasting; /* a longer timeout may hide a problem until its fault is over */
    bool needs_margin;       /* see rule_margin() */
    bool rounds_up;          /* a thin margin has a price */
};

/* Less is better, in the order of the members. */
struct candidate_score {
    bool is_out;
    unsigned asked[RANK_COUNT]; /* sums of grades */
    unsigned heavy;             /* the number of adjustments */
    unsigned fragile;           /* failures of the margin */
    unsigned others[RANK_COUNT];
    bool adds_downtime;
    double price;
};

/* What a candidate does to the problems of the present settings, and which ones it adds. */
struct candidate_judgement {
    /* Each finding is in one of these sets. A reduced one has at most a third of its size. */
    uint64_t gone, reduced, unchanged;
    uint64_t fixed;     /* gone; or reduced, unless it is a goal */
    uint64_t outlasted; /* no run has it, but only because a timeout outlasts the faults */
    /* By symptom: the trials in which it is new. Goals and warnings share the last entry. */
    uint64_t new_in[SYMPTOM_FIRST_GOAL + 1];
    bool has_new;
};

/* Where a candidate fails one step away from the scenario: with more severe faults, if the leader
 * crashes meanwhile, or in a longer run. */
struct margin {
    struct finding failures[MARGIN_TRIALS];
    unsigned failure_count;
};

static inline const struct symptom *symptom_of(const struct advice_search *search,
                                               const struct finding *f)
{
    return &search->bench.symptoms.all[f->symptom];
}

/* The count on which the rule and all output rest: that of the fresh seeds. But a failure of safety
 * or of a goal counts with any seed. */
struct count rule_count(const struct advice_search *search, const struct candidate *candidate,
                        unsigned trial, unsigned symptom);

/* What the candidate's runs show about a goal, and in which trial: the one in which it fails, or
 * else in which it comes closest to that. */
struct goal_result rule_goal_result(const struct advice_search *search,
                                    const struct candidate *candidate, unsigned goal,
                                    unsigned *trial);
/* Why more runs of the candidate could not decide the goal, as a clause; or NULL. */
const char *rule_why_unmeasured(const struct advice_search *search,
                                const struct candidate *candidate, unsigned goal);
/* Whether that is NULL for each goal with the present settings. */
bool rule_measures_goals(const struct advice_search *search);

/* Whether so many runs with a symptom are a problem. */
bool rule_is_failing(const struct symptom *symptom, struct count count);

/* Whether the symptom is an expectation that holds only because of the scenario's faults. */
bool rule_expects_problem(const struct advice_search *search, unsigned symptom);

/* Whether the present settings stay down in this finding, and do not merely flap. */
bool rule_is_halted(const struct advice_search *search, const struct finding *finding);

/* Whether the finding is a reason to give up a protection: the cluster stays down after a single
 * failure that leaves it its store. */
bool rule_blocks_failover(const struct advice_search *search, const struct finding *finding);

/* Whether runs without faults were made, and none of them had a stable service. */
bool rule_never_works(const struct advice_search *search, const struct candidate *candidate);

/* Adds the findings of the present candidate in the late trials, or in the others, with their
 * standings. They need the reference's results in each standard trial that has one. */
void rule_list_findings(struct advice_search *search, bool late);

/* Adds those of safety in a trial in which the present candidate has run only after the choice. */
void rule_list_unsafe(struct advice_search *search, unsigned trial);

/* Whether the runs lack the user's stalls, so that no timeout may become shorter. */
bool rule_keeps_timeout(const struct advice_search *search);

/* Whether the finding is about the user's scenario, goals or options. */
bool rule_is_own(const struct advice_search *search, const struct finding *finding);

/* Whether the present settings may be safe in this trial only because they fail over far too late,
 * never, or without coming to rest. */
bool rule_lacks_failover(const struct advice_search *search, unsigned trial);

/* The findings with this standing. */
uint64_t rule_findings(const struct advice_search *search, enum finding_standing standing);

/* Whether the scenario has storms, and its fix may ignore the rate of false failovers. */
bool rule_storm_comes_first(const struct advice_search *search);
/* If the scenario has storms: the outages and elections that their fix may leave. */
uint64_t rule_beside_storm(const struct advice_search *search);

/* The findings for which the choice makes no adjustment; they include those beside a storm. */
uint64_t rule_set_aside(const struct advice_search *search);

/* The candidate's timeout may outlast a fault that ends within this time. */
double rule_short_time(const struct candidate *candidate);

/* Whether the candidate's longer timeouts must not get the credit for a fix of this finding. */
bool rule_doubts_timeouts(const struct advice_search *search, const struct candidate *candidate,
                          const struct finding *finding);

/* If the candidate waits longer: the findings that it leaves in the standard failures, although
 * their symptom is asked about in the scenario. */
uint64_t rule_hidden_by(const struct advice_search *search, const struct candidate *candidate);

/* Whether runs of the candidate lack the finding only because they end before a timeout expires. */
bool rule_only_postpones(const struct advice_search *search, const struct candidate *candidate,
                         const struct finding *finding);

/* Whether the symptom is a storm that the candidate lacks, although over a third of its elections
 * remain. */
bool rule_only_spreads(const struct advice_search *search, const struct candidate *candidate,
                       unsigned trial, unsigned symptom);

unsigned rule_grade(const struct advice_search *search, const struct candidate *candidate,
                    const struct finding *finding, bool accepts_outlasting);

/* Whether the candidate helps against the finding only because the faults no longer name its
 * leader, or because the scenario's lists omit its new nodes. */
bool rule_only_escapes_faults(const struct advice_search *search, const struct candidate *candidate,
                              const struct finding *finding);

/* Whether a longer timeout than that of `longest` could fix one of the findings. */
bool rule_may_need_longer_timeout(const struct advice_search *search,
                                  const struct candidate *longest, uint64_t findings);

/* Whether the candidate's start lasts until the scenario's faults are over, so that they test
 * nothing. */
bool rule_evades_faults(const struct advice_search *search, const struct candidate *candidate);

/* Whether the candidate has this symptom in the trial, and the present settings have clearly
 * less. */
bool rule_is_new(const struct advice_search *search, const struct candidate *candidate,
                 unsigned trial, unsigned symptom);

/* The first warning of `check` that is new in that sense; or NULL. */
const struct symptom *rule_new_warning(const struct advice_search *search,
                                       const struct candidate *candidate);

struct candidate_judgement rule_judge(const struct advice_search *search,
                                      const struct candidate *candidate);
/* The trials in which `own` has a new symptom, up to `last`, that `base` lacks there. */
uint64_t candidate_judgement_adds(const struct candidate_judgement *own,
                                  const struct candidate_judgement *base, unsigned last);

/* The worst finding in the user's scenario that a fix must remove with a margin; or NULL. */
const struct finding *rule_worst_problem(const struct advice_search *search);
struct margin rule_margin(const struct advice_search *search, const struct candidate *candidate);

/* The findings of the question that the candidate removes from the scenario as written, but that
 * return with more severe faults. */
uint64_t rule_returning(const struct advice_search *search, const struct candidate *candidate);

/* Lists the choice without each of its adjustments, and with each longer time at its next shorter
 * value, and search->undone, and returns their number. This needs no runs. */
unsigned rule_rivals(struct advice_search *search, struct rival rivals[RIVALS_MAX]);
/* Why the present settings are kept, and this candidate does not replace them. */
struct rival rule_rival(const struct advice_search *search, const struct candidate *candidate);

/* What the candidate costs in the metric of --prefer. Less is better. NAN: it has no value. */
double rule_preferred_cost(const struct advice_search *search, const struct candidate *candidate);

struct candidate_score rule_score(const struct advice_search *search,
                                  const struct candidate *candidate, struct aim aim);
bool score_is_better(const struct candidate_score *a, const struct candidate_score *b);

/* The findings that were asked about, and that keep search->choice from being a fix. */
uint64_t rule_unmet(const struct advice_search *search);

/* Whether search->choice is a fix, or at least removes much of the problem that it stands under. */
bool rule_choice_helps(const struct advice_search *search);

/* Whether the summary of `run` marks this topic in more than a few runs of the scenario. */
bool rule_is_marked(const struct candidate *candidate, enum problem_topic topic);

/* Whether the candidate has clearly more downtime than `before`, in the scenario as written. */
bool rule_adds_downtime(const struct advice_search *search, const struct candidate *candidate,
                        const struct candidate *before);

/* Whether it has clearly more downtime than the present settings, by more than one failover. */
bool rule_adds_outage(const struct advice_search *search, const struct candidate *candidate);

/* Like rule_adds_downtime() for leader changes, unless they clearly shorten the downtime. */
bool rule_adds_leader_changes(const struct advice_search *search, const struct candidate *candidate,
                              const struct candidate *before);

/* Whether the candidate, which adds one adjustment to `before` against this finding, is worth its
 * cost. */
bool rule_allows_addition(const struct advice_search *search, const struct finding *finding,
                          const struct candidate *candidate, const struct candidate *before);

/* The normal findings that a user must know of, even if the settings can stay: split brain, lost
 * writes, no recovery, and what an option prevents. A faster handover is a mere gain. */
uint64_t rule_risks(const struct advice_search *search);

/* Of search->choice. */
enum advice_verdict rule_verdict(const struct advice_search *search);

#endif
