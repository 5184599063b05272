/* Records the stalls of this machine: late wake-ups and slow syncs. The file has the format of
 * scenarios/language/samples/stalls.h. */
#ifndef CONCLAVE_PROBE_PROBE_H
#define CONCLAVE_PROBE_PROBE_H

#include "analysis/base/status.h"
#include "sim/time.h"

struct probe_request {
    sim_ns duration;    /* an interrupt ends the measurement earlier, with a complete file */
    const char *folder; /* on the disk to measure */
    const char *output; /* "-": standard output */
    bool quiet;
};

enum exit_status probe_machine(const struct probe_request *request);

#endif
