#include "analysis/operate/logs/read/record_json.h"

#include <stdlib.h>
#include <string.h>

#define KEY(name) record_key_spelled(name, sizeof(name) - 1)
#define WORD_CHARACTERS "0123456789+-.Eaeflnrstu"

void record_json_reset(struct record_json *j)
{
    j->depth = j->ended = 0;
    j->levels[0] = (struct json_level){.key = KEY(""), .is_array = true};
    j->key = j->named = j->levels[0].key;
    j->state = IN_SPACE;
    j->wants_key = false;
    j->length = 0;
    record_clear(&j->record, 0);
}

/* A long string leaves room for the rest of its record. */
static void keep(struct record_json *j, const char *text, size_t length)
{
    size_t end = sizeof j->text - 1;
    if (j->state != IN_SPACE && j->token_begin + LOG_LINE_MAX + 1 < end)
        end = j->token_begin + LOG_LINE_MAX + 1;
    length = length < end - j->length ? length : end - j->length;
    memcpy(j->text + j->length, text, length);
    j->length += length;
}

/* The character that stands for an escaped one. */
static char ascii_for(long code)
{
    const bool is_no_break_space = code == 0xa0 || code == 0x202f || code == 0x2007;
    if (code > 0 && code < 128)
        return (char) code;
    return (char) (is_no_break_space ? ' ' : code == 0xb5 ? 'u' : '?');
}

struct span record_json_unescape(struct span text, char *room)
{
    const char *at = text.text, *end = at + text.length;
    if (memchr(at, '\\', (size_t) (end - at)) == NULL)
        return (struct span){at, (size_t) (end - at)};
    size_t kept = 0;
    for (; at < end; at++) {
        char c = *at;
        if (c == '\\' && end - at > 5 && at[1] == 'u') {
            const char hex[] = {at[2], at[3], at[4], at[5], '\0'};
            c = ascii_for(strtol(hex, NULL, 16));
            at += 5;
        } else if (c == '\\' && end - at > 1) {
            c = *++at;
            c = (char) (c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? ' ' : c);
        }
        room[kept++] = c;
    }
    return (struct span){room, kept};
}

static struct span unescape(struct record_json *j)
{
    const struct span token = {j->text + j->token_begin, j->length - j->token_begin};
    return record_json_unescape(token, j->value);
}

static void set(struct record_json *j, const struct record_key *key, struct span value,
                unsigned element)
{
    const struct record_field *message = &j->record.fields[MEANS_MESSAGE];
    const struct json_level *level = &j->levels[j->depth];
    if (!level->in_message && (message->key == NULL || message->depth >= element))
        record_set(&j->record, key, value, element, level->of_platform);
}

static void take_key(struct record_json *j)
{
    const struct json_level *level = &j->levels[j->depth];
    memcpy(j->name, level->name, sizeof j->name);
    j->name_length = record_spell(j->name, level->name_length, unescape(j));
    j->key = record_key_spelled(j->name, j->name_length);
    j->wants_key = false;
}

static void take_value(struct record_json *j, bool is_string)
{
    struct json_level *level = &j->levels[j->depth];
    const struct json_level *outer = level - 1;
    const struct record_key *key = level->is_array ? level->key : j->key;
    if (level->is_array && outer->is_array && outer->key->meaning == MEANS_PAIRS)
        key = level->count == 0 ? KEY("tsns") : KEY("line");
    level->count++;
    if (key->meaning == MEANS_NOTHING)
        return;
    const struct span value = unescape(j);
    if (key->meaning == MEANS_NAME) {
        j->named = record_key(value);
    } else if (key->meaning == MEANS_VALUE) {
        set(j, j->named, value, outer->element);
    } else if (is_string || (key->meaning == MEANS_TIME && *value.text != 'n')) {
        set(j, key, value, level->element);
    } else if (key->meaning == MEANS_MESSAGE && level->is_array) {
        /* The journal writes a message with an unprintable byte as numbers. */
        j->text[j->length] = '\0';
        const char byte = (char) strtol(value.text, NULL, 10);
        if (level->count == 1)
            set(j, key, (struct span){"", 0}, level->element);
        if (j->record.fields[MEANS_MESSAGE].key == key && byte != '\0')
            record_append(&j->record, (struct span){&byte, 1});
    }
}

static bool open_level(struct record_json *j, char bracket)
{
    if (j->wants_key || j->depth == RECORD_JSON_DEPTH_MAX)
        return false;
    struct json_level *outer = &j->levels[j->depth++], *level = outer + 1;
    outer->count++;
    /* This much text without a message cannot be a log line, so drop it. */
    if (outer->is_array && j->length > LOG_LINE_MAX
        && j->record.fields[MEANS_MESSAGE].key == NULL) {
        j->length = 0;
        for (unsigned i = 0; i < j->depth; i++)
            j->levels[i].text_begin = 0;
    }
    *level = *outer;
    level->is_array = bracket == '[';
    level->key = outer->is_array ? j->levels[0].key : j->key;
    level->count = 0;
    level->text_begin = j->length;
    if (outer->is_array) {
        level->element = j->depth;
        level->name_length = 0;
        j->named = j->levels[0].key;
    } else if (!level->is_array && level->key == KEY("message")) {
        level->in_message = true;
    } else if (level->key->meaning == MEANS_LABELS || level->key->meaning == MEANS_MESSAGE) {
        level->of_platform = true;
    } else {
        memcpy(level->name, j->name, sizeof level->name);
        level->name_length = j->name_length;
    }
    j->wants_key = !level->is_array;
    keep(j, &bracket, 1);
    return true;
}

static struct span text_of(const struct record_json *j, unsigned depth)
{
    const size_t begin = j->levels[depth].text_begin;
    return (struct span){j->text + begin, j->length - begin};
}

static bool has(const struct record_json *j, enum meaning meaning, unsigned element)
{
    return j->record.fields[meaning].key != NULL && j->record.fields[meaning].depth == element;
}

static enum json_found close_level(struct record_json *j, char bracket)
{
    if (j->depth == 0) /* the end of an array whose beginning is lost */
        return FOUND_END;
    const unsigned depth = j->depth--;
    const struct json_level *level = &j->levels[depth];
    if (level->is_array != (bracket == ']'))
        return FOUND_NO_JSON;
    keep(j, &bracket, 1);
    j->wants_key = false;
    if (level->element != depth) {
        if (level->in_message)
            set(j, level->key, text_of(j, depth), level->element);
        return FOUND_END;
    }
    j->ended = depth;
    return has(j, MEANS_MESSAGE, depth) ? FOUND_RECORD
           : has(j, MEANS_TIME, depth)  ? FOUND_NO_MESSAGE
                                        : FOUND_END;
}

static void forget_ended(struct record_json *j)
{
    if (j->ended == 1 || has(j, MEANS_MESSAGE, j->ended))
        j->length = j->levels[j->ended].text_begin;
    record_clear(&j->record, j->ended);
    j->ended = 0;
}

static const char *read_token(struct record_json *j, const char *at)
{
    const size_t length = j->state == IN_WORD     ? strspn(at, WORD_CHARACTERS)
                          : j->state == IN_STRING ? strcspn(at, "\"\\")
                                                  : 1;
    keep(j, at, length);
    at += length;
    if (j->state == IN_ESCAPE) {
        j->state = IN_STRING;
    } else if (j->state == IN_STRING && *at == '\\') {
        keep(j, at++, 1);
        j->state = IN_ESCAPE;
    } else if (*at != '\0') {
        const bool is_string = j->state == IN_STRING;
        if (j->wants_key)
            take_key(j);
        else
            take_value(j, is_string);
        j->state = IN_SPACE;
        keep(j, at, is_string);
        at += is_string;
    }
    return at;
}

static enum json_found read_sign(struct record_json *j, const char **at)
{
    const char c = *(*at)++;
    if (c == '{' || c == '[')
        return open_level(j, c) ? FOUND_END : FOUND_NO_JSON;
    if (c == '}' || c == ']')
        return close_level(j, c);
    if (strchr(" \t\r", c) != NULL || (c == ',' && j->depth == 0))
        return FOUND_END;
    if (j->depth == 0)
        return FOUND_NO_JSON;
    if (c == ',' || c == ':' || c == '"') {
        keep(j, &c, 1);
        j->wants_key |= c == ',' && !j->levels[j->depth].is_array;
        j->state = c == '"' ? IN_STRING : IN_SPACE;
    } else if (strchr(WORD_CHARACTERS, c) != NULL && !j->wants_key) {
        j->state = IN_WORD;
        --*at;
    } else {
        return FOUND_NO_JSON;
    }
    j->token_begin = j->length;
    return FOUND_END;
}

enum json_found record_json_next(struct record_json *j, const char **at)
{
    for (enum json_found found = FOUND_END;;) {
        if (j->ended != 0)
            forget_ended(j);
        if (**at == '\0')
            return FOUND_END;
        if (j->state != IN_SPACE)
            *at = read_token(j, *at);
        else if ((found = read_sign(j, at)) != FOUND_END)
            return found;
    }
}

bool record_json_end_line(struct record_json *j)
{
    if (j->state == IN_WORD)
        (void) read_token(j, " ");
    return j->state == IN_SPACE;
}

bool record_json_is_own_line(const struct record_json *j)
{
    const struct export_record *r = &j->record;
    const struct record_field *message = &r->fields[MEANS_MESSAGE];
    if (message->key == NULL)
        return r->fields[MEANS_LEVEL].key != NULL;
    if (!message->key->of_platform)
        return true;
    return has(j, MEANS_LEVEL, message->depth) && *r->message != '{'
           && stamp_find(r->message, 48).month == 0;
}

struct wrapped record_json_line(struct record_json *j, bool is_own_line)
{
    if (is_own_line) {
        j->record.length = 0;
        record_append(&j->record, text_of(j, j->ended));
    }
    return record_line(&j->record, is_own_line);
}
