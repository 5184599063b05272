#include "analysis/program/learn/probes.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <inttypes.h>
#include <pcre2.h>
#include <string.h>

#include "analysis/base/colour_code.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/record/message_fields.h"
#include "analysis/record/program_notes.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"
#include "sim/assert.h"
#include "sim/observer.h"

#define EVENTS_MAX UINT64_C(2000000)
#define LINES_MAX 100000u /* of one probe, with words about roles and without */
#define LINE_LENGTH_MAX 1000u
#define REPEATS_MIN 5u /* lines of one node */

struct listener {
    struct probes *probes;
    struct probe *probe;
    struct heard_line **end;
    uint32_t role_line_count, other_line_count;
    uint32_t peers[COMMANDS_MAX]; /* a bit for each node that has exchanged data with this one */
};

/* ---- A run ----------------------------------------------------------------------------------- */

static void hear_line(void *context, const struct program_note *note)
{
    struct listener *l = context;
    struct arena *arena = l->probes->arena;
    const struct span printed = {note->value.at, note->value.length};
    if (note->kind != NOTE_LINE_PRINTED || printed.length == 0 || printed.length > LINE_LENGTH_MAX)
        return;
    char plain[LINE_LENGTH_MAX];
    const struct span text = {plain, colour_codes_remove(plain, printed.text, printed.length)};
    uint32_t *count = role_words_read(text).end > 0 ? &l->role_line_count : &l->other_line_count;
    if (*count == LINES_MAX)
        return;
    struct heard_line *line = arena_take(arena, sizeof *line);
    const struct span copy = {arena_text(arena, text.text, text.length), text.length};
    *line = (struct heard_line){
        .at = note->at, .node = note->node, .text = copy, .words = role_words_read(copy)};
    if (printed.length > text.length)
        line->coloured
            = (struct span){arena_text(arena, printed.text, printed.length), printed.length};
    *l->end = line;
    l->end = &line->next;
    ++*count;
}

static void watch_run(void *context, const struct world *w, const struct record *r)
{
    struct listener *l = context;
    const struct message_kind *kinds = world_scenario(w)->algorithm->messages;
    const bool has_data = r->kind == RECORD_DELIVERED && r->node != r->peer
                          && message_has_data(&kinds[r->detail], r->body);
    if (has_data && r->at < l->probe->talks_from)
        l->probe->talks_from = r->at;
    if (has_data && r->at > l->probe->length / 3 * 2) {
        l->peers[r->node] |= UINT32_C(1) << r->peer;
        l->peers[r->peer] |= UINT32_C(1) << r->node;
    }
    if (progress_is_due(l->probes->progress))
        progress_say(l->probes->progress, "learning the log: %s of %s simulated",
                     phrase_time(r->at).text, phrase_time(l->probe->length).text);
}

static node_id find_hub(const struct listener *l)
{
    node_id hub = NODE_NONE;
    for (node_id id = 0; id < l->probes->commands->count; id++) {
        if (__builtin_popcount(l->peers[id]) > 1 && hub != NODE_NONE)
            return NODE_NONE;
        hub = __builtin_popcount(l->peers[id]) > 1 ? id : hub;
    }
    return hub;
}

/* A program that seeds its timeouts from the time of day may need clocks that are far apart. */
static const char *clock_offset(const struct probes *p)
{
    return p->seed % 2 == 0 ? "0s..24h" : "0s..100ms";
}

static const char *victims_of(const struct probes *p, enum probe_kind kind)
{
    const node_id chosen = p->of[kind].isolated;
    if (kind != PROBE_ALONE)
        return kind == PROBE_APART ? "all" : arena_format(p->arena, "n%u", chosen + 1u);
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    unsigned count = 0;
    for (node_id id = 0; id < p->commands->count; id++)
        if (id != chosen)
            fprintf(out, "%sn%u", count++ == 0 ? "[" : ", ", id + 1u);
    fputc(']', out);
    return builder_close(&b);
}

static const char *scenario_of(const struct probes *p, enum probe_kind kind)
{
    const struct probe *probe = &p->of[kind];
    const char *victims = victims_of(p, kind);
    const bool kills = kind == PROBE_KILL || kind == PROBE_ALONE;
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    fprintf(out,
            "algorithm: %s\ncluster: {nodes: %u}\nduration: %" PRId64 "ns\nsettle: 0s\n"
            "network: {latency: 500us..1ms}\nclock: {offset: %s}\n",
            p->name, p->commands->count, probe->length, clock_offset(p));
    if (kind == PROBE_CALM)
        return builder_close(&b);
    fprintf(out, "faults:\n  - {at: %" PRId64 "ns, %s: %s", probe->isolated_at,
            kills ? "kill" : "isolate", victims);
    if (probe->healed_at < probe->length)
        fprintf(out, ", for: %" PRId64 "ns", probe->healed_at - probe->isolated_at);
    fputs("}\n", out);
    if (probe->restarted_at < probe->length)
        fprintf(out, "  - {at: %" PRId64 "ns, for: 1ms, crash: %s}\n", probe->restarted_at,
                victims);
    return builder_close(&b);
}

static bool listen_to_run(struct probes *p, enum probe_kind kind, struct failure *failure)
{
    struct probe *probe = &p->of[kind];
    struct listener l = {p, probe, .end = &probe->lines};
    const struct observer packets = {&l, UINT64_MAX, watch_run, NULL};
    const char *text = scenario_of(p, kind);
    struct diagnostics wrong = {0};
    struct run_record record = {0};
    struct document *document
        = document_open(&(struct source){"probe", text, strlen(text)}, &wrong);
    struct scenario *scenario
        = document != NULL ? document_scenario(document, NULL, NULL, 0, NULL, &wrong) : NULL;
    program_notes_read(hear_line, &l);
    const bool good = scenario != NULL
                          ? run_once(scenario, p->seed, EVENTS_MAX, &packets, &record, failure)
                          : failure_set(failure, "the scenario of a probe is invalid: %s",
                                        wrong.count > 0 ? wrong.items[0].message : text);
    program_notes_read(NULL, NULL);
    progress_end(p->progress);
    probe->hub = find_hub(&l);
    if (record.server_notes != NULL)
        probe->notes = *record.server_notes;
    const bool has_failed = good && record.result.status == WORLD_BROKEN_RULE;
    run_record_free(&record);
    scenario_free(scenario);
    document_free(document);
    diagnostics_clear(&wrong);
    return good && (!has_failed || failure_set_user(failure, "the program failed in a probe"));
}

/* ---- Statements ------------------------------------------------------------------------------ */

/* `line` NULL: the statement of the plain text. */
static unsigned add_statement(struct probes *p, const struct heard_line *line, struct span text)
{
    struct arena arena = {0};
    struct builder b;
    const uint32_t known = p->patterns.count;
    if (known == STATEMENTS_MAX)
        return NO_STATEMENT;
    if (line != NULL)
        shape_write(builder_open(&b, &arena), text, &line->words, p->commands);
    else
        shape_write_plain(builder_open(&b, &arena), text);
    const char *pattern = builder_close(&b);
    const struct distinct_text *entry = distinct_entry(&p->patterns, pattern, strlen(pattern));
    arena_free(&arena);
    if (p->patterns.count > known)
        p->statements[known] = (struct statement){
            line == NULL ? arena_text(p->arena, text.text, text.length) : NULL, .example = line};
    return entry->number;
}

static void note_match(struct probes *p, unsigned number, struct heard_line *line)
{
    struct statement *s = &p->statements[number];
    statements_add(&line->matches, number);
    s->example = s->example != NULL ? s->example : line;
    s->lacks_term |= line->words.term.length == 0;
}

static bool matches(const pcre2_code *code, struct span text, pcre2_match_data *data)
{
    if (text.length == 0)
        return false;
    const int found
        = pcre2_match(code, (PCRE2_SPTR) text.text, text.length, 0, PCRE2_NOTEMPTY, data, NULL);
    if (found == PCRE2_ERROR_NOMEMORY)
        memory_is_out();
    return found >= 0;
}

/* A pattern can also match the lines of other statements, as it will in the server file. */
static void match_statement(struct probes *p, unsigned number, pcre2_match_data *data)
{
    const char *text = p->patterns.texts[number].text, *term = strstr(text, "{term}");
    if (term != NULL)
        text = arena_format(p->arena, "%.*s%s%s", (int) (term - text), text,
                            line_parts[PART_TERM].expression, term + strlen("{term}"));
    int error;
    size_t offset;
    pcre2_code *code = pcre2_compile((PCRE2_SPTR) text, PCRE2_ZERO_TERMINATED,
                                     PCRE2_CASELESS | PCRE2_NEVER_UTF, &error, &offset, NULL);
    if (error == PCRE2_ERROR_HEAP_FAILED)
        memory_is_out();
    sim_assert(code != NULL);
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++)
        for (struct heard_line *line = probe->lines; line != NULL; line = line->next) {
            if (line->tried > number)
                continue;
            if (matches(code, line->text, data) || matches(code, line->coloured, data))
                note_match(p, number, line);
            line->tried = number + 1;
        }
    pcre2_code_free(code);
}

static void match_statements(struct probes *p, unsigned first)
{
    pcre2_match_data *data = memory_needed(pcre2_match_data_create(1, NULL));
    for (unsigned i = first; i < p->patterns.count; i++)
        match_statement(p, i, data);
    pcre2_match_data_free(data);
}

bool probes_run(struct probes *p, enum probe_kind kind, const struct probe *plan,
                struct failure *failure)
{
    p->of[kind] = *plan;
    p->of[kind].talks_from = SIM_FOREVER;
    if (!listen_to_run(p, kind, failure))
        return false;
    EACH_LINE(line, &p->of[kind])
    {
        if (line->words.leads > 0 || line->words.steps_down || line->words.stands)
            (void) add_statement(p, line, line->text);
    }
    match_statements(p, 0);
    return true;
}

unsigned probes_add_text(struct probes *p, struct span text)
{
    const uint32_t known = p->patterns.count;
    const unsigned number = add_statement(p, NULL, text);
    if (p->patterns.count > known)
        match_statements(p, known);
    return number;
}

void probes_free(struct probes *p)
{
    distinct_free(&p->patterns);
}

/* ---- Who prints what ------------------------------------------------------------------------- */

struct printing printing_of(const struct probe *probe, unsigned statement, sim_ns from, sim_ns to,
                            uint32_t nodes)
{
    struct printing p = {0};
    EACH_LINE(line, probe)
    {
        const uint32_t node = node_bit(line->node);
        const bool is_wanted = line->at >= from && line->at < to && (nodes & node) != 0;
        if (is_wanted && statements_have(&line->matches, statement))
            p = (struct printing){p.first != NULL ? p.first : line, line, p.nodes | node,
                                  p.count + 1};
    }
    return p;
}

struct printing printing_in(const struct probes *p, enum probe_kind kind, unsigned statement)
{
    const sim_ns end = kind == PROBE_CALM ? SIM_FOREVER : p->of[kind].healed_at;
    return printing_of(&p->of[kind], statement, 0, end, ALL_NODES);
}

struct printing printing_of_successors(const struct probe *loss, unsigned statement)
{
    return printing_of(loss, statement, loss->isolated_at, loss->healed_at,
                       ~node_bit(loss->isolated));
}

bool printing_follows_loss(const struct probe *loss, const struct heard_line *line)
{
    return line->at >= loss->isolated_at && line->at < loss->healed_at
           && line->node != loss->isolated;
}

bool printing_is_shared(const struct probes *p, const struct probe *probe, unsigned statement)
{
    const struct heard_line *before = NULL;
    EACH_LINE(line, probe)
    {
        const bool counts = probe == &p->of[PROBE_CALM] || printing_follows_loss(probe, line);
        if (!counts || !statements_have(&line->matches, statement))
            continue;
        if (before != NULL && before->node != line->node && line->at - before->at < SAME_WIN)
            return true;
        before = line;
    }
    return false;
}

bool printing_repeats(struct printing printing)
{
    return printing.count >= REPEATS_MIN * (unsigned) __builtin_popcount(printing.nodes);
}

bool printing_retries_alone(const struct probes *p, unsigned statement)
{
    const struct printing apart = printing_in(p, PROBE_APART, statement);
    return apart.count > (unsigned) __builtin_popcount(apart.nodes)
           && !printing_repeats(printing_in(p, PROBE_CALM, statement));
}
