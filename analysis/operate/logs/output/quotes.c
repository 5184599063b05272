/* Shows the evidence: what each line means, and its text without secrets. */
#include <string.h>

#include "analysis/operate/logs/output/words.h"

#define HEAD 150u /* a long quote keeps so many bytes of its beginning, and its message */
#define TAIL 100u /* and of its end, which usually has the error */

/* Replaces the {value} of each match of the patterns of this kind. */
static const char *replace(const struct log_timeline *t, const char *text, enum line_kind kind,
                           const char *with)
{
    struct patterns *p = t->log->patterns;
    for (unsigned i = 0; i < p->count; i++) {
        struct span parts[PART_COUNT];
        size_t offset = 0;
        while (p->list[i].kind == kind
               && patterns_match(p, i, (struct span){text, strlen(text)}, &offset, parts)
               && parts[PART_VALUE].length > 0) {
            const struct span value = parts[PART_VALUE];
            offset = (size_t) (value.text - text) + strlen(with);
            text = arena_format(t->log->arena, "%.*s%s%s", (int) (value.text - text), text, with,
                                value.text + value.length);
        }
    }
    return text;
}

static const char *quote_of(const struct log_timeline *t, const struct log_remark *m)
{
    const char *text = replace(t, replace(t, m->text, LINE_SECRET, "***"), LINE_PREFIX, "");
    struct span parts[PART_COUNT];
    const struct span line = {text, strlen(text)}, *message = &parts[PART_VALUE];
    size_t head = HEAD, tail = line.length - TAIL;
    if (line_has(t->log->patterns, LINE_MESSAGE, line, parts) && message->length > 0)
        head = (size_t) later(HEAD, message->text + message->length - text);
    if (line.length <= head + TAIL)
        return text;
    while (((unsigned char) text[head] & 0xc0) == 0x80) /* inside a character of UTF-8 */
        head--;
    while (((unsigned char) text[tail] & 0xc0) == 0x80)
        tail++;
    return arena_format(t->log->arena, "%.*s…%s", (int) head, text, text + tail);
}

static struct sentence meaning_of(const struct log_timeline *t, const struct log_remark *m)
{
    struct finding error = {0};
    struct log_event untimed = {.pattern = m->pattern, .who = m->who, .peer = m->target};
    const struct log_event *e = log_seek(t->log, later(m->first, 0) - SECOND);
    finding_add_remark(&error, m);
    if (log_error(t->log, m) != NULL)
        return words_error(t, &error);
    if (log_is_untimed_event(t->log, m)) {
        untimed.kind = (uint8_t) log_pattern(t->log, &untimed)->kind;
        return words_event(t, &untimed);
    }
    for (; e < t->log->events_end && e->at <= m->first + SECOND; e++)
        if (e->line == m->line && t->log->segments[e->segment].file == m->file
            && e->kind != LINE_RUNS)
            return words_event(t, e);
    return said(t, "%s wrote", t->members[m->who].title);
}

static struct shown_line show(const struct log_timeline *t, sim_ns at, struct sentence says,
                              struct sentence place)
{
    struct arena *arena = t->log->arena;
    return (struct shown_line){at,
                               at != TIME_NONE ? arena_format(arena, "%s", words_time(t, at).text)
                                               : "",
                               arena_format(arena, "%s", says.text),
                               arena_format(arena, "%s", place.text),
                               "",
                               NULL};
}

struct shown_line show_remark(const struct log_timeline *t, const struct log_remark *m)
{
    struct shown_line line = show(t, m->first, meaning_of(t, m), words_line(t, m->file, m->line));
    const bool lasts = m->last - m->first >= SECOND;
    line.quote = quote_of(t, m);
    if (m->count > 1)
        line.repeats
            = arena_format(t->log->arena, ", %u times%s%s", m->count, lasts ? " until " : "",
                           lasts ? words_second(t, m->last).text : "");
    return line;
}

unsigned show_evidence(const struct log_timeline *t, const struct evidence *evidence,
                       struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX])
{
    unsigned count = 0;
    for (const struct log_event *const *e = evidence->list; count < evidence->count; e++)
        lines[count++] = show(t, (*e)->at, words_event(t, *e), words_place(t, *e));
    for (const struct log_remark *m = t->log->remarks.list; m < t->log->remarks.end; m++)
        for (unsigned i = 0; i < evidence->quote_count; i++) {
            if (evidence->quotes[i] != m)
                continue;
            struct shown_line line = show_remark(t, m);
            unsigned at = 0;
            while (at < count && strcmp(lines[at].place, line.place) != 0)
                at++;
            if (at < count) /* it is cited already */
                line.says = lines[at].says;
            else
                for (count++; at > 0 && lines[at - 1].at > line.at; at--)
                    lines[at] = lines[at - 1];
            lines[at] = line;
        }
    return count;
}
