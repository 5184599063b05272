/* The setting that `threshold` varies. */
#ifndef CONCLAVE_SEARCH_THRESHOLD_RANGE_H
#define CONCLAVE_SEARCH_THRESHOLD_RANGE_H

#include "analysis/base/phrase.h"
#include "analysis/runner/load.h"
#include "scenarios/language/text/units.h"

struct number_kind {
    bool (*read)(const char *text, size_t length, int64_t *value);
    void (*write)(char text[UNIT_TEXT_MAX], int64_t value);
};

struct range {
    char *key;
    const struct number_kind *kind;
    int64_t low, high;
    /* If the setting takes a range A..B: the scenario's own range, whose ratio B/A stays. */
    struct sim_range shape;
};

/* Reads --vary KEY=A..B. The caller frees r->key. */
enum exit_status range_read(const struct text_list *vary, struct range *r);
/* Adapts the kind and the shape to what the key means in the scenario. */
void range_fit(struct range *r, const struct scenario *scenario);
/* The value as --set takes it. */
struct phrase range_setting(const struct range *r, int64_t value);

#endif
