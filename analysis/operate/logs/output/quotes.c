/* Shows the evidence: what each line means, and its text. This is the only way by which the text
 * of a line reaches an output. */
#include <ctype.h>
#include <string.h>

#include "analysis/operate/logs/output/words.h"
#include "analysis/patterns/matched.h"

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

/* The line without its prefixes, and without the secrets that patterns can find. */
static const char *masked_line(const struct log_timeline *t, const struct log_remark *m)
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

static bool *find_matched(const struct log_events *log, const struct log_remark *m,
                          struct span line)
{
    bool *is_matched = arena_array(log->arena, line.length + 1, sizeof *is_matched);
    uint16_t found[PATTERNS_PER_LINE_MAX];
    const unsigned count = patterns_select(log->patterns, line, found);
    for (unsigned i = 0; i < count; i++) {
        const struct pattern *p = &log->patterns->list[found[i]];
        const bool is_ours = p->systems == 0 || (p->systems & log_system_bit(log)) != 0;
        const bool only_names_writer = p->kind == LINE_NAMES || p->kind == LINE_ID;
        if ((is_ours && !only_names_writer) || found[i] == m->pattern)
            patterns_mark_matched(log->patterns, found[i], line, is_matched);
    }
    return is_matched;
}

/* Whether the place lies between two characters of a word. */
static bool splits_word(const char *line, size_t at)
{
    return at > 0 && isalnum((unsigned char) line[at - 1]) && isalnum((unsigned char) line[at]);
}

/* The parts of the line that patterns have matched, with `…` between them; or NULL. */
static const char *matched_parts(const struct log_timeline *t, const struct log_remark *m)
{
    const struct span line = {m->text, strlen(m->text)};
    const bool *is_matched = find_matched(t->log, m, line);
    const char *parts = NULL;
    size_t end = 0;
    for (size_t begin = 0; begin < line.length; begin++) {
        if (!is_matched[begin] || (parts == NULL && line.text[begin] == ' '))
            continue;
        for (end = begin; is_matched[end];)
            end++;
        const char *gap = parts != NULL || splits_word(line.text, begin) ? "…" : "";
        parts = arena_format(t->log->arena, "%s%s%.*s", parts != NULL ? parts : "", gap,
                             (int) (end - begin), line.text + begin);
        begin = end;
    }
    if (parts == NULL)
        return NULL;
    size_t length = strlen(parts);
    while (parts[length - 1] == ' ')
        length--;
    char *quote = arena_text(t->log->arena, parts, length);
    log_make_printable(quote); /* a wildcard can match a part of a character */
    return arena_format(t->log->arena, "%s%s", replace(t, quote, LINE_SECRET, "***"),
                        splits_word(line.text, end) ? "…" : "");
}

static struct sentence meaning_of(const struct log_timeline *t, const struct log_remark *m,
                                  bool has_quote)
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
    return said(t, "%s wrote%s", t->members[m->who].title,
                has_quote ? "" : " an unrecognized line");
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

struct shown_line show_remark(const struct log_timeline *t, const struct log_remark *m,
                              enum audience audience)
{
    const char *quote = audience == AUDIENCE_TERMINAL ? masked_line(t, m) : matched_parts(t, m);
    struct shown_line line
        = show(t, m->first, meaning_of(t, m, quote != NULL), words_line(t, m->file, m->line));
    const bool lasts = m->last - m->first >= SECOND;
    line.quote = quote;
    if (m->count > 1)
        line.repeats
            = arena_format(t->log->arena, ", %u times%s%s", m->count, lasts ? " until " : "",
                           lasts ? words_second(t, m->last).text : "");
    return line;
}

unsigned show_evidence(const struct log_timeline *t, const struct evidence *evidence,
                       enum audience audience, struct shown_line lines[EVIDENCE_MAX + QUOTES_MAX])
{
    unsigned count = 0;
    for (const struct log_event *const *e = evidence->list; count < evidence->count; e++)
        lines[count++] = show(t, (*e)->at, words_event(t, *e), words_place(t, *e));
    for (const struct log_remark *m = t->log->remarks.list; m < t->log->remarks.end; m++)
        for (unsigned i = 0; i < evidence->quote_count; i++) {
            if (evidence->quotes[i] != m)
                continue;
            struct shown_line line = show_remark(t, m, audience);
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
