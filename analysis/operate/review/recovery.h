/* What a person does after a failure that does not heal by itself: `recovery:` in the system's
 * file. Both functions give only the emergencies in which a failure of the review ends. */
#ifndef CONCLAVE_REVIEW_RECOVERY_H
#define CONCLAVE_REVIEW_RECOVERY_H

#include "analysis/base/json.h"
#include "analysis/operate/review/review.h"
#include "analysis/report/sheet.h"

/* The part "Manual recovery" of the report. */
void recovery_put(const struct sheet *sheet, const struct review *review);
/* Adds one object for each emergency to an open list. */
void recovery_json(struct json *j, const struct review *review);

#endif
