#include "analysis/search/shrink/failed_step.h"

#include <string.h>

struct failed_step failed_step_of(const struct run_record *record)
{
    const struct step_row *row = steps_failed(&record->result);
    if (row == NULL)
        return (struct failed_step){0};
    return (struct failed_step){record->scenario->steps[row - record->result.steps].text,
                                row->outcome, row->end == row->begin};
}

bool failed_step_is_alike(const struct failed_step *end, const struct run_record *record)
{
    const struct failed_step own = failed_step_of(record);
    return own.text != NULL && end->text != NULL && strcmp(own.text, end->text) == 0
           && own.outcome == end->outcome && own.at_once == end->at_once;
}

static bool means(struct who who, node_id id, const struct step_node *node)
{
    return (who.kind == WHO_NODE && who.index == id)
           || (who.kind == WHO_NAME && ((node->names >> who.index) & 1) != 0);
}

/* A digest of the places at which the condition names the node. */
static uint64_t mentions(const struct clause *c, node_id id, const struct step_node *node)
{
    if (c == NULL)
        return 0;
    const bool has_who
        = c->kind == CLAUSE_NODE || c->kind == CLAUSE_FIELD || c->kind == CLAUSE_ACTION;
    if (has_who)
        return means(c->who, id, node);
    return 2 * mentions(c->left, id, node) + 3 * mentions(c->right, id, node);
}

uint64_t failed_step_state(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    uint64_t newest = 0, digest = 0;
    for (node_id id = 0; id < r->step_node_count; id++)
        if (r->step_nodes[id].view.term > newest)
            newest = r->step_nodes[id].view.term;
    for (node_id id = 0; id < r->step_node_count; id++) {
        const struct step_node *node = &r->step_nodes[id];
        const struct clause *condition
            = record->scenario->steps[steps_failed(r) - r->steps].condition;
        const uint64_t state = (uint64_t) node->view.role << 3 | (uint64_t) node->runs << 2
                               | (uint64_t) node->is_paused << 1 | (node->view.term == newest);
        struct rng mixed = rng_stream(state, RNG_NODE, mentions(condition, id, node), 0);
        digest += rng_next(&mixed); /* a sum, so that the order does not count */
    }
    return digest;
}
