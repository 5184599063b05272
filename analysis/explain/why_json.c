#include "analysis/explain/why_json.h"

void why_json_election(struct json *j, const struct why_election *found)
{
    const struct explanation *e = &found->explanation;
    json_number(j, "election", e->election->number);
    json_text(j, "trigger", election_trigger_names[e->election->trigger]);
    json_text(j, "cause", root_cause_names[e->cause]);
    json_text(j, "role", candidate_role_names[e->role]);
    fault_json(j, "fault", e->fault);
    chain_json(j, &found->chain);
    blame_json(j, &found->blame);
}

void why_json_counterfactual(struct json *j, const struct election_diff *diff)
{
    const struct election_pair *pairs = diff->pairs;
    json_begin(j, "twin", '[');
    for (size_t i = 0; i < diff->count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "change", election_change_names[pairs[i].change]);
        json_real(j, "election", pairs[i].here != NULL,
                  pairs[i].here != NULL ? pairs[i].here->number : 0);
        json_real(j, "twin_election", pairs[i].there != NULL,
                  pairs[i].there != NULL ? pairs[i].there->number : 0);
        json_end(j, '}');
    }
    json_end(j, ']');
}
