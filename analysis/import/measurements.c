/* Reads what ping, fping and mtr print, host by host. The times themselves come from the readers of
 * `empirical(FILE)`. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/import/losses.h"
#include "analysis/import/ping.h"
#include "analysis/import/tree.h"
#include "scenarios/language/samples/lines.h"

#define BLOCKS_MAX 1000u
#define MTR_FIRST_PROBE 33000ul /* mtr numbers its probes from here to 65535, and then again */
#define MTR_LAST_PROBE 65535ul

/* The lines about one host. A summary without single times ends its block, because the readers
 * take only one. */
struct block {
    const char *host, *address;
    char *text;
    size_t length, capacity;
    unsigned *lines; /* the number that each line has in the file */
    size_t line_count, line_capacity;
    unsigned long hop, probe; /* mtr --raw: the farthest hop with an address, and the last probe */
    bool single;              /* has single times of ping or fping */
    bool coarse;              /* has `time<1ms` */
    bool ended;
};

struct blocks {
    struct reader *reader;
    const struct import_file *file;
    struct block *list;
    size_t count, capacity;
};

struct measured *measurements_add(struct reader *reader, struct measurements *m)
{
    if (m->count == m->capacity) {
        const uint32_t capacity = 2 * m->capacity + 16;
        struct measured *list = arena_array(reader->arena, capacity, sizeof *list);
        if (list == NULL)
            return NULL;
        if (m->count > 0)
            memcpy(list, m->list, m->count * sizeof *list);
        m->list = list;
        m->capacity = capacity;
    }
    m->list[m->count] = (struct measured){.from = "", .to = "", .address = "", .lost = NAN};
    return &m->list[m->count++];
}

/* ---- Hosts --------------------------------------------------------------------------------- */

/* The list with room for `needed` items. NULL: there is no memory. */
static void *with_room(struct blocks *b, void *list, size_t size, size_t *capacity, size_t needed)
{
    if (needed <= *capacity)
        return list;
    void *longer = arena_array(b->reader->arena, 2 * needed, size);
    if (longer != NULL && *capacity > 0)
        memcpy(longer, list, *capacity * size);
    *capacity = 2 * needed;
    return longer;
}

/* The block that takes more lines about the host, or a new one. */
static struct block *block_of(struct blocks *b, const char *host, unsigned line)
{
    for (size_t i = 0; *host != '\0' && i < b->count; i++)
        if (!b->list[i].ended && strcmp(b->list[i].host, host) == 0)
            return &b->list[i];
    if (b->count == BLOCKS_MAX) {
        diagnostics_add(b->reader->diagnostics, b->file->name, line, 0, NULL, 0,
                        "give only the measurements between the members",
                        "more than %u hosts or summaries", BLOCKS_MAX);
        return NULL;
    }
    b->list = with_room(b, b->list, sizeof *b->list, &b->capacity, b->count + 1);
    if (b->list == NULL)
        return NULL;
    b->list[b->count] = (struct block){.host = host, .address = ""};
    return &b->list[b->count++];
}

static bool append(struct blocks *b, struct block *block, struct slice line, unsigned number)
{
    /* The last byte stays 0. */
    block->text = with_room(b, block->text, 1, &block->capacity, block->length + line.length + 2);
    block->lines = with_room(b, block->lines, sizeof *block->lines, &block->line_capacity,
                             block->line_count + 1);
    if (block->text == NULL || block->lines == NULL)
        return false;
    memcpy(block->text + block->length, line.text, line.length);
    block->length += line.length;
    block->text[block->length++] = '\n';
    block->lines[block->line_count++] = number;
    return true;
}

/* The host that begins at `text`, without the marks around it and the `%eth0` of IPv6. */
static const char *host_at(struct blocks *b, const char *text)
{
    text += strspn(text, " \t([");
    size_t length = strcspn(text, " \t()],%");
    length -= length > 1 && text[length - 1] == ':' && text[length - 2] != ':';
    return arena_text(b->reader->arena, text, length);
}

/* fping has the host in each line: `db1 : …` or `db1 is alive`. */
static bool names_host(const char *line)
{
    const size_t length = strcspn(line, " ");
    const char *rest = line + length + strspn(line + length, " ");
    return length > 0
           && ((strncmp(rest, ": ", 2) == 0 && strchr("[0123456789-x", rest[2]) != NULL)
               || strncmp(rest, "is alive", 8) == 0 || strncmp(rest, "is unreachable", 14) == 0);
}

/* In other languages, Windows puts words before the host. It is the first word with a dot then. */
static const char *pinged_host(struct blocks *b, const char *line)
{
    const char *at = strncmp(line, "Ping ", 5) == 0   ? strchr(line, '.')
                     : strncmp(line, "PING6", 5) == 0 ? strrchr(line, ' ')
                                                      : strchr(line, ' ');
    while (at != NULL && *at != ' ')
        at--;
    return at != NULL ? host_at(b, at) : "";
}

/* The innermost brackets have the address: `PING db1(db1.example.com (fd00::1)) 56 data bytes`. */
static const char *pinged_address(struct blocks *b, const char *line)
{
    const char *at = strncmp(line, "PING6", 5) == 0 ? NULL : strpbrk(line, ")]");
    while (at != NULL && at > line && *at != '(' && *at != '[')
        at--;
    return at != NULL && at > line ? host_at(b, at) : "";
}

/* The number in `x HOP PROBE` of `mtr --raw`; 0 for other lines. */
static unsigned long probe_of(struct slice line)
{
    return is_mtr(line) && line.text[0] == 'x' ? strtoul(strrchr(line.text, ' '), NULL, 10) : 0;
}

/* Whether another call of mtr begins with the line. */
static bool begins_mtr(const struct block *before, struct slice line)
{
    return slice_begins(line, "HOST: ")
           || (probe_of(line) == MTR_FIRST_PROBE && before->probe != 0
               && before->probe != MTR_LAST_PROBE);
}

/* The block of the line. `before` is that of the line above, or NULL. */
static struct block *choose_block(struct blocks *b, struct block *before, struct slice line,
                                  unsigned number)
{
    const bool ping = begins_ping(line), fping = !ping && names_host(line.text);
    if (!ping && !fping && before != NULL && !begins_mtr(before, line))
        return before;
    const char *host = ping ? pinged_host(b, line.text) : fping ? host_at(b, line.text) : "";
    struct block *block = host != NULL ? block_of(b, host, number) : NULL;
    if (block != NULL && ping)
        block->address = pinged_address(b, line.text);
    return block;
}

/* mtr names each hop, and the last one counts. */
static void take_hop(struct blocks *b, struct block *block, struct slice line)
{
    struct report_hop hop;
    if (find_report_hop(line, &hop)) {
        block->host = host_at(b, hop.host.text);
        block->address = host_at(b, hop.address.text);
        block->ended = true;
    } else if (is_mtr(line) && line.text[0] == 'h') {
        char *address;
        const unsigned long number = strtoul(line.text + 2, &address, 10);
        if (number >= block->hop)
            block->host = host_at(b, address);
        block->hop = number > block->hop ? number : block->hop;
        block->ended = true;
    } else if (probe_of(line) != 0) {
        block->probe = probe_of(line);
    }
}

static bool take_line(struct blocks *b, struct block **block, char *text, unsigned number)
{
    const struct slice line = {text, strlen(text)};
    struct block *now = *block = choose_block(b, *block, line, number);
    if (now == NULL)
        return false;
    char *below = strstr(text, "<1");
    if (below != NULL) {
        *below = '=';
        now->coarse = true;
    }
    take_hop(b, now, line);
    now->single |= (has(line, "seq=") || has(line, " : [")) && has(line, "ms");
    now->ended |= !now->single && has(line, "min/avg/max");
    return now->host != NULL && now->address != NULL && append(b, now, line, number);
}

/* With -D, ping and fping begin a line with `[1767225600.12345] `. */
static struct slice without_timestamp(struct slice line)
{
    if (!slice_begins(line, "["))
        return line;
    const struct slice rest = behind(line, 1 + strspn(line.text + 1, "0123456789."));
    return slice_begins(rest, "] ") ? behind(rest, 2) : line;
}

static bool split(struct blocks *b)
{
    struct block *block = NULL;
    const char *next = b->file->text, *end = next + b->file->length;
    for (unsigned number = 1; next < end; number++) {
        const struct slice line = without_timestamp(next_line(&next, end));
        if (line.length == 0 || slice_begins(line, "Start: ")) /* the date above a report of mtr */
            continue;
        char *text = arena_text(b->reader->arena, line.text, line.length);
        if (text == NULL || !take_line(b, &block, text, number))
            return false;
    }
    return true;
}

/* ---- Times --------------------------------------------------------------------------------- */

static bool keep_one_time(struct reader *reader, struct measured *into, double milliseconds)
{
    into->times = arena_take(reader->arena, sizeof *into->times);
    if (into->times == NULL || !(milliseconds > 0 && milliseconds < 1e9))
        return false;
    into->times[into->count++] = (int64_t) (milliseconds * 1e6 / 2);
    into->doubt = "this summary has no single times, so the scenario has only their average, and "
                  "no spikes; use plain `ping`, `fping -C` or `mtr --raw`";
    return true;
}

/* `db1 : xmt/rcv/%loss = 10/10/0%, min/avg/max = 0.1/0.2/0.4`: all that `fping -q` prints. */
static bool read_summary(struct blocks *b, const struct block *block, struct measured *into)
{
    const char *names = strstr(block->text, "min/avg/max");
    const bool only = names != NULL && strstr(names + 1, "min/avg/max") == NULL;
    const char *at = only ? strchr(names, '=') : NULL;
    at = at != NULL ? strchr(at, '/') : NULL;
    return at != NULL && keep_one_time(b->reader, into, strtod(at + 1, NULL));
}

static bool refuse_at(struct reader *reader, const struct import_file *file, unsigned line,
                      const struct sample_refusal *why)
{
    diagnostics_add(reader->diagnostics, file->name, line, 0, NULL, 0, why->hint, "`%.*s` %s",
                    (int) (why->text.length < 60 ? why->text.length : 60), why->text.text,
                    why->what);
    return false;
}

/* `mtr --json`; the last hop counts. */
static bool read_json(struct reader *reader, struct measurements *into)
{
    struct input input = {.arena = reader->arena, .wrong = reader->diagnostics};
    const struct text text = {.input = &input,
                              .file = into->file,
                              .text = into->file->text,
                              .length = into->file->length,
                              .line = 1};
    const struct tree *report = tree_at(tree_first(tree_parse(&text, true, true), ""), "report");
    const struct tree *hops = tree_at(report, "hubs");
    struct measured *m = hops != NULL && hops->last != NULL ? measurements_add(reader, into) : NULL;
    if (m == NULL)
        return input_good(&input);
    const char *loss = tree_text(hops->last, "Loss%");
    m->to = clean_name(tree_text(report, "mtr.dst"));
    m->address = tree_text(hops->last, "host");
    m->line = hops->last->word.line;
    m->lost = strtod(loss, NULL) / 100;
    m->sent = (uint32_t) strtoul(tree_text(hops->last, "Snt"), NULL, 10);
    if (!(m->lost >= 0 && m->lost <= 1))
        return refuse_at(reader, into->file, m->line,
                         &(struct sample_refusal){.text = {loss, strlen(loss)},
                                                  .what = "is not a loss between 0% and 100%"});
    (void) keep_one_time(reader, m, strtod(tree_text(hops->last, "Avg"), NULL));
    return input_good(&input);
}

static bool refuse_in(struct blocks *b, const struct block *block, const struct sample_refusal *why)
{
    const bool known = why->line > 0 && why->line <= block->line_count;
    return refuse_at(b->reader, b->file, block->lines[known ? why->line - 1 : 0], why);
}

static bool read_block(struct blocks *b, const struct block *block, struct measurements *into)
{
    const struct slice text = {block->text, block->length};
    struct round_trips times;
    struct sample_refusal refusal;
    struct losses losses;
    if (!read_measured_trips(b->reader->arena, text, &times))
        return false;
    if (b->count > 1 && *block->host == '\0' && !times.of_tool)
        return true; /* a prompt or a date above the first call of a tool */
    if (!losses_count(text, &losses, &refusal))
        return refuse_in(b, block, &refusal);
    struct measured *m = measurements_add(b->reader, into);
    if (m == NULL)
        return false;
    m->to = block->host;
    m->address = block->address;
    m->line = block->lines[0];
    m->times = times.halves;
    m->count = times.count;
    m->sent = (uint32_t) fmin(losses.sent, UINT32_MAX);
    m->lost = losses.sent > 0 ? losses.lost / losses.sent : NAN;
    if (block->coarse)
        m->doubt = "this ping shows no fractions of a millisecond; `<1ms` counts as 1 ms";
    else if (!block->single && (has(text, "StDev") || has(text, "dev = ")))
        m->doubt = "this summary has no single times; the scenario has times with the same best, "
                   "worst, average and deviation";
    if (m->count > 0 || (!block->single && read_summary(b, block, m)))
        return true;
    return !b->reader->arena->failed
           && (times.refusal.line == 0 || refuse_in(b, block, &times.refusal));
}

/* ---- Several blocks of one host ------------------------------------------------------------ */

static bool has_same_host(const struct measured *a, const struct measured *b)
{
    return a == b || (*a->to != '\0' && strcmp(a->to, b->to) == 0);
}

/* The sum of `first` and the later measurements of its host. */
static bool join(struct arena *arena, const struct measured *first, const struct measured *end,
                 struct measured *sum)
{
    size_t count = 0;
    double sent = 0, lost = 0;
    for (const struct measured *m = first; m < end; m++)
        count += has_same_host(first, m) ? m->count : 0;
    *sum = *first;
    sum->times = arena_array(arena, count + 1, sizeof *sum->times);
    sum->count = 0;
    for (const struct measured *m = first; sum->times != NULL && m < end; m++) {
        if (!has_same_host(first, m))
            continue;
        for (uint32_t i = 0; i < m->count; i++)
            sum->times[sum->count++] = m->times[i];
        sent += m->sent;
        lost += m->sent > 0 ? m->sent * m->lost : 0;
        sum->doubt = sum->doubt != NULL ? sum->doubt : m->doubt;
    }
    sum->sent = (uint32_t) fmin(sent, UINT32_MAX);
    sum->lost = sent > 0 ? lost / sent : NAN;
    if (sum->times != NULL)
        times_sort(sum->times, sum->count);
    return sum->times != NULL;
}

static bool join_hosts(struct reader *reader, const struct measurements *parts,
                       struct measurements *into)
{
    for (uint32_t i = 0; i < parts->count; i++) {
        const struct measured *part = &parts->list[i], *first = parts->list;
        while (!has_same_host(first, part))
            first++;
        if (first < part)
            continue;
        struct measured *sum = measurements_add(reader, into);
        if (sum == NULL || !join(reader->arena, part, parts->list + parts->count, sum))
            return false;
    }
    return true;
}

bool measurements_read(struct reader *reader, const struct import_file *file,
                       struct measurements *into)
{
    struct blocks blocks = {.reader = reader, .file = file};
    bool good = true;
    *into = (struct measurements){.file = file};
    if (file->text[strspn(file->text, " \r\n")] == '{')
        return read_json(reader, into);
    if (read_site_table(reader, file, into, &good))
        return good;
    if (!split(&blocks))
        return false;
    struct measurements parts = {.file = file};
    for (size_t i = 0; i < blocks.count; i++)
        if (!read_block(&blocks, &blocks.list[i], &parts))
            return false;
    return join_hosts(reader, &parts, into);
}
