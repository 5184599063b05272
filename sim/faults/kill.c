/* Kill: the process ends without warning, but its machine lives on. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("kill", "the nodes whose processes die"),
};

static const char *const aliases[] = {"terminate", "sigkill", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_kill(w, id);
}

const struct fault_kind kill_fault = {
    .name = "kill",
    .about = "the process dies, as with SIGKILL, and its machine keeps running; durable state "
             "survives, and volatile state is lost. The files of a real program stay, but a later "
             "crash can lose their unsynced writes. With `transport: tcp`, the machine closes the "
             "process's connections at once and refuses new ones, so the peers notice. With "
             "`transport: datagram` there are no connections, and `kill` has the same effect as "
             "`crash`, except with `algorithm: vrrp`: there, the machine keeps the leader's "
             "address. With `for`, the process restarts after that time",
    .example = "{at: 1s, kill: leader}",
    .words = "the [process|processes] of {kill} [is|are] killed",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_EITHER,
    .aliases = aliases,
    .begin = begin,
    .end = process_release_targets,
    .effects = FAULT_CRASHES,
};
