/* Finds logs that claim the same id. */
#include <stdlib.h>

#include "analysis/operate/logs/read/log.h"

#define CLAIMS_MAX 64u
#define EVENTS_TRIED 40u
#define TOGETHER (30 * SECOND)

/* The first line of one label with one id. */
struct claim {
    const struct log_event *event;
    const struct log_segment *segment;
};

static bool has_event(const struct log_events *log, uint32_t segment, const struct log_event *like)
{
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->segment == segment && e->pattern == like->pattern && e->at != TIME_NONE
            && llabs(e->at - like->at) < MICROSECOND)
            return true;
    return false;
}

/* Two exports of one log share their lines. Of repeated lines, each keeps only its own first and
 * last one, so not all events are equal. */
static bool is_copy(const struct log_events *log, const struct claim *a, const struct claim *b)
{
    const struct claim *later = a->segment->first > b->segment->first ? a : b;
    const struct claim *earlier = later == a ? b : a;
    unsigned tried = 0, shared = 0;
    for (const struct log_event *e = log->list; e < log->list + log->count && tried < EVENTS_TRIED;
         e++)
        if (e->segment == later->event->segment && e->at != TIME_NONE
            && e->at <= earlier->segment->last) {
            tried++;
            shared += has_event(log, earlier->event->segment, e);
        }
    return shared > 0 && 4 * shared >= tried;
}

/* A member that moves to another machine keeps its id, but its two logs do not overlap. A wrapper
 * that puts containers into one file shows that they ran together. */
static bool run_together(const struct log_events *log, const struct claim *a, const struct claim *b)
{
    const sim_ns slack = a->segment->file == b->segment->file ? TOGETHER : 0;
    return a->segment->first < b->segment->last + slack
           && b->segment->first < a->segment->last + slack && !is_copy(log, a, b);
}

static unsigned find_claims(const struct log_events *log, struct claim claims[CLAIMS_MAX])
{
    unsigned count = 0;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const struct log_segment *segment = &log->segments[e->segment];
        bool is_new = e->kind == LINE_ID && e->at != TIME_NONE && count < CLAIMS_MAX;
        for (unsigned i = 0; is_new && i < count; i++)
            is_new = claims[i].segment->label != segment->label
                     || claims[i].event->parts[PART_VALUE] != e->parts[PART_VALUE];
        if (is_new)
            claims[count++] = (struct claim){e, segment};
    }
    return count;
}

static void add_holder(struct shared_id *shared, const struct claim *c)
{
    shared->id = c->event->parts[PART_VALUE];
    if (shared->count < NAMED_MEMBERS_MAX)
        shared->list[shared->count++] = (struct id_holder){
            c->segment->label, .file = c->segment->file, .line = c->event->line};
}

void shared_id_find(struct log_events *log)
{
    struct shared_id *shared = &log->shared_id;
    struct claim claims[CLAIMS_MAX];
    const unsigned count = find_claims(log, claims);
    for (const struct claim *a = claims; a < claims + count && shared->id == 0; a++)
        for (const struct claim *b = a + 1; b < claims + count; b++) {
            if (a->event->parts[PART_VALUE] != b->event->parts[PART_VALUE]
                || !run_together(log, a, b))
                continue;
            if (shared->id == 0)
                add_holder(shared, a);
            add_holder(shared, b);
        }
    for (uint32_t i = 0; shared->id != 0 && i < log->count; i++)
        if (log->list[i].parts[PART_ME] == shared->id)
            log->list[i].parts[PART_ME] = 0;
}
