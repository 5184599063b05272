#include "analysis/search/hunt.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/json.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/runner/repeat.h"

struct match {
    uint64_t index;
    bool has_value;
    double value, strength;
};

struct hunt {
    struct arena arena;
    struct progress progress;
    const struct plan *plan;
    const struct expression *expression;
    bool less_is_stronger;
    struct match *matches;
    size_t count;
    uint64_t limit, searched;
};

static bool consume(void *context, uint64_t index, struct run_record *record)
{
    struct hunt *h = context;
    h->searched++;
    progress_say(&h->progress, "searched %" PRIu64 " runs, found %zu", h->searched, h->count);
    if (!expression_shows(h->expression, record->result.metrics))
        return true;
    struct match m = {.index = index};
    m.has_value = expression_value(h->expression, record->result.metrics, &m.value);
    m.strength = h->less_is_stronger ? -m.value : m.value;
    return ARRAY_APPEND(&h->arena, h->matches, h->count, m) && h->count < h->limit;
}

static int strongest_first(const void *a, const void *b)
{
    const struct match *x = a, *y = b;
    if (x->strength != y->strength)
        return x->strength > y->strength ? -1 : 1;
    return (x->index > y->index) - (x->index < y->index);
}

static void print_text(const struct hunt *h, const char *text, const char *command)
{
    text_printf("%zu of %" PRIu64 " runs", h->count, h->searched);
    if (h->plan->shard_count > 1)
        text_printf(" of shard %" PRIu64 "/%" PRIu64, h->plan->shard, h->plan->shard_count);
    text_printf(": %s\n", text);
    for (size_t i = 0; i < h->count; i++) {
        const struct match *m = &h->matches[i];
        const char *variant = h->plan->names[plan_variant(h->plan, m->index)];
        text_printf("  seed %-10" PRIu64, plan_seed(h->plan, m->index));
        if (m->has_value)
            text_printf(*variant == '\0' ? "  %.6g" : "  %-12.6g", m->value);
        text_printf("%s%s\n", *variant == '\0' ? "" : "  ", variant);
    }
    if (command != NULL)
        text_printf("\nRepeat the strongest match: %s\n", command);
}

static void print_json(const struct hunt *h, const char *text, const char *command)
{
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "expression", text);
    json_unsigned(&j, "searched", h->searched);
    json_begin(&j, "matches", '[');
    for (size_t i = 0; i < h->count; i++) {
        const struct match *m = &h->matches[i];
        json_begin(&j, NULL, '{');
        json_unsigned(&j, "seed", plan_seed(h->plan, m->index));
        json_text(&j, "variant", h->plan->names[plan_variant(h->plan, m->index)]);
        json_real(&j, "value", m->has_value, m->value);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_text(&j, "command", command);
    json_end(&j, '}');
}

static enum exit_status report(const struct hunt_request *request, struct hunt *h,
                               enum pool_end end, const char *text)
{
    if (end == POOL_NO_SCENARIO)
        return EXIT_USAGE;
    const char *command = NULL;
    if (h->count > 0) {
        qsort(h->matches, h->count, sizeof *h->matches, strongest_first);
        const uint64_t first = h->matches[0].index;
        command = repeat_command(&h->arena, h->plan->scenarios[plan_variant(h->plan, first)],
                                 plan_seed(h->plan, first));
    }
    if (end == POOL_OUT_OF_MEMORY || h->arena.failed)
        return cli_fail(EXIT_MACHINE, "out of memory");
    if (request->json)
        print_json(h, text, command);
    else if (!request->quiet)
        print_text(h, text, command);
    else if (h->count == 0)
        cli_say("no match in %" PRIu64 " runs: %s", h->searched, text);
    if (end == POOL_INTERRUPTED)
        fprintf(stderr, "interrupted after %" PRIu64 " runs\n", h->searched);
    return h->count > 0 ? EXIT_WELL : EXIT_FAILED;
}

static enum exit_status hunt(const struct hunt_request *request, const struct plan *plan,
                             const char *text)
{
    enum exit_status status;
    struct expression *e = load_expression("--for", text, &status);
    if (e == NULL)
        return status;
    const char *less = strchr(text, '<'), *more = strchr(text, '>');
    struct hunt h = {.progress = progress_begin(request->quiet),
                     .plan = plan,
                     .expression = e,
                     .less_is_stronger = less != NULL && (more == NULL || less < more),
                     .limit = request->limit};
    struct pool_options options = request->pool;
    options.without_hash = true;
    interrupt_catch();
    const enum pool_end end = pool_run(plan, &options, consume, &h);
    progress_end(&h.progress);
    status = report(request, &h, end, text);
    arena_free(&h.arena);
    expression_free(e);
    return status;
}

enum exit_status hunt_seeds(const struct hunt_request *request)
{
    struct loaded loaded;
    struct plan plan;
    enum exit_status status = load_document(request->plan.load.path, &loaded);
    if (status != EXIT_WELL)
        return status;
    status = plan_make(&request->plan, &loaded, &plan);
    if (status == EXIT_WELL) {
        status = hunt(request, &plan, request->condition);
        plan_free(&plan);
    }
    load_free(&loaded);
    return status;
}
