#include "analysis/program/process/quote.h"

#include <ctype.h>

#include "analysis/base/colour_code.h"

#define BEGIN_MAX 600u
#define LAST_LINES 40u
#define CONTEXT 80u /* bytes before a difference */

static void write_lines(FILE *out, const char *prefix, const char *text, size_t length,
                        const char *ending)
{
    if (length == 0)
        return;
    length -= text[length - 1] == '\n';
    fputs(prefix, out);
    for (size_t i = 0; i < length; i++)
        if (text[i] == '\n')
            fprintf(out, "\n%s", prefix);
        else if (colour_code_length(text + i, length - i) > 0)
            i += colour_code_length(text + i, length - i) - 1;
        else
            fputc(iscntrl((unsigned char) text[i]) ? ' ' : text[i], out);
    fputs(ending, out);
}

void quote_lines(FILE *out, const char *prefix, const char *text, size_t length)
{
    write_lines(out, prefix, text, length, "\n");
}

void quote_begin(FILE *out, const char *prefix, const char *text, size_t length)
{
    size_t shown = length < BEGIN_MAX ? length : BEGIN_MAX;
    while (shown > 0 && shown < length && (text[shown] & 0xc0) == 0x80)
        shown--; /* keep characters whole */
    write_lines(out, prefix, text, shown, shown < length ? "…\n" : "\n");
}

static void quote_difference(FILE *out, struct json_span before, const struct bytes *answer)
{
    size_t same = 0;
    while (same < before.length && same < answer->length && before.at[same] == answer->at[same])
        same++;
    size_t skipped = same > CONTEXT ? same - CONTEXT : 0;
    while (skipped > 0 && (before.at[skipped] & 0xc0) == 0x80)
        skipped--;
    quote_begin(out, skipped > 0 ? "  before | …" : "  before | ", before.at + skipped,
                before.length - skipped);
    if (answer->length == 0)
        return;
    quote_begin(out, skipped > 0 ? "  answer | …" : "  answer | ", answer->at + skipped,
                answer->length - skipped);
    fprintf(out, "  The answers differ from byte %zu on.\n", same + 1);
}

void quote_output(FILE *out, const struct bytes *printed)
{
    size_t first = printed->length;
    for (unsigned lines = 0; first > 0; first--)
        if (printed->at[first - 1] == '\n' && lines++ == LAST_LINES)
            break;
    if (first < printed->length)
        quote_lines(out, "  output | ", printed->at + first, printed->length - first);
}

void quote_child(FILE *out, const struct child *c, struct json_span before)
{
    if (before.at != NULL)
        quote_difference(out, before, &c->answer);
    else
        quote_begin(out, "  answer | ", c->answer.at, c->answer.length);
    quote_output(out, &c->printed);
}
