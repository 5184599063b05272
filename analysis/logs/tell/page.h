/* The story as a page for a postmortem, or as Markdown for a ticket. Both have the same content;
 * only the page has a picture. Neither names a folder of this machine or an option. */
#ifndef CONCLAVE_LOGS_PAGE_H
#define CONCLAVE_LOGS_PAGE_H

#include "analysis/logs/tell/fit.h"

struct page {
    const struct story *story;
    const struct fit *fit; /* from story_find_cure() */
    bool markdown;
    bool zone_given, year_given; /* by the user, for lines that lack them */
};

/* Without memory, the story's arena fails. */
void page_write(FILE *out, const struct page *page);

/* The picture, as HTML. */
void page_draw(FILE *out, const struct story *s);

static inline bool page_shows_stall(const struct log_event *e)
{
    return (e->kind == LINE_SLOW_DISK || e->kind == LINE_LATE) && e->number > 0;
}

#endif
