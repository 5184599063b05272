/* Reads YAML text into a tree that knows the place of every value. Aliases and merge keys
 * are resolved. It refuses tags, duplicate keys, several documents, deep nesting, and texts that
 * are large, or that their aliases make large. */
#ifndef CONCLAVE_LANGUAGE_YAML_H
#define CONCLAVE_LANGUAGE_YAML_H

#include <stdint.h>

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"
#include "scenarios/language/text/limits.h"

enum yaml_kind { YAML_SCALAR, YAML_LIST, YAML_MAP };

struct yaml_entry {
    const struct yaml *key; /* NULL in a list */
    const struct yaml *value;
};

struct yaml {
    enum yaml_kind kind;
    bool plain;                  /* true for a scalar without quotes */
    const struct source *source; /* `begin` and `end` are offsets into its text */
    size_t begin, end;
    unsigned line, column; /* from 1; columns count characters */
    const char *text;      /* text of a scalar, with a NUL after it */
    size_t length;
    const struct yaml_entry *entries;
    uint32_t count;
    uint32_t final_newlines; /* of a block scalar; `text` lacks them */
    bool uses_anchors; /* it has an anchor or an alias, so its source text cannot stand alone */
};

/* Reads source->text from `offset` on. The offset must be in the first line of the source. Returns
 * NULL and a diagnostic if the text is not valid YAML or uses something that we refuse. A text
 * without any value gives an empty scalar. */
const struct yaml *yaml_read(struct arena *arena, const struct source *source, size_t offset,
                             struct diagnostics *diagnostics);

/* The value of a key, or NULL if the mapping does not have the key. If key_node is not NULL,
 * *key_node receives the key. */
const struct yaml *yaml_find(const struct yaml *map, const char *key, const struct yaml **key_node);

/* A copy of the mapping without this key. Returns NULL if there is no memory. */
const struct yaml *yaml_without(struct arena *arena, const struct yaml *map, const char *key);

/* Whether the value is missing, as in `key:`. */
bool yaml_is_empty(const struct yaml *value);
/* Whether the value comes from `--set` or `--vary`, and not from a file. False for NULL. */
bool yaml_is_from_set(const struct yaml *value);

/* Writes the value on one line in flow style, with quotes where they are needed. It reads back as
 * the same value. */
void yaml_write(FILE *out, const struct yaml *value);
void yaml_write_text(FILE *out, const char *text); /* writes a scalar */

/* The line of the source that contains the byte at `offset`. */
const char *yaml_line(const struct source *source, size_t offset, size_t *length);

#endif
