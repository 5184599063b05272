/* Reads the scenario that the user names, with --set and --variant. */
#ifndef CONCLAVE_RUNNER_LOAD_H
#define CONCLAVE_RUNNER_LOAD_H

#include "analysis/base/status.h"
#include "analysis/base/text_list.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/expression/expression.h"
#include "scenarios/language/language.h"

/* Which scenario the user means. All zero means a scenario as it is written. Everything is
 * borrowed. */
struct load_request {
    const char *path;    /* a file, - or a shipped scenario; with `run`, a database */
    const char *variant; /* or NULL */
    struct text_list set, counterfactual; /* KEY=VALUE of --set and --twin */
    const uint64_t *seed;                 /* NULL: the scenario's own */
    const uint64_t *run;                  /* a stored run, for load_stored_asked(); or NULL */
    unsigned *strict_warnings;            /* with --strict, warnings_report() adds to it; or NULL */
    bool may_lack_store; /* it is compared with one that has a store; see absent_store.h */
};

/* Whether --strict has found a warning about the file, which gives the exit status 1. */
static inline bool load_is_warned(const struct load_request *request)
{
    return request->strict_warnings != NULL && *request->strict_warnings > 0;
}

struct loaded {
    struct source source;
    char *text, *path; /* owned; `path` is set only for a shipped scenario that was found by name */
    struct document *document;
};

/* Reads and opens the document. Errors go to standard error. Returns EXIT_WELL or the error's
 * status. */
enum exit_status load_document(const char *path, struct loaded *loaded);
/* The same, but errors in the text go to *diagnostics for the caller. Only an unreadable file is
 * reported on standard error. */
enum exit_status load_document_into(const char *path, struct loaded *loaded,
                                    struct diagnostics *wrong);
/* The two halves of load_document(): the first fills in `source`, and the second opens it. */
enum exit_status load_read(const char *path, struct loaded *loaded);
enum exit_status load_open(struct loaded *loaded);
void load_free(struct loaded *loaded);

/* The document with its bases, which --set and `more` can replace. `loaded` owns it. NULL after a
 * diagnostic. */
const struct document *load_with_bases(const struct load_request *request,
                                       const struct loaded *loaded, const struct override *more,
                                       unsigned more_count, struct diagnostics *wrong);

/* Builds a scenario with the changes of --set, and then with `more` (may be NULL). Returns NULL and
 * sets *status after errors, which are on standard error. */
struct scenario *load_scenario(const struct load_request *request, const struct loaded *loaded,
                               const char *variant, const struct override *more,
                               unsigned more_count, enum exit_status *status);

/* The scenario of the request: SCENARIO with --variant and --set. Returns NULL and
 * sets *status after errors, which are on standard error. Call load_free() in both cases. */
struct scenario *load_asked(const struct load_request *request, struct loaded *loaded,
                            enum exit_status *status);
/* The seed of --seed, or else the scenario's own seed. */
uint64_t load_seed(const struct load_request *request, const struct scenario *scenario);

/* Like load_scenario(), but errors in the scenario go to *diagnostics for the caller. */
struct scenario *load_scenario_into(const struct load_request *request, const struct loaded *loaded,
                                    const char *variant, const struct override *more,
                                    unsigned more_count, struct diagnostics *wrong,
                                    enum exit_status *status);

/* Like load_scenario() without `more`, and without messages. NULL if the scenario is wrong. */
struct scenario *load_if_right(const struct load_request *request, const struct loaded *loaded,
                               const char *variant);

/* The expression of an option such as --for. Returns NULL and sets *status after errors, which are
 * on standard error; otherwise *status does not change. Free the expression with expression_free().
 */
struct expression *load_expression(const char *option, const char *text, enum exit_status *status);

/* Returns false after a message if a change of `option` (--vary or --twin) sets the seed. */
bool load_keeps_seeds(const char *option, const struct override *changes, unsigned count);

/* Diagnostics name --set as the source of every change. This function names `option` instead, for
 * those changes that came from it. */
void load_name_changes(const char *option, const struct override *changes, unsigned count,
                       struct diagnostics *wrong);

/* Whether the KEY=VALUE of --set, --vary or --twin has this key. */
bool load_changes_key(const char *change, const char *key);
/* Reads the KEY=VALUE of --set or --twin. Errors go to standard error. Call load_changes_free() in
 * any case. */
enum exit_status load_changes(const char *option, const struct text_list *words,
                              struct override **changes, unsigned *count);
void load_changes_free(struct override *changes, unsigned count);

/* Finds a shipped scenario by name: `quickstart`, or `pattern/NAME` for one of a group. A file with
 * that name in the current folder takes precedence. NULL if there is no such scenario;
 * else the caller owns the path. */
char *load_find_shipped(const char *name);

/* Whether the regular file begins like an SQLite database. False if it cannot be read. */
bool load_is_database(const char *path);

/* FOLDER/NAMESUFFIX. The caller owns the text. */
char *load_join(const char *folder, const char *name, const char *suffix);

#endif
