/* Reads the words of one command: its variables, its program and its flags. */
#include <string.h>

#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

/* Words before the real program, in shells and in Dockerfiles. */
static const char prefixes[]
    = "$ -- ! { exec sudo nohup env export local readonly declare time "
      "if then else elif do while until tini dumb-init RUN CMD ENTRYPOINT ENV ARG";
/* Their arguments configure nothing. */
static const char utilities[]
    = "echo printf cat tee sed awk grep cut tr mkdir rm chmod chown cd ls "
      "sleep test [ [[ set for case fi done esac } exit return curl wget tar systemctl";
/* The long options of `docker run` that have no value. */
static const char switches[] = "--rm --detach --interactive --tty --privileged --init --read-only "
                               "--publish-all --no-healthcheck --oom-kill-disable";

void add_image(const struct text *text, unsigned line, const char *image)
{
    image = expand(text, image, &(struct item){0});
    const char *name = base_name(image), *end = name + strcspn(name, ":@");
    add_fact(text, line, "@image", text_copy(text->input->arena, image, (size_t) (end - image)));
    if (*end == ':')
        add_fact(text, line, "@tag", end + 1);
}

static bool is_flag(const char *word)
{
    const size_t dashes = strspn(word, "-");
    return (dashes == 1 || dashes == 2) && is_letter(word[dashes]);
}

static void add_flag(const struct text *text, struct word place, const char *name,
                     const char *value)
{
    const struct text own = inner_text(text, (struct word){value, place.line, place.folded});
    struct arena *arena = text->input->arena;
    const char *equals = strchr(value, '=');
    if (strcmp(name, "hcl") == 0) {
        read_any(&own);
    } else if (equals != NULL && (is_one_of(name, "override set") || path_matches("*-arg", name))) {
        /* The value is a setting itself: --override a=1, --etcd-arg a=1. */
        value += strspn(value, "-");
        const char *inner = text_copy(arena, value, (size_t) (equals - value));
        (void) items_add(&own, place.line, ITEM_FLAG,
                         path_join(arena, strchr(name, '-') != NULL ? name : "", inner), inner,
                         equals + 1);
    } else {
        (void) items_add(&own, place.line, ITEM_FLAG, name, name, value);
    }
}

/* Redis takes a line of its file as a flag, in one argument or in several: `--sentinel monitor shop
 * main 6379 2`. Returns the number of these arguments; 0 if the words begin with no such line. */
static unsigned read_sentinel_line(const struct text *text, const struct word *words,
                                   unsigned count)
{
    const bool has_value = starts_with(words->text, "--sentinel ");
    if (!has_value && strcmp(words->text, "--sentinel") != 0)
        return 0;
    struct word line = {words->text + strlen("--"), .line = words->line};
    unsigned end = 1;
    for (; end < count && !is_flag(words[end].text) && input_spend(text, strlen(line.text)); end++)
        line.text = arena_format(text->input->arena, "%s %s", line.text, words[end].text);
    if (!has_value && end < 3)
        return 0;
    const struct text inner = inner_text(text, line);
    const uint32_t first = text->process->count;
    read_sentinel(&inner);
    for (uint32_t i = first; i < text->process->count; i++)
        text->process->items[i]->kind = ITEM_FLAG;
    return end;
}

static void read_flags(const struct text *text, const struct word *words, unsigned count)
{
    for (unsigned i = 0; i < count && input_good(text->input); i++) {
        const struct word word = words[i];
        if (!is_flag(word.text)) {
            add_fact(text, word.line, "@argument", word.text);
            continue;
        }
        const unsigned taken = read_sentinel_line(text, words + i, count - i);
        if (taken > 0) {
            i += taken - 1;
            continue;
        }
        const bool of_java = word.text[1] == 'D' && strchr(word.text, '=') != NULL;
        const char *name = word.text + strspn(word.text, "-") + of_java, *value = "true";
        const size_t length = strcspn(name, "= ");
        if (name[length] != '\0')
            value = name + length + 1;
        else if (i + 1 < count && !is_flag(words[i + 1].text))
            value = words[++i].text;
        add_flag(text, word, text_copy(text->input->arena, name, length), value);
    }
}

/* A variable that a branch or a loop changes has no known value. */
static void assign(const struct text *text, const char *name, struct word value)
{
    const struct flow flow = flow_at(text, value.line);
    const struct item *before = flow.branch != 0 && input_spend(text, text->process->count)
                                    ? process_item(text->process, name)
                                    : NULL;
    struct item *item = items_add(text, value.line, ITEM_VARIABLE, name, name, value.text);
    if (item == NULL || flow.branch == 0)
        return;
    item->fallback = true;
    if (before != NULL && (flow.repeats || before->flow.branch != flow.branch)
        && strcmp(before->value, item->value) != 0)
        item->value = ANY_NUMBER;
}

void add_variable(const struct text *text, const char *name, struct word value)
{
    assign(text, name, value);
    const struct text inner = inner_text(text, value);
    const char *begin = inner.text + strspn(inner.text, " \t\r\n\\"), *end = strchr(begin, '\n');
    if (is_flag(begin) || (end == NULL && *begin != '{' && strstr(begin, " -") != NULL)) {
        struct command_line line = {.count = 0};
        split_words(&inner, &line);
        read_flags(&inner, line.words, line.count);
    } else if (*begin == '{' || (end != NULL && end[1] != '\0' && !starts_with(begin, "-----"))) {
        read_any(&inner);
    }
}

static size_t assigned_name(const char *word)
{
    size_t length = 0;
    while (is_in_identifier(word[length]) || word[length] == '.')
        length++;
    return word[length + (word[length] == '+')] == '=' ? length : 0;
}

bool add_assignment(const struct text *text, struct word word)
{
    const size_t length = assigned_name(word.text);
    if (length == 0)
        return false;
    const char *name = text_copy(text->input->arena, word.text, length);
    word.text = word.text[length] == '+'
                    ? arena_format(text->input->arena, "${%s}%s", name, word.text + length + 2)
                    : word.text + length + 1;
    add_variable(text, name, word);
    return true;
}

/* The words behind `docker run`. */
static void read_docker(const struct text *text, const struct word *words, unsigned count)
{
    unsigned i = 0;
    for (; i < count && (is_flag(words[i].text) || *words[i].text == '\0'); i++) {
        struct word value = words[i];
        const size_t length = strcspn(value.text, "=");
        const char *name = text_copy(text->input->arena, value.text, length);
        if (is_one_of(name, switches) || name[strspn(name, "-ditP")] == '\0')
            continue;
        if (value.text[length] == '=')
            value.text += length + 1;
        else if (i + 1 < count && (name[1] == '-' || length == 2))
            value = words[++i];
        if (is_one_of(name, "-e --env"))
            (void) add_assignment(text, value);
        else if (is_one_of(name, "-v --volume"))
            add_fact(text, value.line, "@mount", value.text);
        else if (is_one_of(name, "-h --hostname --name"))
            add_fact(text, value.line, "@host", value.text);
        else if (strcmp(name, "--env-file") == 0)
            add_fact(text, value.line, "@include", value.text);
        else if (strcmp(name, "--entrypoint") == 0)
            add_fact(text, value.line, "@program", base_name(value.text));
    }
    if (i < count) {
        add_image(text, words[i].line, words[i].text);
        read_command(text, words + i + 1, count - i - 1);
    }
}

/* The words behind `sh`. */
static void read_shell(const struct text *text, const struct word *words, unsigned count)
{
    unsigned i = 0;
    while (i < count && (is_flag(words[i].text) || strcmp(words[i].text, "pipefail") == 0))
        i++;
    if (i < count && strpbrk(words[i].text, " \n") != NULL) {
        const struct text inner = inner_text(text, words[i]);
        read_lines(&inner);
    } else {
        read_command(text, words + i, count - i);
    }
}

/* A sentence can begin with the name of a program, too. */
static bool is_sentence(const struct text *text, const struct word *words, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        if (is_flag(words[i].text) || assigned_name(words[i].text) > 0)
            return false;
    return text->role == TEXT_PROSE;
}

void read_command(const struct text *text, const struct word *words, unsigned count)
{
    unsigned first = 0;
    while (first < count
           && (is_one_of(base_name(words[first].text), prefixes)
               || assigned_name(words[first].text) > 0
               || (first + 1 < count && path_matches("*entrypoint.sh", words[first].text))))
        first++;
    const bool named = first < count && !is_flag(words[first].text);
    const char *program = named ? base_name(words[first].text) : "";
    if (is_one_of(program, utilities) || !input_good(text->input))
        return;
    /* Each command of a script is a process, but those of a container or a unit belong together. */
    const bool starts = named && text->process->kind == PROCESS_FILE;
    if (starts && (count == 1 || is_sentence(text, words, count)))
        return;
    const struct text own
        = starts ? begin_process(text, PROCESS_COMMAND, "", words[first].line) : *text;
    for (unsigned i = 0; i < first; i++)
        (void) add_assignment(&own, words[i]);
    const struct word *rest = words + first + named;
    count -= first + named;
    if (is_one_of(program, "sh bash ash dash zsh")
        || (!named && count == 2 && is_one_of(rest->text, "-c -ec"))) {
        if (count == 0)
            add_fact(&own, words[first].line, "@program", program);
        read_shell(&own, rest, count);
    } else if (is_one_of(program, "docker podman nerdctl")) {
        if (count > 0 && is_one_of(rest->text, "run create"))
            read_docker(&own, rest + 1, count - 1);
    } else {
        if (named)
            add_fact(&own, words[first].line, "@program", program);
        read_flags(&own, rest, count);
    }
}
