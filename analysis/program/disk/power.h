/* When the rule of unsynced.h applies to the files of a node. The files change at the node's next
 * start, because nothing can see them earlier. */
#ifndef CONCLAVE_PROGRAM_POWER_H
#define CONCLAVE_PROGRAM_POWER_H

#include "analysis/program/process/hosting.h"

/* Call it before the node of h->turn gets its event. At a start, the processes of the last life
 * must have ended. It uses h->turn instead of the world's time, so it also works when a run is
 * repeated. False: h->failure says why. */
bool power_prepare_files(struct hosting *h);

#endif
