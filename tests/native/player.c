/* player SCRIPT NAME does what tests/go/player does, but under the simulated kernel. */
#define _GNU_SOURCE
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define SLACK 50000 /* each sleep ends so many nanoseconds late */
#define IS(name) (strcmp(call, name) == 0)

static int sockets[1 << 16]; /* by port */
static unsigned char data[1 << 20];
static uint32_t peer;

static long open_socket(const char *call, int port)
{
    struct sockaddr_in address = {AF_INET, htons(port), {0}, {0}};
    const int fd = sockets[port]
        = socket(AF_INET, (IS("udp") ? SOCK_DGRAM : SOCK_STREAM) | SOCK_NONBLOCK, 0);
    (void) bind(fd, (struct sockaddr *) &address, sizeof address);
    address.sin_addr.s_addr = htonl(peer);
    return IS("listen") ? listen(fd, 9) : connect(fd, (struct sockaddr *) &address, sizeof address);
}

static long play(const char *call, int port, int number)
{
    const int fd = sockets[port];
    if (IS("accept")) {
        sockets[port] = accept4(fd, NULL, NULL, SOCK_NONBLOCK);
        (void) close(fd);
        return sockets[port] < 0 ? -1 : 0;
    }
    if (IS("write")) {
        for (int i = 0; i < number; i++)
            data[i] = (unsigned char) (i * 7);
        return send(fd, data, (size_t) number, MSG_NOSIGNAL);
    }
    if (IS("read")) {
        const long count = read(fd, data, sizeof data);
        long sum = count;
        for (long i = 0; i < count; i++)
            sum = (sum * 31 + data[i]) % 1000003;
        return sum;
    }
    if (IS("shutdown") || IS("close")) {
        if (getpeername(fd, (struct sockaddr *) data, &(socklen_t){16}) == 0)
            (void) shutdown(fd, SHUT_WR);
        sockets[port] = IS("close") ? close(fd) : fd;
    } else if (IS("linger")) {
        (void) setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    } else if (IS("keep_alive")) {
        (void) setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &(int){1}, sizeof(int));
        (void) setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &number, sizeof number);
    } else if (IS("user_timeout")) {
        (void) setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &number, sizeof number);
    }
    return 0;
}

int main(int count, char **words)
{
    FILE *script = count == 3 ? fopen(words[1], "r") : NULL;
    char at[32], node[32], call[32], port_text[32], number[32];
    if (script == NULL)
        return 2;
    peer = strcmp(words[2], "s1") == 0 ? 0x0a000001 : 0x0a010001;
    while (fscanf(script, "%31s %31s %31s %31s %31s", at, node, call, port_text, number) == 5) {
        const long end = strtol(at, NULL, 10) - SLACK;
        const int port = (int) strtol(port_text, NULL, 10);
        const int opens = IS("listen") || IS("connect") || IS("udp");
        if (strcmp(node, words[2]) != 0 || (!opens && sockets[port] <= 0))
            continue;
        const struct timespec date = {946684800 + end / 1000000000, end % 1000000000};
        (void) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &date, NULL);
        const long result
            = opens ? open_socket(call, port) : play(call, port, (int) strtol(number, NULL, 10));
        printf("= %s %d %ld\n", call, port, result < 0 ? -errno : result);
    }
    (void) fclose(script);
    return pause();
}
