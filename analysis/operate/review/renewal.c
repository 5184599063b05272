#include "analysis/operate/review/renewal.h"

#include <math.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"

/* The options for the heartbeat or lease renewal interval. The first one that an algorithm has is
 * used. */
static const struct {
    const char *option;
    unsigned share; /* of the option's time */
    bool is_lease;
} renewals[] = {
    {"retry_period", 1, true},        {"loop_wait", 1, true},        {"session_timeout", 3, true},
    {"heartbeat_interval", 1, false}, {"advert_int", 1, false},      {"fetch_max_wait", 1, false},
    {"tick_time", 2, false},          {"commit_interval", 1, false}, {"heartbeat_delay", 1, false},
    {"heartbeat_timeout", 5, false},
};

struct renewal renewal_of(const struct scenario *scenario)
{
    struct renewal r = {0};
    for (size_t i = 0; i < sizeof renewals / sizeof *renewals && r.seconds == 0; i++) {
        const char *name = renewals[i].option;
        const struct field *option = catalog_option(scenario->algorithm, name, strlen(name));
        if (option == NULL || option->type != FIELD_DURATION)
            continue;
        for (node_id id = 0; id < scenario->nodes; id++) {
            sim_ns time;
            memcpy(&time, (const char *) scenario->configs[id] + option->offset, sizeof time);
            r.seconds = fmax(r.seconds, (double) time / 1e9 / renewals[i].share);
        }
        r.is_lease = renewals[i].is_lease;
    }
    /* ZooKeeper's clients tolerate exactly one ping less a round trip. The margin keeps measurement
     * noise from deciding that case. */
    r.to_outlast = 0.95 * r.seconds;
    r.stall = r.is_lease && scenario->services > 0 ? STALL_STORE : STALL_PARTITION;
    return r;
}

static bool measure(const struct result_job *job, const void *, struct testbed *testbed)
{
    const struct renewal r = renewal_of(job->scenario);
    const unsigned phases = tolerance_phases(testbed);
    bool holds = false;
    if (testbed->elects
        && !tolerance_holds(testbed, testbed->stalls[r.stall], r.to_outlast, phases, &holds,
                            job->failure))
        return false;
    const uint64_t failing = holds ? 0 : phases;
    job->result->counts[SYMPTOM_STALL] = (struct count){phases, failing, failing, .amount = !holds};
    job->result->depth = DEPTH_VERIFY;
    return true;
}

static bool run_renewal(const struct result_job *job, const struct trial *trial)
{
    return trial_with_testbed(job, trial, measure);
}

static struct phrase renewal_words(struct count count)
{
    return phrase_format("%s", count.failing > 0 ? "some" : "none");
}

unsigned renewal_add_trial(struct advice_search *search)
{
    const bool is_lease = renewal_of(search->bench.scenario).is_lease;
    return search_add_trial(search,
                            &(struct trial){is_lease ? "one lost renewal" : "one lost heartbeat",
                                            ROLE_REMARK, PART_CHECKLIST, run_renewal,
                                            .words = renewal_words, .is_late = true});
}
