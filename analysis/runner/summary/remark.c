#include "analysis/runner/summary/remark.h"

#include <stdio.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/read/describe.h"

struct sentence {
    const struct scenario *scenario;
    const struct message_kind *kind;
    node_id sender, receiver;
    const char *body;
};

static bool is_name(const char *name, size_t length, const char *wanted)
{
    return strlen(wanted) == length && strncmp(name, wanted, length) == 0;
}

static struct phrase value_of(const struct sentence *s, const char *name, size_t length)
{
    if (is_name(name, length, "sender") || is_name(name, length, "receiver"))
        return phrase_node(s->scenario, *name == 's' ? s->sender : s->receiver);
    for (uint32_t i = 0; i < s->kind->field_count; i++) {
        const struct field *f = &s->kind->fields[i];
        if (!is_name(name, length, f->name))
            continue;
        if (f->type == FIELD_DURATION)
            return phrase_time(*(const sim_ns *) (const void *) (s->body + f->offset));
        struct phrase value = {""};
        field_write(value.text, sizeof value.text, f, s->body, s->scenario);
        return value;
    }
    sim_unreachable(); /* an algorithm's sentence names a field that its message lacks */
}

static void write_sentence(char text[REMARK_MAX], const struct sentence *s, const char *words)
{
    size_t used = 0;
    while (*words != '\0' && used < REMARK_MAX - 1) {
        const int plain = (int) strcspn(words, "{");
        const char *name = words + plain + (words[plain] == '{');
        const size_t length = strcspn(name, "}");
        const int added = snprintf(text + used, REMARK_MAX - used, "%.*s%s", plain, words,
                                   length == 0 ? "" : value_of(s, name, length).text);
        words = name + length + (name[length] == '}');
        used += added > 0 ? (size_t) added : 0;
    }
}

bool remark_write(char text[REMARK_MAX], const struct scenario *scenario,
                  const struct record *record, const void *body)
{
    bool delivered = record->kind == RECORD_DELIVERED; /* then record->node is the receiver */
    struct sentence s = {.scenario = scenario,
                         .kind = &scenario->algorithm->messages[record->detail],
                         .sender = delivered ? record->peer : record->node,
                         .receiver = delivered ? record->node : record->peer,
                         .body = body};
    text[0] = '\0';
    for (uint32_t i = 0; i < s.kind->field_count; i++) {
        const struct field *f = &s.kind->fields[i];
        if (f->is_remark && f->type == FIELD_CHOICE)
            write_sentence(text, &s,
                           f->choices[*(const uint32_t *) (const void *) (s.body + f->offset)]);
    }
    return text[0] != '\0';
}
