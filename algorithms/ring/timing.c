#include "algorithms/ring/timing.h"

static const char *const rank_words[] = {"priority", "id", NULL};

const struct field ring_options[RING_OPTIONS] = {
    FIELD(struct ring_config, message_delay, FIELD_DURATION, "10ms",
          "upper bound on the message delay; if it is not set, the highest usual latency of the "
          "network (3 times that over TCP, for the handshake), but at least this default",
          NULL),
    FIELD(struct ring_config, processing_delay, FIELD_DURATION, "1ms",
          "longest time to handle a message; a node waits 2 * message_delay + processing_delay for "
          "an acknowledgement",
          NULL),
    FIELD(struct ring_config, attempts, FIELD_COUNT, "2",
          "how often a node sends a message to its successor before it skips that successor",
          "Tanenbaum and Van Steen, Distributed Systems, section on elections in a ring"),
    FIELD(struct ring_config, heartbeat_interval, FIELD_DURATION, "100ms",
          "time between two heartbeats that the coordinator sends round the ring", NULL),
    FIELD(struct ring_config, detection_timeout, FIELD_DURATION, "0ms",
          "silence after which a node considers the coordinator failed; 0: heartbeat_interval + "
          "the longest time for one round. Liveness is guaranteed only above heartbeat_interval + "
          "message_delay for each node",
          NULL),
    FIELD_WORDS(struct ring_config, rank, FIELD_CHOICE, "priority", rank_words,
                "which node ranks higher: the one with the higher priority, then the higher id; or "
                "the higher id alone",
                "Chang and Roberts 1979"),
    FIELD(struct ring_config, takeover, FIELD_BOOL, "true",
          "a node that hears of a coordinator that ranks lower starts an election, for example "
          "after a restart",
          NULL),
    FIELD(struct ring_config, handoff, FIELD_BOOL, "false",
          "a coordinator that is stopped tells its successor in the ring, and the successor starts "
          "an election at once",
          NULL),
    FIXED_OR_PHI_OPTION(
        struct ring_config, detector,
        "how nodes choose the silence after which the coordinator counts as failed: fixed is "
        "detection_timeout; phi_accrual estimates it from the heartbeats"),
    DETECTOR_OPTIONS(struct ring_config, detector),
};

/* ---- Times, all from the two bounds that the failure detection assumes ----------------------- */

sim_ns ring_answer_timeout(const struct ring_config *c)
{
    return sim_add(sim_times(c->message_delay, 2), c->processing_delay);
}

/* Longest time for one round: every node needs all its attempts. */
static sim_ns lap_timeout(const struct ring_config *c, unsigned nodes)
{
    sim_assert(c->attempts > 0);
    return sim_times(ring_answer_timeout(c), (int64_t) nodes * c->attempts);
}

sim_ns ring_detection_timeout(const void *config, unsigned nodes)
{
    const struct ring_config *c = config;
    if (c->detection_timeout > 0)
        return c->detection_timeout;
    return sim_add(c->heartbeat_interval, lap_timeout(c, nodes));
}

sim_ns ring_election_timeout(const struct ring_config *c, unsigned nodes, uint32_t laps)
{
    return sim_times(lap_timeout(c, nodes), laps);
}

/* ---- What the algorithm declares ------------------------------------------------------------- */

const char *ring_check(const void *config, unsigned, const char **option)
{
    const struct ring_config *c = config;
    if (c->message_delay <= 0) {
        *option = "message_delay";
        return "must be positive: all timeouts follow from it";
    }
    if (c->heartbeat_interval <= 0) {
        *option = "heartbeat_interval";
        return "must be positive";
    }
    if (c->attempts == 0) {
        *option = "attempts";
        return "must be at least 1";
    }
    if (c->detection_timeout > 0 && c->detection_timeout <= c->heartbeat_interval) {
        *option = "detection_timeout";
        return "must be longer than heartbeat_interval, or every heartbeat comes too late";
    }
    return detector_check(&c->detector, option);
}

/* A node may suspect a healthy coordinator again and again: with phi accrual, as in bully, or if
 * one heartbeat can go round much more slowly than the one before. */
uint32_t ring_promises_with(const void *config, unsigned nodes)
{
    const struct ring_config *c = config;
    const sim_ns longest_gap = sim_add(c->heartbeat_interval, sim_times(c->message_delay, nodes));
    if (detector_adapts(&c->detector) || ring_detection_timeout(c, nodes) <= longest_gap)
        return 0;
    return EVENTUAL_LEADER | EVENTUAL_AGREEMENT | (c->takeover ? HIGHEST_LEADS : 0u);
}

sim_ns ring_delay_bound(const void *config)
{
    return ((const struct ring_config *) config)->message_delay;
}

/* A node that follows the wrong coordinator notices within one detection timeout. The election that
 * it starts may lose its message to one more timeout. Its winner may then lose to a higher node
 * that was skipped. */
sim_ns ring_liveness_bound_with(const struct ring_config *c, unsigned nodes, uint32_t laps)
{
    sim_ns silence = ring_detection_timeout(c, nodes);
    sim_ns once = sim_add(silence, sim_times(ring_election_timeout(c, nodes, laps), 2));
    return sim_add(sim_times(once, 3), detector_delay(&c->detector, silence, 0));
}

sim_ns ring_liveness_bound(const void *config, unsigned nodes)
{
    return ring_liveness_bound_with(config, nodes, RING_LAPS);
}

const struct timing_advice ring_timing[] = {
    {.rule = TIMING_ONE_WAY, .time.option = "message_delay"},
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_interval"},
    {.rule = TIMING_END},
};

const struct scaled_time ring_scaled_times[] = {
    {.option = "detection_timeout", .percent = 100},
    {.option = "heartbeat_interval", .percent = 20},
    {.option = "message_delay", .bounds_latency = true},
    {.option = NULL},
};
