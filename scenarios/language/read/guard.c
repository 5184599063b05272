#include "scenarios/language/read/guard.h"

#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/systems/translation.h"

static bool take_acknowledgement(struct reader *r, const struct system *system)
{
    const struct field field
        = {.name = "acknowledged_by", .type = FIELD_CHOICE, .choices = acknowledged_by_words};
    const struct yaml *value = system_value_of(system, yaml_find(system->file, field.name, NULL));
    return value == NULL || read_field(r, &field, value, &r->scenario->workload.acknowledged_by);
}

enum { GUARD_AUTO = GUARD_QUORUM + 1 };
const char *const guard_words[] = {"none", "fencing", "quorum", [GUARD_AUTO] = "auto", NULL};

static void refuse_quorum_outside(struct reader *r, const struct yaml *guard)
{
    const struct workload *load = &r->scenario->workload;
    if (load->guard == GUARD_QUORUM && workload_writes_outside(load))
        complain(r, guard,
                 "write `guard: fencing` if the resource checks tokens, or else `guard: none`",
                 "`guard: quorum` is not possible with `acknowledged_by: resource`: the members do "
                 "not see writes to a resource outside the cluster");
}

bool guard_lacks_log(const struct scenario *s)
{
    static const char name[] = "replication";
    const struct field *f = catalog_option(s->algorithm, name, strlen(name));
    return f != NULL && f->type == FIELD_BOOL && scenario_replicates_writes(s)
           && !*(const bool *) ((const char *) s->config + f->offset);
}

uint32_t guard_default(const struct scenario *s)
{
    return guard_lacks_log(s) ? GUARD_NONE : scenario_auto_guard(s);
}

bool finish_guard(struct reader *r)
{
    struct scenario *s = r->scenario;
    struct workload *load = &s->workload;
    if (scenario_has_client(s)) { /* it takes the place of the workload */
        load->kind = WORKLOAD_OPERATIONS;
        load->interval = 0;
    }
    const struct yaml *guard = yaml_find(yaml_find(r->root, "workload", NULL), "guard", NULL);
    load->guard_written = guard != NULL && load->guard != GUARD_AUTO;
    if (load->guard_written && load->guard != GUARD_FENCING) {
        refuse_quorum_outside(r, guard);
        return true;
    }
    const bool asks_system
        = r->translation != NULL && load->acknowledged_by == ACKNOWLEDGED_BY_AUTO;
    if (asks_system && !take_acknowledgement(r, r->translation->system))
        return false;
    if (!load->guard_written) {
        const bool is_default = guard == NULL && load->interval > 0;
        load->guard = is_default ? guard_default(s) : scenario_auto_guard(s);
    } else if (load->kind == WORKLOAD_OPERATIONS && load->acknowledged_by == ACKNOWLEDGED_BY_AUTO
               && guard_default(s) == GUARD_QUORUM) {
        /* Fencing adds a check to the algorithm, and takes none away. */
        load->acknowledged_by = ACKNOWLEDGED_BY_MAJORITY;
    }
    return true;
}
