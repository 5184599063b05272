#include "tests/unit/core/watched.h"

#include <criterion/criterion.h>
#include <string.h>

void watch(struct watched *w, const char *text, uint64_t seed)
{
    struct diagnostics d = {0};
    struct source source = {"test.yaml", text, strlen(text)};
    *w = (struct watched){.document = document_open(&source, &d)};
    w->scenario
        = w->document == NULL ? NULL : document_scenario(w->document, NULL, NULL, 0, NULL, &d);
    if (w->scenario == NULL)
        diagnostics_print(&d, stderr);
    cr_assert_not_null(w->scenario, "%s", text);
    struct observer observer = history_observer(&w->history);
    struct worker *worker = worker_create(w->scenario, MEMORY_MAX_DEFAULT, &observer, 1);
    cr_assert_not_null(worker);
    cr_assert(worker_run(worker, seed, EVENTS_MAX_DEFAULT, &w->record));
    worker_free(worker);
}

void unwatch(struct watched *w)
{
    history_clear(&w->history);
    run_record_free(&w->record);
    scenario_free(w->scenario);
    document_free(w->document);
}

struct explanation explain(const struct watched *w, uint32_t number)
{
    cr_assert_leq(number, w->record.result.election_count);
    return explain_election(&w->history, w->scenario, &w->record.result,
                            &w->record.result.elections[number - 1]);
}
