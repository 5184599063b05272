/* The table of techniques has exactly one correct statement for each algorithm and technique. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "tests/unit/scenarios/running.h"

/* ---- What is said ---------------------------------------------------------------------------- */

static unsigned notes_on(const struct technique *t, const struct algorithm *a)
{
    unsigned count = 0;
    for (const struct technique_note *n = facts_of(a)->techniques; n->technique != NULL; n++)
        count += strcmp(n->technique, t->name) == 0;
    return count;
}

/* A new algorithm works without notes: then only its options show which techniques it has. */
Test(techniques, notes_on_an_algorithm_describe_each_technique_exactly_once)
{
    for (const struct technique *t = techniques; t->name != NULL; t++)
        for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
            if (facts_of(*a)->techniques == NULL)
                continue;
            struct technique_answer answer = technique_of(t, *a);
            cr_expect_neq(answer.state, TECHNIQUE_UNSAID, "%s of %s", t->name, (*a)->name);
            cr_expect_eq(notes_on(t, *a), answer.state != TECHNIQUE_BY_OPTION, "%s of %s", t->name,
                         (*a)->name);
        }
}

Test(techniques, notes_name_only_techniques_that_exist)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        const struct technique_note *n = facts_of(*a)->techniques;
        for (; n != NULL && n->technique != NULL; n++) {
            cr_expect_not_null(technique_find(n->technique), "%s: %s", (*a)->name, n->technique);
            cr_expect(n->state == TECHNIQUE_BUILT_IN || n->state == TECHNIQUE_UNFIT);
        }
    }
}

Test(techniques, the_name_of_a_built_in_algorithm_gives_another_one_no_notes)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        const struct algorithm namesake = {.name = (*a)->name};
        cr_expect_eq(technique_of(technique_find("handoff"), &namesake).state, TECHNIQUE_UNSAID);
        cr_expect_not(option_needs_tcp(&namesake, "redial"));
    }
}

Test(techniques, every_named_option_is_an_option_of_some_algorithm)
{
    for (const struct technique *t = techniques; t->name != NULL; t++)
        for (const struct technique_option *o = t->options; o->name != NULL; o++) {
            struct technique alone = {.name = "alone", .options = {*o}};
            unsigned found = 0;
            for (const struct algorithm *const *a = algorithms; *a != NULL; a++)
                found += technique_of(&alone, *a).state == TECHNIQUE_BY_OPTION;
            cr_expect_gt(found, 0, "%s", o->name);
        }
}

Test(techniques, an_algorithm_without_notes_has_the_techniques_of_its_options)
{
    static const struct field options[]
        = {{.name = "breaker_elections", .type = FIELD_COUNT}, {.name = "quorum"}};
    const struct algorithm other = {.name = "other", .options = options, .option_count = 2};
    cr_expect_eq(technique_of(technique_find("circuit_breaker"), &other).state,
                 TECHNIQUE_BY_OPTION);
    cr_expect_eq(technique_of(technique_find("quorum"), &other).state, TECHNIQUE_UNSAID);
    cr_expect_eq(technique_of(technique_find("fencing"), &other).state, TECHNIQUE_BY_OPTION);
}

/* ---- Whether it is true ---------------------------------------------------------------------- */

#define CLUSTER(cluster_)                                                                          \
    "duration: 150s\ncluster: " cluster_ "\nalgorithm: raft\n"                                     \
    "network: {latency: 'uniform(1ms, 5ms)'}\nraft: {heartbeat_interval: 50ms}\n"                  \
    "manual_failover: {check_interval: 1s, reaction_time: 9s}\n"
#define REGIONS "nodes: 5, regions: {a: [n1, n2], b: [n3, n4], c: [n5]}"
#define CALM CLUSTER("{" REGIONS "}")
#define CRASH(cluster_)                                                                            \
    CLUSTER(cluster_)                                                                              \
    "faults: [{at: 60s, for: 20s, crash: n5}, {at: 100s, for: 20s, crash: "                        \
    "n1}]\n"

struct outcome {
    uint64_t hash;
    /* elections within a second after the start of a quarter of a minute, when the scenarios
     * have their faults */
    unsigned prompt;
    double downtime; /* the longest outage in s; negative: there was none */
};

static const struct field *option_of(const struct algorithm *a, const char *name)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, name) == 0)
            return &a->options[i];
    return NULL;
}

/* Runs a scenario. If an option switches the technique on, the run has this option. */
static struct outcome run_with(const char *yaml, const struct algorithm *a,
                               const struct technique_answer *on)
{
    char key[128] = "";
    struct override overrides[2] = {{"algorithm", a->name}};
    unsigned count = 1;
    if (on != NULL && on->state == TECHNIQUE_BY_OPTION) {
        const struct field *option = option_of(a, on->key);
        (void) snprintf(key, sizeof key, "%s.%s", a->name, on->key);
        overrides[count++] = (struct override){key, on->word != NULL               ? on->word
                                                    : option->type == FIELD_COUNT  ? "2"
                                                    : option->type == FIELD_QUORUM ? "all"
                                                                                   : "true"};
    }
    struct running r;
    running_open(&r, yaml, overrides, count);
    const struct run_result *result = running_run(&r, 1);
    uint32_t downtime = metric_find("downtime.max", strlen("downtime.max"));
    struct outcome o
        = {.hash = result->trace_hash,
           .downtime = result->metrics[downtime].defined ? result->metrics[downtime].lo : -1};
    for (uint32_t i = 0; i < result->election_count; i++)
        o.prompt += result->elections[i].started >= 60 * SECOND
                    && result->elections[i].started % (15 * SECOND) < 2 * SECOND;
    running_close(&r);
    return o;
}

#define FOR_EACH_ALGORITHM(name_)                                                                  \
    const struct technique *technique = technique_find(name_);                                     \
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++)

Test(techniques, a_transfer_elects_another_leader_where_the_notes_say_so)
{
    static const char asked[]
        = CALM "faults: [{at: 60s, transfer: n1}, {at: 75s, transfer: n3}, "
               "{at: 90s, transfer: n4}, {at: 105s, transfer: n2}, {at: 120s, transfer: n5}]\n";
    FOR_EACH_ALGORITHM("leadership_transfer")
    {
        bool there = technique_is_there(technique_of(technique, *a).state);
        unsigned elections = run_with(asked, *a, NULL).prompt;
        cr_expect_eq(elections > 0, there, "%s: %u", (*a)->name, elections);
    }
}

Test(techniques, a_stopped_leader_is_replaced_sooner_where_the_notes_say_so)
{
    FOR_EACH_ALGORITHM("handoff")
    {
        struct technique_answer answer = technique_of(technique, *a);
        struct outcome stopped = run_with(CALM "faults: [{at: 70s, stop: leader}]\n", *a, &answer);
        struct outcome crashed = run_with(CALM "faults: [{at: 70s, crash: leader}]\n", *a, &answer);
        cr_expect_eq(stopped.downtime < crashed.downtime / 2, technique_is_there(answer.state),
                     "%s: %g s after a stop, %g s after a crash", (*a)->name, stopped.downtime,
                     crashed.downtime);
    }
}

Test(techniques, priorities_change_the_run_where_the_notes_say_so_and_nowhere_else)
{
    FOR_EACH_ALGORITHM("priorities")
    {
        struct technique_answer answer = technique_of(technique, *a);
        struct outcome one = run_with(CRASH("{nodes: 5, priorities: {n1: 3}}"), *a, &answer);
        struct outcome other = run_with(CRASH("{nodes: 5, priorities: {n4: 3}}"), *a, &answer);
        cr_expect_eq(one.hash != other.hash, technique_is_there(answer.state), "%s", (*a)->name);
    }
}

Test(techniques, weights_change_the_run_where_the_notes_say_so)
{
    FOR_EACH_ALGORITHM("quorum")
    {
        struct technique_answer answer = technique_of(technique, *a);
        const struct field *option
            = answer.state == TECHNIQUE_BY_OPTION ? option_of(*a, answer.key) : NULL;
        bool by_weight = option != NULL && option->type == FIELD_QUORUM;
        answer.word = by_weight ? "weighted" : NULL;
        struct outcome without = run_with(CRASH("{nodes: 5}"), *a, &answer);
        struct outcome with = run_with(CRASH("{nodes: 5, weights: {n1: 9}}"), *a, &answer);
        by_weight
            = by_weight || (answer.text != NULL && strstr(answer.text, "cluster.weights") != NULL);
        cr_expect_eq(with.hash != without.hash, by_weight, "%s", (*a)->name);
    }
}

static const char stormy[]
    = "duration: 60s\nsettle: 20s\ncluster: {nodes: 5, priorities: {n1: 2, "
      "n4: 1}}\nalgorithm: raft\n"
      "network: {latency: 'uniform(1ms, 20ms)', loss: 5%}\n"
      "kraft: {fetch_timeout: 600ms, election_timeout: 300ms}\n"
      "mongodb: {election_timeout: 1s, heartbeat_interval: 200ms, "
      "heartbeat_timeout: 1s}\n"
      "lease: {lease_duration: 2s, renew_deadline: 1s, retry_period: 200ms}\n"
      "zookeeper_recipe: {session_timeout: 1s, tick_time: 200ms}\n"
      "kafka_controller: {session_timeout: 1s, tick_time: 200ms}\n"
      "workload: {interval: 50ms, guard: quorum}\nchaos: {faults: 60}\n"
      "faults: [{every: 5s, for: 1s, stop: leader}, {every: 4s, load: leader, to: 95%}, "
      "{every: 11s, load: all, to: 10%}]\n";

Test(techniques, every_option_that_switches_a_technique_on_changes_the_run)
{
    for (const struct technique *t = techniques; t->name != NULL; t++)
        for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
            struct technique_answer answer = technique_of(t, *a);
            const struct field *option
                = answer.state == TECHNIQUE_BY_OPTION ? option_of(*a, answer.key) : NULL;
            if (option == NULL || option->type == FIELD_DURATION)
                /* the option belongs to the whole scenario, or the technique has a duration
                 * instead of a switch */
                continue;
            const char *word = answer.word != NULL ? answer.word : "true";
            if (strcmp(option->default_text, word) == 0)
                continue; /* the technique is on by default */
            cr_expect_neq(run_with(stormy, *a, NULL).hash, run_with(stormy, *a, &answer).hash,
                          "%s: %s: %s", (*a)->name, answer.key, word);
        }
}
