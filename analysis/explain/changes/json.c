/* A table of changes as JSON; see print.h. */
#include <inttypes.h>
#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/columns.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/print.h"

static const char *const verdicts[]
    = {[CHANGE_HELPS] = "helps", [CHANGE_TRADE_OFF] = "trade_off", [CHANGE_FIX] = "fix"};
static const char *const outcomes[] = {[CHANGES_NOT_TRIED] = "not_tried",
                                       [CHANGES_OTHER_INCIDENT] = "other_incident",
                                       [CHANGES_RARE] = "rare",
                                       [CHANGES_GUESSED] = "guessed",
                                       [CHANGES_JUDGED] = "judged"};
static const char *const probes[PROBE_COUNT + 1]
    = {[PROBE_CRASH] = "crash", [PROBE_ISOLATION] = "isolation"};

static void put_set(struct json *j, struct change_table *t, const struct fix_changes *set)
{
    for (unsigned i = 0; i < set->count; i++)
        json_text(j, NULL,
                  builder_format(&t->arena, "%s=%s", set->list[i].key, set->list[i].value));
}

static void put_seeds(struct json *j, const struct change_table *t, unsigned runs)
{
    const struct phrase seeds = phrase_format("%" PRIu64 "..%" PRIu64, t->seed, t->seed + runs - 1);
    json_text(j, "seeds", runs > 0 ? seeds.text : NULL);
}

static void put_figures(struct json *j, const char *key, struct change_table *t,
                        const struct change_row *row)
{
    const struct change_columns all = change_columns_of(t);
    json_begin(j, key, '[');
    for (const struct change_column *c = all.list; t->row_count > 0 && c < all.list + all.count;
         c++) {
        const struct change_probe *probe = c->probe < PROBE_COUNT ? &row->probes[c->probe] : NULL;
        const double value = change_column_value(c, row);
        json_begin(j, NULL, '{');
        json_text(j, "metric", change_metrics[c->figure].name);
        json_real(j, "mean", isfinite(value), value);
        json_text(j, "probe", probes[c->probe]);
        put_seeds(j, t, probe != NULL ? probe->sample.runs : row->sample.runs);
        json_begin(j, "set", '[');
        put_set(j, t, &row->remedy.changes);
        if (probe != NULL)
            put_set(j, t, &probe->set);
        json_end(j, ']');
        json_end(j, '}');
    }
    json_end(j, ']');
}

void change_write_fix(struct json *j, const struct change_table *t, const struct change_row *row,
                      struct arena *arena)
{
    struct builder b;
    fix_changes_write_json(j, &row->remedy.changes);
    json_begin(j, "removes", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (change_halves(t, row, kind))
            json_text(j, NULL, problem_kind_keys[kind]);
    json_end(j, ']');
    change_write_cost(builder_open(&b, arena), "", t, row);
    json_text(j, "cost", builder_close(&b));
    json_text(j, "source", row->remedy.source);
}

static void put_tried(struct json *j, struct change_table *t)
{
    const struct change_problem *worst = t->problem_count > 0 ? &t->problems[0] : NULL;
    json_begin(j, "changes_tried", '{');
    json_text(j, "outcome", outcomes[t->outcome]);
    json_number(j, "count", t->tried);
    put_seeds(j, t, t->written.sample.runs);
    json_text(j, "mark", worst != NULL && worst->is_marked ? problem_keys[worst->topic] : NULL);
    json_text(j, "metric", worst != NULL ? change_metrics[worst->figure].name : NULL);
    json_number(j, "problem_runs", worst != NULL ? change_runs_with_problem(t) : 0);
    json_unsigned(j, "events", t->events);
    put_figures(j, "as_written", t, &t->written);
    json_end(j, '}');
}

void change_table_write_json(struct json *j, struct change_table *t)
{
    json_begin(j, "changes", '[');
    for (unsigned i = 0; i < t->row_count; i++) {
        json_begin(j, NULL, '{');
        json_begin(j, "set", '[');
        put_set(j, t, &t->rows[i]->remedy.changes);
        json_end(j, ']');
        json_text(j, "verdict", verdicts[t->rows[i]->verdict]);
        put_figures(j, "figures", t, t->rows[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_tried(j, t);
    json_begin(j, "cures", '[');
    for (unsigned i = 0; i < t->row_count; i++) {
        json_begin(j, NULL, '{');
        change_write_fix(j, t, t->rows[i], &t->arena);
        json_end(j, '}');
    }
    json_end(j, ']');
}
