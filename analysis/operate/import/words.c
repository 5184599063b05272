/* Reads lines that consist of words: keepalived.conf, whose words can open a block, and
 * sentinel.conf. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

#define WORDS_MAX 32u

struct word_line {
    char *words[WORDS_MAX + 1];
    unsigned count;
    unsigned number;
};

struct syntax {
    const char *comments; /* the letters that begin a comment */
    bool has_escapes;     /* within quotes */
};
static const struct syntax of_keepalived = {"#!", false}, of_redis = {"", true};

/* The letter at *at within these quotes, as Redis reads it. *at moves behind it. An escape for a
 * control character stays as it is, because values can get into messages. */
static char take_letter(char **at, int quote)
{
    const char *c = (*at)++;
    if (*c != '\\' || c[1] == '\0')
        return *c;
    if (quote == '"' && c[1] == 'x' && isxdigit((unsigned char) c[2])
        && isxdigit((unsigned char) c[3])) {
        const long code = strtol((const char[]){c[2], c[3], '\0'}, NULL, 16);
        if (code < ' ' || code == 0x7f)
            return *c;
        *at += 3;
        return (char) code;
    }
    const bool is_escape = quote == '"' ? strchr("nrtba", c[1]) == NULL : c[1] == '\'';
    *at += is_escape;
    return c[is_escape];
}

/* Splits the next line into words, without their quotes. Returns false at the end. */
static bool take_words(const struct text *text, const char **next, unsigned *number,
                       const struct syntax *syntax, struct word_line *line)
{
    const char *end = text->text + text->length, *at = *next;
    if (at == end)
        return false;
    const char *stop = memchr(at, '\n', (size_t) (end - at));
    stop = stop != NULL ? stop : end;
    char *copy = arena_text(text->input->arena, at, (size_t) (stop - at));
    *line = (struct word_line){.number = (*number)++};
    *next = stop + (stop < end);
    for (char *c = copy; line->count < WORDS_MAX;) {
        c += strspn(c, " \t\r");
        if (*c == '\0' || strchr(syntax->comments, *c) != NULL)
            break;
        const int quote = *c == '"' || *c == '\'' ? *c : '\0';
        c += quote != '\0';
        char *to = line->words[line->count++] = c;
        const bool escapes = quote != '\0' && syntax->has_escapes;
        while (*c != '\0' && (quote != '\0' ? *c != quote : strchr(" \t\r", *c) == NULL))
            *to++ = (char) (escapes ? take_letter(&c, quote) : *c++);
        c += *c != '\0';
        *to = '\0';
    }
    return true;
}

/* The words from `first` on, with one blank between them. */
static char *joined(struct arena *arena, const struct word_line *line, unsigned first, char between)
{
    size_t length = 1;
    for (unsigned i = first; i < line->count; i++)
        length += strlen(line->words[i]) + 1;
    char *text = arena_take(arena, length), *at = text;
    for (unsigned i = first; i < line->count; i++)
        at += snprintf(at, length - (size_t) (at - text), "%s%.1s", line->words[i],
                       i + 1 < line->count ? &between : "");
    return text;
}

/* ---- keepalived.conf ------------------------------------------------------------------------- */

#define BLOCKS_MAX 16u
#define HOSTS_MAX 16u

struct blocks {
    struct text text;
    const char *host; /* whose lines with `@host` count */
    const char *paths[BLOCKS_MAX];
    unsigned depth;
    const char *last; /* what the line before names: the brace can stand on a line of its own */
};

/* A copy in which each brace is a word, except those of ${NAME}. */
static const char *with_spaced_braces(const struct text *text)
{
    char *copy = arena_take(text->input->arena, 3 * text->length + 1), *to = copy;
    bool variable = false;
    for (const char *at = text->text; *at != '\0'; at++) {
        const bool brace = !variable && (*at == '{' || *at == '}');
        variable = *at == '$' ? at[1] == '{' : variable && *at != '}' && *at != '\n';
        if (brace)
            *to++ = ' ';
        *to++ = *at;
        if (brace)
            *to++ = ' ';
    }
    return copy;
}

static void open_block(struct blocks *b, unsigned line)
{
    if (b->depth + 1 == BLOCKS_MAX) {
        (void) refuse(&b->text, line, NULL, "blocks are nested more than %u deep", BLOCKS_MAX - 1);
        return;
    }
    if (b->depth == 0 && starts_with(b->last, "vrrp_instance."))
        b->text.part = b->last + 14;
    b->paths[b->depth + 1] = path_join(b->text.input->arena, b->paths[b->depth], b->last);
    b->depth++;
}

/* Of the lines `key ID SECRET`, a member signs with the one that `active_key` names. The secret of
 * `file:PATH` is unknown. */
static void add_signing_key(struct blocks *b)
{
    struct arena *arena = b->text.input->arena;
    const struct process *p = b->text.process;
    const char *block = b->paths[b->depth], *keys = path_join(arena, block, "key.");
    const struct item *active = process_item(p, path_join(arena, block, "active_key"));
    if (active == NULL || !input_spend(&b->text, p->count))
        return;
    for (uint32_t i = 0, count = p->count; i < count; i++) {
        const struct item *key = p->items[i];
        if (!starts_with(key->path, keys))
            continue;
        if (strcmp(key->path + strlen(keys), active->value) != 0)
            (void) items_add(&b->text, key->line, ITEM_SETTING,
                             path_join(arena, block, "other_keys"), NULL, "true");
        else if (!starts_with(key->value, "file:"))
            (void) items_add(&b->text, key->line, ITEM_SETTING,
                             path_join(arena, block, "signing_key"), "key", key->value);
    }
}

static void close_block(struct blocks *b, unsigned line)
{
    if (path_matches("*.auth_hmac", b->paths[b->depth]))
        add_signing_key(b);
    if (b->depth == 0)
        (void) refuse(&b->text, line, "remove it, or add the line that opens the block",
                      "this brace closes nothing");
    else if (--b->depth == 0)
        b->text.part = NULL;
}

static bool has_item_like(const struct process *p, const char *pattern)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (path_matches(pattern, p->items[i]->path))
            return true;
    return false;
}

/* An instance gets the lines of the first script that it tracks, below `tracked`. keepalived
 * ignores a script that it does not know yet; an included file can define one. */
static void track_script(struct blocks *b, const struct word_line *line)
{
    struct arena *arena = b->text.input->arena;
    const struct process *p = b->text.process;
    const char *script = arena_format(arena, "vrrp_script.%s.%%", line->words[0]);
    const struct item *before = process_item(p, "tracked");
    const char *block = arena_format(arena, "vrrp_script %s ", line->words[0]);
    if (input_spend(&b->text, b->text.length) && !has_item_like(p, script)
        && strstr(b->text.text, block) != NULL) {
        (void) items_add(&b->text, line->number, ITEM_SETTING, "tracked_too_early", NULL, "true");
        return;
    }
    if (!input_spend(&b->text, p->count) || (before != NULL && before->part == b->text.part)) {
        (void) items_add(&b->text, line->number, ITEM_SETTING, "tracked_too", NULL, "true");
        return;
    }
    (void) items_add(&b->text, line->number, ITEM_SETTING, "tracked", NULL, "true");
    for (uint32_t i = 0, count = p->count; i < count; i++)
        if (path_matches(script, p->items[i]->path))
            (void) items_add(&b->text, p->items[i]->line, ITEM_SETTING,
                             path_join(arena, "tracked", p->items[i]->name), NULL,
                             p->items[i]->value);
    if (line->count > 3 && is_one_of(line->words[3], "reverse noreverse"))
        (void) items_add(&b->text, line->number, ITEM_SETTING, "tracked.reverse", NULL,
                         *line->words[3] == 'r' ? "true" : "false");
    if (line->count > 2 && strcmp(line->words[1], "weight") == 0)
        (void) items_add(&b->text, line->number, ITEM_SETTING, "tracked.weight", NULL,
                         line->words[2]);
}

/* A word alone is a switch such as `nopreempt`, or an address in a list. */
static void add_words(struct blocks *b, const struct word_line *line)
{
    struct arena *arena = b->text.input->arena;
    const char *section = b->paths[b->depth], *word = line->words[0];
    if (*word == '$' && add_assignment(&b->text, (struct word){word + 1, line->number, NULL}))
        return;
    if (path_matches("vrrp_script.*", section) && line->count > 2
        && strcmp(line->words[2], "reverse") == 0)
        (void) items_add(&b->text, line->number, ITEM_SETTING, path_join(arena, section, "reverse"),
                         NULL, "true");
    if (path_matches("vrrp_instance.*.track_script", section))
        track_script(b, line);
    else if (path_matches("*.auth_hmac", section) && strcmp(word, "key") == 0 && line->count > 2)
        (void) items_add(&b->text, line->number, ITEM_SETTING,
                         path_join(arena, section, path_join(arena, word, line->words[1])), word,
                         line->words[2]);
    else if (!is_letter(*word) || path_matches("*.unicast_peer", section)
             || path_matches("*.virtual_ipaddress", section))
        (void) items_add(&b->text, line->number, ITEM_SETTING, section, NULL, word);
    else
        (void) items_add(
            &b->text, line->number, ITEM_SETTING, path_join(arena, section, word), word,
            line->count > 1 ? text_copy(arena, line->words[1], strcspn(line->words[1], "#!"))
                            : "true");
    for (unsigned i = 1; path_matches("*.virtual_ipaddress", section) && i + 1 < line->count; i++)
        if (strcmp(line->words[i], "dev") == 0)
            (void) items_add(&b->text, line->number, ITEM_SETTING, path_join(arena, section, "dev"),
                             NULL, line->words[i + 1]);
}

static void read_block_line(struct blocks *b, const struct word_line *line)
{
    struct word_line part = {.number = line->number};
    const bool conditional = line->count > 0 && *line->words[0] == '@';
    const bool negated = conditional && line->words[0][1] == '^';
    if (conditional && (strcmp(line->words[0] + 1 + negated, b->host) == 0) == negated)
        return;
    for (unsigned i = conditional; i <= line->count; i++) {
        const char *word = i < line->count ? line->words[i] : "";
        if (i < line->count && !is_one_of(word, "{ }")) {
            part.words[part.count++] = line->words[i];
            continue;
        }
        if (part.count > 0)
            b->last = joined(b->text.input->arena, &part, 0, '.');
        if (*word == '{')
            open_block(b, line->number);
        else if (part.count > 0)
            add_words(b, &part);
        if (*word == '}')
            close_block(b, line->number);
        part.count = 0;
    }
}

static void read_for_host(const struct text *text, const char *host)
{
    struct blocks blocks = {.text = *text, .host = host, .paths = {""}, .last = ""};
    const char *next = text->text;
    unsigned number = text->line;
    struct word_line line;
    (void) input_spend(text, 4 * text->length);
    while (input_good(text->input) && take_words(text, &next, &number, &of_keepalived, &line))
        read_block_line(&blocks, &line);
    if (blocks.depth > 0)
        (void) refuse(text, number - 1, "give the whole file", "the file ends inside a block");
}

/* With lines such as `@left priority 150`, one file configures several hosts. */
void read_keepalived(const struct text *text)
{
    struct text spaced = *text;
    spaced.text = with_spaced_braces(text);
    spaced.length = strlen(spaced.text);
    const char *hosts[HOSTS_MAX] = {""}, *next = spaced.text;
    unsigned count = 0, number = text->line;
    struct word_line line;
    while (count < HOSTS_MAX && take_words(&spaced, &next, &number, &of_keepalived, &line)) {
        if (line.count == 0 || *line.words[0] != '@')
            continue;
        unsigned known = 0;
        hosts[count] = line.words[0] + strspn(line.words[0], "@^");
        while (strcmp(hosts[known], hosts[count]) != 0)
            known++;
        count += known == count;
    }
    if (count == 0)
        read_for_host(&spaced, "");
    if (count == 1)
        hosts[count++] = "";
    for (unsigned i = 0; i < count; i++) {
        const struct text own = begin_process(&spaced, PROCESS_FILE, "", text->line);
        add_fact(&own, text->line, "@host", hosts[i]);
        read_for_host(&own, hosts[i]);
    }
}

/* ---- sentinel.conf --------------------------------------------------------------------------- */

static void to_small(char *word)
{
    for (; *word != '\0'; word++)
        *word = (char) tolower((unsigned char) *word);
}

/* `sentinel OPTION NAME VALUE…`; `sentinel monitor NAME HOST PORT QUORUM`. */
static bool add_sentinel(const struct text *text, const struct word_line *line)
{
    struct arena *arena = text->input->arena;
    const char *option = line->words[1];
    to_small(line->words[1]);
    for (unsigned i = 4; i < line->count; i++)
        if (*line->words[i] == '#')
            return refuse(text, line->number, "write the comment on a line of its own",
                          "Redis does not start with a comment after `%.40s`", option);
    if (line->count < 4)
        return items_add(text, line->number, ITEM_SETTING, path_join(arena, "sentinel", option),
                         option, line->count == 3 ? line->words[2] : "");
    struct text own = *text;
    if (!path_matches("*-pass", option)) /* if the name is missing, this word is the password */
        own.part = expand(text, line->words[2], &(struct item){0});
    const struct item *item
        = items_add(&own, line->number, ITEM_SETTING, path_join(arena, "sentinel", option), option,
                    joined(arena, line, 3, ' '));
    if (item == NULL || strcmp(option, "monitor") != 0 || line->count < 6)
        return item != NULL;
    own.folded = NULL; /* the line of the quorum is known now */
    return items_add(&own, item->line, ITEM_SETTING, "sentinel.quorum", "quorum", line->words[5]);
}

void read_sentinel(const struct text *text)
{
    const char *next = text->text;
    unsigned number = text->line;
    struct word_line line;
    while (take_words(text, &next, &number, &of_redis, &line)) {
        if (line.count < 2 || *line.words[0] == '#')
            continue;
        to_small(line.words[0]);
        const bool own = strcmp(line.words[0], "sentinel") == 0;
        if (own ? !add_sentinel(text, &line)
                : !items_add(text, line.number, ITEM_SETTING, line.words[0], line.words[0],
                             joined(text->input->arena, &line, 1, ' ')))
            return;
    }
}
