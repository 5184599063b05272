/* Tables of times, with what scripts, databases and `cat` leave in them. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/language/saved.h"

Test(tables, a_heading_can_stand_behind_a_hash)
{
    static const struct saved saved[] = {
        {"# rtt_ms\n20\n40\n", "10000 20000"},
        {"# host a\n# RTT (us)\n2.000e+01\n", "10"},
        {"% Round-trip time in ms\n20\n", "10000"},
        {"# fsync_ms\n20\n# fsync_ms\n40\n", "20000 40000"},
        {"# host,rtt_ms\nweb,20\n", "10000"},
        {"# prod-us\n20ms\n", "20000"},
        {"# measured on Monday\n20ms\n", "20000"},
        {"# probes every 100 us\n20ms\n", "20000"},
        {"# one-way latency, half of the RTT\n20ms\n", "20000"},
        {"# fsync on host ping-01\n20ms\n", "20000"},
        {"# RTT/2 (ms)\n20ms\n", "20000"},
        {"# RTT to db1\none_way_ms\n20\n", "20000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
    static const struct saved stated[] = {{"# RTT from Berlin to Paris\n20\n", "10000"}};
    EXPECT_SAMPLES(stated, "ms", true);
    static const struct saved hosts[] = {{"# prod-us\n20\n", "20000"}, {"# db_ns\n20\n", "20000"}};
    EXPECT_SAMPLES(hosts, "ms", false);
}

Test(tables, a_probe_without_an_answer_is_no_sample)
{
    static const struct saved saved[] = {
        {"seq,latency_ms,status\n1,20,ok\n2,0,timeout\n3,1000,Timed out\n", "20000"},
        {"seq,latency_ms,timed_out\n1,20,0\n2,5000,1\n", "20000"},
        {"seq,latency_ms,is_timed_out\n1,20,0\n2,5000,1\n", "20000"},
        {"seq,latency_ms,sent,failed\n1,20,10,0\n2,40,10,1\n", "20000 40000"},
        {"Status,latency_ms\nSuccess,20\nTimedOut,0\nDestinationHostUnreachable,0\n", "20000"},
        {"seq,latency_ms,note\n1,20,\n2,-1,request timeout\n3,0,failed\n", "20000"},
        {"seq,latency_ms,success\n1,20,True\n2,0,False\n", "20000"},
        {"seq,latency_ms,timed_out\n1,20,0\n2,0,1\n", "20000"},
        {"seq,latency_ms,lost\n1,20,0\n2,0,1\n3,,1\n", "20000"},
        {"seq,latency_ms,status\n1,20,ok\n2,0,no reply\n", "20000"},
        {"seq,latency_ms,timed_out\n1,20,False\n2,1000,True\n", "20000"},
        {"seq,latency_ms,note\n1,20,\n2,1000,timeout\n3,1000,Time out\n", "20000"},
        {"seq,latency_ms,success\n1,20,True\n2,1000,False\n3,1000,0\n", "20000"},
        {"seq,latency_ms,failed\n1,20,False\n2,1000,True\n", "20000"},
        {"seq,latency_ms,status\n1,20,ok\n2,1000,FAILED\n", "20000"},
        {"seq,latency_ms,error\n1,20,\n2,1000,dial 10.0.0.2:80: i/o timeout\n", "20000"},
        {"seq,latency_ms,status\n1,0,ok (0 lost)\n2,20,OK after a timeout\n", "0 20000"},
        {"seq,latency_ms,bytes_received,cache_ok\n1,20,0,False\n", "20000"},
        {"seq,latency_ms,timeout\n1,20,1\n", "20000"},
        {"trigger,duration_ms\ntimeout,20\n", "20000"},
        {"seq,latency_ms,status\n1,0,ok\n2,20,error\n", "0 20000"},
        {"seq,latency_ms,error,timeout_ms\n1,0,none,1\n", "0"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(tables, repeated_headings_and_counts_of_rows_are_skipped)
{
    static const struct saved saved[] = {
        {"seq,latency_ms\n1,10\nseq,latency_ms\n1,30\n", "10000 30000"},
        {"seq;latency_ms\r\n1;10\r\n\uFEFFseq;latency_ms\r\n1;30\r\n", "10000 30000"},
        {"rtt_ms\n10\nrtt_ms\n30\n", "5000 15000"},
        {" seq | latency_ms \n-----+-----\n   1 |  10\n   2 |  30\n(2 rows)\n\n", "10000 30000"},
        {" latency_ms \n------------\n         10\n(1 row)\n", "10000"},
    };
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(tables, mtr_ends_a_time_above_one_second_with_a_point)
{
    static const struct saved saved[]
        = {{"  1.|-- a   0.0%     2  1204. 603.0   2.0 1204. 850.0\n", "1000 602000"}};
    EXPECT_SAMPLES(saved, NULL, false);
}

Test(tables, a_refusal_names_the_true_cause)
{
    static const char *const cases[][2] = {
        {"# RTT from Berlin to Paris\n20\n", "line 1: this line speaks of round trips"},
        {"# ping from Berlin to Paris\n20\n", "line 1: this line speaks of round trips"},
        {"# rtt_ms\n20\n# rtt_us\n20\n", "line 3: this line is a second heading"},
        {"rtt_ms\n20\nrtt_us\n20\n", "line 3: this line is a second heading"},
        {"seq,rtt_ms\n1,20\nseq,rtt_us\n1,20\n", "line 3: this line is a second heading"},
        {"op,rtt_ms\na,20\nmax,20\nop,rtt_ms\na,30\n", "line 3: this line is a total"},
        {"seq,rtt,host\n-,ms,\n1,20,a\n", "line 2: this line is a row of units"},
        {"seq,rtt_ms,loss\n1,20,0.15\n", "line 2: this line has a loss that is not clearly"},
        {"seq,rtt_ms,loss\n1,20,150%\n", "line 2: this line has a loss that is not clearly"},
        {"seq,rtt_ms,status\n1,20,no timeout\n", "line 2: this line has a status"},
        {"seq,rtt_ms,status\n1,20,1 of 5 lost\n", "line 2: this line has a status"},
        {"seq,rtt_ms,note\n1,20,timeout=5s\n", "line 2: this line has a status"},
        {"[1.5s][info][gc] GC(1) Pause Young 9M->3M(20M) 40.000ms\n", "GC log"},
        {"1.5: [GC (Allocation Failure) 9K->3K(20K), 0.04 secs] [Times: real=0.04 secs]\n",
         "GC log"},
        {"[10:00:00] 20\n[10:00:01] 21\n", "several columns"},
        {"[1, 2\n", "not valid JSON"},
        {"seq;Dauer [\uFFFDs];Wartezeit [ms]\n1;20;30\n", "line 1: this line has a byte"},
        {"20\n30 \uFFFDs\n", "line 2: this line has a byte"},
        {"seq=1 ttl=64 time=2 ms\nseq=2 ttl=64 time=900 \uFFFDs\n", "line 2: this line has a byte"},
    };
    char said[REPORT_MAX];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        read_text(cases[i][0], &(struct sample_words){.unit = "ms"}, said);
        cr_expect_not_null(strstr(said, cases[i][1]), "%s--- said: %s", cases[i][0], said);
    }
}
