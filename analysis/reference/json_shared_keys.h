/* Rows of json_keys.c that several commands have. */
#ifndef CONCLAVE_REFERENCE_JSON_SHARED_KEYS_H
#define CONCLAVE_REFERENCE_JSON_SHARED_KEYS_H

/* The same in all commands. "harms[].variant" stands where a command has variants. */
// clang-format off
#define EXCUSED_KEYS(at) \
    {NULL, at "excused.runs", "number of runs that excused a safety invariant"}, \
    {NULL, at "excused.invariants[]", "an invariant that they excused"}, \
    {NULL, at "excused.assumptions[]", "an assumption that they broke"}, \
    {NULL, at "excused.violated_runs", "those of them with an excused violation"}, \
    {NULL, at "excused.violated[]", "an invariant with such a violation"}, \
    {NULL, at "excused.first_seed", "lowest seed with such a violation, or null"}
#define SUMMARY_KEYS(at) \
    {NULL, at "summary[].topic", "see `conclave describe summary`; problems come first"}, \
    {NULL, at "summary[].problem_runs", "number of runs in which this is a problem"}, \
    {NULL, at "summary[].worst_seed", "seed of the worst of these runs, or null"}, \
    {NULL, at "summary[].text", "the row in words"}, \
    EXCUSED_KEYS(at "summary[]."), \
    {NULL, at "summary[].missing_expectation", "expectation that forbids it, or null"}

#define BUG_KEYS(at) \
    {NULL, at ".check", "the violated property, the failed expectation, `assertion`, " \
                        "`unexpected_exit`, `no_leader`, `no_agreement` or `stores_nothing`"}, \
    {NULL, at ".problem", "what happened, in one line"}, \
    {NULL, at ".run", "number of the run that failed, from 1; 0: before the search"}, \
    {NULL, at ".strategy", "the strategy of that run, `checkup` or `calibration`"}, \
    {NULL, at ".test", "the test of the check-up that failed, or null"}, \
    {NULL, at ".file", "the scenario that was written"}, \
    {NULL, at ".seed", "its seed"}, \
    {NULL, at ".nodes", "its number of nodes"}, \
    {NULL, at ".faults", "the number of faults in its run; 0 if that did not finish"}, \
    {NULL, at ".command", "command that runs it"}, \
    {NULL, at ".regression_command", "command that runs it with a range of seeds, or null"}, \
    {NULL, at ".seeds_tried", "number of other seeds with which that test was tried"}, \
    {NULL, at ".seeds_failed", "those with which it failed"}

#define STORM_KEYS \
    {NULL, "storms[].begin_ns", "start of the first round of an election storm"}, \
    {NULL, "storms[].end_ns", "start of its last round, or when that was won"}, \
    {NULL, "storms[].rounds", "number of its rounds"}, \
    {NULL, "storms[].won", "number of its rounds with a winner"}

#define PROBLEM_KEYS \
    {NULL, "harms[].harm", "what went wrong, the worst first: see `conclave describe harms`"}, \
    {NULL, "harms[].runs", "number of runs with this problem"}, \
    {NULL, "harms[].of_runs", "number of all runs"}, \
    {NULL, "harms[].count", "mean number of incidents in a run with this problem"}, \
    {NULL, "harms[].seconds", "time of all incidents of such a run, on average; or null"}, \
    {NULL, "harms[].longest", "seconds of the longest incident that ended, or null"}, \
    {NULL, "harms[].remaining", "seconds from an incident to the end, if it lasted; or null"}, \
    {NULL, "harms[].by_design", "whether the system accepts this problem by design"}, \
    {NULL, "harms[].restless_runs", "of stays_down: runs that serve between outages; else 0"}
/* `at` is "", or the path of the object that has the key "untested", with its dot. */
#define UNTESTED_KEYS(at) \
    {NULL, at "untested.runs", "runs with any gap below; of many runs, 0 if all are tolerated"}, \
    {NULL, at "untested.missed", "runs in which an entry of `faults` or `steps` had no effect"}, \
    {NULL, at "untested.open", "runs that ended during an outage or a write outage"}, \
    {NULL, at "untested.ended_early", "runs stopped by a limit or an illegal call"}, \
    {NULL, at "untested.never_led", "runs that never had a usable leader"}, \
    {NULL, at "untested.unwritten", "runs in which no write of a `client` was acknowledged"}, \
    {NULL, at "untested.unread", "runs in which a `client` did not read all its writes back"}, \
    {NULL, at "untested.recovered", "of `open`: the outage ends in the tail"}, \
    {NULL, at "untested.too_short", "runs that fail an expectation of safety in the tail"}, \
    {NULL, at "untested.needed_seconds", "a run of this length shows these failures; or null"}, \
    {NULL, at "untested.late_fault", "runs that may end before the effects of a fault"}, \
    {NULL, at "untested.ended_by_settle", "runs with a long outage that lasted until `settle`"}, \
    {NULL, at "untested.faults[].entry", "an entry without effect, such as faults.0 or chaos"}, \
    {NULL, at "untested.faults[].kind", "kind of its faults, or null"}, \
    {NULL, at "untested.faults[].reason", "as in the table conclave_miss of a database"}, \
    {NULL, at "untested.faults[].runs", "runs in which it had no effect for this reason"}, \
    {NULL, at "untested.servers[]", "errors of real servers: kind, runs, seed, text, last_line"}, \
    {NULL, at "untested.configuration", "why `extends` or the faults test too little; or null"}
#define FAILED_STEP_KEYS \
    {NULL, "failed_step.number", "the step that failed, from 1; only with `steps`"}, \
    {NULL, "failed_step.line", "its line in the scenario"}, \
    {NULL, "failed_step.text", "the step as written"}, \
    {NULL, "failed_step.at_ns", "when it failed"}, \
    {NULL, "failed_step.reason", "false, timed_out, nobody, missed, too_late or no_leader"}, \
    {NULL, "failed_step.setup", "whether the step only sets the test up"}, \
    {NULL, "failed_step.nodes[].node", "each node, with its state at that time"}, \
    {NULL, "failed_step.nodes[].role", "as in conditions; null: the node is down"}, \
    {NULL, "failed_step.nodes[].paused", "whether it is paused"}, \
    {NULL, "failed_step.nodes[].term", "its term, or null"}, \
    {NULL, "failed_step.nodes[].leader", "the leader that it follows, or null"}, \
    {NULL, "failed_step.nodes[].vote", "the node for which it has voted, or null"}, \
    {NULL, "failed_step.nodes[].last_index", "the last index of its log, or null"}
#define STORED_RUN_KEYS \
    {NULL, "stored_run.id", "only for DB N without changes: the run that was repeated"}, \
    {NULL, "stored_run.version", "version that stored it"}

#define DIAGNOSTIC_KEYS(parent) \
    {NULL, parent "diagnostics[].severity", "error, warning or note"}, \
    {NULL, parent "diagnostics[].file", "file that it is about"}, \
    {NULL, parent "diagnostics[].line", "line, from 1"}, \
    {NULL, parent "diagnostics[].column", "column, from 1"}, \
    {NULL, parent "diagnostics[].message", "what is wrong"}, \
    {NULL, parent "diagnostics[].suggestion", "nearest valid choice, or null"}, \
    {NULL, parent "diagnostics[].text", "text of the line"}, \
    {NULL, parent "omitted", "number of further diagnostics"}

#define SUITE_KEYS \
    {NULL, "scenarios[].file", "only of a suite, which has no other keys: path of each file"}, \
    {NULL, "scenarios[].title", "title of the scenario"}, \
    {NULL, "scenarios[].outcome", "passed, failed, skipped, or wrong if it is invalid"}, \
    {NULL, "scenarios[].detail", "why it did not pass, or what it left untested; or null"}, \
    {NULL, "scenarios[].command", "repeats its first failure; or null"}, \
    {NULL, "scenarios[].runs", "number of its runs"}, \
    {NULL, "scenarios[].failed_runs", "number of those that failed"}, \
    {NULL, "scenarios[].setup_failures", "number of failed runs that could not set up"}, \
    {NULL, "outcomes.passed", "number of scenarios that passed"}, \
    {NULL, "outcomes.failed", "number of those that failed"}, \
    {NULL, "outcomes.skipped", "number of those that the algorithm does not support"}, \
    {NULL, "outcomes.wrong", "number of invalid ones"}
#define RATE_KEYS(parent) \
    {NULL, parent "false_failovers_per_day", "null if no estimate was needed, or possible"}, \
    {NULL, parent "false_failovers_per_day.value", "the estimated rate"}, \
    {NULL, parent "false_failovers_per_day.low", "lower end of its 95 % interval"}, \
    {NULL, parent "false_failovers_per_day.high", "its upper end; null if none was found"}, \
    {NULL, parent "false_failovers_per_day.worst_leader", "whose rate it is, if leaders differ"}, \
    {NULL, parent "false_failovers_per_day.version", "of the program that made the estimate"}, \
    {NULL, parent "false_failovers_per_day.repeat", "command that shows one of them, or null"}
#define OBJECTIVE_KEYS(parent) \
    {NULL, parent "objectives[].text", "the objective, as written"}, \
    {NULL, parent "objectives[].verdict", "passed, failed, too_few_runs or not_tested"}, \
    {NULL, parent "objectives[].metric", "the metric that decides"}, \
    {NULL, parent "objectives[].limit", "its limit, in the unit of the estimate"}, \
    {NULL, parent "objectives[].per_seconds", "a rate counts per so many seconds; or null"}, \
    {NULL, parent "objectives[].estimate", "value over all runs, or null"}, \
    {NULL, parent "objectives[].low", "lower end of its 95 % interval, or null"}, \
    {NULL, parent "objectives[].high", "upper end of that interval, or null"}, \
    {NULL, parent "objectives[].at_least", "whether the estimate is only a lower bound"}, \
    {NULL, parent "objectives[].samples", "number of times for a percentile, and else of runs"}
#define FINDING_KEYS \
    {NULL, "findings[].finding", "what is wrong, in words; what is not normal comes first"}, \
    {NULL, "findings[].kind", "timeout, calm, scenario, failure, warning or checklist"}, \
    {NULL, "findings[].harm", "as in harms; or null"}, \
    {NULL, "findings[].normal", "whether a healthy cluster has it, too"}, \
    {NULL, "findings[].settings[]", "key of a setting that causes it, as for --set"}, \
    {NULL, "findings[].cured", "whether it has a fix; a trade-off fixes only a normal one"}, \
    {NULL, "findings[].trouble", "faults, links or disks that cause it, in words; or null"}, \
    {NULL, "findings[].needs_repair", "whether that is a lasting defect of some machines"}, \
    {NULL, "untried[].part", "what the budget has left out: calm, scenario, crash, failures, " \
     "hiccups, checklist, defaults, cures or timeouts"}
#define MISTAKE_KEYS \
    {NULL, "mistakes[].kind", "tls, auth, name, address, unreachable, disk, limits, identity or " \
     "membership; the likeliest misconfiguration comes first"}, \
    {NULL, "mistakes[].says", "the misconfiguration, as a clause"}, \
    {NULL, "mistakes[].check", "what to check, as a sentence"}, \
    {NULL, "mistakes[].members[]", "a member that it concerns"}, \
    {NULL, "mistakes[].evidence[]", "FILE:LINE of a line that shows it"}
// clang-format on

#endif
