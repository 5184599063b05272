#include "analysis/compare/winner/flaws.h"

#include <math.h>
#include <string.h>

#define SAY(...) wording_print(out, &all->wording, __VA_ARGS__)

struct phrase flaws_number(double value)
{
    return phrase_format(value < 10 ? "%.2g" : "%.0f", value);
}

struct phrase flaws_in_runs(size_t some, size_t all)
{
    if (all == 1)
        return phrase_format("%sin its only run", some == 0 ? "not " : "");
    if (some == 0 || some == all)
        return phrase_format("in %s %zu runs", some == 0 ? "none of" : "all", all);
    return phrase_format("in %zu of %zu runs", some, all);
}

bool flaws_stay_down(const struct problems *problems)
{
    return problems_have(problems, PROBLEM_STAYS_DOWN) && !problems_are_unstable(problems);
}

bool flaws_lack_failover(const struct contender *c)
{
    return c->untested.missed > 0 && contender_lost_time(c) == 0
           && contender_mean(c, SCORE_CHANGES) == 0;
}

static struct phrase how_often(const struct contender *c, enum score score)
{
    return flaws_in_runs(contender_runs_with(c, score), c->run_count);
}

/* In the order in which they are told. SCORE_COUNT: the judgement finds it. */
static const struct {
    unsigned flaw;
    enum score score;
    enum judgement_step step;
} kinds[] = {
    {PROBLEM_VIOLATION, SCORE_BROKEN, STEP_INVARIANTS},
    {PROBLEM_STAYS_DOWN, SCORE_STAYS_DOWN, STEP_WORKS},
    {PROBLEM_SPLIT_BRAIN, SCORE_SPLIT_BRAIN, STEP_WRITES},
    {PROBLEM_LOST_WRITES, SCORE_LOST_WRITES, STEP_WRITES},
    {FLAW_STALE_WRITES, SCORE_STALE_WRITES, STEP_WRITES},
    {FLAW_DOUBLE_GRANTS, SCORE_DOUBLE_GRANTS, STEP_WRITES},
    {FLAW_DEFECT, SCORE_COUNT, STEP_WORKS},
    {FLAW_EXPECTATION, SCORE_FAILED, STEP_EXPECTATIONS},
};
#define KIND_COUNT (sizeof kinds / sizeof *kinds)

unsigned flaws_of(const struct contender *c, enum defect defect)
{
    unsigned flaws = defect != DEFECT_NONE && defect != DEFECT_STAYS_DOWN ? FLAW(FLAW_DEFECT) : 0;
    for (size_t i = 0; i < KIND_COUNT; i++)
        if (kinds[i].score != SCORE_COUNT && contender_runs_with(c, kinds[i].score) > 0)
            flaws |= FLAW(kinds[i].flaw);
    /* Stale writes are a part of these two problems, but a late write is worse than a lost one. */
    const bool are_only_lost = (flaws & FLAW(PROBLEM_LOST_WRITES)) != 0
                               && contender_runs_with(c, SCORE_LATE_WRITES) == 0;
    if ((flaws & FLAW(PROBLEM_SPLIT_BRAIN)) != 0 || are_only_lost)
        flaws &= ~FLAW(FLAW_STALE_WRITES);
    if (defect == DEFECT_NO_LEADER && c->problems.down == DOWN_NEVER_LED)
        flaws &= ~FLAW(PROBLEM_STAYS_DOWN);
    return flaws;
}

unsigned flaws_at(enum judgement_step step)
{
    unsigned flaws = 0;
    for (size_t i = 0; i < KIND_COUNT; i++)
        flaws |= kinds[i].step == step ? FLAW(kinds[i].flaw) : 0;
    return flaws;
}

static void say_defect(FILE *out, const struct contenders *all, const struct contender *c,
                       enum defect defect)
{
    const struct problem *outage = &c->problems.of[PROBLEM_OUTAGE];
    switch (defect) {
    case DEFECT_NO_LEADER:
        SAY("had no usable leader %s", how_often(c, SCORE_NO_LEADER).text);
        return;
    case DEFECT_NO_SPARE:
        SAY("cannot fail over, because it tolerates no failure");
        return;
    case DEFECT_LATE:
        SAY("elects its first leader so late that it misses %.0f %% of the scenario",
            100 * contender_mean(c, SCORE_MISSED_FAULTS));
        return;
    case DEFECT_TIMEOUT_TOO_LONG:
        SAY("takes %s to detect a failed leader, which is longer than a run",
            phrase_seconds(c->traits.election_timeout).text);
        return;
    case DEFECT_NO_FAILOVER:
        if (outage->remaining > outage->longest)
            SAY("did not recover from an outage in the remaining %s",
                phrase_seconds(outage->remaining).text);
        else
            SAY("has outages of up to %s", phrase_seconds(outage->longest).text);
        return;
    case DEFECT_STAYS_DOWN:
    case DEFECT_NONE:
        break;
    }
    sim_unreachable();
}

const char *flaws_shared_defect(enum defect defect)
{
    switch (defect) {
    case DEFECT_NO_LEADER:
        return "often have no usable leader";
    case DEFECT_NO_SPARE:
        return "tolerate no failure";
    case DEFECT_LATE:
        return "elect their first leader too late";
    case DEFECT_TIMEOUT_TOO_LONG:
        return "have a timeout that is longer than a run";
    case DEFECT_NO_FAILOVER:
        return "have outages far longer than a failover";
    case DEFECT_STAYS_DOWN:
    case DEFECT_NONE:
        return NULL;
    }
    sim_unreachable();
}

static void say_down(FILE *out, const struct contenders *all, const struct contender *c)
{
    const struct phrase runs = how_often(c, SCORE_STAYS_DOWN);
    if (c->problems.unstable_runs == 0) {
        SAY("stays down %s (it did not recover in the remaining %s)", runs.text,
            phrase_seconds(c->problems.of[PROBLEM_STAYS_DOWN].remaining).text);
        return;
    }
    fputs(problems_are_unstable(&c->problems) ? "" : "stays down or ", out);
    SAY(problems_have_many_changes(&c->problems) ? "keeps changing its leader %s"
                                                 : "has one outage after another %s",
        runs.text);
}

static void say_flaw(FILE *out, const struct contenders *all, const struct contender *c,
                     unsigned flaw)
{
    const struct failed_expectation *failed = &all->failed[c - all->all];
    if (flaw == PROBLEM_VIOLATION)
        SAY("violated an invariant %s", how_often(c, SCORE_BROKEN).text);
    else if (flaw == PROBLEM_STAYS_DOWN)
        say_down(out, all, c);
    else if (flaw == PROBLEM_SPLIT_BRAIN)
        SAY("had split brain %s (%s per run)", how_often(c, SCORE_SPLIT_BRAIN).text,
            phrase_seconds(contender_mean(c, SCORE_SPLIT_BRAIN)).text);
    else if (flaw == PROBLEM_LOST_WRITES)
        SAY("lost up to %s of acknowledged writes %s",
            phrase_seconds(c->problems.of[PROBLEM_LOST_WRITES].longest).text,
            how_often(c, SCORE_LOST_WRITES).text);
    else if (flaw == FLAW_STALE_WRITES)
        SAY("accepted writes from a stale leader %s (%s per run)",
            how_often(c, SCORE_STALE_WRITES).text,
            flaws_number(contender_mean(c, SCORE_STALE_WRITES)).text);
    else if (flaw == FLAW_DOUBLE_GRANTS)
        SAY("let two clients hold the lock at once %s", how_often(c, SCORE_DOUBLE_GRANTS).text);
    else
        SAY("failed `%s` %s", failed->text, flaws_in_runs(failed->runs, c->run_count).text);
}

void flaws_write(FILE *out, const struct contenders *all, const struct contender *c,
                 enum defect defect, unsigned flaws)
{
    const char *joint = "";
    for (size_t i = 0; i < KIND_COUNT; i++) {
        if ((flaws & FLAW(kinds[i].flaw)) == 0)
            continue;
        fputs(joint, out);
        joint = ", and ";
        if (kinds[i].flaw == FLAW_DEFECT)
            say_defect(out, all, c, defect);
        else
            say_flaw(out, all, c, kinds[i].flaw);
    }
}

void flaws_write_losses(FILE *out, const struct contenders *all, const struct contender *c,
                        bool briefly)
{
    const double won = contender_mean(c, SCORE_CHANGES);
    if (flaws_lack_failover(c)) {
        SAY("had no failover to measure");
        return;
    }
    const struct phrase elections = flaws_number(won);
    const struct phrase changes = flaws_number(fmax(won - contender_mean(c, SCORE_UNMOVED), 0));
    const bool has_total
        = !c->traits.writes && c->sums.runs == c->run_count && c->untested.never_led == 0;
    SAY("has %s", phrase_seconds(has_total ? c->sums.downtime / (double) c->run_count
                                           : contender_mean(c, SCORE_OUTAGES))
                      .text);
    if (!briefly && c->traits.writes_outside)
        SAY(" without writes");
    else if (!briefly)
        SAY(c->traits.writes ? " without a leader or writes" : " of downtime");
    SAY(briefly ? " and %s change%s" : " and %s leader change%s", changes.text,
        strcmp(changes.text, "1") == 0 ? "" : "s");
    if (strcmp(elections.text, changes.text) != 0)
        SAY(" (%s election%s)", elections.text, strcmp(elections.text, "1") == 0 ? "" : "s");
    if (!briefly)
        SAY(" per run");
}

/* What makes the variant unsafe, in a few words; or "". */
static const char *unsafety_of(const struct contender *c)
{
    if (contender_runs_with(c, SCORE_BROKEN) > 0)
        return "violated an invariant";
    return contender_runs_with(c, SCORE_SPLIT_BRAIN) > 0 ? "had split brain" : "";
}

void flaws_write_unsafety(FILE *out, const struct contender *a, const char *name_a,
                          const struct contender *b, const char *name_b)
{
    const char *of_a = unsafety_of(a), *of_b = unsafety_of(b);
    if (*of_a != '\0' && strcmp(of_a, of_b) == 0) {
        fprintf(out, "; both %s", of_a);
        return;
    }
    if (*of_a != '\0')
        fprintf(out, "; %s %s", name_a, of_a);
    if (*of_b != '\0')
        fprintf(out, "; %s %s", name_b, of_b);
}

void flaws_write_split_brain_of_top(FILE *out, const struct contenders *all,
                                    const struct judgement *judgement)
{
    size_t top = 0, unsafe = 0;
    for (size_t i = 0; i < all->count; i++)
        if (judgement->standings[i].out_at == STEP_COUNT) {
            top++;
            unsafe += contender_runs_with(&all->all[i], SCORE_SPLIT_BRAIN) > 0;
        }
    if (unsafe > 0 && unsafe == top)
        fputs("; each had split brain", out);
    else if (unsafe > 0)
        fprintf(out, "; %zu of them had split brain", unsafe);
}
