/* Reads texts that consist of statements: Java properties such as zoo.cfg, files with variables,
 * unit files of systemd, and shell scripts with the files that they write. Nothing is executed. */
#include <ctype.h>
#include <string.h>

#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

#define USE_WITHIN 16384u /* bytes from the assignment of a variable to its use */

struct scanner {
    const struct text *text;
    const char *at;
    unsigned line;
    char *room; /* for the next word; all words together are not longer than twice the text */
};

static struct scanner scanner_of(const struct text *text)
{
    char *room = arena_take(text->input->arena, 2 * text->length + 2);
    return (struct scanner){text, text->text, text->line, room};
}

static char step(struct scanner *s)
{
    s->line += *s->at == '\n';
    return *s->at++;
}

/* Skips a backslash at the end of a line. */
static bool goes_on(struct scanner *s)
{
    const size_t slashes = s->at[0] != '\\' ? 0 : s->at[1] == '\\' ? 2 : 1;
    const char *end = slashes > 0 ? s->at + slashes + strspn(s->at + slashes, " \t\r") : "";
    if (*end != '\n')
        return false;
    s->at = end;
    (void) step(s);
    return true;
}

static void skip(struct scanner *s, const char *blanks)
{
    while (*s->at != '\0')
        if (strchr(blanks, *s->at) != NULL)
            (void) step(s);
        else if (s->at[0] == '\\' && s->at[1] == ' ' && !goes_on(s)) /* YAML has folded the line */
            s->at++;
        else if (!goes_on(s) && (*s->at == '\0' || strchr(blanks, *s->at) == NULL))
            return;
}

/* Takes a word without its quotes, up to one of `ends`. `$(…)` stays in one piece. */
static struct word take_word(struct scanner *s, const char *ends)
{
    const struct word word = {s->room, s->line, NULL};
    char quote = '\0';
    unsigned open = 0;
    while (*s->at != '\0'
           && (quote != '\0' || (open > 0 && *s->at != '\n') || strchr(ends, *s->at) == NULL)) {
        if (quote != '\'' && goes_on(s))
            continue;
        const char c = step(s);
        open += quote == '\0' && c == '(' && s->room > word.text;
        open -= quote == '\0' && c == ')' && open > 0;
        if (c == quote)
            quote = '\0';
        else if (quote == '\0' && (c == '"' || c == '\'') && strchr(s->at, c) != NULL)
            quote = c;
        else if (c == '\\' && quote != '\'' && *s->at != '\0' && *s->at != 'n')
            *s->room++ = step(s);
        else
            *s->room++ = c;
    }
    *s->room++ = '\0';
    return word;
}

/* The rest of the line, with the lines that a backslash adds. */
static struct word take_rest(struct scanner *s, bool keeps_lines)
{
    const struct word word = {s->room, s->line, NULL};
    while (*s->at != '\0' && *s->at != '\n') {
        if (!goes_on(s)) {
            *s->room++ = step(s);
            continue;
        }
        s->at += strspn(s->at, " \t");
        if (keeps_lines)
            *s->room++ = '\n';
        while (keeps_lines && *s->at == '#' && strchr(s->at, '\n') != NULL) {
            s->at = strchr(s->at, '\n'); /* systemd goes on behind a comment */
            *s->room++ = step(s);
            s->at += strspn(s->at, " \t");
        }
    }
    while (s->room > word.text && isspace((unsigned char) s->room[-1]))
        s->room--;
    *s->room++ = '\0';
    return word;
}

void split_words(const struct text *text, struct command_line *into)
{
    struct scanner s = scanner_of(text);
    for (skip(&s, " \t\r\n"); *s.at != '\0' && into->count < COMMAND_WORDS_MAX; skip(&s, " \t\r\n"))
        into->words[into->count++] = take_word(&s, " \t\r\n");
}

/* ---- Commands of a shell --------------------------------------------------------------------- */

struct statement {
    struct command_line line;
    const char *target, *mark; /* >target <<mark */
    bool appends;
};

static void take_statement(struct scanner *s, struct statement *into)
{
    static const char ends[] = " \t\r\n;&|";
    for (skip(s, " \t\r"); strchr("\n;&#", *s->at) == NULL && !starts_with(s->at, "||");
         skip(s, " \t\r")) {
        if (*s->at == '|') {
            s->at++;
            /* In `curl URL | sh -s - FLAGS`, the installer gets the flags. */
            if (into->line.count > 0 && is_one_of(into->line.words[0].text, "curl wget"))
                into->line.count = 0;
        } else if (starts_with(s->at, "<<") && s->at[2] != '<') {
            skip(s, "<- ");
            into->mark = take_word(s, " \t\r\n;&|>").text;
        } else if (*s->at == '>') {
            const bool appends = s->at[1] == '>';
            skip(s, "> ");
            const char *target = take_word(s, " \t\r\n;&|<").text;
            into->appends |= appends;
            if (*target != '\0' && !starts_with(target, "/dev/"))
                into->target = target;
        } else {
            const bool cat = starts_with(s->at, "cat");
            const struct word word = take_word(s, cat ? " \t\r\n;&|<>" : ends);
            if (into->line.count < COMMAND_WORDS_MAX)
                into->line.words[into->line.count++] = word;
        }
    }
    for (unsigned i = 0; i + 1 < into->line.count; i++)
        if (strcmp(into->line.words[i].text, "tee") == 0) {
            into->target = into->line.words[into->line.count - 1].text;
            into->appends = strcmp(into->line.words[i + 1].text, "-a") == 0;
            into->line.count
                = i > 0 && strcmp(into->line.words[i - 1].text, "sudo") == 0 ? i - 1 : i;
        }
}

static struct word take_here_document(struct scanner *s, const char *mark)
{
    const size_t length = strlen(mark);
    s->at += strcspn(s->at, "\n");
    const char *begin = s->at + (*s->at != '\0'), *end = NULL;
    const unsigned line = s->line + 1;
    while (*s->at != '\0' && end == NULL) {
        (void) step(s);
        const char *word = s->at + strspn(s->at, " \t");
        if (strncmp(word, mark, length) == 0 && !isalnum((unsigned char) word[length]))
            end = s->at;
        s->at += strcspn(s->at, "\n");
    }
    end = end != NULL ? end : s->at;
    return (struct word){text_copy(s->text->input->arena, begin, (size_t) (end - begin)), line,
                         NULL};
}

/* What `echo` or `printf` prints. */
static struct word printed(const struct text *text, const struct command_line *line)
{
    size_t length = 1;
    for (unsigned i = 1; i < line->count; i++)
        length += strlen(line->words[i].text) + 1;
    char *all = arena_take(text->input->arena, length), *at = all;
    bool escapes = false;
    for (unsigned i = 1; i < line->count; i++) {
        if (is_one_of(line->words[i].text, "-e -n -ne -en %s\\n"))
            continue;
        for (const char *c = line->words[i].text; *c != '\0'; c++) {
            const bool ends = c[0] == '\\' && c[1] == 'n';
            *at++ = (char) (ends ? '\n' : *c);
            c += ends;
            escapes |= ends;
        }
        *at++ = *line->words[0].text == 'p' ? '\n' : ' ';
    }
    return (struct word){all, line->words[0].line, escapes ? "" : NULL};
}

static void read_written(const struct text *text, const struct statement *st, struct word content)
{
    struct text own = inner_text(text, content);
    if (text->process->kind == PROCESS_FILE) {
        for (struct process *p = text->input->first; st->appends && p != NULL; p = p->next)
            if (p->script == text->process && strcmp(p->name, or_empty(st->target)) == 0)
                own.process = p;
        if (own.process == text->process)
            own = begin_process(&own, PROCESS_FILE, or_empty(st->target), content.line);
    }
    if (st->target != NULL)
        add_fact(&own, content.line, "@written", base_name(st->target));
    read_any(&own);
}

/* Removes `sudo` and its options. */
static void drop_sudo(struct command_line *line)
{
    unsigned first = line->count > 0 && strcmp(line->words[0].text, "sudo") == 0;
    while (first > 0 && first + 1 < line->count && *line->words[first].text == '-')
        first += is_one_of(line->words[first].text, "-u -g") ? 2 : 1;
    line->count -= first;
    memmove(line->words, line->words + first, line->count * sizeof *line->words);
}

/* `: ${NAME:=value}` */
static void read_default(const struct text *text, struct word word)
{
    if (path_matches("${*=*}", word.text))
        add_variable(
            text, text_copy(text->input->arena, word.text + 2, strcspn(word.text + 2, ":=")), word);
}

/* Returns whether the rest of the line depends on its result, as in `[ -n "$A" ] && B=1`. */
static bool read_statement(struct scanner *s)
{
    struct statement st = {.appends = false};
    take_statement(s, &st);
    drop_sudo(&st.line);
    const struct word *words = st.line.words;
    const char *first = st.line.count > 0 ? words[0].text : "";
    if (st.mark != NULL)
        read_written(s->text, &st, take_here_document(s, st.mark));
    else if (st.target != NULL && is_one_of(first, "echo printf"))
        read_written(s->text, &st, printed(s->text, &st.line));
    if (st.line.count == 3 && strcmp(first, "ENV") == 0 && is_capitals(words[1].text))
        add_variable(s->text, words[1].text, words[2]);
    else if (st.line.count == 2 && strcmp(first, ":") == 0)
        read_default(s->text, words[1]);
    else
        read_command(s->text, words, st.line.count);
    return is_one_of(first, "[ [[ test") || *s->at == '|';
}

/* ---- Properties and units -------------------------------------------------------------------- */

static void read_unit_line(const struct text *text, const char *name, struct word value)
{
    value.text += strspn(value.text, "-@+!");
    const struct text inner = inner_text(text, value);
    struct command_line line = {.count = 0};
    if (strcmp(name, "EnvironmentFile") == 0) {
        add_fact(text, value.line, "@include", value.text);
        return;
    }
    if (text->process->kind == PROCESS_FILE && strcmp(name, "ExecStart") == 0)
        text->process->kind = PROCESS_COMMAND;
    split_words(&inner, &line);
    read_command(&inner, line.words, line.count);
}

/* Java also takes a blank for the sign. Names such as `tickTime` and `server.1` are no commands. */
static bool has_blank_for_sign(const char *name, size_t length)
{
    const char *value = name + length + strspn(name + length, " \t");
    const char *end = value + strcspn(value, " \t\r\n");
    bool is_camel = false;
    for (size_t i = 1; i < length; i++)
        is_camel |= islower((unsigned char) name[i - 1]) && isupper((unsigned char) name[i]);
    const bool has_dot = memchr(name, '.', length) != NULL;
    if (value <= name + length || end <= value)
        return false;
    const bool is_one_word
        = strchr("-{(", *value) == NULL && strchr("\n", end[strspn(end, " \t\r")]) != NULL;
    if (!has_dot)
        return is_one_word && is_camel;
    return is_one_word && (is_digit(name[length - 1]) || is_digit(*value));
}

/* Whether a line can use a variable, and is no property of Java, which knows no variables. */
static bool has_shell_line(const char *text)
{
    for (const char *line = text; *line != '\0'; line = line_after(line)) {
        line += strspn(line, " \t");
        const size_t length = strcspn(line, "\n"), name = strcspn(line, "=: \t\n");
        const char *arrow = memchr(line, '<', length), *sign = line + name;
        sign += strspn(sign, " \t");
        const bool is_property = islower((unsigned char) *line) && (*sign == '=' || *sign == ':');
        const bool has_here_document = arrow != NULL && arrow[1] == '<';
        if (*line != '#' && !is_property && (has_here_document || memchr(line, '$', length)))
            return true;
    }
    return false;
}

/* Whether `name=` stands here, and the text goes on to use $name or ${name}. */
static bool assigns_used_variable(const struct scanner *s)
{
    size_t length = 0;
    while (is_in_identifier(s->at[length]))
        length++;
    if (length == 0 || s->at[length] != '=')
        return false;
    const char *at = s->at + strcspn(s->at, ";\n"), *end = at + strnlen(at, USE_WITHIN);
    while ((at = memchr(at, '$', (size_t) (end - at))) != NULL && input_spend(s->text, 1)) {
        const char *name = at + 1 + (at[1] == '{');
        if (strncmp(name, s->at, length) == 0 && !is_in_identifier(name[length]))
            return true;
        at++;
    }
    return false;
}

/* Reads `name=value` up to the end of the line, unless the line is rather one of a shell. Java
 * keeps quotes and comments as part of the value. */
static bool read_property(struct scanner *s)
{
    size_t length = 0;
    while (isalnum((unsigned char) s->at[length])
           || (length > 0 && s->at[length] != '\0' && strchr("_.-", s->at[length]) != NULL))
        length++;
    if (length > 0 && s->at[length] == '$' && s->at[length - 1] == '.') /* server.$i=… */
        length += strcspn(s->at + length, "= \t\n");
    const char *sign = s->at + length + strspn(s->at + length, " \t");
    if (length == 0)
        return false;
    if (*sign != '=' && *sign != ':') {
        if (!has_blank_for_sign(s->at, length))
            return false;
        sign--;
    }
    const char *name = text_copy(s->text->input->arena, s->at, length);
    const bool variable = is_capitals(name),
               unit = is_one_of(name, "ExecStart Environment EnvironmentFile");
    const size_t plain = strcspn(sign, "\n\"'#\\");
    const char *rest = text_copy(s->text->input->arena, sign, plain);
    const bool needs_shell = strchr("\n", sign[plain]) == NULL || strchr(rest, ' ') != NULL;
    const bool is_one_assignment = strchr(rest, ';') == NULL && sign == s->at + length;
    if (variable && needs_shell && is_one_assignment)
        return false;
    s->at = sign + 1 + strspn(sign + 1, " \t");
    const struct word value = take_rest(s, unit);
    if (unit)
        read_unit_line(s->text, name, value);
    else if (variable)
        add_variable(s->text, name, value);
    else
        (void) items_add(s->text, value.line, ITEM_SETTING, name, name, value.text);
    return true;
}

void read_lines(const struct text *text)
{
    struct text here = *text;
    struct scanner s = scanner_of(&here);
    struct nesting nesting = {.levels = {text->flow}};
    const bool script = starts_with(text->text, "#!");
    const bool may_be_script = has_shell_line(text->text);
    unsigned guarded = 0; /* the line whose rest depends on a test */
    while (input_good(text->input)) {
        skip(&s, " \t\r\n&|()");
        if (*s.at == '\0')
            return;
        const bool begins_line = s.at == text->text || s.at[-1] == '\n';
        const size_t keyword = *s.at != '#' ? flow_follow(&nesting, s.at, s.line) : 0;
        here.flow = flow_within(flow_now(&nesting),
                                (struct flow){.branch = guarded == s.line ? guarded : 0});
        const bool is_shell = script || (may_be_script && assigns_used_variable(&s));
        if (keyword > 0)
            s.at += keyword;
        else if (*s.at == '#' || starts_with(s.at, "//")
                 || (begins_line && strchr("!;", *s.at) != NULL))
            s.at += strcspn(s.at, "\n");
        else if (*s.at == ';')
            s.at++;
        else if ((is_shell || !read_property(&s)) && read_statement(&s))
            guarded = s.line;
    }
}
