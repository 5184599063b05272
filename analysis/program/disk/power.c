#include "analysis/program/disk/power.h"

#include <stdio.h>
#include <string.h>

#include "analysis/program/server_file/server.h"
#include "sim/base/rng.h"

#define READ_PERIOD (5 * SECOND) /* keeps the file of the records short */

static void tell(void *context, const char *path, const char *words)
{
    struct hosting *h = context;
    if (!h->repeats)
        hosting_note_loss(h, &(struct program_note){.kind = NOTE_FILE_LOST,
                                                    .node = h->turn.node,
                                                    .key = {path, strlen(path)},
                                                    .value = {words, strlen(words)},
                                                    .at = h->turn.power_loss.at});
}

static bool begin_life(struct hosting *h, struct unsynced *u, const char *folder, sim_ns lost_at)
{
    const struct turn *t = &h->turn;
    const struct server_part *part = hosting_part(h);
    if (t->power_loss.wiped)
        unsynced_free(u);
    if (!t->power_loss.ended_process)
        unsynced_close_all(u);
    if (!t->power_loss.happened)
        return true;
    struct rng stream
        = rng_stream(world_seed(h->run->world), RNG_DISK, t->node, UINT64_MAX - t->life);
    const struct unsynced_crash crash = {.at = lost_at,
                                         .seed = rng_next(&stream),
                                         .has_root = part != NULL && part->is_native,
                                         .tell = tell,
                                         .context = h};
    return unsynced_crash(u, folder, &crash, &h->failure);
}

bool power_prepare_files(struct hosting *h)
{
    const struct turn *t = &h->turn;
    struct unsynced *u = &h->lives[t->node].unsynced;
    if (h->folder.length == 0 || (!t->is_start && t->now - u->read_at < READ_PERIOD))
        return true;
    struct bytes folder = {0};
    bytes_add(&folder, h->folder.at, h->folder.length);
    hosting_add_host(h, &folder, "/", t->node);
    /* Writeback ends with the power. */
    const sim_ns until = t->power_loss.happened ? t->now - (t->at - t->power_loss.at) : t->now;
    const bool good = unsynced_read(u, folder.at, until, &h->failure)
                      && (!t->is_start || begin_life(h, u, folder.at, until));
    bytes_free(&folder);
    return good;
}
