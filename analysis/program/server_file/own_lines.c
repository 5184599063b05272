#include "analysis/program/server_file/own_lines.h"

#include <ctype.h>

#include "analysis/program/server_file/role_words.h"

#define SHAPES_MAX 2000u
#define LENGTH_MAX 400u
#define SEVERAL UINT32_MAX /* any other printer is a node plus 1 */

void own_lines_add(struct own_lines *o, node_id node, struct span line)
{
    char shape[LENGTH_MAX] = {};
    size_t length = 0;
    if (line.length == 0)
        return;
    line.length = line.length < LENGTH_MAX ? line.length : LENGTH_MAX;
    for (size_t i = 0; i < line.length; i++)
        if (!isdigit((unsigned char) line.text[i]))
            shape[length++] = line.text[i];
    const uint32_t known = o->shapes.count;
    struct distinct_text *entry = distinct_entry(&o->shapes, shape, length);
    entry->value = entry->value == 0 || entry->value == node + 1u ? node + 1u : SEVERAL;
    if (o->shapes.count == SHAPES_MAX) /* they differ in more than numbers */
        own_lines_free(o);
    else if (o->shapes.count > known)
        (void) distinct_entry(&o->examples, line.text, line.length);
}

unsigned own_lines_choose(const struct own_lines *o, struct span *lines, unsigned most)
{
    unsigned count = 0;
    for (int score = LEADS_SCORE_MAX; score >= 0; score--)
        for (uint32_t i = 0; i < o->examples.count && count < most; i++) {
            const struct span line = {o->examples.texts[i].text, o->examples.texts[i].length};
            if (o->shapes.texts[i].value != SEVERAL && role_words_read(line).leads == score)
                lines[count++] = line;
        }
    return count;
}

uint64_t own_lines_shape(struct span line)
{
    uint64_t hash = 1;
    for (size_t i = 0; i < line.length; i++)
        if (!isdigit((unsigned char) line.text[i]))
            hash = (hash ^ (unsigned char) line.text[i]) * UINT64_C(0x100000001b3);
    return hash;
}

void own_lines_free(struct own_lines *o)
{
    distinct_free(&o->shapes);
    distinct_free(&o->examples);
    *o = (struct own_lines){0};
}
