/* Misconfigurations of a real cluster, such as a wrong certificate. No simulation has them,
 * and no timeout fixes them. `logs` and `import` find them, and `observed.mistakes` carries them
 * to `tune` and `review`. */
#ifndef CONCLAVE_LANGUAGE_MISCONFIGURATION_H
#define CONCLAVE_LANGUAGE_MISCONFIGURATION_H

#include <stdint.h>

/* X(IDENTIFIER, key, what the errors are about, what to check). The patterns of each kind are in
 * scenarios/systems/errors.logs.yaml. */
#define MISCONFIGURATION_KINDS(X)                                                                  \
    X(TLS, "tls", "certificates",                                                                  \
      "Check the certificates' dates, names and CA, and that both sides use TLS.")                 \
    X(AUTH, "auth", "passwords, keys or permissions",                                              \
      "Check the passwords, keys and permissions that the members use.")                           \
    X(NAME, "name", "a name that does not resolve",                                                \
      "Check the spelling of the names, and resolve them on each member's machine.")               \
    X(ADDRESS, "address", "a wrong or occupied address",                                           \
      "Check the addresses and ports on which the members listen, and those that they advertise.") \
    X(UNREACHABLE, "unreachable", "failed connections",                                            \
      "Check the firewalls, routes and ports between the machines.")                               \
    X(DISK, "disk", "a full, read-only or damaged disk",                                           \
      "Check the free space, the permissions and the health of the data directory.")               \
    X(LIMITS, "limits", "a limit of files, memory or threads",                                     \
      "Check the limits of open files, memory and threads.")                                       \
    X(IDENTITY, "identity", "the id or name of a member or a cluster",                             \
      "Check that each member has its own id and name, and belongs to this cluster.")              \
    X(MEMBERSHIP, "membership", "the list of members",                                             \
      "Check that all members have the same list of members, and that each is on it.")

#define MISCONFIGURATION_KIND_ID(id, key, about, check) MISCONFIGURATION_##id,
enum misconfiguration_kind {
    MISCONFIGURATION_KINDS(MISCONFIGURATION_KIND_ID) MISCONFIGURATION_KIND_COUNT
};
#undef MISCONFIGURATION_KIND_ID

struct misconfiguration_kind_info {
    const char *key, *about, *check;
};
extern const struct misconfiguration_kind_info misconfiguration_kinds[MISCONFIGURATION_KIND_COUNT];

struct misconfiguration_words {
    const char *const *list;
    uint32_t count;
};

struct misconfiguration {
    enum misconfiguration_kind kind;
    /* A clause that can follow "because": "e2 and e3 reject each other's certificates". It never
     * has a secret or the text of a log's line. */
    const char *says;
    struct misconfiguration_words members;  /* as the user calls them */
    struct misconfiguration_words evidence; /* FILE:LINE */
    const char *check; /* sentences about what to check; NULL: those of the kind */
};

/* The likeliest first. */
struct misconfigurations {
    const struct misconfiguration *list;
    uint32_t count;
};

#endif
