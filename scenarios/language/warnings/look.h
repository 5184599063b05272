/* What warnings.c, with the table of all warnings, shares with the other files here. */
#ifndef CONCLAVE_LANGUAGE_WARNINGS_LOOK_H
#define CONCLAVE_LANGUAGE_WARNINGS_LOOK_H

#include "scenarios/language/read/links.h"
#include "scenarios/language/text/yaml.h"
#include "scenarios/language/warnings/warnings.h"

/* An algorithm that runs, and its section of the document. There is one part for the scenario's
 * algorithm, and one for its guest. */
struct part {
    const struct algorithm *algorithm;
    const void *config;
    const struct yaml *section; /* or NULL */
};

struct look {
    bool is_about_value; /* each value of `--vary` gets its own warning */
    struct warning_list *list;
    const struct scenario *scenario;
    const struct yaml *root;
    struct part parts[2];
    unsigned part_count, kind;
    bool tells;
    /* Of the next warning: */
    const char *setting;
    enum warning_basis basis;
};

/* Adds a warning about a setting that cannot work as intended. */
void tell(struct look *l, const struct yaml *at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Adds a warning about a setting that has no effect in this scenario. */
void tell_idle(struct look *l, const struct yaml *at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Gives the warning that was just added a short form, for warning_list_print_briefly(). */
void tell_briefly(struct look *l, const struct yaml *at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Records that this scenario uses the setting, so no warning about it appears. */
void is_used(struct look *l, const struct yaml *at);

/* The key of this name in a mapping, which can be NULL; or NULL. */
const struct yaml *key_of(const struct yaml *map, const char *name);

/* NULL: the algorithm has no option of this name. */
const struct field *option_of(const struct algorithm *a, const char *name);
/* Whether an option is switched on at any node. An option with choices is on if its value is one of
 * `words`. The words have spaces between them; NULL accepts every value. */
bool option_is_on(const struct look *l, const struct part *p, const struct field *f,
                  const char *words);
/* Where the document sets the first option, or else the second one (can be NULL), or else the
 * algorithm. */
const struct yaml *place_of(const struct look *l, const struct part *p, const char *first,
                            const char *second);
/* Makes that option the setting of the next warning, and returns its place. */
const struct yaml *warn_about(struct look *l, const struct part *p, const char *first,
                              const char *second);

#define ADVICE_SETTING_MAX 128
/* Whether the scenario's algorithm or its guest has a technique, and the technique is switched on.
 * Otherwise `setting` receives the setting that would switch the technique on, or *why receives the
 * reason why the algorithm does not have the technique. */
bool technique_works(const struct look *l, const char *name, char *setting, size_t size,
                     const char **why);

/* Comparing all pairs takes long, so a longer list gets no warning. */
#define FAULTS_LOOKED_AT 500u
/* Where the document has this entry of `faults`, or NULL. */
const struct yaml *entry_of(const struct look *l, uint32_t fault);

/* Each of these is in the file of its name. */
void look_at_failure_timeout(struct look *l);
void look_at_idle_faults(struct look *l);
void look_at_intervals(struct look *l);
void look_at_transport(struct look *l);
void look_at_unmeasured(struct look *l);
/* These are in one_election.c. */
void look_at_one_election(struct look *l);
void look_at_initiators(struct look *l);
/* These are in transport.c. The first says whether `network` sets a loss for any link. */
bool has_lossy_links(const struct scenario *s);
void look_at_connections(struct look *l);
/* These are in priorities.c. */
void look_at_priorities(struct look *l);
void look_at_unread_priorities(struct look *l);
void look_at_priority_0(struct look *l);
/* These are in metric_names.c. */
void look_at_metric_names(struct look *l);
void look_at_percentiles(struct look *l);
void look_at_quotients(struct look *l);
void look_at_conversions(struct look *l);
/* The first entry of `expect` or `objectives` that names the metric; or NULL. */
const struct yaml *test_of_metric(const struct yaml *root, const char *metric);
/* These are in faults.c. */
void look_at_answers(struct look *l);
void look_at_restarts(struct look *l);
void look_at_groups(struct look *l);
void look_at_group_roles(struct look *l);
void look_at_stalls(struct look *l);
/* These are in misreadings.c. */
void look_at_ways_back(struct look *l);
void look_at_distances(struct look *l);
void look_at_store_regions(struct look *l);
void look_at_single_groups(struct look *l);
void look_at_cut_faults(struct look *l);
void look_at_phase(struct look *l);
void look_at_spurious(struct look *l);
void look_at_release(struct look *l);
void look_at_self_comparisons(struct look *l);
/* These are in unread.c. */
void look_at_unknown_sections(struct look *l);
void look_at_sections(struct look *l);
void look_at_overrides(struct look *l);
void look_at_changes(struct look *l);
void look_at_inherited_draws(struct look *l);
void look_at_own_draws(struct look *l);
/* These are in quorums.c. The first returns the algorithm's option for its quorum, or NULL. */
const struct field *quorum_of(const struct algorithm *a);
void look_at_weights(struct look *l);
void look_at_small_quorum(struct look *l);
void look_at_weighted_quorum(struct look *l);
void look_at_replication(struct look *l);
/* These are in health.c. */
void look_at_health_weights(struct look *l);
void look_at_health_faults(struct look *l);
/* These are in work.c. */
void look_at_failover_tests(struct look *l);
void look_at_grace(struct look *l);
/* These are in times.c. */
void look_at_rhythms(struct look *l);
void look_at_joins(struct look *l);
void look_at_single_values(struct look *l);
void look_at_leases(struct look *l);
void look_at_built_in_overlap(struct look *l);
void look_at_round_trips(struct look *l);
void look_at_bounds(struct look *l);
void look_at_vendor(struct look *l);
void look_at_trial(struct look *l);
void look_at_lengths(struct look *l);
void look_at_crowds(struct look *l);
void look_at_large_clusters(struct look *l);
void look_at_rivals(struct look *l);
/* These are in rates.c. */
void look_at_ones(struct look *l);
void look_at_effects(struct look *l);
void look_at_versions(struct look *l);
void look_at_samples(struct look *l);
void look_at_rules(struct look *l);

#endif
