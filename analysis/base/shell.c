#include "analysis/base/shell.h"

#include <string.h>

#include "scenarios/language/text/characters.h"

static bool is_plain(const char *text)
{
    return text[strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                             "_-./:=,%+@")]
           == '\0';
}

/* zsh replaces `=name` by the path of a program, and fish replaces `%self`. */
static bool begins_plainly(const char *word)
{
    return *word != '\0' && *word != '=' && *word != '%';
}

/* In quotes, bash and zsh keep every backslash, but fish reads two of them as one. Outside quotes,
 * all three agree. A character that could control a terminal becomes a ? outside quotes, which
 * bash and zsh match with the name of the file. */
static void put_quoted(FILE *out, const char *text)
{
    for (const char *end = text + strlen(text); text < end; text++)
        if (is_control_character((const unsigned char *) text, (size_t) (end - text))) {
            fputs("'?'", out);
            text += (unsigned char) *text == 0xC2;
        } else if (*text == '\'' || *text == '\\') {
            fprintf(out, "'\\%c'", *text);
        } else {
            fputc(*text, out);
        }
}

static void put_word(FILE *out, const char *prefix, const char *word)
{
    bool plain = begins_plainly(word) && is_plain(word);
    fprintf(out, plain ? " %s" : " '%s", prefix);
    put_quoted(out, word);
    fputs(plain ? "" : "'", out);
}

void shell_put_word(FILE *out, const char *word)
{
    put_word(out, "", word);
}

void shell_put_path(FILE *out, const char *path)
{
    put_word(out, path[0] == '-' && path[1] != '\0' ? "./" : "", path);
}

void shell_put_setting(FILE *out, const char *key, const char *value)
{
    bool plain = begins_plainly(key) && is_plain(key) && is_plain(value);
    fputs(plain ? " " : " '", out);
    put_quoted(out, key);
    fputc('=', out);
    put_quoted(out, value);
    fputs(plain ? "" : "'", out);
}
