/* From configuration files to one cluster: its system, its members, and the settings of each. */
#ifndef CONCLAVE_IMPORT_CLUSTER_H
#define CONCLAVE_IMPORT_CLUSTER_H

#include "analysis/operate/import/profile.h"
#include "scenarios/language/language.h"

struct cluster_request {
    const char *const *files; /* paths; "-" is standard input. Without files, `system` is needed */
    unsigned file_count;
    const struct source *first; /* the first file, if the caller has read it; else NULL */
    const char *system;         /* `etcd 3.4`, or ./FILE.yaml; NULL: the files show it */
    const char *name;           /* of the election; NULL: the first one */
    uint32_t nodes;             /* 0: the files show it */
    const char *const *set;     /* settings, each `NAME=VALUE`; they count more than the files */
    unsigned set_count;
    const char *set_origin; /* where these settings come from, for comments; NULL: `--set` */
    const char *output; /* where the scenario will be, because a system's own file is beside it */
    /* Only for `extends`. Then of two paths that configure one member, the later one wins. */
    const struct configuration_rules *rules;
    /* Values of that scenario, for the settings to which the files give none. A key is as in --set.
     */
    const struct override *fallbacks;
    unsigned fallback_count;
    bool *has_system; /* is set if the files show a system, even if reading fails later; or NULL */
};

struct member {
    const char *name, *host;     /* either can be ""; both are safe in comments and terminals */
    const char *placeholder;     /* the address from the host on, if `host` is unknown; or NULL */
    unsigned long port;          /* 0: not known */
    const struct item *item;     /* where it is listed; or NULL */
    const struct item *priority; /* NULL: the default */
    bool last; /* Conclave takes the last members for this kind, such as arbiters */
};

/* A setting as the scenario writes it. */
struct given {
    const struct yaml_entry *setting; /* in the system's file */
    const char *value;                /* NULL: not given, so setting_default() counts */
    const struct item *item;          /* NULL: the configuration lacks the setting */
    const char *why;                  /* a remark about the origin of the value; or NULL */
};

/* The configuration of one member. */
struct config {
    const struct process *process;
    uint32_t node;       /* from 0 */
    struct given *given; /* in the order of the system's settings */
};

/* A number, and how Conclave knows it. */
struct counted {
    uint32_t count;
    const struct item *item; /* or NULL */
    const char *why;         /* or NULL */
};

/* What affects the elections of the real cluster, but has no model. */
struct left_out {
    const char *name, *effect;
    const struct item *item; /* or NULL */
};

struct cluster {
    const char *system_text; /* `etcd`, or `etcd 3.4` */
    struct profile profile;
    const struct item *version; /* where the version comes from; or NULL */
    struct counted nodes;
    struct member *members;     /* n1, n2, …: one for each node */
    uint32_t last_count;        /* members with `last` */
    struct counted watchers;    /* voters that are no nodes, such as sentinels */
    struct counted store_nodes; /* 0: not known */
    bool nodes_guessed, watchers_guessed, store_guessed;
    const struct item *together; /* shows that processes share a machine; or NULL */
    const struct item *loopback; /* shows that the members listen only on loopback; or NULL */
    /* With `together`: the machine of each node, and then of each watcher, from 1. 0: its own. */
    uint32_t *machines, machine_count;
    const struct item *unreachable; /* shows that no quorum can form; or NULL */
    struct left_out *left_out;
    uint32_t left_out_count;
    bool settings_elsewhere; /* so the lack of a setting does not prove that its default counts */
    bool is_gap[DIAGNOSTICS_MAX]; /* by note: see cluster_note_gap() */
    struct given *given;          /* for all members, in the order of the system's settings */
    uint32_t setting_count;
    struct config *configs; /* of the members whose own configuration is known */
    uint32_t config_count;
    struct misfit *misfits; /* misconfigurations.h puts them into words */
    uint32_t misfit_count;
    const struct misfit *fatal_misfit; /* the first one with which a member does not start */
    /* misconfigurations, unless something outside the input prevents them */
    struct misfit *questions;
    uint32_t question_count;
    const char *open_questions; /* all questions as sentences, with short places; or NULL */
    struct unread *unread;      /* see unread.h */
    uint32_t unread_count;
    const struct item **chosen; /* for each entry of `configuration.read`; see chosen.h */
    uint32_t misnamed_count;    /* members that have another name for the cluster */

    struct cluster_request request;
    struct arena arena;   /* owns everything here */
    struct reader reader; /* has that arena, and the list of errors */
    struct input input;
    struct election *elections;        /* all of the input */
    struct election *election, *store; /* the chosen one; that of its store, or NULL */
    struct side_file *side_files;      /* see side_files.h */

    /* The result of the last cluster_write(). */
    struct source text;
    struct document *document;
    struct scenario *scenario;
};

/* Returns NULL after a diagnostic in `wrong`. `notes` gets what the user should know. Both lists,
 * and the texts of the request, must outlive the cluster. */
struct cluster *cluster_read(const struct cluster_request *request, struct diagnostics *wrong,
                             struct diagnostics *notes);
void cluster_free(struct cluster *c);

/* The node, from 0, that has this name or host, or that `n2` means; c->nodes.count if none has. */
uint32_t cluster_node(const struct cluster *c, const char *name);
/* What people call the member; "" if the files do not say. */
const char *member_label(const struct member *member);
/* The value that counts, which can be the default. */
const char *given_value(const struct cluster *c, const struct given *given);
/* The name if it is safe to print, and cannot be anything but a name; otherwise "". */
const char *clean_name(const char *name);

/* Adds a note, once. It is about an item, or about the first file if `item` is NULL. */
void cluster_note(struct cluster *c, const struct item *item, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* A note about a part that is not simulated. A test that extends the configuration shows it. */
void cluster_note_gap(struct cluster *c, const struct item *item, const char *text);
/* Adds an error in the same way. Returns false. */
bool cluster_refuse(struct cluster *c, const struct item *item, const char *suggestion,
                    const char *format, ...) __attribute__((format(printf, 4, 5)));

#endif
