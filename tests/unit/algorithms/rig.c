/* Prepares a rig and its nodes. */
#include "tests/unit/algorithms/rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/guest.h"
#include "tests/unit/algorithms/rig_node.h"
#include "tests/unit/algorithms/rig_option.h"

[[noreturn]] void rig_fail(const char *what)
{
    fprintf(stderr, "rig: %s\n", what);
    abort();
}

void rig_demand(bool condition, const char *what)
{
    if (!condition)
        rig_fail(what);
}

void *rig_zeroed(size_t size)
{
    void *block = calloc(1, size == 0 ? 1 : size);
    rig_demand(block != NULL, "out of memory");
    return block;
}

struct node *rig_node(const struct rig *b, node_id id)
{
    rig_demand(id < b->total, "no such node");
    return &b->nodes[id];
}

/* ---- Nodes ----------------------------------------------------------------------------------- */

static void init_node(struct rig *b, node_id id)
{
    const struct algorithm *a = b->algorithm;
    struct node *n = &b->nodes[id];
    *n = (struct node){.rig = b, .id = id, .weight = 1, .region = NODE_NONE};
    n->config = rig_zeroed(a->config_size);
    for (unsigned t = 0; t < RIG_TIMERS_MAX; t++)
        n->deadlines[t] = SIM_FOREVER;
    for (uint32_t i = 0; i < a->option_count; i++)
        if (a->options[i].default_text != NULL)
            rig_read_option(&a->options[i], a->options[i].default_text, n->config);
}

static void size_disks(struct rig *b)
{
    for (node_id id = 0; id < RIG_NODES_MAX; id++) {
        struct node *n = &b->nodes[id];
        free(n->durable);
        free(n->written);
        n->durable = rig_zeroed(rig_durable_size(n));
        n->written = rig_zeroed(rig_durable_size(n));
    }
}

/* The options determine the number of services, so count again after each change of an option. */
static void count_services(struct rig *b)
{
    const struct algorithm *a = b->algorithm;
    unsigned services = a->services == NULL ? 0 : a->services(b->nodes[0].config);
    rig_demand(b->members + services <= RIG_NODES_MAX, "too many nodes");
    b->total = b->members + services;
}

struct rig *rig_create(const struct algorithm *algorithm, unsigned members)
{
    rig_demand(members >= 1 && members <= RIG_NODES_MAX, "too many nodes");
    rig_demand(algorithm->timer_count <= RIG_TIMERS_MAX, "too many timers");
    struct rig *b = rig_zeroed(sizeof *b);
    b->algorithm = algorithm;
    b->members = b->total = members;
    b->sync_at_once = true;
    b->nodes = rig_zeroed(RIG_NODES_MAX * sizeof *b->nodes);
    for (node_id id = 0; id < RIG_NODES_MAX; id++)
        init_node(b, id);
    size_disks(b);
    count_services(b);
    return b;
}

void rig_destroy(struct rig *b)
{
    for (node_id id = 0; id < RIG_NODES_MAX; id++) {
        struct node *n = &b->nodes[id];
        rig_forget_process(n);
        for (uint32_t i = 0; i < b->algorithm->option_count; i++)
            rig_release_option(&b->algorithm->options[i], n->config);
        free(n->config);
        free(n->durable);
        free(n->written);
        free(n->state);
        free(n->waiting);
    }
    free(b->nodes);
    free(b->sent);
    free(b->announced);
    free(b->finished);
    free(b->logged);
    rig_release_guest(b);
    free(b);
}

/* ---- Options, and what else tells nodes apart ------------------------------------------------ */

static const struct field *option_of(const struct algorithm *a, const char *option)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, option) == 0)
            return &a->options[i];
    fprintf(stderr, "rig: no option %s\n", option);
    abort();
}

static const struct field *option_named(const struct rig *b, const char *option)
{
    return option_of(b->algorithm, option);
}

void rig_set(struct rig *b, const char *option, const char *text)
{
    const struct field *field = option_named(b, option);
    for (node_id id = 0; id < RIG_NODES_MAX; id++)
        rig_read_option(field, text, b->nodes[id].config);
    count_services(b);
    if (field->type != FIELD_ALGORITHM)
        return;
    uint32_t region_of[RIG_NODES_MAX];
    void *configs[RIG_NODES_MAX];
    for (node_id id = 0; id < RIG_NODES_MAX; id++) {
        region_of[id] = b->nodes[id].region;
        configs[id] = b->nodes[id].config;
    }
    rig_take_guest(b, region_of, configs);
    size_disks(b);
}

void rig_set_guest(struct rig *b, const char *option, const char *text)
{
    for (node_id id = 0; id < RIG_NODES_MAX; id++) {
        const struct guest_option *guest
            = guest_option_in(guest_field(b->algorithm), b->nodes[id].config);
        rig_demand(guest->algorithm != NULL, "there is no guest");
        rig_read_option(option_of(guest->algorithm, option), text, (void *) guest->config);
    }
}

void rig_set_of(struct rig *b, node_id node, const char *option, const char *text)
{
    rig_read_option(option_named(b, option), text, rig_node(b, node)->config);
}

void *rig_config(struct rig *b, node_id node)
{
    return rig_node(b, node)->config;
}

void rig_set_priority(struct rig *b, node_id node, int32_t priority)
{
    rig_node(b, node)->priority = priority;
}

void rig_set_weight(struct rig *b, node_id node, uint32_t weight)
{
    rig_node(b, node)->weight = weight;
}

void rig_set_region(struct rig *b, node_id node, uint32_t region)
{
    rig_node(b, node)->region = region;
}

void rig_set_load(struct rig *b, node_id node, uint32_t thousandths)
{
    rig_node(b, node)->load = thousandths;
}
