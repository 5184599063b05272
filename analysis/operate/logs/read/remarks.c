#include "analysis/operate/logs/read/remarks.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/array.h"
#include "scenarios/language/text/characters.h"

#define SHAPE_LETTERS 160u            /* the names of a thread and a class alone can take 100 */
#define UNKNOWN_MAX (REMARKS_MAX / 4) /* of each of the two counts */
#define ERROR_GAP (120 * SECOND)      /* a longer silence ends a series of errors */
#define LINE_GAP (30 * SECOND)        /* or of other lines */
#define TEXT_MAX 1200u
#define ID_DIGITS 12u

void log_make_printable(char *text)
{
    for (size_t i = 0, length = strlen(text); i < length;) {
        const unsigned char *at = (const unsigned char *) text + i;
        const size_t size = utf8_length(at, length - i);
        if (size == 0 || *at < ' ' || is_control_character(at, length - i))
            text[i++] = *at == '\t' ? ' ' : '?';
        else
            i += size;
    }
}

static void copy_name(char into[REMARK_NAME_MAX], struct span name)
{
    size_t i = 0;
    for (; i < name.length && i < REMARK_NAME_MAX - 1; i++)
        into[i] = log_name_character(name.text[i]);
    into[i] = '\0';
}

bool line_has(struct patterns *p, enum line_kind kind, struct span text, struct span *parts)
{
    struct span unused[PART_COUNT];
    struct span *into = parts != NULL ? parts : unused;
    for (unsigned i = 0; i < p->count; i++)
        if (p->list[i].kind == kind && patterns_match(p, i, text, &(size_t){0}, into))
            return true;
    return false;
}

static void read_concern(struct log_remark *m, struct patterns *p, struct span text, bool is_event)
{
    struct span parts[PART_COUNT];
    if (line_has(p, LINE_ABOUT_CLIENTS, text, parts)) {
        m->concern = CONCERN_CLIENTS;
        return;
    }
    const bool members = line_has(p, LINE_ABOUT_MEMBERS, text, parts);
    const bool caller = !members && !is_event && line_has(p, LINE_ABOUT_CALLER, text, parts);
    if ((members || caller) && m->peer[0] == '\0')
        copy_name(m->peer, parts[PART_PEER]);
    if (members || is_event)
        m->concern = CONCERN_MEMBERS;
    else if (caller)
        m->concern = CONCERN_CALLER;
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
    m->is_fatal = line_has(p, LINE_EXITS, line->text, NULL)
                  || (line->continues && line_has(p, LINE_EXITS, heading, NULL));
}

static uint32_t mix(uint32_t hash, uint32_t value)
{
    return (hash ^ value) * 16777619u;
}

/* Hashes a line without its variable parts. Words with a digit are times, ids and addresses, and
 * short words can be days and months. IPv4 addresses and long ids get a separate hash, because they
 * distinguish the peers. */
static void find_shape(struct log_remark *m, struct span text)
{
    size_t letters = 0, dots = 0;
    for (size_t at = 0; at < text.length && at < TEXT_MAX; at++) {
        const size_t begin = at;
        uint32_t word = 0;
        bool has_digit = false;
        for (; at < text.length && isalnum((unsigned char) text.text[at]); at++) {
            has_digit |= isdigit((unsigned char) text.text[at]) != 0;
            word = mix(word, (unsigned char) text.text[at]);
        }
        if (!has_digit && at - begin > 3 && letters < SHAPE_LETTERS) {
            m->shape = mix(m->shape, word);
            letters += at - begin;
        }
        const bool is_id = has_digit && at - begin >= ID_DIGITS
                           && strspn(text.text + begin, "0123456789") < at - begin;
        if (m->pattern == NO_PATTERN && (is_id || (has_digit && dots == 3)))
            m->hosts = mix(m->hosts, word);
        dots = has_digit && text.text[at] == '.' ? dots + 1 : 0;
    }
}

static bool are_equal(const struct log_remark *a, const struct log_remark *b)
{
    return a->file == b->file && a->label == b->label && a->segment == b->segment
           && (a->first == TIME_NONE) == (b->first == TIME_NONE) && a->pattern == b->pattern
           && a->concern == b->concern && a->hosts == b->hosts
           && (a->shape == b->shape || a->pattern != NO_PATTERN) && a->only_quoted == b->only_quoted
           && strcmp(a->peer, b->peer) == 0 && strcmp(a->value, b->value) == 0;
}

static uint16_t *find_slot(struct log_remarks *r, const struct log_remark *m)
{
    const uint32_t size = sizeof r->table / sizeof *r->table;
    const uint32_t kind = m->pattern != NO_PATTERN ? m->pattern : m->shape ^ m->hosts;
    uint32_t hash = mix(mix(kind, m->segment), m->label);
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

static void classify(struct log_remark *m, struct patterns *p, const struct remarked_line *line)
{
    struct log_remark probe = *m;
    if (m->pattern == NO_PATTERN) {
        read_concern(&probe, p, line->text, false);
        m->is_unmatched = line->warns && !line->is_known;
        m->is_of_election = probe.concern == CONCERN_MEMBERS && m->is_unmatched;
        m->is_fatal = !m->only_quoted && line_has(p, LINE_EXITS, line->text, NULL);
    }
    if (probe.concern == CONCERN_CLIENTS && !m->is_fatal)
        return;
    const bool is_error = m->pattern != NO_PATTERN && p->list[m->pattern].kind == LINE_ERROR;
    const bool is_topical = line->is_event || probe.concern == CONCERN_MEMBERS
                            || line_has(p, LINE_NOTABLE, line->text, NULL);
    const bool warns = line->warns || is_error;
    m->weight = line->weight;
    const struct pattern *error = is_error ? &p->list[m->pattern] : NULL;
    if (m->is_fatal
        || (is_error
            && (error->misconfiguration != MISCONFIGURATION_UNREACHABLE || error->systems != 0)))
        m->weight = WEIGHT_DECISIVE;
    else if (warns && is_topical && m->weight < WEIGHT_WARNING)
        m->weight = WEIGHT_WARNING;
    else if ((warns || is_topical) && m->weight == WEIGHT_NONE)
        m->weight = WEIGHT_NOTABLE;
    else if (m->weight == WEIGHT_NONE && m->first != TIME_NONE
             && line_has(p, LINE_WARNS, line->text, NULL))
        m->weight = WEIGHT_ROUTINE;
}

/* Java and Python log an exception on the line after its message: "java.io.EOFException: …". */
static bool is_exception(const char *text)
{
    const size_t length = strcspn(text, " :");
    const char *dot = memchr(text, '.', length);
    while (dot != NULL && !isupper((unsigned char) dot[1]))
        dot = memchr(dot + 1, '.', length - (size_t) (dot + 1 - text));
    return dot != NULL && islower((unsigned char) *text) && text[length] != ' ';
}

/* Truncates only between words, because the patterns that mask secrets need the whole word. */
static const char *keep_text(struct arena *arena, const char *before, struct span text)
{
    char kept[2 * TEXT_MAX + 4];
    size_t length = text.length < TEXT_MAX ? text.length : TEXT_MAX;
    while (length > 0 && length < text.length && strchr(" ,", text.text[length]) == NULL)
        length--;
    (void) snprintf(kept, sizeof kept, "%s%s%.*s", before, *before != '\0' ? " / " : "",
                    (int) length, text.text);
    log_make_printable(kept);
    return arena_text(arena, kept, strlen(kept));
}

void remarks_add(struct log_remarks *r, struct patterns *p, const struct remarked_line *line,
                 struct arena *arena)
{
    const bool is_unknown = line->pattern == NO_PATTERN;
    struct log_remark m = {.first = line->at,
                           .last = line->at,
                           .file = line->file,
                           .line = line->line,
                           .segment = line->segment,
                           .count = 1,
                           .shape = line->kind,
                           .pattern = line->pattern,
                           .label = line->label,
                           .only_quoted = is_unknown && (!line->warns || line->is_event)};
    struct log_remark *previous = r->opened != 0 ? &r->list[r->opened - 1] : NULL;
    r->opened = 0;
    if (m.only_quoted && previous != NULL && is_exception(line->text.text)) {
        previous->text = keep_text(arena, previous->text, line->text);
        return;
    }
    if (m.only_quoted && line->continues)
        return;
    copy_name(m.peer, line->parts[PART_PEER]);
    copy_name(m.value, line->parts[PART_VALUE]);
    find_shape(&m, line->text);
    if (!is_unknown && p->list[m.pattern].kind == LINE_ERROR)
        read_error(&m, r, p, line);
    if (line->warns) {
        (void) snprintf(r->heading, sizeof r->heading, "%.*s", (int) line->text.length,
                        line->text.text);
        r->heading_is_event = line->is_event;
    }
    if (m.concern == CONCERN_CLIENTS)
        return;
    /* Half of the room is kept for new kinds of lines. */
    const uint32_t used
        = is_unknown && line->weight < WEIGHT_DECISIVE ? r->counts[m.only_quoted] : 0;
    const bool is_full = r->count == REMARKS_MAX || used >= UNKNOWN_MAX;
    const bool is_crowded = is_full || used >= UNKNOWN_MAX / 2;
    m.hosts = is_crowded ? 0 : m.hosts;
    uint16_t *slot = find_slot(r, &m);
    struct log_remark *old = *slot != 0 ? &r->list[*slot - 1] : NULL;
    if (old != NULL && (is_crowded || m.first - old->last <= (is_unknown ? LINE_GAP : ERROR_GAP))) {
        extend(old, &m);
        return;
    }
    if (is_full)
        return;
    classify(&m, p, line);
    m.text = keep_text(arena, "", line->text);
    ARRAY_APPEND(NULL, r->list, r->count, m);
    r->counts[m.only_quoted] += is_unknown;
    r->opened = line->warns ? r->count : 0;
    *slot = (uint16_t) r->count;
}

void remarks_count_signs(struct log_remarks *r, struct patterns *p, struct span text)
{
    struct span parts[PART_COUNT];
    for (unsigned i = 0; i < p->count; i++) {
        if (p->list[i].kind != LINE_SIGN || !patterns_match(p, i, text, &(size_t){0}, parts))
            continue;
        for (unsigned k = 0; k < p->system_count; k++)
            r->signs[k] += p->list[i].systems >> k & 1;
    }
}
