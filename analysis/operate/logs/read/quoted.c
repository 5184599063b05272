#include "analysis/operate/logs/read/quoted.h"

#include <string.h>

#include "scenarios/language/text/ascii.h"

#define CLOCK_WITHIN 32u /* bytes from the start of a line */

/* A mere number does not count: etcd's messages begin with ids, which can look like Unix times. */
static bool begins_with_time(const char *text)
{
    const char *colon = memchr(text, ':', strnlen(text, CLOCK_WITHIN));
    const bool has_clock
        = colon != NULL && colon > text && is_digit(colon[-1]) && is_digit(colon[1]);
    return has_clock && stamp_begins(text);
}

/* A quick test, because each line of a log gets it. */
static bool may_quote_line(const char *text)
{
    if (strstr(text, "\"{\\\"") != NULL)
        return true;
    const char *key = strstr(text, "msg");
    return key != NULL && begins_with_time(key + strspn(key, "msg\":= "));
}

/* The length of a string up to its closing quote, or up to the end of a truncated line. */
static size_t quoted_length(const char *text)
{
    size_t length = 0;
    while (text[length] != '\0' && text[length] != '"')
        length += text[length] == '\\' && text[length + 1] != '\0' ? 2 : 1;
    return length;
}

/* Takes the value of a pair, and moves *at behind it. */
static struct span take_value(const char **at, char *room)
{
    const char *begin = *at;
    if (*begin != '"') {
        *at += strcspn(begin, " ");
        return (struct span){begin, (size_t) (*at - begin)};
    }
    const struct span escaped = {begin + 1, quoted_length(begin + 1)};
    *at = escaped.text + escaped.length;
    *at += **at == '"';
    return record_json_unescape(escaped, room);
}

/* False unless the text has only pairs, and one of them is a message. In
 * `msg="request failed" body="{…}"`, the JSON is a detail of the program's own line. */
static bool read_logfmt(const char *at, struct record_json *room)
{
    unsigned message_count = 0;
    while (*at != '\0') {
        const struct span name = {at, strcspn(at, " =\"")};
        if (name.length == 0 || at[name.length] != '=')
            return false;
        at += name.length + 1;
        const struct record_key *key = record_key(name);
        record_set(&room->record, key, take_value(&at, room->value), 0, false);
        message_count += key->meaning == MEANS_MESSAGE;
        at += strspn(at, " ");
    }
    return message_count == 1;
}

static bool read_json(const char *at, struct record_json *room)
{
    return record_json_next(room, &at) == FOUND_RECORD && room->depth == 0;
}

void quoted_unwrap(struct wrapped *line, struct record_json *room)
{
    if (!may_quote_line(line->message.text))
        return;
    struct wrapped outer = *line;
    wrapper_strip(&outer);
    record_json_reset(room);
    const char *text = outer.message.text;
    if (!(*text == '{' ? read_json(text, room) : read_logfmt(text, room)))
        return;
    struct export_record *record = &room->record;
    if (!starts_with(record->message, "{\"") && !begins_with_time(record->message))
        return;
    const struct wrapped inner = record_line(record, false);
    line->message = wrapper_clean(record->message, record->length);
    line->label = outer.label.length > 0 ? outer.label : inner.label;
    /* The stamp gives a line of klog its year and its zone. Syslog has neither. */
    line->stamp = outer.stamp.has_zone || inner.stamp.month == 0 ? outer.stamp : inner.stamp;
}
