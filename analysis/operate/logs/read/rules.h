/* The rules of all steps, as X(name, sentence). `conclave describe log_rules` lists them. Each one
 * has a small log in tests/data/logs/rules, whose timeline changes without it. */
#ifndef CONCLAVE_LOGS_RULES_H
#define CONCLAVE_LOGS_RULES_H

#define NAME_RULES(X)                                                                              \
    X(announced_name, "an unknown name that is announced right after an election is the winner")   \
    X(dialled_name, "the address that followers dial belongs to the member they sync from")        \
    X(cut_connection, "a reset is no exit if both ends log it, or the next connect times out")     \
    X(running_failover, "a failover goes on even if a voter hears from the old leader again")      \
    X(idle_request, "a requested failover that promotes nobody shows no loss of the leader")

/* Of two rules, the later one counts. */
#define HISTORY_RULES(X)                                                                           \
    X(own_lines, "up: between two lines of one process")                                           \
    X(failed_contact, "unreachable: for the peers that it refuses, or does not answer")            \
    X(lone_search, "never joined: it keeps asking for votes, while others lead or follow")         \
    X(dead_port, "down: while a port that worked refuses connections after its last line")         \
    X(later_start, "down: before a start, since its connections closed or its port refused")       \
    X(logged_exit, "down: from its last line after it logged its exit")

#define LEADERSHIP_RULES(X)                                                                        \
    X(victory, "a member leads from the line in which it wins the election")                       \
    X(service, "a member that logs a leader's activity is the leader")                             \
    X(followed_peer, "a member that others follow leads, unless its own log would show it")        \
    X(lost_leader, "a line about the loss of a leader shows who led")                              \
    X(founder, "a member that starts as leader is the first leader, once another line agrees")     \
    X(resumption, "a leader that restarts as leader before a failover leads again")                \
    X(standby, "a standby that takes over is a leader change, even if no line names the old one")  \
    X(renewal, "a leader that reacquires its lease while it serves is no leader change")           \
    X(failed_victory, "a winner that finds too few followers has not led")                         \
    X(retraction, "a stale leader that resumes, and briefly claims to lead, has not led")          \
    X(placeholder, "an address that only timed out, and was then dropped, has not led")            \
    X(hidden_leader, "if a term or a log is missing, another member can have led in between")      \
    X(wrong_clocks, "if the clocks contradict the terms, the order of lines means nothing")

/* The first rule that applies counts. */
#define CAUSE_RULES(X)                                                                             \
    X(own_words, "the old leader logged why it stepped down, before its successor began")          \
    X(expired_session, "the old leader learned later that the store had ended its session")        \
    X(request, "somebody asked for a transfer, or the winner saw itself as the better candidate")  \
    X(unprompted_candidacy, "the winner campaigned without a timeout, so it was a transfer")       \
    X(first_start, "the first leader had just started")                                            \
    X(leader_down, "the old leader's history says that it went down, and it did not hang before")  \
    X(refused_port, "the old leader's port refused connections, and no line of it contradicts")    \
    X(restart, "the old leader restarted without having logged the end of its leadership")         \
    X(higher_term, "the old leader learned of a higher term that was not the winner's")            \
    X(disruption, "the old leader stepped down while a follower raised its term again and again")  \
    X(stale_candidate, "a candidate with an older log raised the term before others timed out")    \
    X(step_down, "the old leader stepped down before anybody timed out")                           \
    X(farewell, "the old leader told a standby that it gave up")                                   \
    X(silence, "the winner, or a majority, had a leader and timed out")

#define OUTAGE_RULES(X)                                                                            \
    X(timeout_before, "an outage began one timeout before a follower timed out")                   \
    X(closed_connection, "an outage began when the connections of the old leader closed")          \
    X(measured_stall, "an outage began with the stall that the old leader measured")               \
    X(lease_before, "an outage began one lease duration before the leader stepped down")           \
    X(slow_stop, "a leader that shuts down can have served while it tried a transfer")             \
    X(readiness, "an outage ends when the winner serves, or when voters name it to clients")       \
    X(return_of_leader, "an outage ends when the old leader restarts as leader")                   \
    X(former_leader, "a leader that never stepped down can have served during an outage")          \
    X(lapse, "there was no leader from the timeouts of most followers until one returned")         \
    X(leaderless_end, "the logs end without a leader if it is down, or others keep timing out")    \
    X(early_end, "logs that end soon after a logged loss of the leader show one leader change")    \
    X(shortage, "quorum loss explains an outage if half of the voters are down or unreachable")    \
    X(stalled_followers, "syncs of followers that outlast the timeout explain a lost quorum")      \
    X(fitted_timeout, "the times between lines can rule out the default timeout")

#define OVERLAP_RULES(X)                                                                           \
    X(stale_leader, "a replaced leader that needs no quorum leads until it steps down")            \
    X(heard_rival, "a leader that keeps hearing from another one is in a split brain")             \
    X(older_rival, "a leader that first logs when it hears from another may have led before")      \
    X(hand_promotion, "a manually promoted member is a second leader")                             \
    X(second_cluster, "two winners of one term lead separate clusters")

/* The worst problem comes first. For each one, the first rule that finds an error counts. */
#define MISCONFIGURATION_RULES(X)                                                                  \
    X(outage_error, "no leader: an error with members, the store or an exit keeps its writer out") \
    X(general_error, "no leader for long, although enough members run: any new error")             \
    X(blocked_link, "no leader to the end: a member is up but unreachable, or has no address")     \
    X(rival_error, "split brain: an error with members lasts as long as it does")                  \
    X(exit_error, "a member exits with an error, and does not start again")                        \
    X(outsider_error, "a member runs with an error, and takes no part")                            \
    X(lasting_error, "an error with members or the store lasts to the end")                        \
    X(excerpt_error, "an excerpt has an error with members or the store, or an exit")              \
    X(shared_id, "with any problem: two logs have the same id at the same time")

/* None of these is called a cause. Those up to unknown_warning are warning signs. */
#define FINDING_RULES(X)                                                                           \
    X(store_errors, "requests to the store fail, and no leader change belongs to that")            \
    X(lasting_absence, "a member stays unreachable, or outside, to the end")                       \
    X(stray_election, "a member loses its leader or becomes a candidate outside a leader change")  \
    X(unknown_warning, "a healthy member warns about its peers, and no pattern knows the line")    \
    X(foreign_stall, "another system in the same logs waited for the disk")                        \
    X(failed_request, "a requested failover fails, and the leader stays")                          \
    X(absent_member, "a member is unavailable, and no leader change covers that")                  \
    X(idle_member, "a member starts, and takes no part in the missing election")                   \
    X(lost_voters, "there is no leader, and a voter has lost contact with other voters")

#define LOG_RULES(X)                                                                               \
    NAME_RULES(X)                                                                                  \
    HISTORY_RULES(X)                                                                               \
    LEADERSHIP_RULES(X)                                                                            \
    CAUSE_RULES(X) OUTAGE_RULES(X) OVERLAP_RULES(X) MISCONFIGURATION_RULES(X) FINDING_RULES(X)

#define RULE_ID(name, sentence) RULE_##name,
enum log_rule { RULE_NONE, LOG_RULES(RULE_ID) RULE_COUNT };
extern const char *const log_rule_names[RULE_COUNT]; /* NULL for RULE_NONE */

/* Whether a rule is in force. Only tests leave one out. */
#define USES(log, name) ((log)->without != RULE_##name)

#endif
