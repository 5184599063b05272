/* Rates in expressions: their conversion, and quotients that look like them. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_RATES_H
#define CONCLAVE_LANGUAGE_EXPRESSION_RATES_H

#include "scenarios/language/expression/tree.h"

/* If one term is a rate per hour and the other one per second, converts the one that is a number.
 * So `messages_per_second < 600/min` compares with 10. A term that the author has converted with
 * 3600 only takes the unit of the other one. */
void terms_align_rates(struct term *a, struct term *b);
/* A product that mixes hours and seconds gets the unit of the other term, so `elections < 10/h *
 * 2h` compares with 20. */
void terms_align_products(struct term *a, struct term *b);
/* Whether `number` has no unit although `product` mixes hours and seconds. The 5 of
 * `elections_per_hour * 2s < 5` could be a plain number, or seconds per hour. */
bool term_needs_unit(const struct term *number, const struct term *product);

/* Whether the author has converted between hours and seconds, so that Conclave must not: a plain
 * 3600 divides the side that is per hour or multiplies the other side, or a rate per hour times a
 * measured time has a plain limit. Ask this and the next question before any term is aligned. */
bool term_converts_by_hand(const struct term *comparison);
/* Whether the comparison has a rate per hour, so that a conversion could change it. */
bool term_has_hours(const struct term *comparison);
/* A constant sentence if such a comparison was not converted; or NULL. */
const char *expression_conversion_note(const struct expression *expression);

/* Outside of objectives, `downtime.total < 5m/30d` divides two times, and the limit is 0.1 ms.
 * Returns a constant sentence if a metric is compared with such a quotient; or NULL. */
const char *expression_quotient_note(const struct expression *expression);

#endif
