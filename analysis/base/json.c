#include "analysis/base/json.h"

#include <inttypes.h>
#include <string.h>

#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/characters.h"

void json_quote(FILE *out, const char *text)
{
    fputc('"', out);
    const unsigned char *c = (const unsigned char *) text, *end = c + strlen(text);
    while (c < end) {
        const size_t size = utf8_length(c, (size_t) (end - c));
        if (size == 0)
            fputs("\uFFFD", out);
        else if (*c == '"' || *c == '\\')
            fprintf(out, "\\%c", *c);
        else if (*c == '\n')
            fputs("\\n", out);
        else if (*c < 0x20)
            fprintf(out, "\\u%04x", *c);
        else
            (void) fwrite(c, 1, size, out);
        c += size == 0 ? 1 : size;
    }
    fputc('"', out);
}

void json_key(struct json *j, const char *key)
{
    if (j->needs_comma)
        fputc(',', j->out);
    if (j->depth > 0)
        fprintf(j->out, "\n%*s", (int) (2 * j->depth), "");
    if (key != NULL) {
        json_quote(j->out, key);
        fputs(": ", j->out);
    }
    j->needs_comma = true;
}

void json_begin(struct json *j, const char *key, char bracket)
{
    json_key(j, key);
    fputc(bracket, j->out);
    j->depth++;
    j->needs_comma = false;
}

void json_end(struct json *j, char bracket)
{
    j->depth--;
    if (j->needs_comma)
        fprintf(j->out, "\n%*s", (int) (2 * j->depth), "");
    fputc(bracket, j->out);
    j->needs_comma = true;
    if (j->depth == 0)
        fputc('\n', j->out);
}

void json_text(struct json *j, const char *key, const char *value)
{
    json_key(j, key);
    if (value == NULL)
        fputs("null", j->out);
    else
        json_quote(j->out, value);
}

void json_number(struct json *j, const char *key, int64_t value)
{
    json_key(j, key);
    fprintf(j->out, "%" PRId64, value);
}

void json_unsigned(struct json *j, const char *key, uint64_t value)
{
    json_key(j, key);
    fprintf(j->out, "%" PRIu64, value);
}

void json_real(struct json *j, const char *key, bool known, double value)
{
    json_key(j, key);
    if (known)
        fprintf(j->out, "%.12g", value);
    else
        fputs("null", j->out);
}

void json_bool(struct json *j, const char *key, bool value)
{
    json_key(j, key);
    fputs(value ? "true" : "false", j->out);
}

void json_raw(struct json *j, const char *key, const char *json)
{
    json_key(j, key);
    fputs(json, j->out);
}

void json_add_diagnostics(struct json *j, const char *severity, const struct diagnostics *list)
{
    for (unsigned i = 0; i < list->count; i++) {
        const struct diagnostic *d = &list->items[i];
        json_begin(j, NULL, '{');
        if (severity != NULL)
            json_text(j, "severity", severity);
        json_text(j, "file", d->file);
        json_unsigned(j, "line", d->line);
        json_unsigned(j, "column", d->column);
        json_text(j, "message", d->message);
        json_text(j, "suggestion", d->suggestion);
        json_text(j, "text", d->line_text);
        json_end(j, '}');
    }
}

void json_diagnostics(struct json *j, const char *key, const struct diagnostics *errors)
{
    json_begin(j, key, '[');
    json_add_diagnostics(j, NULL, errors);
    json_end(j, ']');
}

size_t xml_character_length(const char *text, size_t length)
{
    const size_t size = utf8_length((const unsigned char *) text, length);
    const bool forbidden
        = size == 3 && (memcmp(text, "\uFFFE", 3) == 0 || memcmp(text, "\uFFFF", 3) == 0);
    return forbidden ? 0 : size;
}

void xml_escape_part(FILE *out, const char *text, size_t length)
{
    static const char markup[] = "&<>\"'";
    static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
    for (const char *end = text + length; text < end;) {
        const size_t size = utf8_length((const unsigned char *) text, (size_t) (end - text));
        const char *special = memchr(markup, *text, sizeof markup - 1);
        if (special != NULL)
            fputs(entities[special - markup], out);
        else if (xml_character_length(text, (size_t) (end - text)) == 0)
            fputs("\uFFFD", out);
        else if ((unsigned char) *text >= 0x20 || *text == '\n' || *text == '\t')
            (void) fwrite(text, 1, size, out);
        text += size == 0 ? 1 : size;
    }
}

void xml_escape(FILE *out, const char *text)
{
    xml_escape_part(out, text, strlen(text));
}
