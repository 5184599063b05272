#include "analysis/explain/history/lock_incidents.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/unit/core/finished.h"

/* The first incidents of a run. The first one concerns the first leader. */
static void expect_kinds(const char *options, const char *faults,
                         const enum lock_incident_kind *kinds, size_t count)
{
    char yaml[500];
    (void) snprintf(yaml, sizeof yaml,
                    "algorithm: lock\nlock: {%s}\ncluster: {nodes: 2}\nduration: 90s\n"
                    "network: {transport: tcp, keep_alive: 10m}\nfaults: [%s]\n",
                    options, faults);
    struct finished f = finish_run(yaml, 1);
    struct lock_incidents found;
    cr_assert(lock_incidents_find(&f.record, &found, &(struct failure){0}));
    cr_assert_geq(found.count, count, "%s", yaml);
    cr_expect(count > 0 || found.count == 0, "%s", yaml);
    const struct leadership_row *first = &f.record.result.leaderships[0];
    for (size_t i = 0; i < count; i++) {
        const struct timed_incident *row = &found.rows[i];
        cr_expect_eq(row->what.kind, kinds[i], "incident %zu is %d in %s", i, row->what.kind, yaml);
        const bool meddles = kinds[i] == LOCK_ENDS_DELETED || kinds[i] == LOCK_RENEWED_BY_OTHER;
        cr_expect_eq(meddles ? row->what.by : row->what.holder, first->node);
        if (kinds[i] >= LOCK_QUITS_AT_DEADLINE && kinds[i] <= LOCK_QUITS_AT_STORE_ERROR)
            cr_expect_eq(row->at, first->end);
    }
    lock_incidents_clear(&found);
    finished_close(&f);
}

#define EXPECT(options, faults, ...)                                                               \
    do {                                                                                           \
        const enum lock_incident_kind kinds[] = {__VA_ARGS__};                                     \
        expect_kinds(options, faults, kinds, sizeof kinds / sizeof *kinds);                        \
    } while (0)

#define PAUSE "{at: 30s, for: 20s, pause: leader}"
#define RESTART "{at: 30s, for: 1s, kill: store}"

Test(lock_incidents, a_lock_expires_or_is_released_or_ends_with_its_connection)
{
    EXPECT("", "{at: 30s, isolate: leader}", LOCK_QUITS_AT_DEADLINE, LOCK_ENDS_EXPIRED);
    EXPECT("", "{at: 30s, stop: leader}", LOCK_ENDS_RELEASED);
    EXPECT("stored_as: connection", "{at: 30s, kill: leader}", LOCK_ENDS_DISCONNECTED);
}

Test(lock_incidents, a_store_that_forgets_the_lock_has_lost_it)
{
    EXPECT("stored_as: volatile_key", RESTART, LOCK_ENDS_LOST, LOCK_QUITS_REFUSED);
    EXPECT("", "{at: 30s, wipe: store}", LOCK_ENDS_LOST, LOCK_QUITS_REFUSED);
    EXPECT("stored_as: connection, renew_interval: 12s", RESTART, LOCK_ENDS_LOST,
           LOCK_QUITS_DISCONNECTED);
    expect_kinds("", RESTART, NULL, 0);
}

Test(lock_incidents, an_expiry_on_a_deposed_leader_of_the_store_does_not_count)
{
    expect_kinds("store: replicated", "{at: 30s, isolate: store_leader}", NULL, 0);
}

Test(lock_incidents, each_bug_of_a_client_is_named)
{
    EXPECT("steps_down: when_refused, release_checks_owner: false", PAUSE, LOCK_ENDS_EXPIRED,
           LOCK_QUITS_REFUSED, LOCK_ENDS_DELETED);
    EXPECT("steps_down: when_refused, renewal_checks_owner: false", PAUSE, LOCK_ENDS_EXPIRED,
           LOCK_RENEWED_BY_OTHER);
    EXPECT("steps_down: never", PAUSE, LOCK_ENDS_EXPIRED, LOCK_LOSS_IGNORED);
    EXPECT("steps_down: at_first_error", RESTART, LOCK_QUITS_AT_CONNECTION_ERROR);
}
