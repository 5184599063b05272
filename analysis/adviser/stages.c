/* The order in which the candidates of a contest get their trials. */
#include "analysis/adviser/contest.h"
#include "analysis/adviser/rates.h"
#include "sim/assert.h"

static void add_stage(struct contest *c, unsigned trial, enum depth depth)
{
    if (depth == DEPTH_GLANCE && trial > TRIAL_MEANWHILE)
        depth = DEPTH_SCREEN;
    for (unsigned i = 0; i < c->stage_count; i++)
        if (c->stages[i].trial == trial && (c->stages[i].depth == depth || trial == TRIAL_CHECK))
            return;
    sim_assert(c->stage_count < STAGES_MAX);
    c->stages[c->stage_count++] = (struct stage){trial, depth};
}

static void add_stages_of(struct contest *c, uint64_t findings, enum depth depth)
{
    for (unsigned i = 0; i < c->search->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0 && c->search->findings[i].trial != TRIAL_RATE)
            add_stage(c, c->search->findings[i].trial, depth);
}

static void add_stages_of_question(struct contest *c, enum depth depth)
{
    const struct advice_search *search = c->search;
    add_stages_of(c, c->aim.others, depth);
    add_stages_of(c, c->aim.asked, depth);
    if (search->request.preferred != NULL)
        add_stage(c, search->preferred_trial, depth);
    const bool runs_differ = has_any_fault(search->bench.scenario)
                             || search->bench.symptoms.goals.count > 0
                             || candidate_has_depth(search->present, TRIAL_LONGER, DEPTH_SCREEN)
                             || candidate_has_depth(search->present, TRIAL_WRITTEN, DEPTH_VERIFY);
    if (depth < DEPTH_VERIFY || runs_differ)
        add_stage(c, TRIAL_WRITTEN, depth);
    const bool needs_margin = c->aim.needs_margin || depth == DEPTH_VERIFY;
    for (unsigned trial = TRIAL_LONGER; needs_margin && trial <= TRIAL_MEANWHILE; trial++)
        if (candidate_has_depth(search->present, trial, DEPTH_SCREEN))
            add_stage(c, trial, depth == DEPTH_VERIFY ? DEPTH_SAMPLE : depth);
    if (needs_margin && depth >= DEPTH_SAMPLE && rule_worst_problem(search) != NULL)
        add_stage(c, TRIAL_EXTENDED, depth);
    if (depth >= DEPTH_SAMPLE)
        add_stage(c, TRIAL_COMPLETED, depth);
}

/* Each other trial gets as many runs as the present settings needed there. */
static void add_other_stages(struct contest *c, enum depth depth)
{
    const struct advice_search *search = c->search;
    for (unsigned trial = 0; trial < search->trial_count; trial++) {
        const bool is_needed = depth < DEPTH_VERIFY || trial == TRIAL_CRASH
                               || search->trials[trial].role == ROLE_OWN;
        const bool is_known = candidate_has_depth(search->present, trial, depth)
                              || candidate_has_depth(search->reference, trial, depth);
        if (is_needed && is_known && search->trials[trial].role != ROLE_EVIDENCE
            && !search->trials[trial].is_late && trial != TRIAL_RATE)
            add_stage(c, trial, depth);
    }
}

/* Aim: drop a bad candidate early. Few runs come before many, and the trials with the problems
 * first. But an estimate of the rate costs more than the runs of its depth. */
void contest_list_stages(struct contest *c)
{
    c->stage_count = 0;
    add_stage(c, TRIAL_CHECK, DEPTH_SCREEN);
    add_stages_of_question(c, DEPTH_GLANCE);
    add_stages_of_question(c, DEPTH_SCREEN);
    c->screen_count = c->stage_count;
    add_other_stages(c, DEPTH_SCREEN);
    if (rates_are_among(c->search, c->aim.asked))
        add_stage(c, TRIAL_RATE, DEPTH_GLANCE);
    add_stages_of_question(c, DEPTH_SAMPLE);
    add_other_stages(c, DEPTH_SAMPLE);
    add_stage(c, TRIAL_RATE,
              rates_are_among(c->search, c->aim.asked) ? DEPTH_SAMPLE : DEPTH_SCREEN);
    c->sample_count = c->stage_count;
    add_stages_of_question(c, DEPTH_VERIFY);
    add_other_stages(c, DEPTH_VERIFY);
}
