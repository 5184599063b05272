/* Warnings about tests that miss a part of a leader's work. */
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/warnings/look.h"
#include "sim/faults/fault.h"

/* Whether a test counts the time in which a leader has its role, but does not work. */
static bool tests_work(const struct look *l)
{
    static const char *const metrics[] = {"downtime",  "availability", "uptime",
                                          "lost_time", "write_outage", "client_availability"};
    for (size_t i = 0; i < sizeof metrics / sizeof *metrics; i++)
        if (test_of_metric(l->root, metrics[i]) != NULL)
            return true;
    return false;
}

void look_at_failover_tests(struct look *l)
{
    const struct yaml *test = test_of_metric(l->root, "failover_time");
    if (test != NULL && distribution_upper(&l->scenario->workload.warm_up) > 0 && !tests_work(l))
        tell(l, test,
             "`failover_time` leaves out the next leader's warm-up; for the whole outage, test "
             "`downtime`");
}

void look_at_grace(struct look *l)
{
    const struct scenario *s = l->scenario;
    const sim_ns wind_down = distribution_upper(&s->workload.wind_down);
    if (workload_asks_majority(&s->workload))
        return; /* there is no wind-down */
    for (uint32_t i = 0; i < s->fault_count && i < FAULTS_LOOKED_AT; i++) {
        const struct fault_spec *f = &s->faults[i];
        const bool shuts_down = (fault_kinds[f->kind]->effects & FAULT_SHUTS_DOWN) != 0;
        const bool is_stated = key_of(entry_of(l, i), "grace") != NULL;
        if (!shuts_down || is_stated || wind_down <= f->arguments.grace)
            continue;
        char grace[UNIT_TEXT_MAX];
        write_duration(grace, f->arguments.grace);
        tell(l, entry_of(l, i),
             "the default `grace` of `%s` ends the work of `wind_down` after %s; set `grace` to "
             "the time after which your process is killed",
             fault_kinds[f->kind]->name, grace);
    }
}
