#include "analysis/operate/import/pasted.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

#define QUOTES_MAX 8u /* answers to answers */
#define PROMPT_MAX 200u

/* ---- Mails and chats ----------------------------------------------------------------------- */

/* The length of `> ` at the start of the line; or 0. */
static size_t mark_length(const char *line)
{
    const size_t indent = strspn(line, " ");
    return indent < 4 && line[indent] == '>' ? indent + 1 + (line[indent + 1] == ' ') : 0;
}

/* A few lines of a script can begin with `>`, too. */
static bool is_quoted(const char *text)
{
    size_t marked = 0, others = 0;
    for (const char *line = text; *line != '\0'; line = line_after(line)) {
        if (mark_length(line) > 0)
            marked++;
        else if (strchr("\n", line[strspn(line, " \t\r")]) == NULL)
            others++;
    }
    return marked > others;
}

static void remove_marks(char *text)
{
    char *to = text;
    for (const char *line = text; *line != '\0';) {
        const char *rest = line + mark_length(line);
        line = line_after(line);
        memmove(to, rest, (size_t) (line - rest));
        to += line - rest;
    }
    *to = '\0';
}

/* Python writes a warning and its line of source before the output of patronictl. The command can
 * stand above them without a prompt. */
static void remove_python_warning(char *text)
{
    char *warning = text;
    if (starts_with(text, "patronictl "))
        warning += line_after(text) - text;
    const char *source = line_after(warning), *file = strstr(warning, ".py:");
    const char *kind = file != NULL ? strstr(file, "Warning: ") : NULL;
    if (*warning != '/' || kind == NULL || kind >= source)
        return;
    for (const char *end = *source == ' ' ? line_after(source) : source; text < end; text++)
        *text = *text == '\n' ? '\n' : ' ';
}

size_t pasted_unwrap(char *text)
{
    for (unsigned i = 0; i < QUOTES_MAX && is_quoted(text); i++)
        remove_marks(text);
    remove_python_warning(text);
    return strlen(text);
}

/* ---- Code blocks --------------------------------------------------------------------------- */

/* In YAML, an indented fence is part of a value. */
static bool is_fence(const char *line, bool is_markdown)
{
    if (!is_markdown)
        return starts_with(line, "```");
    line += strspn(line, " \t");
    return starts_with(line, "```") || starts_with(line, "~~~");
}

/* A script can write Markdown with a here-document. */
static bool is_script(const char *text)
{
    const char *here_document = strstr(text, "<<"), *fence = strstr(text, "```");
    return starts_with(text, "#!")
           || (here_document != NULL && fence != NULL && here_document < fence);
}

static void end_section(struct arena *arena, struct sections *all, struct section section,
                        const char *text, const char *end)
{
    const char *begin = text + section.begin;
    section.length = (size_t) (end - begin);
    while (begin < end && isspace((unsigned char) *begin))
        begin++;
    if (begin == end)
        return;
    ARRAY_APPEND(arena, all->list, all->count, section);
    all->block_count += section.is_block;
}

struct sections pasted_remove_fences(struct arena *arena, char *text, bool is_markdown)
{
    const bool divides = is_markdown || !is_script(text);
    struct sections all = {0};
    struct section open = {.line = 1};
    unsigned number = 1;
    for (char *line = text; *line != '\0'; line += line_after(line) - line, number++) {
        if (!is_fence(line, is_markdown))
            continue;
        const size_t length = strcspn(line, "\n"), marks = strspn(line, " \t`");
        const bool closes_itself = memchr(line + marks, '`', length - marks) != NULL;
        memset(line, ' ', length);
        if (!divides || closes_itself)
            continue;
        end_section(arena, &all, open, text, line);
        open = (struct section){.begin = (size_t) (line_after(line) - text),
                                .line = number + 1,
                                .is_block = !open.is_block};
    }
    end_section(arena, &all, open, text, text + strlen(text));
    return all;
}

/* ---- Terminals ----------------------------------------------------------------------------- */

/* A prompt is a text of this form with so many blanks, one of the signs, and a blank. */
static const struct {
    const char *form;
    unsigned blanks;
    const char *signs;
} prompts[] = {
    {"", 0, "$"},         /* $ */
    {"*@*", 0, "$#"},     /* root@host:~# */
    {"(*) *@*", 1, "$#"}, /* (venv) ann@host:~$ */
    {"[*@*]", 1, "$#"},   /* [root@host ~]# */
    {"*@* * ", 2, "%"},   /* ann@host ~ % */
    {"*sh-#.#", 0, "$#"}, /* bash-5.1# */
    {"/ ", 1, "$#"},      /* BusyBox */
    {"~ ", 1, "$#"},
};

/* The length of the prompt that begins the line, with its sign; or 0. */
static size_t prompt_length(const char *line)
{
    char before[PROMPT_MAX] = "";
    unsigned blanks = 0;
    /* If a file lacks its last line end, a prompt follows its last value or bracket. */
    const size_t length = strcspn(line, "$#%=}\"\n");
    if (length >= sizeof before || line[length] == '\0'
        || strchr(" \r\n", line[length + 1]) == NULL)
        return 0;
    for (size_t i = 0; i < length; i++) {
        before[i] = line[i];
        blanks += isspace((unsigned char) line[i]) != 0;
    }
    for (size_t k = 0; k < sizeof prompts / sizeof *prompts; k++)
        if (blanks == prompts[k].blanks && strchr(prompts[k].signs, line[length]) != NULL
            && path_matches(prompts[k].form, before))
            return length + 1;
    return 0;
}

bool pasted_session(struct arena *arena, const char *text, struct session *session)
{
    const char *line = text;
    while (*line != '\0' && prompt_length(line) == 0)
        line = line_after(line);
    if (*line == '\0')
        return false;
    char *printed = arena_text(arena, text, strlen(text));
    char *typed = arena_text(arena, text, strlen(text));
    *session = (struct session){printed, typed, false};
    for (; *line != '\0'; line = line_after(line)) {
        const size_t prompt = prompt_length(line), length = strcspn(line, "\n");
        if (prompt == 0)
            continue;
        memset(typed + (line - text), ' ', prompt);
        memset(printed + (line - text), ' ', length);
        for (size_t i = prompt; i < length; i++)
            session->has_here_document |= starts_with(line + i, "<<");
    }
    return true;
}

/* ---- Bundles --------------------------------------------------------------------------------- */

#define SIGN_LENGTH 4u /* of "==> " and of " <==" */

const char *bundle_heading(const char *line, size_t *length)
{
    while (*line == ' ' || *line == '\t')
        line++;
    if (*line != '=' || strncmp(line, "==> ", SIGN_LENGTH) != 0)
        return NULL;
    const char *path = line + SIGN_LENGTH;
    size_t rest = strcspn(path, "\n");
    while (rest > 0 && isspace((unsigned char) path[rest - 1]))
        rest--;
    if (rest <= SIGN_LENGTH || memcmp(path + rest - SIGN_LENGTH, " <==", SIGN_LENGTH) != 0)
        return NULL;
    *length = rest - SIGN_LENGTH;
    return path;
}
