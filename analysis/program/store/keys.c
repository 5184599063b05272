#include "analysis/program/store/keys.h"

#include <string.h>

#include "analysis/program/protocol/reading.h"
#include "sim/observer.h"

struct entry {
    struct json_span key, value; /* value.at NULL: the key does not exist */
    uint64_t version;
    sim_ns ttl, expires; /* or SIM_FOREVER */
};

static const char *const names[]
    = {"get", "set", "set_if_absent", "compare_and_swap", "delete", "delete_if_equal", NULL};
static const struct {
    bool sets, deletes, compares;
    bool if_absent, if_present; /* when it can succeed */
} operations[] = {
    [KEY_GET] = {.if_present = true},
    [KEY_SET] = {.sets = true, .if_absent = true, .if_present = true},
    [KEY_SET_IF_ABSENT] = {.sets = true, .if_absent = true},
    [KEY_COMPARE_AND_SWAP] = {.sets = true, .compares = true, .if_present = true},
    [KEY_DELETE] = {.deletes = true, .if_present = true},
    [KEY_DELETE_IF_EQUAL] = {.deletes = true, .compares = true, .if_present = true},
};

/* ---- Requests -------------------------------------------------------------------------------- */

enum field_of_request { ID, OP, KEY, VALUE, TTL, EXPECT, VERSION, COUNT };
static const char *const fields[COUNT + 1]
    = {"id", "op", "key", "value", "ttl", "expect", "version"};

/* A condition that is silently ignored would look like a bug of the lock. */
static bool has_right_fields(const struct json_span *v, unsigned op, struct failure *failure)
{
    for (unsigned i = VALUE; i < COUNT; i++)
        if (!json_span_is_null(v[i])
            && !(i < EXPECT ? operations[op].sets : operations[op].compares))
            return failure_set_user(failure, "gave `%s` to `%s`, which takes none", fields[i],
                                    names[op]);
    if (operations[op].sets && json_span_is_null(v[VALUE]))
        return reading_refuse(v[VALUE], "`value`", "any JSON but null", failure);
    return !operations[op].compares || json_span_is_null(v[EXPECT]) != json_span_is_null(v[VERSION])
           || failure_set_user(failure, "must give either `expect` or `version` to `%s`",
                               names[op]);
}

bool keys_read_request(struct json_span object, struct key_request *r, struct failure *failure)
{
    static const char count[] = "a whole number from 0 on";
    struct json_span v[COUNT] = {{0}};
    unsigned op;
    if (!reading_object(object, "an item of `requests`", fields, v, failure)
        || !reading_choice(v[OP], "`op`", names, &op, failure) || !has_right_fields(v, op, failure))
        return false;
    *r = (struct key_request){
        .operation = (enum key_operation) op, .key = v[KEY], .value = v[VALUE]};
    if (!json_span_is_null(v[EXPECT]))
        r->expect = v[EXPECT];
    if (!json_span_count(v[ID], INT64_MAX, &r->id))
        return reading_refuse(v[ID], "`id`", count, failure);
    if (!json_span_begins(v[KEY], '"'))
        return reading_refuse(v[KEY], "`key`", "a string", failure);
    if (!json_span_is_null(v[VERSION]) && !json_span_count(v[VERSION], INT64_MAX, &r->version))
        return reading_refuse(v[VERSION], "`version`", count, failure);
    return reading_time(v[TTL], "`ttl`", &r->ttl, failure);
}

/* ---- Operations ------------------------------------------------------------------------------ */

static bool is_same(struct json_span a, struct json_span b)
{
    return a.length == b.length && memcmp(a.at, b.at, a.length) == 0;
}

static bool next_entry(const struct keys *keys, size_t *offset, struct entry *e)
{
    if (*offset == keys->table.length)
        return false;
    memcpy(e, keys->table.at + *offset, sizeof *e);
    *offset += sizeof *e;
    return true;
}

static sim_ns end_of(const struct node *self, sim_ns ttl)
{
    return ttl == SIM_FOREVER ? SIM_FOREVER : sim_add(node_monotonic(self), ttl);
}

static void note(const struct hosting *h, const struct node *self, enum program_note_kind kind,
                 node_id client, const struct entry *e)
{
    struct program_note n = {kind, node_self(self), client, e->key, e->value, .at = 0};
    if (kind == NOTE_KEY_EXPIRED)
        n.expired_at = world_true_time(h->run->world, n.node, e->expires);
    hosting_note(h, &n);
}

static bool succeeds(const struct key_request *r, const struct entry *e)
{
    if (e->value.at == NULL)
        return operations[r->operation].if_absent;
    if (!operations[r->operation].compares)
        return operations[r->operation].if_present;
    return r->expect.at != NULL ? is_same(r->expect, e->value) : r->version == e->version;
}

static void write_reply(struct bytes *out, uint64_t id, bool ok, const struct entry *e, sim_ns now)
{
    bytes_add_number(out, "{\"id\":", (int64_t) id);
    bytes_add_text(out, ok ? ",\"ok\":true" : ",\"ok\":false");
    if (e->value.at != NULL) {
        bytes_add_text(out, ",\"value\":");
        bytes_add(out, e->value.at, e->value.length);
        bytes_add_number(out, ",\"version\":", (int64_t) e->version);
        if (e->expires != SIM_FOREVER)
            bytes_add_number(out, ",\"ttl\":", e->expires - now);
    }
    bytes_add_text(out, "}");
}

bool keys_expire(struct hosting *h, const struct node *self, struct keys *keys)
{
    const sim_ns now = node_monotonic(self);
    struct entry e;
    bool any = false;
    for (size_t offset = 0; !any && next_entry(keys, &offset, &e);)
        any = e.expires <= now;
    if (!any)
        return true; /* each new table takes memory until the run ends */
    for (size_t offset = 0; next_entry(keys, &offset, &e);) {
        if (e.expires > now) {
            bytes_add(&h->scratch, &e, sizeof e);
        } else {
            keys->version++;
            note(h, self, NOTE_KEY_EXPIRED, NODE_NONE, &e);
        }
    }
    struct json_span table;
    if (!hosting_keep_scratch(h, &table))
        return false;
    keys->table = table;
    return true;
}

bool keys_apply(struct hosting *h, const struct node *self, struct keys *keys, node_id client,
                const struct key_request *r, struct json_span *reply)
{
    struct entry e, asked = {0};
    if (!keys_expire(h, self, keys))
        return false;
    for (size_t offset = 0; next_entry(keys, &offset, &e);) {
        if (is_same(e.key, r->key))
            asked = e;
        else
            bytes_add(&h->scratch, &e, sizeof e);
    }
    const bool ok = succeeds(r, &asked);
    if (ok && operations[r->operation].sets) {
        asked = (struct entry){r->key, r->value, ++keys->version, r->ttl, end_of(self, r->ttl)};
        note(h, self, NOTE_KEY_SET, client, &asked);
    } else if (ok && operations[r->operation].deletes) {
        keys->version++;
        note(h, self, NOTE_KEY_DELETED, client, &asked);
        asked = (struct entry){0};
    }
    if (asked.value.at != NULL)
        bytes_add(&h->scratch, &asked, sizeof asked);
    struct json_span table;
    if (!hosting_keep_scratch(h, &table))
        return false;
    keys->table = table;
    write_reply(&h->scratch, r->id, ok, &asked, node_monotonic(self));
    return hosting_keep_scratch(h, reply);
}

bool keys_restart_times(struct hosting *h, const struct node *self, struct keys *keys)
{
    struct entry e;
    struct json_span table;
    for (size_t offset = 0; next_entry(keys, &offset, &e);) {
        e.expires = end_of(self, e.ttl);
        bytes_add(&h->scratch, &e, sizeof e);
    }
    if (!hosting_keep_scratch(h, &table))
        return false;
    keys->table = table;
    return true;
}
