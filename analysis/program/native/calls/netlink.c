#include "analysis/program/native/calls/netlink.h"

#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <string.h>

#include <linux/rtnetlink.h>

#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/network/host.h"

#define PREFIX_LENGTH 8

long netlink_open(int type, int protocol)
{
    if (protocol != NETLINK_ROUTE)
        return gap_refuse(EPROTONOSUPPORT, "the netlink protocol %d", protocol);
    struct pipe_end *e = pipe_make_socket(SOCK_DGRAM);
    e->is_netlink = e->is_connected = true;
    return descriptor_add(&e->file, type);
}

long netlink_write_name(void *into, socklen_t *size)
{
    const struct sockaddr_nl name = {.nl_family = AF_NETLINK};
    if (into != NULL) {
        memcpy(into, &name, MIN(*size, sizeof name));
        *size = sizeof name;
    }
    return 0;
}

static void add_attribute(struct buffer *b, int type, const void *value, long size)
{
    buffer_add(b, &(struct rtattr){RTA_LENGTH(size), type}, sizeof(struct rtattr));
    buffer_add(b, value, size);
    buffer_add(b, "\0\0\0", RTA_ALIGN(size) - size);
}

static void add_link(struct buffer *b, struct interface i)
{
    const struct ifinfomsg head = {.ifi_type = i.broadcast != 0 ? ARPHRD_ETHER : ARPHRD_LOOPBACK,
                                   .ifi_index = i.index,
                                   .ifi_flags = i.flags};
    buffer_add(b, &head, sizeof head);
    add_attribute(b, IFLA_IFNAME, i.name, strlen(i.name) + 1);
    add_attribute(b, IFLA_MTU, &i.mtu, sizeof i.mtu);
}

static void add_address(struct buffer *b, struct interface i)
{
    const struct ifaddrmsg head = {AF_INET, PREFIX_LENGTH, 0, 0, i.index};
    const uint32_t address = htonl(i.address), broadcast = htonl(i.broadcast);
    buffer_add(b, &head, sizeof head);
    add_attribute(b, IFA_ADDRESS, &address, sizeof address);
    add_attribute(b, IFA_LOCAL, &address, sizeof address);
    if (broadcast != 0)
        add_attribute(b, IFA_BROADCAST, &broadcast, sizeof broadcast);
    add_attribute(b, IFA_LABEL, i.name, strlen(i.name) + 1);
}

/* Sends the body as one datagram, and frees it. */
static void reply(struct pipe_end *e, int type, int sequence, struct buffer *body)
{
    const long length = NLMSG_LENGTH(body->length);
    buffer_add(&e->in, &length, sizeof length);
    buffer_add(&e->in, &(struct nlmsghdr){length, type, NLM_F_MULTI, sequence, 0}, NLMSG_HDRLEN);
    buffer_add(&e->in, body->at, body->length);
    buffer_free(body);
}

long netlink_answer(struct pipe_end *e, const char *request, long length)
{
    struct nlmsghdr asked;
    struct buffer body = {0};
    if (length <= NLMSG_HDRLEN)
        return -EINVAL;
    memcpy(&asked, request, sizeof asked);
    const bool is_get = asked.nlmsg_type % 4 == RTM_GETLINK % 4; /* after NEW and DEL */
    if (!is_get || (asked.nlmsg_flags & NLM_F_DUMP) != NLM_F_DUMP)
        return gap_refuse(EPERM, "the netlink request %d", asked.nlmsg_type);
    for (int index = 1; index <= INTERFACE_COUNT; index++)
        if (asked.nlmsg_type == RTM_GETLINK) {
            add_link(&body, host_interface(index));
            reply(e, RTM_NEWLINK, asked.nlmsg_seq, &body);
        } else if (asked.nlmsg_type == RTM_GETADDR && request[NLMSG_HDRLEN] != AF_INET6) {
            add_address(&body, host_interface(index));
            reply(e, RTM_NEWADDR, asked.nlmsg_seq, &body);
        }
    buffer_add(&body, &(int){0}, sizeof(int));
    reply(e, NLMSG_DONE, asked.nlmsg_seq, &body);
    file_changed(&e->file);
    return length;
}
