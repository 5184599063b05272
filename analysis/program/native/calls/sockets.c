#include "analysis/program/native/calls/sockets.h"

#include <netinet/in.h>
#include <poll.h>
#include <string.h>

#include "analysis/program/native/calls/netlink.h"
#include "analysis/program/native/calls/transfers.h"
#include "analysis/program/native/calls/unix.h"
#include "analysis/program/native/core/trap.h"

#define KNOWN_FLAGS                                                                                \
    (MSG_PEEK | MSG_DONTWAIT | MSG_WAITALL | MSG_NOSIGNAL | MSG_TRUNC | MSG_MORE | MSG_CONFIRM     \
     | MSG_CMSG_CLOEXEC | MSG_EOR)

/* ---- Addresses ------------------------------------------------------------------------------- */

static long read_address(const struct sockaddr_in *address, socklen_t size, struct endpoint *e)
{
    if (size < sizeof *address)
        return -EINVAL;
    *e = (struct endpoint){ntohl(address->sin_addr.s_addr), ntohs(address->sin_port)};
    return address->sin_family == AF_INET ? 0 : -EAFNOSUPPORT;
}

static void write_address(struct endpoint e, void *into, socklen_t *size)
{
    const struct sockaddr_in address = {AF_INET, htons(e.port), {htonl(e.address)}, {0}};
    if (into == NULL)
        return;
    memcpy(into, &address, MIN(*size, sizeof address));
    *size = sizeof address;
}

static long need_port(struct socket *s)
{
    return s->local.port != 0 ? 0 : host_bind(s, s->local);
}

/* ---- The socket as a file -------------------------------------------------------------------- */

long socket_take_error(struct socket *s)
{
    const int error = s->error;
    s->error = 0;
    return -error;
}

static struct socket *first_waiting(const struct socket *listener)
{
    struct socket *first = NULL;
    FOR_EACH (s, machine->sockets)
        if (s->listener == listener && s->established_as != 0
            && (first == NULL || s->established_as < first->established_as))
            first = s;
    return first;
}

static long read_datagram(struct socket *s, char *into, long size, struct transfer *t)
{
    struct packet *p = s->datagrams;
    if (s->error != 0 || p == NULL)
        return s->error != 0 ? socket_take_error(s) : -EAGAIN;
    const long count = MIN(size, p->length);
    if (count > 0)
        memcpy(into, p->bytes, count);
    t->is_message = t->has_peer = true;
    t->whole_length = p->length;
    t->peer = p->from;
    if ((t->flags & MSG_PEEK) == 0) {
        s->datagrams = p->next;
        s->datagram_count--;
        memory_give(p);
    }
    return count;
}

static long read_socket(struct file *f, char *into, long size, struct transfer *t)
{
    struct socket *s = (struct socket *) f;
    struct stream *stream = s->stream;
    if (!s->is_stream)
        return read_datagram(s, into, size, t);
    if (stream == NULL)
        return -ENOTCONN;
    if (stream->in.length == 0) {
        if (stream->got_fin || stream->reads_no_more || size == 0)
            return 0;
        stream->was_read = true;
        return stream->state == STREAM_ENDED ? socket_take_error(s) : -EAGAIN;
    }
    const long count = MIN(size, stream->in.length);
    const bool peeks = (t->flags & MSG_PEEK) != 0;
    if (peeks && (t->flags & MSG_WAITALL) != 0 && count < size) {
        t->is_message = stream->got_fin || stream->state == STREAM_ENDED;
        if (!t->is_message)
            return -EAGAIN;
    }
    memcpy(into, stream->in.at, count);
    if (!peeks)
        buffer_drop(&stream->in, count);
    return count;
}

static long write_datagram(struct socket *s, const char *bytes, long length,
                           const struct transfer *t)
{
    struct packet p = {.kind = PACKET_DATAGRAM, .bytes = bytes, .length = length};
    p.to = t->has_peer ? t->peer : s->remote;
    if (!t->has_peer && !s->is_connected)
        return -EDESTADDRREQ;
    if (length > DATAGRAM_MAX)
        return -EMSGSIZE;
    long result = need_port(s);
    if (result == 0)
        result = host_route(s, &p.from, &p.to);
    if (result == 0)
        host_send_datagram(s, p);
    return result == 0 ? length : result;
}

static long write_socket(struct file *f, const char *bytes, long length, struct transfer *t)
{
    struct socket *s = (struct socket *) f;
    struct stream *stream = s->stream;
    if (s->error != 0)
        return socket_take_error(s);
    if (!s->is_stream)
        return write_datagram(s, bytes, length, t);
    if (stream == NULL || stream->state == STREAM_ENDED || stream->writes_no_more)
        return -EPIPE;
    if (stream->state != STREAM_ESTABLISHED || stream->out.length >= SEND_BUFFER)
        return -EAGAIN;
    length = MIN(length, SEND_BUFFER - stream->out.length);
    buffer_add(&stream->out, bytes, length);
    return length;
}

static int readiness(struct file *f)
{
    const struct socket *s = (struct socket *) f;
    const struct stream *t = s->stream;
    const int error = s->error != 0 ? POLLERR : 0;
    if (!s->is_stream)
        return error | POLLOUT | (s->datagrams != NULL ? POLLIN : 0);
    if (s->listens)
        return first_waiting(s) != NULL ? POLLIN : 0;
    if (t == NULL)
        return POLLOUT | POLLHUP;
    if (t->state != STREAM_ESTABLISHED)
        return t->state == STREAM_ENDED ? error | POLLIN | POLLOUT | POLLHUP | POLLRDHUP : 0;
    const bool is_at_end = t->got_fin || t->reads_no_more;
    return (t->in.length > 0 ? POLLIN : 0) | (is_at_end ? POLLIN | POLLRDHUP : 0)
           | (t->out.length < SEND_BUFFER ? POLLOUT : 0)
           | (is_at_end && t->writes_no_more ? POLLHUP : 0);
}

static long unread(struct file *f)
{
    const struct socket *s = (struct socket *) f;
    return s->stream != NULL      ? s->stream->in.length
           : s->datagrams != NULL ? s->datagrams->length
                                  : 0;
}

static void describe(const struct file *, struct stat *facts)
{
    facts->st_mode = S_IFSOCK | 0777;
}

static void close_socket(struct file *f)
{
    host_close_socket((struct socket *) f);
}

const struct file_type ip_type
    = {read_socket, write_socket, readiness, unread, describe, close_socket};

long socket_type_of(int fd)
{
    const struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    const struct pipe_end *e = descriptor_of_kind(fd, FILE_PIPE);
    if (s != NULL)
        return s->is_stream ? SOCK_STREAM : SOCK_DGRAM;
    if (e != NULL && e->socket_type != 0)
        return e->socket_type;
    return descriptor_file(fd) == NULL ? -EBADF : -ENOTSOCK;
}

static struct pipe_end *unix_socket(int fd)
{
    return socket_type_of(fd) > 0 ? descriptor_of_kind(fd, FILE_PIPE) : NULL;
}

static bool is_netlink(int fd)
{
    return unix_socket(fd) != NULL && unix_socket(fd)->is_netlink;
}

/* The result of a call that this descriptor cannot serve. */
static long refusal(int fd)
{
    return socket_type_of(fd) < 0 ? socket_type_of(fd) : -EINVAL;
}

/* ---- Connections ----------------------------------------------------------------------------- */

static long sys_socket(int family, int type, int protocol)
{
    const int kind = type & ~(SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (family == AF_UNIX && (kind == SOCK_STREAM || kind == SOCK_DGRAM || kind == SOCK_SEQPACKET))
        return descriptor_add(&pipe_make_socket(kind)->file, type);
    if (family == AF_NETLINK)
        return netlink_open(type, protocol);
    if (family == AF_INET6)
        return gap_refuse(EAFNOSUPPORT, "IPv6");
    if (family != AF_INET && family != AF_UNIX)
        return gap_refuse(EAFNOSUPPORT, "the socket family %d", family);
    if (kind != SOCK_STREAM && kind != SOCK_DGRAM)
        return kind == SOCK_RAW ? -EPERM : -ESOCKTNOSUPPORT;
    if (protocol != 0 && protocol != (kind == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP))
        return -EPROTONOSUPPORT;
    struct socket *s = host_add_socket(kind == SOCK_STREAM);
    socket_set_defaults(s);
    return descriptor_add(&s->file, type);
}

static long sys_bind(int fd, const struct sockaddr_in *address, socklen_t size)
{
    struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    struct endpoint local;
    if (is_netlink(fd))
        return 0;
    if (unix_socket(fd) != NULL)
        return unix_bind(unix_socket(fd), address, size);
    const long result = s == NULL ? refusal(fd) : read_address(address, size, &local);
    return result < 0 ? result : host_bind(s, local);
}

static long sys_listen(int fd, unsigned backlog)
{
    struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    if (unix_socket(fd) != NULL && unix_socket(fd)->place.length > 0) {
        unix_socket(fd)->listens = true;
        return 0;
    }
    if (s == NULL || s->stream != NULL)
        return refusal(fd);
    if (!s->is_stream)
        return -EOPNOTSUPP;
    if (need_port(s) != 0 || host_has_listener(s))
        return -EADDRINUSE;
    s->listens = true;
    s->backlog = MIN(backlog, BACKLOG_MAX);
    return 0;
}

static long sys_accept4(int fd, void *address, socklen_t *size, int flags)
{
    struct socket *listener = descriptor_of_kind(fd, FILE_SOCKET), *s = NULL;
    if (listener == NULL)
        return unix_socket(fd) ? unix_accept(unix_socket(fd), address, size, flags) : refusal(fd);
    const long deadline = transfer_deadline(&listener->file, READING);
    long result = listener->is_stream ? 0 : -EOPNOTSUPP;
    file_hold(&listener->file);
    while (result == 0 && (s = first_waiting(listener)) == NULL)
        result = listener->listens ? transfer_wait(&listener->file, 0, deadline) : -EINVAL;
    if (s != NULL) {
        s->listener = NULL;
        write_address(s->remote, address, size);
        result = descriptor_add(&s->file, flags);
    }
    file_let_go();
    return result;
}

static long sys_accept(int fd, void *address, socklen_t *size)
{
    return sys_accept4(fd, address, size, 0);
}

/* After a failure, the socket can try again. */
static long await_connection(struct socket *s, long if_unfinished)
{
    const long deadline = transfer_deadline(&s->file, WRITING);
    long result = 0;
    file_hold(&s->file);
    while (result == 0 && s->stream != NULL && s->stream->state == STREAM_CONNECTING)
        result = transfer_wait(&s->file, 0, deadline);
    if (result == 0 && s->established_as == 0) {
        result = s->error != 0 ? socket_take_error(s) : -ECONNABORTED;
        if (s->stream != NULL)
            stream_free(s->stream);
        s->local.address = s->bound_address;
    }
    s->is_connected = result == 0;
    file_let_go();
    return result == -EAGAIN ? if_unfinished : result;
}

static long sys_connect(int fd, const struct sockaddr_in *address, socklen_t size)
{
    struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    struct endpoint from, to;
    if (s == NULL)
        return unix_socket(fd) ? unix_connect(unix_socket(fd), address, size) : refusal(fd);
    if (address->sin_family == AF_UNSPEC) {
        if (s->is_stream)
            gap_argument("TCP, and the family", AF_UNSPEC);
        s->is_connected = false;
        s->local.address = s->bound_address;
        return 0;
    }
    if (s->is_stream && (s->is_connected || s->listens))
        return -EISCONN;
    if (s->stream != NULL)
        return await_connection(s, -EALREADY);
    long result = read_address(address, size, &to);
    if (result < 0 || (result = need_port(s)) < 0 || (result = host_route(s, &from, &to)) < 0)
        return result;
    s->local = from;
    s->remote = to;
    s->is_connected = !s->is_stream;
    if (!s->is_stream)
        return 0;
    s->other_node = host_other_node(s, to);
    stream_open(s, machine_draw() % 1000000 + 1, STREAM_CONNECTING);
    return await_connection(s, -EINPROGRESS);
}

static long sys_shutdown(int fd, int how)
{
    struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    if (socket_type_of(fd) < 0 || how < SHUT_RD || how > SHUT_RDWR)
        return refusal(fd);
    if (s == NULL) {
        pipe_shut_down(descriptor_of_kind(fd, FILE_PIPE), how != SHUT_WR, how != SHUT_RD);
        return 0;
    }
    if (!s->is_stream && s->is_connected)
        gap_argument("UDP, and the mode", how);
    if (s->listens) {
        s->listens = how == SHUT_WR;
    } else if (s->stream != NULL && s->stream->state == STREAM_CONNECTING) {
        stream_abort(s->stream, ECONNRESET);
    } else if (s->stream != NULL && s->stream->state == STREAM_ESTABLISHED) {
        s->stream->reads_no_more |= how != SHUT_WR;
        s->stream->writes_no_more |= how != SHUT_RD;
    } else {
        return -ENOTCONN;
    }
    file_changed(&s->file);
    return 0;
}

static long sys_getsockname(int fd, void *address, socklen_t *size)
{
    const struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    if (is_netlink(fd))
        return netlink_write_name(address, size);
    if (s == NULL)
        return unix_socket(fd) ? unix_write_name(&unix_socket(fd)->name, address, size)
                               : refusal(fd);
    write_address(s->local, address, size);
    return 0;
}

static long sys_getpeername(int fd, void *address, socklen_t *size)
{
    const struct socket *s = descriptor_of_kind(fd, FILE_SOCKET);
    const struct pipe_end *e = unix_socket(fd);
    if (e != NULL)
        return e->is_connected ? unix_write_name(&e->peer_name, address, size) : -ENOTCONN;
    if (s == NULL)
        return refusal(fd);
    if (s->stream != NULL ? s->stream->state != STREAM_ESTABLISHED : !s->is_connected)
        return -ENOTCONN;
    write_address(s->remote, address, size);
    return 0;
}

/* ---- Messages -------------------------------------------------------------------------------- */

static long check_flags(int fd, int flags)
{
    if ((flags & ~KNOWN_FLAGS) != 0
        || ((flags & MSG_TRUNC) != 0 && socket_type_of(fd) == SOCK_STREAM))
        gap_argument("the flags", flags);
    return MIN(socket_type_of(fd), 0);
}

static long sys_recvmsg(int fd, struct msghdr *m, int flags)
{
    struct transfer t = {.fd = fd, .offset = -1, .flags = flags};
    long result = check_flags(fd, flags);
    if (result < 0 || (result = transfer(READING, m->msg_iov, m->msg_iovlen, &t)) < 0)
        return result;
    if (t.has_peer)
        write_address(t.peer, m->msg_name, &m->msg_namelen);
    else if (is_netlink(fd))
        (void) netlink_write_name(m->msg_name, &m->msg_namelen);
    else
        m->msg_namelen = 0;
    m->msg_flags = t.is_message && t.whole_length > result ? MSG_TRUNC : 0;
    if (t.parcel != NULL)
        unix_unpack(t.parcel, m, flags);
    else
        m->msg_controllen = 0;
    return (flags & MSG_TRUNC) != 0 ? t.whole_length : result;
}

static long sys_sendmsg(int fd, const struct msghdr *m, int flags)
{
    struct transfer t = {.fd = fd, .offset = -1, .flags = flags};
    long result = check_flags(fd, flags);
    if (result == 0 && m->msg_controllen > 0 && unix_socket(fd) == NULL)
        gap_argument("control messages of the length", m->msg_controllen);
    const bool takes_name = socket_type_of(fd) == SOCK_DGRAM && !is_netlink(fd);
    t.has_peer = m->msg_name != NULL && m->msg_namelen > 0 && takes_name;
    if (result == 0 && t.has_peer) /* no Unix socket for datagrams has a name */
        result = unix_socket(fd) ? -ENOENT : read_address(m->msg_name, m->msg_namelen, &t.peer);
    if (result == 0 && m->msg_controllen > 0)
        result = unix_pack(m, &t.parcel);
    if (result == 0)
        result = transfer(WRITING, m->msg_iov, m->msg_iovlen, &t);
    unix_drop(t.parcel);
    return result;
}

static long sys_recvfrom(int fd, void *into, size_t size, int flags, void *address,
                         socklen_t *length)
{
    struct msghdr m
        = {address, address != NULL ? *length : 0, &(struct iovec){into, size}, 1, NULL, 0, 0};
    const long result = sys_recvmsg(fd, &m, flags);
    if (result >= 0 && address != NULL)
        *length = m.msg_namelen;
    return result;
}

static long sys_sendto(int fd, void *bytes, size_t size, int flags, void *address, socklen_t length)
{
    return sys_sendmsg(
        fd, &(struct msghdr){address, length, &(struct iovec){bytes, size}, 1, NULL, 0, 0}, flags);
}

static long sys_sendmmsg(int fd, struct mmsghdr *messages, unsigned count, int flags)
{
    for (unsigned i = 0; i < count; i++) {
        const long result = sys_sendmsg(fd, &messages[i].msg_hdr, flags);
        if (result < 0)
            return i > 0 ? i : result;
        messages[i].msg_len = result;
    }
    return count;
}

CALL_TABLE(socket, CALL(socket), CALL(bind), CALL(listen), CALL(accept), CALL(accept4),
           CALL(connect), CALL(shutdown), CALL(getsockname), CALL(getpeername), CALL(recvmsg),
           CALL(recvfrom), CALL(sendmsg), CALL(sendto), CALL(sendmmsg),
           CALL_AS(recvmmsg, call_is_missing));
