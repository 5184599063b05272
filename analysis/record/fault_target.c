#include "analysis/record/fault_target.h"

#include "analysis/base/builder.h"
#include "scenarios/language/read/describe.h"

const node_id *fault_target_nodes(const struct run_result *result, const struct fault_row *fault)
{
    return fault->target_count == 0 ? NULL : result->fault_targets + fault->target_begin;
}

void fault_target_write(FILE *out, const struct run_record *record, const struct fault_row *fault)
{
    for (uint32_t i = 0; i < fault->target_count; i++) {
        node_id target = record->result.fault_targets[fault->target_begin + i];
        char name[NODE_TEXT_MAX] = "|";
        if (target != NODE_NONE)
            write_node(name, target, record->scenario->nodes);
        fprintf(out, "%s%s", i == 0 ? "" : " ", name);
    }
}

const char *fault_target_text(struct arena *arena, const struct run_record *record,
                              const struct fault_row *fault)
{
    struct builder b;
    fault_target_write(builder_open(&b, arena), record, fault);
    return builder_close(&b);
}
