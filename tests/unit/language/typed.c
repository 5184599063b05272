/* What people type: each spelling with the value that a scenario gets from it. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/language/reading.h"

#define RAFT                                                                                       \
    "duration: 30s\n"                                                                              \
    "cluster: {nodes: 5}\n"                                                                        \
    "algorithm: raft\n"

Test(typed, a_blank_may_stand_before_the_unit_of_the_duration)
{
    struct reading r
        = read_right("duration: 1m 30 s\ncluster: {nodes: 5}\nalgorithm: raft\n", NULL, NULL, 0);
    cr_expect_eq(r.scenario->duration, 90 * SECOND);
    reading_close(&r);
}

Test(typed, a_section_whose_entries_are_commented_out_is_empty)
{
    struct reading r = read_right(RAFT "faults:\n#  - {at: 5s, crash: leader}\nexpect:\nraft:\n"
                                       "network:\n#  loss: 1%\nvariants:\n",
                                  NULL, NULL, 0);
    cr_expect_eq(r.scenario->fault_count, 0);
    cr_expect_eq(r.scenario->expectation_count, 0);
    cr_expect_eq(r.scenario->network.loss, 0);
    cr_expect_eq(document_variant_count(r.document), 0);
    reading_close(&r);
}

static void expect_same_parameters(const char *text, const char *canonical)
{
    struct reading a = read_right(text, NULL, NULL, 0), b = read_right(canonical, NULL, NULL, 0);
    const struct algorithm *algorithm = a.scenario->algorithm;
    cr_expect_eq(memcmp(a.scenario->config, b.scenario->config, algorithm->config_size), 0, "%s",
                 text);
    reading_close(&a);
    reading_close(&b);
}

Test(typed, true_and_false_may_have_capitals)
{
    expect_same_parameters(RAFT "raft: {check_quorum: True}\n",
                           RAFT "raft: {check_quorum: true}\n");
    expect_same_parameters(RAFT "raft: {check_quorum: TRUE, pre_vote: True}\n",
                           RAFT "raft: {check_quorum: true, pre_vote: true}\n");
}

Test(typed, a_word_that_not_all_yaml_readers_take_as_true_is_refused)
{
    static const char text[] = RAFT "raft: {check_quorum: yes}\n";
    char report[REPORT_MAX];
    report_errors(text, strlen(text), NULL, NULL, 0, report);
    cr_expect_str_eq(report, "4:22: `yes` must be true or false (only some YAML readers take this "
                             "word as true; write `true`)\n");
}

Test(typed, a_range_of_the_raft_paper_can_be_set_on_the_command_line)
{
    const struct override override = {"raft.election_timeout", "150-300ms"};
    struct reading r = read_right(RAFT, NULL, &override, 1);
    struct reading same
        = read_right(RAFT "raft: {election_timeout: 150ms..300ms}\n", NULL, NULL, 0);
    cr_expect_eq(
        memcmp(r.scenario->config, same.scenario->config, r.scenario->algorithm->config_size), 0);
    reading_close(&r);
    reading_close(&same);
}

/* The options of a scenario must be those of another text. */
static void expect_same_options(const struct scenario *s, const char *text)
{
    struct reading same = read_right(text, NULL, NULL, 0);
    cr_expect_eq(memcmp(s->config, same.scenario->config, s->algorithm->config_size), 0, "%s",
                 text);
    reading_close(&same);
}

Test(typed, a_section_inside_of_set_keeps_the_other_options)
{
    static const char text[] = RAFT
        "raft: {election_timeout: 1s..2s}\nnetwork: {loss: 1%}\n"
        "variants: [{name: nested, set: {raft: {pre_vote: true}, network: {latency: 5ms}}}]\n";
    struct reading r = read_right(text, "nested", NULL, 0);
    expect_same_options(r.scenario, RAFT "raft: {election_timeout: 1s..2s, pre_vote: true}\n");
    cr_expect_eq(r.scenario->network.loss, 42949673);
    cr_expect_eq(r.scenario->network.latency.a, 5 * MILLISECOND);
    cr_expect_str_eq(r.scenario->parameters,
                     "{\"raft.pre_vote\":\"true\",\"network.latency\":\"5ms\"}");
    reading_close(&r);
}

Test(typed, a_section_given_to_set_keeps_the_other_options)
{
    const struct override overrides[] = {{"raft", "{pre_vote: true}"}, {"raft", "{quorum: 4}"}};
    struct reading r = read_right(RAFT "raft: {election_timeout: 1s..2s}\n", NULL, overrides, 2);
    expect_same_options(r.scenario,
                        RAFT "raft: {election_timeout: 1s..2s, pre_vote: true, quorum: 4}\n");
    reading_close(&r);
}

Test(typed, priorities_inside_of_set_replace_all_priorities)
{
    static const char text[]
        = "duration: 30s\ncluster: {nodes: 5, priorities: {n1: 2}}\nalgorithm: raft\n"
          "variants: [{name: other, set: {cluster: {priorities: {n2: 3}}}}]\n";
    struct reading r = read_right(text, "other", NULL, 0);
    cr_expect_eq(r.scenario->nodes, 5);
    cr_expect_neq(r.scenario->priorities[0], 2);
    cr_expect_eq(r.scenario->priorities[1], 3);
    reading_close(&r);
}

/* A dotted key names one setting, so its new value replaces the old one. */
Test(typed, a_mapping_for_a_dotted_key_inside_of_set_replaces_the_old_mapping)
{
    static const char text[]
        = "duration: 60s\ncluster: {nodes: 5, priorities: {n1: 2}, regions: {eu: [n1, n2]}}\n"
          "algorithm: raft\nfaults: [{at: 20s, for: 5s, crash: n1}]\n"
          "variants: [{name: other, set: {cluster.priorities: {n2: 3}, cluster.regions: {us: [n2]},"
          " faults.0: {at: 30s, stop: n3}}}]\n";
    struct reading r = read_right(text, "other", NULL, 0);
    cr_expect_neq(r.scenario->priorities[0], 2);
    cr_expect_eq(r.scenario->priorities[1], 3);
    cr_expect_eq(r.scenario->region_count, 1);
    cr_assert_eq(r.scenario->fault_count, 1);
    cr_expect_eq(r.scenario->faults[0].at.max, 30 * SECOND);
    reading_close(&r);
}

Test(typed, an_empty_section_inside_of_set_resets_the_section)
{
    static const char text[] = RAFT "raft: {election_timeout: 1s..2s}\n"
                                    "variants: [{name: plain, set: {raft: {}}}]\n";
    struct reading r = read_right(text, "plain", NULL, 0);
    expect_same_options(r.scenario, RAFT);
    reading_close(&r);
}

Test(typed, an_error_in_a_section_inside_of_set_is_shown_where_it_stands)
{
    static const char text[]
        = RAFT "variants: [{name: a, set: {raft: {prevote: true}, lease: {x: 1}}}]\n";
    char report[REPORT_MAX];
    report_errors(text, strlen(text), "a", NULL, 0, report);
    cr_expect_str_eq(report, "4:35: `raft` has no option `prevote` (the name in Conclave is "
                             "`pre_vote`)\n4:51: these are options of `lease`, but this scenario "
                             "runs `raft`\n");
}

Test(typed, a_value_may_stand_on_the_line_after_its_key)
{
    struct reading r
        = read_right(RAFT "network:\n  latency: >\n    uniform(5ms, 10ms)\n", NULL, NULL, 0);
    cr_expect_eq(r.scenario->network.latency.a, 5 * MILLISECOND);
    cr_expect_eq(r.scenario->network.latency.b, 10 * MILLISECOND);
    reading_close(&r);
}

Test(typed, a_decimal_comma_inside_of_brackets_is_no_end_of_a_value)
{
    struct reading r = read_right(
        RAFT "network: {loss: 12,5%, order: fifo}\n"
             "expect: [availability > 99,9%, elections < 5,3 < elections, 1 < 2,5 and 1 < 2]\n",
        NULL, NULL, 0);
    cr_expect_eq(r.scenario->network.loss, UINT64_C(1) << 29);
    cr_assert_eq(r.scenario->expectation_count, 4);
    cr_expect_str_eq(r.scenario->expectations[0].text, "availability > 99,9%");
    cr_expect_str_eq(r.scenario->expectations[2].text, "3 < elections");
    cr_expect_str_eq(r.scenario->expectations[3].text, "1 < 2,5 and 1 < 2");
    reading_close(&r);
}

static struct reading read_bytes(const char *text, size_t length)
{
    struct diagnostics diagnostics = {0};
    struct source source = {"test.yaml", text, length};
    struct reading r = {.document = document_open(&source, &diagnostics)};
    if (r.document != NULL)
        r.scenario = document_scenario(r.document, NULL, NULL, 0, NULL, &diagnostics);
    diagnostics_print(&diagnostics, stderr);
    cr_assert_not_null(r.scenario);
    return r;
}

Test(typed, a_file_may_begin_with_a_byte_order_mark)
{
    static const char text[] = "\xEF\xBB\xBF" RAFT;
    struct reading r = read_bytes(text, sizeof text - 1);
    cr_expect_eq(r.scenario->duration, 30 * SECOND);
    cr_expect_str_eq(r.scenario->text, RAFT);
    reading_close(&r);
}

Test(typed, a_file_in_utf_16_is_refused_with_the_cause)
{
    static const char text[] = "scenario: '\xFF'\n" RAFT; /* the byte becomes U+20AC */
    for (int big = 0; big < 2; big++)
        for (int mark = 0; mark < 2; mark++) {
            char wide[2 * sizeof text + 2] = {};
            size_t length = 0;
            for (size_t i = mark ? 0 : 1; i < sizeof text; i++) {
                int c = i == 0 ? 0xFEFF : text[i - 1] == '\xFF' ? 0x20AC : text[i - 1];
                wide[length++] = (char) (big ? c >> 8 : c);
                wide[length++] = (char) (big ? c : c >> 8);
            }
            char report[REPORT_MAX];
            report_errors(wide, length, NULL, NULL, 0, report);
            cr_expect_str_eq(report + strlen("1:1"),
                             ": this is not UTF-8 text; save the file as UTF-8\n");
        }
}

Test(typed, the_text_keeps_its_line_ends_and_joiners)
{
    static const char text[] = "scenario: \U0001F469\u200d\U0001F4BB\r\n" RAFT;
    struct reading r = read_bytes(text, sizeof text - 1);
    cr_expect_str_eq(r.scenario->title, "\U0001F469\u200d\U0001F4BB");
    cr_expect_str_eq(r.scenario->text, text);
    reading_close(&r);
}

Test(typed, an_invisible_character_is_named)
{
    static const struct {
        const char *text, *report;
    } table[] = {
        {RAFT "settle: 5\u00a0s\n",
         "4:9: `5\u00a0s` has the wrong unit; write one of ns us ms s m h d (the text contains a "
         "no-break space (U+00A0); type an ordinary space instead)\n"},
        {RAFT "network:\n\u00a0 loss: 5%\n",
         "5:1: unknown key `\u00a0 loss` (the text contains a no-break space "
         "(U+00A0); type an ordinary space instead)\n"},
        {RAFT "expect: [\"elections <\u200b 5\"]\n",
         "4:22: expected a number or a metric (the text contains a zero-width space (U+200B); "
         "delete this character)\n"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char report[REPORT_MAX];
        report_errors(table[i].text, strlen(table[i].text), NULL, NULL, 0, report);
        cr_expect_str_eq(report, table[i].report, "%s", report);
    }
}
