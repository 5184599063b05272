/* The store of a lease, on its own. */
#include <criterion/criterion.h>

#include "tests/unit/algorithms/lease_cluster.h"

static struct lease_operation update_from(uint64_t version)
{
    return (struct lease_operation){
        .kind = UPDATE_LEASE, .request = 7, .resource_version = version, .record = {.holder = 1}};
}

Test(lease_store, the_store_writes_only_on_the_version_that_it_has)
{
    struct lease_object object = {.resource_version = 3};
    struct lease_operation stale = update_from(2), fresh = update_from(3);
    cr_expect_eq(lease_apply(&object, &stale).status, LEASE_CONFLICT);
    cr_expect_eq(object.record.holder, 0);
    struct lease_response response = lease_apply(&object, &fresh);
    cr_expect_eq(response.status, LEASE_OK);
    cr_expect_eq(response.request, 7);
    cr_expect_eq(response.resource_version, 4);
    cr_expect_eq(object.record.holder, 1);
}

Test(lease_store, a_duplicated_write_is_done_once)
{
    struct lease_object object = {.resource_version = 3};
    struct lease_operation op = update_from(3);
    cr_expect_eq(lease_apply(&object, &op).status, LEASE_OK);
    cr_expect_eq(lease_apply(&object, &op).status, LEASE_CONFLICT);
    cr_expect_eq(object.resource_version, 4);
}

Test(lease_store, a_lease_is_created_once)
{
    struct lease_object object = {0};
    struct lease_operation get = {.kind = GET_LEASE}, create = {.kind = CREATE_LEASE};
    struct lease_operation update = update_from(0);
    cr_expect_eq(lease_apply(&object, &get).status, LEASE_NOT_FOUND);
    cr_expect_eq(lease_apply(&object, &update).status, LEASE_NOT_FOUND);
    cr_expect_eq(lease_apply(&object, &create).status, LEASE_OK);
    cr_expect_eq(lease_apply(&object, &create).status, LEASE_ALREADY_EXISTS);
}

Test(lease_store, the_store_answers_when_its_write_is_durable)
{
    struct rig *b = rig_create(&lease_algorithm, 1);
    b->sync_at_once = false;
    rig_start(b, 1);
    rig_receive(b, 1, 0, CREATE_LEASE, struct lease_create, .request = 5);
    rig_receive(b, 1, 0, GET_LEASE, struct lease_get, .request = 6);
    expect_silence(b);
    rig_sync(b, 1);
    cr_expect_eq(rig_sent_count(b, 1, 0, LEASE_RESPONSE), 2);
    rig_destroy(b);
}

Test(lease_store, the_store_has_its_lease_after_a_restart)
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    uint64_t version = lease_stored(b)->resource_version;
    rig_restart(b, 1);
    lease_retry(b, 0);
    cr_expect(lease_leads(b, 0));
    cr_expect_eq(lease_stored(b)->resource_version, version + 1);
    rig_destroy(b);
}
