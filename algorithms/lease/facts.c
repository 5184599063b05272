/* What explanations, advice and lists know about `lease`. */
#include "algorithms/lease/lease.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    NOTES_OF_STORE_CLIENTS,
    {"fixed_timeouts", TECHNIQUE_BUILT_IN,
     "lease_duration, counted from the last change of the lease record"},
    {"randomized_timeouts", TECHNIQUE_BUILT_IN,
     "jitter_factor makes the time between two attempts random"},
    NOTE_NO_VOTE_TO_ASK_FOR,
    NOTE_STORE_RULES_OUT_TRANSFER,
    NOTE_STORE_IGNORES_PRIORITIES,
    {0},
};

#define LEASE_EXPIRY "{node} polled until the lease had expired after {lease_duration}"
#define NEXT_ATTEMPT WAITED_FOR("its next attempt, after {retry_period}")

static const struct wait_rule waits[] = {
    {"retry", NEXT_ATTEMPT, .with = WAIT_AFTER_HANDOVER, .only_if = "release_on_cancel",
     .repeats = true, .most = 250},
    {"retry", NEXT_ATTEMPT, .with = WAIT_AFTER_HANDOVER, .only_if = "load_aware", .repeats = true,
     .most = 250},
    /* One attempt sees the last renewal, and one the expiry. Each can come 2.2 periods late. With
     * an expiry by wall clocks, their skew could explain that time as well. */
    {"retry", LEASE_EXPIRY, .without = WAIT_LEADS, .repeats = true, .least = 100, .most = 450,
     .beyond = NEXT_ATTEMPT, .unless = "expiry"},
    {"retry", LEASE_EXPIRY, .without = WAIT_AFTER_CANDIDACY | WAIT_AFTER_BLOCKAGE | WAIT_LEADS,
     LENGTH_EXPIRY},
    {"retry", LEASE_EXPIRY, .without = WAIT_LEADS, .least = 80, LENGTH_EXPIRY},
    {"retry",
     "{node} polled for more than {lease_duration}, until its wall clock had passed the expiry "
     "time",
     .without = WAIT_AFTER_CANDIDACY | WAIT_AFTER_BLOCKAGE | WAIT_LEADS, .only_if = "expiry",
     .repeats = true, .least = 100},
    {"retry", NEXT_ATTEMPT, .without = WAIT_AFTER_BLOCKAGE, .repeats = true, .most = 250},
    {"request", WAITED_FOR("an answer of the store for {request_timeout}"), LENGTH_FIXED},
    {"request", WAITED_FOR("an answer of the store"), .least = 0},
    {"renew deadline", WAITED_FOR("{renew_deadline}"), LENGTH_FIXED},
    WAITED_IN_STORE_ELECTION,
    {0},
};

static const struct owned_option owners[] = {
    {"lease_duration", OWNER_HOLDER},
    {"release_on_cancel", OWNER_HOLDER},
    {0},
};

static const struct giving_up giving_up = {
    .timer = "renew deadline",
    .lingers = "while it tried to release the lease (`release_on_cancel`)",
    .exits = "after losing the lease (`on_loss: exit`)",
};

static const struct timing_fact timing_facts[] = {
    {"lease_duration", .sensible = "5s..270s"},
    {"renew_deadline", "5s..20s", .share = "2/3..2/3"},
    {"retry_period", "1s..5s", .share = "0..1/5"},
    {0},
};

static const struct algorithm_fix fixes[] = {
    {"request_timeout", "2s", "a request to a slow store fails after the request timeout"},
    {0},
};

static const char *const tcp_options[] = {"redial", NULL};

const struct algorithm_facts lease_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .owners = owners,
    .giving_up = &giving_up,
    .timing = timing_facts,
    .fixes = fixes,
    .tcp_options = tcp_options,
};
