/* Finds the member on whose machine a file was measured. */
#include "analysis/operate/import/machines.h"

#include <string.h>
#include <unistd.h>

#include "analysis/operate/import/summary.h"

/* `m1-stalls.csv`, `metrics-etcd-1.txt`: the first and longest run of parts that is a member. */
static uint32_t node_in_name(struct cluster *c, const char *name)
{
    static const char marks[] = "-_.";
    for (const char *at = name; *at != '\0'; at += strcspn(at, marks), at += *at != '\0')
        for (size_t length = strlen(at); length > 0; length--) {
            const char *word
                = strchr(marks, at[length]) != NULL ? text_copy(&c->arena, at, length) : "";
            const uint32_t node = path_matches("#", word) ? NO_NODE : cluster_node(c, word);
            if (node < c->nodes.count)
                return node;
        }
    return NO_NODE;
}

bool measured_open(struct cluster *c, const char *argument, struct measured_file *into)
{
    const char *equals = access(argument, F_OK) != 0 ? strchr(argument, '=') : NULL;
    *into = (struct measured_file){.path = equals != NULL ? equals + 1 : argument};
    into->file = input_open(&c->input, into->path, SAMPLE_BYTES_MAX, BAD_BYTES_NONE);
    if (into->file == NULL)
        return false;
    if (equals == NULL) {
        into->node = node_in_name(c, into->file->shown);
        return true;
    }
    const char *member = text_copy(&c->arena, argument, (size_t) (equals - argument));
    const char *names = member_names(&c->arena, c);
    into->node = cluster_node(c, member);
    return into->node < c->nodes.count
           || cluster_refuse(c, &(struct item){.file = into->file},
                             arena_format(&c->arena, "write n1 to n%u%s%s", c->nodes.count,
                                          *names != '\0' ? ", or one of " : "", names),
                             "`%.60s` is not a member of the cluster", member);
}

bool measured_assign(struct cluster *c, const struct import_file *file, uint32_t *nodes,
                     const char *const *names, uint32_t count)
{
    const struct item place = {.file = file};
    bool *taken = arena_array(&c->arena, c->nodes.count, sizeof *taken);
    if (count == 1)
        return true;
    for (uint32_t i = 0; i < count; i++)
        if (nodes[i] != NO_NODE)
            taken[nodes[i]] = true;
    const char *guesses = "";
    for (uint32_t i = 0, next = 0; i < count; i++) {
        if (nodes[i] != NO_NODE)
            continue;
        while (next < c->nodes.count && taken[next])
            next++;
        if (next == c->nodes.count)
            return cluster_refuse(c, &place,
                                  "write MEMBER=FILE, or keep only the data of this cluster",
                                  "the cluster has %u members, and none is left for `%.80s`",
                                  c->nodes.count, names[i]);
        nodes[i] = next++;
        if (strlen(guesses) < 400)
            guesses = arena_format(&c->arena, "%s%s%.80s is n%u", guesses,
                                   *guesses != '\0' ? ", " : "", names[i], next);
    }
    if (*guesses != '\0')
        cluster_note(c, &place,
                     "Conclave takes the measurements in their order: %s. If that is wrong, write "
                     "MEMBER=FILE",
                     guesses);
    return true;
}
