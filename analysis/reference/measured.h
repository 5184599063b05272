/* The measurements of results/make-algorithms, which are built into the program. */
#ifndef CONCLAVE_REFERENCE_MEASURED_H
#define CONCLAVE_REFERENCE_MEASURED_H

#include "sim/algorithm.h"

#define MEASURED_SIZES 4 /* of clusters: 3, 5, 7 and 9 nodes */
extern const unsigned measured_nodes[MEASURED_SIZES];

struct measured {
    struct measured_number {
        bool known;
        double value;
    } messages[MEASURED_SIZES];      /* sent for an election after a crash */
    struct measured_number failover; /* seconds without a leader: five nodes, default options */
    char complexity[8];              /* "0", "1", "n", "n^2"; "" if unknown */
};

/* False if the algorithm was never measured, for example an algorithm from a plug-in. */
bool measured_find(const struct algorithm *a, struct measured *measured);

#endif
