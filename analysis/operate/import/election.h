/* The steps of cluster_read(). Those that return bool return false after a diagnostic. */
#ifndef CONCLAVE_IMPORT_ELECTION_H
#define CONCLAVE_IMPORT_ELECTION_H

#include "analysis/operate/import/cluster.h"

#define MEMBERS_MAX 1000u
#define ELECTION_PREFIX "election/" /* before its name in `configuration.ignore` */

struct listed {
    struct member member;
    const char *text; /* the entry as it is written */
    bool votes;
    struct listed *next;
};

/* The entries of a list of members, or of addresses to join. */
struct member_list {
    struct listed *first;
    uint32_t count;
    const struct item *unclear; /* has an entry that can stand for any number of members */
};

enum participant_role {
    PARTICIPANT_VOTER,
    PARTICIPANT_UNSTATED, /* a client, or a server whose file is missing */
    PARTICIPANT_OFF,      /* its configuration says that it does not vote */
    PARTICIPANT_TOOL,     /* no server, but it can list the members */
    PARTICIPANT_OTHER,    /* has the image of the servers, but starts another program */
    PARTICIPANT_MERGED    /* other participants have its items */
};

/* A process in one election, without the items of its other elections. */
struct participant {
    struct process process;
    unsigned evidence;
    enum participant_role role;
    struct member_list listed;
    struct participant *next;
};

struct election {
    const struct profile *profile;
    const char *key, *name; /* what its processes have in common, or ""; for --name */
    struct participant *participants;
    struct election *next;
};

#define FOR_EACH_PARTICIPANT(p, election)                                                          \
    for (const struct participant *p = (election)->participants; p != NULL; p = p->next)

/* elections.c: all elections of the input. `wanted` is the system that the user names, or NULL. */
struct election *elections_find(struct cluster *c, const struct profile *wanted);
/* For an input without elections: an item whose name suggests a system; or NULL. */
const struct item *elections_suspect(struct cluster *c, const char **system);
/* choice.c: sets the election, the store, the system and its version. */
bool election_choose(struct cluster *c);
void election_note_idle_files(struct cluster *c);
/* `3.4` of `v3.4.27-alpine`, or `7` of `7-alpine`; "" if the process does not show its version. */
const char *participant_version(struct cluster *c, const struct profile *profile,
                                const struct participant *participant, const struct item **item);

/* participants.c: joins the files of one member, and finds the role of each process. */
void participants_settle(struct cluster *c, struct election *election);
const struct participant *participant_with(const struct election *election,
                                           enum participant_role role);
/* The item that names a configuration which is not among the input; or NULL. */
const struct item *participant_unread(const struct participant *participant);
/* The same for each item of a participant's process. */
bool names_unread_file(const struct item *item, bool has_own_file);
/* Whether a file configures the process, and not only flags and variables. */
bool has_file(const struct process *process);
/* Says what the system's file has to say about the chosen election. Refuses one without voters. */
bool participants_check(struct cluster *c);

/* owners.c. Whether the file lists the members, and lacks the name that each of them needs. */
bool is_anonymous_file(const struct profile *profile, const struct participant *participant);
/* For such a file in `extends`: the entry of its list that its name, its folder, or a file with an
 * id in that folder names. Otherwise NULL. */
const struct listed *owner_by_path(struct cluster *c, const struct profile *profile,
                                   const struct participant *participant);
/* Whether as many participants list the members as there are. Non-voting members need no file. */
bool has_file_for_each_member(const struct election *election);
/* The order of members' files in `extends`. Always false for `import`, which keeps its order. */
bool precedes_by_path(const struct cluster *c, const struct import_file *a,
                      const struct import_file *b);
/* A stable sort in that order. */
void participants_sort(const struct cluster *c, struct election *election);

/* lists.c: reads the lists that the forms below `key` name. */
struct member_list list_read(struct cluster *c, const struct profile *profile, const char *key,
                             const struct process *process);
const struct listed *list_find(const struct member_list *list, const struct listed *entry);
/* Adds a copy, unless the list has this member. Returns whether it did. */
bool list_add(struct cluster *c, struct member_list *list, const struct listed *entry);
/* Only the host and the port of an address. */
struct member address_of(struct cluster *c, const char *address);
bool is_same_host(const char *a, const char *b);
bool is_numeric_host(const char *host);

/* count.c: the number of nodes and of watchers. `listed` has the voters that the input lists. */
bool cluster_count(struct cluster *c, const struct member_list *listed);
/* Whether the process calls itself like the member. */
bool is_own(struct cluster *c, const struct process *process, const struct member *member);
/* The suggestion, followed by the command that shows the running configuration. */
const char *with_show(struct cluster *c, const char *suggestion);
/* The item's value; 0 if it is no possible number of members. */
uint32_t item_number(const struct item *item);
/* layout.c */
bool cluster_find_layout(struct cluster *c);
/* left_out.c. `effect` is a clause that says what the real cluster does. */
void cluster_find_left_out(struct cluster *c);
/* The first item that shows this setting. `rule` has the keys of an entry of `left_out`, or is
 * NULL. */
const struct item *election_finds(struct cluster *c, const struct election *election,
                                  const struct profile *profile, const char *name,
                                  const struct yaml *rule);
void cluster_leave_out(struct cluster *c, const struct item *item, const char *name,
                       const char *effect);
/* members.c */
bool cluster_find_members(struct cluster *c);
/* settings.c: refuses a value with which the system does not start. */
bool cluster_read_settings(struct cluster *c);
/* values.c. Whether the item has a placeholder or nothing where the system needs a value. */
bool item_is_unfilled(const struct item *item);
/* `all` has an entry for each setting. One error names all that have an item; true if none has. */
bool given_refuse_unfilled(struct cluster *c, const struct given *all);
/* Reads the value of g->item, which is not unfilled, as the system does. */
bool given_read(struct cluster *c, struct given *g);
void given_round(struct cluster *c, const struct given *all, struct given *g);
/* unused.c: notes the lines that name a setting, but did not count. */
void cluster_note_unused(struct cluster *c);

#endif
