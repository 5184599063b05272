/* Errors in `steps:`, with the place and the text of their messages. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/language/reading.h"

struct wrong_steps {
    const char *steps; /* they begin in column 9 of line 3 */
    const char *says;
};

static void expect_errors(const char *algorithm, const struct wrong_steps *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        char text[512], report[REPORT_MAX];
        snprintf(text, sizeof text, "cluster: {nodes: 3}\nalgorithm: %s\nsteps: [%s]\n", algorithm,
                 cases[i].steps);
        report_errors(text, strlen(text), NULL, NULL, 0, report);
        cr_expect(strstr(report, cases[i].says) != NULL, "%s--- said:\n%s", text, report);
        cr_expect(strchr(report, '\n') == strrchr(report, '\n'), "%s--- said:\n%s", text, report);
    }
}

#define EXPECT_ERRORS(algorithm, array)                                                            \
    expect_errors(algorithm, array, sizeof(array) / sizeof *(array))

Test(steps, a_wrong_step_is_reported_once_with_what_to_write)
{
    static const struct wrong_steps cases[] = {
        {"", "missing key `duration`"},
        {"heal: all", "3:9: unknown fault `heal` (write `end: NAME`"},
        {"wiat: 1s", "unknown step `wiat` (did you mean `wait`?)"},
        {"leaders == 1", "expected a step like"},
        {"{crash: n1, at: 1s}", "a step has no `at`"},
        {"{wait: leaders == 1, for: 1s}", "`wait` has no key `for` (`wait` takes `within`"},
        {"{wait: leaders == 1, crash: n1}", "each step is an entry of its own"},
        {"{wait: 1s, within: 2s}", "needs no `within`"},
        {"wait: 3", "expected a time like `2s` or `3 timeouts`"},
        {"pick: n1", "`pick` needs `as`"},
        {"{pick: n1, as: leader}", "`leader` has a meaning already"},
        {"{pick: n1, as: a}, {pick: n2, as: a}", "has the name `a` already"},
        {"{crash: n1, as: first}, end: frist", "(did you mean `first`?)"},
        {"{wipe: n1, as: a}, end: a", "happens in an instant"},
        {"{crash: n1, as: a}, end: a, end: a", "has ended `a` already"},
        {"end: all", "no fault of an earlier step is left to end"},
        {"{loss: 5%, as: a}, crash: a", "`a` means no nodes"},
        {"{crash: n9, as: a}, end: a, wait: a.term > 0", "unknown node n9"},
        {"{crash: a, as: a}", "unknown node, name or region `a`"},
    };
    EXPECT_ERRORS("raft", cases);
}

Test(steps, a_wrong_condition_is_reported_at_its_word)
{
    static const struct wrong_steps cases[] = {
        {"check: leaders = 1", "3:24: unknown operator `=` (did you mean `==`?)"},
        {"check: n1.trem == 1", "3:19: a node has no field `trem` (did you mean `term`?)"},
        {"check: n1.term == n4.term", "3:27: unknown node n4"},
        {"check: n1.role == folower", "(did you mean `follower`?)"},
        {"check: n1.role == down", "write `n1.role == none`"},
        {"check: n1.role == 1", "a role and a number cannot be compared"},
        {"check: n1.vote < n2", "a node has no ordering"},
        {"check: n1.term > 1s", "only whole numbers"},
        {"check: elections == 1", "metrics belong under `expect`"},
        {"check: leader", "this condition has no comparison"},
        {"check: leaders == 1 and", "but the condition ends here"},
        {"check: (leaders == 1", "expected `)`"},
        {"check: leaders == 1 for 1s", "`for` is a key of the step"},
        {"check: n1.term_before == 1", "only a name has a `term_before`"},
        {"check: n1 votes", "which a check would miss"},
        {"wait: not n1 votes", "would be over at once"},
        {"wait: all syncs", "one node at a time"},
        {"wait: n1 sends Vote", "`raft` has no message `Vote` (it has RequestVote"},
    };
    EXPECT_ERRORS("raft", cases);
}

Test(steps, what_the_algorithm_cannot_show_or_obey_is_refused)
{
    static const struct wrong_steps cases[] = {
        {"check: n1.last_index == 0", "`vrrp` reports no log"},
        {"wait: n1 votes", "`vrrp` reports no votes"},
        {"wait: n1 syncs", "`vrrp` stores nothing"},
        {"forget_leader: n1", "`forget_leader`"},
    };
    EXPECT_ERRORS("vrrp", cases);
}

Test(steps, without_duration_the_limit_of_repetitions_heeds_until)
{
    struct reading r = read_right("cluster: {nodes: 3}\nalgorithm: raft\nsteps: [wait: 1h]\n"
                                  "faults: [{every: 1us, until: 1ms, for: 1ns, pause: n1}]\n",
                                  NULL, NULL, 0);
    cr_expect_eq(r.scenario->fault_count, 1);
    reading_close(&r);
}
