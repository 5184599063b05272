/* Writes JSON, and escapes text for JSON, XML and HTML. */
#ifndef CONCLAVE_BASE_JSON_H
#define CONCLAVE_BASE_JSON_H

#include <stdint.h>
#include <stdio.h>

/* The state of a JSON writer, which adds commas and indents by two spaces. Inside arrays, keys are
 * NULL. */
struct json {
    FILE *out;
    unsigned depth;
    bool needs_comma;
};

void json_begin(struct json *j, const char *key, char bracket);     /* '{' or '[' */
void json_end(struct json *j, char bracket);                        /* '}' or ']' */
void json_text(struct json *j, const char *key, const char *value); /* NULL: null */
void json_number(struct json *j, const char *key, int64_t value);
void json_unsigned(struct json *j, const char *key, uint64_t value);
void json_real(struct json *j, const char *key, bool known, double value); /* not known: null */
void json_bool(struct json *j, const char *key, bool value);
/* Writes only the key. The caller then writes the value to j->out. */
void json_key(struct json *j, const char *key);
/* Writes a value that is already JSON. */
void json_raw(struct json *j, const char *key, const char *json);

struct diagnostics; /* scenarios/language/diagnostic.h */
/* Writes the list of a scenario's errors. */
void json_diagnostics(struct json *j, const char *key, const struct diagnostics *errors);
/* Adds each diagnostic to an open list. `severity` can be NULL. */
void json_add_diagnostics(struct json *j, const char *severity, const struct diagnostics *list);

/* Writes a JSON string with its quotes. Each byte that is not valid UTF-8 becomes U+FFFD. */
void json_quote(FILE *out, const char *text);

/* Writes text for XML and HTML, also for attributes. Escapes & < > " ' and drops control
 * characters. U+FFFE, U+FFFF and bytes that are no UTF-8 become U+FFFD: XML forbids them. */
void xml_escape(FILE *out, const char *text);
/* The same for `length` bytes. They must not end inside a character. */
void xml_escape_part(FILE *out, const char *text, size_t length);
/* The number of bytes of the first character; 0 if xml_escape() replaces it by U+FFFD. */
size_t xml_character_length(const char *text, size_t length);

#endif
