/* What the files of the model share: its rows, and the words for values. All texts live in the
 * model's arena. */
#ifndef CONCLAVE_RUNNER_SCENARIO_TEXT_ROWS_H
#define CONCLAVE_RUNNER_SCENARIO_TEXT_ROWS_H

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/runner/scenario_text/model.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/yaml.h"

#define MODEL_COLUMNS 100
#define MODEL_LABEL_MAX 11
#define MODEL_INDENT (MODEL_LABEL_MAX + 4)

struct model {
    const struct scenario *s;
    const struct yaml *root;
    struct arena *arena;
    FILE *out;
    const char *label; /* of the next line; model_line() uses it up */
    bool is_in_run;    /* a spare may have become a member by then, so no node is called one */
    bool is_brief;     /* the words must fit other algorithms too, which may have no store */
};

#define TEXT(m, ...) arena_format((m)->arena, __VA_ARGS__)

/* The format gets the system's own words, such as "primary". An empty text makes no line. */
void model_line(struct model *m, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Lines with two columns. */
struct model_pair {
    const char *left, *right;
};
void model_pairs(struct model *m, const struct model_pair *pairs, unsigned count);

/* Both texts, with `between` if neither is empty. */
const char *model_join(const struct model *m, const char *first, const char *between,
                       const char *second);
/* The text in the system's own words. */
const char *model_worded(const struct model *m, const char *text);
/* "80..120 ms" */
struct phrase model_range(struct sim_range range);
struct phrase model_time(sim_ns time);
/* "2 %" for parts of 2^32. */
struct phrase model_rate(uint64_t rate);
const char *model_distribution(const struct model *m, const struct distribution *d);
/* The value at base + field->offset. */
const char *model_value(const struct model *m, const struct field *field, const void *base);
/* "n1 n2 and the store s1", or "n1..n100"; "" for none. `is_in` has an entry for each member and
 * service. */
const char *model_nodes(const struct model *m, const bool *is_in);
enum node_class { CLASS_MEMBER, CLASS_SPARE, CLASS_SERVICE, CLASS_COUNT };
enum node_class model_class(const struct model *m, node_id id);
/* "the leader", "n1 n2". *is_plural can be NULL. */
const char *model_selector(const struct model *m, const struct selector *selector, bool *is_plural);
/* "the store", "the sentinels" */
const char *model_services(const struct model *m);
/* As the file has it, on one line. */
const char *model_yaml(const struct model *m, const struct yaml *value);

/* Each of these is in the file of its name. */
void model_network(struct model *m);
void model_settings(struct model *m);
void model_faults(struct model *m);
void model_origins(struct model *m);

/* Whether `failure_timeout` sets the timeout of the algorithm. */
bool model_has_failure_timeout(const struct model *m);
/* For model_brief(): the faults, the hiccups and the packet loss; "" for none. */
const char *model_faults_briefly(const struct model *m, unsigned untimed);
const char *model_hiccups_briefly(const struct model *m, enum hiccup_form form);
const char *model_loss_briefly(const struct model *m);

#endif
