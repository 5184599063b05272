#include "analysis/operate/advice/testbed/nouns.h"

#include "analysis/explain/changes/remedies.h"
#include "analysis/record/labels.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

const char *noun_of_trial_outage(const struct scenario *scenario)
{
    const bool stops_writes = scenario->workload.kind == WORKLOAD_OPERATIONS
                              && yaml_text_of(system_file_of(scenario), "outage_stops") == NULL;
    return stops_writes ? LABEL_WRITE_OUTAGE : "interruption";
}

static bool leaders_can_return(const struct scenario *scenario)
{
    return needs_of(scenario).what == NEEDS_NOBODY && scenario->services == 0;
}

const char *noun_of_promotions(const struct scenario *scenario)
{
    return leaders_can_return(scenario) ? "promotion" : "election";
}

struct phrase noun_of_changes(const struct scenario *scenario, bool reelects)
{
    char own[WORDING_TEXT_MAX];
    return phrase_format("%s", reelects ? noun_of_promotions(scenario)
                                        : wording_text(own, &scenario->wording, "leader change"));
}

struct phrase noun_of_one_change(const struct scenario *scenario, bool reelects)
{
    char own[WORDING_TEXT_MAX];
    const char *any = leaders_can_return(scenario) ? "a promotion" : "an election";
    return phrase_format("%s",
                         wording_text(own, &scenario->wording, reelects ? any : "a leader change"));
}
