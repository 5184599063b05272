#include "analysis/program/foreign/announcer.h"

struct announcer announcer_of_a_start(void)
{
    return (struct announcer){.view
                              = {.role = ROLE_LEADER, .leader = NODE_NONE, .voted_for = NODE_NONE},
                              .handed_over_term = UINT64_MAX};
}

static void step_down(struct announcer *a, struct node *self, enum step_down_reason why)
{
    if (a->leads)
        node_step_down(self, a->led_term, why);
    a->leads = false;
}

void announce_loss(struct announcer *a, struct node *self, uint64_t term)
{
    if (term == a->led_term)
        step_down(a, self, STEP_DOWN_LOST_QUORUM);
    else if (a->handed_over_term == a->led_term)
        step_down(a, self, STEP_DOWN_TRANSFER);
    else
        step_down(a, self, STEP_DOWN_HIGHER_TERM);
}

void announce(struct announcer *a, struct node *self, struct node_view now)
{
    if (a->has_exited && now.role == ROLE_LEADER)
        return;
    struct node_view before = a->view;
    a->view = now;
    if (now.role != ROLE_LEADER || now.term != a->led_term)
        announce_loss(a, self, now.term);
    if (now.role == ROLE_LEADER && !a->leads) {
        a->leads = true;
        a->led_term = now.term;
        node_lead(self, now.term);
    }
    if (now.role == ROLE_FOLLOWER
        && (before.role != now.role || before.leader != now.leader || before.term != now.term))
        node_follow(self, now.term, now.leader);
}

void announce_exit(struct announcer *a, struct node *self)
{
    if (a->view.role == ROLE_LEADER) { /* also if the end of its leadership is already reported */
        a->view.role = ROLE_FOLLOWER;
        a->view.leader = NODE_NONE;
    }
    step_down(a, self, STEP_DOWN_STOP);
    a->has_exited = true;
    node_exit(self);
}
