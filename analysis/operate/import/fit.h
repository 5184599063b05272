/* The rules of `must_fit`, applied. fit.c decides, and misconfigurations.c puts the result into
 * words. */
#ifndef CONCLAVE_IMPORT_FIT_H
#define CONCLAVE_IMPORT_FIT_H

#include "analysis/operate/import/election.h"
#include "scenarios/language/read/misconfiguration.h"

/* X(NAME, its key in a rule) */
#define FIT_TESTS(X)                                                                               \
    X(EQUAL, "equal")                                                                              \
    X(DIFFERENT, "different")                                                                      \
    X(NOT_LOOPBACK, "not_loopback")                                                                \
    X(LOCAL_IF, "local_if")                                                                        \
    X(REQUIRED, "required")                                                                        \
    X(CONFLICTING, "conflicting")                                                                  \
    X(LISTED, "listed")                                                                            \
    X(SCHEMES, "schemes")

#define FIT_TEST_ENUM(name, key) FIT_##name,
enum fit_test { FIT_TESTS(FIT_TEST_ENUM) FIT_TEST_COUNT };
#undef FIT_TEST_ENUM

/* Why a value need not be the one that counts. Then a broken rule is a question, and no
 * misconfiguration. */
enum claim_doubt {
    DOUBT_NONE,
    DOUBT_ABSENT,    /* the input lacks the setting, but need not be all of the configuration */
    DOUBT_VARIABLE,  /* the value is a variable that the input does not define */
    DOUBT_HOST_NAME, /* another name can mean the same machine */
    DOUBT_COPY       /* the file can be an unused copy of another one */
};

/* What one member sets. */
struct claim {
    const struct participant *participant; /* NULL: a file that has only the value, such as myid */
    const struct item *item;
    const char *value; /* as the system reads it */
    bool is_default;   /* the item only shows that the default counts */
    enum claim_doubt doubt;
};

/* A rule that the files break. */
struct misfit {
    const struct yaml *rule;
    enum fit_test test;
    enum misconfiguration_kind kind;
    const char *form;     /* the first one of the rule's setting */
    struct claim *claims; /* the odd one first, and then those that it does not fit */
    uint32_t count;
};

/* Whether the item surely counts, with the value that it shows. */
bool item_is_certain(const struct item *item);
/* Whether the list is surely complete, and each of its entries has an id. */
bool list_has_ids(const struct member_list *list);

/* Fills in c->misfits, c->fatal_misfit, c->questions and c->misnamed_count. It needs only the
 * chosen election. */
bool cluster_check_fit(struct cluster *c);
/* Whether a rule compares the file as a whole, or blames one of its lines. */
bool fit_reads_file(const struct cluster *c, const struct import_file *file);

#endif
