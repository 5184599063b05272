#include "scenarios/language/simulation.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/expression/expression.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena_failure.h"
#include "sim/world.h"

#define FILE_SIZE_MAX ((size_t) 16 << 20) /* above the language's own limit, which it reports */

struct simulation {
    FILE *errors;
    char *path, *text;
    struct source source;
    struct document *document;
    struct scenario *scenario; /* as the file has it */
    struct scenario *drawn;    /* of the last seed, if the scenario has `draw:`; else NULL */
    struct world *world;       /* of `drawn`, or else of `scenario` */
    const struct run_result *result;
};

static void *resize(void *, void *old, size_t, size_t new_size)
{
    if (new_size > 0)
        return arena_noted(realloc(old, new_size));
    free(old);
    return NULL;
}

static bool fail(const struct simulation *s, const char *why)
{
    sim_assert(s->errors != NULL);
    fprintf(s->errors, "%s: %s\n", s->path == NULL ? "conclave" : s->path, why);
    return false;
}

static bool fail_with(const struct simulation *s, struct diagnostics *wrong)
{
    bool out_of_memory = wrong->out_of_memory;
    diagnostics_print(wrong, s->errors);
    diagnostics_clear(wrong);
    return out_of_memory ? fail(s, "out of memory") : false;
}

static bool read_file(struct simulation *s)
{
    FILE *file = fopen(s->path, "rb");
    if (file == NULL && errno == ENOMEM)
        arena_note_failure();
    if (file == NULL)
        return fail(s, strerror(errno));
    size_t capacity = 1 << 16, length = 0;
    s->text = arena_noted(malloc(capacity));
    while (s->text != NULL) {
        length += fread(s->text + length, 1, capacity - length, file);
        if (length < capacity || capacity >= FILE_SIZE_MAX)
            break;
        char *grown = arena_noted(realloc(s->text, 2 * capacity));
        if (grown == NULL)
            free(s->text);
        s->text = grown;
        capacity *= 2;
    }
    bool failed = ferror(file) != 0;
    int error = errno;
    (void) fclose(file);
    if (s->text == NULL)
        return fail(s, "out of memory");
    s->source = (struct source){.name = s->path, .text = s->text, .length = length};
    return !failed || fail(s, strerror(error));
}

static bool read_scenario(struct simulation *s)
{
    struct diagnostics wrong = {0};
    s->document = document_open(&s->source, &wrong);
    if (s->document != NULL)
        s->scenario = document_scenario(s->document, NULL, NULL, 0, NULL, &wrong);
    return s->scenario != NULL || fail_with(s, &wrong);
}

struct simulation *simulation_open(const char *path, FILE *errors)
{
    sim_assert(path != NULL);
    sim_assert(errors != NULL);
    struct simulation *s = arena_noted(calloc(1, sizeof *s));
    if (s == NULL) {
        fprintf(errors, "%s: out of memory\n", path);
        return NULL;
    }
    s->errors = errors;
    s->path = arena_noted(strdup(path));
    if (s->path == NULL)
        fail(s, "out of memory");
    else if (read_file(s) && read_scenario(s))
        return s;
    simulation_close(s);
    return NULL;
}

void simulation_close(struct simulation *s)
{
    if (s == NULL)
        return;
    world_destroy(s->world);
    scenario_free(s->drawn);
    scenario_free(s->scenario);
    if (s->document != NULL)
        document_free(s->document);
    free(s->text);
    free(s->path);
    free(s);
}

/* Makes the scenario that the seed draws. The world of the last seed does not fit it. */
static bool draw(struct simulation *s, uint64_t seed)
{
    struct diagnostics wrong = {0};
    world_destroy(s->world);
    s->world = NULL;
    scenario_free(s->drawn);
    s->drawn = scenario_of_seed(s->scenario, seed, &wrong);
    return s->drawn != NULL || fail_with(s, &wrong);
}

const struct run_result *simulation_run(struct simulation *s, uint64_t seed)
{
    s->result = NULL;
    if (scenario_draws(s->scenario) && !draw(s, seed))
        return NULL;
    const struct sim_memory memory = {.resize = resize};
    if (s->world == NULL)
        s->world = world_create(&memory, s->drawn != NULL ? s->drawn : s->scenario, NULL, 0, NULL);
    if (s->world != NULL) {
        world_reset(s->world, seed);
        (void) world_run(s->world, SIM_FOREVER, UINT64_MAX);
        s->result = world_finish(s->world);
    }
    if (s->result == NULL || s->result->status == WORLD_OUT_OF_MEMORY) {
        s->result = NULL;
        fail(s, "out of memory");
    }
    return s->result;
}

double simulation_metric(const struct simulation *s, const char *name)
{
    uint32_t index = metric_find(name, strlen(name));
    if (s->result == NULL || index == UINT32_MAX || !s->result->metrics[index].defined)
        return NAN;
    return s->result->metrics[index].lo;
}

bool simulation_passed(const struct simulation *s)
{
    if (s->result == NULL || s->result->status != WORLD_ENDED)
        return false;
    for (uint32_t i = 0; i < s->result->violation_count; i++)
        if (s->result->violations[i].promised)
            return false;
    const struct scenario *scenario = s->drawn != NULL ? s->drawn : s->scenario;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *e = &scenario->expectations[i];
        if (!e->sometimes && expression_judge(e->expression, s->result) != TRUTH_TRUE)
            return false;
    }
    return true;
}
