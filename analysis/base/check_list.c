#include "analysis/base/check_list.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/palette.h"
#include "analysis/base/text.h"

#define MARK_WIDTH 4
#define GAP 2
#define ALIGNED_MAX 32 /* a longer subject does not push the other values to the right */

static const char *const words[CHECK_MARKS]
    = {"FAIL", "UNDECIDED", "WARN", "SKIP", "NOTE", "PASS", "OK"};

static bool exists(const char *text)
{
    return text != NULL && *text != '\0';
}

void check_list_add(struct check_list *list, struct check_line line)
{
    ARRAY_APPEND(list->arena, list->lines, list->count, line);
    list->marked[line.mark]++;
}

void check_list_add_each(struct check_list *list, enum check_mark mark, const char *text)
{
    for (text += strspn(text, "\n"); *text != '\0'; text += strspn(text, "\n")) {
        const size_t length = strcspn(text, "\n");
        check_list_add(list,
                       (struct check_line){mark, .subject = arena_text(list->arena, text, length)});
        text += length;
    }
}

void check_list_add_text(struct check_list *list, enum check_mark mark, const char *text)
{
    text += strspn(text, "\n");
    const size_t length = strcspn(text, "\n");
    if (length > 0)
        check_list_add(list, (struct check_line){mark, arena_text(list->arena, text, length),
                                                 .details = text + length});
}

void check_line_explain(struct arena *arena, struct check_line *line, const char *more)
{
    line->details
        = exists(line->details) ? arena_format(arena, "%s\n%s", line->details, more) : more;
}

static const char *colour_of(struct palette p, enum check_mark mark)
{
    if (mark == MARK_FAIL)
        return p.bad;
    if (mark >= MARK_PASS)
        return p.good;
    return mark <= MARK_WARN ? p.doubt : p.plain;
}

static int subject_width(const struct check_list *list)
{
    int widest = 0;
    for (size_t i = 0; i < list->count; i++) {
        const int width = text_width(list->lines[i].subject);
        if (exists(list->lines[i].value) && width > widest && width <= ALIGNED_MAX)
            widest = width;
    }
    return widest;
}

void check_list_print(FILE *out, const struct check_list *list, int indent)
{
    const struct palette p = palette_for(out);
    const int marks
        = list->marked[MARK_UNDECIDED] > 0 ? text_width(words[MARK_UNDECIDED]) : MARK_WIDTH;
    const int subjects = subject_width(list);
    for (enum check_mark mark = 0; mark < CHECK_MARKS; mark++)
        for (size_t i = 0; i < list->count; i++) {
            const struct check_line *line = &list->lines[i];
            if (line->mark != mark)
                continue;
            fprintf(out, "%*s%s%s%s%*s%s", indent, "", colour_of(p, mark), words[mark], p.plain,
                    marks - text_width(words[mark]) + GAP, "", line->subject);
            const int padding = subjects - text_width(line->subject);
            if (exists(line->value))
                fprintf(out, "%*s%s", GAP + (padding > 0 ? padding : 0), "", line->value);
            fputc('\n', out);
            if (exists(line->details))
                text_indent(out, line->details, indent + marks + 2 * GAP);
        }
}

const char *check_list_next(const struct check_list *list)
{
    const struct check_line *worst = NULL;
    for (size_t i = 0; i < list->count; i++)
        if (exists(list->lines[i].command) && (worst == NULL || list->lines[i].mark < worst->mark))
            worst = &list->lines[i];
    return worst != NULL ? worst->command : NULL;
}

void check_print_result(FILE *out, enum check_mark mark, const char *verdict, const char *rest)
{
    const struct palette p = palette_for(out);
    fprintf(out, "Result: %s%s%s%s\n", colour_of(p, mark), verdict, p.plain, rest);
}

void check_print_next(FILE *out, const char *command)
{
    if (command != NULL)
        fprintf(out, "Next: %s\n", command);
}
