/* Adds pieces of time to the parts of an account, sorts the parts, and gathers the small ones. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/explain/election/cause.h"
#include "analysis/explain/outage/account.h"
#include "analysis/explain/outage/history.h"

#define SMALL_SHARE 50 /* a part below 1/50 of the outage belongs to "the rest" */

static void add_node(struct outage_part *part, node_id node)
{
    uint32_t place = 0;
    if (node == NODE_NONE || part->node_count > PART_NODES_MAX)
        return;
    while (place < part->node_count && part->nodes[place] < node)
        place++;
    if (place < part->node_count && part->nodes[place] == node)
        return;
    if (part->node_count++ == PART_NODES_MAX)
        return;
    memmove(part->nodes + place + 1, part->nodes + place,
            (part->node_count - 1 - place) * sizeof *part->nodes);
    part->nodes[place] = node;
}

/* Nodes with different options wait for different times, so they share no part. */
static bool have_one_name(const struct run_record *record, const struct outage_part *part,
                          const struct outage_part *piece)
{
    const struct scenario *s = record->scenario;
    if (part->kind == PART_NO_QUORUM && piece->kind == PART_NO_QUORUM)
        return outage_faults_share_entry(record, part->fault, piece->fault)
               && strcmp(part->words, piece->words) == 0;
    if (part->kind != piece->kind || part->fault != piece->fault)
        return false;
    if (part->kind == PART_OBSTACLE)
        return strcmp(part->words, piece->words) == 0;
    if (part->kind != PART_WAIT)
        return true;
    const bool is_same_wait = part->words == piece->words && part->timer == piece->timer
                              && part->is_after_candidacy == piece->is_after_candidacy;
    return is_same_wait
           && memcmp(s->configs[part->owner], s->configs[piece->owner], s->algorithm->config_size)
                  == 0;
}

void account_add(struct account *account, const struct run_record *record, struct outage_part piece,
                 struct sim_range time, node_id node, node_id peer)
{
    size_t i = 0;
    if (time.max <= time.min)
        return;
    if (account->other_count > 0 && piece.kind != PART_UNTIL_FAULT)
        piece.fault = NO_FAULT; /* else each occurrence of a fault would take a row */
    while (i < account->count && !have_one_name(record, &account->parts[i], &piece))
        i++;
    piece.begin = time.min;
    if (i == account->count)
        ARRAY_APPEND(&account->arena, account->parts, account->count, piece);
    struct outage_part *part = &account->parts[i];
    part->begin = time.min < part->begin ? time.min : part->begin;
    part->duration += time.max - time.min;
    part->pieces++;
    part->has_more_faults |= part->fault != piece.fault;
    add_node(part, node);
    add_node(part, peer);
}

static int by_begin(const void *first, const void *second)
{
    const struct outage_part *a = first, *b = second;
    if ((a->kind == PART_UNEXAMINED) != (b->kind == PART_UNEXAMINED))
        return a->kind == PART_UNEXAMINED ? 1 : -1;
    return (a->begin > b->begin) - (a->begin < b->begin);
}

void account_gather_rest(struct account *account, sim_ns length)
{
    size_t kept = 0;
    sim_ns rest = 0, sum = 0;
    for (size_t i = 0; i < account->count; i++) {
        const struct outage_part part = account->parts[i];
        sum += part.duration;
        if (part.kind == PART_REST || part.duration < length / SMALL_SHARE)
            rest += part.duration;
        else
            account->parts[kept++] = part;
    }
    sim_assert(sum == length);
    if (kept > 1)
        qsort(account->parts, kept, sizeof *account->parts, by_begin);
    account->count = kept;
    if (rest > 0)
        account->parts[account->count++]
            = (struct outage_part){.kind = PART_REST, .duration = rest, .fault = NO_FAULT};
}
