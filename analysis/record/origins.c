#include "analysis/record/origins.h"

#include <string.h>

#include "analysis/base/shell.h"
#include "sim/guest.h"

static struct plugin_origin *origins;

void plugin_origin_add(struct plugin_origin *origin)
{
    origin->next = origins;
    origins = origin;
}

void plugin_origin_replace(const struct plugin_origin *origin)
{
    for (struct plugin_origin *o = origins; o != NULL; o = o->next)
        if (o->program == origin->program) {
            struct plugin_origin *next = o->next;
            *o = *origin;
            o->next = next;
        }
}

const struct plugin_origin *plugin_origin_of_algorithm(const struct algorithm *algorithm)
{
    for (const struct plugin_origin *o = origins; o != NULL; o = o->next)
        if (algorithm != NULL && o->algorithm.name == algorithm->name) /* or an adapted copy */
            return o;
    return NULL;
}

const char *plugin_file_of(const struct algorithm *algorithm)
{
    const struct plugin_origin *origin = plugin_origin_of_algorithm(algorithm);
    return origin == NULL ? NULL : origin->file;
}

const struct plugin_origin *plugin_origin_of(const struct scenario *scenario)
{
    const struct plugin_origin *o = origins;
    while (o != NULL && o->algorithm.name != scenario->algorithm->name
           && &o->algorithm != guest_in(scenario->algorithm, scenario->config))
        o = o->next;
    return o;
}

bool plugin_runs_program(const struct scenario *scenario)
{
    const struct plugin_origin *o = plugin_origin_of(scenario);
    return o != NULL && o->program != NULL;
}

const char *plugin_file_of_scenario(const struct scenario *scenario)
{
    const struct plugin_origin *origin = plugin_origin_of(scenario);
    return origin == NULL ? NULL : origin->file;
}

void plugin_put_options(FILE *out, const struct scenario *scenario)
{
    for (const struct plugin_origin *o = origins; o != NULL; o = o->next) {
        const bool is_last_of_file = o->next == NULL || o->next->file != o->file;
        if (scenario == NULL ? is_last_of_file : o == plugin_origin_of(scenario)) {
            fputs(o->program != NULL ? " --program" : " --plugin", out);
            shell_put_word(out, o->file);
        }
    }
}

static const struct plugin_origin *origin_named(const char *algorithm)
{
    const struct plugin_origin *o = origins;
    while (o != NULL && strcmp(o->algorithm.name, algorithm) != 0)
        o = o->next;
    return o;
}

const char *plugin_digest(const char *algorithm)
{
    const struct plugin_origin *o = origin_named(algorithm);
    return o != NULL ? o->digest : NULL;
}

bool plugin_is_program(const char *algorithm)
{
    const struct plugin_origin *o = origin_named(algorithm);
    return o != NULL && o->program != NULL;
}
