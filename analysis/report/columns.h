/* The figures by which the report compares variants. The tables and the gains and costs of the
 * choice both come from here, so that they agree. */
#ifndef CONCLAVE_REPORT_COLUMNS_H
#define CONCLAVE_REPORT_COLUMNS_H

#include "analysis/report/report.h"

enum column_part { PART_DOWNTIME, PART_ELECTIONS, PART_PROBLEMS }; /* a table each */

struct column {
    const char *metric;
    enum column_part part;
    bool is_ranked; /* false: it can fall when the problem grows, so it is neither best nor worst */
};

#define COLUMN_COUNT 18u
extern const struct column columns[COLUMN_COUNT]; /* the most important first */

struct column_tables {
    struct table of[COLUMN_COUNT];
    bool replaced[COLUMN_COUNT];     /* by a better figure that the runs have */
    const struct problems *problems; /* of each variant; borrowed */
    const struct checks *checks;     /* borrowed */
    uint64_t *untested; /* the runs of each variant that skipped something; in the report's arena */
    double usual_untested; /* the lowest share of such runs in any variant */
};

/* False: the report has failed. Call columns_free() in any case. */
bool columns_read(struct report *r, struct column_tables *tables);
void columns_free(struct column_tables *tables);

/* The heading of a figure, from the table of words. */
struct phrase columns_label(const struct column_tables *tables, size_t figure);

/* Why a variant's figure looks better than the truth. */
enum flattery { FLATTERY_NONE, FLATTERY_SPLIT_BRAIN, FLATTERY_OPEN_OUTAGE, FLATTERY_UNTESTED };
enum flattery columns_flattery(const struct column_tables *tables, size_t figure, size_t variant);

/* Whether the variant has a value. It can be a lower bound. */
bool columns_known(const struct column_tables *tables, size_t figure, size_t variant);

/* Whether `a` is better than `b` by more than chance. Both must have a value. */
bool columns_better(const struct column_tables *tables, size_t figure, size_t a, size_t b);

#endif
