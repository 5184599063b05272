/* The kinds of files that commands write, and the rule for replacing one: an output replaces only
 * an empty file, or an earlier output of its kind. The kinds that people edit end in a seal, which
 * is a comment with a digest of the text. Such a file is replaced only while its seal is right. */
#ifndef CONCLAVE_BASE_OUTPUT_KINDS_H
#define CONCLAVE_BASE_OUTPUT_KINDS_H

#include <stdio.h>

#include "analysis/base/failure.h"

/* Each is a bit, so that `|` makes a set. */
enum output_kind {
    OUTPUT_ORIGINAL = 0, /* nothing replaces it: a database, or a file for the user to complete */
    OUTPUT_JUNIT = 1 << 0,
    OUTPUT_TRACE = 1 << 1,   /* as text, or for Perfetto or ShiViz */
    OUTPUT_PICTURE = 1 << 2, /* SVG, PNG or PDF */
    OUTPUT_CSV = 1 << 3,     /* of a plot */
    OUTPUT_HTML = 1 << 4,
    OUTPUT_RECORDING = 1 << 5, /* of stalls, beside a scenario; the caller knows if it is its own */
    /* These have a seal. */
    OUTPUT_SCENARIO = 1 << 6,
    OUTPUT_MARKDOWN = 1 << 7,
    OUTPUT_ALERTS = 1 << 8,
    OUTPUT_GNUPLOT = 1 << 9,
    OUTPUT_PROBE = 1 << 10 /* the recording of `probe` */
};

/* The columns of each CSV file of a plot. Such a file has no other place for a mark, so its whole
 * heading must match. */
#define CSV_OF_BOARD "metric,facet,series,x,estimate,low,high,runs,at_least,untested_runs"
#define CSV_OF_RUN_VALUES "label,run,value,at_least"
#define CSV_OF_HEATMAP "x,y,estimate,low,high,runs,x_value,y_value"
#define CSV_OF_LANES "run,label,kind,begin,end,fault,nodes"
#define CSV_OF_LEADERSHIP "row,begin,end,term,part,node,part_name"
#define CSV_OF_OBSERVED_LEADERSHIP "row,begin,end,node"
#define CSV_OF_STORM "panel,time,elections,needless,run,label,failed_rounds,in_storm"
#define CSV_OF_TERMS "time,node,term"
#define CSV_OF_TRADE_OFF "label,x,x_low,x_high,y,y_low,y_high,chosen,runs,x_metric,y_metric"

/* plot/gnuplot.c writes this text into each SVG. gnuplot itself never does. */
#define SHRUNK_DIAMOND "id='gpPt11' transform='rotate(45) scale(0.75)'"

/* Whether an output of one of the `kinds` may replace this regular file, which can be missing.
 * False after *failure, whose message begins with `writer`, such as "--junit". */
[[nodiscard]] bool output_kinds_may_replace(unsigned kinds, const char *path, const char *writer,
                                            struct failure *failure);

/* In the pattern, `%` is a number, `@` is a time with nine decimals, and `*` is a text up to the
 * next character of the pattern. */
[[nodiscard]] bool output_starts_like(const char *text, const char *pattern);

/* Writes a complete picture of gnuplot, and adds Conclave's mark to a PNG or PDF. False: errno says
 * why. */
[[nodiscard]] bool output_kind_write_picture(const char *bytes, size_t size, FILE *file);

/* Appends the seal to a complete file, if its kind has one. The stream's descriptor must allow
 * reading. False: errno says why. */
[[nodiscard]] bool output_kind_seal(enum output_kind kind, FILE *file);
/* Whether this line of a scenario is a seal. It does not belong into an altered copy. */
[[nodiscard]] bool output_kind_is_seal(const char *line);

#endif
