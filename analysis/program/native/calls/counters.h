/* Files from which a program reads a count: eventfd and timerfd. */
#ifndef CONCLAVE_NATIVE_COUNTERS_H
#define CONCLAVE_NATIVE_COUNTERS_H

#include "analysis/program/native/calls/descriptors.h"

struct counter {
    struct file file;
    uint64_t count;
    bool is_semaphore, is_timer;
};

#endif
