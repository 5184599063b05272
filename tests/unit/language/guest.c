/* An algorithm that runs inside another one. */
#include <criterion/criterion.h>
#include <string.h>

#include "algorithms/raft/raft.h"
#include "sim/guest.h"
#include "tests/unit/language/reading.h"

#define REGIONS                                                                                    \
    "duration: 30s\n"                                                                              \
    "cluster: {nodes: 5, regions: {eu: [n1, n2, n4], us: [n3, n5]}}\n"                             \
    "algorithm: hierarchical\n"

static const struct guest_option *guest_in_config(const struct scenario *s, const void *config)
{
    return guest_option_in(guest_field(s->algorithm), (void *) config);
}

static const struct raft_config *raft_of(const struct scenario *s, node_id id)
{
    const struct guest_option *guest = guest_in_config(s, s->configs[id]);
    cr_assert_not_null(guest->algorithm);
    cr_assert_str_eq(guest->algorithm->name, "raft");
    return guest->config;
}

Test(guests, a_guest_without_options_uses_its_own_section)
{
    struct reading r = read_right(REGIONS "hierarchical: {regional_election: raft}\n"
                                          "raft: {heartbeat_interval: 60ms}\n",
                                  NULL, NULL, 0);
    cr_expect_eq(raft_of(r.scenario, 0)->heartbeat_interval, 60 * MILLISECOND);
    cr_expect_eq(raft_of(r.scenario, 0)->election_timeout.min, 150 * MILLISECOND, "a default");
    reading_close(&r);
}

Test(guests, a_guest_with_options_ignores_its_own_section)
{
    struct reading r = read_right(
        REGIONS "hierarchical: {regional_election: {raft: {pre_vote: true}}}\n", NULL, NULL, 0);
    cr_expect_eq(raft_of(r.scenario, 0)->pre_vote, PRE_VOTE_TRUE);
    reading_close(&r);
    const struct override other = {"algorithm", "hierarchical"};
    r = read_right(REGIONS "hierarchical: {regional_election: {raft: }}\n"
                           "raft: {heartbeat_interval: 60ms}\n",
                   NULL, &other, 1);
    cr_expect_eq(raft_of(r.scenario, 0)->heartbeat_interval, 75 * MILLISECOND);
    reading_close(&r);
}

Test(guests, set_accepts_both_forms)
{
    const struct override by_section[]
        = {{"hierarchical.regional_election", "raft"}, {"raft.heartbeat_interval", "60ms"}};
    struct reading r = read_right(REGIONS, NULL, by_section, 2);
    cr_expect_eq(raft_of(r.scenario, 0)->heartbeat_interval, 60 * MILLISECOND);
    reading_close(&r);
    const struct override inside
        = {"hierarchical.regional_election.raft.heartbeat_interval", "60ms"};
    r = read_right(REGIONS, NULL, &inside, 1);
    cr_expect_eq(raft_of(r.scenario, 0)->heartbeat_interval, 60 * MILLISECOND);
    reading_close(&r);
}

Test(guests, each_region_is_a_group_of_the_guest)
{
    struct reading r
        = read_right(REGIONS "hierarchical: {regional_election: raft}\n", NULL, NULL, 0);
    const struct guest_groups *groups = guest_in_config(r.scenario, r.scenario->config)->groups;
    cr_assert_not_null(groups);
    static const node_id in_order[] = {0, 1, 3, 2, 4};
    cr_expect_arr_eq(groups->members, in_order, sizeof in_order);
    cr_expect_eq(groups->largest, 3);
    reading_close(&r);
}

Test(guests, both_algorithms_share_one_table_of_messages_and_timers)
{
    struct reading r
        = read_right(REGIONS "hierarchical: {regional_election: raft}\n", NULL, NULL, 0);
    const struct algorithm *a = r.scenario->algorithm;
    cr_expect_str_eq(a->name, "hierarchical");
    cr_expect_str_eq(a->messages[a->message_count - RAFT_MESSAGE_COUNT].name, "raft.RequestVote");
    cr_expect_str_eq(a->timers[a->timer_count - raft_algorithm.timer_count], "election");
    reading_close(&r);
}

Test(guests, a_node_can_have_its_own_options_for_the_guest)
{
    struct reading r = read_right(
        "duration: 30s\n"
        "cluster:\n"
        "  nodes: 4\n"
        "  overrides: {n2: {raft.heartbeat_interval: 20ms, raft: {pre_vote: true}},\n"
        "              n3: {hierarchical.regional_election: {raft: {pre_vote: etcd}}}}\n"
        "algorithm: hierarchical\n"
        "hierarchical: {regional_election: raft}\n",
        NULL, NULL, 0);
    cr_expect_eq(raft_of(r.scenario, 0)->heartbeat_interval, 75 * MILLISECOND);
    cr_expect_eq(raft_of(r.scenario, 1)->heartbeat_interval, 20 * MILLISECOND);
    cr_expect_eq(raft_of(r.scenario, 1)->pre_vote, PRE_VOTE_TRUE);
    cr_expect_eq(raft_of(r.scenario, 2)->pre_vote, PRE_VOTE_ETCD);
    cr_expect_eq(raft_of(r.scenario, 3)->pre_vote, PRE_VOTE_FALSE);
    for (node_id id = 0; id < 4; id++)
        cr_expect_not_null(guest_in_config(r.scenario, r.scenario->configs[id])->groups);
    reading_close(&r);
}

/* A message lists all algorithms that can run inside another one. The list depends on
 * algorithms/registry.c and on the build, so the tests compare only its first name. */
#define CHOICES "ballot_leader_election, "

static void expect_report(const char *text, const char *report)
{
    char said[REPORT_MAX];
    report_errors(text, strlen(text), NULL, NULL, 0, said);
    char *choices = strstr(said, CHOICES);
    if (choices != NULL) {
        char *others = choices + strlen(CHOICES), *end = strchr(others, ')');
        cr_assert_not_null(end);
        memmove(others, end, strlen(end) + 1);
    }
    cr_expect_str_eq(said, report, "%s\n--- said:\n%s--- expected:\n%s", text, said, report);
}

Test(guests, errors_are_answered_at_their_place)
{
    static const char *const table[][2] = {
        {"hierarchical: {regional_election: lease}\n",
         "4:35: `lease` cannot run inside `hierarchical`: the algorithm needs a service, and a "
         "group of members has none (algorithms that can: " CHOICES ")\n"},
        {"hierarchical: {regional_election: hierarchical}\n",
         "4:35: `hierarchical` cannot run inside `hierarchical`: the algorithm runs another "
         "algorithm itself (algorithms that can: " CHOICES ")\n"},
        {"hierarchical: {regional_election: rafd}\n",
         "4:35: `regional_election` takes first, majority or an algorithm, not `rafd` (did you "
         "mean `raft`?)\n"},
        {"hierarchical: {regional_election: somebody_of_them}\n",
         "4:35: `regional_election` takes first, majority or an algorithm, not `somebody_of_them` "
         "(possible values: first, majority, " CHOICES ")\n"},
        {"hierarchical: {regional_election: {first: {}}}\n",
         "4:36: `first` takes no options (write only `first`)\n"},
        {"hierarchical: {regional_election: {raft: {pre_vot: true}}}\n",
         "4:43: `raft` has no option `pre_vot` (did you mean `pre_vote`?)\n"},
        {"hierarchical: {regional_election: {raft: 3}}\n",
         "4:42: expected a mapping of options, found a single value (write `KEY: VALUE`, with a "
         "space "
         "after the colon)\n"},
        {"hierarchical: {regional_election: {raft: {}, bully: {}}}\n",
         "4:35: expected a word, an algorithm, or {ALGORITHM: {OPTION: VALUE}}, found a mapping "
         "(`regional_election`: the leader of a region is the first member that detects the loss "
         "of the leader "
         "(first), the winner of a vote among the members (majority), or the leader that another "
         "algorithm elects among them)\n"},
        {"hierarchical: {regional_election: {raft: {election_timeout: 1x}}}\n",
         "4:61: `1x` has the wrong unit; write one of ns us ms s m h d\n"},
        {"hierarchical: {regional_election: {raft: {quorum: 3}}}\n",
         "4:51: `raft.quorum` in a region with 2 members: must not be more than the number of "
         "members\n"},
        {"hierarchical: {regional_election: raft}\nraft: {heartbeat_interval: 0s}\n",
         "5:28: `raft.heartbeat_interval` in a region with 3 members: must be greater than 0\n"},
        {"hierarchical: {regional_election: raft}\nbully: {}\n",
         "5:1: these are options of `bully`, but this scenario runs `hierarchical`\n"},
        {"hierarchical: {regional_election: {raft: {}}}\nraft: {}\n",
         "5:1: these are options of `raft`, but this scenario runs `hierarchical`\n"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char text[1024];
        (void) strcpy(text, REGIONS);
        (void) strcat(text, table[i][0]);
        expect_report(text, table[i][1]);
    }
}

Test(guests, all_nodes_run_the_same_algorithms)
{
    static const char begin[] = "duration: 30s\nalgorithm: hierarchical\n";
    static const char *const table[][2] = {
        {"hierarchical: {regional_election: raft}\n"
         "cluster: {nodes: 4, overrides: {n2: {hierarchical.regional_election: bully}}}\n",
         "4:70: all nodes must run the same inner algorithm; the cluster runs raft\n"},
        {"cluster: {nodes: 4, overrides: {n2: {hierarchical.regional_election: bully}}}\n",
         "3:70: all nodes must run the same inner algorithm; the cluster runs none\n"},
        {"hierarchical: {regional_election: raft}\n"
         "cluster: {nodes: 4, overrides: {n2: {bully.takeover: true}}}\n",
         "4:38: these are options of `bully`, but this scenario runs `hierarchical`\n"},
        {"hierarchical: {regional_election: raft}\n"
         "cluster: {nodes: 4, overrides: {n2: {raft.pre_vot: true}}}\n",
         "4:38: `raft` has no option `pre_vot` (did you mean `pre_vote`?)\n"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char text[1024];
        (void) strcpy(text, begin);
        (void) strcat(text, table[i][0]);
        expect_report(text, table[i][1]);
    }
}
