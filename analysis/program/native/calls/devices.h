/* The files in /dev, and the node's standard input and output. */
#ifndef CONCLAVE_NATIVE_DEVICES_H
#define CONCLAVE_NATIVE_DEVICES_H

#include "analysis/program/native/calls/descriptors.h"

enum device_kind {
    DEVICE_NULL,
    DEVICE_ZERO,
    DEVICE_RANDOM,
    DEVICE_KEYBOARD,
    DEVICE_OUTPUT,
    DEVICE_SETUP_OUTPUT /* its lines are marked, so that no pattern takes them for the server's */
};

struct device {
    struct file file;
    enum device_kind kind;
};

/* Returns a descriptor, or minus an error. */
long device_open(enum device_kind kind, int flags);

#endif
