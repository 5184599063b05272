/* Measured round trips, and the members that they belong to. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define CONFIG                                                                                     \
    "name: a\ninitial-cluster: "                                                                   \
    "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380\n"

static struct imported import_measured(const char *measurements)
{
    const char *path = scratch_file("rtt.txt", measurements);
    struct imported i = import_text("e.yml", CONFIG, (struct import_request){.ping = path});
    scratch_remove(path);
    return i;
}

#define PING_B                                                                                     \
    "PING 10.0.0.2 (10.0.0.2) 56(84) bytes of data.\n"                                             \
    "64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=2.00 ms\n"                                     \
    "64 bytes from 10.0.0.2: icmp_seq=2 ttl=64 time=2.00 ms\n\n"                                   \
    "--- 10.0.0.2 ping statistics ---\n"                                                           \
    "2 packets transmitted, 2 received, 0% packet loss, time 1001ms\n"                             \
    "rtt min/avg/max/mdev = 2.000/2.000/2.000/0.000 ms\n"

Test(ping, one_host_gives_the_latency_of_all_links)
{
    struct imported i = import_measured(PING_B);
    expect_lines(&i, "latency: 1ms  ",
                 "# rtt.txt: half of a round trip; also for links that were not measured\n");
    cr_expect_null(strstr(i.scenario, "links:"));
    cr_expect_null(strstr(i.scenario, "loss:"));
    imported_free(&i);
}

Test(ping, hosts_become_links_of_the_member_that_asked)
{
    struct imported i
        = import_measured(PING_B "PING c (10.0.0.3) 56(84) bytes of data.\n"
                                 "64 bytes from c: icmp_seq=1 ttl=64 time=80.0 ms\n"
                                 "4 packets transmitted, 3 received, 25% packet loss\n");
    expect_lines(&i, "{between: [n1, n2], latency: 1ms}",
                 "{between: [n1, n3], latency: 40ms, loss: 13.4%}");
    imported_free(&i);
}

Test(ping, a_ping_of_the_member_to_itself_is_left_out)
{
    struct imported i
        = import_measured("10.0.0.1 : 2.0 2.0\n10.0.0.2 : 0.02 0.02\n10.0.0.3 : 180 180\n");
    expect_lines(&i, "[n2, n1], latency: 1ms}", "[n2, n3], latency: 90ms}");
    expect_notes(&i, "`10.0.0.2` seems to be the member that sent the pings");
    imported_free(&i);
    i = import_measured("10.0.0.1 : 0.02 0.02\n10.0.0.2 : 8.0 8.0\n");
    expect_lines(&i, "latency: 4ms  ");
    cr_expect_null(strstr(i.scenario, "links:"));
    imported_free(&i);
}

Test(ping, pings_from_a_distant_machine_name_no_link)
{
    struct imported i = import_measured("10.0.0.1 : 20 20\n10.0.0.2 : 22 22\n10.0.0.3 : 180 180\n");
    expect_notes(&i, "cannot tell which links");
    imported_free(&i);
}

Test(ping, fping_and_mtr_are_read_too)
{
    struct imported i
        = import_measured("10.0.0.2 : 2.00 2.00 - 2.00\n10.0.0.3 : 4.0 4.0 4.0 4.0\n");
    expect_lines(&i, "[n1, n2], latency: 1ms, loss: 13.4%}", "[n1, n3], latency: 2ms, loss: 0%}");
    imported_free(&i);
    i = import_measured("h 0 192.168.1.1\np 0 500 1\nh 1 10.0.0.2\np 1 6000 2\np 1 6000 3\n");
    expect_lines(&i, "latency: 3ms  ");
    imported_free(&i);
}

Test(ping, a_histogram_is_sent_to_its_own_option)
{
    struct imported i = import_measured("a_seconds_bucket{le=\"1\"} 1\n");
    expect_refused(&i, "`--metrics FILE`");
}

Test(ping, a_summary_is_enough)
{
    struct imported i
        = import_measured("PING 10.0.0.2 (10.0.0.2) 56(84) bytes of data.\n\n"
                          "10 packets transmitted, 10 received, 0% packet loss, time 9010ms\n"
                          "rtt min/avg/max/mdev = 1.8/2.0/2.6/0.1 ms\n");
    expect_lines(&i, "empirical(900us, 975us x8, 1.3ms)");
    imported_free(&i);
    i = import_measured("10.0.0.2 : xmt/rcv/%loss = 10/9/10%, min/avg/max = 1.8/2.0/2.6\n");
    expect_lines(&i, "latency: 1ms  ", "loss: 5.13%");
    imported_free(&i);
    i = import_measured("Start: 2024-05-01T10:00:00+0000\n"
                        "HOST: a                    Loss%   Snt   Last   Avg  Best  Wrst StDev\n"
                        "  1.|-- 192.168.1.1         0.0%    10    0.3   0.3   0.3   0.3   0.0\n"
                        "  2.|-- 10.0.0.2           10.0%    10    6.0   6.0   6.0   6.0   0.0\n");
    expect_lines(&i, "latency: 3ms  ", "loss: 5.13%");
    expect_notes(&i, "this summary has no individual samples", "10 pings say little");
    imported_free(&i);
}

Test(ping, a_table_of_sites_gives_each_pair_its_latency)
{
    static const char *const tables[] = {
        "     a     b    c\na    0.4   80   -\nb    80    0.4  120ms\nc    160   120  0.4\n",
        "site,a,b,c\na,0.4,80,\nb,80,0.4,120\nc,160,120,0.4\n",
        ("| rtt | a | b | c |\n|---|---|---|---|\n| a | 0.4 | 80 | - |\n| b | 80 | 0.4 | 120 |\n"
         "| c | 160 | 120 | 0.4 |\n"),
        "a b c\na 0.4 80 -\nb 80 0.4 120 # slow, via VPN\nc 160 - 0.4\n",
        "site a b c\na 0.4 80 -\nb 80 0.4 120 # slow\nc 160 - 0.4\nMeasured in May\n",
        ",a,b,c\na,0.4,80,\nb,80,0.4,120\nc,160,120,0.4\nMeasured in May, by ops\n",
        "Round trips\nfrom,to,rtt\na,b,80\nb,c,120\na,c,160\na,a,0.4\n",
        "a b c\na 0.4 80 -\nb 80 0.4 120,0\nc 160 - 0.4\n",
        "a b 80ms\nb c 120ms\na c 160ms\na a 0.4ms\n",
        ("Latency in 2024\n\n| Round trip (ms) | **a** | `b` | c | far away "
         "|\n|---|:-:|---|---|---|\n"
         "| **a** | 0.4 | **80** | — | 9 |\n| _b_ | 80 | 0.4 | 120 | 9 |\n| c | 160 | 120 | 0.4 | "
         "9 |\n"
         "\nTable 1, measured 3 times\n"),
        "Our sites\nsite,a,b,c\na,0.4,80,\nb,80,0.4,120\nc,160,120,0.4\nMeasured on Monday\n",
        ("Our sites\n| from | to | rtt |\n|---|---|---|\n| a | b | 80 |\n| b | c | 120 |\n"
         "| a | c | 160 |\n| a | a | 0.4 |\n"),
    };
    for (size_t k = 0; k < sizeof tables / sizeof *tables; k++) {
        struct imported i = import_measured(tables[k]);
        expect_lines(&i, "latency: 200us  ", "[n1, n2], latency: 40ms}", "[n2, n3], latency: 60ms}",
                     "latency: 80ms}");
        imported_free(&i);
    }
}

Test(ping, the_heading_of_pairs_can_have_other_columns)
{
    static const char *const tables[] = {
        ",from,to,rtt_ms\n0,a,b,80\n1,b,c,120\n2,a,c,160\n",
        "from,to,rtt_ms,loss\na,a,,1\na,b,80,0\nb,c,120,0\na,c,160,0\n",
        "Time,from,to,rtt_ms\n10:00,a,b,80\n10:00,b,c,120\n10:00,a,c,160\n",
        "site_a,site_b,rtt_ms,loss\na,b,80,0\nb,c,120,0\n",
        "client,server,rtt_ms,loss\na,b,80,0\nb,c,120,0\n",
        "Node 1;Node 2;Loss;RTT (ms)\na;b;0;80\nb;c;0;120\n",
        "server1,server2,rtt_ms,loss\na,b,80,0\nb,c,120,0\n",
        "server,site_from,site_to,rtt_ms\nx,a,b,80\nx,b,c,120\n",
        "# seq,src,dst,rtt_ms\n1,a,b,80\n2,b,c,120\n",
        "rtt_ms jitter_ms src_host dst_host\n80 1 a b\n120 1 b c\n160 1 a c\n",
    };
    for (size_t k = 0; k < sizeof tables / sizeof *tables; k++) {
        struct imported i = import_measured(tables[k]);
        expect_lines(&i, "[n1, n2], latency: 40ms}", "[n2, n3], latency: 60ms}");
        imported_free(&i);
    }
    struct imported i = import_measured("from,to,min_rtt,max_rtt\na,b,80,90\n");
    expect_refused(&i, "rtt.txt:1: ", "several columns");
}

Test(ping, the_other_cells_of_a_row_give_its_loss_or_its_timeout)
{
    static const char *const read[][2] = {
        {"site_a,site_b,rtt_ms,loss\na,b,20,25%\n", "[n1, n2], latency: 10ms, loss: 13.4%}"},
        {"from,to,rtt_ms,loss_pct\na,a,1,25\na,b,20,0\n", "[n1, n2], latency: 10ms, loss: 0%}"},
        {"from,to,one_way_ms,loss\na,b,9,5%\nb,a,9,0\n", "to: n2, latency: 9ms, loss: 5%}"},
        {"seq,rtt_ms,loss\n1,2,25%\n", "loss: 13.4%"},
        {"seq,rtt_ms,loss\n1,2,50%\n2,2,\n", "loss: 13.4%"},
        {"from,to,rtt_ms,status\na,b,20,ok\na,b,0,timeout\n", "[n1, n2], latency: 10ms}"},
        {"from,to,rtt_ms,lost\na,b,,1\na,b,20,0\nb,a,20,0\na,b,20,0\n", "10ms, loss: 13.4%}"},
        {"from,to,one_way_ms,loss\na,b,9,0\na,b,0,100%\n", "latency: 9ms, loss: 50%}"},
        {"from,to,rtt_ms\na,b,20\nfrom,to,rtt_ms\nb,c,8\n", "[n2, n3], latency: 4ms}"},
    };
    for (size_t k = 0; k < sizeof read / sizeof *read; k++) {
        struct imported i = import_measured(read[k][0]);
        expect_lines(&i, read[k][1]);
        imported_free(&i);
    }
    struct imported i = import_measured("from,to,one_way_ms,loss\na,b,20,0\nb,a,0,100%\n");
    expect_refused(&i, "rtt.txt:3: ", "never answered");
}

Test(ping, rows_without_a_time_get_the_note_of_a_file_of_samples)
{
    const char *tables[] = {"2\ntimeout\n", "from,to,rtt,note\na,a,,\na,b,2,\na,b,9,timeout\n"};
    for (size_t k = 0; k < sizeof tables / sizeof *tables; k++) {
        struct imported i = import_measured(tables[k]);
        expect_notes(&i, "skipped 1 of 2 samples");
        imported_free(&i);
    }
}

Test(ping, all_rows_of_a_pair_count)
{
    struct imported i = import_measured("seq,from,to,rtt_ms\n1,a,b,90\n1,b,c,120\n2,a,b,80\n");
    expect_lines(&i, "[n1, n2], latency: \"empirical(40ms, 45ms)\"}", "[n2, n3], latency: 60ms}");
    imported_free(&i);
}

Test(ping, both_directions_of_a_pair_count)
{
    static const char *const read[][2] = {
        {"from,to,rtt_ms\na,b,80\nb,a,90\n", "[n1, n2], latency: \"empirical(40ms, 45ms)\"}"},
        {"site,a,b\na,,80\nb,90,\n", "[n1, n2], latency: \"empirical(40ms, 45ms)\"}"},
        {"a b 80\na 10.0.0.2 90\n", "[n1, n2], latency: \"empirical(40ms, 45ms)\"}"},
        {"one_way_ms,a,b\na,,10\nb,10,\n", "{between: [n1, n2], latency: 10ms}"},
        {"one_way_ms,a,b\na,,10\nb,70,\n", "{from: n1, to: n2, latency: 10ms}"},
        {"one_way_ms,a,b\na,,10\nb,70,\n", "{from: n2, to: n1, latency: 70ms}"},
    };
    for (size_t k = 0; k < sizeof read / sizeof *read; k++) {
        struct imported i = import_measured(read[k][0]);
        expect_lines(&i, read[k][1]);
        imported_free(&i);
    }
}

Test(ping, two_columns_of_names_are_never_pooled)
{
    static const char *const refused[] = {
        "here,there,rtt_ms,loss\na,b,80,0\nb,c,120,0\n",
        "here there rtt_ms loss\nParis Rome 80 0\n",
        "seq;node_id;other_id;RTT (ms)\n1;a;;1\n2;10.0.0.1;10.0.0.2;80\n",
        "# seq,here,there,rtt_ms\n1,a,b,80\n",
    };
    for (size_t k = 0; k < sizeof refused / sizeof *refused; k++) {
        struct imported i = import_measured(refused[k]);
        expect_refused(&i, "rtt.txt:1: ", "`from` and `to`");
    }
    static const char *const samples[] = {
        "seq,host,status,rtt_ms\n1,b,ok,2\n",
        "seq,host,ip,rtt_ms\n1,b,10.0.0.2,2\n",
        "date,host,ttl,rtt_ms\nMon Jan 4,b,64,2\n",
        "seq,client_ms,server_ms,rtt_ms\n1,1,1,2\n",
        "local_time,server,ttl,rtt_ms\n10:00:00,b,64,2\n",
    };
    for (size_t k = 0; k < sizeof samples / sizeof *samples; k++) {
        struct imported i = import_measured(samples[k]);
        expect_lines(&i, "latency: 1ms  ");
        imported_free(&i);
    }
}

Test(ping, one_way_times_are_never_halved)
{
    static const char *const refused[] = {
        "One-way latency (ms)\nsite,a,b\na,,40\n",
        "# one way\n# in May\n\nfrom,to,latency_ms\na,b,40\n",
        "RTT/2\na b\na - 40\n",
        "One-way delays\nlatency_ms\n40\n",
        "# one-way\n40\n",
    };
    for (size_t k = 0; k < sizeof refused / sizeof *refused; k++) {
        struct imported i = import_measured(refused[k]);
        expect_refused(&i, "rtt.txt:1: ", "`one_way_ms`");
    }
    static const char *const read[] = {
        "from,to,oneway_ms\na,b,40\n",
        "Round trips and more\nseq,one_way_ms\n1,40\n",
        "One-way latency\nOne-way (ms),a,b\na,,40\n",
        "After the one-way partition\nfrom,to,rtt_ms\na,b,80\n",
        "Round trips, first half of 1/2026\nsite,a,b\na,,80\n",
        "# after the one-way partition\nb : 80 80\n",
    };
    for (size_t k = 0; k < sizeof read / sizeof *read; k++) {
        struct imported i = import_measured(read[k]);
        expect_lines(&i, "latency: 40ms");
        imported_free(&i);
    }
}

Test(ping, a_unit_that_only_the_title_has_is_not_dropped)
{
    static const char *const refused[] = {
        "Round trips (s)\nsite,a,b\na,,0.08\n",
        "# in microseconds\nsite,a,b\na,,80000\n",
        "Round trips (us)\nfrom,to,rtt\na,b,80000\n",
        "Round trips (us)\nseq,rtt\n1,80000\n",
    };
    for (size_t k = 0; k < sizeof refused / sizeof *refused; k++) {
        struct imported i = import_measured(refused[k]);
        expect_refused(&i, "rtt.txt:3: ", "only the title");
    }
    static const char *const read[] = {
        "Round trips (ms)\nsite,a,b\na,,80\n",
        "Round trips (s)\nrtt_s,a,b\na,,0.08\n",
        "Round trips (s)\nsite,a,b\na,,0.08s\n",
        "Pings in the US, every 10 s\nsite,a,b\na,,80\n",
    };
    for (size_t k = 0; k < sizeof read / sizeof *read; k++) {
        struct imported i = import_measured(read[k]);
        expect_lines(&i, "[n1, n2], latency: 40ms}");
        imported_free(&i);
    }
}

Test(ping, a_row_that_cannot_be_read_is_not_taken_for_a_caption)
{
    static const char *const tables[]
        = {"a b c\na - 12 75\nb 12 - slow, 94\n", "a b c\na - 12 75\nb slow - slow\n",
           "a b c\na - 12 75\nn2 slow - 94\n"};
    for (size_t k = 0; k < sizeof tables / sizeof *tables; k++) {
        struct imported i = import_measured(tables[k]);
        expect_refused(&i, "rtt.txt:3: ");
    }
}

Test(ping, the_heading_of_a_table_decides_as_for_empirical)
{
    static const char *const read[][2] = {
        {"from,to,rtt_us\na,b,800\nb,c,900\n", "[n1, n2], latency: 400us}"},
        {"RTT (s),a,b\na,,0.08\nb,0.08,\n", "[n1, n2], latency: 40ms}"},
        {"from,to,rtt\na,b,8e+01\n", "[n1, n2], latency: 40ms}"},
        {"from,to,one_way_ms\na,b,80\n", "[n1, n2], latency: 80ms}"},
        {"seq,host,rtt_ms\n1,b,2\n2,b,2\n", "latency: 1ms  "},
        {"host,ttl,rtt_ms\nb,64,2\nb,64,2\n", "latency: 1ms  "},
        {"Time (s),Latency (us)\n0.5,2000\n", "latency: 1ms  "},
    };
    for (size_t k = 0; k < sizeof read / sizeof *read; k++) {
        struct imported i = import_measured(read[k][0]);
        expect_lines(&i, read[k][1]);
        imported_free(&i);
    }
    static const char *const refused[][2] = {
        {"1,20\n2,21\n3,22\n", "rtt.txt:1: "},
        {"from,to,loss\na,b,3\n", "rtt.txt:1: "},
        {"from,to,rtt\na,b,80\nb,c,1,5\n", "rtt.txt:3: "},
        {"from,to,rtt\na,b,80\nb,c,slow\n", "rtt.txt:3: "},
        {"site,a,b,c\na,,80,90\nb,70\n", "rtt.txt:3: "},
        {"site,a,b\na,,80\nb,80,\nTotal,80,80\n", "rtt.txt:4: "},
        {"host,rtt_ms\nb,2\nTotal,2\n", "rtt.txt:3: "},
    };
    for (size_t k = 0; k < sizeof refused / sizeof *refused; k++) {
        struct imported i = import_measured(refused[k][0]);
        expect_refused(&i, refused[k][1]);
    }
}

Test(ping, a_member_that_is_pinged_by_address_and_by_name_counts_once)
{
    struct imported i = import_measured("10.0.0.2 : 0.4 0.4\n10.0.0.3 : 80 80\nc : 80 80\n");
    expect_lines(&i, "[n1, n2], latency: 200us}", "[n1, n3], latency: 40ms}");
    imported_free(&i);
}

Test(ping, a_site_with_several_members_is_a_region)
{
    const char *path = scratch_file("rtt.txt", "  eu us\neu 1 80\nus 80 1\n");
    struct imported i = import_text("e.yml",
                                    "initial-cluster: a=http://db1.eu.example:2380,"
                                    "b=http://db2.eu.example:2380,c=http://db1.us.example:2380\n",
                                    (struct import_request){.ping = path});
    expect_lines(&i, "eu: [n1, n2]\n", "{between: [eu, n3], latency: 40ms}", "latency: 500us  ");
    imported_free(&i);
    scratch_remove(path);
}

Test(ping, a_site_with_a_blank_leaves_the_other_columns_as_they_are)
{
    static const char *const tables[] = {
        "from,a,b,c,Central US\na,,90,160,110\nb,90,,230,140\nCentral US,110,140,180,\n",
        "from;a;b;c;Hong Kong\na;;90;160;110\nb;90;;230;140\n",
        "from\ta\tb\tc\tAsia Pacific (Tokyo)\na\t\t90\t160\t110\nb\t90\t\t230\t140\n",
        "from,\"Washington, DC\",a,b,c\n\"Washington, DC\",,1,2,3\na,1,,90,160\nb,2,90,,230\n",
        "\"Central US\" a b c\na 110 - 90 160\nb 140 90 - 230\n",
    };
    for (size_t k = 0; k < sizeof tables / sizeof *tables; k++) {
        struct imported i = import_measured(tables[k]);
        expect_lines(&i, "[n1, n2], latency: 45ms}", "[n1, n3], latency: 80ms}",
                     "[n2, n3], latency: 115ms}");
        imported_free(&i);
    }
}

Test(ping, a_table_of_sites_is_never_read_as_samples)
{
    struct imported i = import_measured("from,East US,Central US\nEast US,,30\nCentral US,30,\n");
    expect_refused(&i, "no two of its sites are members");
    i = import_measured("from a b c Central US\na - 90 160 110\nb 90 - 230 140\n");
    expect_refused(&i, "rtt.txt:2: ", "in quotes");
    i = import_measured("East US  West US 2\nEast US  -  68\nWest US 2  68  -\n");
    expect_refused(&i, "rtt.txt:1: ", "in quotes");
}

Test(ping, a_heading_with_blanks_can_still_head_samples)
{
    static const char *const texts[] = {
        "time,RTT (ms)\n10:15:00,2\n10:15:01,2\n",
        "host,round trip (ms)\nb,2\nb,2\n",
        "rtt_ms from a to b\n2\n2\n",
        "seq,target,rtt_ms,loss\n1,b,2,0\n2,b,2,0\n",
        "$ fping -C2 -q b\nb : 2.0 2.0\n",
    };
    for (size_t k = 0; k < sizeof texts / sizeof *texts; k++) {
        struct imported i = import_measured(texts[k]);
        expect_lines(&i, "latency: 1ms  ");
        imported_free(&i);
    }
}

static struct imported import_members(const char *a, const char *b, const char *c,
                                      const char *table)
{
    char config[200];
    (void) snprintf(config, sizeof config,
                    "initial-cluster: %s=http://10.0.0.1:2380,%s=http://10.0.0.2:2380,"
                    "%s=http://10.0.0.3:2380\n",
                    a, b, c);
    const char *path = scratch_file("rtt.txt", table);
    struct imported i = import_text("e.yml", config, (struct import_request){.ping = path});
    scratch_remove(path);
    return i;
}

Test(ping, a_site_of_several_words_is_found_in_a_name_and_the_longest_wins)
{
    static const char *const azure
        = "Source,East US,East US 2,West US\nEast US,,70,190\nEast US 2,70,,120\n";
    struct imported all[] = {
        import_members("db-us-east-1", "db-eu-west-1", "db-ap-south-1",
                       "from,us-east-1,eu-west-1,ap-south-1\nus-east-1,,70,190\n"
                       "eu-west-1,70,,120\n"),
        import_members("db-east-us", "db-east-us-2", "db_west_us", azure),
        import_members("db-eastus-2", "db-eastus2-1", "db-westus-1", azure),
    };
    for (size_t k = 0; k < sizeof all / sizeof *all; k++) {
        expect_lines(&all[k], "[n1, n2], latency: 35ms}", "[n1, n3], latency: 95ms}",
                     "[n2, n3], latency: 60ms}");
        imported_free(&all[k]);
    }
    struct imported i = import_members("a-eastus", "b-eastus", "c-westus", azure);
    expect_lines(&i, "East-US: [n1, n2]\n", "[East-US, n3], latency: 95ms}");
    imported_free(&i);
}

Test(ping, strangers_are_named)
{
    struct imported i = import_measured(PING_B "PING 10.9.9.9 (10.9.9.9) 56(84) bytes of data.\n"
                                               "64 bytes from x: icmp_seq=1 ttl=64 time=80.0 ms\n");
    expect_notes(&i, "rtt.txt:8: note: `10.9.9.9` is not a member of the cluster");
    imported_free(&i);
    i = import_measured("x y 80ms\ny z 80ms\n");
    expect_refused(&i, "no two of its sites are members", "n1, n2");
}

Test(ping, a_file_without_answers_is_refused)
{
    struct imported i = import_measured("\n");
    expect_refused(&i, "rtt.txt: the file is empty");
    i = import_measured("hello\n");
    expect_refused(&i, "rtt.txt: the file has no round trips", "ping -c 100");
    i = import_measured("PING b (10.0.0.2) 56(84) bytes of data.\n"
                        "3 packets transmitted, 0 received, 100% packet loss, time 2042ms\n");
    expect_refused(&i, "rtt.txt: no host answered");
}

#define PING_HEAD "PING 10.0.0.2 (10.0.0.2) 56(84) bytes of data.\n"
#define REPLY(number) "64 bytes from 10.0.0.2: icmp_seq=" #number " ttl=64 time=2.00 ms\n"
#define TIMEOUT(number) "no answer yet for icmp_seq=" #number "\n"
#define TOTAL(sent, received, share)                                                               \
#sent " packets transmitted, " #received " received, " #share "% packet loss, time 9ms\n"
#define TIMES(ms) "rtt min/avg/max/mdev = " #ms "/" #ms "/" #ms "/0.0 ms\n"
#define REPORT_HEAD "HOST: a               Loss%   Snt   Last   Avg  Best  Wrst StDev\n"
#define REPORT_TIMES "   2.0   2.0   2.0   2.0   0.0\n"

/* Each text has round trips of 2 ms to n2. `loss` is the line of the scenario; NULL: no loss. */
static void expect_loss(const char *text, const char *loss)
{
    struct imported i = import_measured(text);
    cr_assert(i.good, "%s\n--- said: %s", text, i.messages);
    expect_lines(&i, "latency: 1ms  ");
    cr_expect(loss != NULL ? strstr(i.scenario, loss) != NULL : strstr(i.scenario, "loss:") == NULL,
              "%s\n--- gave: %s", text, i.scenario);
    cr_expect(strstr(i.messages, "no member") == NULL && strstr(i.messages, "cannot tell") == NULL,
              "%s\n--- said: %s", text, i.messages);
    imported_free(&i);
}

Test(ping, the_loss_comes_from_the_counts_because_tools_round_the_percentage)
{
    expect_loss(PING_HEAD REPLY(1) TOTAL(1000, 992, 0), "loss: 0.401%");
    expect_loss(PING_HEAD REPLY(1) "1000 Pakete gesendet, 992 empfangen, 0% Verlust\n",
                "loss: 0.401%");
    expect_loss("10.0.0.2 : xmt/rcv/%loss = 1000/992/0%, min/avg/max = 2/2/2\n", "loss: 0.401%");
    expect_loss("Pinging 10.0.0.2 with 32 bytes of data:\n"
                "Reply from 10.0.0.2: bytes=32 time=2ms TTL=64\n"
                "    Packets: Sent = 1000, Received = 992, Lost = 8 (0% loss),\n"
                "    Minimum = 2ms, Maximum = 2ms, Average = 2ms\n",
                "loss: 0.401%");
}

Test(ping, without_a_summary_only_reported_timeouts_give_the_loss)
{
    expect_loss(PING_HEAD REPLY(1) REPLY(2) TIMEOUT(3) REPLY(4), "loss: 13.4%");
    expect_loss(PING_HEAD REPLY(1) REPLY(11) REPLY(21), NULL);
    expect_loss("2.0\nRequest timeout\n2.0\n", NULL);
    expect_loss(PING_HEAD REPLY(65534) REPLY(65535) REPLY(0) REPLY(1), NULL);
    expect_loss("b : [0], 64 bytes, 2.0 ms (2.0 avg, 0% loss)\n"
                "b : [1], 64 bytes, 2.0 ms (2.0 avg, 0% loss)\n"
                "b : [2], timed out (2.0 avg, 33% loss)\n",
                "loss: 18.4%");
}

Test(ping, mtr_raw_has_the_loss_of_its_last_host)
{
    expect_loss("x 0 33000\nx 1 33001\nh 1 10.0.0.2\np 1 2000 33001\nx 2 33002\nh 2 10.0.0.2\n"
                "p 2 2000 33002\nx 0 33003\nh 0 10.9.9.9\np 0 300 33003\nx 1 33004\nx 0 33005\n"
                "x 1 33006\np 1 2000 33006\n",
                "loss: 13.4%");
}

Test(ping, all_measurements_of_one_host_count)
{
    expect_loss(PING_HEAD REPLY(1) TOTAL(2, 1, 50) PING_HEAD REPLY(1) REPLY(2) TOTAL(2, 2, 0),
                "loss: 13.4%");
    expect_loss(PING_HEAD REPLY(1) TIMEOUT(2) REPLY(3) PING_HEAD REPLY(2), "loss: 13.4%");
    expect_loss(PING_HEAD TOTAL(1, 0, 100) PING_HEAD TOTAL(3, 3, 0) TIMES(2), "loss: 13.4%");
    expect_loss("b : 2.0 -\nb : 2.0 2.0\n", "loss: 13.4%");
    expect_loss(REPORT_HEAD " 1.|-- b 100.0 10   0.0   0.0   0.0   0.0   0.0\n" REPORT_HEAD
                            " 1.|-- b 0.0% 30" REPORT_TIMES,
                "loss: 13.4%");
    struct imported i
        = import_measured(PING_HEAD TOTAL(10, 5, 50) TIMES(2) PING_HEAD TOTAL(10, 10, 0) TIMES(80));
    expect_lines(&i, "empirical(1ms x5, 40ms x10)", "loss: 13.4%");
    expect_notes(&i, "20 pings say little");
    imported_free(&i);
    i = import_measured("b : xmt/rcv/%loss = 10/5/50%, min/avg/max = 2/2/2\n"
                        "b : xmt/rcv/%loss = 10/10/0%, min/avg/max = 80/80/80\n");
    expect_lines(&i, "empirical(1ms, 40ms)", "loss: 13.4%");
    imported_free(&i);
}

Test(ping, two_runs_of_mtr_raw_measure_two_hosts)
{
    struct imported i = import_measured("x 0 33000\nh 0 10.0.0.2\np 0 2000 33000\n"
                                        "x 0 33000\nh 0 10.0.0.3\np 0 8000 33000\n");
    expect_lines(&i, "[n1, n2], latency: 1ms}", "[n1, n3], latency: 4ms}");
    imported_free(&i);
}

Test(ping, a_report_of_mtr_can_show_addresses_networks_and_other_paths)
{
    expect_loss(REPORT_HEAD " 1.|-- db.example (10.0.0.2)  25.0%  20" REPORT_TIMES, "loss: 13.4%");
    expect_loss(REPORT_HEAD " 1. AS???    10.0.0.2  25.0%  20" REPORT_TIMES, "loss: 13.4%");
    expect_loss(REPORT_HEAD " 1.|-- 10.9.9.9  0.0%  20" REPORT_TIMES "   |  `|-- 10.9.9.8\n"
                            " 2.|-- 10.0.0.2  25.0%  20" REPORT_TIMES,
                "loss: 13.4%");
}

Test(ping, fping_can_put_the_time_of_day_before_the_host)
{
    struct imported i
        = import_measured("[1767225600.12345] b : [0], 64 bytes, 2.0 ms (2.0 avg, 0% loss)\n"
                          "[1767225600.12399] c : [0], 64 bytes, 8.0 ms (8.0 avg, 0% loss)\n");
    expect_lines(&i, "[n1, n2], latency: 1ms}", "[n1, n3], latency: 4ms}");
    imported_free(&i);
}

Test(ping, a_date_above_the_measurements_is_no_round_trip)
{
    expect_loss("1767225600\n" PING_HEAD REPLY(1), NULL);
}

Test(ping, addresses_of_ipv6_stay_whole)
{
    static const char *const texts[] = {
        ("PING fd00::2(fd00::2) 56 data bytes\n64 bytes from fd00::2: icmp_seq=1 time=2 ms\n"
         "PING x(x.example (fd00::3%2)) 56 data bytes\n"
         "64 bytes from fd00::3%2: icmp_seq=1 time=8 ms\n"),
        ("PING6(56=40+8+8 bytes) fd00::1 --> fd00::2\n16 bytes from x, icmp_seq=0 time=2 ms\n"
         "PING6(56=40+8+8 bytes) fd00::1 --> fd00::3\n16 bytes from x, icmp_seq=0 time=8 ms\n"),
        "fd00::2 : 2.0\nfd00::3 : 8.0\n",
    };
    for (size_t k = 0; k < sizeof texts / sizeof *texts; k++) {
        const char *path = scratch_file("rtt.txt", texts[k]);
        struct imported i = import_text("e.yml",
                                        "initial-cluster: a=http://[fd00::1]:2380,"
                                        "b=http://[fd00::2]:2380,c=http://[fd00::3]:2380\n",
                                        (struct import_request){.ping = path});
        expect_lines(&i, "[n1, n2], latency: 1ms}", "[n1, n3], latency: 4ms}");
        imported_free(&i);
        scratch_remove(path);
    }
}

Test(ping, a_line_that_cannot_be_read_is_named_and_not_taken_for_silence)
{
    static const char *const cases[][2] = {
        {"\n" REPORT_HEAD "\n 1.|-- 10.0.0.2  150.0%  20" REPORT_TIMES,
         "rtt.txt:4: `150.0%` is a loss of more than 100%"},
        {PING_B REPORT_HEAD " 1.|-- 10.0.0.3  0.0%  20  6.0\n", "rtt.txt:9: `1.|-- 10.0.0.3"},
        {PING_HEAD REPLY(1) TOTAL(2, 3, -50), "rtt.txt:3: `2 packets transmitted, 3 received"},
        {TOTAL(9, 9, 0) TIMES(2) TOTAL(9, 9, 0) TIMES(80), "rtt.txt:4: `rtt min/avg/max/mdev = 80"},
        {"1.5\n2.5\nslow\n", "rtt.txt:3: `slow` is not a number"},
        {"{\"report\": {\"hubs\": [{\"Loss%\": 150, \"Snt\": 9, \"Avg\": 2}]}}",
         "rtt.txt:1: `150` is not a loss between 0% and 100%"},
    };
    for (size_t k = 0; k < sizeof cases / sizeof *cases; k++) {
        struct imported i = import_measured(cases[k][0]);
        expect_refused(&i, cases[k][1]);
    }
}
