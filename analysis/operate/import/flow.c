/* Follows the conditions and loops of shell scripts and templates. Nothing is evaluated: each line
 * only learns its branch, and whether it can count several times. */
#include <ctype.h>
#include <string.h>

#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

struct flow flow_within(struct flow outer, struct flow inner)
{
    return (struct flow){inner.branch != 0 ? inner.branch : outer.branch,
                         inner.repeats || outer.repeats};
}

struct flow flow_at(const struct text *text, unsigned line)
{
    const struct import_file *file = text->file;
    return file->flows != NULL && line <= file->line_count
               ? flow_within(file->flows[line], text->flow)
               : text->flow;
}

struct flow flow_now(const struct nesting *n)
{
    return n->levels[n->depth < NESTING_MAX ? n->depth : NESTING_MAX - 1];
}

/* Ends the innermost block, begins one, or both, as `else` does. */
static void turn(struct nesting *n, bool ends, bool begins, struct flow block)
{
    n->depth -= ends && n->depth > 0;
    const struct flow outer = flow_now(n);
    if (begins && ++n->depth < NESTING_MAX)
        n->levels[n->depth] = flow_within(outer, block);
}

static bool begins_with_one_of(const char *at, const char *ends, const char *list)
{
    char word[12] = "";
    for (size_t i = 0; i + 1 < sizeof word && strchr(ends, at[i]) == NULL; i++)
        word[i] = at[i];
    return is_one_of(word, list);
}

/* ---- Shell scripts ------------------------------------------------------------------------- */

size_t flow_follow(struct nesting *n, const char *statement, unsigned line)
{
    static const char ends[] = " \t\r\n;|&>)";
    const size_t pattern = strcspn(statement, " \t\r\n();=");
    if (n->cases > 0 && statement[pattern] == ')') {
        turn(n, true, true, (struct flow){line, false});
        return pattern + 1;
    }
    n->cases += begins_with_one_of(statement, ends, "case");
    n->cases -= n->cases > 0 && begins_with_one_of(statement, ends, "esac");
    turn(n, begins_with_one_of(statement, ends, "else elif fi done esac"),
         begins_with_one_of(statement, ends, "then else do case"),
         (struct flow){line, begins_with_one_of(statement, ends, "do")});
    return begins_with_one_of(statement, ends, "then else do") ? strcspn(statement, ends) : 0;
}

/* ---- Templates ----------------------------------------------------------------------------- */

/* The length of a tag such as `{{ … }}` at this place, within one line; or 0. */
static size_t tag_length(const char *at)
{
    static const char *const marks[][2] = {{"{{", "}}"}, {"{%", "%}"}, {"<%", "%>"}, {"%{", "}"}};
    for (size_t k = 0; k < sizeof marks / sizeof *marks; k++)
        for (size_t i = 2; at[0] == marks[k][0][0] && at[1] == marks[k][0][1] && i < 300
                           && at[i] != '\0' && at[i] != '\n';
             i++)
            if (starts_with(at + i, marks[k][1]))
                return i + strlen(marks[k][1]);
    return 0;
}

/* Returns whether the tag begins or ends a block. */
static bool follow_tag(struct nesting *n, const char *tag, size_t length, unsigned line)
{
    static const char ends[] = " \t\n(-~%}";
    const char *word = tag + 2 + strspn(tag + 2, "-~+ \t");
    bool loop = begins_with_one_of(word, ends, "for range");
    for (size_t i = 0; *tag == '<' && i + 5 < length; i++) /* Ruby: `hosts.each do |host|` */
        loop |= starts_with(tag + i, " do |");
    const bool closes = begins_with_one_of(word, ends, "else elif elsif end endif endfor");
    const bool opens = loop || begins_with_one_of(word, ends, "if unless with else elif elsif");
    turn(n, closes, opens, (struct flow){line, loop});
    return opens || closes;
}

/* Writes a placeholder that every parser accepts over the tag, or blanks. */
static void cover_tag(char *tag, size_t length, bool blank)
{
    for (size_t i = 0; i < length; i++)
        tag[i] = (char) (blank                             ? ' '
                         : i == 0                          ? '$'
                         : isalnum((unsigned char) tag[i]) ? tag[i]
                                                           : '_');
}

const char *without_tags(struct input *input, struct import_file *file)
{
    char *text = arena_text(input->arena, file->text, file->length);
    struct nesting nesting = {.depth = 0};
    bool begins_line = true, told = false;
    unsigned line = 1;
    for (char *at = text; *at != '\0' && input_good(input); at++) {
        const size_t length = tag_length(at);
        const bool alone = length > 0 && begins_line
                           && strchr("\n", at[length + strspn(at + length, " \t\r")]) != NULL;
        const bool turns = length > 0 && follow_tag(&nesting, at, length, line);
        if (turns && file->flows == NULL)
            file->flows = arena_array(input->arena, file->line_count + 1, sizeof *file->flows);
        cover_tag(at, length, alone);
        for (size_t i = 0; turns && !alone && i < strlen(BLOCK_MARK); i++)
            at[i] = BLOCK_MARK[i];
        if (alone && !told)
            diagnostics_add(input->notes, file->name, line, 0, NULL, 0,
                            "render it first, for example with `helm template`",
                            "note: this is a template; Conclave reads all its branches, and "
                            "nothing that it includes");
        told |= alone;
        line += *at == '\n';
        if (*at == '\n' && file->flows != NULL)
            file->flows[line] = flow_now(&nesting);
        begins_line = *at == '\n' || (begins_line && isspace((unsigned char) *at));
    }
    return text;
}
