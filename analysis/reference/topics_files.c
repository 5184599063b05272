#include "analysis/reference/topics_files.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "scenarios/language/systems/keys.h"
#include "sim/assert.h"

/* The keys of `import` have a page of their own. */
static void visit_keys(const char *before, const struct system_key *keys, file_key_visitor *visit,
                       void *context)
{
    for (const struct system_key *key = keys; key->name != NULL; key++) {
        const char *between = key->shape == SHAPE_KEYS || key->shape == SHAPE_STEP       ? "."
                              : key->shape == SHAPE_ENTRIES || key->shape == SHAPE_STEPS ? "[]."
                                                                                         : ".NAME.";
        const struct phrase path = phrase_format("%s%s", before, key->name);
        visit(context, path.text, key->about);
        if (key->parts != NULL && key->parts != system_import_keys)
            visit_keys(phrase_format("%s%s", path.text, between).text, key->parts, visit, context);
    }
}

static void visit_system(file_key_visitor *visit, void *context)
{
    visit_keys("", system_file_keys, visit, context);
}

static void visit_import(file_key_visitor *visit, void *context)
{
    visit_keys("", system_import_keys, visit, context);
}

static const struct key_list system_file_lists[] = {
    {"Keys", visit_system},
    {NULL, NULL},
};

static const struct file_topic system_file_topic = {
    {"system_file", "the keys of a file that describes a system, such as etcd",
     "A system's file translates its settings into the options of an algorithm. A scenario reads "
     "your own file with `system: ./NAME.yaml`. Below, `[]` stands for each entry of a list, and "
     "NAME for a name that you choose.\n"
     "\n"
     "A formula, such as `2 * tick + 50ms`, has names of settings, whole numbers, times, "
     "parentheses, + - * /, min(a, b), max(a, b) and if(name is word, a, b). Names can contain "
     "hyphens, so put spaces "
     "around a minus sign. A time divided by a time is a whole number, rounded down. A comparison "
     "can begin with a setting that must be true: `cleanup_dead_servers and min_quorum < 3`.\n"
     "\n"
     "A default or an option can depend on the version: {\"3.4\": false, \"3.5\": true} means "
     "false in 3.4, and true from 3.5 on. A key like \"3.5.37+\" counts only if the scenario's "
     "version has three numbers.\n",
     NULL},
    system_file_lists,
};

static const struct key_list system_import_lists[] = {
    {"Keys under `import:`", visit_import},
    {NULL, NULL},
};

static const struct file_topic system_import_topic = {
    {"system_import", "the keys that tell `import` how to read a system's configuration",
     "These keys go under `import:` in a system's file (`conclave describe system_file`).\n"
     "\n"
     "A path names a value by its sections, as in `bootstrap.dcs.ttl`. In a path, * is any text, "
     "% a text without a dot, and # a number. The paths @image, @tag, @program, @argument and "
     "@workload describe the process; @bridged marks a container behind published ports.\n"
     "\n"
     "The condition `server & mode=raft & !dev` holds if the path `server` is set, `mode` has the "
     "value `raft`, and `dev` is not set.\n",
     NULL},
    system_import_lists,
};

#define TOPICS_MAX 8u
static const struct file_topic *topics[TOPICS_MAX] = {&system_file_topic, &system_import_topic};

void file_topic_register(const struct file_topic *topic)
{
    size_t i = 0;
    while (i < TOPICS_MAX && topics[i] != NULL && topics[i] != topic)
        i++;
    sim_assert(i < TOPICS_MAX);
    topics[i] = topic;
}

const struct topic *file_topic_at(size_t index)
{
    return index < TOPICS_MAX && topics[index] != NULL ? &topics[index]->page : NULL;
}

static const struct key_list *lists_of(const char *topic)
{
    static const struct key_list none[] = {{NULL, NULL}};
    for (size_t i = 0; i < TOPICS_MAX && topics[i] != NULL; i++)
        if (strcmp(topics[i]->page.name, topic) == 0)
            return topics[i]->lists;
    return none;
}

void file_topic_visit(const char *topic, file_key_visitor *visit, void *context)
{
    for (const struct key_list *list = lists_of(topic); list->heading != NULL; list++)
        list->visit(visit, context);
}

static void print_key(void *, const char *name, const char *about)
{
    text_print_beside(phrase_format("  %s", name).text, about, 28, 68);
}

void file_topic_print_keys(const char *topic)
{
    for (const struct key_list *list = lists_of(topic); list->heading != NULL; list++) {
        text_printf("\n%s\n", list->heading);
        list->visit(print_key, NULL);
    }
}
