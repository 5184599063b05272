#include "analysis/program/native/calls/pipes.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>

#include "analysis/program/native/calls/netlink.h"
#include "analysis/program/native/calls/unix.h"
#include "analysis/program/native/core/trap.h"

static long room_in(const struct pipe_end *e)
{
    return (e->socket_type == 0 ? PIPE_SIZE : 212992) - e->in.length;
}

static bool keeps_messages(const struct pipe_end *e)
{
    return e->socket_type == SOCK_DGRAM || e->socket_type == SOCK_SEQPACKET;
}

static long unread(struct file *f)
{
    const struct pipe_end *e = (struct pipe_end *) f;
    long length = e->in.length;
    if (length > 0 && keeps_messages(e))
        memcpy(&length, e->in.at, sizeof length);
    return length;
}

static long read_pipe(struct file *f, char *into, long size, struct transfer *t)
{
    struct pipe_end *e = (struct pipe_end *) f;
    if (!e->is_connected)
        return -EINVAL;
    if (e->in.length == 0)
        return e->reads_no_more || size == 0 ? 0 : -EAGAIN;
    t->is_message = keeps_messages(e);
    t->whole_length = unread(f);
    /* One read takes at most one parcel. */
    struct parcel *parcel = e->parcels;
    size = parcel != NULL ? MIN(size, parcel->end - e->taken) : size;
    const long header = t->is_message ? sizeof(long) : 0, count = MIN(size, t->whole_length);
    const long used = t->is_message ? header + t->whole_length : count;
    const bool was_full = room_in(e) < PIPE_BUF;
    memcpy(into, e->in.at + header, count);
    if ((t->flags & MSG_PEEK) != 0)
        return count;
    buffer_drop(&e->in, used);
    e->taken += used;
    if (parcel != NULL && parcel->begin < e->taken) {
        e->parcels = parcel->next;
        parcel->next = NULL;
        t->parcel = parcel;
    }
    if (e->peer != NULL && was_full)
        file_changed(&e->peer->file);
    return count;
}

static long write_pipe(struct file *f, const char *bytes, long length, struct transfer *t)
{
    struct pipe_end *e = (struct pipe_end *) f, *peer = e->peer;
    if (e->is_netlink)
        return netlink_answer(e, bytes, length);
    if (!e->is_connected)
        return -ENOTCONN;
    if (peer == NULL || e->writes_no_more)
        return peer == NULL && e->socket_type == SOCK_DGRAM ? -ECONNREFUSED : -EPIPE;
    if (room_in(peer) < MIN(length, PIPE_BUF))
        return -EAGAIN;
    const long begin = peer->taken + peer->in.length;
    if (keeps_messages(e))
        buffer_add(&peer->in, &length, sizeof length);
    else
        length = MIN(length, room_in(peer));
    buffer_add(&peer->in, bytes, length);
    if (t->parcel != NULL) {
        t->parcel->begin = begin;
        t->parcel->end = peer->taken + peer->in.length;
        LIST_APPEND(peer->parcels, t->parcel);
        t->parcel = NULL;
    }
    file_changed(&peer->file);
    return length;
}

static int readiness(struct file *f)
{
    const struct pipe_end *e = (struct pipe_end *) f;
    const int in = e->in.length > 0 ? POLLIN : 0;
    const int out = e->peer == NULL || room_in(e->peer) >= PIPE_BUF ? POLLOUT : 0;
    if (!e->is_connected)
        return !e->listens ? POLLOUT | POLLHUP : e->backlog != NULL ? POLLIN : 0;
    if (e->socket_type != 0)
        return in | out | (e->reads_no_more ? POLLIN | POLLRDHUP : 0)
               | (e->reads_no_more && e->writes_no_more ? POLLHUP : 0);
    if ((f->flags & O_ACCMODE) == O_RDONLY)
        return in | (e->peer == NULL ? POLLHUP : 0);
    return out | (e->peer == NULL ? POLLERR : 0);
}

static void describe(const struct file *f, struct stat *facts)
{
    const struct pipe_end *e = (const struct pipe_end *) f;
    facts->st_mode = (e->socket_type == 0 ? S_IFIFO : S_IFSOCK) | e->mode;
}

void pipe_shut_down(struct pipe_end *e, bool reading, bool writing)
{
    e->reads_no_more |= reading;
    e->writes_no_more |= writing;
    file_changed(&e->file);
    if (e->peer == NULL || e->socket_type == SOCK_DGRAM)
        return;
    e->peer->reads_no_more |= writing;
    e->peer->writes_no_more |= reading;
    file_changed(&e->peer->file);
}

static void close_pipe(struct file *f)
{
    struct pipe_end *e = (struct pipe_end *) f;
    pipe_shut_down(e, true, true);
    if (e->peer != NULL)
        e->peer->peer = NULL;
    if (e->place.length > 0)
        LIST_REMOVE(machine->unix_sockets, e);
    FOR_EACH_SAFELY (waiting, e->backlog)
        file_release(&waiting->file);
    unix_drop(e->parcels);
    buffer_free(&e->place);
    buffer_free(&e->in);
    memory_give(e);
}

const struct file_type pipe_type = {read_pipe, write_pipe, readiness, unread, describe, close_pipe};

struct pipe_end *pipe_make_socket(int type)
{
    struct pipe_end *e = file_make(FILE_PIPE, sizeof *e, O_RDWR);
    e->socket_type = type;
    e->mode = type == 0 ? 0600 : 0777;
    return e;
}

void pipe_join(struct pipe_end *one, struct pipe_end *other)
{
    one->peer = other;
    other->peer = one;
    one->peer_name = other->name;
    other->peer_name = one->name;
    one->is_connected = other->is_connected = true;
}

static long make_pair(int socket_type, int flags, int fds[2])
{
    struct pipe_end *first = pipe_make_socket(socket_type), *second = pipe_make_socket(socket_type);
    if (socket_type == 0) {
        first->file.flags = O_RDONLY;
        second->file.flags = O_WRONLY;
    }
    pipe_join(first, second);
    return descriptor_add_pair(&first->file, &second->file, flags, fds);
}

static long sys_pipe2(int fds[2], int flags)
{
    if ((flags & ~(O_CLOEXEC | O_NONBLOCK)) != 0)
        return gap_refuse_argument(EINVAL, "the flags", flags);
    return make_pair(0, flags, fds);
}

static long sys_pipe(int fds[2])
{
    return make_pair(0, 0, fds);
}

static long sys_socketpair(int family, int type, int, int fds[2])
{
    const int kind = type & ~(SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (family != AF_UNIX)
        return -EOPNOTSUPP;
    if (kind != SOCK_STREAM && kind != SOCK_DGRAM && kind != SOCK_SEQPACKET)
        return -ESOCKTNOSUPPORT;
    return make_pair(kind, type, fds);
}

CALL_TABLE(pipe, CALL(pipe), CALL(pipe2), CALL(socketpair));
