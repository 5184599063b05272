/* Go's thread sysmon. Whenever the program has worked, it sleeps for 20 us and looks whether all is
 * idle; then it waits for the program's next timer. Each of these sleeps would be an event, which
 * would double the cost of a run. So this thread runs last, its first sleep of an instant takes no
 * time, and its long wait may end late. A release of Go that sleeps differently only runs
 * slower. */
#ifndef CONCLAVE_NATIVE_MONITOR_H
#define CONCLAVE_NATIVE_MONITOR_H

#include "analysis/program/native/core/machine.h"

#define MONITOR_SLACK (100 * MILLISECOND) /* of its waits for a futex */

/* For nanosleep(). Returns true if it has stood in for the sleep. */
bool monitor_skips_sleep(long delay);

#endif
