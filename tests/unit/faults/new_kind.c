/* Three kinds of faults that no other file knows. This program has its own registry instead of
 * sim/faults/registry.c. Apart from that, each kind looks like a new file in sim/faults/. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/builder.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/explain.h"
#include "analysis/plot/plot.h"
#include "analysis/search/shrink/shrink.h"
#include "analysis/store/query.h"
#include "analysis/store/writer.h"
#include "scenarios/language/language.h"
#include "scenarios/language/warnings/warnings.h"
#include "sim/faults/fault.h"

/* ---- The kinds ------------------------------------------------------------------------------- */

static void unplug(struct world *w, struct fault_instance *fault)
{
    for (node_id id = 0; id < world_node_count(w) + world_service_count(w); id++)
        node_set_add(&fault->to, id);
    connectivity_begin_cut(w, fault->number, &fault->target, &fault->to);
    connectivity_begin_cut(w, fault->number, &fault->to, &fault->target);
}

static void plug_in(struct world *w, struct fault_instance *fault)
{
    connectivity_end_cut(w, fault->number);
}

static const struct field unplug_fields[] = {FAULT_TARGET("unplug", "the nodes without a cable")};

static const struct fault_kind unplug_fault = {
    .name = "unplug",
    .about = "somebody pulls out the targets' network cables",
    .example = "{at: 5s, for: 2s, unplug: leader}",
    .fields = unplug_fields,
    .field_count = 1,
    .duration = FAULT_LASTING,
    .begin = unplug,
    .end = plug_in,
    .effects = FAULT_CUTS,
};

static void lose_power(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_crash(w, id);
}

static const struct field outage_fields[] = {FAULT_TARGET("power_loss", "the nodes without power")};

static const struct fault_kind power_loss_fault = {
    .name = "power_loss",
    .about = "the targets' machines lose their power",
    .example = "{at: 5s, power_loss: leader}",
    .fields = outage_fields,
    .field_count = 1,
    .duration = FAULT_INSTANT,
    .begin = lose_power,
    .effects = FAULT_CRASHES,
};

static void hibernate(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_pause(w, id, 1);
}

static void wake_up(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_pause(w, id, -1);
}

static const struct field hibernate_fields[] = {FAULT_TARGET("hibernate", "the nodes that sleep")};

static const struct fault_kind hibernate_fault = {
    .name = "hibernate",
    .about = "the targets' machines sleep",
    .example = "{at: 5s, for: 2s, hibernate: leader}",
    .fields = hibernate_fields,
    .field_count = 1,
    .duration = FAULT_LASTING,
    .begin = hibernate,
    .end = wake_up,
    .effects = FAULT_PAUSES,
};

extern const struct fault_kind block_fault, hold_fault, restart_fault;
const struct fault_kind *const fault_kinds[]
    = {&restart_fault,    &block_fault,     &hold_fault, &unplug_fault,
       &power_loss_fault, &hibernate_fault, NULL};

/* ---- What the program makes of them ---------------------------------------------------------- */

struct loaded {
    struct document *document;
    struct scenario *scenario;
    struct run_record record;
};

static struct loaded run(const char *fault)
{
    char text[512];
    struct diagnostics diagnostics = {0};
    struct failure failure = {0};
    struct loaded l = {0};
    (void) snprintf(
        text, sizeof text,
        "duration: 20s\ncluster: {nodes: 5}\nalgorithm: raft\nworkload: {interval: 0s}\n"
        "faults: [%s]\nexpect: [elections < 1]\n",
        fault);
    struct source source = {"test.yaml", text, strlen(text)};
    l.document = document_open(&source, &diagnostics);
    cr_assert_not_null(l.document);
    l.scenario = document_scenario(l.document, NULL, NULL, 0, NULL, &diagnostics);
    cr_assert_not_null(l.scenario, "%s", text);
    cr_assert(run_once(l.scenario, 1, EVENTS_MAX_DEFAULT, NULL, &l.record, &failure));
    return l;
}

static void free_loaded(struct loaded *l)
{
    run_record_free(&l->record);
    scenario_free(l->scenario);
    document_free(l->document);
}

static void expect_blamed(const char *fault, enum root_cause cause, const char *words)
{
    struct loaded l = run(fault);
    struct history h = {0};
    struct failure failure = {0};
    struct chain chain = {0};
    struct explanation e;
    cr_assert_geq(l.record.result.election_count, 2);
    cr_assert(explain_again(&l.record, &l.record.result.elections[1], &h, &e, &failure));
    cr_expect_eq(e.cause, cause, "%s: %s", fault, root_cause_names[e.cause]);
    cr_expect_eq(e.fault, 0, "%s", fault);
    chain_add_election(&chain, &h, &l.record, &e);
    bool named = false;
    for (size_t i = 0; i < chain.count; i++)
        named |= strstr(chain.steps[i].text, "(`faults.0`)") != NULL;
    cr_expect(named, "%s is not in the chain", fault);
    struct builder description;
    fault_print(builder_open(&description, &chain.arena), &l.record, e.fault);
    cr_expect_not_null(strstr(builder_close(&description), words), "%s", words);
    chain_clear(&chain);
    history_clear(&h);
    free_loaded(&l);
}

Test(new_kind, why_names_the_fault_as_the_cause_of_an_election)
{
    expect_blamed("{at: 5s, for: 2s, unplug: leader}", ROOT_PARTITION, "`faults.0`: unplug n");
    expect_blamed("{at: 5s, for: 2s, unplug: follower}", ROOT_PARTITION, "`faults.0`: unplug n");
    expect_blamed("{at: 5s, power_loss: leader}", ROOT_CRASH, "`faults.0`: power_loss n");
    expect_blamed("{at: 5s, for: 2s, hibernate: leader}", ROOT_PAUSE, "`faults.0`: hibernate n");
}

Test(new_kind, shrink_keeps_the_fault_that_matters)
{
    struct loaded l = run("{at: 3s, for: 10ms, unplug: follower}, {at: 5s, power_loss: leader}");
    struct shrinker s = {.runs_max = 2000, .goal = goal_of(&l.record)};
    sketch_open(&s.sketch, l.scenario, 1, goal_expectation(&s.goal));
    cr_assert(shrink(&s));
    cr_expect_not_null(strstr(s.best.text, "power_loss"), "%s", s.best.text);
    cr_expect_null(strstr(s.best.text, "unplug"), "%s", s.best.text);
    shrink_close(&s);
    free_loaded(&l);
}

static void expect_advice(const char *faults, bool expected)
{
    struct loaded l = run(faults);
    struct warning_list list = {0};
    char *said = NULL;
    size_t length = 0;
    FILE *out = open_memstream(&said, &length);
    cr_assert_not_null(out);
    warning_list_add(&list, l.scenario, true);
    warning_list_print(&list, out);
    cr_assert_eq(fclose(out), 0);
    cr_expect_eq(strstr(said, "no earlier fault stops a node") != NULL, expected, "%s: %s", faults,
                 said);
    free(said);
    warning_list_clear(&list);
    free_loaded(&l);
}

Test(new_kind, check_knows_whether_a_restart_has_something_to_start)
{
    expect_advice("{at: 5s, power_loss: n1}, {at: 6s, restart: n1}", false);
    expect_advice("{at: 5s, for: 1s, unplug: n1}, {at: 6s, restart: n1}", true);
}

Test(new_kind, the_plot_shows_that_a_sleeping_leader_does_not_act)
{
    struct loaded l = run("{at: 5s, for: 2s, hibernate: leader}");
    char path[] = "/tmp/conclave-new-kind-XXXXXX";
    struct failure failure = {0};
    struct chart chart;
    int file = mkstemp(path);
    cr_assert_geq(file, 0);
    (void) close(file);
    struct store *store = store_open(path, &failure);
    cr_assert(store_begin(store, &failure) && store_write(store, &l.record, 0, NULL, &failure)
              && store_commit(store, &failure));
    store_close(store);
    struct database *database = database_open(path, &failure);
    (void) unlink(path);
    cr_assert(
        plot_build(plot_find("leadership"), database, &(struct plot_request){0}, &chart, &failure));
    cr_expect_not_null(strstr(chart.csv_text, "\"paused\""), "%s", chart.csv_text);
    chart_free(&chart);
    database_close(database);
    free_loaded(&l);
}
