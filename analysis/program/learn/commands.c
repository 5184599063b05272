#include "analysis/program/learn/commands.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define BLANKS " \t\n"
#define DIGITS "0123456789"
#define DIGITS_MAX 9u

/* ---- Ranges ---------------------------------------------------------------------------------- */

struct range {
    size_t length; /* of its text; 0: there is none */
    long first, last;
    int width; /* with leading zeros; -1: letters */
};

static struct range range_at(const char *at)
{
    if (*at != '{')
        return (struct range){0};
    const bool has_letters = isalpha((unsigned char) at[1]) && strncmp(at + 2, "..", 2) == 0
                             && isalpha((unsigned char) at[4]) && at[5] == '}';
    if (has_letters)
        return (struct range){sizeof "{a..c}" - 1, at[1], at[4], -1};
    const size_t first = strspn(at + 1, DIGITS);
    if (first == 0 || first > DIGITS_MAX || strncmp(at + 1 + first, "..", 2) != 0)
        return (struct range){0};
    const char *second = at + first + 3;
    const size_t last = strspn(second, DIGITS);
    if (last == 0 || last > DIGITS_MAX || second[last] != '}')
        return (struct range){0};
    return (struct range){first + last + 4, strtol(at + 1, NULL, 10), strtol(second, NULL, 10),
                          at[1] == '0' ? (int) first : 0};
}

/* 0: the ranges differ in their lengths. */
static long count_commands(const char *text)
{
    long count = -1;
    for (const char *at = text; *at != '\0'; at++) {
        const struct range r = range_at(at);
        if (r.length > 0 && count > 0 && count != labs(r.last - r.first) + 1)
            return 0;
        count = r.length > 0 ? labs(r.last - r.first) + 1 : count;
    }
    return labs(count);
}

static const char *expand(struct arena *arena, const char *text, long index)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    while (*text != '\0') {
        const struct range r = range_at(text);
        const long value = r.first + (r.last < r.first ? -index : index);
        if (r.length == 0)
            fputc(*text++, out);
        else if (r.width < 0)
            fputc((int) value, out);
        else
            fprintf(out, "%0*ld", r.width, value);
        text += r.length;
    }
    return builder_close(&b);
}

/* ---- Words ----------------------------------------------------------------------------------- */

/* Copies the word at *from, without its quotes. Returns the character that needs a shell, the quote
 * that does not end, or 0. */
static char take_word(const char **from, char *to)
{
    const char *at = *from;
    char quote = '\0';
    for (; *at != '\0' && (quote != '\0' || strchr(BLANKS, *at) == NULL); at++) {
        const bool escapes = *at == '\\' && at[1] != '\0' && quote != '\''
                             && (quote == '\0' || strchr("$`\"\\\n", at[1]) != NULL);
        if (escapes && *++at == '\n')
            continue;
        if (escapes)
            *to++ = *at;
        else if (*at == quote)
            quote = '\0';
        else if (quote == '\0' && (*at == '\'' || *at == '"'))
            quote = *at;
        else if (quote != '\'' && strchr(quote == '"' ? "$`" : "$`|&;<>()", *at) != NULL)
            return *at;
        else
            *to++ = *at;
    }
    *from = at;
    return quote;
}

static const char *skip_blanks(const char *at)
{
    while (*(at += strspn(at, BLANKS)) == '\\' && at[1] == '\n')
        at += 2;
    return at;
}

static bool is_variable(const char *word)
{
    const char *at = word;
    while (isalnum((unsigned char) *at) || *at == '_')
        at++;
    return *at == '=' && at > word && !isdigit((unsigned char) *word);
}

static bool split(struct node_command *c, struct arena *arena, const char *text,
                  struct failure *failure)
{
    c->words = arena_array(arena, strlen(text) / 2 + 1, sizeof *c->words);
    for (const char *at = skip_blanks(text); *at != '\0' && *at != '#'; at = skip_blanks(at)) {
        const bool is_in_home = strncmp(at, "~/", 2) == 0 && getenv("HOME") != NULL;
        char *word = arena_take(arena, strlen(at) + 1);
        c->variable_count += c->variable_count == c->count && is_variable(at);
        const char wrong = take_word(&at, word);
        if (wrong == '"' || wrong == '\'')
            return failure_set_user(failure, "--node `%s`: the quote %c does not end", text, wrong);
        if (wrong != '\0')
            return failure_set_user(failure,
                                    "--node `%s`: no shell reads this command, so `%c` has no "
                                    "meaning. Remove it, or write --node \"sh -c 'COMMAND'\"",
                                    text, wrong);
        for (const char *letter = word; *letter != '\0'; letter++)
            if (iscntrl((unsigned char) *letter))
                return failure_set_user(failure, "--node `%s`: a word has a control character",
                                        text);
        c->words[c->count++]
            = is_in_home ? arena_format(arena, "%s%s", getenv("HOME"), word + 1) : word;
    }
    return c->count > c->variable_count
           || failure_set_user(failure, "--node `%s` names no program", text);
}

bool commands_read(struct commands *c, struct arena *arena, const char *const *texts,
                   unsigned count, struct failure *failure)
{
    *c = (struct commands){0};
    for (unsigned i = 0; i < count; i++) {
        const long more = count_commands(texts[i]);
        if (more == 0)
            return failure_set_user(failure,
                                    "--node `%s`: its ranges advance together, so they must have "
                                    "the same length",
                                    texts[i]);
        if (more > COMMANDS_MAX - c->count)
            return failure_set_user(failure, "--node `%s`: at most %u nodes are possible", texts[i],
                                    COMMANDS_MAX);
        for (long k = 0; k < more; k++)
            if (!split(&c->of[c->count++], arena, expand(arena, texts[i], k), failure))
                return false;
    }
    return c->count > 1
           || failure_set_user(failure,
                               "--node `%s` starts only one node. Repeat --node for each one, or "
                               "write a range, as in --node 'python3 server.py {1..3}'",
                               texts[0]);
}

static bool has_part(const struct node_command *c, unsigned index, const char *part, size_t length)
{
    const char *word = index < c->count ? c->words[index] : "";
    for (const char *at = word; *at != '\0'; at++)
        if ((at == word || !isalpha((unsigned char) at[-1])) && strncmp(at, part, length) == 0
            && !isalpha((unsigned char) at[length]))
            return true;
    return false;
}

/* A script that only some nodes have is full of words that name no node. */
static bool is_script_of_some(const struct commands *c, unsigned index)
{
    unsigned scripts = 0;
    for (const struct node_command *one = c->of; one < c->of + c->count; one++)
        scripts += index < one->count && strchr(one->words[index], ' ') != NULL;
    return scripts > 0 && scripts < c->count;
}

bool commands_differ_in(const struct commands *c, const char *word, size_t length)
{
    for (unsigned index = 0; index < c->of[0].count; index++) {
        unsigned with = 0;
        for (unsigned i = 0; i < c->count; i++)
            with += has_part(&c->of[i], index, word, length);
        if (with > 0 && with < c->count && !is_script_of_some(c, index))
            return true;
    }
    return false;
}
