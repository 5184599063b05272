#include "analysis/explain/why_breakdown.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame.h"
#include "analysis/record/phrase_node.h"

#define GROUPS_SHOWN 6u

void why_breakdown_print(const struct run_record *record, const struct breakdown *breakdown)
{
    text_printf("Root causes of the %s after the start\n",
                phrase_counted(breakdown_size(breakdown),
                               breakdown->elections > 0 ? "election" : "failed election")
                    .text);
    uint32_t rest = breakdown_size(breakdown);
    for (uint32_t i = 0; i < breakdown->group_count && i < GROUPS_SHOWN; i++) {
        const struct election_group *group = &breakdown->groups[i];
        text_printf("  %6" PRIu32 "  %-10s ", group->elections, root_cause_names[group->cause]);
        breakdown_print_group(text_out(), record, group);
        text_line("");
        rest -= group->elections;
    }
    if (rest > 0)
        text_printf("  %6" PRIu32 "  other causes\n", rest);
    text_line("");
}

/* A member with the text that breakdown_print() writes. */
static bool put_summary(struct json *j, const struct run_record *record,
                        const struct breakdown *breakdown, struct failure *failure)
{
    struct arena arena = {0};
    struct builder b;
    breakdown_print(builder_open(&b, &arena), record, breakdown);
    json_text(j, "summary", builder_close(&b));
    const bool whole = arena_check(&arena, failure);
    arena_free(&arena);
    return whole;
}

static void put_groups(struct json *j, const struct run_record *record,
                       const struct breakdown *breakdown)
{
    json_begin(j, "groups", '[');
    for (uint32_t i = 0; i < breakdown->group_count; i++) {
        const struct election_group *group = &breakdown->groups[i];
        json_begin(j, NULL, '{');
        json_number(j, "elections", group->elections);
        json_text(j, "cause", root_cause_names[group->cause]);
        json_node(j, "node", record->scenario, group->node);
        json_node(j, "peer", record->scenario, group->peer);
        fault_json(j, "fault", group->fault);
        json_number(j, "faults", group->faults);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void put_prevention(struct json *j, const struct prevention *p)
{
    const bool found = p->prevented > 0;
    json_text(j, "technique", found ? p->technique.name : NULL);
    json_text(j, "key", found ? p->technique.key : NULL);
    json_text(j, "value", found ? p->technique.value : NULL);
    json_text(j, "upgrade", found ? p->technique.upgrade : NULL);
    json_number(j, "prevented", p->prevented);
}

bool why_breakdown_json(struct json *j, const struct run_record *record,
                        const struct breakdown *breakdown, const struct prevention *prevention,
                        struct failure *failure)
{
    json_begin(j, "storm", '{');
    const bool good = put_summary(j, record, breakdown, failure);
    json_number(j, "elections", breakdown->elections);
    json_number(j, "failed", breakdown->failed);
    json_number(j, "attempts", record->result.election_count - elections_of_start(&record->result));
    put_groups(j, record, breakdown);
    put_prevention(j, prevention);
    json_real(j, "remaining", breakdown->tested, breakdown->remaining);
    json_end(j, '}');
    return good;
}
