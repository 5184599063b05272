/* Campaign: a member begins an election now, as if its timeout had passed. */
#include "sim/faults/fault.h"
#include "sim/faults/schedule/misses.h"

static const struct field fields[] = {
    FAULT_TARGET("campaign", "the members that begin an election; a leader does nothing"),
};

static const char *const aliases[] = {"elect", "timeout_now", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    enum fault_miss miss = MISS_NOBODY;
    bool obeyed = false;
    FOR_EACH_TARGET (id, fault) {
        if (id >= world_node_count(w))
            break;
        miss = misses_campaign(w, id);
        obeyed |= miss == MISS_NONE;
    }
    if (!obeyed)
        schedule_miss(w, miss);
}

const struct fault_kind campaign_fault = {
    .name = "campaign",
    .about = "makes members begin an election now, as if their timeout had passed",
    .example = "{at: 27s, campaign: n2}",
    .words = "{campaign} [begins|begin] an election",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .needs = OBEYS_CAMPAIGN,
};
