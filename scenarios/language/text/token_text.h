/* The text of a token of libfyaml. If memory is out, the library itself gives an empty or a
 * damaged text instead of an error. */
#ifndef CONCLAVE_LANGUAGE_TOKEN_TEXT_H
#define CONCLAVE_LANGUAGE_TOKEN_TEXT_H

#include <errno.h>
#include <libfyaml.h>
#include <stddef.h>

#include "scenarios/language/text/arena_failure.h"

/* NULL: memory is out. */
static inline const char *token_text(struct fy_token *token, size_t *length)
{
    errno = 0;
    const char *text = fy_token_get_text(token, length);
    if (text == NULL || errno == ENOMEM || (*length == 0 && fy_token_get_text_length(token) > 0)) {
        arena_note_failure();
        return NULL;
    }
    return text;
}

#endif
