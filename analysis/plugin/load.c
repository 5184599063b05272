/* Loads plug-ins with dlopen(), and explains its errors. */
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "analysis/plugin/plugin.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/digest.h"
#include "scenarios/language/text/limits.h"
#include "sim/plugin.h"

/* The files of added algorithms. Written only at the start of the program. */
static struct plugin_origin origins[PLUGIN_ALGORITHMS_MAX];
static size_t origin_count;

static bool read_file(const char *path, struct library_file *into, struct failure *failure)
{
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return failure_set_user(failure, "%s: %s", path, strerror(memory_check_error(errno)));
    long size = fseek(file, 0, SEEK_END) == 0 ? ftell(file) : -1;
    into->bytes = size < 0 ? NULL : memory_resize(NULL, (size_t) size + 1, 1);
    into->size = size < 0 ? 0 : (size_t) size;
    bool read = into->bytes != NULL && fseek(file, 0, SEEK_SET) == 0
                && fread(into->bytes, 1, into->size, file) == into->size;
    (void) fclose(file);
    return read || failure_set(failure, "%s: cannot read the whole file", path);
}

/* Sets *failure to "FILE: …" with the text `owned`, and frees that text. */
static bool refuse(struct failure *failure, const char *path, const char *name, char *owned)
{
    (void) failure_set_user(failure, "%s: cannot use algorithm `%s`: %s", path,
                            name == NULL ? "" : name, owned);
    free(owned);
    return false;
}

/* The dynamic linker looks in the current folder only if the path contains a slash. */
static void *open_library(const char *path)
{
    const int flags = RTLD_NOW | RTLD_LOCAL;
    if (strchr(path, '/') != NULL)
        return dlopen(path, flags);
    size_t length = strlen(path);
    char *here = memory_array(length + 3, 1);
    (void) snprintf(here, length + 3, "./%s", path);
    void *library = dlopen(here, flags);
    free(here);
    return library;
}

/* A missing symbol is a function of a later version, or one that algorithms may not call. */
static bool explain_error(const char *path, struct failure *failure)
{
    static const char undefined[] = "undefined symbol: ";
    errno = 0;
    const char *error = memory_needed(dlerror());
    (void) memory_check_error(errno); /* the dlerror() of glibc sets it */
    const char *symbol = strstr(error, undefined);
    if (symbol != NULL)
        return failure_set_user(failure,
                                "%s: it calls `%s`, which this program does not offer; algorithms "
                                "can call only node_*() and their own functions",
                                path, symbol + strlen(undefined));
    return failure_set_user(failure, "%s: cannot load this file as a shared library: %s", path,
                            error);
}

static const struct conclave_plugin *find_plugin(const char *path, void **library,
                                                 struct failure *failure)
{
    if (access(path, R_OK) != 0) {
        (void) failure_set_user(failure, "%s: %s", path, strerror(errno));
        return NULL;
    }
    *library = open_library(path);
    if (*library == NULL) {
        (void) explain_error(path, failure);
        return NULL;
    }
    const struct conclave_plugin *plugin = dlsym(*library, "conclave_plugin");
    if (plugin == NULL)
        (void) failure_set_user(failure,
                                "%s: this shared library is not a Conclave plug-in: it has no "
                                "CONCLAVE_PLUGIN(…)",
                                path);
    return plugin;
}

/* Versions before 0.2.0 wrote a digest of their headers behind the version: 0.1.0-4f0c…. */
static bool fits(const struct conclave_plugin *plugin, const struct library_file *file,
                 const char *path, struct failure *failure)
{
    if (plugin->interface == NULL || strchr(plugin->interface, '-') != NULL
        || plugin->declarations == NULL)
        return failure_set_user(failure,
                                "%s: built for the interface %.60s, but this program has %s; build "
                                "it again with the headers of this version",
                                path, plugin->interface == NULL ? "(none)" : plugin->interface,
                                CONCLAVE_INTERFACE);
    if (!plugin_fits(plugin, file, path, failure))
        return false;
    return (plugin->algorithms != NULL && plugin->algorithms[0] != NULL)
           || failure_set_user(failure, "%s: this plug-in has no algorithm", path);
}

/* The dynamic linker prefers the program's function, so the plug-in would not call its own. */
static bool has_free_names(const struct conclave_plugin *plugin, void *library, const char *path,
                           struct failure *failure)
{
    char name[PLUGIN_NAME_MAX];
    if (!plugin_defines_later_name(plugin, library, name))
        return true;
    return failure_set_user(failure,
                            "%s: it defines `%s`, which is now a function of Conclave; rename it "
                            "and build the plug-in again, because names that begin with `node_` "
                            "are reserved",
                            path, name);
}

/* Copies the plug-in's table. Members that are newer than the plug-in stay zero. For `obeys`, that
 * would silently deny all commands to an algorithm that acts on them. */
static bool take_table(struct plugin_origin *origin, const struct conclave_plugin *plugin,
                       const struct algorithm *table, struct failure *failure)
{
    memcpy(&origin->algorithm, table, plugin->algorithm_size);
    origin->algorithm.facts = NULL; /* their layout is no part of the interface */
    const bool has_obeys = plugin->algorithm_size > offsetof(struct algorithm, obeys);
    if (has_obeys || origin->algorithm.on_admin == NULL)
        return true;
    return failure_set_user(failure,
                            "%s: it has on_admin(), but was built for version %.20s, which lacks "
                            "`obeys`; declare its commands, as in `.obeys = OBEYS_TRANSFER`, and "
                            "build it again with the headers of version %s",
                            origin->file, plugin->interface, CONCLAVE_INTERFACE);
}

bool plugin_add(const struct plugin_origin *origin, struct failure *failure)
{
    const char *path = origin->file;
    char text[LIMIT_TEXT_MAX];
    if (origin_count == PLUGIN_ALGORITHMS_MAX)
        return failure_set_user(failure, "%s: %s", path, limit_write(text, LIMIT_ALGORITHMS));
    origins[origin_count] = *origin;
    const struct algorithm *a = &origins[origin_count].algorithm;
    char *wrong = plugin_check_table(a);
    if (wrong != NULL)
        return refuse(failure, path, a->name, wrong);
    enum catalog_status status = origin->program != NULL ? catalog_add_program(a) : catalog_add(a);
    if (status == CATALOG_NAME_TAKEN) {
        const char *other = plugin_file_of(catalog_find(a->name));
        return failure_set_user(failure, "%s: there already is an algorithm `%s`, %s%s", path,
                                a->name, other == NULL ? "one of Conclave's own" : "from ",
                                other == NULL ? "" : other);
    }
    if (status == CATALOG_FULL)
        return failure_set_user(failure, "%s: %s", path, limit_write(text, LIMIT_ALGORITHMS));
    plugin_origin_add(&origins[origin_count++]);
    wrong = plugin_check_defaults(a);
    return wrong == NULL || refuse(failure, path, a->name, wrong);
}

/* The library stays open until the program ends, because its tables are in use. */
bool plugin_load(const char *path, struct failure *failure)
{
    struct plugin_origin origin = {.file = path};
    struct digest state;
    struct library_file file = {0};
    void *library = NULL;
    const struct conclave_plugin *plugin = find_plugin(path, &library, failure);
    bool good = plugin != NULL && read_file(path, &file, failure)
                && fits(plugin, &file, path, failure)
                && has_free_names(plugin, library, path, failure);
    if (good) {
        digest_begin(&state);
        digest_add(&state, file.bytes, file.size);
        digest_end(&state, origin.digest);
    }
    for (const struct algorithm *const *a = good ? plugin->algorithms : NULL; good && *a != NULL;
         a++)
        good = take_table(&origin, plugin, *a, failure) && plugin_add(&origin, failure);
    free(file.bytes);
    return good;
}
