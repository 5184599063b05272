#include "analysis/program/native/go/monitor.h"

#include "analysis/program/native/core/scheduler.h"

#define FIRST_SLEEP (20 * MICROSECOND)

bool monitor_skips_sleep(long delay)
{
    /* The runtime starts it before any other thread. */
    if (delay == FIRST_SLEEP && self->process->is_go && self->number == 2)
        self->is_monitor = true;
    if (!self->is_monitor || self->rested_at == machine->now)
        return false;
    self->rested_at = machine->now;
    scheduler_yield();
    return true;
}
