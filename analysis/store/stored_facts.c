#include "analysis/store/stored_facts.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/store/earlier_metrics.h"
#include "scenarios/language/read/graft.h"
#include "scenarios/language/read/parameters.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/warnings/unmeasured.h"
#include "sim/cluster/times.h"

struct scenario_facts scenario_facts_of(const struct scenario *s)
{
    return (struct scenario_facts){.is_known = true,
                                   .settle = s->settle,
                                   .timeout = times_timeout(s),
                                   .write_interval = s->workload.interval,
                                   .constants = scenario_constants(s)};
}

struct scenario_facts scenario_facts_of_run(const struct run_record *record)
{
    struct scenario_facts facts = scenario_facts_of(record->scenario);
    if (record->is_extended)
        facts.extension = record->result.ended_at - scenario_end(record->scenario);
    return facts;
}

void stored_facts_put(struct row *row, const struct run_record *record)
{
    const struct scenario_facts facts = scenario_facts_of_run(record);
    row_integer(row, facts.settle);
    row_integer(row, facts.timeout);
    row_integer(row, facts.write_interval);
    row_integer(row, facts.constants);
    row_integer(row, facts.extension);
}

void stored_facts_put_drawn(struct row *row, const struct scenario *s)
{
    const char *const *keys = scenario_drawn_keys(s);
    if (keys[0] == NULL) {
        row_fixed_text(row, "[]");
        return;
    }
    struct arena arena = {0};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    for (size_t i = 0; keys[i] != NULL; i++) {
        putc(i == 0 ? '[' : ',', out);
        json_quote(out, keys[i]);
    }
    putc(']', out);
    row_copied_text(row, builder_close(&b));
    arena_free(&arena);
}

/* ---- Reading --------------------------------------------------------------------------------- */

struct scenario_facts stored_facts_next(struct run_rows *rows, int64_t run)
{
    const struct database_row *row = run_rows_next(rows, run);
    if (row == NULL)
        return (struct scenario_facts){0};
    return (struct scenario_facts){.is_known = true,
                                   .settle = row_number(row, 1),
                                   .timeout = row_number(row, 2),
                                   .write_interval = row_number(row, 3),
                                   .constants = (unsigned) row_number(row, 4),
                                   .extension = row_number(row, 5)};
}

struct scenario_facts stored_facts_rebuilt(const struct stored_scenario *stored)
{
    if (stored->scenario == NULL)
        return (struct scenario_facts){0};
    struct scenario_facts facts = scenario_facts_of(stored->scenario);
    const char *files = stored->scenario->inputs; /* the run has its plug-ins behind them */
    if (stored->has_stand_ins || strncmp(stored->run.inputs, files, strlen(files) - 1) != 0)
        facts.timeout = 0;
    return facts;
}

static bool is_text(const struct yaml *value, const char *text)
{
    return value != NULL && value->kind == YAML_SCALAR && strcmp(value->text, text) == 0;
}

/* Reads only `expect`, because the rest of the scenario may need a program. */
static bool is_written_as_sometimes(struct stored_scenario *stored, const char *text)
{
    if (stored->document == NULL)
        return false;
    struct stored_run *run = &stored->run;
    struct reader r = {.arena = &run->arena,
                       .diagnostics = &stored->wrong,
                       .root = document_tree(stored->document)};
    const struct yaml *list = overridden_value(&r, "expect", run->overrides, run->override_count);
    bool is_sometimes = false;
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        if (is_text(item, text))
            return false;
        if (item->kind == YAML_MAP)
            is_sometimes |= is_text(yaml_find(item, "sometimes", NULL), text);
    }
    return is_sometimes;
}

bool binding_read(struct database *d, int64_t run, struct stored_scenario *stored,
                  struct arena *arena, struct binding_expectations *into, struct failure *failure)
{
    static const char sql[]
        = "SELECT " WITH_PRESENT_NAMES("text") ", sometimes IS NOT NULL FROM expectation"
                                               " WHERE run_id = ?1 AND sometimes IS NOT 1";
    struct database_cursor *rows = cursor_open(d, sql, failure);
    if (rows == NULL)
        return false;
    cursor_bind_number(rows, 1, run);
    bool good = true;
    while (good && cursor_next(rows)) {
        const char *text = row_text(cursor_row(rows), 0);
        const bool is_recorded = row_number(cursor_row(rows), 1) != 0;
        if (text == NULL || binding_has(into, text))
            continue;
        if (!is_recorded && stored->id != run)
            good = stored_scenario_rebuild(d, run, (struct rebuilding){0}, stored, failure);
        if (is_recorded || !is_written_as_sometimes(stored, text)) {
            const char *copy = arena_format(arena, "%s", text);
            ARRAY_APPEND(arena, into->texts, into->count, copy);
        }
    }
    return cursor_close(rows, failure) && good;
}

bool binding_has(const struct binding_expectations *binding, const char *text)
{
    for (size_t i = 0; i < binding->count; i++)
        if (strcmp(binding->texts[i], text) == 0)
            return true;
    return false;
}
