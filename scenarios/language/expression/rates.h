/* Rates in expressions: their conversion, and quotients that look like them. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_RATES_H
#define CONCLAVE_LANGUAGE_EXPRESSION_RATES_H

#include "scenarios/language/expression/tree.h"

/* If one term is a rate per hour and the other one per second, converts the one that is a number.
 * So `messages_per_second < 600/min` compares with 10. A product that mixes hours and seconds gets
 * the unit of the other term, so `elections < 10/h * 2h` compares with 20. */
void terms_align_rates(struct term *a, struct term *b);
/* Whether `number` has no unit although `product` mixes hours and seconds. The 5 of
 * `elections_per_hour * 2s < 5` could be a plain number, or seconds per hour. */
bool term_needs_unit(const struct term *number, const struct term *product);

/* Outside of objectives, `downtime.total < 5m/30d` divides two times, and the limit is 0.1 ms.
 * Returns a constant sentence if a metric is compared with such a quotient; or NULL. */
const char *expression_quotient_note(const struct expression *expression);

#endif
