#include "analysis/runner/plan.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/distinct.h"
#include "analysis/base/phrase.h"
#include "analysis/runner/each_fault.h"
#include "scenarios/language/read/absent_store.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/limits.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml_path.h"

#define RANGE_NUMBERS_MAX 100u

/* One --vary: a key and its values. Commas inside brackets do not separate values. */
struct variation {
    const char *key, **values;
    unsigned count;
    struct distinct seen; /* the values, while they are read */
};

static enum exit_status add_value(struct arena *arena, struct variation *v, const char *text,
                                  size_t length)
{
    const char *value = arena_text(arena, text, length);
    ARRAY_APPEND(arena, v->values, v->count, value);
    if (distinct_entry(&v->seen, value, length)->value++ > 0)
        return cli_fail(EXIT_USAGE, "--vary %s has the value %s twice", v->key, value);
    return EXIT_WELL;
}

/* Reads "3..15". A range of times has units, so it stays one value. So does "500..2000": nobody
 * means each of its numbers, and the scenario's reader then says what to write instead. */
static bool read_numbers(const char *text, size_t length, uint64_t *first, uint64_t *last)
{
    const char *digits = "0123456789", *why;
    const size_t dots = strspn(text, digits), rest = dots + strlen("..");
    if (rest >= length || strncmp(text + dots, "..", 2) != 0
        || strspn(text + rest, digits) != length - rest)
        return false;
    return read_count(text, dots, first, &why) && read_count(text + rest, length - rest, last, &why)
           && *first < *last && *last - *first < RANGE_NUMBERS_MAX;
}

/* Adds what stands between two commas. */
static enum exit_status add_item(struct arena *arena, struct variation *v, const char *text,
                                 size_t length)
{
    char limit[LIMIT_TEXT_MAX];
    uint64_t first, last;
    while (length > 1 && text[0] == ' ') {
        text++;
        length--;
    }
    if (!read_numbers(text, length, &first, &last))
        return add_value(arena, v, text, length);
    if (v->count >= limit_infos[LIMIT_VARY].most)
        return cli_fail(EXIT_USAGE, "%s", limit_write(limit, LIMIT_VARY));
    enum exit_status status = EXIT_WELL;
    for (uint64_t i = 0; status == EXIT_WELL && i <= last - first; i++) {
        const struct phrase number = phrase_format("%" PRIu64, first + i);
        status = add_value(arena, v, number.text, strlen(number.text));
    }
    return status;
}

static enum exit_status split(struct arena *arena, const char *text, struct variation *v)
{
    const char *equals = strchr(text, '=');
    if (equals == NULL || equals == text || equals[1] == '\0')
        return cli_fail(EXIT_USAGE,
                        "--vary needs KEY=V1,V2,…, for example network.loss=0%%,1%%,5%%, not `%s`",
                        text);
    text += strspn(text, " ");
    size_t length = (size_t) (equals - text);
    while (length > 1 && text[length - 1] == ' ')
        length--;
    v->key = arena_text(arena, text, length);
    int depth = 0;
    const char *begin = equals + 1;
    for (const char *c = begin;; c++) {
        depth += (*c == '(' || *c == '[' || *c == '{') - (*c == ')' || *c == ']' || *c == '}');
        if (*c != '\0' && (*c != ',' || depth > 0))
            continue;
        if (c == begin)
            return cli_fail(EXIT_USAGE, "--vary %s has an empty value", v->key);
        const enum exit_status status = add_item(arena, v, begin, (size_t) (c - begin));
        if (status != EXIT_WELL || *c == '\0')
            return status;
        begin = c + 1;
    }
}

struct paths {
    const char **all;
    unsigned count;
    unsigned earlier_count; /* the first ones are those of earlier --vary */
};

static void add_path(struct arena *arena, const char *path, struct paths *paths)
{
    for (unsigned i = paths->earlier_count; i < paths->count; i++)
        if (strcmp(paths->all[i], path) == 0)
            return;
    ARRAY_APPEND(arena, paths->all, paths->count, path);
}

/* Adds the keys that one value sets. A mapping for a section sets only its own keys. */
static void add_paths(struct arena *arena, const struct variation *v, const char *text,
                      struct paths *paths)
{
    struct diagnostics ignored = {0}; /* the scenario's reader reports them */
    const struct source source = {"--vary", text, strlen(text)};
    const struct yaml *value = yaml_read(arena, &source, 0, &ignored);
    diagnostics_clear(&ignored);
    if (value == NULL || value->kind != YAML_MAP || strchr(v->key, '.') != NULL) {
        add_path(arena, v->key, paths);
        return;
    }
    for (uint32_t i = 0; i < value->count; i++)
        add_path(arena, arena_format(arena, "%s.%s", v->key, value->entries[i].key->text), paths);
}

static bool replaces(const char *later, const char *earlier)
{
    return path_is_within(earlier, later)
           || (path_chooses_algorithm(later) && path_chooses_algorithm(earlier));
}

/* The variants would be named after values that no run has. */
static enum exit_status refuse_replaced(struct arena *arena, const struct variation *all,
                                        unsigned count)
{
    struct paths paths = {0};
    for (unsigned v = 0; v < count; v++) {
        paths.earlier_count = paths.count;
        for (unsigned i = 0; i < all[v].count; i++)
            add_paths(arena, &all[v], all[v].values[i], &paths);
        for (unsigned later = paths.earlier_count; later < paths.count; later++)
            for (unsigned i = 0; i < paths.earlier_count; i++)
                if (replaces(paths.all[later], paths.all[i]))
                    return cli_fail(
                        EXIT_USAGE,
                        "--vary %s replaces the values of the earlier --vary %s; list all "
                        "values in one --vary",
                        paths.all[later], paths.all[i]);
    }
    return EXIT_WELL;
}

/* The name of a variant: "pre-vote", "network.loss=1%", or "pre-vote, leader crashes,
 * network.loss=1%". `label`, `variant` and `failure` can be NULL. */
static char *name_of(struct arena *arena, const char *label, const char *variant,
                     const char *failure, const struct override *more, unsigned count)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    const char *const parts[] = {label, variant, failure}, *comma = "";
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (parts[i] != NULL) {
            fprintf(out, "%s%s", comma, parts[i]);
            comma = ", ";
        }
    for (unsigned i = 0; i < count; i++, comma = ", ")
        fprintf(out, "%s%s=%s", comma, more[i].key, more[i].value);
    return (char *) (uintptr_t) builder_close(&b);
}

/* With a `failure`, `more` has room for one more change. */
static enum exit_status add_variant(const struct plan_request *request, const struct loaded *loaded,
                                    const char *variant, const struct lone_failure *failure,
                                    struct override *more, unsigned count, struct plan *plan)
{
    enum exit_status status;
    char *name = name_of(&plan->arena, request->label, variant,
                         failure != NULL ? failure->name : NULL, more, count);
    unsigned name_count = plan->variant_count;
    ARRAY_APPEND(&plan->arena, plan->names, name_count, name);
    ARRAY_APPEND(&plan->arena, plan->scenarios, plan->variant_count, NULL);
    if (failure != NULL)
        more[count++] = failure->faults;
    struct scenario *s = load_scenario(&request->load, loaded, variant, more, count, &status);
    if (s == NULL)
        return status;
    s->variant = name;
    plan->scenarios[plan->variant_count - 1] = s;
    return EXIT_WELL;
}

/* Each variant takes time, and memory in proportion to the size of the scenario. `is_varied`: the
 * file alone has fewer variants. */
static enum exit_status admit_variants(uint64_t count, size_t size, bool is_varied)
{
    char text[LIMIT_TEXT_MAX];
    if (count > limit_infos[LIMIT_VARY].most)
        return cli_fail(EXIT_USAGE, "%s, not %s%" PRIu64, limit_write(text, LIMIT_VARY),
                        count == UINT64_MAX ? "more than " : "", count);
    if (is_varied && count > 1 && count > limit_infos[LIMIT_VARY_SIZE].most / (size + 1))
        return cli_fail(EXIT_USAGE, "%s; here, %" PRIu64 " variants have %zu bytes each",
                        limit_write(text, LIMIT_VARY_SIZE), count, size);
    return EXIT_WELL;
}

/* A variant and --vary can change the faults, so each combination has its own failures. */
static enum exit_status add_failures(const struct plan_request *request,
                                     const struct loaded *loaded, const char *variant,
                                     struct override *more, unsigned count, struct plan *plan)
{
    enum exit_status status;
    struct lone_failures failures;
    struct scenario *whole = load_scenario(&request->load, loaded, variant, more, count, &status);
    if (whole == NULL)
        return status;
    ARRAY_APPEND(&plan->arena, plan->undivided, plan->undivided_count, whole);
    whole->variant = name_of(&plan->arena, request->label, variant, NULL, more, count);
    status = each_fault_divide(whole, &plan->arena, &failures);
    if (status == EXIT_WELL)
        status = admit_variants((uint64_t) plan->variant_count + failures.count,
                                document_expanded_size(loaded->document), true);
    for (unsigned i = 0; status == EXIT_WELL && i < failures.count; i++)
        status = add_variant(request, loaded, variant, &failures.all[i], more, count, plan);
    return status;
}

/* Adds every combination of the values. The last key changes fastest. */
static enum exit_status add_product(const struct plan_request *request, const struct loaded *loaded,
                                    const char *variant, const struct variation *all,
                                    unsigned count, struct plan *plan)
{
    struct override *more = arena_array(&plan->arena, (size_t) count + 1, sizeof *more);
    unsigned *at = arena_array(&plan->arena, count, sizeof *at);
    for (;;) {
        for (unsigned i = 0; i < count; i++)
            more[i] = (struct override){.key = all[i].key, .value = all[i].values[at[i]]};
        const enum exit_status status
            = request->each_fault ? add_failures(request, loaded, variant, more, count, plan)
                                  : add_variant(request, loaded, variant, NULL, more, count, plan);
        unsigned digit = count;
        while (digit > 0 && ++at[digit - 1] == all[digit - 1].count)
            at[--digit] = 0;
        if (status != EXIT_WELL || digit == 0)
            return status;
    }
}

/* Counts the variants before any of them is made. */
static enum exit_status count_variants(const struct variation *all, unsigned count,
                                       unsigned variants, size_t size)
{
    uint64_t product = variants == 0 ? 1 : variants;
    for (unsigned i = 0; i < count; i++)
        if (__builtin_mul_overflow(product, all[i].count, &product))
            product = UINT64_MAX;
    return admit_variants(product, size, count > 0);
}

/* Each of its seeds would count twice. */
static enum exit_status refuse_repeated(const struct text_list *variants)
{
    struct distinct seen = {0};
    enum exit_status status = EXIT_WELL;
    for (unsigned i = 0; status == EXIT_WELL && i < variants->count; i++) {
        const char *name = variants->texts[i];
        if (name != NULL && distinct_entry(&seen, name, strlen(name))->value++ > 0)
            status = cli_fail(EXIT_USAGE, "--variant names `%s` twice", name);
    }
    distinct_free(&seen);
    return status;
}

static enum exit_status add_variants(const struct plan_request *request,
                                     const struct loaded *loaded, struct plan *plan)
{
    const struct text_list *vary = &request->vary;
    struct variation *all = arena_array(&plan->arena, vary->count, sizeof *all);
    enum exit_status status = refuse_repeated(&request->variants);
    for (unsigned i = 0; status == EXIT_WELL && i < vary->count; i++)
        status = split(&plan->arena, vary->texts[i], &all[i]);
    for (unsigned i = 0; i < vary->count; i++)
        distinct_free(&all[i].seen);
    if (status == EXIT_WELL)
        status = refuse_replaced(&plan->arena, all, vary->count);
    unsigned variants = document_variant_count(loaded->document);
    const struct text_list *only = &request->variants;
    unsigned wanted = only->count > 0 ? only->count : variants;
    if (status == EXIT_WELL)
        status = count_variants(all, vary->count, wanted, document_expanded_size(loaded->document));
    if (status == EXIT_WELL && wanted == 0)
        status = add_product(request, loaded, NULL, all, vary->count, plan);
    for (unsigned i = 0; status == EXIT_WELL && i < wanted; i++)
        status = add_product(request, loaded,
                             only->count > 0 ? only->texts[i]
                                             : document_variant_name(loaded->document, i),
                             all, vary->count, plan);
    return status;
}

bool plan_has_store(const struct plan *plan)
{
    for (unsigned i = 0; i < plan->variant_count; i++)
        if (plan->scenarios[i]->services > 0)
            return true;
    return false;
}

bool plan_needs_ignore_store(const struct plan *plan)
{
    for (unsigned i = 0; i < plan->variant_count; i++)
        if (scenario_needs_ignore_store(plan->scenarios[i]))
            return true;
    return false;
}

void plan_request_ignore_store(struct arena *arena, struct plan_request *request)
{
    const struct text_list old = request->load.set;
    const char **texts = (const char **) arena_array(arena, (size_t) old.count + 2, sizeof *texts);
    for (unsigned i = 0; i < old.count; i++)
        texts[i] = old.texts[i];
    texts[old.count] = IGNORE_STORE_KEY "=true";
    request->load.set = (struct text_list){texts, old.count + 1};
}

/* Only the scenarios show whether a value of --vary has a store. If one lacks a store that a fault
 * names, all are read again: with the key that allows this, or else for their errors. */
static enum exit_status add_compared_variants(const struct plan_request *request,
                                              const struct loaded *loaded, struct plan *plan)
{
    if (request->vary.count == 0 || request->load.may_lack_store)
        return add_variants(request, loaded, plan);
    const struct plan before = *plan;
    struct plan_request own = *request;
    own.load.may_lack_store = true;
    const enum exit_status status = add_variants(&own, loaded, plan);
    if (status != EXIT_WELL || !plan_needs_ignore_store(plan))
        return status;
    own.load.may_lack_store = false;
    if (plan_has_store(plan))
        plan_request_ignore_store(&plan->arena, &own);
    while (plan->variant_count > before.variant_count)
        scenario_free(plan->scenarios[--plan->variant_count]);
    while (plan->undivided_count > before.undivided_count)
        scenario_free(plan->undivided[--plan->undivided_count]);
    return add_variants(&own, loaded, plan);
}

/* ---- Shards ---------------------------------------------------------------------------------- */

static bool number_from(const char *variable, uint64_t *number)
{
    const char *text = getenv(variable);
    char *end = NULL;
    if (text == NULL || *text < '0' || *text > '9')
        return false;
    *number = strtoull(text, &end, 10);
    return *end == '\0';
}

/* A Slurm array can begin at any number and have a step: --array=10-40:10 is 10, 20, 30, 40. */
static enum exit_status shard_of_slurm(struct plan *plan)
{
    uint64_t task = plan->shard, first = 0, step = 1;
    (void) number_from("SLURM_ARRAY_TASK_MIN", &first);
    if (!number_from("SLURM_ARRAY_TASK_STEP", &step) || step == 0)
        step = 1;
    if (task >= first && (task - first) % step == 0 && (task - first) / step < plan->shard_count) {
        plan->shard = (task - first) / step;
        return EXIT_WELL;
    }
    return cli_fail(EXIT_USAGE,
                    "cannot tell which part of the runs belongs to task %" PRIu64
                    " of this Slurm array of %" PRIu64
                    " tasks; use an array like 0-7, or give --shard I/N",
                    task, plan->shard_count);
}

static enum exit_status shard_of_kubernetes(struct plan *plan)
{
    if (!number_from("JOB_COMPLETION_COUNT", &plan->shard_count))
        return cli_fail(EXIT_USAGE,
                        "this is pod %" PRIu64
                        " of an indexed Kubernetes job, but Kubernetes does not say how many pods "
                        "there are. Add these two lines below `env:` of the container, with the "
                        "number from `completions:`\n"
                        "        - name: JOB_COMPLETION_COUNT\n"
                        "          value: \"8\"\n"
                        "or give --shard %" PRIu64 "/N (--shard 0/1 does all runs in this pod)",
                        plan->shard, plan->shard);
    if (plan->shard < plan->shard_count)
        return EXIT_WELL;
    return cli_fail(EXIT_USAGE,
                    "JOB_COMPLETION_COUNT is %" PRIu64 ", but this is pod %" PRIu64
                    ", counted from 0; set it to the number from `completions:`",
                    plan->shard_count, plan->shard);
}

enum exit_status plan_choose_shard(const struct plan_request *request, struct plan *plan)
{
    if (request->shard_count > 0) {
        plan->shard = request->shard;
        plan->shard_count = request->shard_count;
        return EXIT_WELL;
    }
    if (number_from("SLURM_ARRAY_TASK_ID", &plan->shard)
        && number_from("SLURM_ARRAY_TASK_COUNT", &plan->shard_count))
        return shard_of_slurm(plan);
    if (number_from("JOB_COMPLETION_INDEX", &plan->shard))
        return shard_of_kubernetes(plan);
    plan->shard = 0;
    plan->shard_count = 1;
    return EXIT_WELL;
}

enum exit_status plan_add_file(const struct plan_request *request, const struct loaded *loaded,
                               struct plan *plan)
{
    char text[LIMIT_TEXT_MAX];
    enum exit_status status = add_compared_variants(request, loaded, plan);
    if (status == EXIT_WELL)
        status = admit_variants(plan->variant_count, 0, false);
    if (status == EXIT_WELL
        && plan->seed_count > limit_infos[LIMIT_RUNS].most / plan->variant_count)
        status = cli_fail(EXIT_USAGE, "%s", limit_write(text, LIMIT_RUNS));
    return status;
}

enum exit_status plan_make(const struct plan_request *request, const struct loaded *loaded,
                           struct plan *plan)
{
    *plan = (struct plan){.seed_first = request->seed_first, .seed_count = request->seed_count};
    enum exit_status status = plan_choose_shard(request, plan);
    if (status == EXIT_WELL)
        status = plan_add_file(request, loaded, plan);
    if (status != EXIT_WELL)
        plan_free(plan);
    return status;
}

void plan_free(struct plan *plan)
{
    for (unsigned i = 0; i < plan->variant_count; i++)
        scenario_free(plan->scenarios[i]);
    for (unsigned i = 0; i < plan->undivided_count; i++)
        scenario_free(plan->undivided[i]);
    arena_free(&plan->arena);
    *plan = (struct plan){0};
}

uint64_t plan_run_count(const struct plan *plan)
{
    return plan->variant_count * plan->seed_count;
}

unsigned plan_variant(const struct plan *plan, uint64_t index)
{
    return (unsigned) (index / plan->seed_count);
}

uint64_t plan_seed(const struct plan *plan, uint64_t index)
{
    return plan->seed_first + index % plan->seed_count;
}

bool plan_is_mine(const struct plan *plan, uint64_t index)
{
    return index % plan->shard_count == plan->shard;
}

uint64_t plan_mine(const struct plan *plan, uint64_t n)
{
    return n * plan->shard_count + plan->shard;
}
