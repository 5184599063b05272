#include "analysis/operate/logs/read/wrapper.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/operate/logs/read/level.h"
#include "analysis/operate/logs/read/record.h"
#include "scenarios/language/text/ascii.h"

#define WRAPPERS_MAX 4
#define DIGITS "0123456789"

static size_t remove_colours(char *line, size_t length)
{
    if (memchr(line, '\033', length) == NULL)
        return length;
    size_t kept = 0;
    for (size_t i = 0; i < length; i++)
        if (line[i] == '\033' && line[i + 1] == '[')
            i += 2 + strspn(line + i + 2, "0123456789;");
        else
            line[kept++] = line[i];
    line[kept] = '\0';
    return kept;
}

/* Rewrites Valkey's logfmt and JSON to the form that the patterns expect: "7:M TIME * TEXT". */
static size_t rewrite_valkey(char *line, size_t length)
{
    char pid[12], role[12], time[40], level[12], head[80];
    const bool is_json = line[length - 1] == '}';
    char *at = strstr(line, is_json ? "{\"" : "pid=");
    int size = 0, parts = 0;
    if (at != NULL && !is_json)
        parts = sscanf(at, "pid=%11[0-9] role=%11s timestamp=\"%39[^\"]\" level=%11s message=\"%n",
                       pid, role, time, level, &size);
    else if (at != NULL && starts_with(at, "{\"pid\":"))
        parts = sscanf(at,
                       "{\"pid\":%11[0-9],\"role\":\"%11[^\"]\",\"timestamp\":\"%39[^\"]\","
                       "\"level\":\"%11[^\"]\",\"message\":\"%n",
                       pid, role, time, level, &size);
    char *end = parts == 4 && size > 0 ? strrchr(at + size, '"') : NULL;
    if (end == NULL)
        return length;
    const char *letter = strcmp(role, "primary") == 0    ? "M"
                         : strcmp(role, "replica") == 0  ? "S"
                         : strcmp(role, "sentinel") == 0 ? "X"
                                                         : "C";
    const size_t kept = (size_t) snprintf(head, sizeof head, "%s:%s %s %c ", pid, letter, time,
                                          *level == 'w' ? '#' : '*');
    *end = '\0';
    memcpy(at, head, kept);
    memmove(at + kept, at + size, strlen(at + size) + 1);
    return (size_t) (end - line) - ((size_t) size - kept);
}

struct span wrapper_clean(char *line, size_t length)
{
    length = remove_colours(line, length);
    while (length > 0 && isspace((unsigned char) line[length - 1]))
        line[--length] = '\0';
    if (length > 0 && (line[length - 1] == '"' || line[length - 1] == '}'))
        length = rewrite_valkey(line, length);
    return (struct span){line, length};
}

static size_t word_length(const char *text)
{
    const char *at = text;
    while (isalnum((unsigned char) *at) || (*at != '\0' && strchr("_-./", *at) != NULL))
        at++;
    return (size_t) (at - text);
}

/* Redis begins a line with its process and its role: "7:M ". */
static bool begins_with_role(const char *at)
{
    const char *role = at + strspn(at, DIGITS);
    return role > at && *role == ':' && isupper((unsigned char) role[1]) && role[2] == ' ';
}

size_t wrapper_number_length(const char *text, const char *separators)
{
    const char *begin = text, *end;
    while (*begin == ' ')
        begin++;
    for (end = begin; is_digit(*end);)
        end++;
    if (end == begin || end - begin > 9 || *end == '\0' || strchr(separators, *end) == NULL)
        return 0;
    const bool is_time = end - begin == (*end == '-' ? 4 : 2) && strspn(end + 1, DIGITS) == 2
                         && end[3] == *end && is_digit(end[4]);
    return is_time || begins_with_role(begin) ? 0 : (size_t) (end + 1 - text);
}

/* Each of the following functions returns the text behind its prefix, or NULL. */

/* Of grep: "m1.log:", "m1.log:12:", and "m1.log-13-". The first word has so many characters. */
static const char *skip_file(const char *at, size_t length, struct wrapped *w)
{
    const char *end = at + length, *ending = at;
    do
        ending = ending < end ? memchr(ending + 1, '.', (size_t) (end - ending - 1)) : NULL;
    while (ending != NULL && !starts_with(ending, ".log"));
    if (ending == NULL)
        return NULL;
    const size_t number = ending[4] == '-' ? wrapper_number_length(ending + 5, "-") : 0;
    if (number == 0 && *end != ':')
        return NULL;
    w->label = (struct span){at, (size_t) (ending - at)};
    return number > 0 ? ending + 5 + number : end + 1 + wrapper_number_length(end + 1, ":");
}

/* "[pod/etcd-0/etcd] ", "etcd-1  | ", "etcd.1.k3j2h1@host | ", "m1.log:" */
static const char *skip_label(const char *at, struct wrapped *w)
{
    if (starts_with(at, "[pod/") && at[5 + word_length(at + 5)] == ']') {
        w->label = (struct span){at + 5, strcspn(at + 5, "/]")};
        return at + 6 + word_length(at + 5);
    }
    size_t length = word_length(at);
    if (at[length] == '@')
        length += 1 + word_length(at + length + 1);
    const char *end = at + length + strspn(at + length, " ");
    struct stamp stamp;
    if (length <= 1 || *end != '|' || stamp_read(at, &stamp) != NULL)
        return skip_file(at, length, w);
    w->label = (struct span){at, length};
    return end + 1;
}

static bool is_level(const char *word, size_t length)
{
    static const char *const levels[]
        = {"INFO", "WARN", "WARNING", "ERROR", "DEBUG", "info", "warn", "error", "I", "W", "E"};
    for (size_t i = 0; i < sizeof levels / sizeof *levels; i++)
        if (strlen(levels[i]) == length && memcmp(levels[i], word, length) == 0)
            return true;
    return false;
}

/* "host program[12]: ", or "program[12]: " */
static const char *skip_host(const char *at, struct wrapped *w)
{
    const size_t length = word_length(at);
    if (length > 0 && at[length] == '[' && !is_level(at, length)) {
        const char *end = at + length + 1 + strspn(at + length + 1, DIGITS);
        return starts_with(end, "]: ") ? end + 2 : NULL;
    }
    if (length == 0 || at[length] != ' ' || is_level(at, length))
        return NULL;
    const char *program = at + length + 1, *end = program + strcspn(program, " ");
    if (word_length(program) == 0 || end[-1] != ':' || is_level(program, word_length(program)))
        return NULL;
    if (span_ends_with(program, end, "Exception:") || span_ends_with(program, end, "Error:"))
        return NULL; /* the first line of a stack trace */
    w->label = (struct span){at, length};
    return end;
}

/* "Dez 02 10:00:00 host program: " */
static const char *skip_local_time(const char *at, struct wrapped *w)
{
    struct stamp stamp;
    const char *end = stamp_read_local(at, &stamp);
    const char *rest = end != NULL && *end == ' ' ? skip_host(end + 1, w) : NULL;
    if (rest != NULL && stamp.month != 0)
        w->stamp = stamp;
    return rest;
}

/* "[  123.456789] host program: ", and "[  123.456789 <  0.000123 >] host program: " */
static const char *skip_uptime(const char *at, struct wrapped *w)
{
    const char *end = at + 1 + strspn(at + 1, "0123456789. <>*");
    return starts_with(end, "] ") ? skip_host(end + 2, w) : NULL;
}

/* {pod="a", job="b"} */
static const char *skip_labels(const char *at, struct wrapped *w)
{
    const char *end = at + 1 + word_length(at + 1);
    if (starts_with(at, "{} "))
        return at + 2;
    if (!starts_with(end, "=\"") || (end = strstr(end, "\"}")) == NULL)
        return NULL;
    struct span labels = {at, (size_t) (end + 1 - at)}, value;
    const struct record_key *best = NULL;
    for (const struct record_key *key; record_next_label(&labels, &key, &value);)
        if (key->meaning >= MEANS_MEMBER && key->meaning <= MEANS_HOST
            && (best == NULL || key < best)) {
            best = key;
            w->label = value;
        }
    return end + 2;
}

/* Whether a program's line begins here. */
static bool begins_message(const char *at)
{
    return starts_with(at, "{\"") || stamp_begins(at) || begins_with_role(at);
}

/* A host, or the name of a stream. Without them, the message must have a time of its own. Any word
 * can be a stream, so it counts only before such a message, or if the wrapper always has one. */
static const char *skip_writer(const char *at, struct wrapped *w, bool has_stream)
{
    if (begins_message(at))
        return stamp_find(at, 16).month != 0 ? at : NULL;
    const char *rest = skip_host(at, w);
    const size_t length = word_length(at);
    const char *message = at + length + strspn(at + length, " \t");
    if (rest == NULL && length > 0 && (at[length] == ' ' || at[length] == '\0')
        && !is_level(at, length)
        && (has_stream || (stamp_find(message, 16).month != 0 && begins_message(message)))) {
        w->label = (struct span){at, length};
        return message;
    }
    return rest == NULL && stamp_find(at, 16).month != 0 ? at : rest;
}

/* `aws logs tail` writes 2026-03-02T10:00:00.100000+00:00. Go and Java would write Z. */
static bool is_time_of_aws(const char *begin, const char *end)
{
    return end - begin == 32 && begin[10] == 'T' && span_ends_with(begin, end, "+00:00");
}

/* A time, and then the writer, or a message with a time of its own. */
static const char *skip_time(const char *at, struct wrapped *w)
{
    bool rfc5424 = false;
    if (*at == '<' && at[1 + word_length(at + 1)] == '>') {
        at += 2 + word_length(at + 1);
        rfc5424 = starts_with(at, "1 ");
        at += rfc5424 ? 2 : 0;
    }
    struct stamp stamp;
    const char *end = stamp_read(at, &stamp), *rest = NULL;
    if (end == NULL)
        return skip_local_time(at, w);
    if (*end != ' ' && *end != '\t')
        return NULL;
    if (*end++ == '\t') {
        rest = stamp_find(end, 16).month != 0 ? end : NULL;
    } else if (rfc5424) {
        w->label = (struct span){end, word_length(end)};
        rest = end;
        for (int field = 0; field < 5 && strchr(rest, ' ') != NULL; field++)
            rest = strchr(rest, ' ') + 1;
    } else if (starts_with(end, "stdout F") || starts_with(end, "stderr F")) {
        rest = end + 8;
    } else if (*end == '{' && end[1] != '"') {
        rest = skip_labels(end, w);
    } else if (stamp.has_zone) {
        rest = skip_writer(end, w, is_time_of_aws(at, end - 1));
    } else if (is_letter(at[1])) {
        rest = skip_host(end, w);
    }
    if (rest != NULL)
        w->stamp = stamp;
    return rest;
}

void wrapper_strip(struct wrapped *line)
{
    const char *at = line->message.text, *end = at + line->message.length;
    for (int i = 0; at != NULL && i <= WRAPPERS_MAX; i++) {
        at += strspn(at, " \t>");
        line->message = (struct span){at, (size_t) (end - at)};
        const char *rest = skip_label(at, line);
        at = rest != NULL ? rest : *at == '[' ? skip_uptime(at, line) : skip_time(at, line);
    }
}

bool wrapper_strip_words(struct wrapped *line, unsigned count)
{
    const char *at = line->message.text;
    struct span pod = {0};
    for (unsigned i = 0; i < count; i++) {
        const size_t length = strspn(at, "abcdefghijklmnopqrstuvwxyz0123456789-.");
        if (strspn(at, "0123456789-.") >= length || (at[length] != ' ' && at[length] != '\0'))
            return false;
        if (i + 2 == count)
            pod = (struct span){at, length};
        at += length + (at[length] == ' ');
    }
    line->label = pod;
    line->message = (struct span){at, line->message.length - (size_t) (at - line->message.text)};
    return true;
}

struct stamp wrapper_own_stamp(const struct wrapped *line)
{
    return stamp_find(line->message.text, line->stamp.month != 0 ? 24 : 100);
}
