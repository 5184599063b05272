#include "analysis/runner/assertion.h"

#include <inttypes.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/plugin/plugin.h"
#include "analysis/runner/repeat.h"
#include "scenarios/language/read/describe.h"
#include "sim/assert.h"
#include "sim/observer.h"
#include "sim/scenario.h"

static _Thread_local const struct world *watched;
static _Thread_local jmp_buf *guard;
static _Thread_local char caught[ASSERTION_TEXT_SIZE];
static bool is_catching;

void assertion_watch(const struct world *world)
{
    watched = world;
    if (world != NULL)
        caught[0] = '\0';
}

/* ---- Catching -------------------------------------------------------------------------------- */

void assertion_start_catching(void)
{
    is_catching = true;
}

/* Such a world stays reachable until the program ends, so that it counts as no leak. */
static void abandon(const struct world *world)
{
    static struct abandoned {
        const struct world *world;
        struct abandoned *next;
    } * _Atomic all;
    struct abandoned *entry = memory_array(1, sizeof *entry);
    entry->world = world;
    entry->next = atomic_exchange(&all, entry);
}

bool assertion_guard(void (*work)(void *context), void *context)
{
    jmp_buf here;
    if (setjmp(here) != 0) {
        guard = NULL;
        abandon(watched);
        return false;
    }
    guard = is_catching ? &here : NULL;
    work(context);
    guard = NULL;
    return true;
}

const char *assertion_caught(void)
{
    return caught[0] != '\0' ? caught : NULL;
}

[[noreturn]] static void end_run(const char *condition, const char *function, const char *file,
                                 int line)
{
    const node_id node = world_current_node(watched);
    char name[NODE_TEXT_MAX];
    write_node_of(name, node, world_scenario(watched));
    (void) snprintf(caught, sizeof caught,
                    "an assertion failed at %.9g s%s%s, in %s() at %s:%d: %s",
                    (double) world_now(watched) / 1e9, node != NODE_NONE ? " on " : "",
                    node != NODE_NONE ? name : "", function, file, line, condition);
    longjmp(*guard, 1);
}

/* ---- Aborting -------------------------------------------------------------------------------- */

static void (*save_scenario)(const struct scenario *scenario);

void assertion_saves_with(void (*save)(const struct scenario *scenario))
{
    save_scenario = save;
}

/* Only the first thread that fails may write the file. It never unlocks, because it aborts. */
static void save_once(const struct scenario *s)
{
    static pthread_mutex_t first = PTHREAD_MUTEX_INITIALIZER;
    void (*save)(const struct scenario *) = save_scenario;
    if (s == NULL || save == NULL)
        return;
    const struct world *world = watched;
    watched = NULL; /* an assertion in save() must not come here again */
    pthread_mutex_lock(&first);
    save(s);
    watched = world;
}

static void tell_where(const struct scenario *s)
{
    node_id node = world_current_node(watched);
    char name[NODE_TEXT_MAX];
    write_node_of(name, node, s);
    fprintf(stderr, "  at %" PRId64 " ns of simulated time", world_now(watched));
    if (node != NODE_NONE)
        fprintf(stderr, ", on %s", name);
    fprintf(stderr, ", algorithm %s, scenario `%s`, seed %" PRIu64 "\n", s->algorithm->name,
            s->title, world_seed(watched));
    const uint64_t seed = world_seed(watched);
    fputs("  repeat it with: ", stderr);
    repeat_write(stderr, &(struct repeat){s, .seed = &seed});
    fputc('\n', stderr);
}

/* A failed assertion with a plug-in usually means that the plug-in broke a rule. The engine notices
 * that in the function that the plug-in called, or after the plug-in's callback. */
void sim_assert_failed(const char *condition, const char *function, const char *file, int line)
{
    if (guard != NULL)
        end_run(condition, function, file, line);
    const struct scenario *s = watched == NULL ? NULL : world_scenario(watched);
    const char *plugin = s == NULL ? NULL : plugin_file_of_scenario(s);
    save_once(s);
    fprintf(stderr, "conclave: failed assertion `%s` in %s() at %s:%d\n", condition, function, file,
            line);
    if (s != NULL)
        tell_where(s);
    if (plugin != NULL)
        fprintf(stderr,
                "  Most likely, the plug-in %s broke a rule of sim/algorithm.h. If not, this is a "
                "bug in "
                "Conclave.\n",
                plugin);
    else
        fputs("  This is a bug in Conclave or in the algorithm. Please report it.\n", stderr);
    abort();
}

#ifdef __GLIBC__
/* Takes the place of the C library's function, so that assert() in a plug-in ends here, too. */
#pragma GCC visibility push(default)
[[noreturn]] void __assert_fail(const char *, const char *, unsigned, const char *); /* NOLINT */
#pragma GCC visibility pop
void __assert_fail(const char *condition, const char *file, unsigned line, /* NOLINT */
                   const char *function)
{
    sim_assert_failed(condition, function, file, (int) line);
}
#endif
