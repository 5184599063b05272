#include "analysis/compare/answer/entrants.h"

#include <math.h>
#include <string.h>

#include "analysis/compare/answer/marks.h"

struct sorting {
    const struct run_groups *groups;
    const struct contender *all;
    const struct factors *factors;
    const struct factor *timeout; /* or NULL */
    const bool *is_named_timeout; /* by group; NULL if there is such a factor */
};

bool entrants_differ_by(const struct factor *factor)
{
    return factor->competes && strcmp(factor->key, "cluster.nodes") != 0
           && strcmp(factor->key, "duration") != 0;
}

/* ---- Which groups belong together ------------------------------------------------------------ */

typedef bool likeness_test(const struct sorting *s, uint32_t a, uint32_t b);

static uint32_t first_like(const struct sorting *s, uint32_t group, likeness_test *are_alike)
{
    uint32_t first = 0;
    while (first < group && !are_alike(s, first, group))
        first++;
    return first;
}

static bool share_condition(const struct sorting *s, uint32_t a, uint32_t b)
{
    const struct traits *x = &s->all[a].traits, *y = &s->all[b].traits;
    const bool differ_in_duration = is_noticeably_less(x->duration, y->duration)
                                    || is_noticeably_less(y->duration, x->duration);
    return s->all[a].fingerprint.conditions == s->all[b].fingerprint.conditions
           && x->nodes == y->nodes && (x->ends_with_steps || !differ_in_duration);
}

static bool share_factors(const struct sorting *s, uint32_t a, uint32_t b, bool also_conditions)
{
    for (const struct factor *f = s->factors->all;
         f != NULL && f < s->factors->all + s->factors->count; f++)
        if (f->of_group[a] != f->of_group[b] && f != s->timeout
            && (also_conditions || entrants_differ_by(f)))
            return false;
    return true;
}

static bool share_timeout(const struct sorting *s, uint32_t a, uint32_t b)
{
    const struct traits *x = &s->all[a].traits, *y = &s->all[b].traits;
    return x->least_timeout == y->least_timeout && x->election_timeout == y->election_timeout;
}

static bool share_design(const struct sorting *s, uint32_t a, uint32_t b)
{
    const uint64_t design = s->all[a].fingerprint.design;
    return design != 0 && design == s->all[b].fingerprint.design && share_condition(s, a, b);
}

/* Names and files are the timeouts of one variant if only their times differ, as a lease and its
 * renew deadline do. If two of them differ at the same timeout, another time is being compared. */
static const bool *find_named_timeouts(struct arena *arena, const struct sorting *s)
{
    const uint32_t count = s->groups->count;
    uint32_t *designs = arena_array(arena, count, sizeof *designs);
    bool *varies = arena_array(arena, count, sizeof *varies);
    bool *has_other_time = arena_array(arena, count, sizeof *has_other_time);
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t design = designs[i] = first_like(s, i, share_design);
        varies[design] |= !share_timeout(s, design, i);
        for (uint32_t k = design; k < i; k++)
            has_other_time[design] |= designs[k] == design && share_timeout(s, k, i)
                                      && s->all[k].fingerprint.setup != s->all[i].fingerprint.setup;
    }
    bool *is_timeout = arena_array(arena, count, sizeof *is_timeout);
    for (uint32_t i = 0; i < count; i++)
        is_timeout[i] = varies[designs[i]] && !has_other_time[designs[i]];
    return is_timeout;
}

static bool share_family(const struct sorting *s, uint32_t a, uint32_t b)
{
    if (s->is_named_timeout != NULL && s->is_named_timeout[a] && share_design(s, a, b))
        return true;
    return share_factors(s, a, b, true) && share_condition(s, a, b);
}

static bool share_algorithm(const struct sorting *s, uint32_t a, uint32_t b)
{
    const struct run_group *groups = s->groups->groups;
    return groups[a].texts[GROUP_ALGORITHM] == groups[b].texts[GROUP_ALGORITHM];
}

/* Named variants can have the same settings under different conditions. */
static bool share_variant(const struct sorting *s, uint32_t a, uint32_t b)
{
    const struct fingerprint *x = &s->all[a].fingerprint, *y = &s->all[b].fingerprint;
    if (x->setup == y->setup && x->conditions != y->conditions)
        return true;
    return share_algorithm(s, a, b) && share_factors(s, a, b, false);
}

/* The first varied number that changes the election timeout, if all else stays the same. */
static const struct factor *find_timeout(struct sorting s)
{
    for (s.timeout = s.factors->all; s.timeout < s.factors->all + s.factors->count; s.timeout++) {
        if (s.timeout->kind == VALUES_NAMES || !entrants_differ_by(s.timeout))
            continue;
        for (uint32_t i = 0; i < s.groups->count; i++)
            if (!share_timeout(&s, first_like(&s, i, share_family), i))
                return s.timeout;
    }
    return NULL;
}

/* ---- One group ------------------------------------------------------------------------------- */

/* These runs lack an outage that they should have had, so they lower the mean. */
static double missed_share(const struct contender *c, const struct variant_facts *facts)
{
    const uint64_t spared = facts->missed > facts->idle_runs ? facts->missed : facts->idle_runs;
    return fmax((double) (spared + facts->ended_early) / (double) c->run_count,
                contender_mean(c, SCORE_MISSED_FAULTS));
}

static enum open_transport open_transport_of(const struct traits *t)
{
    if (t->names_transport)
        return TRANSPORT_SETTLED;
    if (t->uses_tcp)
        return TRANSPORT_RETRANSMITS;
    return t->loses_datagrams || t->draws_loss ? TRANSPORT_LOSES : TRANSPORT_SETTLED;
}

/* In a study of one election, no leader is lost, so neither timeouts nor guards matter. */
static struct entrant entrant_of(const struct answer *a, const struct contenders *all,
                                 uint32_t group)
{
    const struct contender *c = &all->all[group];
    const struct traits *t = &c->traits;
    const bool has_failovers = a->study.kind != STUDY_OF_ELECTION;
    /* A note leaves the goals untested. The variant stays in, or else a worse one would win. */
    const bool has_note = configuration_note_exists(&c->untested.configuration);
    const bool misses_goal = marks_runs(a, group, FAILURE_MISSED_GOAL) > 0
                             || (marks_runs(a, group, FAILURE_OPEN_GOAL) > 0 && !has_note);
    const bool lacks_spare = has_failovers && a->facts[group].defect == DEFECT_NO_SPARE
                             && (all->had_crash || all->had_partition);
    const bool never_led = c->sums.never_led > 0 || a->facts[group].defect == DEFECT_NO_LEADER;
    const bool needs_guard = has_failovers && t->guard == GUARD_NONE;
    return (struct entrant){.timeout = has_failovers ? a->facts[group].timeout : 0,
                            .longest_timeout = t->election_timeout,
                            .missed = has_failovers ? missed_share(c, &a->facts[group]) : 0,
                            .is_unsafe = marks_have_sign(a, group, SIGN_UNSAFE),
                            .misses_goal = misses_goal,
                            .lacks_spare = lacks_spare,
                            .stays_down
                            = never_led || problems_have(&c->problems, PROBLEM_STAYS_DOWN),
                            .has_storms = c->sums.storms.runs > 0,
                            .is_idle = a->study.kind == STUDY_OF_MESSAGES && t->is_calm,
                            .keeps_leader = !problems_have(&c->problems, PROBLEM_LEADER_CHANGES),
                            .fails_over_late = a->facts[group].defect == DEFECT_NO_FAILOVER,
                            .needs_guard = needs_guard,
                            .writes = t->writes,
                            .may_share_terms = has_failovers && !t->unique_terms,
                            .was_isolated = c->was_isolated,
                            .was_paused = c->was_paused,
                            .loses_writes = marks_runs(a, group, FAILURE_LOST_WRITES) > 0,
                            .counts_lost_writes = a->facts[group].counts_lost_writes,
                            .has_note = has_note,
                            .is_spared = t->is_spared,
                            .transport = open_transport_of(t)};
}

void entrants_gather(struct arena *arena, const struct run_groups *groups,
                     const struct contenders *all, struct answer *a)
{
    struct entrant *entrants = arena_array(arena, groups->count, sizeof *entrants);
    struct sorting s = {groups, all->all, .factors = &a->factors};
    const bool has_timeouts = a->study.kind != STUDY_OF_ELECTION;
    s.timeout = has_timeouts ? find_timeout(s) : NULL;
    if (has_timeouts && s.timeout == NULL)
        s.is_named_timeout = find_named_timeouts(arena, &s);
    a->timeout_key = s.timeout != NULL ? s.timeout->key : NULL;
    for (uint32_t i = 0; i < groups->count; i++) {
        struct entrant *e = &entrants[i];
        *e = entrant_of(a, all, i);
        /* Likeness is not transitive, so a group joins the set of the first one that is like it. */
        e->condition = e->variant = e->family = i;
        e->condition = entrants[first_like(&s, i, share_condition)].condition;
        e->family = entrants[first_like(&s, i, share_family)].family;
        e->variant = entrants[e->family < i ? e->family : first_like(&s, i, share_variant)].variant;
        e->algorithm = first_like(&s, i, share_algorithm);
        e->design = s.is_named_timeout != NULL ? first_like(&s, i, share_design) : e->family;
    }
    a->entrants = entrants;
}
