#include "analysis/logs/read/remarks.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/array.h"

#define SHAPE_LETTERS 60u
#define WARNINGS_MAX (REMARKS_MAX / 4)
#define REMARK_GAP (120 * SECOND) /* after a longer silence, an equal error is news */

static void copy_name(char into[REMARK_NAME_MAX], struct span name)
{
    size_t i = 0;
    for (; i < name.length && i < REMARK_NAME_MAX - 1; i++)
        into[i] = log_name_character(name.text[i]);
    into[i] = '\0';
}

static bool matches(struct patterns *p, unsigned number, struct span text,
                    struct span parts[PART_COUNT])
{
    size_t offset = 0;
    return patterns_match(p, number, text, &offset, parts);
}

static bool find_context(struct patterns *p, enum line_kind kind, struct span text,
                         struct span parts[PART_COUNT])
{
    for (unsigned i = 0; i < p->count; i++)
        if (p->list[i].kind == kind && matches(p, i, text, parts))
            return true;
    return false;
}

static void read_concern(struct log_remark *m, struct patterns *p, struct span text, bool is_event)
{
    struct span parts[PART_COUNT];
    if (find_context(p, LINE_ABOUT_CLIENTS, text, parts)) {
        m->concern = CONCERN_CLIENTS;
        return;
    }
    const bool members = find_context(p, LINE_ABOUT_MEMBERS, text, parts);
    const bool caller = !members && !is_event && find_context(p, LINE_ABOUT_CALLER, text, parts);
    if ((members || caller) && m->peer[0] == '\0')
        copy_name(m->peer, parts[PART_PEER]);
    if (members || is_event)
        m->concern = CONCERN_MEMBERS;
    else if (caller)
        m->concern = CONCERN_CALLER;
}

static bool is_fatal(struct patterns *p, struct span text)
{
    struct span parts[PART_COUNT];
    return find_context(p, LINE_EXITS, text, parts);
}

static void read_error(struct log_remark *m, const struct log_remarks *r, struct patterns *p,
                       const struct remarked_line *line)
{
    const struct span heading = {r->heading, strlen(r->heading)};
    read_concern(m, p, line->text, line->is_event);
    if (line->continues && m->concern == CONCERN_UNKNOWN)
        read_concern(m, p, heading, r->heading_is_event);
    /* A system's file lists only errors of its members. */
    if (p->list[m->pattern].systems != 0 && m->concern != CONCERN_CLIENTS)
        m->concern = CONCERN_MEMBERS;
    m->is_fatal = is_fatal(p, line->text) || (line->continues && is_fatal(p, heading));
}

static uint32_t mix(uint32_t hash, uint32_t value)
{
    return (hash ^ value) * 16777619u;
}

/* Words with a digit are times, ids and addresses, and differ between equal warnings. So do the
 * names of days and months, which are short. */
static uint32_t shape_of(struct span text)
{
    uint32_t shape = 0;
    size_t letters = 0;
    for (size_t at = 0; at < text.length && letters < SHAPE_LETTERS; at++) {
        const size_t begin = at;
        uint32_t word = 0;
        bool has_digit = false;
        for (; at < text.length && isalnum((unsigned char) text.text[at]); at++) {
            has_digit |= isdigit((unsigned char) text.text[at]) != 0;
            word = mix(word, (unsigned char) text.text[at]);
        }
        if (!has_digit && at - begin > 3) {
            shape = mix(shape, word);
            letters += at - begin;
        }
    }
    return shape;
}

static bool are_equal(const struct log_remark *a, const struct log_remark *b)
{
    return a->file == b->file && a->label == b->label && a->stretch == b->stretch
           && a->pattern == b->pattern && a->shape == b->shape && a->concern == b->concern
           && strcmp(a->peer, b->peer) == 0 && strcmp(a->value, b->value) == 0;
}

static uint16_t *find_slot(struct log_remarks *r, const struct log_remark *m)
{
    const uint32_t size = sizeof r->table / sizeof *r->table;
    uint32_t hash = mix(mix(mix(m->shape, m->stretch), m->label), m->pattern);
    for (const char *at = m->peer; *at != '\0'; at++)
        hash = mix(hash, (unsigned char) *at);
    for (const char *at = m->value; *at != '\0'; at++)
        hash = mix(hash, (unsigned char) *at);
    while (r->table[hash % size] != 0 && !are_equal(&r->list[r->table[hash % size] - 1], m))
        hash++;
    return &r->table[hash % size];
}

static void extend(struct log_remark *old, const struct log_remark *m)
{
    if (m->last > old->last) {
        if (m->last - old->last > old->gap)
            old->gap = m->last - old->last;
        old->last = m->last;
    }
    old->count += old->count < UINT32_MAX;
    old->is_fatal |= m->is_fatal;
}

bool remarks_add(struct log_remarks *r, struct patterns *p, const struct remarked_line *line)
{
    const bool is_warning = line->pattern == NO_PATTERN;
    struct log_remark m = {line->at,
                           line->at,
                           .file = line->file,
                           .line = line->line,
                           .stretch = line->stretch,
                           .count = 1,
                           .pattern = line->pattern,
                           .label = line->label};
    copy_name(m.peer, line->parts[PART_PEER]);
    copy_name(m.value, line->parts[PART_VALUE]);
    if (is_warning)
        m.shape = shape_of(line->text);
    else if (p->list[m.pattern].kind == LINE_ERROR)
        read_error(&m, r, p, line);
    if (m.concern == CONCERN_CLIENTS)
        return true;
    uint16_t *slot = find_slot(r, &m);
    struct log_remark *old = *slot != 0 ? &r->list[*slot - 1] : NULL;
    const bool is_full = r->count == REMARKS_MAX || (is_warning && r->warnings == WARNINGS_MAX);
    if (old != NULL && (is_warning || is_full || m.first - old->last <= REMARK_GAP)) {
        extend(old, &m);
        return true;
    }
    if (is_full)
        return true;
    if (is_warning) {
        struct log_remark probe = m;
        read_concern(&probe, p, line->text, false);
        m.is_of_election = probe.concern == CONCERN_MEMBERS && !line->is_known;
        m.is_fatal = is_fatal(p, line->text);
    }
    if (!ARRAY_APPEND(NULL, r->list, r->count, m))
        return false;
    r->warnings += is_warning;
    *slot = (uint16_t) r->count;
    return true;
}

void remarks_keep_heading(struct log_remarks *r, struct span text, bool is_event)
{
    const size_t length = text.length < sizeof r->heading ? text.length : sizeof r->heading - 1;
    memcpy(r->heading, text.text, length);
    r->heading[length] = '\0';
    r->heading_is_event = is_event;
}

void remarks_count_signs(struct log_remarks *r, struct patterns *p, struct span text)
{
    struct span parts[PART_COUNT];
    for (unsigned i = 0; i < p->count; i++) {
        if (p->list[i].kind != LINE_SIGN || !matches(p, i, text, parts))
            continue;
        for (unsigned k = 0; k < p->system_count; k++)
            r->signs[k] += p->list[i].systems >> k & 1;
    }
}
