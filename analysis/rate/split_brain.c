#include "analysis/rate/split_brain.h"

#include "algorithms/shared/facts.h"
#include "analysis/problems/problems.h"
#include "analysis/rate/everyday.h"
#include "analysis/runner/batch.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/shuffle.h"
#include "sim/base/fixed.h"
#include "sim/faults/schedule/severity.h"
#include "sim/observe/assumptions.h"

/* Without any fault, only a misconfiguration is left, and most seeds show that. */
static constexpr size_t SEEDS_WITHOUT_FAULTS = 10;

bool split_brain_is_unavoidable(const struct scenario *s)
{
    struct assumptions declared;
    assumptions_open(&declared, s);
    /* A resource outside the cluster can check fencing tokens, unless two leaders share one. */
    const bool can_fence
        = workload_writes_outside(&s->workload) && (declared.properties & ELECTION_SAFETY) != 0;
    return facts_of(s->algorithm)->splits_in_false_failovers && !can_fence;
}

bool split_brain_may_be_everyday(const struct scenario *s)
{
    return split_brain_is_unavoidable(s) && everyday_exists(s) && !scenario_is_calm(s);
}

/* The failover after a recurring failure is no false one, so the rate does not limit it. */
static bool is_failure(const struct scenario *s, const struct fault_spec *f)
{
    return severity_is_failure(s, f, f->lasting.min);
}

/* A link that loses everything is a partition, and stays one. */
static void drop_loss(struct link_conditions *link)
{
    if (!link->has_burst && link->loss >= FIXED_ONE)
        return;
    link->has_loss |= link->has_burst;
    link->has_burst = false;
    link->loss = 0;
}

/* *s borrows its new lists from the arena. */
static void drop_everyday_causes(struct scenario *s, const struct scenario *written,
                                 struct arena *arena)
{
    struct fault_spec *faults = arena_array(arena, written->fault_count + 1, sizeof *faults);
    struct hiccup_source *hiccups = arena_array(arena, written->hiccup_count + 1, sizeof *hiccups);
    struct link_rule *links = arena_array(arena, written->link_count + 1, sizeof *links);
    s->fault_count = s->hiccup_count = 0;
    for (uint32_t i = 0; i < written->fault_count; i++)
        if (!everyday_keeps_fault(written, i) || is_failure(written, &written->faults[i]))
            faults[s->fault_count++] = written->faults[i];
    for (uint32_t i = 0; i < written->hiccup_count; i++)
        if (is_failure(written, &written->hiccups[i].fault))
            hiccups[s->hiccup_count++] = written->hiccups[i];
    for (uint32_t i = 0; i < written->link_count; i++) {
        links[i] = written->links[i];
        drop_loss(&links[i].conditions);
    }
    drop_loss(&s->network);
    s->faults = faults;
    s->hiccups = hiccups;
    s->links = links;
    s->expectation_count = 0;
}

static bool note_problems(void *context, const struct run_record *record)
{
    struct other_causes *found = context;
    const struct problems problems = problems_of(record, 0);
    for (enum problem_kind kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(&problems, kind))
            found->problems |= PROBLEM_BIT(kind) & SAFETY_PROBLEMS;
    return true;
}

bool split_brain_find_other_causes(const struct scenario *written, const uint64_t *seeds,
                                   size_t seed_count, struct other_causes *found,
                                   struct failure *failure)
{
    sim_assert(split_brain_may_be_everyday(written));
    *found = (struct other_causes){};
    bool good = true, is_done = false;
    for (size_t i = 0; i < seed_count && good && !is_done; i++) {
        struct arena arena = {};
        struct scenario *s = scenario_borrowed(written, seeds[i]);
        sim_assert(s != NULL); /* without memory, the program has ended */
        drop_everyday_causes(s, written, &arena);
        struct batch batch
            = {s, {seeds[i], 1}, .jobs = 1, .without_hash = true, .keeps_draw = true};
        good = batch_run(&batch, note_problems, found, failure);
        found->events += batch.events;
        const bool has_faults = s->fault_count + s->hiccup_count + s->chaos.faults > 0;
        is_done = (found->problems & PROBLEM_BIT(PROBLEM_SPLIT_BRAIN)) != 0
                  || (!has_faults && i + 1 == SEEDS_WITHOUT_FAULTS);
        scenario_free(s);
        arena_free(&arena);
    }
    return good;
}
