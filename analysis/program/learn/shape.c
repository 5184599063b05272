#include "analysis/program/learn/shape.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

enum token_kind { TOKEN_WORD, TOKEN_SPACE, TOKEN_VALUE, TOKEN_SIGN };

struct token {
    enum token_kind kind;
    size_t length;
    const char *pattern; /* NULL: the text itself */
};

static unsigned char byte_at(struct span line, size_t at)
{
    return at < line.length ? (unsigned char) line.text[at] : 0;
}

static size_t count_while(struct span line, size_t at, int (*is)(int))
{
    size_t end = at;
    while (is(byte_at(line, end)))
        end++;
    return end - at;
}

/* Such as 12, 1.5s, 127.0.0.1:80 or 12:00:01,5. */
static struct token number_at(struct span line, size_t at)
{
    size_t end = at + count_while(line, at, isalnum);
    while (byte_at(line, end) != 0 && strchr(".:,/-+", byte_at(line, end)) != NULL
           && isdigit(byte_at(line, end + 1)))
        end += 1 + count_while(line, end + 1, isalnum);
    const bool is_plain = end - at == count_while(line, at, isdigit);
    return (struct token){TOKEN_VALUE, end - at, is_plain ? "\\d+" : "\\S+"};
}

static struct token word_at(struct span line, size_t at, const struct commands *commands)
{
    const size_t letters = count_while(line, at, isalpha), all = count_while(line, at, isalnum);
    const struct span word = {line.text + at, letters};
    if (all > letters + count_while(line, at + letters, isdigit)) /* such as a hexadecimal id */
        return (struct token){TOKEN_VALUE, all, "\\S+"};
    if (commands_differ_in(commands, word.text, letters) && role_words_read(word).end == 0)
        return (struct token){TOKEN_VALUE, letters, "\\w+"};
    return (struct token){TOKEN_WORD, letters, NULL};
}

/* YAML takes only valid UTF-8, so a pattern spells out only letters and the common planes. */
static struct token wide_at(struct span line, size_t at)
{
    const unsigned char first = byte_at(line, at), second = byte_at(line, at + 1);
    const size_t length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
    bool is_safe = (first >= 0xc3 && first < 0xe0) || (first >= 0xe3 && first < 0xed);
    is_safe |= first == 0xf0 && second == 0x9f;
    for (size_t i = 1; i < length; i++)
        is_safe &= (byte_at(line, at + i) & 0xc0) == 0x80;
    if (is_safe)
        return (struct token){TOKEN_WORD, length, NULL};
    size_t end = at + 1;
    while ((byte_at(line, end) & 0xc0) == 0x80)
        end++;
    return (struct token){TOKEN_WORD, end - at, "\\W+"};
}

static struct token token_at(struct span line, size_t at, const struct commands *commands)
{
    const unsigned char c = byte_at(line, at);
    const size_t spaces = count_while(line, at, isspace);
    if (spaces > 0)
        return (struct token){TOKEN_SPACE, spaces, spaces == 1 && c == ' ' ? NULL : "\\s+"};
    if (isdigit(c))
        return number_at(line, at);
    if (isalpha(c))
        return word_at(line, at, commands);
    return c >= 0x80 ? wide_at(line, at) : (struct token){TOKEN_SIGN, 1, isprint(c) ? NULL : "."};
}

/* The end of the last time of day before `limit`; or 0. What precedes it, such as the name of the
 * day, can change. */
static size_t end_of_time(struct span line, size_t limit)
{
    for (size_t at = limit; at-- > 0;) {
        const bool is_time = byte_at(line, at) == ':' && count_while(line, at + 1, isdigit) == 2
                             && byte_at(line, at + 3) == ':' && isdigit(byte_at(line, at + 4));
        if (is_time)
            return at + 4 + number_at(line, at + 4).length;
    }
    return 0;
}

static void write_token(FILE *out, const char *text, struct token t)
{
    if (t.pattern != NULL) {
        fputs(t.pattern, out);
        return;
    }
    if (t.kind == TOKEN_SIGN && strchr("\\^$.|?*+()[]{}", *text) != NULL)
        fputc('\\', out);
    fprintf(out, "%.*s", (int) t.length, text);
}

void shape_write(FILE *out, struct span line, const struct role_words *words,
                 const struct commands *commands)
{
    while (line.length > words->end && isspace(byte_at(line, line.length - 1)))
        line.length--;
    size_t at = end_of_time(line, words->begin);
    fputs(at > 0 ? ":\\d\\d\\S*" : "^", out);
    while (at < line.length) {
        struct token t = token_at(line, at, commands);
        if (words->term.length > 0 && line.text + at == words->term.text)
            t = (struct token){TOKEN_VALUE, words->term.length, "{term}"};
        write_token(out, line.text + at, t);
        at += t.length;
        if (at >= words->end && t.kind >= TOKEN_VALUE)
            return;
    }
    fputs("\\s*$", out);
}

/* ---- Plain texts ----------------------------------------------------------------------------- */

void shape_write_plain(FILE *out, struct span text)
{
    for (size_t at = 0; at < text.length;) {
        const unsigned char c = byte_at(text, at);
        const struct token t = c >= 0x80 ? wide_at(text, at) : (struct token){TOKEN_SIGN, 1, NULL};
        if (t.pattern == NULL && !iscntrl(c))
            write_token(out, text.text + at, t);
        else
            for (size_t i = 0; i < t.length; i++)
                fprintf(out, "\\x%02x", byte_at(text, at + i));
        at += t.length;
    }
}

#define LOOKAHEAD "(?=.*"

void shape_write_with_term(FILE *out, const char *text, struct span example,
                           const struct role_words *words)
{
    const struct span plain = {text, strlen(text)};
    const char *begin = example.text, *key = words->term_word, *digits = words->term.text;
    while (*begin != '\0' && strncasecmp(begin, text, plain.length) != 0)
        begin++;
    const char *end = begin + strnlen(begin, plain.length);
    /* The key is the whole name, so that `term` does not match `lastTerm`. */
    while (key > example.text && (isalnum((unsigned char) key[-1]) || key[-1] == '_'))
        key--;
    if (digits < end) {
        fputs(LOOKAHEAD, out); /* the text can have the digits, too */
        shape_write_plain(out, plain);
        fputs(").*?\\b", out);
    } else {
        shape_write_plain(out, plain);
        fputs(key < end ? "" : ".*?\\b", out);
        key = key < end ? end : key;
    }
    shape_write_plain(out, (struct span){key, (size_t) (digits - key)});
    fputs("{term}", out);
}

bool shape_is_of_text(const char *pattern, const char *plain)
{
    const bool looks_ahead = strncmp(pattern, LOOKAHEAD, strlen(LOOKAHEAD)) == 0;
    pattern += looks_ahead ? strlen(LOOKAHEAD) : 0;
    if (strncmp(pattern, plain, strlen(plain)) != 0)
        return false;
    const char *rest = pattern + strlen(plain), *term = strstr(rest, "{term}");
    if (looks_ahead && *rest != ')')
        return false;
    return *rest == '\0' || (term != NULL && strcmp(term, "{term}") == 0);
}

struct span shape_next_part(struct span line, size_t *at, const struct commands *commands)
{
    struct span part = {0};
    while (*at < line.length) {
        const struct token t = token_at(line, *at, commands);
        const char *text = line.text + *at;
        *at += t.length;
        /* A shell cannot take a tab from the terminal. */
        const bool is_plain = t.pattern == NULL || (t.kind == TOKEN_SPACE && *text == ' ');
        if (!is_plain && part.length > 0)
            break;
        if (is_plain && t.kind == TOKEN_WORD) {
            part.text = part.length > 0 ? part.text : text;
            part.length = (size_t) (text + t.length - part.text);
        }
    }
    return part;
}
