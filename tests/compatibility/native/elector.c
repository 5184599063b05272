/* elector INDEX [QUIRK…]: Raft's election among three nodes, over UDP. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum kind { ASK, GRANT, BEAT };
enum role { FOLLOWER, CANDIDATE, LEADER };
struct message {
    enum kind kind;
    int term, sender;
};

static struct {
    int term, vote;
} stored = {0, -1};
static enum role role;
static int me, network, file;
static long due;
static unsigned seed;
static char **quirks;

static bool has(const char *quirk)
{
    for (char **q = quirks; *q != NULL; q++)
        if (strcmp(*q, quirk) == 0)
            return true;
    return false;
}

static void exit_if(bool condition, const char *reason)
{
    if (condition) {
        printf("fatal: node %d %s in term %d\nbye\n", me, reason, stored.term);
        exit(1);
    }
}

static long now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static struct sockaddr_in address_of(int node)
{
    return (struct sockaddr_in){AF_INET, htons(7000), {htonl(0x0a000001u + (unsigned) node)}};
}

static void tell(int node, enum kind kind)
{
    const struct sockaddr_in to = address_of(node % 3);
    const struct message m = {kind, stored.term, me};
    sendto(network, &m, sizeof m, 0, (const struct sockaddr *) &to, sizeof to);
}

static void become(enum role next, int term, int vote)
{
    exit_if(role == LEADER && has("exits-deposed"), "is deposed");
    if (term != stored.term || vote != stored.vote) {
        stored.term = term;
        stored.vote = vote;
        exit_if(pwrite(file, &stored, sizeof stored, 0) < 0 || fsync(file) != 0, "cannot write");
    }
    if (next != role)
        printf("%s %d\n", (const char *[]){"follower", "candidate", "leader"}[next], term);
    role = next;
    due = role == LEADER ? 0 : now() + 1000 + rand_r(&seed) % 1000;
}

static void receive(struct message m)
{
    if (m.term > stored.term)
        become(FOLLOWER, m.term, -1);
    if (m.term < stored.term)
        return;
    if (m.kind == ASK && stored.vote < 0) {
        become(FOLLOWER, m.term, m.sender);
        tell(m.sender, GRANT);
    } else if (m.kind == GRANT && role == CANDIDATE) {
        become(LEADER, m.term, me);
    } else if (m.kind == BEAT) {
        become(FOLLOWER, m.term, stored.vote);
        due += has("waits") ? 1000000 : 0;
    }
}

int main(int count, char **words)
{
    exit_if(count < 2 || getrandom(&seed, sizeof seed, 0) < 0, "cannot start");
    me = words[1][0] - '0';
    quirks = words + 2;
    seed = has("seeds-seconds") ? (unsigned) time(NULL) : seed;
    setlinebuf(stdout);
    const struct sockaddr_in own = address_of(me);
    network = socket(AF_INET, SOCK_DGRAM, 0);
    exit_if(bind(network, (const struct sockaddr *) &own, sizeof own) != 0, "cannot bind");
    file = open("state", O_RDWR | O_CREAT, 0600);
    sync();
    exit_if(read(file, &stored, sizeof stored) > 0 && has("exits-restarted"), "has restarted");
    become(FOLLOWER, stored.term, stored.vote);
    for (int beats = 0;;) {
        struct message m;
        const long left = due - now();
        if (left > 0 && poll(&(struct pollfd){network, POLLIN}, 1, (int) left) > 0) {
            if (recv(network, &m, sizeof m, 0) > 0)
                receive(m);
            continue;
        }
        exit_if(role == LEADER && ++beats > 3 && has("retires"), "retires");
        if (role == LEADER && beats > 1 && has("names-itself"))
            printf("following %d\n", me);
        if (role == LEADER)
            due = now() + 700;
        else
            become(CANDIDATE, stored.term + 1, me);
        for (int i = 1; i < 3; i++)
            tell(me + i, role == LEADER ? BEAT : ASK);
    }
}
