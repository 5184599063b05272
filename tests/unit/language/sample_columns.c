/* Which column of a table has the measured times. */
#include <criterion/criterion.h>

#include "scenarios/language/samples/samples.h"
#include "tests/unit/language/saved.h"

Test(sample_columns, the_heading_names_the_column_with_the_times)
{
    static const struct saved saved[] = {
        {"seq,ms\n1,20\n3,21\n", "20000 21000"},
        {"seq, ms\n1,20\n", "20000"},
        {"#,ms\n1,20ms\n3,21ms\n", "20000 21000"},
        {"# seq,ms\n1,20ms\n3,21ms\n", "20000 21000"},
        {",latency_ms\r\n0,20.5\r\n2,21\r\n", "20500 21000"},
        {",0\n0,20ms\n1,21ms\n", "20000 21000"},
        {"\tlatency_ms\n7\t20\n2\t21\n", "20000 21000"},
        {"Nr;RTT (ms)\n2;20,5\n", "10250"},
        {"Time (s),Latency (ms)\n0.5,20\n1.0,21\n", "20000 21000"},
        {"elapsed_s,latency_ms\n7,20\n", "20000"},
        {"t_s,rtt_ms\n7,20\n", "10000"},
        {"seq,latency_ms,jitter_ms,timeout_ms\n1,20,3,500\n", "20000"},
        {"start_time_s,responseTimeMs\n7,20\n", "20000"},
        {"\"Time\",\"ms\"\n\"2026-01-31 10:00:00\",\"20,5\"\n", "20500"},
        {"timestamp,value\n1767225600,20ms\n", "20000"},
        {"node,latency_ms\n2,20\n1,21\n", "20000 21000"},
        {"host,latency_ms\nrack 4,20\nrack 4,21\n", "20000 21000"},
        {"host\tlatency_ms\nrack 4\t20\nrack 4\t21\n", "20000 21000"},
        {"host latency_ms\nweb 20\nweb 21\n", "20000 21000"},
        {"url,latency_ms\n/?wait=5s,20\n", "20000"},
        {"time_s;host;Latency (us)\n0;a;20,5\n1;b;21\n", "20.5 21"},
        {"seq Latency (ms) ttl\n1 20 64\n", "20000"},
        {"latency_ms,host\n21,a\n20,\"b, c\",,\n,\n", "20000 21000"},
        {"| host | latency_ms |\n|---|---|\n| a | 20 |\n", "20000"},
        {"Latency report, 2026\nRun 2\nhost,latency_ms\nweb,20\n", "20000"},
        {"host,latency_ms\nmax-1,20\ntotal.example,21\n,22\n", "20000 21000 22000"},
        {"op,latency_ms\nget,12\ncount,13\nput,14\n", "12000 13000 14000"},
        {"user,latency_ms\nmax,12\nall,13\nallan,14\n", "12000 13000 14000"},
        {"seq;latency_ms\n1;1.250\n2;12.5\n", "1250 12500"},
        {"seq;latency_ms\n1;0.250\n2;1.25\n3;12,5\n", "250 1250 12500"},
        {"nodes,latency_ms\n\"1,2\",1.250\n", "1250"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(sample_columns, timestamps_are_no_candidates_and_a_single_candidate_is_read_in_any_place)
{
    static const struct saved saved[] = {
        {"pause_ms,collector\n20,G1\n", "20000"},
        {"collector,pause_ms\nG1,20\n", "20000"},
        {"seq,time_ms\n1,1\n2,2\n3,3\n", "1000 2000 3000"},
        {",Time (s),Latency (ms)\n0,0.1,22\n1,0.2,20\n2,0.25,21\n", "20000 21000 22000"},
        {"pause_ms,elapsed_s\n22,1\n20,2\n21,3\n", "20000 21000 22000"},
        {"pause_type,pause_start,pause_ms\nyoung,7,20\n", "20000"},
        {"Time (s),Latency (ms)\n1,22\n3,20\n2,21\n4,23\n", "20000 21000 22000 23000"},
        {"pause_ms,timestamp_ms,start_s,created_at_ms\n20,7,7,7\n", "20000"},
        {"seq,time_ms,fsync_ms\n1,1767225600000,3\n2,1767225600007,1\n3,1767225609000,2\n",
         "1000 2000 3000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(sample_columns, a_column_of_words_or_counts_is_no_candidate)
{
    static const struct saved saved[] = {
        {"pause_name,duration_ms\nG1 Young,20\n,21\n", "20000 21000"},
        {"Duration (ms);Pause Phase\n20;Remark\n", "20000"},
        {"num_pauses,duration_ms\n2,20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

#define SEVERAL "f, line 1: this line names several columns that can have the times: "
#define CHOOSE " (choose one with `empirical(FILE, column=NAME)`)"

Test(sample_columns, several_columns_that_can_have_the_times_are_named)
{
    static const struct saved saved[] = {
        {"gc,duration_ms,pause_ms\n1,900,100\n", SEVERAL "`duration_ms` and `pause_ms`" CHOOSE},
        {"pause_ms,safepoint_delay_ms\n100,1\n",
         SEVERAL "`pause_ms` and `safepoint_delay_ms`" CHOOSE},
        {"gc,duration,pause\n1,900ms,100ms\n", SEVERAL "`duration` and `pause`" CHOOSE},
        {"a_ms,b_ms,rtt_ms\n1,2,3\n", SEVERAL "`a_ms`, `b_ms` and `rtt_ms`" CHOOSE},
        {"op,time_s,delay_ms\na,0.1,1\nb,0.3,2\nc,0.25,3\nd,0.4,4\n",
         SEVERAL "`time_s` and `delay_ms`" CHOOSE},
        {"gc_id,pause_time,total_duration_ms\n1,90,900\n",
         SEVERAL "`pause_time` and `total_duration_ms`" CHOOSE},
        {"gcId,sumOfPauses,duration\n1,90 ms,900 ms\n",
         SEVERAL "`sumOfPauses` and `duration`" CHOOSE},
        {"gc,stw,duration_ms\n1,90,900\n", SEVERAL "`stw` and `duration_ms`" CHOOSE},
        {"elapsed_ms,cpu_ms\n50,1\n7,2\n900,1\n4,1\n", SEVERAL "`elapsed_ms` and `cpu_ms`" CHOOSE},
        {"gc,time_ms,cpu_ms\n1,5,1\n2,7,2\n3,9,1\n4,900,1\n",
         SEVERAL "`time_ms` and `cpu_ms`" CHOOSE},
        {"gc,time_ms,cpu_ms\n1,20,1\n2,21,2\n3,24,1\n4,25,1\n5,31,1\n6,33,2\n",
         SEVERAL "`time_ms` and `cpu_ms`" CHOOSE},
        {"pause,duration_ms\nPT0.1S,900\n", SEVERAL "`pause` and `duration_ms`" CHOOSE},
        {"pause,duration_ms\nnone,900\n5ms,800\n", SEVERAL "`pause` and `duration_ms`" CHOOSE},
        {"op,time_ms,cpu_ms\na,12,1\nb,14,3\nc,17,2\nd,19,1\ne,22,2\n",
         SEVERAL "`time_ms` and `cpu_ms`" CHOOSE},
        {"op,time_ms,cpu_ms\na,5001,1\nb,5003,3\nc,5008,2\n",
         SEVERAL "`time_ms` and `cpu_ms`" CHOOSE},
        {"latency,dns_ms\ntimeout,1\ntimeout,2\n", SEVERAL "`latency` and `dns_ms`" CHOOSE},
        {"pause_ms,duration_ms\nNaN,900\n", SEVERAL "`pause_ms` and `duration_ms`" CHOOSE},
    };
    EXPECT_SAMPLES(saved, NULL, false);
    static const struct saved trips[] = {{"a_ms,b_ms,rtt_ms\n1,2,4\n", "2000"}};
    EXPECT_SAMPLES(trips, NULL, true);
}

Test(sample_columns, the_scenario_can_choose_any_column)
{
    static const struct saved saved[] = {
        {"gc,duration_ms,stw\n1,900,100\n", "100000"},
        {"GC log\n\nSTW;gc\n1,5;young\n", "1500"},
        {"GC log\nkind,stw\nyoung,100\nkind,stw\nold,200\n", "100000 200000"},
        {"# gc,duration_ms,stw\n1,900,100\n", "100000"},
        {"stw\n100\n", "100000"},
        {"stw,stw\n1,2\n", SEVERAL "`stw` and `stw` (give each column its own name)"},
        {"gc,duration_ms,pause_ms\n1,900,100\n", "f, line 1: this line has no column `stw` (its "
                                                 "times are in `duration_ms` and `pause_ms`)"},
        {"100\n", "f, line 1: this line has no column `stw` (write a name from the file's heading, "
                  "or remove `column`)"},
    };
    EXPECT_SAMPLES(saved, "ms", .column = "stw");
}
