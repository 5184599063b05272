#include "analysis/record/message_fields.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/describe.h"

const struct field json_message_fields[1]
    = {FIELD_NAMED("json", struct json_message, digest, FIELD_UINT64, NULL, NULL, NULL)};

static struct json_message json_of(const void *body)
{
    struct json_message m;
    memcpy(&m, body, sizeof m);
    if (m.body.at == NULL) {
        m.body.at = (const char *) body + sizeof m;
        m.stored.at = m.body.at + m.body.length;
    }
    return m;
}

size_t message_copy_size(const struct message_kind *kind, const void *body)
{
    if (kind->fields != json_message_fields)
        return kind->size;
    const struct json_message m = json_of(body);
    return sizeof m + m.body.length + m.stored.length;
}

void message_copy(void *into, const struct message_kind *kind, const void *body)
{
    if (kind->fields != json_message_fields) {
        memcpy(into, body, kind->size);
        return;
    }
    struct json_message m = json_of(body);
    char *texts = (char *) into + sizeof m;
    memcpy(texts, m.body.at, m.body.length);
    if (m.stored.length > 0)
        memcpy(texts + m.body.length, m.stored.at, m.stored.length);
    m.body.at = m.stored.at = NULL;
    memcpy(into, &m, sizeof m);
}

struct json_span message_packet_field(const void *body, const char *name)
{
    const struct json_span all = json_of(body).body;
    for (struct json_span key = {0}, item = {0}; json_span_next(all, &key, &item);)
        if (json_span_is(key, name))
            return item;
    return (struct json_span){0};
}

bool message_has_data(const struct message_kind *kind, const void *body)
{
    return body != NULL && kind->fields == json_message_fields
           && json_span_begins(message_packet_field(body, "bytes"), '"');
}

static bool show(struct message_fields *f, struct json_span name, struct json_span value)
{
    (void) json_span_write(f->name, sizeof f->name, name);
    (void) json_span_write(f->value, sizeof f->value, value);
    return true;
}

static bool next_of_json(struct message_fields *f)
{
    static const char whole[] = "body", stored[] = "sender stored";
    const struct json_message m = json_of(f->body);
    const bool is_object = json_span_begins(m.body, '{');
    struct json_span key = {0};
    if (is_object && json_span_next(m.body, &key, &f->item))
        return show(f, key, f->item);
    if (!is_object && f->index++ == 0)
        return show(f, (struct json_span){whole, sizeof whole - 1}, m.body);
    if (!f->with_stored || m.stored.length == 0)
        return false;
    f->with_stored = false;
    return show(f, (struct json_span){stored, sizeof stored - 1}, m.stored);
}

bool message_fields_next(struct message_fields *f)
{
    if (f->body != NULL && f->kind->fields == json_message_fields)
        return next_of_json(f);
    while (f->body != NULL && f->index < f->kind->field_count) {
        const struct field *field = &f->kind->fields[f->index++];
        if (field->is_remark)
            continue;
        f->name[0] = '\0';
        strncat(f->name, field->name, sizeof f->name - 1);
        field_write(f->value, sizeof f->value, field, f->body, f->scenario);
        return true;
    }
    return false;
}
