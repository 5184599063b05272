#include "analysis/program/learn/probes.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <inttypes.h>
#include <pcre2.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/record/message_fields.h"
#include "analysis/record/program_notes.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"
#include "sim/observer.h"

#define EVENTS_MAX UINT64_C(2000000)
#define LINES_MAX 100000u /* of one probe */
#define LINE_LENGTH_MAX 1000u

struct listener {
    struct probes *probes;
    const struct probe *probe;
    struct heard_line **end;
    uint32_t count;
    uint32_t peers[COMMANDS_MAX]; /* a bit for each node that has exchanged data with this one */
};

/* ---- A run ----------------------------------------------------------------------------------- */

static void hear_line(void *context, const struct program_note *note)
{
    struct listener *l = context;
    struct arena *arena = l->probes->arena;
    const struct span text = {note->value.at, note->value.length};
    if (note->kind != NOTE_LINE_PRINTED || l->count == LINES_MAX || text.length > LINE_LENGTH_MAX
        || role_words_read(text).end == 0)
        return;
    struct heard_line *line = arena_take(arena, sizeof *line);
    const struct span copy = {arena_text(arena, text.text, text.length), text.length};
    if (arena->failed)
        return;
    *line = (struct heard_line){
        .at = note->at, .node = note->node, .text = copy, .words = role_words_read(copy)};
    *l->end = line;
    l->end = &line->next;
    l->count++;
}

static void watch_packet(void *context, const struct world *w, const struct record *r)
{
    struct listener *l = context;
    const struct message_kind *kind = &world_scenario(w)->algorithm->messages[r->detail];
    if (r->at > l->probe->length / 3 * 2 && r->node != r->peer && message_has_data(kind, r->body)) {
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

static const char *scenario_of(const struct probes *p, enum probe_kind kind)
{
    const struct probe *probe = &p->of[kind];
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    fprintf(out,
            "algorithm: %s\ncluster: {nodes: %u}\nduration: %" PRId64 "ns\nsettle: 0s\n"
            "network: {latency: 500us..1ms}\nclock: {offset: 0s..100ms}\n",
            p->name, p->commands->count, probe->length);
    if (kind == PROBE_FAILOVER)
        fprintf(out, "faults: [{at: %" PRId64 "ns, for: %" PRId64 "ns, isolate: n%u}",
                probe->isolated_at, probe->healed_at - probe->isolated_at, probe->isolated + 1u);
    if (kind == PROBE_FAILOVER && probe->restarted_at < probe->length)
        fprintf(out, ", {at: %" PRId64 "ns, for: 1ms, crash: n%u}", probe->restarted_at,
                probe->isolated + 1u);
    if (kind == PROBE_FAILOVER)
        fputs("]\n", out);
    if (kind == PROBE_APART)
        fputs("faults: [{at: 0s, isolate: all}]\n", out);
    return builder_close(&b);
}

static bool listen_to_run(struct probes *p, enum probe_kind kind, struct failure *failure)
{
    struct probe *probe = &p->of[kind];
    struct listener l = {p, probe, .end = &probe->lines};
    const struct observer packets = {&l, INTEREST(DELIVERED), watch_packet, NULL};
    const char *text = scenario_of(p, kind);
    struct diagnostics wrong = {0};
    struct run_record record = {0};
    struct document *document
        = document_open(&(struct source){"probe", text, strlen(text)}, &wrong);
    struct scenario *scenario
        = document != NULL ? document_scenario(document, NULL, NULL, 0, NULL, &wrong) : NULL;
    program_notes_read(hear_line, &l);
    const bool good = scenario != NULL
                          ? run_once(scenario, 1, EVENTS_MAX, &packets, &record, failure)
                          : failure_set(failure, "out of memory");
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

static bool add_statement(struct probes *p, const struct heard_line *line)
{
    const struct role_words *w = &line->words;
    struct arena arena = {0};
    struct builder b;
    if (p->patterns.count == STATEMENTS_MAX || !(w->leads > 0 || w->steps_down || w->stands))
        return true;
    shape_write(builder_open(&b, &arena), line->text, w, p->commands);
    const char *pattern = builder_close(&b);
    const struct distinct_text *entry
        = arena.failed ? NULL : distinct_entry(&p->patterns, pattern, strlen(pattern));
    if (entry != NULL && p->examples[entry->number] == NULL)
        p->examples[entry->number] = line;
    arena_free(&arena);
    return entry != NULL;
}

/* A pattern can also match the lines of other statements, as it will in the server file. */
static bool match_statement(struct probes *p, unsigned number, pcre2_match_data *data)
{
    const char *text = p->patterns.texts[number].text, *term = strstr(text, "{term}");
    if (term != NULL)
        text = builder_format(p->arena, "%.*s%s%s", (int) (term - text), text,
                              line_parts[PART_TERM].expression, term + strlen("{term}"));
    int error;
    size_t offset;
    pcre2_code *code = pcre2_compile((PCRE2_SPTR) text, PCRE2_ZERO_TERMINATED,
                                     PCRE2_CASELESS | PCRE2_NEVER_UTF, &error, &offset, NULL);
    bool good = code != NULL;
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++)
        for (struct heard_line *line = probe->lines; good && line != NULL; line = line->next) {
            if (line->tried > number)
                continue;
            const int found = pcre2_match(code, (PCRE2_SPTR) line->text.text, line->text.length, 0,
                                          PCRE2_NOTEMPTY, data, NULL);
            if (found >= 0)
                statements_add(&line->matches, number);
            line->tried++;
            good = found != PCRE2_ERROR_NOMEMORY;
        }
    pcre2_code_free(code);
    return good;
}

bool probes_run(struct probes *p, enum probe_kind kind, const struct probe *plan,
                struct failure *failure)
{
    p->of[kind] = *plan;
    if (!listen_to_run(p, kind, failure))
        return false;
    pcre2_match_data *data = pcre2_match_data_create(1, NULL);
    bool good = data != NULL;
    for (const struct heard_line *line = p->of[kind].lines; good && line != NULL; line = line->next)
        good = add_statement(p, line);
    for (unsigned i = 0; good && i < p->patterns.count; i++)
        good = match_statement(p, i, data);
    pcre2_match_data_free(data);
    p->arena->failed |= !good;
    return arena_check(p->arena, failure);
}

void probes_free(struct probes *p)
{
    distinct_free(&p->patterns);
}
