/* The excerpt of a file of samples. It has the loss, if that is known, and then the one-way times
 * in nanoseconds, in ascending order, each with its number of samples:
 *
 *     loss 575416510
 *     5500000 2
 *     6000000 1
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "scenarios/language/samples/excerpt.h"
#include "scenarios/language/samples/lines.h"
#include "scenarios/language/text/limits.h"

#define LOSS_WORD "loss "
#define LINE_MAX_BYTES 32u /* two numbers, a blank and a line end */

static const void *read_table(struct reader *r, const struct table_reading *how, struct slice text)
{
    struct measured_times *times = arena_take(r->arena, sizeof *times);
    return times != NULL && read_samples(r, how->at, how->path, text, how->arguments, times) ? times
                                                                                             : NULL;
}

static const char *write_excerpt(struct arena *arena, const void *value)
{
    const struct measured_times *times = value;
    size_t lines = 2;
    for (uint32_t i = 1; i < times->count; i++)
        lines += times->table[i] != times->table[i - 1];
    char *text = arena_array(arena, lines, LINE_MAX_BYTES), *end = text;
    if (text == NULL)
        return NULL;
    if (times->has_loss)
        end += sprintf(end, LOSS_WORD "%" PRIu64 "\n", times->loss);
    for (uint32_t first = 0, next = 0; first < times->count; first = next) {
        while (next < times->count && times->table[next] == times->table[first])
            next++;
        end += sprintf(end, "%" PRId64 " %u\n", times->table[first], next - first);
    }
    return text;
}

/* Takes the number at the start of the text, and the blank or line end behind it. */
static bool take_number(struct slice *rest, uint64_t most, uint64_t *into)
{
    if (!begins_with_digit(*rest))
        return false;
    char *end;
    *into = strtoull(rest->text, &end, 10);
    const size_t used = (size_t) (end - rest->text) + 1;
    if (used > rest->length)
        return false;
    *rest = behind(*rest, used);
    return *into <= most;
}

static bool take_times(struct samples *s, struct slice text)
{
    s->has_loss = slice_begins(text, LOSS_WORD);
    if (s->has_loss) {
        text = after(text, LOSS_WORD);
        if (!take_number(&text, UINT32_MAX, &s->loss))
            return false;
    }
    for (uint64_t previous = 0, time, count; text.length > 0; previous = time) {
        if (!take_number(&text, INT64_MAX, &time) || time < previous
            || !take_number(&text, SAMPLE_BYTES_MAX - s->count, &count))
            return false;
        while (count-- > 0)
            if (!add_sample(s, (int64_t) time))
                return false;
    }
    return s->count > 0;
}

static const void *read_excerpt(struct reader *r, const struct table_reading *how,
                                struct slice text)
{
    struct samples s = {.reader = r};
    struct measured_times *times = arena_take(r->arena, sizeof *times);
    if (times != NULL && take_times(&s, text)) {
        *times = (struct measured_times){s.table, s.count, s.has_loss, s.loss, NULL};
        return times;
    }
    if (!r->arena->failed)
        complain(r, how->at, NULL, "the stored samples of `%.200s` are damaged", how->path);
    return NULL;
}

const struct measured_times *read_sample_file(struct reader *r, const struct yaml *at,
                                              const char *path, const struct sample_words *words)
{
    const bool has_unit = words->unit != NULL, has_column = words->column != NULL;
    const char *name = arena_format(r->arena, "samples%s%s%s%s%s", has_unit ? " " : "",
                                    has_unit ? words->unit : "", words->round_trips ? " rtt" : "",
                                    has_column ? " column=" : "", has_column ? words->column : "");
    const struct table_reading how = {at,
                                      path,
                                      name,
                                      .arguments = words,
                                      read_table,
                                      read_excerpt,
                                      write_excerpt,
                                      BAD_BYTES_MARKED,
                                      .gives_times = true};
    return name != NULL ? read_table_file(r, &how) : NULL;
}
