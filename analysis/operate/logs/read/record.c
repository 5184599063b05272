#include "analysis/operate/logs/read/record.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* The better name comes first. */
const struct record_key record_keys[] = {
    {"eventoriginal", MEANS_MESSAGE, true},
    {"log", MEANS_MESSAGE, true},
    {"line", MEANS_MESSAGE, true},
    {"message", MEANS_MESSAGE, true},
    {"content", MEANS_MESSAGE, true},
    {"textpayload", MEANS_MESSAGE, true},
    {"body", MEANS_MESSAGE, true},
    {"msg", MEANS_MESSAGE, false},
    {"realtimetimestamp", MEANS_TIME, true},
    {"tsns", MEANS_TIME, true},
    {"timestamp", MEANS_TIME, false},
    {"date", MEANS_TIME, false},
    {"time", MEANS_TIME, false},
    {"datetime", MEANS_TIME, false},
    {"ts", MEANS_TIME, false},
    {"kubernetespodname", MEANS_MEMBER, true},
    {"k8spodname", MEANS_MEMBER, true},
    {"podname", MEANS_MEMBER, false},
    {"pod", MEANS_MEMBER, false},
    {"member", MEANS_MEMBER, false},
    {"logstreamname", MEANS_MEMBER, true},
    {"logstream", MEANS_MEMBER, true},
    {"containername", MEANS_CONTAINER, true},
    {"container", MEANS_CONTAINER, false},
    {"hostname", MEANS_HOST, true},
    {"host", MEANS_HOST, false},
    {"hosthostname", MEANS_HOST, true},
    {"nodename", MEANS_HOST, false},
    {"node", MEANS_HOST, false},
    {"instance", MEANS_HOST, false},
    {"server", MEANS_HOST, false},
    {"filename", MEANS_HOST, false},
    {"logfilepath", MEANS_HOST, true},
    {"filepath", MEANS_HOST, false},
    {"level", MEANS_LEVEL, false},
    {"levelname", MEANS_LEVEL, false},
    {"s", MEANS_LEVEL, false},
    {"labels", MEANS_LABELS, true},
    {"stream", MEANS_LABELS, true},
    {"fields", MEANS_LABELS, true},
    {"tags", MEANS_LABELS, true},
    {"source", MEANS_LABELS, true},
    {"attributes", MEANS_LABELS, true},
    {"resource", MEANS_LABELS, true},
    {"values", MEANS_PAIRS, true},
    {"field", MEANS_NAME, true},
    {"value", MEANS_VALUE, true},
    {"", MEANS_NOTHING, false},
};

size_t record_spell(char spelled[RECORD_NAME_MAX], size_t length, struct span name)
{
    if (name.length > 8 && memcmp(name.text + name.length - 8, ".keyword", 8) == 0)
        name.length -= 8;
    /* In CloudWatch, @log is the log group. Elsewhere, `log` is the message. */
    const char *sign = name.length <= 8 ? memchr(name.text, '@', name.length) : NULL;
    const size_t rest = sign != NULL ? name.length - (size_t) (sign - name.text) : 0;
    if (rest >= 4 && memcmp(sign, "@log", 4) == 0
        && (rest == 4 || !isalnum((unsigned char) sign[4])))
        name = (struct span){"loggroup", 8};
    for (size_t i = 0; i < name.length && length < RECORD_NAME_MAX; i++)
        if (isalnum((unsigned char) name.text[i]))
            spelled[length++] = (char) (name.text[i] | 0x20);
    return length;
}

const struct record_key *record_key_spelled(const char *spelled, size_t length)
{
    const struct record_key *key = record_keys;
    const struct record_key *last = key + sizeof record_keys / sizeof *record_keys - 1;
    if (length == 0 || length >= sizeof key->name)
        return last;
    while (key < last
           && (*key->name != *spelled || key->name[length] != '\0'
               || memcmp(key->name, spelled, length) != 0))
        key++;
    return key;
}

const struct record_key *record_key(struct span name)
{
    char spelled[RECORD_NAME_MAX] = {};
    return record_key_spelled(spelled, record_spell(spelled, 0, name));
}

static struct span take_word(struct span *text, const char *ends)
{
    const char *at = text->text, *end = at + text->length;
    while (at < end && strchr("{[, ", *at) != NULL)
        at++;
    if (at < end && *at == '"') {
        ends = "\"";
        at++;
    }
    const char *word = at;
    while (at < end && strchr(ends, *at) == NULL)
        at++;
    const struct span found = {word, (size_t) (at - word)};
    at += at < end && *at == '"';
    *text = (struct span){at, (size_t) (end - at)};
    return found;
}

bool record_next_label(struct span *labels, const struct record_key **key, struct span *value)
{
    *key = record_key(take_word(labels, "=:"));
    if (labels->length == 0 || (*labels->text != '=' && *labels->text != ':'))
        return false;
    *labels = (struct span){labels->text + 1, labels->length - 1};
    *value = take_word(labels, ", }]");
    return true;
}

void record_append(struct export_record *r, struct span text)
{
    const size_t room = sizeof r->message - 1 - r->length;
    const size_t length = text.length < room ? text.length : room;
    memcpy(r->message + r->length, text.text, length);
    r->length += length;
    r->message[r->length] = '\0';
}

static void set_field(struct export_record *r, const struct record_key *key, struct span value,
                      unsigned depth, bool of_platform)
{
    const bool empty = value.length == 0 || (value.length == 1 && *value.text == '-');
    if (key->meaning >= MEANS_LABELS || (empty && key->meaning != MEANS_MESSAGE))
        return;
    struct record_field *f = &r->fields[key->meaning];
    const bool replaces_nothing
        = key->meaning == MEANS_MESSAGE && (r->length == 0 || strcmp(r->message, "-") == 0);
    if (f->key != NULL && !replaces_nothing && (f->key <= key || empty))
        return;
    f->key = key;
    f->depth = depth;
    f->of_platform = of_platform || key->of_platform;
    if (key->meaning == MEANS_MESSAGE) {
        r->length = 0;
        record_append(r, value);
    } else {
        /* Long names differ at their ends. */
        const size_t length = value.length < sizeof f->text ? value.length : sizeof f->text - 1;
        memcpy(f->text, value.text + value.length - length, length);
        f->text[length] = '\0';
    }
}

void record_set(struct export_record *r, const struct record_key *key, struct span value,
                unsigned depth, bool of_platform)
{
    struct span labels = value;
    if (key->meaning != MEANS_LABELS)
        set_field(r, key, value, depth, of_platform);
    else
        while (record_next_label(&labels, &key, &value))
            if (key->meaning != MEANS_MESSAGE && key->meaning != MEANS_TIME)
                set_field(r, key, value, depth, true);
}

void record_clear(struct export_record *r, unsigned depth)
{
    for (unsigned i = 0; i < MEANS_LABELS; i++)
        if (r->fields[i].depth >= depth)
            r->fields[i].key = NULL;
}

static const char *text_of(const struct export_record *r, enum meaning meaning, bool is_own_line)
{
    const struct record_field *f = &r->fields[meaning];
    return f->key != NULL && (f->of_platform || !is_own_line) ? f->text : "";
}

/* Whether the first word is AM or PM, in spellings such as "pm" and "p. m.". */
static bool begins_with_half_of_day(const char *at)
{
    while (*at == ' ' || (unsigned char) *at >= 0x80) /* also a space of Unicode */
        at++;
    if (*at == '\0' || strchr("AaPp", *at) == NULL)
        return false;
    at += 1 + strspn(at + 1, ". ");
    return (*at == 'M' || *at == 'm') && !isalpha((unsigned char) at[1]);
}

struct wrapped record_line(struct export_record *r, bool is_own_line)
{
    struct wrapped line = {.message = {r->message, r->length}};
    const char *time = text_of(r, MEANS_TIME, false);
    const char *end = stamp_read(time, &line.stamp);
    /* A spreadsheet rounds a time to 1.79817E+12, or adds PM. */
    if (end != NULL && (strstr(time, "E+") != NULL || begins_with_half_of_day(end)))
        line.stamp = (struct stamp){0};

    /* One host can have several members, and containers on several hosts can have one name. */
    const char *member = text_of(r, MEANS_MEMBER, is_own_line);
    const char *container = text_of(r, MEANS_CONTAINER, is_own_line);
    const char *host = text_of(r, MEANS_HOST, is_own_line);
    if (*member == '\0' && *container != '\0' && *host != '\0') {
        (void) snprintf(r->label, sizeof r->label, "%s@%s", container, host);
        member = r->label;
    }
    member = *member != '\0' ? member : *host != '\0' ? host : container;
    line.label = (struct span){member, strlen(member)};
    return line;
}
