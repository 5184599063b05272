/* Reads samples that stand in the scenario itself: `empirical(1ms x92, 3ms, 1.2s x7)`. */
#include <string.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

struct sample {
    struct slice text;
    sim_ns time;
    uint32_t count; /* 0: the text is no sample */
};

static struct sample take_sample(struct slice *rest)
{
    const char *why;
    struct sample s = {.text = next_item(rest)};
    const char *times = memchr(s.text.text, 'x', s.text.length), *end = s.text.text + s.text.length;
    const struct slice time
        = trimmed(s.text.text, (size_t) ((times != NULL ? times : end) - s.text.text));
    if (!read_duration(time.text, time.length, &s.time, &why) || s.time < 0)
        return s;
    s.count = times == NULL;
    for (const char *c = times != NULL ? times + 1 : end; c < end && s.count <= LISTED_MAX; c++) {
        if (!is_digit(*c))
            return (struct sample){.text = s.text};
        s.count = 10 * s.count + (uint32_t) (*c - '0');
    }
    return s;
}

/* A file can have a name such as `5ms`, and a unit or `rtt` behind it. */
bool are_listed_samples(struct slice text)
{
    const struct sample first = take_sample(&text), second = take_sample(&text);
    return first.count > 1 || (first.count == 1 && begins_with_digit(second.text));
}

bool read_listed_samples(struct reader *r, const struct yaml *at, struct slice text,
                         struct distribution *into)
{
    uint32_t count = 0;
    for (struct slice rest = text; rest.length > 0;) {
        const struct sample s = take_sample(&rest);
        count += s.count;
        if (s.count == 0)
            complain(r, at, "write for example `empirical(1ms x92, 3ms, 1.2s x7)`",
                     "`%.*s` is not a time with its number of samples",
                     (int) (s.text.length < 80 ? s.text.length : 80), s.text.text);
        else if (count > LISTED_MAX)
            complain(r, at, "divide the counts after `x` by ten", "more than %u samples",
                     LISTED_MAX);
        if (s.count == 0 || count > LISTED_MAX)
            return false;
    }
    sim_ns *table = arena_array(r->arena, count, sizeof *table), *next = table;
    if (table == NULL)
        return false;
    while (text.length > 0)
        for (struct sample s = take_sample(&text); s.count > 0; s.count--)
            *next++ = s.time;
    times_sort(table, count);
    into->table = table;
    into->table_count = count;
    return true;
}
