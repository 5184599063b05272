#include "analysis/explain/history/printed.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/colour_code.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/history/replay.h"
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

static bool differ_only_in_numbers(const char *a, const char *b)
{
    static const char digits[] = "0123456789.";
    for (;; a++, b++) {
        a += strspn(a, digits);
        b += strspn(b, digits);
        if (*a != *b || *a == '\0')
            return *a == *b;
    }
}

/* The earlier line that this one repeats; or NULL. Nothing folds across a line about the role. */
static struct printed_line *repeated_by(struct printed *p, const struct printed_line *line)
{
    for (uint64_t i = p->count; i-- > 0;) {
        struct printed_line *earlier = &p->lines[i];
        if (earlier->node != line->node)
            continue;
        if (earlier->is_incidental && line->is_incidental
            && differ_only_in_numbers(earlier->text, line->text))
            return earlier;
        if (!earlier->is_incidental)
            return strcmp(earlier->text, line->text) == 0 ? earlier : NULL;
    }
    return NULL;
}

/* A third of the room stays for incidental lines. */
static void make_room(struct printed *p)
{
    uint64_t oldest = 0, incidental = 0;
    for (uint64_t i = p->count; i-- > 0;)
        if (p->lines[i].is_incidental) {
            oldest = i;
            incidental++;
        }
    oldest = incidental > PRINTED_LINES_MAX / 3 ? oldest : 0;
    memmove(&p->lines[oldest], &p->lines[oldest + 1], (--p->count - oldest) * sizeof *p->lines);
}

static void on_note(void *context, const struct program_note *note)
{
    struct printed *p = context;
    if (note->kind != NOTE_LINE_PRINTED || note->at < p->from || note->at > p->to)
        return;
    if (note->is_incidental && (note->value.length == 0 || (p->nodes >> note->node % 64 & 1) == 0))
        return;
    struct printed_line line = {note->at, note->node, .is_incidental = note->is_incidental};
    copy_plain(&line, note->value);
    struct printed_line *earlier = repeated_by(p, &line);
    if (earlier != NULL) {
        earlier->repeats++;
        return;
    }
    if (p->count == PRINTED_LINES_MAX)
        make_room(p);
    p->lines[p->count++] = line;
}

bool printed_find(const struct run_record *record, struct sim_range times, uint64_t nodes,
                  struct printed *printed, struct failure *failure)
{
    const struct plugin_origin *origin = plugin_origin_of(record->scenario);
    *printed = (struct printed){.from = times.min, .to = times.max, .nodes = nodes};
    return origin == NULL || origin->program == NULL
           || replay_notes(record, NULL, on_note, printed, failure);
}

void printed_print(FILE *out, const struct run_record *record, const struct printed *p)
{
    if (p->count > 0)
        fputs("\nWhat the program printed, earliest first (--trace shows all its lines)\n", out);
    for (const struct printed_line *line = p->lines; line < p->lines + p->count; line++) {
        fprintf(out, "  %14.6f s  %s  %s", (double) line->at / 1e9,
                phrase_node(record->scenario, line->node).text, line->text);
        if (line->repeats > 0)
            fprintf(out, " (and %s more)", phrase_count(line->repeats).text);
        fputc('\n', out);
    }
}
