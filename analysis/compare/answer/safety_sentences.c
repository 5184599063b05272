/* What the answer says about safety. */
#include "analysis/compare/answer/marks.h"
#include "analysis/compare/answer/telling.h"

/* ---- The choice ------------------------------------------------------------------------------ */

const char *telling_design_gap(const struct telling *t, uint32_t group)
{
    return t->entrants[group].needs_guard
               ? "no guard stops a replaced leader"
               : "two leaders can get the same term, and then the guard accepts both";
}

static const char *about_everyday_split_brain(const struct telling *t, uint32_t choice)
{
    bool *among = arena_array(t->arena, t->groups->count, sizeof *among);
    among[choice] = true;
    if (!t->entrants[choice].has_everyday_split_brain)
        return NULL;
    return TEXT(
        "It had %s in %s, but in none without the stalls and the packet loss.",
        marks_nouns(t->arena, t->answer, SIGN_UNSAFE, among),
        telling_runs(t, choice, marks_runs(t->answer, choice, marks_worst(t->answer, choice))));
}

static const char *about_guard(const struct telling *t, uint32_t choice)
{
    const struct traits *traits = &t->all->all[choice].traits;
    if (traits->splits_unavoidably)
        return "It is not safe by design: " TELLING_UNAVOIDABLE;
    if (t->entrants[choice].needs_guard)
        return TEXT(
            "Its safety rests only on these runs: %s, so a long pause can cause split brain.",
            telling_design_gap(t, choice));
    if (!choice_is_safe_by_design(&t->entrants[choice]))
        return TEXT("Its safety rests only on these runs: %s.", telling_design_gap(t, choice));
    if (!traits->knows_guard)
        return NULL;
    return traits->guard == GUARD_FENCING
               ? "It is safe only if your storage rejects writes with an older fencing token."
               : "Only writes through its log are safe, not those to outside storage.";
}

void tell_risks_of_choice(const struct telling *t, uint32_t choice)
{
    if (t->answer->study.kind == STUDY_OF_ELECTION)
        return;
    telling_add_detail(t, about_guard(t, choice));
    telling_add_detail(t, about_everyday_split_brain(t, choice));
    const struct traits *traits = &t->all->all[choice].traits;
    if (traits->asynchronous && traits->replicates && !traits->writes_outside)
        telling_add_detail(t, "Its leader alone acknowledges writes, so a failover can lose some.");
    if (traits->has_single_store)
        telling_add_detail(
            t, "Its store is a single server, and no node can lead while that is down.");
}

/* ---- The other variants ---------------------------------------------------------------------- */

/* --set cannot replace a key of --vary. */
static bool can_set_guard(const struct telling *t)
{
    return factors_find(&t->answer->factors, "workload.guard") == NULL;
}

/* Fencing stops the writes of a leader with an older term. It cannot tell two leaders of one term
 * apart, and it restores no lost write and no invariant. */
static bool fencing_helps(const struct telling *t, uint32_t variant)
{
    static const enum failure_mark remaining[]
        = {FAILURE_VIOLATION, FAILURE_LOST_WRITES, FAILURE_DOUBLE_GRANTS};
    for (uint32_t i = variant; i < t->groups->count; i++) {
        const struct contender *c = &t->all->all[i];
        if (t->entrants[i].variant != variant || !t->entrants[i].is_unsafe)
            continue;
        const bool has_no_guard = c->traits.knows_guard && c->traits.guard == GUARD_NONE;
        if (!has_no_guard || c->shares_terms || c->traits.splits_unavoidably)
            return false;
        for (size_t k = 0; k < sizeof remaining / sizeof *remaining; k++)
            if (marks_runs(t->answer, i, remaining[k]) > 0)
                return false;
    }
    return true;
}

/* "bully has split brain" */
static const char *having_hazards(const struct telling *t, struct name_list names,
                                  const bool *among)
{
    return TEXT("%s %s %s", telling_names(t, names), names.count == 1 ? "has" : "have",
                marks_nouns(t->arena, t->answer, SIGN_UNSAFE, among));
}

void tell_unsafe(const struct telling *t, bool says_why)
{
    struct name_list unsafe = {0}, fenced = {0};
    bool *has_it = arena_array(t->arena, t->groups->count, sizeof *has_it), hides_it = false;
    bool cures = false; /* fencing makes some variant safe by design */
    for (uint32_t i = 0; i < t->groups->count; i++) {
        has_it[i] = t->entrants[i].is_unsafe;
        hides_it
            |= t->standings[i].is_unsafe && !has_it[i] && t->standings[i].shorter != GROUP_NONE;
        if (!has_it[i])
            continue;
        telling_add_name(t, &unsafe, telling_name(t, i, false));
        if (!can_set_guard(t) || !fencing_helps(t, t->entrants[i].variant))
            continue;
        telling_add_name(t, &fenced, telling_name(t, i, false));
        cures |= !t->entrants[i].may_share_terms;
    }
    if (says_why && unsafe.count > 0)
        telling_add_detail(t, TEXT("%s%s.", having_hazards(t, unsafe, has_it),
                                   hides_it ? ", which a longer timeout may only hide" : ""));
    const bool helps_others = t->answer->suggests_fencing; /* see tell_design_gap() */
    t->answer->suggests_fencing |= fenced.count > 0;
    if (helps_others)
        telling_add_detail(t, "If your storage can check fencing tokens, " TELLING_SWEEP_AGAIN(
                                  "workload.guard=fencing"));
    const char *pronoun = fenced.count == 1 ? "it" : "them";
    if (fenced.count > 0 && !helps_others)
        telling_add_detail(
            t, TEXT("To make %s %s, " TELLING_SWEEP_AGAIN("workload.guard=fencing"),
                    says_why && fenced.count == unsafe.count ? pronoun : telling_names(t, fenced),
                    cures ? "safe" : "safer"));
}

static const char *not_safe_by_design(const struct telling *t, struct name_list out)
{
    return TEXT("%s %s not safe by design", telling_names(t, out), out.count == 1 ? "is" : "are");
}

const char *telling_out_by_design(const struct telling *t)
{
    struct name_list out = {}, unsafe = {};
    bool *is_unsafe = arena_array(t->arena, t->groups->count, sizeof *is_unsafe);
    for (uint32_t i = 0; i < t->groups->count; i++) {
        is_unsafe[i] = t->entrants[i].is_unsafe;
        if (is_unsafe[i])
            telling_add_name(t, &unsafe, telling_name(t, i, false));
        else if (t->standings[i].out == OUT_DESIGN)
            telling_add_name(t, &out, telling_name(t, i, false));
    }
    if (out.count == 0)
        return NULL;
    if (unsafe.count == 0)
        return not_safe_by_design(t, out);
    /* Unnamed, an unsafe variant would seem to be the safer one. */
    return TEXT("%s, and %s", having_hazards(t, unsafe, is_unsafe), not_safe_by_design(t, out));
}

static void tell_design_gap(const struct telling *t, bool needs_guard)
{
    struct name_list out = {0};
    const char *gap = NULL;
    bool has_shown_it = false, can_fence = false;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (t->standings[i].out != OUT_DESIGN || t->entrants[i].needs_guard != needs_guard)
            continue;
        telling_add_name(t, &out, telling_name(t, i, false));
        gap = telling_design_gap(t, i);
        has_shown_it |= t->entrants[i].has_everyday_split_brain;
        can_fence |= needs_guard && !t->entrants[i].may_share_terms;
    }
    if (gap != NULL && t->answer->outcome.condition_count > 1)
        telling_add_detail(t, TEXT("%s.", not_safe_by_design(t, out)));
    else if (gap != NULL)
        telling_add_detail(t, TEXT("%s %s%s not safe by design: %s.", telling_names(t, out),
                                   has_shown_it ? "" : "showed no split brain here, but ",
                                   out.count == 1 ? "is" : "are", gap));
    if (can_fence && can_set_guard(t) && t->answer->outcome.condition_count == 1)
        t->answer->suggests_fencing = true;
}

void tell_out_by_design(const struct telling *t)
{
    tell_design_gap(t, true);
    tell_design_gap(t, false);
}
