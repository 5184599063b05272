/* The role of a member: reads the `view` of an answer, and announces what has changed. */
#ifndef CONCLAVE_PROGRAM_ROLE_H
#define CONCLAVE_PROGRAM_ROLE_H

#include "analysis/program/foreign/announcer.h"
#include "analysis/program/process/hosting.h"

/* What a member shows after an event. */
struct shown {
    struct node_view view;
    bool has_term, has_reason;
    bool is_transfer; /* a candidate stands because its leader has asked it to */
    enum step_down_reason reason;
};

/* Without `has_term`, it gives s->view the number of the leadership. */
void role_announce(struct hosting *h, struct announcer *a, struct node *self, struct shown *s);
/* The same for the `view` of an answer. False: h->failure says why. */
bool role_show(struct hosting *h, struct announcer *a, struct node *self, struct json_span view);
/* Ends a leadership if the time of `until` has come. */
void role_look_at_clock(struct announcer *a, struct node *self);
/* For TIMER_ROLE_END. */
void role_end(struct announcer *a, struct node *self);

#endif
