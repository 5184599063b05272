#include "sim/workload/client.h"

#include "sim/engine/world_state.h"
#include "sim/observe/clients.h"
#include "sim/observe/invariants.h"

/* One write may have been on its way when the client was asked to read. */
#define LATE_WRITES_MAX 1u
/* A client that found a value in this last part of its time was still making progress. */
#define PROGRESS_PARTS 10

struct client_books {
    struct array writes; /* of struct client_write, by number */
    struct array losses; /* of struct write_loss_row */
    struct client_report report;
    uint32_t late_writes; /* tried after the client was asked to read */
    sim_ns found_at;      /* of the last value that was new; or TIME_NONE */
    bool is_done, is_garbled, has_ended;
};

static bool is_asked(const struct client_books *b)
{
    return b->report.asked_at != TIME_NONE;
}

static struct client_write *find_write(const struct client_books *b, uint64_t number)
{
    struct client_write *writes = b->writes.items;
    uint32_t low = 0, high = b->writes.count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (writes[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low < b->writes.count && writes[low].number == number ? &writes[low] : NULL;
}

/* ---- Writing --------------------------------------------------------------------------------- */

/* A number that comes again is a retry, and the write keeps its first time. */
static const char *note_try(struct world *w, uint64_t number)
{
    struct client_books *b = w->client;
    const struct client_write *writes = b->writes.items;
    if (find_write(b, number) != NULL)
        return NULL;
    if (b->writes.count > 0 && number < writes[b->writes.count - 1].number)
        return "the numbers of new writes must rise";
    struct client_write *added = world_append(w, &b->writes, sizeof *added);
    if (added == NULL)
        return NULL;
    *added = (struct client_write){
        .number = number, .tried = w->now, .acknowledged = TIME_NONE, .node = NODE_NONE};
    if (is_asked(b))
        b->late_writes++;
    else
        clients_begin(w->clients, w->now);
    return NULL;
}

static const char *note_acknowledgement(struct world *w, const struct client_word *word)
{
    struct client_books *b = w->client;
    struct client_write *write = find_write(b, word->number);
    if (write == NULL)
        return "it has not tried this write";
    if (b->found_at != TIME_NONE || b->is_done)
        return "it has begun to read back, so it could miss this write";
    if (write->acknowledged != TIME_NONE)
        return NULL;
    write->acknowledged = w->now;
    write->node = word->node;
    write->has_term = word->has_term;
    write->term = word->term;
    b->report.acknowledged++;
    if (!is_asked(b))
        clients_answer(w->clients, write->tried, w->now, true);
    return NULL;
}

/* A client prints nothing for a write that fails. It has given a write up if it went on with a
 * later one, even if `workload.timeout` has not passed. */
static void stop_writing(struct world *w)
{
    const struct client_books *b = w->client;
    const struct client_write *writes = b->writes.items;
    for (uint32_t i = 0; i + 1 < b->writes.count; i++)
        if (writes[i].acknowledged == TIME_NONE)
            clients_answer(w->clients, writes[i].tried, w->now, false);
    clients_stop(w->clients, w->now);
}

void client_settle(struct world *w)
{
    if (w->client != NULL && w->scenario->settle > 0)
        world_push(w, sim_add(w->now, w->scenario->settle / 2), EVENT_READ_BACK, 0);
}

void client_ask_to_read(struct world *w)
{
    if (w->client->has_ended)
        return;
    stop_writing(w);
    w->client->report.asked_at = w->now;
    process_admin(w, scenario_client(w->scenario), ADMIN_STOP, NODE_NONE);
}

/* ---- Reading --------------------------------------------------------------------------------- */

static const char *note_found(struct world *w, uint64_t number)
{
    struct client_books *b = w->client;
    struct client_write *write = find_write(b, number);
    if (write == NULL)
        return "it has not tried this write";
    if (!write->found)
        b->found_at = w->now;
    b->report.found += !write->found && write->acknowledged != TIME_NONE;
    write->found = true;
    return NULL;
}

bool client_may_have_found(struct world *w, uint64_t number)
{
    const struct client_books *b = w->client;
    struct client_write *write = is_asked(b) && !b->is_done ? find_write(b, number) : NULL;
    if (write == NULL || !client_write_is_missing(write))
        return false;
    write->may_be_found = true;
    return true;
}

static bool may_have_found_missing_write(const struct client_books *b)
{
    const struct client_write *writes = b->writes.items;
    for (uint32_t i = 0; i < b->writes.count; i++)
        if (client_write_is_missing(&writes[i]) && writes[i].may_be_found)
            return true;
    return false;
}

/* Lost writes share a row until an acknowledged write between them has survived. */
static void count_losses(struct world *w)
{
    struct client_books *b = w->client;
    const struct client_write *writes = b->writes.items;
    struct write_loss_row *row = NULL;
    for (uint32_t i = 0; i < b->writes.count; i++) {
        const struct client_write *write = &writes[i];
        if (!client_write_is_missing(write)) {
            row = write->acknowledged == TIME_NONE ? row : NULL;
            continue;
        }
        if (row == NULL) {
            if ((row = world_append(w, &b->losses, sizeof *row)) == NULL)
                return;
            *row = (struct write_loss_row){
                .at = write->acknowledged, .leader = NODE_NONE, .first_write = i};
        }
        const sim_ns next = i + 1 < b->writes.count ? writes[i + 1].tried : write->acknowledged;
        row->span += next - write->tried;
        row->count++;
    }
}

static void note_done(struct world *w)
{
    struct client_books *b = w->client;
    b->is_done = true;
    b->report.ended_at = w->now;
    b->is_garbled = may_have_found_missing_write(b);
    if (!b->is_garbled)
        count_losses(w);
    if (b->losses.count == 0)
        return;
    const struct write_loss_row *row = b->losses.items;
    const struct client_write *first
        = (const struct client_write *) b->writes.items + row->first_write;
    invariants_report(w->invariants,
                      &(struct violation_row){.property = WRITES_SURVIVE,
                                              .at = w->now,
                                              .node = scenario_client(w->scenario),
                                              .other_node = first->node,
                                              .term = first->term,
                                              .detail = "an acknowledged write was not found"});
}

static void note_end(struct world *w)
{
    struct client_books *b = w->client;
    if (!is_asked(b))
        stop_writing(w);
    if (!b->is_done)
        b->report.ended_at = w->now;
    b->has_ended = true;
}

const char *client_tell(struct world *w, const struct client_word *word)
{
    const struct client_books *b = w->client;
    sim_assert(!b->has_ended);
    const bool reads = word->news == CLIENT_FOUND || word->news == CLIENT_DONE;
    if (reads && !is_asked(b))
        return "it may read back only after SIGTERM";
    if (b->is_done && word->news != CLIENT_ENDED)
        return "it has printed `done` before";
    switch (word->news) {
    case CLIENT_TRIED:
        return note_try(w, word->number);
    case CLIENT_ACKNOWLEDGED:
        return note_acknowledgement(w, word);
    case CLIENT_FOUND:
        return note_found(w, word->number);
    case CLIENT_DONE:
        note_done(w);
        return NULL;
    case CLIENT_ENDED:
        note_end(w);
        return NULL;
    }
    sim_unreachable();
}

bool client_is_done(const struct world *w)
{
    return w->client->is_done;
}

bool client_is_garbled(const struct world *w)
{
    return w->client->is_garbled;
}

/* ---- The result ------------------------------------------------------------------------------ */

bool client_was_acknowledged(const struct world *w, sim_ns from, sim_ns until)
{
    const struct client_write *writes = w->client->writes.items;
    for (uint32_t i = 0; i < w->client->writes.count; i++)
        if (writes[i].acknowledged >= from && writes[i].acknowledged <= until)
            return true;
    return false;
}

bool client_has_tried(const struct world *w, sim_ns from, sim_ns until)
{
    const struct client_write *writes = w->client->writes.items;
    for (uint32_t i = 0; i < w->client->writes.count; i++)
        if (writes[i].tried >= from && writes[i].tried <= until)
            return true;
    return false;
}

static enum read_back judge(const struct world *w)
{
    const struct client_books *b = w->client;
    if (b->has_ended && !b->is_done)
        return READ_BACK_CLIENT_ENDED;
    if (b->report.acknowledged == 0)
        return READ_BACK_NOTHING_WRITTEN;
    if (b->is_done)
        return b->is_garbled ? READ_BACK_GARBLED : READ_BACK_COMPLETE;
    if (!is_asked(b) || w->status != WORLD_ENDED)
        return READ_BACK_NOT_DUE;
    if (b->late_writes > LATE_WRITES_MAX)
        return READ_BACK_IGNORED;
    const sim_ns lately = w->now - (w->now - b->report.asked_at) / PROGRESS_PARTS;
    return b->found_at >= lately ? READ_BACK_TOO_SLOW : READ_BACK_UNREADABLE;
}

void client_put_result(const struct world *w, struct run_result *r)
{
    const struct client_books *b = w->client;
    if (b == NULL)
        return;
    r->client = b->report;
    r->client.read_back = judge(w);
    r->client_writes = b->writes.items;
    r->client_write_count = b->writes.count;
    r->write_losses = b->losses.items;
    r->write_loss_count = b->losses.count;
    r->lost_writes = b->is_done && !b->is_garbled ? b->report.acknowledged - b->report.found : 0;
}

bool client_create(struct world *w)
{
    if (!scenario_has_client(w->scenario))
        return true;
    w->client = memory_zeroed(&w->memory, sizeof *w->client);
    return w->client != NULL;
}

void client_reset(struct world *w)
{
    struct client_books *b = w->client;
    if (b == NULL)
        return;
    b->writes.count = b->losses.count = 0;
    *b = (struct client_books){.writes = b->writes,
                               .losses = b->losses,
                               .report = {.asked_at = TIME_NONE, .ended_at = TIME_NONE},
                               .found_at = TIME_NONE};
}

void client_destroy(struct world *w)
{
    struct client_books *b = w->client;
    if (b == NULL)
        return;
    memory_release(&w->memory, b->writes.items, b->writes.capacity * sizeof(struct client_write));
    memory_release(&w->memory, b->losses.items, b->losses.capacity * sizeof(struct write_loss_row));
    memory_release(&w->memory, b, sizeof *b);
}
