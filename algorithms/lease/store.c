/* The stored lease: Get, Create and compare-and-swap Update. */
#include "algorithms/lease/store.h"

struct lease_operation lease_operation_of(const struct message *message)
{
    struct lease_operation op = {.kind = message->kind, .client = message->from};
    switch (message->kind) {
    case GET_LEASE: {
        const struct lease_get *m = message->body;
        op.request = m->request;
        return op;
    }
    case CREATE_LEASE: {
        const struct lease_create *m = message->body;
        op.request = m->request;
        op.record = m->record;
        return op;
    }
    case UPDATE_LEASE: {
        const struct lease_update *m = message->body;
        op.request = m->request;
        op.resource_version = m->resource_version;
        op.record = m->record;
        return op;
    }
    }
    sim_unreachable();
}

static enum lease_status status_of(const struct lease_object *object,
                                   const struct lease_operation *op)
{
    bool exists = object->resource_version != 0;
    if (op->kind == CREATE_LEASE)
        return exists ? LEASE_ALREADY_EXISTS : LEASE_OK;
    if (!exists)
        return LEASE_NOT_FOUND;
    if (op->kind == UPDATE_LEASE && op->resource_version != object->resource_version)
        return LEASE_CONFLICT;
    return LEASE_OK;
}

struct lease_response lease_apply(struct lease_object *object, const struct lease_operation *op)
{
    sim_assert(op->kind <= UPDATE_LEASE);
    struct lease_response response
        = {.request = op->request, .status = status_of(object, op), .redirect = NODE_NONE};
    if (response.status != LEASE_OK)
        return response;
    if (op->kind != GET_LEASE) {
        object->record = op->record;
        object->resource_version++;
    }
    response.resource_version = object->resource_version;
    response.record = object->record;
    return response;
}

struct lease_record lease_record_blank(const struct lease_config *config)
{
    struct lease_record record = {.duration_seconds = (uint32_t) (config->lease_duration / SECOND)};
    if (!config->whole_seconds) {
        record.resolution = LEASE_IN_MILLISECONDS;
        record.duration_milliseconds = (uint32_t) (config->lease_duration % SECOND / MILLISECOND);
    }
    return record;
}

/* Rounds down. A wall clock can be negative, and its second 0 must not last for two. */
static int64_t whole_units(sim_ns t, sim_ns unit)
{
    return t / unit - (t % unit < 0);
}

sim_ns lease_record_expiry(const struct lease_record *record)
{
    const sim_ns unit = lease_record_unit(record);
    return sim_add(whole_units(record->renew_time, unit) * unit, lease_record_duration(record));
}

static bool time_looks_the_same(sim_ns a, sim_ns b, sim_ns unit)
{
    return a == b || whole_units(a, unit) == whole_units(b, unit);
}

bool lease_record_looks_the_same(const struct lease_record *a, const struct lease_record *b)
{
    const sim_ns unit = lease_record_unit(b);
    return a->holder == b->holder && a->incarnation == b->incarnation
           && a->transitions == b->transitions
           && lease_record_duration(a) == lease_record_duration(b)
           && time_looks_the_same(a->acquire_time, b->acquire_time, unit)
           && time_looks_the_same(a->renew_time, b->renew_time, unit);
}
