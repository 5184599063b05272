/* Distributions of durations, drawn with integers only: the same draw on every machine. */
#ifndef CONCLAVE_SIM_DISTRIBUTION_H
#define CONCLAVE_SIM_DISTRIBUTION_H

#include <stdint.h>

#include "sim/base/rng.h"
#include "sim/time.h"

#ifdef __cplusplus
extern "C" {
#endif

#define DISTRIBUTION_MAX ((INT64_C(1) << 62) - 1) /* no draw is longer */

enum distribution_kind {
    DISTRIBUTION_CONSTANT,    /* a */
    DISTRIBUTION_UNIFORM,     /* a = min, b = max, both included */
    DISTRIBUTION_NORMAL,      /* a = mean, b = sd; draws below 0 are drawn again */
    DISTRIBUTION_LOGNORMAL,   /* a = median, b = sigma */
    DISTRIBUTION_EXPONENTIAL, /* a = mean */
    DISTRIBUTION_PARETO,      /* a = min, b = alpha */
    DISTRIBUTION_WEIBULL,     /* a = scale, b = shape */
    DISTRIBUTION_GAMMA,       /* a = scale, b = shape; mean = scale * shape */
    DISTRIBUTION_EMPIRICAL,   /* table: sorted samples, drawn by interpolating its quantiles */
    DISTRIBUTION_KIND_COUNT
};

/* Durations in nanoseconds; sigma, alpha and shape as fixed-point numbers with 32 fraction bits. */
struct distribution {
    uint32_t kind;        /* enum distribution_kind */
    uint32_t table_count; /* empirical: >= 1 */
    int64_t a, b;
    const int64_t *table; /* borrowed */
};

enum parameter_type { PARAMETER_DURATION, PARAMETER_NUMBER, PARAMETER_FILE };
struct distribution_parameter {
    const char *name;
    enum parameter_type type;
};

/* The table behind the scenario language, `list distributions` and `describe`. */
struct distribution_info {
    const char *name;
    const char *about;
    uint32_t parameter_count; /* given in order a, b */
    struct distribution_parameter parameters[2];
    const char *more; /* further sentences for `describe`, or NULL */
};
extern const struct distribution_info distribution_infos[DISTRIBUTION_KIND_COUNT];

/* NULL if distribution_draw() can use the parameters. Else what is wrong with them, as constant
 * text: "min must not exceed max". */
const char *distribution_check(const struct distribution *d);

/* A random duration from 0 to 2^62 - 1 ns. The parameters must pass distribution_check(). The
 * number of draws from `r` depends on the values, so give each duration a stream of its own. */
sim_ns distribution_draw(const struct distribution *d, struct rng *r);

/* A duration that at most one draw in a million exceeds. */
sim_ns distribution_upper(const struct distribution *d);
/* A duration that at most one draw in a thousand falls below. */
sim_ns distribution_lower(const struct distribution *d);

#ifdef __cplusplus
}
#endif

#endif
