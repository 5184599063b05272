/* Unhealthy: the program that serves a node's clients fails, while the node's process runs on. */
#include "sim/faults/fault.h"
#include "sim/world.h"

static const struct field fields[] = {
    FAULT_TARGET("unhealthy", "the nodes whose local health check fails"),
};

static const char *const aliases[] = {"track_script", "script_fails", "service_down", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    if (world_scenario(w)->algorithm->health_rule == NULL)
        schedule_miss(w, MISS_IGNORED);
    FOR_EACH_TARGET (id, fault)
        health_fail(w, id, +1);
}

static void end(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        health_fail(w, id, -1);
}

const struct fault_kind unhealthy_fault = {
    .name = "unhealthy",
    .about = "the local health check fails (keepalived's vrrp_script). The process keeps running, "
             "but serves no clients",
    .example = "{at: 20s, for: 5s, unhealthy: leader}",
    .words = "the health check of {unhealthy} fails",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .begin = begin,
    .end = end,
    .effects = FAULT_SICKENS,
    .noun = "failed health check",
};
