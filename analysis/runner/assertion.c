#include "analysis/runner/assertion.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "analysis/foreign/plugin/plugin.h"
#include "analysis/runner/repeat.h"
#include "scenarios/language/read/describe.h"
#include "sim/assert.h"
#include "sim/observer.h"
#include "sim/scenario.h"

static _Thread_local const struct world *watched;

void assertion_watch(const struct world *world)
{
    watched = world;
}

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
_Noreturn void sim_assert_failed(const char *condition, const char *function, const char *file,
                                 int line)
{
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
