/* What Conclave has understood only in part of the form of the logs. */
#ifndef CONCLAVE_LOGS_DOUBTS_H
#define CONCLAVE_LOGS_DOUBTS_H

#include <stdint.h>

enum log_doubt_kind {
    DOUBT_DAMAGED,
    DOUBT_MESSAGE,
    DOUBT_HEADING,
    DOUBT_TIME,
    DOUBT_MEMBER,
    DOUBT_SPLIT,
    DOUBT_BLOB,
    DOUBT_HOUR,
    DOUBT_COUNT
};

struct log_doubt {
    uint64_t count;
    uint32_t file, line; /* of the first */
};

#endif
