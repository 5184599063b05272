#include "analysis/explain/printed.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/colour_code.h"
#include "analysis/explain/replay.h"
#include "analysis/record/origins.h"
#include "analysis/record/phrase_node.h"

static void copy_plain(struct printed_line *line, struct json_span text)
{
    size_t length = 0;
    for (size_t i = 0; i < text.length && length < sizeof line->text - 1;) {
        const size_t code = colour_code_length(text.at + i, text.length - i);
        if (code == 0)
            line->text[length++] = (char) (iscntrl((unsigned char) text.at[i]) ? ' ' : text.at[i]);
        i += code > 0 ? code : 1;
    }
    line->text[length] = '\0';
    if (length <= sizeof line->text - sizeof "…")
        return;
    length = sizeof line->text - sizeof "…";
    while (length > 0 && (line->text[length] & 0xc0) == 0x80)
        length--; /* keep characters whole */
    memcpy(line->text + length, "…", sizeof "…");
}

static void on_note(void *context, const struct program_note *note)
{
    struct printed *p = context;
    if (note->kind != NOTE_LINE_PRINTED || note->at < p->from || note->at > p->to)
        return;
    struct printed_line *line = &p->lines[p->count++ % PRINTED_LINES_MAX];
    line->at = note->at;
    line->node = note->node;
    copy_plain(line, note->value);
}

bool printed_find(const struct run_record *record, uint64_t events_max, sim_ns from, sim_ns to,
                  struct printed *printed, struct failure *failure)
{
    const struct plugin_origin *origin = plugin_origin_of(record->scenario);
    *printed = (struct printed){.from = from, .to = to};
    return origin == NULL || origin->program == NULL
           || replay_notes(record, events_max, on_note, printed, failure);
}

void printed_print(FILE *out, const struct run_record *record, const struct printed *p)
{
    const uint64_t first = p->count > PRINTED_LINES_MAX ? p->count - PRINTED_LINES_MAX : 0;
    if (p->count > 0)
        fputs("\nWhat the program printed, earliest first (--trace shows all its lines)\n", out);
    for (uint64_t i = first; i < p->count; i++) {
        const struct printed_line *line = &p->lines[i % PRINTED_LINES_MAX];
        fprintf(out, "  %14.6f s  %s  %s\n", (double) line->at / 1e9,
                phrase_node(record->scenario, line->node).text, line->text);
    }
}
