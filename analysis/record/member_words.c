#include "analysis/record/member_words.h"

#include "analysis/base/join.h"
#include "analysis/base/phrase.h"

void member_words_nodes(FILE *out, uint32_t nodes)
{
    const uint32_t count = member_count(nodes);
    uint32_t told = 0;
    for (node_id id = 0; told < count; id++)
        if (member_is_in(nodes, id))
            fprintf(out, "%sn%u", join_separator(told++, count, " and "), id + 1);
}

void member_words_event(FILE *out, const struct member_row *row)
{
    static const char *const changes[] = {[MEMBER_ADD_VOTER] = "adding",
                                          [MEMBER_ADD_LEARNER] = "adding",
                                          [MEMBER_PROMOTE] = "promoting",
                                          [MEMBER_REMOVE] = "removing"};
    static const char *const events[]
        = {[MEMBER_EVENT_ACCEPTED] = "is accepted, but not committed yet",
           [MEMBER_EVENT_WAITS] = "waits: ",
           [MEMBER_EVENT_REFUSED] = "is refused: ",
           [MEMBER_EVENT_LOST] = "is lost: ",
           [MEMBER_EVENT_LEARNER] = "is added without a vote",
           [MEMBER_EVENT_VOTER] = "gets a vote",
           [MEMBER_EVENT_REMOVED] = "is removed",
           [MEMBER_EVENT_CAUGHT_UP] = "has caught up",
           [MEMBER_EVENT_KNOWS] = "learns of a change"};
    if (row->event <= MEMBER_EVENT_LOST) {
        fprintf(out, "%s n%u %s%s", changes[row->change], row->node + 1, events[row->event],
                member_answer_texts[row->answer]);
        return;
    }
    fprintf(out, "n%u %s", row->node + 1, events[row->event]);
    if (member_event_changes_set(row->event) && row->fault == 0)
        fputs(" (automatically)", out);
    if (row->event == MEMBER_EVENT_LEARNER || row->event == MEMBER_EVENT_CAUGHT_UP)
        return;
    fputs("; ", out);
    member_words_nodes(out, row->set.voters);
    fputs(plural(member_count(row->set.voters), " votes", " vote"), out);
}
