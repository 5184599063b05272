/* Measured times, as other programs save them. */
#include "scenarios/language/samples/samples.h"

#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/unit/language/saved.h"

Test(samples, half_of_a_round_trip_of_ping_is_a_latency)
{
    static const struct saved saved[] = {
        {"PING 10.0.0.2 (10.0.0.2) 56(84) bytes of data.\n"
         "64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.500 ms\n"
         "no answer yet for icmp_seq=2\n"
         "64 bytes from 10.0.0.2: icmp_seq=3 ttl=64 time=12 ms\n"
         "64 bytes from 10.0.0.2: icmp_seq=3 ttl=64 time=14 ms (DUP!)\n"
         "From 10.0.0.9 icmp_seq=4 Destination Host Unreachable\n\n"
         "--- 10.0.0.2 ping statistics ---\n"
         "4 packets transmitted, 2 received, 50% packet loss, time 3004ms\n"
         "rtt min/avg/max/mdev = 0.500/6.250/12.000/5.750 ms\n",
         "250 6000"},
        {"Antwort von 10.0.0.2: Bytes=32 Zeit=11ms TTL=64\r\n"
         "Zeit\xC3\xBC"
         "berschreitung der Anforderung.\r\n"
         "    Minimum = 11ms, Maximum = 11ms, Mittelwert = 11ms\r\n",
         "5500"},
        /* Copied from a web page, a line has no-break spaces. */
        {"64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.812\u00a0ms\n", "406"},
        {"Reply from 10.0.0.2: bytes=32 time<1ms TTL=64\n",
         "f, line 1: `Reply from 10.0.0.2: bytes=32 time<1ms TTL=64` has no exact time (measure "
         "with a ping that shows fractions of a millisecond)"},
        {"--- 10.0.0.2 ping statistics ---\nrtt min/avg/max/mdev = 1/2/3/4 ms\n",
         "f, line 2: `rtt min/avg/max/mdev = 1/2/3/4 ms` belongs to a summary (save each time: use "
         "ping without -q, or `mtr --raw HOST`)"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, the_summary_of_ping_gives_samples_like_those_that_it_summarizes)
{
    static const struct saved saved[] = {
        {"--- 10.0.0.2 ping statistics ---\n"
         "5 packets transmitted, 4 received, 20% packet loss, time 4005ms\n"
         "rtt min/avg/max/mdev = 11.0/12.0/13.0/0.7 ms\n",
         "5500 6000 6000 6500"},
        {"4 packets transmitted, 4 packets received, 0.0% packet loss\n"
         "round-trip min/avg/max/stddev = 11.0/12.0/13.0/0.7 ms\n",
         "5500 6000 6000 6500"},
        {"2 packets transmitted, 2 packets received, 0% packet loss\n"
         "round-trip min/avg/max = 11.0/12.0/13.0 ms\n",
         "f, line 2: `round-trip min/avg/max = 11.0/12.0/13.0 ms` belongs to a summary (save each "
         "time: use ping without -q, or `mtr --raw HOST`)"},
        {"10 packets transmitted, 9x received, 10% packet loss\n"
         "rtt min/avg/max/mdev = 11.0/12.0/13.0/0.7 ms\n",
         "f, line 1: `9x` is not a number"},
        {"5 packets transmitted, 4 received, 20% packet loss\n"
         "rtt min/avg/max/mdev = 11.0/12.0/13.0/0.7 ms\n"
         "5 packets transmitted, 4 received, 20% packet loss\n"
         "rtt min/avg/max/mdev = 21.0/22.0/23.0/0.7 ms\n",
         "f, line 4: `rtt min/avg/max/mdev = 21.0/22.0/23.0/0.7 ms` is a second summary (keep one "
         "in each file, or use ping without -q)"},
        {"2 packets transmitted, 0 received, 100% packet loss, time 1005ms\n",
         "f has no samples; write one duration per line"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, fping_and_mtr_measure_round_trips_to_the_last_host)
{
    static const struct saved saved[] = {
        {"n2 : [0], 64 bytes, 0.50 ms (0.50 avg, 0% loss)\n"
         "n2 : [1], timed out (0.50 avg, 50% loss)\n"
         "n2 : [2], 64 bytes, 1.50 ms (1.00 avg, 33% loss)\n\n"
         "n2 : xmt/rcv/%loss = 3/2/33%, min/avg/max = 0.50/1.00/1.50\n",
         "250 750"},
        {"n2 : 0.50 - 1.50\nn3 : 2.50 2.70 2.90\n", "250 750 1250 1350 1450"},
        {"n2 is alive (0.50 ms)\nn3 is unreachable\n", "250"},
        {"x 0 33000\nx 1 33001\nh 0 10.0.0.1\np 0 300 33000\nh 1 10.0.0.2\np 1 800 33001\n"
         "x 2 33002\nh 2 10.0.0.2\np 2 900 33002\np 0 200 33003\np 1 1000 33004\n",
         "400 450 500"},
        {"Start: 2026-01-01T00:00:00+0000\nHOST: n1    Loss%   Snt   Last   Avg  Best  Wrst\n",
         "f, line 2: `HOST: n1    Loss%   Snt   Last   Avg  Best  Wrst` belongs to a summary (save "
         "each time: use ping without -q, or `mtr --raw HOST`)"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

#define REPORT_HEADING "HOST: n1          Loss%   Snt   Last   Avg  Best  Wrst StDev\n"

/* The table has no single times. The samples have the table's best and worst time, and its average
 * and deviation as far as they fit. */
Test(samples, the_report_of_mtr_gives_samples_like_those_that_it_summarizes)
{
    static const struct saved saved[] = {
        {REPORT_HEADING "  1.|-- 10.0.0.1     0.0%    10    0.3   0.3   0.2   0.5   0.1\n"
                        "  2.|-- 10.0.0.2    20.0%     5   12.0  12.0  11.0  13.0   0.7\n",
         "5500 6000 6000 6500"},
        {REPORT_HEADING "  1.|-- 10.0.0.1     0.0%     1    0.4   0.4   0.4   0.4   0.0\n", "200"},
        {REPORT_HEADING "  1.|-- 10.0.0.1     0.0%     1    0.4   0.4   0.4   0.4   0.0\n"
                        "  2.|-- ???         100.0     1    0.0   0.0   0.0   0.0   0.0\n",
         "f has no samples; write one duration per line"},
        {REPORT_HEADING "  1.|-- 10.0.0.1     220%     1    0.4   0.4   0.4   0.4   0.0\n",
         "f, line 2: `220%` is a loss of more than 100%"},
        {"HOST: n1    Loss%   Snt   Best\n  1.|-- 10.0.0.1     0.0%     1    0.4\n",
         "f, line 1: `HOST: n1    Loss%   Snt   Best` belongs to a summary (save each time: use "
         "ping without -q, or `mtr --raw HOST`)"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_heading_or_the_scenario_names_the_unit_once)
{
    static const struct saved headed[] = {
        {"1.5ms\n# a comment\n\n2 ms\n1500us\n", "1500 1500 2000"},
        {"\xEF\xBB\xBFLatency (ms)\r\n1,5\r\n\r\n2,25;\r\ntimeout\r\n-\r\n", "1500 2250"},
        {"\"latency_us\"\n\"250\"\n\"0\"\n", "0 250"},
        {"Measured on Monday\nRTT [\xC2\xB5s]\n500\n", "250"},
        {"seconds\n0.00012345678901234567\n1.2e-05\n", "12 123.457"},
        {"1.2\n", "f, line 1: `1.2` has no unit (write it once, as in `empirical(FILE, ms)` or in "
                  "a heading of the file)"},
        {"\uff11.5\n1.5\n", "f, line 1: `\uff11.5` is not a number"},
        {"ms\n1\u202f234\n",
         "f, line 2: `1   234` has a space between two digits; write 1500, or 5..10 for a range"},
        {"ms\n1.2\nslow\n", "f, line 3: `slow` is not a number"},
        {"\r\n \n1ms\nslow\n", "f, line 4: `slow` is not a number"},
        {"ms\n1.2;7\n", "f, line 2: `1.2;7` has several columns (name the column with the times "
                        "in a heading, as in `seq,latency_ms`)"},
        {"ms\n1,234\n",
         "f, line 2: `1,234` has a comma that could be a decimal point or could group thousands; "
         "write 1.5 or 1500"},
        {"ms\n", "f has no samples; write one duration per line"},
    };
    EXPECT_SAMPLES(headed, NULL, false);
    static const struct saved plain[] = {
        {"1.2\n3.4\n", "1200 3400"},
        {"[0.5, 1.5, 2.5]", "500 1500 2500"},
        {"latency_seconds\n1.2\n", "f, line 1: this line names the unit s, but the unit is already "
                                   "ms (write the unit only once)"},
    };
    EXPECT_SAMPLES(plain, "ms", false);
    static const struct saved round_trips[] = {{"1.2\n3.4\n", "600 1700"}};
    EXPECT_SAMPLES(round_trips, "ms", true);
}

#define QUERY " (save the text of /metrics, or the answer to the query `a_seconds_bucket[1d:5m]`)"

Test(samples, prometheus_has_the_unit_in_the_name_of_the_metric)
{
    static const struct saved saved[] = {
        {"# HELP peer_latency_seconds Latency.\n# TYPE peer_latency_seconds gauge\n"
         "peer_latency_seconds{to=\"n2\"} 0.0005\npeer_latency_seconds{to=\"n3\"} 1.5e-3 "
         "1700000000\n"
         "peer_latency_seconds{to=\"n4\"} NaN\n",
         "500 1500"},
        {"peer_latency_seconds{to=\"n2\"} => 0.0005 @[1700000000.123]\n", "500"},
        {"peer_latency_seconds{to=\"n2\"} =>\n0.0005 @[1700000000]\n0.0007 @[1700000015]\n",
         "500 700"},
        {"{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[{\"metric\":{"
         "\"__name__\":\"icmp_rtt_seconds\"},\"values\":[[1700000000,\"0.001\"],[1700000015.5,"
         "\"0.003\"],[1700000030,\"NaN\"]]}]}}\n",
         "500 1500"},
        {"a_seconds 1\nb_seconds 1\n", "f, line 2: `b_seconds` is a different metric from that in "
                                       "the lines above (keep only the lines of one metric)"},
        {"a_seconds_bucket{le=\"0.1\"} 7\n",
         "f, line 1: `0.1` is the last bucket, so `+Inf` is missing" QUERY},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

#define ANSWER(series) "{\"data\":{\"result\":[" series "]}}"
#define SERIES(name, more, values)                                                                 \
    "{\"metric\":{\"__name__\":\"" name "\"" more "},\"values\":[" values "]}"
#define BUCKET(le, values) SERIES("a_seconds_bucket", ",\"le\":\"" le "\"", values)

Test(samples, the_name_of_a_place_is_no_unit)
{
    static const struct saved saved[] = {
        {"a_seconds{region=\"us-east\"} 0.02\na_seconds{region=\"us\"} 0.03\n", "20000 30000"},
        {"a_seconds{instance=\"ns1:9115\"} 0.02\n", "20000"},
        {"a{region=\"us\", unit=\"ms\"} 20\n", "20000"},
        {"Latency (ms) from eu to us\n20\n", "20000"},
        {"ms to us-east and ns1\n20\n", "20000"},
        {"Latency ms eu-us\n20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_longer_name_can_have_the_unit)
{
    static const struct saved saved[] = {
        {"latency-ms-p99\n20\n", "20000"},
        {"latency-us\n20\n", "20"},
        {"a{units=\"ms\"} 20\n", "20000"},
        {"a{time_unit=\"ms\",community=\"us\"} 20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_query_can_pool_metrics_that_have_the_same_unit)
{
    static const struct saved saved[] = {
        {ANSWER(
             SERIES("a_seconds", "", "[1,\"0.02\"]") "," SERIES("b_seconds", "", "[1,\"0.03\"]")),
         "20000 30000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, round_trip_can_be_two_words)
{
    static const struct saved saved[] = {
        {"Round trip (ms)\n20\n", "10000"},
        {"peer_round_trip_seconds 0.02\n", "10000"},
        {"Trip (ms)\n20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_column_can_report_a_loss_in_words)
{
    static const struct saved saved[] = {
        {"20\nRequest timeout\n30\n", "20000 30000"},
        {"20\npacket lost\n30\n", "20000 30000"},
    };
    EXPECT_SAMPLES(saved, "ms", false);
}

Test(samples, a_comma_in_quotes_or_brackets_separates_no_columns)
{
    static const struct saved saved[] = {
        {"Latency (Berlin,Paris)\n1,5\n", "1500"},
        {"\"Latency,ms\"\n1,5\n", "1500"},
        {"\"seq\",\"ms\"\n1,20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, "ms", false);
}

Test(samples, both_formats_of_prometheus_have_the_same_rules)
{
    static const struct saved saved[] = {
        {"a_seconds{phase=\"rtt\"} 0.02\n", "10000"},
        {ANSWER(SERIES("a_seconds", ",\"phase\":\"rtt\"", "[1,\"0.02\"]")), "10000"},
        {ANSWER(SERIES("a_seconds", "", "[1,\"0.02\"]") "," SERIES("up", "", "[1,\"1\"]")),
         "f, line 1: `up` is a different metric from that in the lines above (keep only the lines "
         "of one metric)"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, numbers_of_a_heading_or_of_another_column_are_no_times)
{
    static const struct saved saved[] = {
        {"Latency 2024 (ms)\n20\n", "20000"},
        {"seq,ms\n1,20\n", "20000"},
        {"Latency, ms\n1,20\n", "1200"},
    };
    EXPECT_SAMPLES(saved, "ms", false);
}

Test(samples, a_summary_with_outliers_keeps_its_average_and_deviation)
{
    char said[REPORT_MAX];
    read_text("200 packets transmitted, 200 received, 0% packet loss\n"
              "rtt min/avg/max/mdev = 0.2/1.0/30/3.0 ms\n",
              &(struct sample_words){0}, said);
    double sum = 0, squares = 0;
    for (char *at = said; *at != '\0';) {
        const double round_trip = 2 * strtod(at, &at) / 1000;
        sum += round_trip;
        squares += round_trip * round_trip;
    }
    const double average = sum / 200;
    cr_expect_float_eq(average, 1.0, 0.01);
    cr_expect_float_eq(sqrt(squares / 200 - average * average), 3.0, 0.03);
}

Test(samples, a_histogram_gives_times_inside_its_buckets)
{
    static const struct saved saved[] = {
        {"a_seconds_bucket{le=\"0.004\"} 2\na_seconds_bucket{le=\"8e-3\"} 3\n"
         "a_seconds_bucket{le=\"+Inf\"} 4\na_seconds_count 4\n",
         "1000 3000 6000 8000"},
        {"a_rtt_ms_bucket{x=\"a,\\\"}\",le=\"4\"} 1\na_rtt_ms_bucket{x=\"a,\\\"}\",le=\"+Inf\"} "
         "1\n",
         "1000"},
        /* The server restarts before the third value, although its total has grown. */
        {ANSWER(BUCKET("+Inf", "[1,\"2\"],[2,\"2\"],[3,\"3\"]") "," BUCKET(
             "0.004", "[1,\"2\"],[2,\"2\"],[3,\"1\"]")),
         "2000 4000 4000"},
        {ANSWER(SERIES("a_seconds_count", "", "[1,\"7\"]")),
         "f, line 1: `a_seconds_count` is a counter or a quantile, and has no individual "
         "samples" QUERY},
        {"a_seconds{quantile=\"0.99\"} 0.2\n",
         "f, line 1: `a_seconds` is a counter or a quantile, and has no individual samples" QUERY},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

/* Kubernetes mounts the file `latencies` of a ConfigMap as a link to `..data/latencies`, and
 * `..data` is a link to a folder. */
Test(samples, a_link_to_a_file_in_the_folder_can_be_read)
{
    char folder[] = "/tmp/conclave-XXXXXX", name[64];
    cr_assert_not_null(mkdtemp(folder));
    cr_assert_eq(chdir(folder), 0);
    cr_assert_eq(system("mkdir ..2026 && echo 5ms > ..2026/latencies && ln -s ..2026 ..data && "
                        "ln -s ..data/latencies latencies && ln -s /etc/passwd users"),
                 0);
    (void) snprintf(name, sizeof name, "%s/test.yaml", folder);
    static const char text[]
        = "duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n"
          "network: {latency: empirical(latencies)}\n"
          "variants: [{name: out, set: {network.latency: empirical(users)}}]\n";
    const struct source source = {name, text, sizeof text - 1};
    struct diagnostics diagnostics = {0};
    struct document *document = document_open(&source, &diagnostics);
    struct scenario *scenario = document_scenario(document, NULL, NULL, 0, NULL, &diagnostics);
    cr_assert_not_null(scenario);
    cr_expect_eq(scenario->network.latency.table[0], 5 * MILLISECOND);
    cr_expect_null(document_scenario(document, "out", NULL, 0, NULL, &diagnostics));
    cr_expect_str_eq(diagnostics.items[0].message,
                     "cannot read `users`: the link leads out of the scenario's folder");
    scenario_free(scenario);
    document_free(document);
    diagnostics_clear(&diagnostics);
    (void) chdir("/");
    (void) snprintf(name, sizeof name, "rm -r %s", folder);
    cr_expect_eq(system(name), 0);
}

static struct measured_times times_of(const char *text, struct arena *arena)
{
    struct reader r = {.arena = arena};
    struct measured_times times;
    cr_assert(read_samples(&r, NULL, "f", (struct slice){text, strlen(text)},
                           &(struct sample_words){0}, &times));
    return times;
}

#define ANSWER_TO(number) "64 bytes from b: icmp_seq=" #number " ttl=64 time=12 ms\n"

Test(samples, the_loss_of_round_trips_is_shared_by_both_directions)
{
    static const struct {
        const char *text;
        double loss; /* negative: the text does not tell */
    } cases[] = {
        {ANSWER_TO(1) ANSWER_TO(11) ANSWER_TO(21), -1},
        {ANSWER_TO(1) ANSWER_TO(2) "Request timeout for icmp_seq 3\n" ANSWER_TO(4), 0.134},
        {ANSWER_TO(1) "no answer yet for icmp_seq=2\n" ANSWER_TO(3) ANSWER_TO(2), 0},
        {ANSWER_TO(1) "no answer yet for icmp_seq=2\n" ANSWER_TO(3)
             ANSWER_TO(4) "From a icmp_seq=2 Destination Host Unreachable\n",
         0.134},
        {"Request timed out.\nReply from b: bytes=32 time=10ms TTL=64\nRequest timed out.\n"
         "Request timed out.\n",
         0.5},
        {"PING a\n" ANSWER_TO(1) "PING b\n3 packets transmitted, 0 received, 100% packet loss\n",
         0},
        {"PING b\n" ANSWER_TO(1) "PING b\n3 packets transmitted, 0 received, 100% packet loss\n",
         0.5},
        {"a : - - - -\nb : 12 - - -\n", 0.5},
        {"a : [0], timed out\nb : [0], 64 bytes, 2.0 ms (2.0 avg, 0% loss)\n", 0},
        {ANSWER_TO(1) "4 packets transmitted, 1 received, 75% packet loss\n", 0.5},
        {ANSWER_TO(1) ANSWER_TO(2), 0},
        {"b : 12 - - -\n", 0.5},
        {"ms\n12\ntimeout\n", -1},
        {"rtt_ms,loss\n12,70%\n12,80%\n", 0.5},
        {"rtt_ms,lost,Loss %\n12,3,75\n", 0.5},
        {"latency_ms,loss\n12,10%\n", 0.1},
        {"rtt_ms,jitter\n12,3\n", -1},
    };
    struct arena arena = {0};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct measured_times times = times_of(cases[i].text, &arena);
        const double loss = times.has_loss ? ldexp((double) times.loss, -32) : -1;
        cr_expect_float_eq(loss, cases[i].loss, 0.001, "%s", cases[i].text);
    }
    arena_free(&arena);
}

Test(samples, one_value_per_line_has_decimal_commas_below_a_heading_or_in_quotes)
{
    static const struct saved saved[] = {
        {"ms\n1,2\n2,5\n3,1\n", "1200 2500 3100"},
        {"\"1,2\"\n\"2,5\"\n", "1200 2500"},
        {"Latency (ms),\n1,\n2,\n", "1000 2000"},
        {"Measured on Monday, in rack 4\n20\n", "20000"},
        {"```csv\nLatency\nms\n20\n```\n", "20000"},
        {"0ms\n20\n", "0 20000"},
        {"ms\n0\n20\n", "0 20000"},
        {"20\n0\n", "0 20000"},
    };
    EXPECT_SAMPLES(saved, "ms", false);
}

Test(samples, a_row_without_a_time_is_skipped)
{
    static const struct saved saved[] = {
        {",latency_ms\r\n0,20.5\r\n1,\r\n2,21\r\n", "20500 21000"},
        {"Nr;RTT (ms)\n1;timeout\n2;20,5\n", "10250"},
        {"time_s\tlatency_ms\n0.0\t20\n0.5\t\n1.0\t21\n", "20000 21000"},
        {"#N/A\n20ms\n", "20000"},
        {"NaN\n20ms\n", "20000"},
        {"host,rtt_ms,ttl\ndb1,NaN,\ndb2,20,64\n", "10000"},
        {"seq,latency_ms\n1,\n2,\n3,\n", "f has no samples; write one duration per line"},
        {"seq\tlatency_ms\n1\t\n2\t\n", "f has no samples; write one duration per line"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, the_unit_of_the_times_is_not_that_of_an_interval_or_a_place)
{
    static const struct saved saved[] = {
        {"Probe every 100 ms: latency in us\n20\n", "20"},
        {"probe_500ms_interval_latency_us\n20\n", "20"},
        {"latency in ms, probed every 1 s\n20\n", "20000"},
        {"Latency in US, ms\n20\n", "20000"},
        {"latency_ms_us_east\n20\n", "20000"},
        {"Antwortzeit [µs]\n20\n", "20"},
        {"p99 ms\n20\n", "20000"},
        {"ping{field=\"average_response_ms\"} 20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_column_of_pings_has_round_trips)
{
    static const struct saved saved[] = {
        {"ping_ms\n40\n", "20000"},
        {"ping_id,latency_ms\n1,40\n", "40000"},
        {"one-way ping (ms)\n40\n", "40000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(samples, a_table_that_can_be_misread_is_refused_with_its_line_and_cause)
{
    static const char *const cases[][2] = {
        {"1,25\n2,10\n3,40\n", "line 1: `1,25` can be one number"},
        {"200,11\n200,12\n", "line 1: `200,11` can be one number"},
        {"1,20ms\n2,22ms\n", "decimal comma, or two columns"},
        {"20\n1,5\n", "line 2: `1,5` can be one number"},
        {"Latenz,ms\n20,5\n", "line 2: `20,5` can be one number"},
        {"0\n20.1\n22.3\n", "line 1: `0` can be a sample, or the heading"},
        {"1;20\n2;21\n3;20\n", "line 1: this line has several columns"},
        {"10:00:00 20 ms\n", "line 1: this line has several columns"},
        {"web,20\ndb,21\n", "line 2: this line has several columns"},
        {"Ping results\n1 20\n", "line 2: `1 20` has a space"},
        {"Time (s),Throughput (req/s)\n1.5,20\n", "line 2: this line has several columns"},
        {"host,timestamp_ms,value\na,1767225600000,10\n", "several columns"},
        {"seq,avg,jitter_ms\n1,10,1\n", "several columns"},
        {"seq,value,timeout (ms)\n1,10,500\n", "several columns"},
        {"seq,min_ms,max_ms\n1,20,21\n", "`min_ms` and `max_ms`"},
        {"rtt_ms,latency_ms\n20,21\n", "`rtt_ms` and `latency_ms`"},
        {"ms,count\n1,92\n2,5\n", "line 1: this line has the column `count`"},
        {"latency_ms,requests\n1,50\n", "no single samples"},
        {"percentile,latency_ms\n50,20\n99,21\n", "no single samples"},
        {"seq host latency_ms ttl\n1 web 20 64\n2 21 64\n", "line 3: this line has 3 cells"},
        {"host,latency_ms,ttl\ndb,1,12.5,64\n", "line 2: this line has 4 cells"},
        {"seq,latency_ms\n1,20\n2,20,5\n", "line 3: this line has 3 cells"},
        {"host,latency_ms\nweb,slow\nweb,20\n", "line 2: this line is not a number"},
        {"host,latency_ms\nweb,20\n\"web,21\n", "line 3: this line has a quoted cell"},
        {"host,latency_ms\nweb,20\nTotal,1100\n", "line 3: this line is a total"},
        {"latency_ms;host\n20;web\n1100;Grand total\n", "line 3: this line is a total"},
        {"seq,latency_ms\n1,20\n,1100\n", "line 3: this line is a total"},
        {"host,latency_ms\nweb,20\nAverage:,20\n", "line 3: this line is a total"},
        {"host,latency_ms\na,12\nb,13\nAll,25\n", "line 4: this line is a total"},
        {"Host;Latenz (ms)\na;12\nGesamtergebnis;12\n", "line 3: this line is a total"},
        {"host,latency_ms\na,12\na Total,12\nb,13\n", "line 3: this line is a total"},
        {"seq;latency_ms\n1;12,5\n2;1.250\n", "line 3: `1.250` has a point that could group"},
        {"latency_ms\n1.250\n12,5\n", "line 2: `1.250` has a point that could group"},
        {"Time (s);latency_ms\n0,5;950\n1;1.250\n", "line 3: `1.250` has a point"},
        {",latency\n0,0 days 00:00:00.012000\n", "line 2: this line has a time in the format"},
        {"seq,latency\n1,00:00:00.012\n", "line 2: this line has a time in the format"},
        {"latency_ms\nabout 5\n20\n", "line 2: this line is not a number"},
        {"-5\n20\n", "line 1: `-5` must not be negative"},
        {"RTT/2 (ms)\n20\n", "line 1: this line can mean round trips or one-way times"},
    };
    char said[REPORT_MAX];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        read_text(cases[i][0], &(struct sample_words){.unit = "ms"}, said);
        cr_expect_not_null(strstr(said, cases[i][1]), "%s--- said: %s", cases[i][0], said);
    }
    read_text("latency_ms_us\n20\n", &(struct sample_words){0}, said);
    cr_expect_not_null(strstr(said, "names two units"), "%s", said);
}

Test(samples, a_label_gives_no_unit_to_another_series_and_none_that_can_be_a_place)
{
    static const char *const texts[]
        = {"a{region=\"east_us\"} 20\n", "a{field=\"time_ms\"} 20\na{field=\"packets\"} 5\n"};
    char said[REPORT_MAX];
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        read_text(texts[i], &(struct sample_words){0}, said);
        cr_expect_not_null(strstr(said, "has no unit"), "%s: %s", texts[i], said);
    }
}
