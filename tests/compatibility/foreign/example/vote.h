/* A small library that elects a leader among servers. It has no relation to simulators. Callbacks
 * give it everything that it needs. */
#ifndef VOTE_H
#define VOTE_H

#include <stdint.h>

#define VOTE_NOBODY (-1)

struct vote_message {
    enum { VOTE_REQUEST, VOTE_ANSWER, VOTE_HEARTBEAT } kind;
    uint64_t term;
    bool granted; /* only in an answer */
};

struct vote_callbacks {
    void (*send)(void *user, int to, const struct vote_message *message);
    int64_t (*time)(void *user); /* in milliseconds; any starting point is fine */
    int (*random)(void *user, int below);
    /* Writes both values to the disk, and returns when they are durable. */
    void (*save)(void *user, uint64_t term, int voted_for);
};

struct vote;

/* Makes one of `servers` servers, which are numbered from 0. `term` and `voted_for` are the last
 * saved values, or 0 and VOTE_NOBODY. The server becomes a candidate if it hears no leader for a
 * random time between `timeout` and twice that, in milliseconds. Returns NULL if memory is out. */
struct vote *vote_new(const struct vote_callbacks *callbacks, void *user, int self, int servers,
                      int timeout, uint64_t term, int voted_for);
void vote_free(struct vote *v);

/* Call this function often, because the library notices a timeout only here. */
void vote_tick(struct vote *v);
void vote_receive(struct vote *v, int from, const struct vote_message *message);

enum vote_role { VOTE_FOLLOWER, VOTE_CANDIDATE, VOTE_LEADER };
enum vote_role vote_role(const struct vote *v);
uint64_t vote_term(const struct vote *v);
int vote_leader(const struct vote *v); /* VOTE_NOBODY: no known leader */

#endif
