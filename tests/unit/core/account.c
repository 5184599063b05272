/* The account of an outage: its parts add up, and they name the settings that matter. */
#include "analysis/explain/outage/account.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "analysis/explain/outage/explain.h"
#include "scenarios/language/systems/translation.h"
#include "tests/unit/core/watched.h"

#define TEXT_MAX 512

struct accounted {
    struct watched w;
    struct outage outage;
    struct account account;
};

/* The longest outage that begins after the first fault. */
static struct outage longest_outage(const struct run_result *r)
{
    struct outage longest = {.number = 0};
    cr_assert_gt(r->fault_count, 0);
    for (uint32_t i = 0; i < r->outage_count; i++) {
        const struct outage_row *o = &r->outages[i];
        if (o->begin >= r->faults[0].begin && o->end - o->begin > longest.end - longest.begin)
            longest = (struct outage){i, OUTAGE_OF_LEADER, o->begin, o->end, o->open};
    }
    return longest;
}

static void account_for(struct accounted *a, const struct outage *outage)
{
    struct failure failure = {0};
    sim_ns sum = 0;
    const struct blame blame = {.fault = 0, .second = NO_FAULT};
    cr_assert(account_find(&a->w.record, outage, &blame, &a->account, &failure));
    for (size_t i = 0; i < a->account.count; i++) {
        cr_expect_gt(a->account.parts[i].duration, 0);
        sum += a->account.parts[i].duration;
    }
    cr_expect_eq(sum, outage->end - outage->begin);
}

/* Returns the largest part of the longest outage. The first fault is the blamed one. */
static const struct outage_part *largest_part(struct accounted *a, const char *text, uint64_t seed)
{
    watch(&a->w, text, seed);
    a->outage = longest_outage(&a->w.record.result);
    account_for(a, &a->outage);
    cr_assert_gt(a->account.count, 0, "%s", text);
    const struct outage_part *largest = a->account.parts;
    for (size_t i = 0; i < a->account.count; i++)
        if (a->account.parts[i].duration > largest->duration)
            largest = &a->account.parts[i];
    return largest;
}

static void forget(struct accounted *a)
{
    account_clear(&a->account);
    unwatch(&a->w);
}

/* ---- Each algorithm and system --------------------------------------------------------------- */

static void write_doubled(const struct scenario *s, const char *name, char key[TEXT_MAX],
                          char value[TEXT_MAX])
{
    const struct translation *t = scenario_translation(s);
    (void) snprintf(key, TEXT_MAX, "%.*s.%s",
                    (int) strcspn(t != NULL ? s->system : s->algorithm->name, " "),
                    t != NULL ? s->system : s->algorithm->name, name);
    if (t != NULL) {
        struct formula_value doubled = setting_called(t, name)->value;
        doubled.number *= 2;
        formula_write(doubled, value);
        return;
    }
    const struct field *option = s->algorithm->options;
    while (strcmp(option->name, name) != 0)
        option++;
    const void *at = (const char *) s->config + option->offset;
    const struct sim_range *range = at;
    if (option->type == FIELD_COUNT)
        (void) snprintf(value, TEXT_MAX, "%" PRIu32, 2 * *(const uint32_t *) at);
    else if (option->type == FIELD_RANGE)
        (void) snprintf(value, TEXT_MAX, "%" PRId64 "ns..%" PRId64 "ns", 2 * range->min,
                        2 * range->max);
    else
        (void) snprintf(value, TEXT_MAX, "%" PRId64 "ns", 2 * *(const sim_ns *) at);
}

/* One seed could hide the effect behind a split vote, or behind the phase of the heartbeats. */
static sim_ns outage_of_seeds(const struct scenario *s)
{
    sim_ns sum = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct run_record record = {0};
        cr_assert(run_once(s, seed, EVENTS_MAX_DEFAULT, NULL, &record, &(struct failure){0}));
        const struct outage outage = longest_outage(&record.result);
        sum += outage.end - outage.begin;
        run_record_free(&record);
    }
    return sum;
}

static void expect_deciding_setting(const char *kind, const char *name)
{
    char text[TEXT_MAX], key[TEXT_MAX], value[TEXT_MAX];
    struct accounted a;
    struct diagnostics d = {0};
    /* Its heartbeat timeout must not exceed its election timeout. */
    const char *room
        = strcmp(name, "hashicorp_raft") == 0 ? "hashicorp_raft: {election_timeout: 2s}" : "";
    if (strcmp(name, "postgres_lock") == 0) /* by default, a crashed holder keeps it for hours */
        room = "postgres_lock: {idle_session_timeout: 15000}";
    (void) snprintf(text, sizeof text,
                    "%s: %s\ncluster: {nodes: 3}\nduration: %s\n"
                    "faults: [{at: 40s..50s, crash: leader}]\n%s",
                    kind, name, strcmp(name, "manual_failover") == 0 ? "2h" : "3m", room);
    const struct outage_part *part = largest_part(&a, text, 1);
    cr_assert_not_null(part->setting, "%s: %s", name, part->what);
    cr_expect_not_null(strstr(part->what, part->setting), "%s: %s", name, part->what);
    write_doubled(a.w.scenario, part->setting, key, value);
    struct scenario *doubled
        = scenario_changed(a.w.scenario, &(struct override){key, value}, 1, &d);
    cr_assert_not_null(doubled, "%s=%s", key, value);
    const sim_ns before = outage_of_seeds(a.w.scenario), after = outage_of_seeds(doubled);
    cr_expect_gt(after, before + before / 10, "%s=%s: %" PRId64 " and %" PRId64, key, value, before,
                 after);
    scenario_free(doubled);
    diagnostics_clear(&d);
    forget(&a);
}

Test(account, doubling_the_setting_of_the_largest_part_lengthens_the_outage_of_each_algorithm)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++)
        if (!facts_of(*a)->holds_one_election)
            expect_deciding_setting("algorithm", (*a)->name);
}

Test(account, doubling_the_setting_of_the_largest_part_lengthens_the_outage_of_each_system)
{
    for (const char *const *system = shipped_systems; *system != NULL; system += 2)
        expect_deciding_setting("system", *system);
}

Test(account, the_parts_of_every_outage_add_up_under_random_faults)
{
    uint32_t outages = 0;
    for (const struct algorithm *const *algorithm = algorithms; *algorithm != NULL; algorithm++) {
        char text[TEXT_MAX];
        struct accounted a;
        (void) snprintf(text, sizeof text,
                        "algorithm: %s\ncluster: {nodes: 3}\nduration: 40s\ndisk: {sync: 2ms}\n"
                        "network: {loss: 2%%}\nworkload: {interval: 500ms}\n"
                        "faults: [{at: 8s..12s, for: 3s, pause: leader}, {at: 11s..15s, for: 5s, "
                        "crash: random}, {at: 14s..20s, for: 9s, isolate: random}]\n",
                        (*algorithm)->name);
        watch(&a.w, text, 3);
        for (uint32_t i = 0; i < outage_total(&a.w.record) && i < 6; i++, outages++) {
            const struct outage outage = outage_of(&a.w.record, i);
            account_for(&a, &outage);
            account_clear(&a.account);
        }
        unwatch(&a.w);
    }
    cr_expect_gt(outages, 50);
}

static bool has_option(const struct algorithm *a, const char *name, size_t length)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strlen(a->options[i].name) == length && strncmp(a->options[i].name, name, length) == 0)
            return true;
    return false;
}

Test(account, each_algorithm_has_rules_that_name_only_its_own_options)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if ((*a)->timer_count == 0)
            continue;
        cr_assert_not_null(facts_of(*a)->waits, "%s", (*a)->name);
        for (const struct wait_rule *rule = facts_of(*a)->waits; rule->timer != NULL; rule++)
            for (const char *at = rule->text; (at = strchr(at, '{')) != NULL; at++)
                cr_expect(strncmp(at, "{node}", 6) == 0
                              || has_option(*a, at + 1, strcspn(at + 1, "}")),
                          "%s: %s", (*a)->name, rule->text);
    }
}

/* ---- Single cases ---------------------------------------------------------------------------- */

Test(account, the_largest_part_names_the_wait_or_the_fault)
{
    static const struct {
        const char *scenario;
        uint64_t seed;
        const char *words, *setting;
    } cases[] = {
        {"system: zookeeper\ncluster: {nodes: 5, overrides: {n5: {network.latency: 50ms..250ms}}}\n"
         "network: {latency: 1ms..60ms}\nfaults: [{at: 60s, kill: leader, for: 60s}]",
         111, "n3 waited for initLimit (10) × tickTime (2 s)", "initLimit"},
        {"system: kubernetes\ncluster: {nodes: 2}\nfaults: [{at: 1m, stop: leader}]", 1,
         "the lease had expired", "leader-elect-lease-duration"},
        {"algorithm: lease\nlease: {release_on_cancel: true}\ncluster: {nodes: 2}\n"
         "faults: [{at: 1m, stop: leader}]",
         1, "next attempt", "retry_period"},
        {"system: curator\ncluster: {nodes: 3}\nfaults: [{at: 1m, crash: leader}]", 1,
         "40 s (limited by tickTime)", "tickTime"},
        {"algorithm: raft\nraft: {timeouts: phi_accrual}\ncluster: {nodes: 3}\n"
         "faults: [{at: 10s, crash: leader}]",
         1, "had estimated", NULL},
        {"algorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 10s, for: 20s, crash: [n1, n2]}]", 1,
         "quorum lost (1 of 3 members available), after `faults.0`", NULL},
        {"algorithm: raft\nraft: {election_timeout: 150ms..160ms}\ncluster: {nodes: 5}\n"
         "faults: [{at: 10s, for: 20s, latency: 100ms..250ms}]",
         1, "no election succeeded while the fault lasted (`faults.0`)", NULL},
        {"algorithm: raft\nraft: {election_timeout: 150ms..160ms}\ncluster: {nodes: 5}\n"
         "faults: [{at: 10s, for: 20s, latency: 200ms..250ms}]",
         1, "no election succeeded while the fault lasted (`faults.0`)", NULL},
        {"algorithm: raft\nraft: {election_timeout: 5s..8s}\ncluster: {nodes: 3}\n"
         "faults: [{at: 15s, for: 1s, pause: leader}]",
         1, "until `faults.0` ended", NULL},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[TEXT_MAX];
        struct accounted a;
        (void) snprintf(text, sizeof text, "duration: 2m\n%s\n", cases[i].scenario);
        const struct outage_part *part = largest_part(&a, text, cases[i].seed);
        cr_expect_not_null(strstr(part->what, cases[i].words), "%zu: %s", i, part->what);
        cr_expect_str_eq(part->setting != NULL ? part->setting : "",
                         cases[i].setting != NULL ? cases[i].setting : "", "%zu", i);
        forget(&a);
    }
}

Test(account, a_fault_that_is_not_blamed_does_not_appear)
{
    struct accounted a;
    (void) largest_part(&a,
                        "system: kubernetes\nduration: 2m\ncluster: {nodes: 3}\n"
                        "faults: [{at: 60s, crash: leader}, {at: 62s, for: 8s, latency: 300ms}]\n",
                        1);
    cr_expect_gt(a.account.count, 1);
    for (size_t i = 0; i < a.account.count; i++)
        cr_expect_null(strstr(a.account.parts[i].what, "faults."), "%s", a.account.parts[i].what);
    forget(&a);
}

Test(account, votes_that_are_repeated_behind_a_lost_one_wait_for_tcp)
{
    struct accounted a;
    (void) largest_part(&a,
                        "system: zookeeper\nduration: 2m\ncluster: {nodes: 3}\n"
                        "faults: [{at: 20s, for: 40s, isolate: all}]\n",
                        1);
    cr_assert_gt(a.account.count, 1);
    cr_expect_eq(a.account.parts[1].kind, PART_RETRANSMISSIONS, "%s", a.account.parts[1].what);
    cr_expect_gt(a.account.parts[1].duration, 20 * SECOND);
    forget(&a);
}
