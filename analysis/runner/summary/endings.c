#include "analysis/runner/summary/endings.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/describe.h"

/* Writes the fields of the process's last message to itself. A single field needs no name. */

static void write_why(const struct endings *e, char why[ENDING_WHY_MAX])
{
    const struct message_kind *kind = &e->scenario->algorithm->messages[e->told.kind];
    size_t length = 0;
    why[0] = '\0';
    for (uint32_t i = 0; i < kind->field_count && length + 1 < ENDING_WHY_MAX; i++) {
        char value[128];
        field_write(value, sizeof value, &kind->fields[i], e->told.body, e->scenario);
        bool named = kind->field_count > 1;
        int added = snprintf(why + length, ENDING_WHY_MAX - length, "%s%s%s%s", i == 0 ? "" : ", ",
                             named ? kind->fields[i].name : "", named ? "=" : "", value);
        length += added > 0 ? (size_t) added : 0;
    }
}

static void note_end(struct endings *e, const struct record *r)
{
    uint32_t at = e->count++;
    if (at >= ENDINGS_MAX)
        return;
    e->items[at] = (struct ending){.at = r->at, .node = r->node};
    if (e->told.exists && r->node == e->told.node && r->cause == e->told.cause)
        write_why(e, e->items[at].why);
}

static void note_told(struct endings *e, const struct record *r)
{
    size_t size = e->scenario->algorithm->messages[r->detail].size;
    if (r->peer != r->node || r->body == NULL || size > MESSAGE_BODY_MAX)
        return;
    e->told.exists = true;
    e->told.cause = r->cause;
    e->told.node = r->node;
    e->told.kind = r->detail;
    memcpy(e->told.body, r->body, size);
}

static void on_record(void *context, const struct world *, const struct record *r)
{
    struct endings *e = context;
    if (r->kind == RECORD_SENT)
        note_told(e, r);
    else if (r->detail == CRASH_STOP && r->fault == 0)
        note_end(e, r);
}

struct observer endings_observer(struct endings *e)
{
    return (struct observer){.context = e,
                             .interest = INTEREST_SENT_TO_SELF | INTEREST(CRASHED),
                             .on_record = on_record};
}
