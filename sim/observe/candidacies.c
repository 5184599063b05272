#include "sim/observe/candidacies.h"

#define NO_ROW UINT32_MAX

struct candidacy *candidacies_at(const struct candidacies *c, uint32_t index)
{
    sim_assert(index < c->count);
    return (struct candidacy *) c->rows + index;
}

bool candidacies_open(struct candidacies *c, const struct sim_memory *memory, uint32_t members)
{
    *c = (struct candidacies){.memory = memory, .members = members};
    c->row_of = memory_zeroed(memory, members * sizeof *c->row_of);
    return c->row_of != NULL;
}

void candidacies_reset(struct candidacies *c)
{
    for (node_id id = 0; id < c->members; id++)
        c->row_of[id] = NO_ROW;
    c->count = c->open_count = 0;
    c->out_of_memory = false;
}

void candidacies_close(struct candidacies *c)
{
    memory_release(c->memory, c->rows, c->capacity * sizeof(struct candidacy));
    memory_release(c->memory, c->row_of, c->members * sizeof *c->row_of);
}

struct candidacy *candidacies_of(struct candidacies *c, node_id member)
{
    sim_assert(member < c->members);
    if (c->row_of[member] != NO_ROW)
        return candidacies_at(c, c->row_of[member]);
    if (!memory_reserve(c->memory, &c->rows, &c->capacity, sizeof(struct candidacy),
                        c->count + 1)) {
        c->out_of_memory = true;
        return NULL;
    }
    c->row_of[member] = c->count++;
    struct candidacy *row = candidacies_at(c, c->row_of[member]);
    *row = (struct candidacy){.node = member};
    return row;
}

void candidacies_begin(struct candidacies *c, struct candidacy *candidacy)
{
    sim_assert(c->row_of[candidacy->node] != NO_ROW);
    c->open_count += !candidacy->open;
    candidacy->open = true;
    sim_assert(c->open_count <= c->members);
}

void candidacies_end(struct candidacies *c, node_id member)
{
    sim_assert(member < c->members);
    if (c->row_of[member] == NO_ROW || !candidacies_at(c, c->row_of[member])->open)
        return;
    sim_assert(c->open_count > 0);
    candidacies_at(c, c->row_of[member])->open = false;
    c->open_count--;
}
