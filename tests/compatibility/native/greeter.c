/* greeter NUMBER [QUIRK…]: a Bully of three nodes over UDP on localhost. All nodes greet all, and
 * the highest one that is heard leads. */
#include <arpa/inet.h>
#include <netdb.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define NODES 3
#define PAUSE 250    /* ms between two greetings */
#define TIMEOUT 1000 /* ms */

static char **quirks;
static int me;

static bool has(const char *quirk)
{
    for (char **q = quirks; *q != NULL; q++)
        if (strcmp(*q, quirk) == 0)
            return true;
    return false;
}

static long now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static struct sockaddr_in address_of(int node)
{
    return (struct sockaddr_in){AF_INET, htons((uint16_t) (7000 + node)), {htonl(INADDR_LOOPBACK)}};
}

static int open_port(int type)
{
    const struct sockaddr_in own = address_of(has("takes-first-port") ? 1 : me);
    const int fd = socket(AF_INET, type, 0);
    if (bind(fd, (const struct sockaddr *) &own, sizeof own) != 0)
        exit(1);
    return fd;
}

static void call(int node)
{
    const struct sockaddr_in to = address_of(node);
    const int fd = socket(AF_INET, SOCK_STREAM, 0);
    const struct timeval limit = {has("calls-forever") ? 0 : 8, 0};
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    (void) connect(fd, (const struct sockaddr *) &to, sizeof to);
    close(fd);
}

static void greet_all(int network, int leader)
{
    const bool only_answers = has("answers-leader") && leader > me;
    for (int i = 1; i <= NODES; i++) {
        const struct sockaddr_in to = address_of(i);
        if (i != me && (!only_answers || i == leader))
            sendto(network, &me, sizeof me, 0, (const struct sockaddr *) &to, sizeof to);
    }
}

static void prepare(const char *number)
{
    char name[32];
    struct addrinfo *found;
    snprintf(name, sizeof name, "peer-%s", number);
    if (has("resolves") && getaddrinfo(name, NULL, NULL, &found) != 0)
        exit(1);
    if (has("prompts") && getchar() == EOF)
        exit(1);
    mkdir("logs", 0777);
    if (has("logs-to-file") && freopen("logs/greeter.log", "a+", stdout) == NULL)
        exit(1);
    if (has("appends-data") && freopen("greeter.wal", "a", stderr) == NULL)
        exit(1);
    setlinebuf(stdout);
    listen(open_port(SOCK_STREAM), 100);
    for (const long end = now() + TIMEOUT; has("spins") && now() < end;)
        continue;
    if (has("sends-metrics"))
        call(9);
    if (has("lacks-file")) {
        sleep(1);
        puts("greeter.conf: No such file or directory");
        exit(1);
    }
}

static void follow(int former, int leader)
{
    const bool calls = has("calls") || has("calls-forever");
    if (leader < former && calls)
        call(former);
    if (has("is-silent-at-first") && former == 0)
        return;
    if (has("mentions-leader") && leader != me)
        printf("entering follower state: [Follower] leader-address=%d\n", 7000 + leader);
    else if (has("tags-lines") && leader == me)
        puts(former == 0 ? "[fresh] takes over" : "[seasoned] takes over");
    else if (has("counts-in-german") && leader == me)
        printf("Knoten %d ist jetzt Chef\n", me);
    else if (has("speaks-german") || has("counts-in-german"))
        puts(leader == me ? "bin jetzt Chef (endlich)" : "ordne mich unter");
    else if (has("names-itself") && leader == me)
        printf("Node %d became leader\n", me);
    else if (has("names-successor") && former != 0)
        printf("the leader is %d\n", leader);
    else
        puts(leader == me ? "I am the leader" : "I have a new leader");
}

/* An election every two seconds, and no other traffic. */
static void hold_elections(int network)
{
    for (int term = 1;; term++) {
        int peer, best = me;
        printf("Starting election for term %d\n", term);
        greet_all(network, 0);
        sleep(2);
        while (recv(network, &peer, sizeof peer, MSG_DONTWAIT) > 0)
            best = peer > best ? peer : best;
        printf("Winner: %d\n", best);
    }
}

int main(int count, char **words)
{
    long heard[NODES + 1] = {0};
    if (count < 2)
        return 1;
    me = words[1][0] - '0';
    quirks = words + 2;
    prepare(words[1]);
    const int network = open_port(SOCK_DGRAM);
    if (has("elects-always"))
        hold_elections(network);
    const long ready = now() + TIMEOUT;
    const long timeout = has("is-patient") ? 40 * TIMEOUT : TIMEOUT;
    long due = 0;
    for (int leader = 0;;) {
        int peer = 0, best = me;
        if (poll(&(struct pollfd){network, POLLIN}, 1, PAUSE) > 0
            && recv(network, &peer, sizeof peer, 0) > 0)
            heard[peer] = now();
        if (now() >= due)
            greet_all(network, leader);
        due = now() >= due ? now() + PAUSE : due;
        for (int i = me + 1; i <= NODES; i++)
            if (heard[i] > 0 && (now() - heard[i] < timeout || has("never-suspects")))
                best = i;
        if (has("exits-as-successor") && best == me && leader > me)
            return 0;
        if (has("re-elects") && leader == me && heard[1] > 0 && now() - heard[1] > TIMEOUT) {
            puts("steps down");
            usleep(1000);
            heard[1] = leader = 0;
        }
        const bool waits_for_leader = best != me && peer != best;
        if (now() < ready + (best != me ? PAUSE : 0) || best == leader || waits_for_leader)
            continue;
        const bool hears_highest = me == NODES || now() - heard[NODES] < TIMEOUT;
        if (hears_highest || !has("is-silent-without-highest"))
            follow(leader, best);
        leader = best;
    }
}
