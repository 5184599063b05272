#include "analysis/program/server_file/causes.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/process/hosting.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define REFUSALS_MAX ((size_t) 64 * 1024) /* bytes */
#define ROOM_FOR_COUNT 64u                /* for the line that counts the omitted refusals */

static const struct hint {
    const char *signs[6]; /* one of them is in the output, in any case */
    const char *advice;
} hints[] = {
    {{"not yet valid", "NotYetValid", "is not valid until"},
     "A certificate is not yet valid, because the simulated date begins in 2000. In the scenario, "
     "`clock: {offset: 237000h}` moves it to January 2027."},
    {{"run as root", "running as root", "\"root\" execution"},
     "The server refuses to run as root. Add a key such as `user: postgres` to the server file."},
    {{"read-only file system"},
     "A node can write only to ${folder}, /tmp, /run and /dev/shm. Move the server's data and logs "
     "there."},
    {{"No module named", "command not found", ": not found", "cannot open shared object",
      "Could not find or load main class"},
     "A program or a library is missing. A server inherits no variable, so set PATH and the like "
     "under `environment`."},
};

static const struct hint unknown_name
    = {{"Name or service not known", "failure in name resolution", "no such host", "UnknownHost",
        "getaddrinfo E", "DNS resolution failed"},
       "A host name does not resolve. The nodes are n1, n2 and so on. For other names, add a line "
       "such as `hostname: node${number}` to the server file."};

#define FIXED_PATH "A fixed path for data must be changed to one in ${folder} or /tmp."

/* A server that works prints the signs of these two, too. */
static const struct hint wrong_address
    = {{"assign requested address", "EADDRNOTAVAIL", "network is unreachable",
        "no node has that address"},
       "The program uses an address that no node has. Give it ${address} and ${peers:${address}}, "
       "or ports of localhost."};
static const struct hint missing_file
    = {{"can't open file", "Cannot find module", "Unable to access jarfile", "FileNotFound",
        "no such file or directory"},
       "A file is missing. Without the key `folder`, a node starts in an empty folder, and most of "
       "/tmp is hidden. Write `${here}/NAME` for a file beside the server file, or create it with "
       "`files: {NAME: TEXT}`. " FIXED_PATH};

static bool begins_with(struct span line, const char *text)
{
    return line.length >= strlen(text) && memcmp(line.text, text, strlen(text)) == 0;
}

/* The output can have null bytes. */
static bool contains(struct span text, const char *part)
{
    const size_t length = strlen(part);
    for (size_t at = 0; at + length <= text.length; at++)
        if (strncasecmp(text.text + at, part, length) == 0)
            return true;
    return false;
}

static bool is_refusal(struct span line)
{
    return begins_with(line, KERNEL_LINE) && !begins_with(line, KERNEL_LINE_SETUP)
           && contains(line, KERNEL_LINE_REFUSAL);
}

bool causes_is_remark(struct span line)
{
    return begins_with(line, KERNEL_LINE_SETUP) || begins_with(line, KERNEL_LINE KERNEL_SIGN)
           || is_refusal(line);
}

void causes_watch_line(struct bytes *refusals, struct span line)
{
    char entry[SERVER_LINE_SIZE];
    if (!is_refusal(line) || refusals->length > REFUSALS_MAX)
        return;
    const int length = (int) (line.length - strlen(KERNEL_LINE));
    (void) snprintf(entry, sizeof entry, "  - %.*s\n", length < 300 ? length : 300,
                    line.text + strlen(KERNEL_LINE));
    for (char *at = entry; at[1] != '\0'; at++)
        *at = iscntrl((unsigned char) *at) ? ' ' : *at;
    if (refusals->length == 0 || strstr(refusals->at, entry) == NULL)
        bytes_add_text(refusals, entry);
}

static bool has_text(const struct bytes *output, const char *text)
{
    return contains((struct span){output->at, output->length}, text);
}

static bool anybody_printed(const struct hosting *h, const char *text)
{
    for (node_id id = 0; id < scenario_node_total(world_scenario(h->run->world)); id++)
        if (has_text(&h->lives[id].tail, text))
            return true;
    return has_text(&h->mishaps.setup.previous, text) || has_text(&h->mishaps.setup.lines, text);
}

static bool applies(const struct hosting *h, const struct hint *hint)
{
    for (size_t i = 0; i < sizeof hint->signs / sizeof *hint->signs; i++)
        if (hint->signs[i] != NULL && anybody_printed(h, hint->signs[i]))
            return true;
    return false;
}

static void add_hint(struct bytes *out, const char *advice)
{
    bytes_add_text(out, "Likely cause: ");
    bytes_add_text(out, advice);
    bytes_add_text(out, "\n");
}

static bool has_ended_node(const struct hosting *h)
{
    const struct server_notes *notes = h->mishaps.notes;
    return h->failure.set
           || (notes != NULL
               && notes->of[SERVER_EXITED].count + notes->of[SERVER_NOT_STARTED].count > 0);
}

/* What the output of the nodes suggests. */
static void add_printed_hints(const struct hosting *h, struct bytes *out)
{
    if (peers_obstacle(h) != OBSTACLE_NAME && applies(h, &unknown_name))
        add_hint(out, unknown_name.advice);
    for (size_t i = 0; i < sizeof hints / sizeof *hints; i++)
        if (applies(h, &hints[i]))
            add_hint(out, hints[i].advice);
    if (h->mishaps.has_seen_leader)
        return;
    if (applies(h, &wrong_address))
        add_hint(out, wrong_address.advice);
    if (applies(h, &missing_file))
        add_hint(out, h->program->server->beneath == NULL
                          ? missing_file.advice
                          : "A file is missing. Check that it exists, and is not among the files "
                            "of /tmp that a node cannot see. " FIXED_PATH);
}

/* What the silence of the nodes suggests. */
static void add_guesses(const struct hosting *h, struct bytes *out)
{
    if (has_text(&h->mishaps.refusals, KERNEL_LINE_LOCALHOST))
        add_hint(out, "A node has tried a port of localhost that only another node had. If it "
                      "should reach that node, add `localhost: shared` to the server file.");
    if (has_text(&h->lives[0].tail, KERNEL_LINE_EXIT "status 0"))
        add_hint(out, "The command has exited with status 0. All processes of a node end with the "
                      "first one, so a server must stay in the foreground. Or a wrapper script has "
                      "hidden the status of a server that failed.");
    else if (!h->mishaps.has_output && !h->failure.set)
        add_hint(out, "No server has printed anything. It must log to standard output or error, "
                      "without a buffer; Ruby needs `STDOUT.sync = true`. For a log file, write "
                      "`command: [sh, -c, 'ln -sf /dev/stdout FILE; exec COMMAND']`. Or the nodes "
                      "wait for a missing peer; `--set cluster.nodes=N` sets their number.");
    /* Many programs hide the errors of their connections. */
    const bool are_apart = !h->mishaps.has_traffic && world_scenario(h->run->world)->nodes > 1;
    if (are_apart && out->length == 0 && h->mishaps.notes != NULL
        && h->mishaps.notes->of[SERVER_UNMATCHED].count > 0)
        add_hint(out, "No node has sent a packet to another one. For fixed host names, add a line "
                      "such as `hostname: node${number}`. Fixed addresses must be 10.0.0.1, "
                      "10.0.0.2 and so on, or localhost.");
}

static void add_hints(const struct hosting *h, struct bytes *out)
{
    const enum server_obstacle obstacle = peers_obstacle(h);
    /* An obstacle explains why nodes stay apart, but not always why one has ended. */
    if (obstacle == OBSTACLE_NONE || has_ended_node(h))
        add_printed_hints(h, out);
    if (obstacle != OBSTACLE_NONE) {
        bytes_add_text(out, "Likely cause: ");
        peers_explain(h, obstacle, out);
        bytes_add_text(out, "\n");
    } else if (!h->mishaps.has_seen_leader) {
        add_guesses(h, out);
    }
}

static void add_needs(const struct hosting *h, struct bytes *out)
{
    const char *install = h->program->server->install;
    if (install == NULL || h->mishaps.has_seen_leader)
        return;
    bytes_add_text(out, "This server file needs: ");
    bytes_add_text(out, install);
    bytes_add_text(out, "\n");
}

/* The latest refusals are the likeliest causes, so the earliest ones make room. */
static void add_refusals(const struct bytes *refusals, size_t size, struct bytes *out)
{
    const char *first = refusals->at;
    int64_t omitted = 0;
    bytes_add_text(out, "The simulated kernel refused these requests; most programs go on without "
                        "them:\n");
    for (; *first != '\0' && out->length + strlen(first) + ROOM_FOR_COUNT > size; omitted++)
        first = strchr(first, '\n') + 1;
    if (omitted > 0) {
        bytes_add_number(out, "  - (", omitted);
        bytes_add_text(out, " earlier ones: see --trace)\n");
    }
    bytes_add_text(out, first);
}

bool causes_write(const struct hosting *h, char *text, size_t size)
{
    struct bytes all = {0};
    add_hints(h, &all);
    const bool has_hint = all.length > 0;
    add_needs(h, &all);
    if (h->mishaps.refusals.length > 0)
        add_refusals(&h->mishaps.refusals, size, &all);
    (void) snprintf(text, size, "%s", all.length > 0 ? all.at : "");
    bytes_free(&all);
    return has_hint;
}
