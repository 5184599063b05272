/* Batches of seeds and of tasks, and the command that repeats a run. */
#define _GNU_SOURCE /* for sched_setaffinity() */
#include "analysis/runner/batch.h"

#include <criterion/criterion.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>
#include <time.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/runner/pool.h"
#include "analysis/runner/repeat.h"
#include "tests/unit/core/finished.h"

#define SCENARIO "duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nnetwork: {loss: 10%}\n"

struct seen {
    uint64_t next_seed, last_events;
    uint64_t signal_at; /* a seed, or 0 */
};

static bool note(void *context, const struct run_record *record)
{
    struct seen *seen = context;
    cr_assert_eq(record->result.seed, seen->next_seed++);
    seen->last_events = record->result.events;
    return record->result.seed != seen->signal_at || raise(SIGTERM) == 0;
}

Test(batch, the_run_that_spends_the_budget_is_the_last_with_any_number_of_jobs)
{
    struct finished f = finish_run(SCENARIO, 1);
    struct failure failure = {0};
    uint64_t events = 0;
    for (unsigned jobs = 1; jobs <= 4; jobs++) {
        struct seen seen = {.next_seed = 7};
        struct batch b = {f.scenario, {7, 5000}, .jobs = jobs, .budget = 20000};
        cr_assert(batch_run(&b, note, &seen, &failure));
        cr_expect_eq(b.runs, seen.next_seed - 7);
        cr_expect_geq(b.events, b.budget);
        cr_expect_lt(b.events - seen.last_events, b.budget);
        cr_expect(jobs == 1 || b.events == events, "%u jobs", jobs);
        events = b.events;
    }
    finished_close(&f);
}

Test(batch, a_budget_can_cut_the_last_run)
{
    struct finished f = finish_run(SCENARIO, 1);
    struct failure failure = {0};
    struct batch b = {f.scenario, {1, 5000}, .budget = 20001, .budget_cuts = true};
    cr_assert(batch_run(&b, note, &(struct seen){.next_seed = 1}, &failure));
    cr_expect_gt(b.runs, 1);
    cr_expect_eq(b.events, b.budget);
    finished_close(&f);
}

static bool fail_from_five_on(void *, size_t number, struct failure *failure)
{
    return number < 5 || failure_set_user(failure, "%zu", number);
}

Test(batch, the_failure_of_the_earliest_task_counts_with_any_number_of_jobs)
{
    for (unsigned i = 0; i < 200; i++) {
        struct failure failure = {0};
        const struct batch_tasks tasks = {fail_from_five_on, .count = 3000, .jobs = 1 + i % 8};
        cr_assert_not(batch_run_tasks(&tasks, &failure));
        cr_assert(failure.user);
        cr_assert_str_eq(failure_text(&failure), "5");
        failure_clear(&failure);
    }
}

static bool count_produced(void *context, uint64_t, struct pool_job *)
{
    atomic_fetch_add((atomic_uint *) context, 1);
    return true;
}

/* The pause lets the threads run as far ahead as they may. */
static bool end_at_the_tenth(void *, uint64_t number, struct run_record *)
{
    (void) nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
    return number < 9;
}

Test(batch, work_that_ends_early_wastes_fewer_runs_than_it_needs)
{
    struct failure failure = {0};
    atomic_uint produced = 0;
    const struct pool_work work = {count_produced, end_at_the_tenth, &produced,
                                   .end = 5000,    .threads = 2,     .may_end_early = true};
    cr_assert(pool_work(&work, &failure));
    cr_expect_geq(atomic_load(&produced), 10);
    cr_expect_lt(atomic_load(&produced), 20);
}

static void expect_interrupted(bool good, struct failure *failure)
{
    cr_expect_not(good);
    cr_expect_str_eq(failure_text(failure), "interrupted");
    failure_clear(failure);
}

Test(batch, a_signal_is_an_interruption_and_never_a_lack_of_memory)
{
    struct finished f = finish_run(SCENARIO, 1);
    struct failure failure = {0};
    struct run_record record = {0};
    interrupt_catch();
    for (unsigned jobs = 2; jobs > 0; jobs--)
        expect_interrupted(batch_run(&(struct batch){f.scenario, {1, 5000}, .jobs = jobs}, note,
                                     &(struct seen){.next_seed = 1, .signal_at = 3}, &failure),
                           &failure);
    expect_interrupted(
        batch_run_tasks(&(struct batch_tasks){fail_from_five_on, .count = 4}, &failure), &failure);
    expect_interrupted(run_once(f.scenario, 1, EVENTS_MAX_DEFAULT, NULL, &record, &failure),
                       &failure);
    finished_close(&f);
}

static const char *command_of(struct arena *arena, const struct repeat *repeat)
{
    struct builder b;
    repeat_write(builder_open(&b, arena), repeat);
    return builder_close(&b);
}

Test(repeat, a_command_has_the_earlier_settings_unless_its_file_has_them)
{
    struct finished f = finish_run(SCENARIO, 1);
    struct arena arena = {0};
    struct diagnostics wrong = {0};
    struct scenario *s
        = scenario_changed(f.scenario, &(struct override){"duration", "9s"}, 1, &wrong);
    const struct override more = {"faults", "[]"};
    const uint64_t seed = 0;
    cr_expect_str_eq(command_of(&arena, &(struct repeat){s, "a b.yaml", .seed = &seed, &more, 1}),
                     "conclave run 'a b.yaml' --seed 0 --set duration=9s --set 'faults=[]'");
    cr_expect_str_eq(
        command_of(&arena, &(struct repeat){s, "small.yaml", .path_has_settings = true}),
        "conclave run small.yaml");
    arena_free(&arena);
    scenario_free(s);
    finished_close(&f);
}

#ifdef __linux__
Test(batch, the_default_of_jobs_counts_only_the_cores_that_the_process_may_use)
{
    cpu_set_t allowed, chosen;
    cr_assert_eq(sched_getaffinity(0, sizeof allowed, &allowed), 0);
    CPU_ZERO(&chosen);
    unsigned count = 0;
    for (unsigned core = 0; core < CPU_SETSIZE; core++)
        if (CPU_ISSET(core, &allowed)) {
            CPU_SET(core, &chosen);
            cr_assert_eq(sched_setaffinity(0, sizeof chosen, &chosen), 0);
            cr_expect_eq(pool_cores(), ++count);
        }
}
#endif
