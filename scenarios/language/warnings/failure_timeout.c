/* Warnings about the key `failure_timeout`. */
#include "scenarios/language/read/failure_timeout.h"

#include "scenarios/language/read/assumed.h"
#include "scenarios/language/warnings/look.h"

void look_at_failure_timeout(struct look *l)
{
    const sim_ns timeout = l->scenario->failure_timeout;
    const struct part *p = &l->parts[0];
    const struct algorithm *a = p->algorithm;
    const struct yaml *dropped = scenario_provenance(l->scenario)->dropped_timeout;
    if (dropped != NULL)
        tell(l, dropped,
             "`failure_timeout` has no rule for `%s`; an algorithm or a system without one keeps "
             "its own times",
             *l->scenario->system != '\0' ? l->scenario->system : a->name);
    if (!failure_timeout_applies(l->root, a))
        return;
    const char *fix = failure_timeout_rounding_option(a) != NULL ? "; `" WHOLE_SECONDS_OPTION
                                                                   ": false` avoids that"
                                                                 : "";
    for (const struct scaled_time *t = a->scaled_times; t->option != NULL; t++) {
        if (!failure_timeout_is_rounded(a, t, l->scenario->config)
            || failure_timeout_share(timeout, t->percent) >= WHOLE_SECONDS_FROM * SECOND)
            continue;
        const struct yaml *at = warn_about(l, p, t->option, NULL);
        tell(l, at,
             "`failure_timeout` sets `%s.%s` below %ds. It is measured in whole seconds, so it "
             "can end up to 1s early, while the leader still acts%s",
             a->name, t->option, WHOLE_SECONDS_FROM, fix);
        tell_briefly(l, at, "`%s.%s` can end 1s early; make it %ds or more", a->name, t->option,
                     WHOLE_SECONDS_FROM);
    }
}
