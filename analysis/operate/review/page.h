/* A review as an HTML or Markdown report. */
#ifndef CONCLAVE_REVIEW_PAGE_H
#define CONCLAVE_REVIEW_PAGE_H

#include "analysis/operate/review/answer.h"
#include "analysis/report/sheet.h"

void review_write_page(struct sheet *sheet, const struct reviews *all);

/* layout.c: the regions, machines and processes. Markdown gets a table instead of the diagram. */
void review_put_layout(const struct sheet *sheet, const struct review *r);
/* trade_off.c: what longer and shorter timeouts would gain and cost; it needs review_values().
 * Markdown gets only the table. */
void review_put_trade_off(const struct sheet *sheet, const struct review *r);

#endif
