/* The options of sockets, and what a socket tells about the node's two interfaces. */
#include <linux/sockios.h>
#include <net/if.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/pipes.h"
#include "analysis/program/native/calls/sockets.h"
#include "analysis/program/native/calls/transfers.h"
#include "analysis/program/native/core/trap.h"

/* ---- Options --------------------------------------------------------------------------------- */

/* Those with one number. The place in this table is the place in a socket's `options`. */
static const struct {
    int level, name, first_value;
    bool is_flag;
} numbers[OPTION_COUNT] = {
    [OPTION_REUSE_ADDRESS] = {SOL_SOCKET, SO_REUSEADDR, 0, true},
    [OPTION_REUSE_PORT] = {SOL_SOCKET, SO_REUSEPORT, 0, true},
    [OPTION_BROADCAST] = {SOL_SOCKET, SO_BROADCAST, 0, true},
    [OPTION_MULTICAST_ALL] = {IPPROTO_IP, IP_MULTICAST_ALL, 1, true},
    [OPTION_MULTICAST_LOOP] = {IPPROTO_IP, IP_MULTICAST_LOOP, 1, true},
    [OPTION_KEEP_ALIVE] = {SOL_SOCKET, SO_KEEPALIVE, 0, true},
    [OPTION_KEEP_IDLE] = {IPPROTO_TCP, TCP_KEEPIDLE, KEEP_ALIVE_IDLE / SECOND, false},
    [OPTION_KEEP_INTERVAL] = {IPPROTO_TCP, TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL / SECOND, false},
    [OPTION_KEEP_COUNT] = {IPPROTO_TCP, TCP_KEEPCNT, KEEP_ALIVE_COUNT, false},
    [OPTION_USER_TIMEOUT] = {IPPROTO_TCP, TCP_USER_TIMEOUT, 0, false},
    /* These tune what the simulated network lacks: windows, Nagle's algorithm, routers. */
    [OPTION_FIRST_REMEMBERED] = {SOL_SOCKET, SO_SNDBUF, 212992, false},
    {SOL_SOCKET, SO_RCVBUF, 212992, false},
    {SOL_SOCKET, SO_RCVLOWAT, 1, false}, /* a reader wakes at the first byte all the same */
    {SOL_SOCKET, SO_PRIORITY, 0, false},
    {SOL_SOCKET, SO_OOBINLINE, 0, true},
    {IPPROTO_TCP, TCP_NODELAY, 0, true},
    {IPPROTO_TCP, TCP_CORK, 0, true},
    {IPPROTO_TCP, TCP_QUICKACK, 1, true},
    {IPPROTO_IP, IP_TOS, 0, false},
    {IPPROTO_IP, IP_TTL, 64, false},
    {IPPROTO_IP, IP_MULTICAST_TTL, 1, false},
    {IPPROTO_IP, IP_MULTICAST_IF, 0, false},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 0, true},
    {IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT, false},
    {IPPROTO_IP, IP_RECVERR, 0, true},
    {IPPROTO_IP, IP_PKTINFO, 0, true},
};

void socket_set_defaults(struct socket *s)
{
    for (int i = 0; i < OPTION_COUNT; i++)
        s->options[i] = numbers[i].first_value;
}

/* Returns the place in `numbers`, or the error of a kernel that lacks the option. */
static long find_number(int level, int name)
{
    for (int i = 0; i < OPTION_COUNT; i++)
        if (numbers[i].level == level && numbers[i].name == name && name != 0)
            return i;
    return gap_refuse(ENOPROTOOPT, "the socket option %d of level %d", name, level);
}

static bool is_timeout(int level, int name)
{
    return level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO);
}

static long *timeout_of(int fd, int name)
{
    return &descriptor_file(fd)->timeouts[name == SO_RCVTIMEO ? READING : WRITING];
}

static long change_group(struct socket *s, const struct ip_mreq *request, bool joins)
{
    const uint32_t group = ntohl(request->imr_multiaddr.s_addr);
    uint32_t *place = NULL;
    if (!IN_MULTICAST(group))
        return -EINVAL;
    for (uint32_t *at = s->groups; at < s->groups + GROUPS_MAX; at++)
        if (*at == group && joins)
            return -EADDRINUSE;
        else if (*at == (joins ? 0 : group))
            place = at;
    if (place == NULL)
        return joins ? -ENOBUFS : -EADDRNOTAVAIL;
    *place = joins ? group : 0;
    return 0;
}

static long sys_setsockopt(int fd, int level, int name, const void *value, socklen_t size)
{
    struct socket unix_socket = {0}, *s = descriptor_of_kind(fd, FILE_SOCKET);
    if (socket_type_of(fd) < 0)
        return socket_type_of(fd);
    if (s == NULL && level != SOL_SOCKET)
        return -EOPNOTSUPP;
    s = s != NULL ? s : &unix_socket;
    if (is_timeout(level, name)) {
        const struct timeval *t = value;
        if (size < sizeof *t)
            return -EINVAL;
        *timeout_of(fd, name)
            = clocks_join(&(struct timespec){t->tv_sec, t->tv_usec * MICROSECOND});
        return 0;
    }
    if (level == SOL_SOCKET && name == SO_LINGER) {
        const struct linger *linger = value;
        if (size < sizeof *linger)
            return -EINVAL;
        s->options[OPTION_LINGERS] = linger->l_onoff != 0;
        s->options[OPTION_LINGER_TIME] = linger->l_linger;
        return 0;
    }
    if (level == IPPROTO_IP && (name == IP_ADD_MEMBERSHIP || name == IP_DROP_MEMBERSHIP))
        return size < sizeof(struct ip_mreq) ? -EINVAL
                                             : change_group(s, value, name == IP_ADD_MEMBERSHIP);
    if (level == SOL_SOCKET && (name == SO_SNDBUFFORCE || name == SO_RCVBUFFORCE))
        name = name == SO_SNDBUFFORCE ? SO_SNDBUF : SO_RCVBUF;
    const long place = find_number(level, name);
    if (place < 0 || size < (level == IPPROTO_IP ? 1 : sizeof(int)))
        return place < 0 ? place : -EINVAL;
    const int number = size < sizeof(int) ? *(const unsigned char *) value : *(const int *) value;
    const bool is_buffer = level == SOL_SOCKET && (name == SO_SNDBUF || name == SO_RCVBUF);
    if (place >= OPTION_KEEP_IDLE && place <= OPTION_KEEP_COUNT && number < 1)
        return -EINVAL;
    s->options[place] = numbers[place].is_flag ? number != 0
                        : is_buffer            ? 2L * MIN(number, 212992)
                                               : number;
    return 0;
}

static long give(const void *value, socklen_t size, void *into, socklen_t *room)
{
    *room = MIN(*room, size);
    memcpy(into, value, *room);
    return 0;
}

/* A fact that a program cannot set; or -1. */
static int fact_of(int fd, struct socket *s, int name)
{
    const bool is_ip = descriptor_file(fd)->kind == FILE_SOCKET;
    switch (name) {
    case SO_ERROR:
        return -socket_take_error(s);
    case SO_TYPE:
        return socket_type_of(fd);
    case SO_DOMAIN:
        return is_ip ? AF_INET : AF_UNIX;
    case SO_PROTOCOL:
        return !is_ip ? 0 : s->is_stream ? IPPROTO_TCP : IPPROTO_UDP;
    case SO_ACCEPTCONN:
        return is_ip ? s->listens : ((struct pipe_end *) descriptor_file(fd))->listens;
    default:
        return -1;
    }
}

static long sys_getsockopt(int fd, int level, int name, void *into, socklen_t *room)
{
    struct socket unix_socket = {0}, *s = descriptor_of_kind(fd, FILE_SOCKET);
    if (socket_type_of(fd) < 0)
        return socket_type_of(fd);
    if (s == NULL)
        socket_set_defaults(s = &unix_socket);
    if (is_timeout(level, name)) {
        const struct timespec t = clocks_split(*timeout_of(fd, name));
        return give(&(struct timeval){t.tv_sec, t.tv_nsec / MICROSECOND}, sizeof t, into, room);
    }
    if (level == SOL_SOCKET && name == SO_LINGER)
        return give(&(struct linger){s->options[OPTION_LINGERS], s->options[OPTION_LINGER_TIME]},
                    sizeof(struct linger), into, room);
    const int fact = level == SOL_SOCKET ? fact_of(fd, s, name) : -1;
    if (fact >= 0)
        return give(&fact, sizeof fact, into, room);
    const long place = find_number(level, name);
    return place < 0 ? place : give(&(int){s->options[place]}, sizeof(int), into, room);
}

CALL_TABLE(option, CALL(setsockopt), CALL(getsockopt));

/* ---- Interfaces ------------------------------------------------------------------------------ */

static long describe_interface(unsigned command, struct ifreq *r)
{
    int index = INTERFACE_COUNT;
    while (index > 0 && strcmp(r->ifr_name, host_interface(index).name) != 0)
        index--;
    if (index == 0)
        return -ENODEV;
    const struct interface i = host_interface(index);
    uint32_t address = i.address;
    memset(&r->ifr_ifru, 0, sizeof r->ifr_ifru);
    if (command == SIOCGIFFLAGS) {
        r->ifr_flags = i.flags;
    } else if (command == SIOCGIFINDEX) {
        r->ifr_ifindex = i.index;
    } else if (command == SIOCGIFMTU) {
        r->ifr_mtu = i.mtu;
    } else if (command == SIOCGIFHWADDR) {
        address = (i.flags & IFF_LOOPBACK) != 0 ? 0 : htonl(address);
        memcpy(r->ifr_hwaddr.sa_data + 2, &address, sizeof address);
    } else if (command == SIOCGIFADDR || command == SIOCGIFNETMASK || command == SIOCGIFBRDADDR) {
        if (command != SIOCGIFADDR)
            address = command == SIOCGIFNETMASK ? ADDRESS_MASK : i.broadcast;
        memcpy(&r->ifr_addr, &(struct sockaddr_in){AF_INET, 0, {htonl(address)}, {0}},
               sizeof r->ifr_addr);
    } else {
        return gap_refuse_argument(EOPNOTSUPP, "the command", command);
    }
    return 0;
}

static long list_interfaces(struct ifconf *list)
{
    const long room
        = list->ifc_req == NULL ? LONG_MAX : list->ifc_len / (long) sizeof(struct ifreq);
    const long count = MIN(room, INTERFACE_COUNT);
    for (int i = 0; i < count && list->ifc_req != NULL; i++) {
        strcpy(list->ifc_req[i].ifr_name, host_interface(i + 1).name);
        (void) describe_interface(SIOCGIFADDR, &list->ifc_req[i]);
    }
    list->ifc_len = count * sizeof(struct ifreq);
    return 0;
}

long socket_control(struct file *f, unsigned command, void *argument)
{
    const struct stream *stream = ((struct socket *) f)->stream;
    if (command == 0x5411) { /* SIOCOUTQ */
        *(int *) argument = stream != NULL ? stream->out.length : 0;
        return 0;
    }
    if (command >> 8 != SOCK_IOC_TYPE)
        return -ENOTTY;
    if (command < SIOCGIFCONF)
        return gap_refuse_argument(EOPNOTSUPP, "the command", command);
    return command == SIOCGIFCONF ? list_interfaces(argument)
                                  : describe_interface(command, argument);
}
