/* A stream that writes text into memory. open_memstream() is not safe for this: if memory runs out,
 * glibc's version loses a piece of the text, and neither ferror() nor fclose() reports it. */
#ifndef CONCLAVE_LANGUAGE_TEXT_STREAM_H
#define CONCLAVE_LANGUAGE_TEXT_STREAM_H

#include <stddef.h>
#include <stdio.h>

/* Returns NULL if memory is out. fclose() sets *text, which the caller frees, and *size, its length
 * without the zero at the end. If the text is incomplete, fclose() fails and sets *text to NULL. */

FILE *text_stream(char **text, size_t *size);

/* A stream that calls `receive` with each complete line, including its newline. A line of more than
 * 16 KiB arrives in pieces; fclose() delivers an incomplete line. NULL: out of memory. */
FILE *text_stream_of_lines(void (*receive)(void *context, const char *line), void *context);

#endif
