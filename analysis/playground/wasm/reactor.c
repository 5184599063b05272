/* What the page's worker calls in the WebAssembly engine. All texts are UTF-8 and end with a zero.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/parts.h"
#include "analysis/playground/engine.h"

#define CALL(name) __attribute__((export_name(#name))) name

/* The last answer in words; the next call replaces it. */
static struct arena arena;
static struct builder answer;

static FILE *new_answer(void)
{
    arena_free(&arena);
    return builder_open(&answer, &arena);
}

static const char *answer_if(bool good)
{
    const char *text = builder_close(&answer);
    return good ? text : NULL;
}

/* Call this once, first. */
void CALL(engine_start)(void)
{
    memory_watch();
    parts_register();
}

void *CALL(memory_take)(size_t size)
{
    return memory_array(size, 1);
}

void CALL(memory_free)(void *block)
{
    free(block);
}

/* `changes` is a list of texts: key, value, key, value … An empty variant means none. */
struct playground *CALL(run_open)(const char *name, const char *text, const char *variant,
                                  const char *changes, unsigned change_count, bool has_seed,
                                  uint64_t seed, double events_max)
{
    struct override *overrides = memory_array(change_count, sizeof *overrides);
    for (unsigned i = 0; i < change_count; i++) {
        overrides[i].key = changes;
        changes += strlen(changes) + 1;
        overrides[i].value = changes;
        changes += strlen(changes) + 1;
    }
    const struct playground_ask ask = {.source = {name, text, strlen(text)},
                                       .variant = *variant == '\0' ? NULL : variant,
                                       .override = overrides,
                                       .override_count = change_count,
                                       .seed = has_seed ? &seed : NULL,
                                       .events_max = (uint64_t) events_max};
    struct playground *run = playground_open(&ask);
    free(overrides);
    return run;
}

void CALL(run_close)(struct playground *run)
{
    playground_close(run);
}

/* Each returns NULL if there is no answer. */
const char *CALL(run_tell)(const struct playground *run)
{
    playground_tell(run, new_answer());
    return builder_close(&answer);
}

const char *CALL(run_compare)(const struct playground *here, const struct playground *there)
{
    playground_compare(here, there, new_answer());
    return builder_close(&answer);
}

const char *CALL(run_explain)(const struct playground *run, uint32_t election)
{
    return answer_if(playground_explain(run, election, new_answer()));
}

const char *CALL(run_draw)(const struct playground *run, double from, double to)
{
    return answer_if(playground_draw(run, (sim_ns) from, (sim_ns) to, new_answer()));
}

const char *CALL(language_schema)(void)
{
    language_write_schema(new_answer());
    return builder_close(&answer);
}

const char *CALL(language_names)(void)
{
    playground_names(new_answer());
    return builder_close(&answer);
}

/* The rows of a run; see scene.h. */
#define ROWS(what)                                                                                 \
    const void *CALL(run_##what##s)(const struct playground *run)                                  \
    {                                                                                              \
        return playground_scene(run)->what##s;                                                     \
    }                                                                                              \
    uint32_t CALL(run_##what##_count)(const struct playground *run)                                \
    {                                                                                              \
        return playground_scene(run)->what##_count;                                                \
    }

ROWS(time)
ROWS(flight)
ROWS(vote)
ROWS(write)
ROWS(state)
ROWS(link)
