#include "analysis/base/markdown.h"

#include <ctype.h>
#include <string.h>

/* An underscore inside a word, as in pre_vote, is no emphasis. */
static bool is_markup(const char *text, const char *at)
{
    if (*at == '_')
        return at == text || !isalnum((unsigned char) at[-1]) || !isalnum((unsigned char) at[1]);
    return strchr("\\`*[]|~$", *at) != NULL;
}

void markdown_escape(FILE *out, const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '<')
            fputs("&lt;", out);
        else if (*at == '&')
            fputs("&amp;", out);
        else if (is_markup(text, at))
            fprintf(out, "\\%c", *at);
        else
            fputc(iscntrl((unsigned char) *at) ? ' ' : *at, out);
    }
}

void markdown_cell(FILE *out, const char *text)
{
    fputs("| ", out);
    markdown_escape(out, text);
    if (*text != '\0')
        fputc(' ', out);
}
