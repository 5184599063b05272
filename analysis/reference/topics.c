#include "analysis/reference/topics.h"

#include <stdio.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/explain/election/cause.h"
#include "analysis/problems/problems.h"
#include "analysis/reference/database_tables.h"
#include "analysis/reference/json_keys.h"
#include "analysis/reference/topics_files.h"
#include "scenarios/language/text/limits.h"
#include "sim/metrics.h"
#include "sim/result.h"

static void print_causes(void)
{
    text_line("");
    for (unsigned i = 0; i < ROOT_CAUSE_COUNT; i++)
        text_printf("  %-10s  %s\n", root_cause_names[i], root_cause_abouts[i]);
}

static void print_storm(void)
{
    text_print(metric_infos[metric_find("storms", strlen("storms"))].definition, 0, 92);
    text_line("\nThe metric `storms` counts them, and the table `conclave_storm` lists them.\n\n"
              "  conclave hunt SCENARIO --for 'storms > 0'    find seeds with a storm\n"
              "  conclave why SCENARIO --seed N               find its root cause\n"
              "  conclave plot DB --kind storm -o storm.svg   plot the rounds over time");
}

static void print_problems(void)
{
    text_line("");
    for (unsigned i = 0; i < PROBLEM_COUNT; i++)
        text_printf("  %-14s  %s\n", problem_kind_keys[i], problem_kind_meanings[i]);
}

static void print_summary_words(void)
{
    text_line("\nTriggers of elections, and causes of outages");
    for (unsigned i = 0; i < OUTAGE_CAUSE_COUNT; i++)
        text_printf("  %-13s  %s\n", outage_cause_names[i], outage_cause_abouts[i]);
    text_line("\nWhy a leader stopped leading");
    for (unsigned i = 0; i <= LEADERSHIP_RUN_ENDED; i++)
        text_printf("  %-13s  %s\n", leadership_end_names[i], leadership_end_abouts[i]);
}

bool topic_has_summary_word(const char *word)
{
    for (unsigned i = 0; i < OUTAGE_CAUSE_COUNT; i++)
        if (strcmp(word, outage_cause_names[i]) == 0)
            return true;
    for (unsigned i = 0; i <= LEADERSHIP_RUN_ENDED; i++)
        if (strcmp(word, leadership_end_names[i]) == 0)
            return true;
    return false;
}

static void print_limits(void)
{
    text_line("");
    for (unsigned i = 0; i < LIMIT_COUNT; i++) {
        char text[LIMIT_TEXT_MAX];
        text_printf("  %-14s  %s\n", limit_infos[i].name, limit_write(text, i));
    }
}

static const struct topic topics[] = {
    {"streams", "why variants with the same seed share their faults, clocks and message delays",
     "Every random draw comes from its own PCG64 stream. The seed, the purpose and the owner of "
     "the draw select the stream:\n"
     "\n"
     "  draws of a node        the node; for example its election timeouts\n"
     "  clock of a node        the node; for its drift and offset\n"
     "  message                the link, the time of sending, and the position among the messages\n"
     "                         that the sender sends at this time; for the latency, then the "
     "loss,\n"
     "                         then the duplication\n"
     "  fault                  its `stream`, or else its position among the faults without one; "
     "and\n"
     "                         how often it has happened\n"
     "  chaos                  the number of the random fault\n"
     "\n"
     "So one more node, or a node that draws more often, does not change the draws of the others. "
     "One more fault at the end of the list does not, either. If you add a fault elsewhere in the "
     "list, give it its own stream: `{at: 2s, crash: random, stream: 1}`. Faults with the same "
     "stream share their draws.\n"
     "\n"
     "The number of members still matters in two cases. The servers of a store are numbered after "
     "the members, so one more member changes their draws. And chaos draws the nodes of its faults "
     "from all members.\n"
     "\n"
     "With the same seed, all variants have the same faults at the same times and the same clocks. "
     "If two variants send a message on the same link at the same time, both messages have the "
     "same latency and loss. Messages that only one variant sends do not change this.\n"
     "\n"
     "So runs with the same seed form pairs, and their difference varies much less than the "
     "difference of two independent runs. `compare --baseline`, `threshold` and `why --twin` use "
     "this.\n",
     NULL},
    {"statistics",
     "how compare, threshold and --until calculate estimates and confidence intervals",
     "An estimate covers runs that differ only in their seed. A run that is stored twice "
     "counts once. All commands show the same estimates, and all tables the same 95 % "
     "intervals.\n\n"
     "A mean or a percentile of a time is that of all samples of all runs. Any other mean is "
     "that of the runs. The sample size is the number of runs. A mean has the gamma interval of "
     "Fay and Feuer, and a percentile that of Woodruff. Each interval allows for one more "
     "bad run: twice as bad as the worst one, or with only slow samples. So a p90 needs 36 runs "
     "for an upper end, a p95 72, and a p99 366, or 100 with at least four samples each. "
     "The interval of a sum of times or an availability assumes no other outage. An objective "
     "on these assumes that the unseen outage is twice the longest one, and at least three "
     "timeouts. No interval covers a much worse kind of run that no seed has produced. With "
     "`--interval standard`, tables show Student's t for means instead, as the curves of a plot do "
     "by default; verdicts do not change. If all runs have the same value, tables say so instead "
     "of giving an interval; for a count that is always 0, they keep its upper end. Stars compare "
     "the runs seed by seed, so they can show a difference that two intervals do not.\n\n"
     "An outage or an election that is still in progress when its run ends is open, and its "
     "length is cut off (censored). It counts with its length so far, and a value that it could "
     "increase reads `≥ 40 s`; a total does if over 5 % of it is open. A failover is also censored "
     "if the lost leader returns first, unless it nearly always does after that fault. For the "
     "upper end, such a time divides its weight among the longer ones (Kaplan-Meier). If too many "
     "have no longer one, there is no upper end.\n\n"
     "`--runs auto` runs 256 seeds, and doubles them until all is decided, up to 65 536 seeds "
     "or 200 million events for each file; for a program, 2 million. Its intervals are wider, "
     "because it looks at the runs several times. A variant that has failed gets no more seeds. An "
     "expectation that has not failed gets 4096, and so does a comparison without a regression. If "
     "none of N runs fails, then with 95 % confidence, fewer than about 3/N of all runs do.\n\n"
     "`sweep --until` checks the interval after every hundred seeds, so its real confidence "
     "is a little below 95 %.\n",
     NULL},
    {"verdict", "how Conclave decides which settings are better",
     "`sweep`, `compare` and `report` ask which variant is best. (`tune`, `review`, `survive` and "
     "`why` ask whether a change is worth its cost; see `conclave describe tune_rules`.)\n"
     "\n"
     "The manual's page compare.md states the rule. These are its details:\n\n"
     "  - One unsafe run counts at every timeout and under every condition. With keepalived and\n"
     "    Sentinel, split brain does not count at a timeout whose rate passes, if each such seed\n"
     "    is safe without the recurring stalls and the packet loss. A crashed Redis master\n"
     "    restarts as a master, which does count; to avoid that, leave out the crash's `for`.\n"
     "  - An undecided or untested goal is missed. A variant that tolerates no failure is out if\n"
     "    the runs have a crash or a partition.\n"
     "  - Safe by design means a guard, and an algorithm that guarantees one leader per term.\n"
     "    Without any outage, stall or loss, a variant without a guard can still get a star.\n"
     "  - If all variants have too many false failovers at the same timeout, a rate below a\n"
     "    third of another one wins, and then the downtime. At different timeouts, none wins.\n"
     "  - The timeouts of a variant are the values of a --vary key that changes the election\n"
     "    timeout, or names and files that differ only in timeouts and intervals. Of a range, the\n"
     "    lower end counts; if that is equal, or one range contains the other, the downtime\n"
     "    decides. Between variants, timeouts within 10 % are equal.\n"
     "  - A shorter timeout wins only if its rate passes under stalls or loss, if a still shorter\n"
     "    one failed, or if it never fails over.\n"
     "  - If the best of several algorithms has no guard, and the runs have not isolated and\n"
     "    paused its leader, or have no workload, the answer asks for these. It also asks for\n"
     "    what the file leaves open: the region of a store if a fault hits a region, and the\n"
     "    transport if over 0.1 % of the packets are lost and the defaults differ.\n"
     "\n"
     "The rule applies within each condition. Conditions are the faults, the network apart from "
     "its transport, the disks, the clocks, the workload's timing and clients, `cluster.nodes` and "
     "`duration`. With several conditions, each gets a star instead of a choice, except one in "
     "which only the store fails while a variant has none. `--prefer`, or else the first "
     "`--metric`, replaces the downtime. Clearly means significantly, seed by seed, and by more "
     "than 5 %; `sweep --runs auto` adds seeds until that is decided.\n\n"
     "A table shows the downtime, or the write outage if the leader writes to a resource. If no "
     "run had downtime, it shows the messages. A variant whose lost writes are not measured has no "
     "replicated log; that does not make it safer.\n\n"
     "The marks beside a value:\n"
     "  *  the choice, or the best of those that pass under one condition\n"
     "  !  unsafe: a violated invariant, split brain, double grants, or late, stale or lost\n"
     "     writes. With fencing, a replaced leader's writes before its successor's first one do\n"
     "     not count, although `stale_writes` has them. An unsafe variant has it at all timeouts\n"
     "  x  a goal is missed or undecided, or the cluster stays down\n"
     "  ~  storms, flapping or false failovers; with an estimate, too many of these\n"
     "\n"
     "Of the last three, a value has only the first that applies. k/n means in k of n runs; counts "
     "are means per run. Split brain hides outages, so such a variant looks better than it is.\n"
     "\n"
     "`compare --against` tests for a regression instead. See `conclave describe compare_rules`.\n",
     NULL},
    {"no_choice", "why `sweep`, `compare` and `report` choose no variant",
     "The answer says what to add or change. In JSON, `no_choice` has the reason:\n\n"
     "  unsafe              Every variant is unsafe.\n"
     "  goals               No safe variant meets the goals.\n"
     "  stays_down          Every safe variant stays down or cannot fail over, or they tie with\n"
     "                      outages far longer than a failover.\n"
     "  short_timeout       Every timeout has too many false failovers.\n"
     "  too_little_covered  There is no estimate, it could not replay a whole recording, or its\n"
     "                      cluster had no leader.\n"
     "  undisturbed         The best variant has the shorter timeout, and no recurring stall or\n"
     "                      loss has tested it.\n"
     "  tie                 No variant is clearly best.\n"
     "  untested            The best variant has no guard, and the faults or the writes that\n"
     "                      test it are missing. Or it cannot count lost writes, met fewer\n"
     "                      faults, or depends on what the file leaves open.\n"
     "  conditions          The variants differ in their conditions.\n"
     "  incomparable        The runs are incomplete, lack the metric, or have only one variant.\n",
     NULL},
    {"estimate", "how Conclave estimates the rate of false failovers",
     "Each command estimates the rate by importance sampling. The result depends neither on "
     "`runs`, `duration` and the seeds, nor on the number of jobs.\n"
     "\n"
     "  1. Only what recurs has a rate: the network, the disks, the workload, `hiccups`, and\n"
     "     stalls, loss and latency with `every` or without an end. Other faults are left out,\n"
     "     and so is `until`. A stalled disk gets writes. At most ten come in a timeout, unless\n"
     "     datagrams get lost or a watchdog runs.\n"
     "  2. Members with equal links, stalls and options form a group. Each group that leads in a\n"
     "     tenth of the runs, at the start or after a crashed leader's return, gets an estimate,\n"
     "     and so does the most frequent one. The worst counts.\n"
     "  3. Copies of a run continue for a few timeouts. In such an episode, some links lose\n"
     "     packets, or a latency, sync or stall comes from the tail of its distribution.\n"
     "  4. Each false failover is weighted by its likelihood ratio, and later episodes favour\n"
     "     the causes found so far. Long degradations, alone and together, count by their share\n"
     "     of the time. Recordings are replayed whole.\n"
     "  5. It stops once the 95 % interval is clear of the limit, or after 12 million events.\n"
     "     An objective gets 40 million. A variant that cannot win gets only a rough value.\n"
     "\n"
     "The limit is not proven, and an objective is undecided, if the interval contains the limit, "
     "or the effective sample size is below 10 near the limit. The same holds after fewer than "
     "1000 episodes, if stalls of over 100 timeouts could matter, if the `delay` of `busy` has a "
     "long tail, and if followers time out while p1 and p99 of a latency lie more than half a "
     "timeout apart. If the estimate finds none in these two cases, the rate is \"undecided\".\n"
     "\n"
     "Rates are per month, or in the unit of your objective; \"none found\" passes. If no timeout "
     "varies, only the variants that can win get an estimate, unless there is an objective on "
     "`false_failovers`. `sweep` stores the rates, whereas other commands estimate missing ones "
     "each time. After `merge`, store them by repeating the sweep on the merged file with "
     "--resume.\n\n"
     "There is no estimate in a shard, with `draw`, `steps`, manual campaigns or --program, and "
     "for stored runs that no longer repeat.\n"
     "\n"
     "Limits: \"none found\" is no upper bound. Causes that lie several timeouts apart can be "
     "missed, and so can the resonance of an exact `every` with a timer. etcd keeps its drawn "
     "timeouts until an election, so an old cluster can have a lower rate. If your own runs have "
     "far more false failovers than the estimate, the answer says so.\n",
     NULL},
    {"limits", "how large a scenario, a cluster, a sweep or a plug-in can be",
     "Beyond a limit, a command ends at once with status 2 and names the limit. Times end after "
     "146 years. The memory is limited by --max-memory, and the length of a run by --max-events. "
     "Real systems have limits of their own: for example, a replica set of MongoDB has at most 50 "
     "members. `conclave check` names them, too.\n",
     print_limits},
    {"summary", "how to read the summary of `run`, `sweep` and `report`",
     "`run` prints the events of a single run, the main metrics, the checks, the result, and the "
     "command for the worst check. The checks have these marks:\n"
     "  FAIL       it gives the exit status 1\n"
     "  UNDECIDED  the runs cannot decide an objective; status 1, except with --seed\n"
     "  WARN       a problem, or a fault that had no target or no effect\n"
     "  SKIP       it was not checked; status 1 for an expectation, except `sometimes`\n"
     "  NOTE       another caveat\n"
     "  PASS       a goal holds\n"
     "  OK         these problems were measured, and did not occur\n"
     "\n"
     "A sweep of one variant prints the same screen. `run --all` appends the "
     "summary, which `report` also shows, and further sections.\n"
     "\n"
     "The summary has the same rows for one run and for many: invariants, split brain, lost writes "
     "where they can be measured, election storms, downtime and leader changes. Double grants of a "
     "lock add a row. Problems come first, and have a warning. With many runs, a row says in how "
     "many runs it was a problem, and names the worst seed. A warning does not change the exit "
     "status; an expectation such as `split_brain == 0` or `flapping == 0` does. Each warning of a "
     "problem begins with the name of its metric.\n"
     "\n"
     "One ordinary failover is no problem. Downtime is a problem if an outage, or the start, lasts "
     "longer than 3 election timeouts + 1 s; or if the outages exceed 5 % of the run, without the "
     "longest one that a fault of the leader began. Write outages count as outages, and may be one "
     "`workload.interval` longer. Leader changes are a problem if there is a false failover, or "
     "if the leader flaps: see `conclave describe flapping`. A false failover after a one-time "
     "stall gets no warning, because the scenario asks for it. A scenario with `steps` gets "
     "neither warning, unless it has a `duration` and the cluster stays down.\n"
     "\n"
     "The row of invariants says what was not checked. Liveness is checked at the end of `settle`, "
     "and needs enough time, a network and disks that are fast for the timeouts, and at most 2 % "
     "loss. If a scenario has `settle` but lacks one of these, the row says which. That is no "
     "failure; to require the check, expect `liveness_checks > 0`.\n"
     "\n"
     "A safety invariant is excused if the run breaks one of its assumptions, as a `wipe` breaks "
     "durable storage. Its violations count in `safety_violations`, but fail a run only through "
     "an expectation. The row says in how many runs that happened, why, and how many of them had "
     "such a violation.\n"
     "\n"
     "`Events` lists the faults and the leaders in order. The words in parentheses say why "
     "a leader stopped leading.\n"
     "\n"
     "`Elections` has a row for each election. The time `begin` is when the leader was lost, or "
     "else when the first node became a candidate. The other times count from there. An election "
     "needs several rounds if the votes are split.\n"
     "\n"
     "`Metrics` shows `-` if there was nothing to measure. For example, `write_outage` needs a "
     "`workload`. `conclave describe METRIC` explains a metric.\n",
     print_summary_words},
    {"harms", "what can go wrong in a run, the worst first",
     "All commands check a run for the same problems, and begin with the worst one. With --json, "
     "`run`, `why`, `sweep`, `survive`, `tune`, `review` and `logs` list them under `harms`.\n"
     "\n"
     "If a run ends during an outage or a storm, Conclave continues it without new faults. The "
     "cluster stays down if it does not recover within about a hundred timeouts; with heavy "
     "message loss, the wait is half an hour longer, and for a real server five minutes. If a "
     "model has a quorum, the wait also covers TCP's keep-alive and 1500 timeouts of failing "
     "rounds, up to 200,000 messages and writes. The summary of a run names the length of this "
     "longer run; the cluster may still recover after it. Outages "
     "that keep recurring for this long also count as staying down, although the cluster is "
     "available between the elections. Otherwise the run only ended during an outage. The length "
     "of such an outage is unknown, so the answer names the remaining time of the run.\n"
     "\n"
     "With a `workload`, an outage also includes the time in which writes fail. Lost writes are "
     "measured as the time in which clients made them, so the value does not depend on their rate. "
     "`two_writers` is split brain: see `conclave describe split_brain`.\n",
     print_problems},
    {"storm", "what counts as an election storm, and how to find one", "", print_storm},
    {"causes", "the root causes that `why` and `sweep --causes` report",
     "To find the cause of an election, Conclave starts at its first candidate and goes back in "
     "time: which timer expired, what had set the timer, what happened to the messages of the "
     "leader after that, and which fault was behind it. If a fault removed the leader, this fault "
     "is the cause. If the leader had been replaced or had given up, the search continues with the "
     "reason for that.\n"
     "\n"
     "`run` lists a simpler trigger for each election (`conclave describe summary`). With crash, "
     "stop, pause or partition, this fault removed the leader. With `timeout`, no fault removed "
     "the leader, and the cause explains why a node became a candidate.\n",
     print_causes},
    {"json", "the keys that commands print with --json",
     "With --json, a command prints one JSON value to standard output. Keys that end in `_ns` are "
     "integer nanoseconds of simulated time. Metrics are in their base unit: seconds, 1 for counts "
     "and shares, or 1/h. `null` means that there is no value. `[]` stands for each element of a "
     "list, and a name in capitals for a key that is such a name. Later versions can add keys.\n",
     json_keys_print},
    {"database", "the tables and columns of the database that --db names",
     "A database is an SQLite file. Every SQLite client can read these tables. `run_id` is the "
     "`id` of a run. Columns that end in `_ns` are nanoseconds of simulated time. The same "
     "scenario, seeds and version give the same rows, whatever the number of jobs or shards.\n"
     "\n"
     "  sqlite3 runs.db \"SELECT seed, value FROM run JOIN metric ON run_id = id\n"
     "                   WHERE name = 'availability' ORDER BY value LIMIT 3\"\n"
     "\n"
     "The list ends with the views. `DELETE FROM run WHERE …` removes runs with all their rows. "
     "All tables but `origin` are ordinary tables: you may change rows, and add columns, indexes "
     "and triggers. Later versions may change the tables that are not listed here. For a database "
     "of an earlier release, see `conclave describe conversion`.\n",
     database_tables_print},
    {NULL, NULL, NULL, NULL},
};

static size_t count_of(const struct topic *t)
{
    size_t count = 0;
    while (t[count].name != NULL)
        count++;
    return count;
}

const struct topic *topic_at(unsigned index)
{
    const struct topic *const tables[] = {language_topics, topics, rule_topics};
    size_t left = index;
    for (size_t i = 0; i < sizeof tables / sizeof *tables; left -= count_of(tables[i++]))
        if (left < count_of(tables[i]))
            return &tables[i][left];
    return file_topic_at(left);
}

const struct topic *topic_find(const char *name)
{
    const struct topic *t;
    for (unsigned i = 0; (t = topic_at(i)) != NULL; i++)
        if (strcmp(t->name, name) == 0)
            return t;
    return NULL;
}

static void print_text(const struct topic *t)
{
    text_printf("%s: %s\n\n", t->name, t->about);
    text_print(t->text, 0, 94);
}

bool topic_print(const char *name)
{
    const struct topic *t = topic_find(name);
    if (t == NULL)
        return false;
    print_text(t);
    if (t->more != NULL)
        t->more();
    file_topic_print_keys(name);
    return true;
}
