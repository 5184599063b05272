/* `why` and `sweep --causes` name the fault without which an election or outage does not happen. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/explain/cause_counts/finder.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/systems/system.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/core/finished.h"

#define TEXT_MAX 1024
#define LENGTH(array) (sizeof(array) / sizeof *(array))

/* Other kinds take nothing but the leader. */
static const char *const arguments[][2] = {
    {"block", "{from: leader, to: all}"},
    {"hold", "{from: leader, to: all}"},
    {"clock_drift", "follower, to: 90%"},
    {"clock_jump", "all, by: 1h"},
    {"duplicate", "50%"},
    {"forget_leader", "follower"},
    {"latency", "1m"},
    {"load", "leader, to: 100%"},
    {"loss", "90%"},
    {"partition", "[[n1], [n2], [n3]]"},
    {"rolling_restart", "leader"},
    {"slow", "leader, by: 1000x"},
    {"transfer", "follower"},
};

/* Appends a fault of two timeouts. */
static void add_fault(char text[TEXT_MAX], const struct fault_kind *kind, long at_ms,
                      long timeout_ms)
{
    const char *argument = "leader";
    char lasting[40] = "";
    for (size_t i = 0; i < LENGTH(arguments); i++)
        if (strcmp(arguments[i][0], kind->name) == 0)
            argument = arguments[i][1];
    if (kind->duration != FAULT_INSTANT)
        (void) snprintf(lasting, sizeof lasting, "for: %ldms, ", 2 * timeout_ms);
    (void) snprintf(text + strlen(text), TEXT_MAX - strlen(text), "{at: %ldms, %s%s: %s}, ", at_ms,
                    lasting, kind->name, argument);
}

static struct finished run_system(const char *system, long timeout_ms, const char *faults)
{
    char text[2 * TEXT_MAX];
    (void) snprintf(text, sizeof text,
                    "duration: %ldms\ncluster: {nodes: 3}\nsystem: %s\nnetwork: {latency: 2ms}\n"
                    "disk: {sync: 2ms}\nworkload: {interval: %ldms}\nfaults: [%s]\n",
                    8 * timeout_ms, system, timeout_ms / 4, faults);
    return finish_run(text, 1);
}

static long timeout_ms_of(const char *system)
{
    struct finished f = run_system(system, 100, "");
    sim_ns timeout = f.scenario->algorithm->patience(f.scenario->config, 3);
    finished_close(&f);
    return (long) (timeout / MILLISECOND);
}

static bool has_election(const struct run_result *r, const struct election_row *row)
{
    for (uint32_t i = 0; i < r->election_count; i++)
        if (r->elections[i].started == row->started)
            return true;
    return false;
}

static bool has_outage(const struct run_record *record, struct outage outage)
{
    bool has = false;
    for (uint32_t i = 0; i < outage_total(record); i++)
        has |= outage_of(record, i).kind == outage.kind
               && outage_of(record, i).begin == outage.begin;
    return has;
}

static struct blame why_election(const struct run_record *record, uint32_t index, const char *label)
{
    struct history h = {0};
    struct explanation e;
    struct blame b;
    cr_assert(explain_and_test(record, &record->result.elections[index], &h, &e, &b,
                               &(struct failure){0}));
    cr_expect(e.cause != ROOT_TIMEOUT && e.cause != ROOT_STARTUP, "%s: election %u", label,
              index + 1);
    history_clear(&h);
    return b;
}

static struct blame why_outage(const struct run_record *record, uint32_t number)
{
    struct outage_explained e;
    cr_assert(outage_explain(record, number, NO_FAULT, &e, &(struct failure){0}));
    struct blame b = e.blame;
    outage_explained_clear(&e);
    return b;
}

/* Returns the number of elections and outages that the calm run does not have. */
static unsigned expect_only_fault(const struct scenario *s, const struct run_record *calm,
                                  const char *label)
{
    struct worker *worker = worker_create_with(
        s, &(struct worker_options){MEMORY_MAX_DEFAULT, .causes = &root_cause_finder});
    struct run_record record;
    unsigned count = 0;
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &record));
    const uint32_t elections = record.result.election_count;
    for (uint32_t i = 0; i < elections + outage_total(&record); i++) {
        if (i < elections ? has_election(&calm->result, &record.result.elections[i])
                          : has_outage(calm, outage_of(&record, i - elections)))
            continue;
        struct blame b
            = i < elections ? why_election(&record, i, label) : why_outage(&record, i - elections);
        cr_expect(b.fault == 0 && b.outcome == BLAME_CONFIRMED, "%s: why, item %u", label, i);
        cr_expect_eq(record.cause_faults[i], 0, "%s: sweep, item %u", label, i);
        count++;
    }
    run_record_free(&record);
    worker_free(worker);
    return count;
}

Test(blame, every_system_names_every_kind_of_fault)
{
    for (const char *const *system = shipped_systems; *system != NULL; system += 2) {
        if ((system - shipped_systems) / 2 % sample_step() != 0)
            continue;
        const long timeout = timeout_ms_of(*system);
        struct finished calm = run_system(*system, timeout, "");
        unsigned count = 0;
        for (const struct fault_kind *const *kind = fault_kinds; *kind != NULL; kind++) {
            if (((*kind)->effects & FAULT_CHANGES_MEMBERS) != 0
                && calm.scenario->algorithm->members == NULL)
                continue;
            if (((*kind)->needs & OBEYS_CAMPAIGN & ~calm.scenario->algorithm->obeys) != 0)
                continue;
            char fault[TEXT_MAX] = "", label[2 * TEXT_MAX];
            add_fault(fault, *kind, 3 * timeout, timeout);
            (void) snprintf(label, sizeof label, "%s, %s", *system, fault);
            struct finished f = run_system(*system, timeout, fault);
            count += expect_only_fault(f.scenario, &calm.record, label);
            finished_close(&f);
        }
        cr_expect_gt(count, 20, "%s: %u", *system, count);
        finished_close(&calm);
    }
}

/* `alone[i]` is a scenario with only fault i. What one of them shows, and the other does not, is
 * the work of that fault. Everything else needs at least one of the two. */
static unsigned expect_pair(const struct run_record *record, const struct finished alone[2],
                            const char *label)
{
    unsigned count = 0;
    const uint32_t elections = record->result.election_count;
    for (uint32_t i = 0; i < elections + outage_total(record); i++) {
        bool shown[2];
        if ((i < elections ? record->result.elections[i].started
                           : outage_of(record, i - elections).end)
            < record->result.faults[0].begin)
            continue;
        for (unsigned k = 0; k < 2; k++)
            shown[k] = i < elections
                           ? has_election(&alone[k].record.result, &record->result.elections[i])
                           : has_outage(&alone[k].record, outage_of(record, i - elections));
        struct blame b
            = i < elections ? why_election(record, i, label) : why_outage(record, i - elections);
        cr_expect(b.outcome == BLAME_CONFIRMED || b.outcome == BLAME_EITHER,
                  "%s: item %u of %u elections: %d", label, i, elections, b.outcome);
        if (shown[0] != shown[1] && b.outcome == BLAME_CONFIRMED) {
            cr_expect_eq(b.fault, shown[0] ? 0 : 1, "%s: item %u", label, i);
            count++;
        }
    }
    return count;
}

/* Every second ordered pair of kinds runs with one system; the systems take turns.
 * BLAME_ALL_PAIRS=1 runs each pair with all systems. */
Test(blame, of_two_faults_that_overlap_the_deciding_one_is_named)
{
    unsigned kinds = 0, systems = 0, count = 0;
    /* The last kinds change the members, which most systems refuse. */
    while ((fault_kinds[kinds]->effects & FAULT_CHANGES_MEMBERS) == 0)
        kinds++;
    for (const char *const *system = shipped_systems; *system != NULL; system += 2)
        systems++;
    const unsigned step = getenv("BLAME_ALL_PAIRS") != NULL ? 1 : 2 * systems + 1;
    for (size_t turn = 0; turn < systems; turn += sample_step()) {
        const char *system = shipped_systems[2 * turn];
        const long timeout = timeout_ms_of(system);
        for (size_t pair = turn % step; pair < (size_t) kinds * kinds; pair += step) {
            char faults[3][TEXT_MAX] = {""}, label[2 * TEXT_MAX];
            struct finished runs[3];
            for (unsigned k = 0; k < 2; k++) {
                const struct fault_kind *kind = fault_kinds[k == 0 ? pair / kinds : pair % kinds];
                add_fault(faults[k], kind, 3 * timeout + k * timeout / 3, timeout);
                add_fault(faults[2], kind, 3 * timeout + k * timeout / 3, timeout);
            }
            for (unsigned k = 0; k < 3; k++)
                runs[k] = run_system(system, timeout, faults[k]);
            (void) snprintf(label, sizeof label, "%s, %s", system, faults[2]);
            count += expect_pair(&runs[2].record, runs, label);
            for (unsigned k = 0; k < 3; k++)
                finished_close(&runs[k]);
        }
    }
    cr_expect_gt(count, sample_size(150));
}

static void expect_known_names(const struct algorithm *a, const char *text)
{
    for (; text != NULL && (text = strchr(text, '{')) != NULL; text++) {
        const size_t length = strcspn(text + 1, "}");
        bool known = strncmp(text, "{node}", 6) == 0;
        for (uint32_t i = 0; i < a->option_count; i++)
            known |= strlen(a->options[i].name) == length
                     && strncmp(a->options[i].name, text + 1, length) == 0;
        cr_expect(known, "%s: %s", a->name, text);
    }
}

Test(blame, the_words_of_an_algorithm_name_only_its_own_timers_and_options)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        const struct algorithm_words *words = (*a)->words;
        if (words == NULL)
            continue;
        expect_known_names(*a, words->silence);
        expect_known_names(*a, words->gave_up);
        for (const struct timer_words *t = words->timers; t != NULL && t->timer != NULL; t++) {
            bool known = false;
            for (uint32_t i = 0; i < (*a)->timer_count; i++)
                known |= strcmp((*a)->timers[i], t->timer) == 0;
            cr_expect(known, "%s: %s", (*a)->name, t->timer);
            expect_known_names(*a, t->event);
        }
    }
}
