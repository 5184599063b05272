/* Every kind of error in a scenario, with the place and the text of its message. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/language/reading.h"

struct error_case {
    const char *text, *report;
};

static void expect_reports(const struct error_case *errors, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        char report[REPORT_MAX];
        report_errors(errors[i].text, strlen(errors[i].text), NULL, NULL, 0, report);
        cr_expect_str_eq(report, errors[i].report, "%s\n--- said:\n%s--- expected:\n%s",
                         errors[i].text, report, errors[i].report);
    }
}

#define EXPECT_REPORTS(array) expect_reports(array, sizeof(array) / sizeof *(array))

#define RAFT "duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n"

Test(errors, a_misplaced_key_points_to_its_right_place)
{
    static const struct error_case errors[] = {
        {BASE "loss: 5%\n", "4:1: unknown key `loss` (`loss` belongs under `network`: write "
                            "`network: {loss: 5%}`)\n"},
        {RAFT "pre_vote: true\n", "4:1: unknown key `pre_vote` (`pre_vote` belongs under `raft`: "
                                  "write `raft: {pre_vote: …}`, or --set raft.pre_vote=…)\n"},
        {BASE "disk: {seed: 4}\n",
         "4:8: unknown key `seed` (`seed` belongs at the top level, without indentation)\n"},
        {RAFT "raft: {sync: 1ms}\n", "4:8: `raft` has no option `sync` (`sync` belongs under "
                                     "`disk`: write `disk: {sync: …}`, or --set disk.sync=…)\n"},
        {BASE "faults: [{at: 1s, type: crash, node: n1}]\n",
         "4:19: a fault has no key `type`; its kind is itself the key (write this entry as "
         "`{at: 1s, crash: n1}`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: [raft, bully]\n",
         "3:12: expected the name of an algorithm, found a list (to compare algorithms, name one "
         "here, and write `variants: [{name: A, set: {algorithm: A}}, …]`; or run `conclave sweep` "
         "with --vary algorithm=A,B)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, unsupported_yaml_is_reported_at_its_place)
{
    static const struct error_case errors[] = {
        {"", "1:1: the scenario is empty (`conclave list scenarios` shows examples)\n"},
        {"# only a comment\n",
         "1:1: the scenario is empty (`conclave list scenarios` shows examples)\n"},
        {"- a\n", "1:1: expected a mapping of keys, found a list\n"},
        {"a: 1\na: 2\n", "2:1: duplicate key `a`; the first one is in line 1\n"},
        {"a: !!str 1\n", "1:4: tags (`!name`) are not supported; remove the tag\n"},
        {"[a]: 1\n", "1:1: a key must be text, not a list or a mapping\n"},
        {"a: \xff\n", "1:4: this is not UTF-8 text; save the file as UTF-8\n"},
        {"a: \x01\n", "1:4: a scenario cannot contain control characters\n"},
        {"about: \"a\\e[31mred\"\n", "1:9: a scenario cannot contain control characters\n"},
        {"about: \"a\\u009b31mred\"\n", "1:9: a scenario cannot contain control characters\n"},
        {"a: 1\n---\nb: 2\n", "2:1: a scenario must be one YAML document; a second document begins "
                              "here\n"},
        {"%YAML 9.9\n---\na: 1\n", "1:1: invalid YAML, or an unsupported version of YAML\n"},
        {"a: \"b\n", "1:5: invalid YAML: double-quoted scalar without closing quote\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, an_unknown_key_that_resembles_no_other_gets_the_list_of_keys)
{
    static const struct error_case errors[] = {
        {BASE "disk: {speed: 5ms}\n",
         "4:8: unknown key `speed` (the keys here are `sync` and `lie`)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, an_error_in_yaml_comes_with_what_to_do)
{
    static const struct error_case errors[] = {
        {"scenario: My cluster: etcd\n",
         "1:21: invalid YAML: invalid nested block mapping on the same line (put quotes around a "
         "value that contains a colon and a space)\n"},
        {"faults: - {at: 5s}\n",
         "1:9: invalid YAML: block sequence on the same line as a mapping key (begin the list on "
         "the next line)\n"},
        {"a: {b: 1\nc: 2\n",
         "2:2: invalid YAML: missing comma in flow mapping (every `{` needs a `}`, every `[` needs "
         "a `]`, and commas separate the entries)\n"},
        {"```yaml\na: 1\n```\n",
         "1:1: invalid YAML: plain scalar cannot start with '`' (delete the "
         "lines with ```: they belong to Markdown)\n"},
        {"a:\n    b: 1\n  c: 2\n", "3:3: invalid YAML: invalid indentation in mapping (keys of the "
                                   "same section must begin in "
                                   "the same column)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, unknown_keys_get_the_nearest_name_as_a_suggestion)
{
    static const struct error_case errors[] = {
        {BASE "networ: {}\n", "4:1: unknown key `networ` (did you mean `network`?)\n"},
        {BASE "network: {latncy: 5ms}\n", "4:11: unknown key `latncy` (did you mean `latency`?)\n"},
        {BASE "bully: {require_majorty: true}\n",
         "4:9: `bully` has no option `require_majorty` (did you mean `require_majority`?)\n"},
        {BASE "faults: [{at:5s, crash: leader}]\n",
         "4:11: `crash` has no key `at:5s` (YAML needs a space after the colon)\n"},
        {BASE "lease: {}\n", "4:1: these are options of `lease`, but this scenario runs `bully`\n"},
        {BASE "expect: [safety_violation == 0]\n",
         "4:10: unknown metric `safety_violation` (did you mean `safety_violations`?)\n"},
        {BASE "network: {loss: 'burst(1%, 20%, 0%, 80%)'}\n",
         "4:18: `loss_good` must not be more than `loss_bad` (write burst(good_to_bad, "
         "bad_to_good, loss_bad, loss_good))\n"},
        {BASE "network: {latency: unifrm(1ms, 2ms)}\n",
         "4:20: unknown distribution `unifrm` (did you mean `uniform`?)\n"},
        {BASE "bully: {majority: true}\n", /* a part of the option's name */
         "4:9: `bully` has no option `majority` (did you mean `require_majority`?)\n"},
        {BASE "settle: 5s..6s\n", "4:9: `5s..6s` is a range; write a single value here\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, options_and_values_of_other_systems_get_our_name_as_a_suggestion)
{
    static const struct error_case errors[] = {
        {BASE "bully: {quorum: majority}\n",
         "4:9: `bully` has no option `quorum` (the name in Conclave is `require_majority`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: lease\nlease: {ttl: 9s}\n",
         "4:9: `lease` has no option `ttl` (the name in Conclave is `lease_duration`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: lock\nlock: {lease_duration: 9s}\n",
         "4:8: `lock` has no option `lease_duration` (the name in Conclave is `ttl`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nsystem: consul_lock\n"
         "consul_lock: {MonitorRetries: 3}\n",
         "4:15: `consul_lock` has no setting `MonitorRetries` (the nearest option in Conclave is "
         "`steps_down`)\n"},
        {BASE "bully: {timeouts: adaptive}\n",
         "4:19: `timeouts` takes fixed | phi_accrual, not `adaptive` (the adaptive timeouts are "
         "phi_accrual and, in raft, dynatune)\n"},
        {BASE "bully: {timeouts: escape}\n",
         "4:19: `timeouts` takes fixed | phi_accrual, not `escape` (Conclave does not have "
         "ESCAPE from arXiv 2202.09434)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: mongodb\nmongodb: {pre_vote: true}\n",
         "4:11: `mongodb` has no option `pre_vote` (the name in Conclave is `dry_run`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\nraft: {quorum: weights}\n",
         "4:16: `quorum` takes majority, all, weighted or a number of nodes, not `weights` (the "
         "name in Conclave is weighted)\n"},
        {"duration: 1s\ncluster: {nodes: 3, overrides: {n1: {raft.prevote: true}}}\n"
         "algorithm: raft\n",
         "2:38: `raft` has no option `prevote` (the name in Conclave is `pre_vote`)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, algorithm_names_of_other_systems_get_our_name_as_a_suggestion)
{
    static const struct error_case errors[] = {
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: etcd\n",
         "3:12: unknown algorithm `etcd` (write `system: etcd`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: RAFT\n",
         "3:12: unknown algorithm `RAFT` (did you mean `raft`?)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: Omni-Paxos\n",
         "3:12: unknown algorithm `Omni-Paxos` (the name in Conclave is "
         "`ballot_leader_election`)\n"},
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: zookeeper\n",
         "3:12: unknown algorithm `zookeeper` (write `system: zookeeper`)\n"},
        /* A part of the algorithm's name. */
        {"duration: 1s\ncluster: {nodes: 3}\nalgorithm: controller\n",
         "3:12: unknown algorithm `controller` (did you mean `kafka_controller`?)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, several_independent_errors_are_reported_at_once_in_order)
{
    static const struct error_case errors[] = {
        {"duraton: 30s\ncluster: {nodez: 5}\nalgorithm: buly\n",
         "1:1: unknown key `duraton` (did you mean `duration`?)\n"
         "1:1: missing key `duration`\n"
         "2:10: missing key `cluster.nodes`\n"
         "2:11: unknown key `nodez` (did you mean `nodes`?)\n"
         "3:12: unknown algorithm `buly` (did you mean `bully`?)\n"},
        {"duration: 30s\ncluster: {nodes: 5}\n",
         "1:1: missing key `algorithm` (`conclave list algorithms` shows all algorithms; or name a "
         "`system`)\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, numbers_and_units_out_of_range_are_refused)
{
    static const struct error_case errors[] = {
        {BASE "settle: 5\n", "4:9: `5` needs a unit: ns us ms s m h d\n"},
        {BASE "settle: -5s\n", "4:9: `-5s` must not be negative\n"},
        {BASE "settle: 2/day\n",
         "4:9: `2/day` is a rate; write a duration here, such as 12h for 2/day\n"},
        {BASE "settle: 1000000q\n",
         "4:9: `1000000q` has the wrong unit; write one of ns us ms s m h d\n"},
        {BASE "settle: 365000000d\n", "4:9: `365000000d` is too large\n"},
        {BASE "seed: -1\n", "4:7: `-1` must not be negative\n"},
        {BASE "network: {loss: 101%}\n", "4:17: `101%` is more than 100%\n"},
        {BASE "network: {loss: 5ms}\n",
         "4:17: `5ms` has the wrong unit; write a percentage (5%) or a fraction (0.05)\n"},
        {BASE "network: {latency: 10ms..5ms}\n",
         "4:20: `10ms..5ms` is a range that starts after its end; swap the two values\n"},
        {BASE "network: {latency: uniform(5ms)}\n",
         "4:20: `uniform(min, max)` takes 2 parameters, not 1\n"},
        {BASE "network: {order: lifo}\n",
         "4:18: `order` takes any | fifo, not `lifo` (did you mean `fifo`?)\n"},
        {BASE "clock: {drift: 100}\n", "4:16: `100` needs a unit: ppm ppb %\n"},
        {BASE "chaos: {faults: 1000000000000}\n", "4:17: `chaos.faults` can be at most 1000000\n"},
        {"duration: 0s\ncluster: {nodes: 3}\nalgorithm: bully\n",
         "1:11: `duration` must be more than 0s\n"},
        {"duration: 1s\ncluster: {nodes: 1000000000}\nalgorithm: bully\n",
         "2:18: a cluster can have at most 100000 nodes\n"},
        {"duration: 1s\ncluster: {nodes: 0}\nalgorithm: bully\n",
         "2:18: a cluster must have at least 1 node\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, impossible_faults_are_refused)
{
    static const struct error_case errors[] = {
        {BASE "faults: [{at: 1s, terminate: n1}]\n",
         "4:19: unknown fault `terminate`; the name in Conclave is `kill`\n"},
        {BASE "faults: [{at: 1s, bloc: n1}]\n",
         "4:19: unknown fault `bloc` (did you mean `block`?)\n"},
        {BASE "faults: [{at: 1s, crash: n9}]\n",
         "4:26: unknown node n9; the cluster has n1 to n5\n"},
        {BASE "faults: [{at: 1s, crash: s1}]\n",
         "4:26: unknown service s1; `bully` has no services\n"},
        {BASE "faults: [{at: 1s, crash: leadr}]\n",
         "4:26: unknown node or region `leadr` (did you mean `leader`?)\n"},
        {BASE "faults: [{at: 40s, crash: n1}]\n",
         "4:15: this fault begins at 40s, after the end of the run at 30s\n"},
        {BASE "faults: [{at: -1s, crash: n1}]\n", "4:15: `-1s` must not be negative\n"},
        {"duration: 9s\ncluster: {nodes: 3}\nalgorithm: bully\nfaults: [{at: 1s, remove_member: "
         "n1}]\n",
         "4:19: `remove_member` is not possible: the members of `bully` are fixed in Conclave (the "
         "members can change with these algorithms and their systems: hashicorp_raft, raft)\n"},
        {"duration: 9s\ncluster: {nodes: 3}\nalgorithm: raft\n"
         "chaos: {kinds: [add_member]}\nraft: {quorum: all}\n",
         "4:17: `add_member` is not possible: a change of one server at a time is only safe with "
         "`quorum: majority`\n"},
        {"duration: 9s\ncluster: {nodes: 3}\nalgorithm: raft\nfaults: [{at: 1s, add_member: n4}]\n",
         "4:31: unknown node n4; the cluster has n1 to n3 (a new member must be a spare; raise "
         "`cluster.spares`, which is 0)\n"},
        {"duration: 9s\ncluster: {nodes: 30, spares: 3}\nalgorithm: raft\n",
         "2:22: a cluster whose members change can have at most 32 nodes and spares\n"},
        {BASE "faults: [{crash: n1}]\n", "4:10: `crash` needs `at`, `every` or `when`\n"},
        {BASE "faults: [{every: 1s, when: any votes, crash: n1}]\n",
         "4:28: use either `every` or `when`, not both\n"},
        {BASE "faults: [{at: 1s, crash: it}]\n",
         "4:26: `it` is the node that acted, so the fault needs `when` (write for example `{when: "
         "any votes, crash: it}`)\n"},
        {BASE "faults: [{when: any vots, crash: it}]\n",
         "4:21: `when` needs an action, such as `any votes` or `n1 leads` (did you mean "
         "`votes`?)\n"},
        {BASE "faults: [{at: 3s, every: 2s, until: 2s, crash: n1}]\n",
         "4:37: `until` must be later than `at` (`until` is a time of the run, not a length)\n"},
        {BASE "faults: [{every: 0s, crash: n1}]\n", "4:18: `every` must be more than 0s\n"},
        {BASE "faults: [{every: 1ns, crash: n1}]\n",
         "4:18: a fault with `every` can begin at most 10000000 times\n"},
        {BASE "faults: [{at: 1s, for: 2s, restart: crashed}]\n",
         "4:19: `restart` happens in an instant; remove `for`\n"},
        {BASE "faults: [{at: 1s, crash: n1, restart: n1}]\n",
         "4:30: an entry can have only one fault, not `crash` and `restart`\n"},
        {BASE "faults: [{at: 1s}]\n",
         "4:10: this entry needs a fault, such as `crash: leader` (`conclave list faults` shows "
         "all faults)\n"},
        {BASE "faults: [{at: 1s, loss: 5%, of: n1, between: [n1, n2]}]\n",
         "4:37: `loss` cannot have both `of` and `between` (write only `of: n1` for all links of a "
         "node, or only `between: [n1, n2]` for the links of a pair)\n"},
        {BASE "faults: [{at: 1s, latency: 5s, between: [n1, n2], to: n3}]\n",
         "4:51: `latency` cannot have both `between` and `to` (write only `between: [n1, n2]` for "
         "both directions, or only `from: n1, to: n2` for one direction)\n"},
        {BASE "faults: [{at: 1s, duplicate: 5%, from: n1}]\n",
         "4:34: `duplicate` needs `from` and `to` together (write `from: n1, to: n2`; for all "
         "links "
         "of a node, write `of: n1`)\n"},
        {BASE "faults: [{at: 1s, loss: 5%, between: [n1]}]\n",
         "4:38: `between` takes two ends, not 1\n"},
        {BASE "faults: [{at: 1s, for: 3s, partition: [[n1, n2], [n2]]}]\n",
         "4:50: overlapping groups: n2 is in two groups\n"},
        {BASE "faults: [{at: 1s, for: 3s, partition: [eu, [n1]]}]\n",
         "4:44: overlapping groups: n1 is in two groups\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, clusters_and_links_are_checked)
{
    static const struct error_case errors[] = {
        {"duration: 1s\nalgorithm: bully\ncluster:\n  nodes: 3\n  regions: {a: [n1], b: [n1]}\n",
         "5:26: n1 is already in the region `a`\n"},
        {"duration: 1s\nalgorithm: bully\ncluster:\n  nodes: 3\n  regions: {a: [n1], b: []}\n",
         "5:25: a region must have at least one node\n"},
        {"duration: 1s\nalgorithm: bully\ncluster:\n  nodes: 3\n  regions: {leader: [n1]}\n",
         "5:13: a region cannot have the name `leader`; this word already has a meaning\n"},
        {"duration: 1s\nalgorithm: bully\ncluster:\n  nodes: 3\n  weights: {n1: 0}\n",
         "5:17: a weight must be at least 1\n"},
        {"duration: 1s\nalgorithm: bully\ncluster:\n  nodes: 3\n  priorities: {n4: 1}\n",
         "5:16: unknown node n4; the cluster has n1 to n3\n"},
        {BASE "network: {links: [{from: n1, loss: 5%}]}\n",
         "4:19: a link needs `between: [a, b]`, or `from` and `to`\n"},
        {BASE "network: {links: [{between: [leader, n1], loss: 5%}]}\n",
         "4:30: `leader` changes during a run; write nodes, regions or `all` here\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, variants_are_checked_at_their_place)
{
    char report[REPORT_MAX];
    static const struct error_case errors[] = {
        {BASE "variants: [{name: a}, {name: a}]\n", "4:30: two variants have the name `a`\n"},
        {BASE "variants: [{set: {}}]\n", "4:12: a variant needs a `name`\n"},
        {BASE "variants: [{name: \"\"}]\n", "4:20: the name of a variant cannot be empty\n"},
    };
    EXPECT_REPORTS(errors);
    const char *text = BASE "variants: [{name: a, set: {bully.x: 1}}]\n";
    report_errors(text, strlen(text), "a", NULL, 0, report);
    cr_assert_str_eq(report, "4:34: `bully` has no option `x`\n", "%s", report);
}

Test(errors, sample_files_must_be_inside_the_folder_of_the_scenario)
{
    static const struct error_case errors[] = {
        {BASE "network: {latency: empirical(/etc/passwd)}\n",
         "4:20: cannot read `/etc/passwd`: the file must be inside the scenario's folder, and its "
         "path must not contain `..`\n"},
        {BASE "network: {latency: empirical(a/../../b)}\n",
         "4:20: cannot read `a/../../b`: the file must be inside the scenario's folder, and its "
         "path must not contain `..`\n"},
        {BASE "network: {latency: empirical(no-such-file)}\n",
         "4:20: cannot read `no-such-file`: No such file or directory\n"},
        {BASE "network: {latency: empirical(tests)}\n",
         "4:20: cannot read `tests`: not a regular file\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, errors_in_draw_and_heal_are_reported_at_their_place)
{
    static const struct error_case errors[] = {
        {BASE "draw: [1]\n",
         "4:7: expected a mapping like {cluster.nodes: [3, 5]}, found a list\n"},
        {BASE "draw: {cluster.nodes: 3}\n",
         "4:23: expected a list of values, found a single value (begin each entry of a list with "
         "`- `)\n"},
        {BASE "draw: {cluster.nodes: []}\n", "4:23: this list is empty; write at least one "
                                             "value\n"},
        {BASE "draw: {cluster.nodes: {3: 0}}\n",
         "4:27: a weight must be at least 1; remove the values that you do not want\n"},
        {BASE "draw: {seed: [1, 2]}\n",
         "4:8: `seed` is the same for every seed and cannot be drawn\n"},
        {BASE "draw: {network.loss: [7]}\n",
         "4:23: `7` is more than 1, which is 100%; write a percentage\n"},
        {BASE "heal: some\n", "4:7: `heal` takes all | core, not `some` (did you mean `core`?)\n"},
        {BASE "chaos: {for: long}\n",
         "4:14: expected `any`, `timeouts` or a range like 1s..5s; `long` is not a duration; write "
         "one such as 500ms, 10s or 2h\n"},
    };
    EXPECT_REPORTS(errors);
}

Test(errors, a_lock_that_cannot_work_is_refused)
{
    static const struct error_case errors[] = {
        {BASE "workload: {kind: lok}\n",
         "4:18: `kind` takes operations | lock, not `lok` (did you mean `lock`?)\n"},
        {BASE "workload: {kind: lock}\n",
         "4:18: `kind: lock` needs an `interval` of more than 0s (write for example `interval: "
         "500ms`)\n"},
        {BASE "workload: {kind: lock, interval: 1s, clients: 0}\n",
         "4:47: `clients` must be from 1 to 10000\n"},
        {BASE "workload: {kind: lock, interval: 1s, clients: 20000}\n",
         "4:47: `clients` must be from 1 to 10000\n"},
        {BASE "workload: {kind: lock, interval: 1s, lock_lease: 0s}\n",
         "4:50: `lock_lease` must be more than 0s\n"},
        {BASE "workload: {kind: lock, interval: 1s, hold: soon}\n",
         "4:44: `soon` is not a duration; write one such as 500ms, 10s or 2h\n"},
        {BASE "workload: {interval: 1s, clients: 0}\n", ""},
    };
    EXPECT_REPORTS(errors);
}
