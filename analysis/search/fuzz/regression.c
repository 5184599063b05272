#include "analysis/search/fuzz/regression.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/runner/batch.h"
#include "scenarios/language/read/reader.h"

#define FAILURES_ENOUGH 5u
#define FAILURES_IN_A_ROW 3u /* of a server, whose runs take seconds */
/* Of the range. At half the measured rate, all its seeds pass with a probability below 1 %. */
#define FAILURES_EXPECTED 10u

static const struct {
    uint64_t few, many, events;
} samples[] = {[TARGET_MODEL] = {20, 2000, 20000000},
               [TARGET_PROGRAM] = {10, 100, 20000000},
               [TARGET_SERVER] = {6, 30, 300000},
               [TARGET_SLOW_STARTER] = {2, 3, 300000}};

static bool is_known(const struct regression *r, const struct target *t)
{
    const bool always_fails = r->failed == r->tried && r->failed >= FAILURES_IN_A_ROW;
    return r->failed >= FAILURES_ENOUGH || (t->kind >= TARGET_SERVER && always_fails);
}

/* One run after the other, because an assertion is caught only in the thread that failed it. */
static bool count_failures(struct regression *r, const struct target *t,
                           const struct scenario *scenario, uint64_t most, struct failure *failure)
{
    const struct worker_options options = {DRAFT_MEMORY_MAX, .without_hash = true};
    struct worker *worker = worker_create_with(scenario, &options);
    bool good = worker != NULL;
    uint64_t events = 0;
    while (good && r->tried < most && !is_known(r, t) && events < samples[t->kind].events) {
        struct run_record record = {0};
        good = worker_run(worker, scenario->seed + ++r->tried, DRAFT_EVENTS_MAX, &record);
        r->failed += good && run_record_is_complete(&record) && run_record_failed(&record);
        events += record.result.events;
        run_record_free(&record);
        progress_say(t->progress, "the test fails with %" PRIu64 " of %" PRIu64 " other seeds",
                     r->failed, r->tried);
    }
    const bool has_assertion = !good && worker != NULL && assertion_caught() != NULL;
    r->failed += has_assertion;
    worker_free(worker);
    return good || has_assertion || interrupt_came() || run_failed(failure);
}

static bool measure(struct regression *r, const struct target *t, uint64_t most,
                    struct failure *failure)
{
    struct reading reading = {0};
    const bool good = reading_open_saved(&reading, t, r->text,
                                         r->has_variant ? REGRESSION_VARIANT : NULL, failure)
                      && count_failures(r, t, reading.scenario, most, failure);
    reading_close(&reading);
    r->seeds
        = interrupt_came() ? 0 : FAILURES_EXPECTED * r->tried / (r->failed > 0 ? r->failed : 1);
    return good;
}

static const char *with_variant(struct arena *arena, const char *text, const struct scenario *drawn)
{
    static const char *const sections[] = {"duration", "settle", "heal",     "cluster", "network",
                                           "disk",     "clock",  "workload", "faults"};
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fprintf(out, "%svariants:\n  - name: shrunk\n  - name: " REGRESSION_VARIANT "\n    set:\n",
            text);
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        const struct yaml *value = yaml_find(scenario_tree(drawn), sections[i], NULL);
        if (value == NULL)
            continue;
        fprintf(out, "      %s: ", sections[i]);
        yaml_write(out, value);
        fputc('\n', out);
    }
    return builder_close(&b);
}

bool regression_measure(struct regression *r, struct arena *arena, const struct search *s,
                        const struct scenario *drawn, struct failure *failure)
{
    const struct target *t = s->target;
    /* Who asks for a short search of a server does not want to wait for this, either. */
    const bool is_brief = t->kind >= TARGET_SERVER && s->runs < samples[t->kind].many;
    const uint64_t few = samples[t->kind].few, many = is_brief ? few : samples[t->kind].many;
    if (!measure(r, t, drawn != NULL ? few : many, failure))
        return false;
    if (drawn == NULL || r->failed == r->tried || r->failed == FAILURES_ENOUGH || interrupt_came())
        return true;
    struct regression other = {with_variant(arena, r->text, drawn), .has_variant = true};
    if (!measure(&other, t, many, failure))
        return false;
    if (other.seeds > 0 && other.failed * r->tried >= r->failed * other.tried)
        *r = other;
    return true;
}
