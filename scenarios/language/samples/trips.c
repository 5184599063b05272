/* The one pass over the output of ping, fping and mtr. It gives each line to the block of its host,
 * and there to the readers of tools.h. */
#include <math.h>
#include <string.h>

#include "scenarios/language/samples/rows.h"
#include "scenarios/language/samples/tools.h"

#define BLOCKS_MAX 1000u
#define RATE_ONE (UINT64_C(1) << 32) /* see rng_chance() */

static bool (*const readers[TOOL_FORM_COUNT])(struct tool_block *, struct samples *, struct slice)
    = {
        [FORM_MTR_REPORT] = read_mtr_report,
        [FORM_PING] = read_ping,
        [FORM_FPING] = read_fping,
        [FORM_FPING_LIST] = read_fping_list,
        [FORM_MTR_RAW] = read_mtr_raw,
        [FORM_PING_SUMMARY] = read_ping_statistics,
        [FORM_OTHER_SUMMARY] = read_other_summary,
};

struct pass {
    struct reader *reader;
    bool by_host; /* otherwise one block takes all lines */
    struct file_error *error;
    struct tool_block *blocks[BLOCKS_MAX];
    uint32_t count;
};

/* ---- Hosts --------------------------------------------------------------------------------- */

const char *host_at(struct arena *arena, const char *text)
{
    text += strspn(text, " \t([");
    size_t length = strcspn(text, " \t()],%\r\n");
    length -= length > 1 && text[length - 1] == ':' && text[length - 2] != ':';
    const char *host = arena_text(arena, text, length);
    return host != NULL ? host : "";
}

/* `PING db1 (10.0.0.1) 56(84) bytes of data.`; macOS: `PING6(56=40+8+8 bytes) ::1 --> ::2`;
 * Windows: `Pinging db1 [10.0.0.1] with 32 bytes of data:`, or `Ping …` in other languages. */
static bool begins_ping(struct slice line)
{
    return slice_begins(line, "PING ") || slice_begins(line, "PING6(")
           || slice_begins(line, "Pinging ") || (slice_begins(line, "Ping ") && has(line, " 32 "));
}

/* In other languages, Windows puts words before the host. It is the first word with a dot then. */
static const char *pinged_host(struct arena *arena, const char *line)
{
    const char *at = strncmp(line, "Ping ", 5) == 0   ? strchr(line, '.')
                     : strncmp(line, "PING6", 5) == 0 ? strrchr(line, ' ')
                                                      : strchr(line, ' ');
    while (at != NULL && *at != ' ')
        at--;
    return at != NULL ? host_at(arena, at) : "";
}

/* The innermost brackets have the address: `PING db1(db1.example.com (fd00::1)) 56 data bytes`. */
static const char *pinged_address(struct arena *arena, const char *line)
{
    const char *at = strncmp(line, "PING6", 5) == 0 ? NULL : strpbrk(line, ")]");
    while (at != NULL && at > line && *at != '(' && *at != '[')
        at--;
    return at != NULL && at > line ? host_at(arena, at) : "";
}

/* fping has the host in each line: `db1 : …` or `db1 is alive`. */
static bool names_host(struct slice line)
{
    (void) next_word(&line);
    line = trimmed(line.text, line.length);
    return (slice_begins(line, ": ") && strchr("[0123456789-x", line.text[2]) != NULL)
           || slice_begins(line, "is alive") || slice_begins(line, "is unreachable");
}

static bool has_single_times(const struct tool_block *b)
{
    return b->forms[FORM_PING].known || b->forms[FORM_FPING].known;
}

/* A block can hold only one call of mtr, and only one summary without single times. */
static bool is_full(const struct tool_block *b)
{
    return b->forms[FORM_MTR_REPORT].known || b->forms[FORM_MTR_RAW].known
           || (b->summary_count > 0 && !has_single_times(b));
}

/* The block that takes more lines about the host, or a new one. */
static struct tool_block *block_of(struct pass *p, const char *host, unsigned line)
{
    for (uint32_t i = 0; *host != '\0' && i < p->count; i++)
        if (strcmp(p->blocks[i]->trips.host, host) == 0 && !is_full(p->blocks[i]))
            return p->blocks[i];
    if (p->count == BLOCKS_MAX) {
        *p->error = (struct file_error){.line = line,
                                        .what = "makes more than 1000 hosts or summaries",
                                        .hint = "give only the measurements between the members"};
        return NULL;
    }
    struct tool_block *b = arena_take(p->reader->arena, sizeof *b);
    if (b == NULL)
        return NULL;
    b->arena = p->reader->arena;
    b->trips = (struct round_trips){.host = host, .address = "", .line = line};
    for (unsigned i = 0; i < TOOL_FORM_COUNT; i++)
        b->forms[i].reader = p->reader;
    return p->blocks[p->count++] = b;
}

/* The block of the line. `before` is that of the line above, or NULL. */
static struct tool_block *choose_block(struct pass *p, struct tool_block *before, struct slice line,
                                       unsigned number)
{
    struct arena *arena = p->reader->arena;
    if (p->by_host && begins_ping(line)) {
        const char *text = arena_text(arena, line.text, line.length);
        struct tool_block *b = text != NULL ? block_of(p, pinged_host(arena, text), number) : NULL;
        if (b != NULL) {
            b->trips.address = pinged_address(arena, text);
            end_call(b);
        }
        return b;
    }
    if (before != NULL && begins_ping(line))
        end_call(before);
    if (p->by_host && names_host(line))
        return block_of(p, host_at(arena, line.text), number);
    return before == NULL || (p->by_host && begins_mtr(before, line)) ? block_of(p, "", number)
                                                                      : before;
}

/* ---- The pass ------------------------------------------------------------------------------ */

static bool read_blocks(struct pass *p, struct slice text)
{
    struct tool_block *b = NULL;
    const char *next = text.text, *end = next + text.length;
    for (unsigned number = 1; next < end; number++) {
        const struct slice line = without_timestamp(next_line(&next, end));
        if (line.length == 0 || slice_begins(line, "Start: ")) /* the date above a report of mtr */
            continue;
        if ((b = choose_block(p, b, line, number)) == NULL)
            return false;
        for (unsigned i = 0; line.text[0] != '#' && i < TOOL_FORM_COUNT; i++) {
            b->forms[i].line = number;
            b->forms[i].known |= readers[i](b, &b->forms[i], line);
        }
    }
    return !p->reader->arena->failed;
}

/* TOOL_FORM_COUNT: the block has no line of a tool. */
static enum tool_form form_of(const struct tool_block *b)
{
    enum tool_form form = FORM_MTR_REPORT;
    while (form < TOOL_FORM_COUNT && !b->forms[form].known)
        form++;
    return form;
}

double loss_each_way(double lost_round_trips)
{
    return 1 - sqrt(1 - lost_round_trips);
}

double loss_of_round_trips(double lost_each_way)
{
    return 1 - (1 - lost_each_way) * (1 - lost_each_way);
}

void set_loss(struct samples *s, double each_way)
{
    s->has_loss = each_way < 1;
    s->loss = s->has_loss ? (uint64_t) (each_way * (double) RATE_ONE) : 0;
}

static bool has_answered(const struct pass *p, const char *host)
{
    for (uint32_t i = 0; i < p->count; i++) {
        const struct tool_block *b = p->blocks[i];
        const enum tool_form form = form_of(b);
        if (strcmp(b->trips.host, host) == 0 && form < TOOL_FORM_COUNT && b->forms[form].count > 0)
            return true;
    }
    return false;
}

/* Counts the probes again, without the hosts that never answer. They are down or behind a filter,
 * which says nothing about the links to the others. */
static bool count_without_silent_hosts(struct samples *s, struct slice text,
                                       struct round_trips *all)
{
    struct pass p = {.reader = s->reader, .by_host = true, .error = &s->refusal};
    if (!read_blocks(&p, text))
        return false;
    all->sent = all->lost = 0;
    for (uint32_t i = 0; i < p.count; i++) {
        struct tool_block *b = p.blocks[i];
        end_block(b);
        if (has_answered(&p, b->trips.host)) {
            all->sent += b->trips.sent;
            all->lost += b->trips.lost;
        }
    }
    return true;
}

bool read_tool_samples(struct samples *s, struct slice text)
{
    struct pass p = {.reader = s->reader, .error = &s->refusal};
    if (!read_blocks(&p, text))
        return false;
    const enum tool_form form = p.count > 0 ? form_of(p.blocks[0]) : TOOL_FORM_COUNT;
    if (form == TOOL_FORM_COUNT)
        return true;
    end_block(p.blocks[0]);
    *s = p.blocks[0]->forms[form];
    s->words.round_trips = true;
    s->has_gaps = p.blocks[0]->has_gaps;
    struct round_trips *trips = &p.blocks[0]->trips;
    const bool has_one_host = form == FORM_MTR_REPORT || form == FORM_MTR_RAW;
    if (trips->lost > 0 && !has_one_host && s->refusal.what == NULL
        && !count_without_silent_hosts(s, text, trips))
        return false;
    if (trips->lost < trips->sent)
        set_loss(s, loss_each_way(trips->lost / trips->sent));
    if (form == FORM_PING && p.blocks[0]->coarse.what != NULL)
        s->refusal = p.blocks[0]->coarse;
    return s->refusal.what == NULL;
}

/* Takes the times of the samples. False: *error is their refusal. */
static bool take_halves(struct round_trips *into, const struct samples *s, struct file_error *error)
{
    for (uint32_t i = 0; !s->is_one_way && i < s->count; i++)
        s->table[i] /= 2;
    into->halves = s->table;
    into->count = s->count;
    *error = s->refusal;
    return s->refusal.what == NULL && !s->reader->arena->failed;
}

static bool finish_block(struct tool_block *b, struct file_error *error)
{
    const enum tool_form form = form_of(b);
    struct samples host = {.line = b->trips.line};
    end_block(b);
    const bool is_named = check_bytes(&host, (struct slice){b->trips.host, strlen(b->trips.host)});
    *error = is_named ? b->miscount : host.refusal;
    if (error->what != NULL || form == TOOL_FORM_COUNT)
        return error->what == NULL;
    struct samples *s = &b->forms[form];
    if ((s->count == 0 || s->refusal.what != NULL) && !has_single_times(b) && b->summary_count == 1
        && b->average > 0 && b->average < 1e9) {
        *s = (struct samples){.reader = s->reader};
        (void) add_sample(s, (int64_t) (b->average * 1e6));
        b->trips.source = TRIPS_AVERAGE;
    } else if (b->coarse.what != NULL) {
        b->trips.source = TRIPS_COARSE;
    } else if (s->count > 0 && (form == FORM_MTR_REPORT || form == FORM_PING_SUMMARY)) {
        b->trips.source = TRIPS_SPREAD;
    }
    return take_halves(&b->trips, s, error);
}

static bool read_column(struct reader *r, struct slice text, struct round_trips *into,
                        struct file_error *error)
{
    struct samples s = {.reader = r, .usual_unit = "ms"};
    (void) read_other_samples(&s, text);
    into->skipped = s.lost_count;
    if (s.loss_count > 0) {
        const double lost = s.loss_sum / s.loss_count;
        into->sent = s.loss_count;
        into->lost = into->sent * (s.is_one_way ? loss_of_round_trips(lost) : lost);
    }
    return take_halves(into, &s, error);
}

struct round_trips *read_measured_trips(struct arena *arena, struct slice text, uint32_t *count,
                                        struct file_error *error)
{
    struct reader reader = {.arena = arena};
    struct pass p = {.reader = &reader, .by_host = true, .error = error};
    *error = (struct file_error){0};
    *count = 0;
    text = plain_text(arena, text);
    if (text.text == NULL)
        return NULL;
    if (is_table_of_times(text) ? block_of(&p, "", 1) == NULL : !read_blocks(&p, text))
        return NULL;
    struct round_trips *list = arena_array(arena, p.count, sizeof *list);
    for (uint32_t i = 0; list != NULL && i < p.count; i++) {
        struct tool_block *b = p.blocks[i];
        const bool of_tool = *b->trips.host != '\0' || form_of(b) != TOOL_FORM_COUNT;
        if (!of_tool && p.count > 1)
            continue; /* a prompt or a date above the first call of a tool */
        if (!finish_block(b, error) || (!of_tool && !read_column(&reader, text, &b->trips, error)))
            return NULL;
        list[(*count)++] = b->trips;
    }
    return list;
}
