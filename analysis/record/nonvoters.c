#include "analysis/record/nonvoters.h"

static bool concerns(const struct member_row *row, node_id node)
{
    return row->node == node && member_event_changes_set(row->event);
}

bool nonvoter_next(const struct run_record *record, struct nonvoter *p)
{
    const struct scenario *s = record->scenario;
    const struct member_row *rows = record->result.member_events;
    const uint32_t count = record->result.member_event_count;
    for (; s->members_change && p->node < s->nodes; p->node++, p->next = 0)
        while (p->next <= count) {
            const struct member_row *from = p->next == 0 ? NULL : &rows[p->next - 1];
            while (p->next < count && !concerns(&rows[p->next], p->node))
                p->next++;
            p->status = from == NULL ? "spare" : member_event_names[from->event];
            p->begin = from == NULL ? 0 : from->at;
            p->end = p->next < count ? rows[p->next].at : record->result.ended_at;
            p->next++;
            if (from == NULL ? p->node >= scenario_first_members(s)
                             : from->event != MEMBER_EVENT_VOTER)
                return true;
        }
    return false;
}
