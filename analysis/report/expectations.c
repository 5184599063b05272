/* The report's section of expectations: one row for each, with the variants that fail it. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/report/report.h"
#include "analysis/store/read/figures.h"

struct outcome { /* of one expectation in the runs of one variant */
    uint64_t passed, failed, undecided;
    bool has_example;
    int64_t seed, run; /* the first run that did not pass */
};

struct expected {
    const char *text;
    struct outcome *outcomes; /* one for each variant */
    bool sometimes;           /* one run that passes is enough */
    bool is_skipped;          /* no run had anything to measure */
};

struct expectations {
    struct report *report;
    struct expected *all; /* in the order of their first runs */
    unsigned count, last; /* `last`: the one of the row before */
};

/* Begins behind the last one, because most runs have the same list. */
static struct expected *find(struct expectations *e, const char *text)
{
    for (unsigned i = 0; i < e->count; i++) {
        e->last = e->last + 1 < e->count ? e->last + 1 : 0;
        if (strcmp(e->all[e->last].text, text) == 0)
            return &e->all[e->last];
    }
    struct arena *arena = &e->report->arena;
    const struct expected new
        = {.text = arena_format(arena, "%s", text),
           .outcomes = arena_array(arena, e->report->groups.count, sizeof *new.outcomes)};
    e->last = e->count;
    ARRAY_APPEND(arena, e->all, e->count, new);
    return &e->all[e->last];
}

static void take_example(struct expectations *e, const struct stored_expectation *row)
{
    uint32_t group = groups_of(&e->report->groups, row->run);
    if (group == GROUP_NONE)
        return;
    struct expected *expected = find(e, row->text);
    struct outcome *o = &expected->outcomes[group];
    if (!row->passed && !o->has_example)
        *o = (struct outcome){.has_example = true, .seed = row->seed, .run = row->run};
}

static void take_counts(struct outcome *o, const struct expectation_runs *runs)
{
    /* Before 0.12.0, a `sometimes` without a value was stored as passed. */
    const uint64_t unearned = runs->sometimes ? runs->unmeasured : 0;
    o->passed = runs->passed - unearned;
    o->failed = runs->failed + unearned;
    o->undecided = runs->is_excused ? 0 : runs->undecided;
}

/* A text can bind in one variant, and be a `sometimes` in another. There, no run fails it. */
static void take_checks(struct expectations *e)
{
    const struct checks *checks = e->report->checks;
    for (size_t i = 0; i < checks->expectation_count; i++) {
        const struct checked_expectation *checked = &checks->expectations[i];
        struct expected *own = find(e, checked->text);
        own->sometimes = checked->sometimes;
        own->is_skipped = !checked->sometimes && checked->worst == CHECK_SKIPPED;
        for (uint32_t k = 0; k < e->report->groups.count; k++) {
            if (checked->of[k].sometimes != own->sometimes)
                continue;
            take_counts(&own->outcomes[k], &checked->of[k]);
            own->is_skipped &= checked->of[k].result != CHECK_PASSED;
        }
    }
}

static bool holds(const struct report *r, const struct expected *e)
{
    bool shown = false, broken = false;
    for (uint32_t i = 0; i < r->groups.count; i++) {
        shown = shown || e->outcomes[i].passed > 0;
        broken = broken || e->outcomes[i].failed + e->outcomes[i].undecided > 0;
    }
    return e->sometimes ? shown : !broken;
}

static void write_variant(struct report *r, FILE *out, const struct expected *e, uint32_t group)
{
    const struct outcome *o = &e->outcomes[group];
    uint64_t runs = o->passed + o->failed + o->undecided;
    fprintf(out, "<p><b>%s</b> %s in %" PRIu64 " of %" PRIu64 " runs", report_variant(r, group),
            o->failed > 0 ? "FAIL" : "undecided", o->failed > 0 ? o->failed : o->undecided, runs);
    if (o->failed > 0 && o->undecided > 0)
        fprintf(out, ", undecided in %" PRIu64, o->undecided);
    fprintf(out, ", first seed %" PRId64 ": ", o->seed);
    report_repeat(r, out, "why", o->run, e->text);
    fputs("</p>", out);
}

static void add_row(struct report *r, struct grid *g, const struct expected *e)
{
    bool good = holds(r, e);
    uint64_t passed = 0, runs = 0;
    uint32_t entries = 0, entry = 0;
    for (uint32_t i = 0; i < r->groups.count; i++) {
        passed += e->outcomes[i].passed;
        runs += e->outcomes[i].passed + e->outcomes[i].failed + e->outcomes[i].undecided;
        entries += e->outcomes[i].failed + e->outcomes[i].undecided > 0;
    }
    GRID_CELL(g, .row_kind = good ? "pass" : "alert",
              .markup = arena_format(&r->arena, "%s<code>%s</code>",
                                     e->sometimes ? "sometimes: " : "", report_text(r, e->text)));
    const char *verdict = good ? "<strong>PASS</strong>" : "<strong>FAIL</strong>";
    GRID_CELL(g, .markup = e->is_skipped ? "<strong>SKIP</strong>" : verdict);
    struct builder b;
    FILE *out = builder_open(&b, &r->arena);
    if (e->sometimes)
        fprintf(out, "true in %" PRIu64 " of %" PRIu64 " runs", passed, runs);
    else if (e->is_skipped)
        fputs("no run had anything to measure", out);
    else if (good)
        fprintf(out, "%" PRIu64 " of %" PRIu64 " runs passed", passed, runs);
    else
        fprintf(out, "%" PRIu64 " of %" PRIu64 " runs did not pass", runs - passed, runs);
    for (uint32_t i = 0; !e->sometimes && i < r->groups.count; i++) {
        if (e->outcomes[i].failed + e->outcomes[i].undecided == 0)
            continue;
        if (report_entry(out, entry++, entries))
            write_variant(r, out, e, i);
    }
    report_entries_end(out, entry);
    GRID_CELL(g, .markup = builder_close(&b));
}

bool report_expectations(struct report *r)
{
    struct expectations e = {.report = r};
    struct stored_expectation row;
    struct selection rows = select_expectations(r->database, &row, r->failure);
    while (selection_next(&rows))
        take_example(&e, &row);
    if (!selection_close(&rows))
        return false;
    if (e.count == 0)
        return true;
    take_checks(&e);
    struct grid g = {.arena = &r->arena, .alignment = "lll", .heading_count = 1};
    GRID_ROW(&g, "expectation", "verdict", "runs, and variants that did not pass");
    bool all_hold = true;
    for (unsigned i = 0; i < e.count; i++) {
        add_row(r, &g, &e.all[i]);
        all_hold = all_hold && holds(r, &e.all[i]);
    }
    report_section(r, "Expectations", !all_hold);
    grid_write_html(r->out, &g, "Expectations", "plain");
    fputs("</details>\n", r->out);
    return true;
}
