/* WebAssembly has no signals, threads, plug-ins, databases and links. These functions stand for
 * the program's own ones. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/progress.h"
#include "analysis/base/status.h"
#include "analysis/parts.h"
#include "analysis/runner/assertion.h"
#include "analysis/runner/load_stored.h"
#include "scenarios/language/read/catalog.h"
#include "sim/assert.h"

const char build_digest[] = "playground";

double seconds_now(void)
{
    return 0;
}

bool interrupt_came(void)
{
    return false;
}

/* The page shows the line, and starts a new engine. */
void leftovers_exit(const char *line)
{
    fputs(line, stderr);
    _Exit(EXIT_MACHINE);
}

void sim_assert_failed(const char *condition, const char *function, const char *file, int line)
{
    fprintf(stderr, "This is a bug in Conclave: failed assertion `%s` in %s() at %s:%d", condition,
            function, file, line);
    _Exit(EXIT_MACHINE);
}

void assertion_watch(const struct world *)
{
}

bool assertion_guard(void (*work)(void *context), void *context)
{
    work(context);
    return true;
}

const char *assertion_caught(void)
{
    return NULL;
}

const struct loaded_run *load_stored_of(const struct scenario *)
{
    return NULL;
}

void parts_register(void)
{
    static const char why[] = "`Copy as a command` gives the command that runs it";
    (void) catalog_add_absent(&(struct absent_algorithm){"libraft", "C Raft library", why});
    (void) catalog_add_absent(&(struct absent_algorithm){"etcd_raft", "etcd's raft", why});
}
