#include "scenarios/language/read/work.h"

#include "scenarios/language/read/catalog.h"

/* A place for a diagnostic: the key, or else the whole document. */
static const struct yaml *place_of(const struct reader *r, const struct yaml *map, const char *name)
{
    const struct yaml *key = NULL;
    return yaml_find(map, name, &key) != NULL ? key : r->root;
}

static bool need_model(struct reader *r, const struct yaml *at, const char *name)
{
    const char *algorithm = r->scenario->algorithm->name;
    if (!catalog_is_program(algorithm))
        return true;
    complain_unfit(r, at, "build this behaviour into the program, or use `pause` or `latency`",
                   "`%s` is not possible with --program: the code of `%s` decides when it works",
                   name, algorithm);
    return false;
}

/* Whether the leader's work is Conclave's own writes. If not, a diagnostic says so. */
static bool need_leaders_writes(struct reader *r, const struct yaml *at, const char *name)
{
    if (r->scenario->workload.kind != WORKLOAD_LOCK)
        return need_model(r, at, name);
    complain(r, at, "write `kind: operations`",
             "`%s` is not possible with `kind: lock`: there the clients work, and not the leader",
             name);
    return false;
}

/* ---- The workload ---------------------------------------------------------------------------- */

static void check_watchdog(struct reader *r, const struct yaml *at)
{
    const struct workload *load = &r->scenario->workload;
    if (!need_leaders_writes(r, at, "watchdog"))
        return;
    if (load->interval == 0)
        complain(
            r, at, "write for example `interval: 500ms`",
            "`watchdog` waits for successful writes, so it needs an `interval` of more than 0s");
    else if (load->watchdog <= load->interval)
        complain(r, at, NULL,
                 "`watchdog` must be longer than `interval`, or it kills every leader between two "
                 "writes");
}

static void check_workload(struct reader *r)
{
    const struct workload *load = &r->scenario->workload;
    const struct yaml *map = yaml_find(r->root, "workload", NULL);
    if (distribution_upper(&load->warm_up) > 0)
        (void) need_leaders_writes(r, place_of(r, map, "warm_up"), "warm_up");
    if (distribution_upper(&load->wind_down) > 0)
        (void) need_leaders_writes(r, place_of(r, map, "wind_down"), "wind_down");
    if (load->watchdog > 0)
        check_watchdog(r, place_of(r, map, "watchdog"));
}

/* ---- Faults ---------------------------------------------------------------------------------- */

static void check_kind(struct reader *r, const struct yaml *at, const struct fault_kind *kind)
{
    if ((kind->effects & FAULT_HANGS) != 0)
        (void) need_leaders_writes(r, at, kind->name);
    if ((kind->effects & FAULT_DEFERS) != 0)
        (void) need_model(r, at, kind->name);
}

static bool names_service(const struct scenario *s, const struct selector *target)
{
    for (uint32_t i = 0; i < target->count; i++) {
        const struct selector_item item = target->items[i];
        if (item.kind == SELECTOR_STORE || item.kind == SELECTOR_STORE_LEADER
            || (item.kind == SELECTOR_NODE && item.index >= s->nodes))
            return true;
    }
    return false;
}

static void check_while_leading(struct reader *r, const struct yaml *at,
                                const struct fault_kind *kind)
{
    if (kind->duration == FAULT_INSTANT)
        complain(r, at, NULL, "`%s` happens in an instant; remove `while_leading`", kind->name);
    else if ((kind->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_PAUSES)) != 0)
        complain(r, at, "give its length with `for`",
                 "`while_leading` is not possible with `%s`, which ends or pauses a process",
                 kind->name);
}

static void check_fault(struct reader *r, const struct yaml *entry, const struct fault_spec *spec)
{
    const struct fault_kind *kind = fault_kinds[spec->kind];
    const struct yaml *at = place_of(r, entry, kind->name);
    check_kind(r, at, kind);
    if (spec->while_leading)
        check_while_leading(r, place_of(r, entry, "while_leading"), kind);
    if ((kind->effects & FAULT_HANGS) != 0 && names_service(r->scenario, &spec->arguments.target))
        complain(r, at, "for a service that answers no request, write `busy`",
                 "`%s` needs members: a service does not do a leader's work", kind->name);
    const struct yaml *delay = yaml_find(entry, "delay", NULL);
    if (delay != NULL && distribution_upper(&spec->arguments.latency) == 0)
        complain(r, delay, "without `delay`, messages wait until the fault ends",
                 "`delay` must be more than 0s");
}

static void check_random_kind(struct reader *r, const struct fault_kind *kind)
{
    const struct yaml *at = place_of(r, yaml_find(r->root, "chaos", NULL), "kinds");
    need_obedience(r, at, kind->needs & OBEYS_CAMPAIGN);
    check_kind(r, at, kind);
}

static bool is_possible(const struct reader *r, const struct fault_kind *kind)
{
    struct diagnostics wrong = {0};
    struct reader trial = *r;
    trial.diagnostics = &wrong;
    check_random_kind(&trial, kind);
    const bool is_accepted = !diagnostics_any(&wrong);
    r->diagnostics->out_of_memory |= wrong.out_of_memory;
    diagnostics_clear(&wrong);
    return is_accepted;
}

/* A swarm has one list for all algorithms and programs, so its subsets are of the possible kinds.
 * If there is none, the list stays, and is refused. */
static void keep_possible_kinds(struct reader *r)
{
    struct chaos *chaos = &r->scenario->chaos;
    uint32_t *kinds = arena_array(r->arena, chaos->kind_count, sizeof *kinds), count = 0;
    for (uint32_t i = 0; kinds != NULL && i < chaos->kind_count; i++)
        if (is_possible(r, fault_kinds[chaos->kinds[i]]))
            kinds[count++] = chaos->kinds[i];
    if (count > 0) {
        chaos->kinds = kinds;
        chaos->kind_count = count;
    }
}

void finish_work(struct reader *r)
{
    struct scenario *s = r->scenario;
    check_workload(r);
    for (uint32_t i = 0; i < s->fault_count; i++)
        check_fault(r, fault_in_tree(r->root, s, i), &s->faults[i]);
    if (s->chaos.subset)
        keep_possible_kinds(r);
    for (uint32_t i = 0; s->chaos.faults > 0 && i < s->chaos.kind_count; i++)
        check_random_kind(r, fault_kinds[s->chaos.kinds[i]]);
    const bool cost_is_assumed = yaml_find(r->written, "leader_change_cost", NULL) == NULL;
    if (cost_is_assumed && distribution_upper(&s->workload.warm_up) > 0)
        s->leader_change_cost = 0;
}
