/* `network.topology`: its shapes, its files, and who may use it. */
#include "sim/network/topology.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/inputs.h"
#include "tests/unit/language/reading.h"

static void add_copy(struct algorithm *copy, const char *of, const char *name, uint32_t obeys)
{
    *copy = *catalog_find(of);
    copy->name = name;
    copy->obeys |= obeys;
    cr_assert_eq(catalog_add(copy), CATALOG_ADDED);
}

/* No test runs them, so it does not matter that they would send to anybody. */
static void add_algorithms(void)
{
    static struct algorithm copies[4];
    add_copy(&copies[0], "bully", "flood", OBEYS_TOPOLOGY);
    add_copy(&copies[1], "bully", "circle", OBEYS_RING);
    add_copy(&copies[2], "raft", "quorate", OBEYS_TOPOLOGY);
    add_copy(&copies[3], "lease", "stored", OBEYS_TOPOLOGY);
}

TestSuite(topology, .init = add_algorithms);

struct asked {
    unsigned nodes; /* 0: the scenario has no `cluster` */
    const char *topology;
    const char *file;      /* the text of the file `g`; or NULL */
    const char *algorithm; /* NULL: flood */
    const char *cluster;   /* more keys, each after a comma; or NULL */
    uint64_t seed;
};

static char said[REPORT_MAX];

/* Returns NULL if the scenario is refused; `said` then has the message. The memory lives as long
 * as the test's process. */
static const struct scenario *scenario_of(struct asked a)
{
    static struct reading kept[2048];
    static unsigned count;
    char text[512], cluster[128] = "";
    if (a.nodes > 0)
        (void) snprintf(cluster, sizeof cluster, "cluster: {nodes: %u%s}\n", a.nodes,
                        a.cluster != NULL ? a.cluster : "");
    (void) snprintf(text, sizeof text, "duration: 1s\n%salgorithm: %s\nnetwork:\n  topology: %s\n",
                    cluster, a.algorithm != NULL ? a.algorithm : "flood", a.topology);
    struct diagnostics diagnostics = {0};
    cr_assert_lt(count, sizeof kept / sizeof *kept);
    struct reading *r = &kept[count++];
    r->document = document_open(&(struct source){"test.yaml", text, strlen(text)}, &diagnostics);
    cr_assert_not_null(r->document);
    if (a.file != NULL)
        cr_assert(document_add_input(r->document, &(struct source){"g", a.file, strlen(a.file)}));
    r->scenario = document_scenario(r->document, NULL, NULL, 0, &a.seed, &diagnostics);
    cr_assert_eq(diagnostics.count, r->scenario == NULL ? 1 : 0, "%s", text);
    (void) snprintf(said, sizeof said, "%s",
                    r->scenario == NULL ? diagnostics.items[0].message : "");
    diagnostics_clear(&diagnostics);
    return r->scenario;
}

static const struct topology *graph_of(struct asked a)
{
    const struct scenario *s = scenario_of(a);
    cr_assert_not_null(s, "%s\n%s\n%s", a.topology, a.file != NULL ? a.file : "", said);
    cr_assert_not_null(s->topology);
    return s->topology;
}

/* "1-2 1-3" */
static const char *edges_of(struct asked a)
{
    const struct topology *t = graph_of(a);
    size_t used = 0;
    const uint32_t count = a.nodes > 0 ? a.nodes : scenario_of(a)->nodes;
    for (node_id from = 0; from < count; from++)
        for (uint32_t i = t->first[from]; i < t->first[from + 1]; i++) {
            const node_id to = t->neighbours[i];
            cr_assert(topology_has_edge(t, to, from));
            if (to >= from)
                used += (size_t) snprintf(said + used, sizeof said - used, "%s%u-%u",
                                          used > 0 ? " " : "", from + 1, to + 1);
        }
    return said;
}

#define ASKED(nodes_, ...) ((struct asked){.nodes = nodes_, .topology = __VA_ARGS__})

static void expect_refusal(struct asked a, const char *part)
{
    cr_expect_null(scenario_of(a), "%s\n%s", a.topology, a.file != NULL ? a.file : "");
    cr_expect_not_null(strstr(said, part), "expected: %s\nsaid: %s", part, said);
}

/* Floyd and Warshall; at most 40 nodes. */
static uint32_t diameter_of(const struct topology *t, uint32_t n)
{
    uint32_t hops[40][40], most = 0;
    for (node_id a = 0; a < n; a++)
        for (node_id b = 0; b < n; b++)
            hops[a][b] = topology_has_edge(t, a, b) ? 1 : (a != b) * 1000u;
    for (node_id via = 0; via < n; via++)
        for (node_id a = 0; a < n; a++)
            for (node_id b = 0; b < n; b++)
                if (hops[a][via] + hops[via][b] < hops[a][b])
                    hops[a][b] = hops[a][via] + hops[via][b];
    for (uint32_t i = 0; i < n * n; i++)
        if (hops[i / n][i % n] > most)
            most = hops[i / n][i % n];
    return most;
}

Test(topology, the_shapes_follow_the_order_of_the_nodes)
{
    cr_expect_str_eq(edges_of(ASKED(4, "line")), "1-2 2-3 3-4");
    cr_expect_str_eq(edges_of(ASKED(4, "ring")), "1-2 1-4 2-3 3-4");
    cr_expect_str_eq(edges_of(ASKED(2, "ring")), "1-2");
    cr_expect_str_eq(edges_of(ASKED(1, "ring")), "");
    cr_expect_str_eq(edges_of(ASKED(4, "star")), "1-2 1-3 1-4");
    cr_expect_str_eq(edges_of(ASKED(5, "grid")), "1-2 1-4 2-3 2-5 4-5");
    cr_expect_str_eq(edges_of(ASKED(3, "[[n3, n1], [n1, n3], [n2, n2], [n2, n1]]")), "1-2 1-3");
}

Test(topology, the_diameter_is_the_longest_shortest_path)
{
    static const char *const shapes[] = {"line", "ring", "star", "grid", "random(2)", "random(3)"};
    for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
        for (unsigned n = 1; n <= 40; n++) {
            const struct topology *t = graph_of(ASKED(n, shapes[i], .seed = n));
            cr_expect_eq(t->diameter, diameter_of(t, n), "%s of %u", shapes[i], n);
        }
    cr_expect_eq(graph_of(ASKED(4096, "grid"))->diameter, 126);
    expect_refusal(ASKED(4097, "grid"), "at most 4096 nodes");
}

Test(topology, each_seed_draws_a_random_graph_with_the_same_number_of_edges)
{
    char first[REPORT_MAX];
    (void) snprintf(first, sizeof first, "%s", edges_of(ASKED(31, "random(3)", .seed = 1)));
    cr_expect_str_eq(edges_of(ASKED(31, "random(3)", .seed = 1)), first);
    for (uint64_t seed = 2; seed <= 20; seed++) {
        cr_expect_str_neq(edges_of(ASKED(31, "random(3)", .seed = seed)), first);
        cr_expect_eq(graph_of(ASKED(31, "random(3)", .seed = seed))->edge_count, 46);
    }
    cr_expect_eq(graph_of(ASKED(6, "random(99)"))->edge_count, 15);
    cr_expect(scenario_draws(scenario_of(ASKED(5, "random(2)"))));
    cr_expect_not(scenario_draws(scenario_of(ASKED(5, "grid"))));
}

Test(topology, a_list_of_edges_is_the_same_however_it_is_saved)
{
    static const char *const files[] = {
        "0 1\n1 2\n1 3\n",
        "\uFEFF0 1\r\n1 2\r\n1 3",
        "0\t1\t0,5\r1\t2\t2\r1\t3\t-1e3\r",
        "Source;Target;Weight\n0;1;0,5\n;;\n1;2;1\n1;3;\n",
        "A small star\n\n\"from\",\"to\"\n\"1\",\"2\"\n\"2\",\"3\"\n\"2\",\"4\"\n",
        "# networkx\n0 1 {'weight': 2}\n1 2 {}\n3 1 {}\n1 0 {}\n2 2 {}\n",
        "n10 n9\nn10 n200\nn10, n11 # sorted as numbers\n",
        "4\n1 2\n2 3\n2 4\n",
        "Graph 1\nNode 1,Node 2\n1,2\n2,3\n2,4\n",
        "4 3\n0 1\n1 2\n1 3\n",
        "Edges from exercise 2\n\"source\",\"target\",\"id\"\n1,2,0\n2,3,1\n2,4,2\n",
        "4 2\n1 2\n2 3\n", /* the first line is an edge, because only it has node 4 */
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        cr_expect_str_eq(edges_of(ASKED(4, "edges(g)", files[i])), "1-2 2-3 2-4", "%s", files[i]);
}

Test(topology, a_ring_with_weights_has_no_index_column)
{
#define RING_WITH_WEIGHTS "0,1,2\n1,2,3\n2,3,1\n3,0,2\n"
    static const char *const files[] = {
        RING_WITH_WEIGHTS,
        "4 4\n" RING_WITH_WEIGHTS,
        "# format: u v\n" RING_WITH_WEIGHTS,
        "row,col,value\n" RING_WITH_WEIGHTS,
        "node_id,neighbor_id,cost\n" RING_WITH_WEIGHTS,
        "source,neighbor,cost to neighbor\n" RING_WITH_WEIGHTS,
        "# edges from to\n0 1 2\n1 2 3\n2 3 1\n3 0 2\n",
        "source,target,weight\n" RING_WITH_WEIGHTS,
        "Source ID,Target ID,Weight\n" RING_WITH_WEIGHTS,
        "From node,To node\n0,1\n1,2\n2,3\n3,0\n",
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        cr_expect_str_eq(edges_of(ASKED(4, "edges(g)", files[i])), "1-2 1-4 2-3 3-4", "%s",
                         files[i]);
}

Test(topology, a_heading_that_names_the_ends_selects_their_columns)
{
    static const char *const files[] = {
        "No,From,To\n1,1,2\n2,1,4\n3,2,3\n4,3,4\n",
        "#,from,to\n1,1,2\n2,1,4\n3,2,3\n4,3,4\n",
        "Edge #;From node;To node\n1;1;2\n2;1;4\n3;2;3\n4;3;4\n",
        ",source,target\n0,0,1\n2,1,2\n3,2,3\n1,0,3\n",
        ",a,b\n0,0,1\n2,1,2\n3,2,3\n1,0,3\n",
        "\"\",\"from\",\"to\"\n1,1,2\n2,1,4\n3,2,3\n4,3,4\n",
        "\tsource\ttarget\n0\t0\t1\n1\t0\t3\n2\t1\t2\n3\t2\t3\n",
        "weight,source,target\n1,1,2\n1,2,3\n1,3,4\n1,4,1\n",
        "# weight u v\n1 1 2\n1 2 3\n1 3 4\n1 4 1\n",
        "No From To\n1 n1 n2\n2 n1 n4\n3 n2 n3\n4 n3 n4\n",
        "4\nfrom to\n1 2\n1 4\n2 3\n3 4\n",
        "4\nNo,From,To\n1,1,2\n2,1,4\n3,2,3\n4,3,4\n",
        "# u -> v\n1 2 9\n2 3 9\n3 4 9\n4 1 9\n",
        "Source,Target,Type,Label\n1,2,Undirected,\n1,4,Undirected,a b\n2,3,Undirected,\n3,4,,\n",
        "Label,Source,Target\nfirst,1,2\nsecond,1,4\nthird,2,3\nlast,3,4\n",
        "| from | to |\n| --- | --- |\n| 1 | 2 |\n| 1 | 4 |\n| 2 | 3 |\n| 3 | 4 |\n",
        "from,to\n1.0,2.0\n1.0,4.0\n2.0,3.0\n3.0,4.0\n",
        "% sym unweighted\n% 4 4 4\n1 2\n2 3\n3 4\n4 1\n",
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        cr_expect_str_eq(edges_of(ASKED(4, "edges(g)", files[i])), "1-2 1-4 2-3 3-4", "%s",
                         files[i]);
}

Test(topology, an_adjacency_list_is_the_same_however_it_is_saved)
{
    static const char *const files[] = {
        "1 2\n2 1 3 4\n3 2\n4 2\n",
        "# networkx\n0 1\n1 2 3\n2\n3\n",
        "Exercise 2\nn1: n2\nn2: n3, n4\n",
        "4\n0 -> 1\n1->2,3\n",
        "2: {1, 3, 4}\n",
        "2: [1, 3, 4]\r\n",
        "node,neighbours\n2,\"1,3,4\"\n",
        "2\t1,3,4\n",
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        cr_expect_str_eq(edges_of(ASKED(4, "adjacency(g)", files[i])), "1-2 2-3 2-4", "%s",
                         files[i]);
    expect_refusal(ASKED(3, "adjacency(g)", "0 1 1\n1 0 0\n1 0 0\n"), "g, line 3: line 2 begins");
    expect_refusal(ASKED(3, "adjacency(g)", "1 2\n2 x\n"), "g, line 2: expected a node");
}

Test(topology, a_heading_must_not_contradict_the_function)
{
    static const char *const cases[][2] = {
        {"adjacency(g)", "from,to,weight\n1,2,3\n2,3,1\n"},
        {"adjacency(g)", "# source target weight\n1 2 3\n2 3 1\n"},
        {"adjacency(g)", "node,degree,neighbours\n1,1,2\n2,2,1 3\n"},
        {"adjacency(g)", "node rank degree\n1 2 3\n"},
        {"adjacency(g)", "node;rank;neighbours\n1;2;3\n"},
        {"edges(g)", "node,neighbours\n1,2 3\n2,3\n"},
        {"edges(g)", "node,neighbor 1,neighbor 2\n2,1,3\n1,2,3\n"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        expect_refusal(ASKED(3, cases[i][0], cases[i][1]), "g, line 1: the heading");
    static const char *const innocent[] = {
        "# a graph with the greatest degree 2\n2 1 3\n",
        "# node and its neighbours\n2 1 3\n",
        "node,neighbor 1,neighbor 2\n2,1,3\n",
        "from,to\n1,2\n2,3\n",
    };
    for (size_t i = 0; i < sizeof innocent / sizeof *innocent; i++)
        cr_expect_str_eq(edges_of(ASKED(3, "adjacency(g)", innocent[i])), "1-2 2-3");
    cr_expect_str_eq(edges_of(ASKED(0, "edges(g)", "0 1 5\n1 2 3\n2 3 7\n")), "1-2 2-3 3-4");
}

Test(topology, a_file_gives_the_size_of_the_cluster)
{
    cr_expect_str_eq(edges_of(ASKED(0, "edges(g)", "4 3\n0 1\n1 2\n1 3\n")), "1-2 2-3 2-4");
    cr_expect_str_eq(edges_of(ASKED(0, "adjacency(g)", "2 1 3 4\n")), "1-2 2-3 2-4");
    cr_expect_str_eq(edges_of(ASKED(0, "matrix(g)", "7 9\n0 1\n1 0\n")), "1-2");
    expect_refusal(ASKED(0, "edges(g)", "1 2\n3\n"), "g, line 2");
    expect_refusal(ASKED(0, "edges(g)", "0,0,1\n1,0,2\n2,0,3\n3,1,2\n4,1,3\n"), "number the edges");
    cr_expect_str_eq(edges_of(ASKED(0, "edges(g)", "1 2 1\n2 3 1\n3 1 1\n")), "1-2 1-3 2-3");
    cr_expect_str_eq(edges_of(ASKED(4, "edges(g)", "1 0 1\n2 0 1\n3 0 1\n")), "1-2 1-3 1-4");
    cr_expect_str_eq(edges_of(ASKED(4, "edges(g)", "3 2\n0 1\n1 2\n")), "1-2 2-3 3-4");
    expect_refusal(ASKED(0, "ring"), "missing key `cluster.nodes`");
}

Test(topology, whatever_is_skipped_renumbered_or_assumed_gets_a_note)
{
    static const char *const noted[] = {
        "1 2 3\n2 1 3\n3 1 2\n",       "n0 n1\nn1 n2\n", "3\n1 2\n2 3\n", "1 2\n2 1\n2 3\n",
        "A line\nfrom to\n1 2\n2 3\n",
    };
    for (size_t i = 0; i < sizeof noted / sizeof *noted; i++)
        cr_expect_not_null(scenario_file_notes(scenario_of(ASKED(0, "edges(g)", noted[i]))), "%s",
                           noted[i]);
    cr_expect_null(scenario_file_notes(scenario_of(ASKED(0, "edges(g)", "from,to\n1,2\n2,3\n"))));
}

Test(topology, renumbered_nodes_keep_their_labels)
{
    cr_expect_str_eq(scenario_of(ASKED(3, "edges(g)", "10 70\n70 30\n"))->graph_labels[2], "70");
    cr_expect_str_eq(scenario_of(ASKED(2, "matrix(g)", "90 17\n0 1\n1 0\n"))->graph_labels[0],
                     "90");
    cr_expect_null(scenario_of(ASKED(3, "edges(g)", "1 3\n3 2\n"))->graph_labels);
}

Test(topology, a_format_that_is_not_read_is_named)
{
    static const char *const cases[][2] = {
        {"graph [\n node [ id 1 ]\n node [ id 2 ]\n edge [ source 1 target 2 ]\n]\n", "format GML"},
        {"<?xml version='1.0'?>\n<graphml>\n<node id=\"1\"/>\n</graphml>\n", "format GraphML"},
        {"graph G {\n  1 -- 2;\n}\n", "format DOT"},
        {"strict graph {\n1;\n2;\n1 -- 2;\n}\n", "format DOT"},
        {"digraph {\n  1 -> 2;\n  2 -> 1;\n}\n", "format DOT"},
    };
    static const char *const forms[] = {"edges(g)", "adjacency(g)", "matrix(g)"};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        for (size_t k = 0; k < sizeof forms / sizeof *forms; k++)
            expect_refusal(ASKED(2, forms[k], cases[i][0]), cases[i][1]);
}

Test(topology, a_matrix_is_the_same_however_it_is_saved)
{
    static const char *const files[] = {
        "0 1 1\n1 0 0\n1 0 0\n",
        "\uFEFF3\r\n0,1,1\r\n1,0,0\r\n1,0,0",
        "Exercise 2\nn1;n2;n3\n1;0,5;7\n2;1;-1\n7;0;1\n",
        "0.000000000000000000e+00\t1.000000000000000000e+00\t2.5e-01\n1\t0\t0\n1\t0\t0\t\n",
        "3\n17 90 4\n\n0 1 1\n1 0 0\n1 0 0\n",
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        cr_expect_str_eq(edges_of(ASKED(3, "matrix(g)", files[i])), "1-2 1-3", "%s", files[i]);
}

Test(topology, the_identifiers_of_a_matrix_are_the_default_priorities)
{
    static const char file[] = "17 90\n0 1\n1 0\n";
    cr_expect_eq(scenario_of(ASKED(2, "matrix(g)", file))->priorities[1], 90);
    const struct asked ranked = ASKED(2, "matrix(g)", file, .cluster = ", priorities: descending");
    cr_expect_eq(scenario_of(ranked)->priorities[1], 1);
}

Test(topology, an_error_in_a_list_of_edges_has_its_file_and_line)
{
    static const char *const cases[][2] = {
        {"0 1\n\n1 x\n", "g, line 3: expected a node like 7 or n7 in column 2, found `x`"},
        {"0-1\n1 2\n2 3\n0 3\n", "g, line 1: expected two nodes"},
        {"O 1\n1 2\n2 3\n0 3\n", "g, line 1: expected a node"},
        {"0 1\r\n2\r\n", "g, line 2: expected two nodes"},
        {"0 1\n1 2 3 4\n", "g, line 2: expected two nodes"},
        {"0 1\n1 2 far\n", "g, line 2: expected a weight"},
        {"0 1\n1 2\n2 3\n3 7\n", "g has 5 nodes"},
        {"0 1\n1 2\n", "g has 3 nodes"},
        {"a b\nb c\nc d\n", "g has no line with an edge"},
        {"5 6\n# apart\n7 8\n", "g, line 3: the graph is not connected"},
        {"n1,n2\n0,1\n1,3\n2,3\n", "g, line 2: the file mixes"},
        {"4 3\n1 2\n2 3\n2 4\n", "g, line 1: this may be an edge"},
        {"from,to\nNaN,2\n1,2\n2,3\n3,4\n", "g, line 2: expected a node like 7 or n7 in column 1"},
        {"from to\nabc 2\n1 2\n2 3\n3 4\n", "g, line 2: expected a node"},
        {"from,to\n1,2\n#REF!,2\n2,3\n3,4\n", "g, line 3: expected a node"},
        {"NaN,2\n1,2\n2,3\n3,4\n", "g, line 1: expected a node"},
        {"no,from,to\n1,1,2\n2,,3\n", "g, line 3: expected a node like 7 or n7 in column 2, which"},
        {"1 2\n2 3.5\n", "g, line 2: expected a node"},
        {"5\n1 2\n2 3\n3 4\n", "g, line 1: expected two nodes, or their number"},
        {"source target\n0 0 1\n1 0 3\n2 1 2\n3 2 3\n", "g, line 2: this line has 3 cells"},
        {"from,to,weight\n1,2,1\n2,3\n3,4,1\n", "g, line 3: this line has 2 cells"},
        {"0,1,2\n1,2,3\n2,3,4\n3,4,1\n", "g, line 1: the first column"},
        {",0,1\n0,0,1\n1,0,3\n2,1,2\n3,2,3\n", "g, line 1: the first column"},
        {"Nr;Von;Nach\n0;0;1\n1;0;3\n2;1;2\n3;2;3\n", "g, line 1: the first column"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        expect_refusal(ASKED(4, "edges(g)", cases[i][0]), cases[i][1]);
}

Test(topology, an_error_in_a_matrix_has_its_file_and_line)
{
    static const char *const cases[][2] = {
        {"0 1 1\n1 0 0\n1 1 0\n", "g, line 3: the matrix is not symmetric"},
        {"0 1 1\n1 0\n1 0 0\n", "g, line 2: this row has 2 columns"},
        {"0 1 1\n1 0 inf\n1 inf 0\n", "g, line 2: expected a number in column 3"},
        {"O 1 1\n1 0 0\n1 0 0\n", "g, line 1: expected a number in column 1"},
        {"2\n0 1\n1 0\n", "g has 2 nodes"},
        {"0 1 1\n1 0 0\n", "g has 2 rows"},
        {"0 1 1\n0 1 1\n1 0 0\n1 0 0\n", "g, line 1: n2 and n3 have the same identifier"},
        {"3\n0 1 0\n1 0 0\n0 0 0\n", "g, line 4: the graph is not connected"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        expect_refusal(ASKED(3, "matrix(g)", cases[i][0]), cases[i][1]);
}

Test(topology, a_file_of_another_kind_is_not_quoted)
{
    expect_refusal(ASKED(4, "edges(g)", "1 secret\n"), "g, line 1");
    cr_expect_null(strstr(said, "secret"));
}

Test(topology, a_wrong_value_is_refused)
{
    static const char *const unknown[] = {"torus", "random", "ring(4)", "edges()", "edges(g"};
    for (size_t i = 0; i < sizeof unknown / sizeof *unknown; i++)
        expect_refusal(ASKED(4, unknown[i]), "unknown topology");
    expect_refusal(ASKED(4, "random(1)"), "from 2 on");
    expect_refusal(ASKED(4, "random(2.5)"), "whole number");
    expect_refusal(ASKED(4096, "random(1000)"), "at most 1000000 edges");
    expect_refusal(ASKED(4, "[n1, n2]"), "expected an edge");
    expect_refusal(ASKED(4, "[[n1, n5]]"), "n5");
    expect_refusal(ASKED(4, "[[n1, n2], [n3, n4]]"), "from n1 to n3");
}

Test(topology, only_algorithms_that_keep_to_a_graph_and_need_nobody_get_one)
{
    expect_refusal(ASKED(4, "line", .algorithm = "bully"), "cannot run on this topology");
    expect_refusal(ASKED(4, "line", .algorithm = "circle"), "cannot run on this topology");
    expect_refusal(ASKED(4, "line", .algorithm = "quorate"), "quorum");
    expect_refusal(ASKED(4, "line", .algorithm = "stored"), "services");
}

Test(topology, a_complete_graph_and_an_own_ring_restrict_nobody)
{
    const struct scenario *complete = scenario_of(ASKED(5000, "complete", .algorithm = "raft"));
    const struct scenario *ring = scenario_of(ASKED(5000, "ring", .algorithm = "circle"));
    cr_expect_null(complete->topology);
    cr_expect_null(ring->topology);
    cr_expect(scenario_has_topology(complete));
    cr_expect(scenario_has_topology(ring));
    struct reading plain = read_right(BASE, NULL, NULL, 0);
    cr_expect_not(scenario_has_topology(plain.scenario));
    reading_close(&plain);
}
