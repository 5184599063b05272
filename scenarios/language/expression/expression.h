/* Expressions over metrics, for `expect:` and `--for`. They consist of metric names, numbers with
 * units (1s, 99.9%, 3/h), + - * /, comparisons, `and`, `or`, `not` and parentheses.
 *
 * The value of a metric can be an interval: an election that is still open could take longer. So an
 * expression is true, false or undecided. Numbers use interval arithmetic, and comparisons use
 * three-valued logic. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_H
#define CONCLAVE_LANGUAGE_EXPRESSION_H

#include "scenarios/language/diagnostic.h"
#include "sim/metrics.h"

#ifdef __cplusplus
extern "C" {
#endif

struct expression;

/* Calls the visitor for each level of the grammar, from the loosest operator to the tightest, and
 * then for numbers and names. `words` are the operators or names, and `about` explains them. */
typedef void expression_visitor(void *context, const char *words, const char *about);
void expression_visit_grammar(expression_visitor *visitor, void *context);

enum truth { TRUTH_FALSE, TRUTH_TRUE, TRUTH_UNDECIDED };

/* Parses an expression. On failure it returns NULL and adds a diagnostic. `file`, `line` and
 * `column` tell where the first byte of `text` is. For `line_text`, see diagnostics_add(). Free the
 * result with expression_free(). */
struct expression *expression_parse(const char *text, size_t length, const char *file,
                                    unsigned line, unsigned column, const char *line_text,
                                    size_t line_length, struct diagnostics *diagnostics);
void expression_free(struct expression *expression);

/* `metrics` has metric_count() values. If a metric is not defined because there was nothing to
 * measure (for example no election), a comparison with it is true. If the run ended too early to
 * measure it, the comparison is undecided. expression_undefined() names this metric. */
enum truth expression_evaluate(const struct expression *expression,
                               const struct metric_value *metrics);
/* The outcome of an expectation in a finished run. It is that of expression_evaluate(), but a truth
 * that the run did not earn is undecided: the run ended early; or a metric has no value, and either
 * a fault with `at` missed or the cluster never had a leader. */
enum truth expression_judge(const struct expression *expression, const struct run_result *result);
/* Whether that outcome rests on what the run measured. A run without an outage has measured that
 * `downtime.max < 1s`, but neither `downtime.max > 1s` nor `election_time.max < 1s`. */
bool expression_is_measured(const struct expression *expression, const struct run_result *result);
/* Whether a run demonstrates the expression: it is true because of measured values. Here a
 * comparison with an undefined metric is undecided. So a run without elections does not demonstrate
 * `election_time.max > 1s`. */
bool expression_shows(const struct expression *expression, const struct metric_value *metrics);
/* The value on the left side of the outermost comparison, for `expectation.value` and for ranking.
 * Returns false if there is no such value, or if it is not defined. */
bool expression_value(const struct expression *expression, const struct metric_value *metrics,
                      double *value);
/* How far that comparison is from changing its truth: positive on the side on which it makes the
 * expression true, negative on the other. Returns false if one of its sides is not defined. */
bool expression_margin(const struct expression *expression, const struct metric_value *metrics,
                       double *margin);
/* The same for a known expression_value(). Only the right side reads the metrics. */
bool expression_margin_at(const struct expression *expression, double value,
                          const struct metric_value *metrics, double *margin);
/* The unit of expression_value(). Returns false if it has none, like a quotient of two times. */
bool expression_value_unit(const struct expression *expression, enum metric_unit *unit);
/* Whether the expression contains a metric with this unit. */
bool expression_has_unit(const struct expression *expression, enum metric_unit unit);
/* Whether the expression reads the metric of this name. */
bool expression_has_metric(const struct expression *expression, const char *name);
/* The first metric of the comparison that keeps the expression from being true; NULL if that has
 * none. *is_alone: the expression reads no other metric. */
const struct metric_info *expression_culprit(const struct expression *expression,
                                             const struct metric_value *metrics, bool *is_alone);
/* The name of the first undefined metric in the expression; NULL if all are defined. */
const char *expression_undefined(const struct expression *expression,
                                 const struct metric_value *metrics);

#ifdef __cplusplus
}
#endif

#endif
