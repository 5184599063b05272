/* How the user wants to see a comparison. No verdict depends on it. */
#ifndef CONCLAVE_VARIANTS_VIEW_H
#define CONCLAVE_VARIANTS_VIEW_H

enum interval_kind {
    INTERVAL_CONSERVATIVE, /* allows for a bad run that no seed has produced */
    INTERVAL_STANDARD      /* Student's t for means */
};

struct view {                        /* all zero: the defaults */
    const char *series, *x, *panels; /* the key of the factor that gets this role; or NULL */
    enum interval_kind interval;
    bool has_interval; /* the user has chosen it, so it also applies to the bands of curves */
};

#endif
