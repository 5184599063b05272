#include "analysis/patterns/matched.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <ctype.h>
#include <pcre2.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"

/* Where each item of the expression was last tried, in the order of the expression. */
struct path {
    struct step {
        size_t item, at; /* offsets in the expression, and in the line */
    } * steps;
    size_t count;
};

/* PCRE2 calls this before each item. After backtracking, the steps from this item on are void. */
static int record_step(pcre2_callout_block *callout, void *context)
{
    struct path *path = context;
    while (path->count > 0 && path->steps[path->count - 1].item >= callout->pattern_position)
        path->count--;
    path->steps[path->count++]
        = (struct step){callout->pattern_position, callout->current_position};
    return 0;
}

static bool is_punctuation(const char *text, size_t length)
{
    for (size_t i = 0; i < length; i++)
        if (!ispunct((unsigned char) text[i]) && text[i] != ' ')
            return false;
    return true;
}

static void mark(bool *is_matched, size_t begin, size_t end)
{
    for (size_t i = begin; i < end; i++)
        is_matched[i] = true;
}

/* An item has consumed the text up to the next step. A lookaround can lie outside the match. */
static void mark_fixed_text(const struct path *path, struct span line, const size_t match[2],
                            bool *is_matched)
{
    for (size_t i = 0; i + 1 < path->count; i++) {
        const size_t begin = path->steps[i].at, end = path->steps[i + 1].at;
        if (begin < match[0] || end > match[1] || end <= begin)
            continue;
        if (end - begin == 1 || is_punctuation(line.text + begin, end - begin))
            mark(is_matched, begin, end);
    }
}

static void mark_placeholders(const pcre2_code *code, const size_t *groups, bool *is_matched)
{
    for (unsigned i = 0; i < PART_COUNT; i++) {
        const int group = pcre2_substring_number_from_name(code, (PCRE2_SPTR) line_parts[i].name);
        if (group > 0 && groups[2 * (size_t) group] != PCRE2_UNSET)
            mark(is_matched, groups[2 * (size_t) group], groups[2 * (size_t) group + 1]);
    }
}

void patterns_mark_matched(struct patterns *p, unsigned number, struct span line, bool *is_matched)
{
    struct span parts[PART_COUNT];
    if (!patterns_match(p, number, line, &(size_t){0}, parts))
        return;
    const char *expression = p->list[number].expression;
    int error;
    size_t offset;
    pcre2_code *code = pcre2_compile((PCRE2_SPTR) expression, PCRE2_ZERO_TERMINATED,
                                     PCRE2_CASELESS | PCRE2_NEVER_UTF | PCRE2_AUTO_CALLOUT, &error,
                                     &offset, NULL);
    if (code == NULL && error == PCRE2_ERROR_HEAP_FAILED)
        memory_is_out();
    if (code == NULL) /* the callouts have made it too large */
        return;
    struct path path = {memory_array(strlen(expression) + 1, sizeof *path.steps), 0};
    pcre2_match_data *data = memory_needed(pcre2_match_data_create_from_pattern(code, NULL));
    pcre2_match_context *context = memory_needed(pcre2_match_context_create(NULL));
    (void) pcre2_set_callout(context, record_step, &path);
    const int result
        = pcre2_match(code, (PCRE2_SPTR) line.text, line.length, 0, PCRE2_NOTEMPTY, data, context);
    if (result == PCRE2_ERROR_NOMEMORY)
        memory_is_out();
    if (result > 0) {
        mark_fixed_text(&path, line, pcre2_get_ovector_pointer(data), is_matched);
        mark_placeholders(code, pcre2_get_ovector_pointer(data), is_matched);
    }
    pcre2_match_context_free(context);
    pcre2_match_data_free(data);
    pcre2_code_free(code);
    free(path.steps);
}
