#include "analysis/program/learn/learn.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/claims.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/program/learn/file.h"
#include "analysis/program/load.h"
#include "analysis/program/server_file/source.h"

/* The program's timeouts are unknown, so a probe that shows nothing is repeated for longer. */
#define LENGTH_FIRST (4 * SECOND)
#define LENGTH_FACTOR 4
#define LENGTH_LAST (64 * SECOND)

#define NO_ROLES "invariants: []\nlogs: [leads: '(?!)']\n"

struct learning {
    const struct learn_request *request;
    struct arena arena;
    struct commands commands;
    const char *path;
    const char *heading, *keys; /* the file without its roles */
    struct probes probes;
    struct failure failure;
};

static struct arena paths; /* they stay with the program */

/* ---- The file -------------------------------------------------------------------------------- */

static bool is_for_commands(struct learning *l)
{
    struct bytes text = {0};
    const int error = source_read_whole(l->path, SOURCE_FILE_MAX, &text);
    const bool is_same = error == 0 && text.length > 0 && strstr(text.at, l->heading) != NULL;
    l->arena.failed |= error == ENOMEM;
    bytes_free(&text);
    return is_same;
}

/* Chooses a path that is free, or whose file is for the same commands. */
static bool choose_path(struct learning *l)
{
    const char *given = l->request->file;
    l->path = given != NULL ? given : builder_format(&paths, "%s.yaml", l->probes.name);
    for (unsigned i = 2; given == NULL && output_exists(l->path) && !is_for_commands(l); i++)
        l->path = builder_format(&paths, "%s-%u.yaml", l->probes.name, i);
    if (!arena_check(&paths, &l->failure) || !arena_check(&l->arena, &l->failure))
        return false;
    const char *ending = strrchr(l->path, '.');
    if (ending == NULL || (strcmp(ending, ".yaml") != 0 && strcmp(ending, ".yml") != 0))
        return failure_set_user(&l->failure, "--server-file %s: the name must end in .yaml",
                                l->path);
    if (!output_exists(l->path))
        return output_check(l->path, &l->failure);
    return is_for_commands(l)
           || failure_set_user(&l->failure,
                               "%s exists, and was not written for these commands. Name another "
                               "file with --server-file, or test that one with --program",
                               l->path);
}

static bool load_draft(struct learning *l)
{
    const char *here = source_real_path(&l->arena, ".");
    if (here == NULL)
        return failure_set(&l->failure, "cannot find the working folder: %s", strerror(errno));
    if (strcmp(here, "/") == 0 || strcmp(here, "/tmp") == 0)
        return failure_set_user(
            &l->failure, "the nodes cannot start in %s; move the program into a folder of its own",
            here);
    const char *folder = strchr(l->path, '/') == NULL ? "." : here;
    const char *nodes = file_write_nodes(&l->arena, &l->commands, folder, &l->failure);
    if (nodes == NULL)
        return false;
    l->keys = builder_format(&l->arena, "name: %s\n%s", l->probes.name, nodes);
    const char *draft = builder_format(&l->arena, "%s" NO_ROLES, l->keys);
    return arena_check(&l->arena, &l->failure)
           && program_load_server(l->path, draft, l->request->timeout, &l->failure);
}

/* Another shard may have written the same file meanwhile. */
static bool save(struct learning *l, const struct choice *c)
{
    struct output out = {0};
    const char *text
        = builder_format(&l->arena, "%s%s%s", l->heading, l->keys, file_write_roles(&l->probes, c));
    if (!arena_check(&l->arena, &l->failure))
        return false;
    if (!output_open_new(&out, l->path, &l->failure)
        || !output_finish_with(&out, text, &l->failure)) {
        if (!is_for_commands(l))
            return false;
        failure_clear(&l->failure);
    }
    return claims_add(CLAIM_READ, l->path, "--server-file", &l->failure)
           && program_reload(&l->failure);
}

/* ---- The probes ------------------------------------------------------------------------------ */

static bool has_ended_early(const struct probe *p)
{
    const struct server_note *notes = p->notes.of;
    return notes[SERVER_NOT_STARTED].count + notes[SERVER_STUCK].count
               + notes[SERVER_UNSUPPORTED].count
           > 0;
}

static bool probe_calm(struct learning *l)
{
    struct probes *p = &l->probes;
    for (sim_ns length = LENGTH_FIRST; length <= LENGTH_LAST; length *= LENGTH_FACTOR) {
        if (!probes_run(p, PROBE_CALM, &(struct probe){.length = length}, &l->failure))
            return false;
        const struct heard_line *guess = choice_guess(p);
        const bool is_convincing
            = guess != NULL && (guess->words.leads >= LEADS_SCORE_CLEAR || length > LENGTH_FIRST);
        const bool have_all_exited
            = p->of[PROBE_CALM].notes.of[SERVER_EXITED].count >= p->commands->count;
        if (has_ended_early(&p->of[PROBE_CALM]) || have_all_exited
            || (is_convincing && choice_guess_time(p) < length / 4 * 3))
            break;
    }
    return true;
}

static bool probe_faults(struct learning *l, node_id leader)
{
    struct probes *p = &l->probes;
    const sim_ns calm = p->of[PROBE_CALM].length;
    sim_ns length = calm;
    for (;; length *= LENGTH_FACTOR) {
        /* TCP's backoff can take as long after the heal as the isolation did. */
        const sim_ns end = calm + length * 5 / 2;
        const struct probe plan = {end, leader, calm, calm + length, .restarted_at = end};
        if (!probes_run(p, PROBE_FAILOVER, &plan, &l->failure))
            return false;
        if (choice_sees_failover(p) || length > LENGTH_FIRST)
            break;
    }
    if (!probes_run(p, PROBE_APART, &(struct probe){.length = length}, &l->failure))
        return false;
    const struct choice c = choice_make(p);
    if (!c.needs_nobody || !c.has_successor || c.has_steps_down)
        return true;
    /* Bully keeps two leaders after a heal. The successor yields when the old leader restarts. */
    const struct probe *f = &p->of[PROBE_FAILOVER];
    const struct probe plan
        = {f->length + calm, leader, calm, f->healed_at, .restarted_at = f->length};
    return probes_run(p, PROBE_FAILOVER, &plan, &l->failure);
}

/* ---- Answers --------------------------------------------------------------------------------- */

static void tell_assumptions(FILE *out, const struct learning *l, const struct choice *c)
{
    fprintf(out, "Learned these lines from three probes, and wrote %s:\n", l->path);
    file_tell_roles(out, &l->probes, c);
    fprintf(out,
            "Assumed:\n  The cluster has %u nodes. They share localhost, and see this folder, but "
            "each writes to its own disk.\n",
            l->commands.count);
    fputs(c->needs_nobody
              ? "  A leader needs no quorum, because a node led while all were isolated.\n"
              : "  A leader needs a majority, because no node led while all were isolated.\n",
          out);
    if (c->has_terms)
        fputs("  Each term has at most one leader (`election_safety`).\n", out);
    else if (!c->needs_nobody)
        fprintf(out, "  Two leaders in one term cannot be found, because %s.\n",
                c->has_successor ? "the leader's line has no term that grows"
                                 : "no failover confirmed a term");
    if (!c->has_steps_down)
        fputs("  Split brain and agreement are not checked, because no line showed a step-down.\n",
              out);
    fprintf(out, "If any of this is wrong, correct %s, and run the same command again.\n\n",
            l->path);
}

static void tell_statements_to_add(FILE *out, const struct learning *l)
{
    const struct probe *calm = &l->probes.of[PROBE_CALM];
    const struct heard_line *guess = choice_guess(&l->probes);
    const char *lines = calm->notes.of[SERVER_UNMATCHED].lines;
    if (guess != NULL)
        fprintf(out,
                "The likeliest line was this one, but the probes did not confirm it:\n  | %s\n",
                guess->text.text);
    else if (*lines != '\0')
        fputs(calm->notes.lists_own_lines ? "Only one node printed each of these lines:\n"
                                          : "The last lines of n1 were:\n",
              out);
    for (const char *at = lines; guess == NULL && *at != '\0'; at += strcspn(at, "\n") + 1)
        fprintf(out, "  | %.*s\n", (int) strcspn(at, "\n"), at);
    fputs("If the nodes do elect a leader, print these two lines to standard output, with the term "
          "if there is one:\n"
          "  | became leader in term 3      when this node becomes leader\n"
          "  | became follower in term 4    whenever it stops being leader or candidate\n",
          out);
}

static enum exit_status refuse(struct learning *l)
{
    struct probe *calm = &l->probes.of[PROBE_CALM];
    struct server_notes *notes = &calm->notes;
    FILE *out = text_err();
    if (has_ended_early(calm))
        (void) cli_say("the first probe ended early, so there is nothing to test");
    else
        (void) cli_say("in %s without a fault, no line showed which node leads",
                       phrase_time(calm->length).text);
    notes->of[SERVER_UNMATCHED].count = 0; /* that note is about the draft's pattern */
    if (!server_notes_write(out, notes) && choice_guess(&l->probes) == NULL)
        fputs(notes->causes, out);
    if (!has_ended_early(calm))
        tell_statements_to_add(out, l);
    const enum exit_status status
        = notes->of[SERVER_UNSUPPORTED].count > 0 ? EXIT_MACHINE : EXIT_USAGE;
    if (has_ended_early(calm) && strstr(notes->causes, "Likely cause") == NULL)
        return status; /* no key of a server file is known to help */
    fprintf(out,
            "No server file was written. For other keys or your own patterns, save this as %s, "
            "and run `conclave fuzz --program",
            l->path);
    shell_put_path(out, l->path);
    fputs("`:\n", out);
    (void) fflush(out);
    fprintf(stderr, "%sinvariants: []\nlogs: [leads: 'became leader']\n", l->keys);
    return status;
}

static enum exit_status learn(struct learning *l)
{
    const struct learn_request *r = l->request;
    FILE *out = r->json ? text_err() : text_out();
    if (!commands_read(&l->commands, &l->arena, r->commands, r->command_count, &l->failure))
        return cli_fail_with(&l->failure);
    l->probes.name = file_name_algorithm(&l->arena, &l->commands);
    l->heading = file_write_heading(&l->arena, &l->commands);
    if (!choose_path(l))
        return cli_fail_with(&l->failure);
    if (output_exists(l->path)) {
        if (!r->quiet)
            fprintf(out,
                    "Using %s, which was written for these commands. To learn the lines "
                    "again, delete it.\n",
                    l->path);
        const bool good = claims_add(CLAIM_READ, l->path, "--server-file", &l->failure)
                          && program_load_server(l->path, NULL, r->timeout, &l->failure);
        return good ? EXIT_WELL : cli_fail_with(&l->failure);
    }
    if (!load_draft(l) || !probe_calm(l))
        return cli_fail_with(&l->failure);
    const struct heard_line *guess = choice_guess(&l->probes);
    if (guess == NULL || has_ended_early(&l->probes.of[PROBE_CALM]))
        return refuse(l);
    if (!probe_faults(l, guess->node))
        return cli_fail_with(&l->failure);
    const struct choice c = choice_make(&l->probes);
    if (!c.has_leads)
        return refuse(l);
    if (!save(l, &c))
        return cli_fail_with(&l->failure);
    if (!r->quiet)
        tell_assumptions(out, l, &c);
    (void) fflush(stdout);
    return EXIT_WELL;
}

enum exit_status learn_server(const struct learn_request *request)
{
    struct learning *l = calloc(1, sizeof *l);
    struct progress progress = {seconds_now(), .hidden = request->quiet};
    if (l == NULL)
        return cli_fail(EXIT_MACHINE, "out of memory");
    l->request = request;
    l->probes.arena = &l->arena;
    l->probes.commands = &l->commands;
    l->probes.progress = &progress;
    const enum exit_status status = learn(l);
    probes_free(&l->probes);
    arena_free(&l->arena);
    free(l);
    return status;
}
