/* The words of a plot for variants and settings. Unlike a terminal, a picture shows no keys. */
#ifndef CONCLAVE_COMPARE_ANSWER_NAMING_H
#define CONCLAVE_COMPARE_ANSWER_NAMING_H

#include <stddef.h>

struct naming {
    const void *context;
    /* "Raft" for `raft`, and "failure timeout 2 s" for `failure_timeout=2s`. */
    const char *(*of_name)(const void *context, const char *name);
    /* "failure timeout" for `failure_timeout`. */
    const char *(*of_key)(const void *context, const char *key);
    const char *choice; /* the whole name of the chosen variant, if there is one */
};

/* The name itself if `naming` is NULL. */
static inline const char *naming_words(const struct naming *naming, const char *name)
{
    return naming != NULL ? naming->of_name(naming->context, name) : name;
}

#endif
