/* `disk`, `clock` and `network` of single nodes. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/language/reading.h"

#define HEAD "duration: 30s\nalgorithm: raft\n"

/* The last rule that sets a latency or a loss for messages from one node to the other. */
static const struct link_conditions *rule(const struct scenario *s, node_id from, node_id to,
                                          bool latency)
{
    const struct link_conditions *found = &s->network;
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct selector_item *a = s->links[i].from.items, *b = s->links[i].to.items;
        const struct link_conditions *c = &s->links[i].conditions;
        if ((a->kind == SELECTOR_ALL || a->index == from)
            && (b->kind == SELECTOR_ALL || b->index == to)
            && (latency ? c->has_latency : c->has_loss))
            found = c;
    }
    return found;
}

static void expect_latency(const struct scenario *s, node_id from, node_id to, int64_t latency)
{
    cr_expect_eq(rule(s, from, to, true)->latency.a, latency * MILLISECOND, "n%u to n%u", from + 1,
                 to + 1);
}

Test(node_settings, a_node_can_have_its_own_disk_and_clock)
{
    struct reading r = read_right(HEAD "disk: {sync: 1ms, lie: 5%}\nclock: {drift: 100ppm}\n"
                                       "cluster:\n  nodes: 3\n  overrides:\n"
                                       "    n2: {disk.sync: 20ms, raft.pre_vote: true}\n"
                                       "    n3: {clock: {offset: 5s}}\n",
                                  NULL, NULL, 0);
    const struct scenario *s = r.scenario;
    cr_expect_null(s->machines[0]);
    cr_expect_eq(s->machines[1]->disk_sync.a, 20 * MILLISECOND);
    cr_expect_eq(s->machines[1]->disk_lie, s->disk_lie, "what is not set stays as in the cluster");
    cr_expect_eq(s->machines[2]->clock_offset.max, 5 * SECOND);
    cr_expect_eq(s->machines[2]->drift_max_ppb, 100000);
    cr_expect_eq(s->link_count, 0);
    reading_close(&r);
}

Test(node_settings, a_network_setting_applies_to_all_messages_that_the_node_sends_or_receives)
{
    struct reading r
        = read_right(HEAD "network: {latency: 5ms}\ncluster:\n  nodes: 4\n  overrides:\n"
                          "    n2: {network.latency: 30ms, network.loss: 1%}\n"
                          "    n3: {network: {latency: 20ms, loss: 2%}}\n",
                     NULL, NULL, 0);
    const struct scenario *s = r.scenario;
    expect_latency(s, 0, 3, 5);
    expect_latency(s, 0, 1, 30);
    expect_latency(s, 1, 0, 30);
    expect_latency(s, 2, 0, 20);
    /* For a link between two nodes with settings, the slower setting counts. */
    expect_latency(s, 1, 2, 30);
    expect_latency(s, 2, 1, 30);
    cr_expect_eq(rule(s, 1, 2, false)->loss, rule(s, 2, 0, false)->loss, "the greater loss counts");
    cr_expect_gt(rule(s, 2, 0, false)->loss, rule(s, 1, 0, false)->loss);
    reading_close(&r);
}

Test(node_settings, the_slower_of_a_node_and_its_link_counts)
{
    struct reading r = read_right(
        HEAD "network: {links: [{between: [n1, n2], latency: 40ms}, {from: n3, to: n1, "
             "latency: 10ms}]}\ncluster: {nodes: 3, overrides: {n1: {network.latency: 20ms}}}\n",
        NULL, NULL, 0);
    expect_latency(r.scenario, 0, 1, 40);
    expect_latency(r.scenario, 1, 0, 40);
    expect_latency(r.scenario, 2, 0, 20);
    expect_latency(r.scenario, 0, 2, 20);
    reading_close(&r);
}

Test(node_settings, errors_get_the_nearest_key_as_a_suggestion)
{
    static const struct {
        const char *setting, *report;
    } table[] = {
        {"disk.sink: 1ms", "3:38: `disk` has no key `sink` (did you mean `sync`?)\n"},
        {"disc.sync: 1ms",
         "3:38: unknown option `disc.sync` of a single node (did you mean `disk`?)\n"},
        {"network.order: fifo",
         "3:38: `network.order` applies to the whole cluster (a node can have "
         "its own `latency`, `loss` and `duplicate`)\n"},
        {"clock: 5s", "3:45: expected a mapping of keys, found a single value (write `KEY: VALUE`, "
                      "with a space after "
                      "the colon)\n"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char text[256], report[REPORT_MAX];
        (void) snprintf(text, sizeof text, HEAD "cluster: {nodes: 3, overrides: {n1: {%s}}}\n",
                        table[i].setting);
        report_errors(text, strlen(text), NULL, NULL, 0, report);
        cr_expect_str_eq(report, table[i].report, "said: %s", report);
    }
}

#define ETCD_WITH_OWN_TIMEOUT(settings)                                                            \
    "duration: 30s\nsystem: etcd\netcd: {election_timeout: 8s..9s}\n"                              \
    "cluster: {nodes: 3, overrides: {n1: {" settings "}}}\n"

static void expect_same_first_node(const char *text, const char *other)
{
    struct reading a = read_right(text, NULL, NULL, 0), b = read_right(other, NULL, NULL, 0);
    cr_expect_arr_eq(a.scenario->configs[0], b.scenario->configs[0],
                     a.scenario->algorithm->config_size, "%s", text);
    reading_close(&a);
    reading_close(&b);
}

Test(node_settings, an_option_of_the_cluster_yields_only_to_the_setting_that_it_stands_for)
{
    expect_same_first_node(ETCD_WITH_OWN_TIMEOUT("etcd.heartbeat-interval: 50"),
                           ETCD_WITH_OWN_TIMEOUT("etcd.heartbeat_interval: 50ms"));
    expect_same_first_node(ETCD_WITH_OWN_TIMEOUT("etcd.election-timeout: 2000"),
                           ETCD_WITH_OWN_TIMEOUT("etcd.election_timeout: 2s..3900ms"));
}

Test(node_settings, an_override_wins_over_the_same_setting_in_the_other_notation)
{
    static const struct {
        const char *text;
        struct override change;
    } table[] = {
        {HEAD "cluster: {nodes: 3, overrides: {n1: {disk: {lie: 0%}, disk.sync: 1ms}}}\n",
         {"cluster.overrides.n1.disk", "{sync: 5s}"}},
        {HEAD "cluster: {nodes: 3, overrides: {n1: {disk.sync: 1ms, disk: {sync: 2ms}}}}\n",
         {"cluster.overrides.n1.disk.sync", "5s"}},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct reading r = read_right(table[i].text, NULL, &table[i].change, 1);
        cr_expect_eq(r.scenario->machines[0]->disk_sync.a, 5 * SECOND, "%s", table[i].change.key);
        reading_close(&r);
    }
}
