#include "analysis/program/server_file/peers.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/process/hosting.h"
#include "analysis/program/protocol/reading.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define DIGITS "0123456789"

/* ---- The kernel's lines ---------------------------------------------------------------------- */

/* Copies what follows the prefix. False: the line has another one. */
static bool read_sign(struct span line, const char *prefix, char value[SERVER_NAME_SIZE])
{
    const size_t length = strlen(prefix);
    if (line.length < length || memcmp(line.text, prefix, length) != 0)
        return false;
    (void) snprintf(value, SERVER_NAME_SIZE, "%.*s", (int) (line.length - length),
                    line.text + length);
    return true;
}

/* Where the first number of a name begins; or its end. */
static const char *number_in(const char *name)
{
    return name + strcspn(name, DIGITS);
}

/* The names of members have numbers, and the lowest one tells how they count. */
static long rank_of_name(const char *name)
{
    return *number_in(name) != '\0' ? strtol(number_in(name), NULL, 10) : LONG_MAX;
}

static void note_port(struct peers *p, node_id node, uint32_t port)
{
    for (uint32_t i = 0; i < p->missed_port_count; i++)
        if (p->missed_ports[i].port == port)
            return;
    if (p->missed_port_count < PEERS_PORTS_MAX)
        p->missed_ports[p->missed_port_count++] = (struct missed_port){port, node};
}

/* Most programs open their log before their data. */
static void note_appended_file(struct peers *p, node_id node, const char name[SERVER_NAME_SIZE])
{
    if (strlen(name) + 1 == SERVER_NAME_SIZE || strcmp(name, p->log_files[node]) == 0)
        return;
    if (*p->log_files[node] == '\0')
        memcpy(p->log_files[node], name, SERVER_NAME_SIZE);
    else if (node == 0 && *p->second_file == '\0')
        memcpy(p->second_file, name, SERVER_NAME_SIZE);
}

void peers_watch_line(struct hosting *h, struct span line)
{
    struct peers *p = &h->peers;
    char value[SERVER_NAME_SIZE];
    if (h->turn.node >= conduct_count_members(h))
        return;
    if (read_sign(line, KERNEL_LINE KERNEL_SIGN_PORT, value)) {
        note_port(p, h->turn.node, (uint32_t) strtoul(value, NULL, 10));
    } else if (read_sign(line, KERNEL_LINE KERNEL_SIGN_LOG, value)) {
        note_appended_file(p, h->turn.node, value);
    } else if (read_sign(line, KERNEL_LINE KERNEL_SIGN_ADDRESS, value)) {
        memcpy(p->unknown_address, value, sizeof value);
    } else if (read_sign(line, KERNEL_LINE KERNEL_SIGN_TERMINAL, value) && !p->reads_terminal) {
        p->reads_terminal = true;
        p->reader = h->turn.node;
    } else if (read_sign(line, KERNEL_LINE KERNEL_SIGN_NAME, value)
               && (*p->unknown_name == '\0'
                   || rank_of_name(value) < rank_of_name(p->unknown_name))) {
        memcpy(p->unknown_name, value, sizeof value);
        p->asker = h->turn.node;
    }
}

/* ---- Waits ----------------------------------------------------------------------------------- */

/* A wait for a service gets no length. */
static bool read_wait(struct hosting *h, struct json_span object, struct peer_wait *wait)
{
    enum { FOR, CONNECTS, PEER, COUNT };
    static const char *const keys[COUNT + 1] = {"for", "connects", "peer"};
    struct json_span v[COUNT] = {{0}};
    uint64_t number = 0;
    sim_ns length;
    *wait = (struct peer_wait){0};
    if (object.at == NULL)
        return true;
    if (!reading_object(object, "a wait", keys, v, &h->failure)
        || !reading_time(v[FOR], "`for`", &length, &h->failure))
        return false;
    const bool is_member
        = v[PEER].length > 3 && v[PEER].at[1] == 'n'
          && json_span_count((struct json_span){v[PEER].at + 2, v[PEER].length - 3},
                             conduct_count_members(h), &number);
    if (!is_member || number == 0)
        return true;
    /* The peer can have used another connection meanwhile. */
    const sim_ns silence = h->turn.at - h->conduct.members[h->turn.node].heard_at[number - 1];
    *wait = (struct peer_wait){length < silence ? length : silence, h->turn.at, h->turn.node,
                               (uint32_t) number - 1, v[CONNECTS].at != NULL};
    return true;
}

bool peers_note_waits(struct hosting *h, struct json_span waited, struct json_span waits)
{
    struct peers *p = &h->peers;
    struct peer_wait ended;
    if (h->program->server == NULL || h->turn.node >= conduct_count_members(h))
        return true;
    if (!read_wait(h, waited, &ended) || !read_wait(h, waits, &p->open_waits[h->turn.node]))
        return false;
    const bool is_outdated = p->ended_wait.until <= h->conduct.elected_at;
    if (ended.length > (is_outdated ? 0 : p->ended_wait.length))
        p->ended_wait = ended;
    return true;
}

/* A node that waits gets few events, so its last answer can be old. */
static struct peer_wait longest_open_wait(const struct hosting *h)
{
    const sim_ns now = world_now(h->run->world);
    struct peer_wait longest = {0};
    for (node_id id = 0; id < conduct_count_members(h); id++) {
        struct peer_wait wait = h->peers.open_waits[id];
        if (wait.length == 0 || !world_is_running(h->run->world, id))
            continue;
        wait.length += now - wait.until;
        wait.until = now;
        longest = wait.length > longest.length ? wait : longest;
    }
    return longest;
}

/* ---- Obstacles ------------------------------------------------------------------------------- */

enum server_obstacle peers_obstacle(const struct hosting *h)
{
    const bool shares_localhost = h->program->server->localhost == LOCALHOST_SHARED;
    if (h->conduct.has_traffic || conduct_count_members(h) < 2)
        return OBSTACLE_NONE;
    if (*h->peers.unknown_name != '\0')
        return OBSTACLE_NAME;
    if (shares_localhost && ports_bound_by_several(&h->ports) != 0)
        return OBSTACLE_PORT;
    return h->peers.reads_terminal ? OBSTACLE_TERMINAL : OBSTACLE_NONE;
}

/* The value of `hostname` that gives a member the unknown name; or "". */
static void write_hostname(const struct hosting *h, char text[SERVER_NAME_SIZE])
{
    const char *name = h->peers.unknown_name, *number = number_in(name);
    const long rank = rank_of_name(name);
    const bool is_padded = *number == '0' && strspn(number, DIGITS) > 1;
    *text = '\0';
    if (rank <= conduct_count_members(h) && strlen(name) + sizeof "${number}" < SERVER_NAME_SIZE)
        (void) snprintf(text, SERVER_NAME_SIZE, "%.*s${%s}%s", (int) (number - name) + is_padded,
                        name, rank == 0 ? "index" : "number", number + strspn(number, DIGITS));
}

void peers_explain(const struct hosting *h, enum server_obstacle obstacle, struct bytes *out)
{
    char hostname[SERVER_NAME_SIZE];
    write_hostname(h, hostname);
    if (obstacle == OBSTACLE_NAME) {
        bytes_add_number(out, "n", h->peers.asker + 1);
        bytes_add_text(out, " looks up the host name ");
        bytes_add_text(out, h->peers.unknown_name);
        bytes_add_text(out, ", which no node has. The nodes are n1, n2 and so on. For other names, "
                            "add a line such as `hostname: ");
        bytes_add_text(out, *hostname != '\0' ? hostname : "node${number}");
        bytes_add_text(out,
                       "` to the server file, or HOSTNAME=NAME before each command of --node.");
    } else if (obstacle == OBSTACLE_PORT) {
        bytes_add_number(out, "Several nodes have bound the port ",
                         ports_bound_by_several(&h->ports));
        bytes_add_text(out, ". Each node has its own machine, so the first free port is the same "
                            "for all. Give each node its port as an argument or a variable.");
    } else if (obstacle == OBSTACLE_TERMINAL) {
        bytes_add_number(out, "n", h->peers.reader + 1);
        bytes_add_text(out, " reads the terminal (standard input), where nobody types. Remove "
                            "that prompt, or give the input in the command.");
    }
}

/* ---- The end --------------------------------------------------------------------------------- */

static void find_absent_peer(const struct hosting *h, char text[SERVER_LINE_SIZE])
{
    const struct peers *p = &h->peers;
    for (const struct missed_port *m = p->missed_ports; m < p->missed_ports + p->missed_port_count;
         m++)
        if (!ports_have(&h->ports, m->port))
            (void) snprintf(text, SERVER_LINE_SIZE,
                            "n%u also calls localhost:%u, which no node has bound", m->node + 1u,
                            m->port);
    if (*p->unknown_name != '\0')
        (void) snprintf(text, SERVER_LINE_SIZE, "n%u also looks up %s, which no node is called",
                        p->asker + 1u, p->unknown_name);
    if (*p->unknown_address != '\0')
        (void) snprintf(text, SERVER_LINE_SIZE, "a node also calls %s, which no node has",
                        p->unknown_address);
}

void peers_judge(const struct hosting *h, struct server_notes *notes)
{
    notes->ended_wait = h->peers.ended_wait;
    notes->open_wait = longest_open_wait(h);
    notes->obstacle = peers_obstacle(h);
    memcpy(notes->log_files, h->peers.log_files, sizeof notes->log_files);
    memcpy(notes->second_file, h->peers.second_file, sizeof notes->second_file);
    write_hostname(h, notes->hostname);
    find_absent_peer(h, notes->absent_peer);
}
