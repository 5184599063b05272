#include "analysis/program/learn/learn.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/claims.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/program/learn/refusal.h"
#include "analysis/program/load.h"
#include "analysis/program/server_file/server.h"
#include "analysis/program/server_file/source.h"

#define NO_ROLES "invariants: []\nlogs: [leads: '" FILE_NO_LINE "']\n"
#define GIVEN_MAX 16u /* texts of one option */
#define GIVEN_LENGTH_MAX 300u

static struct arena paths; /* they stay with the program */

/* ---- The file -------------------------------------------------------------------------------- */

static bool is_for_commands(const struct learning *l)
{
    struct bytes text = {0};
    const int error = source_read_whole(l->path, SOURCE_FILE_MAX, &text);
    const bool is_same = error == 0 && text.length > 0 && strstr(text.at, l->heading) != NULL;
    bytes_free(&text);
    return is_same;
}

/* Chooses a path that is free, or whose file is for the same commands. */
static bool choose_path(struct learning *l)
{
    const char *given = l->request->file;
    l->path = given != NULL ? given : arena_format(&paths, "%s.yaml", l->probes.name);
    for (unsigned i = 2; given == NULL && output_exists(l->path) && !is_for_commands(l); i++)
        l->path = arena_format(&paths, "%s-%u.yaml", l->probes.name, i);
    if (!file_name_is_yaml(l->path))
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
    l->keys = arena_format(&l->arena, "name: %s\n%s", l->probes.name, nodes);
    const char *draft = arena_format(&l->arena, "%s" NO_ROLES, l->keys);
    return program_load_server(l->path, draft, l->request->timeout, &l->failure);
}

/* Another shard may have written the same file meanwhile. */
static bool save(struct learning *l, const struct choice *c)
{
    struct output out = {0};
    const char *text
        = arena_format(&l->arena, "%s%s%s", l->heading, l->keys, file_write_roles(&l->probes, c));
    if (!output_open_new(&out, l->path, OUTPUT_ORIGINAL, &l->failure)
        || !output_finish_with(&out, text, &l->failure)) {
        if (!is_for_commands(l))
            return false;
        failure_clear(&l->failure);
    }
    return claims_add(CLAIM_READ, l->path, "--server-file", &l->failure)
           && program_reload(&l->failure);
}

/* ---- Given lines ----------------------------------------------------------------------------- */

static bool add_given(struct learning *l, const char *option, struct learn_texts given,
                      struct statements *set)
{
    if (given.count > GIVEN_MAX)
        return failure_set_user(&l->failure, "%s can be given at most %u times", option, GIVEN_MAX);
    for (unsigned i = 0; i < given.count; i++) {
        const struct span text = {given.texts[i], strlen(given.texts[i])};
        if (strspn(text.text, " ") == text.length || strchr(text.text, '\n') != NULL
            || text.length > GIVEN_LENGTH_MAX)
            return failure_set_user(&l->failure,
                                    "%s needs a part of one line, of at most %u bytes, such as "
                                    "'became leader'",
                                    option, GIVEN_LENGTH_MAX);
        statements_add(set, probes_add_text(&l->probes, text));
    }
    return true;
}

static bool read_given(struct learning *l)
{
    struct probes *p = &l->probes;
    return add_given(l, "--leads", l->request->leads, &p->given_leads)
           && add_given(l, "--steps-down", l->request->steps_down, &p->given_steps_down)
           && (!statements_overlap(&p->given_leads, &p->given_steps_down)
               || failure_set_user(&l->failure, "--leads and --steps-down have the same text"));
}

/* Whether each of the file's patterns for the event is that of a given text, and vice versa. */
static bool has_given_lines(const struct probes *p, enum line_kind kind,
                            const struct statements *given)
{
    const struct line_patterns *patterns = &program_only_server()->patterns;
    struct statements found = {0};
    for (uint32_t k = 0; k < patterns->count && statements_exist(given); k++) {
        const struct line_pattern_facts pattern = line_pattern_at(patterns, k);
        bool is_given = false;
        for (unsigned i = 0; i < p->patterns.count && pattern.kind == kind; i++)
            if (statements_have(given, i)
                && shape_is_of_text(pattern.text, p->patterns.texts[i].text)) {
                statements_add(&found, i);
                is_given = true;
            }
        if (pattern.kind == kind && !is_given)
            return false;
    }
    return memcmp(&found, given, sizeof found) == 0;
}

static bool load_existing(struct learning *l)
{
    const struct probes *p = &l->probes;
    if (!claims_add(CLAIM_READ, l->path, "--server-file", &l->failure)
        || !program_load_server(l->path, NULL, l->request->timeout, &l->failure))
        return false;
    const bool has_leads = has_given_lines(p, LINE_LEADS, &p->given_leads);
    return (has_leads && has_given_lines(p, LINE_STEPS_DOWN, &p->given_steps_down))
           || failure_set_user(&l->failure,
                               "%s exists, and has other lines than %s. Delete it, or name another "
                               "file with --server-file",
                               l->path, has_leads ? "--steps-down" : "--leads");
}

/* ---- Answers --------------------------------------------------------------------------------- */

static const char *const quorums[] = {
    [QUORUM_NEEDED] = "a majority, because no node won without its peers",
    [QUORUM_AFTER_FOUNDER]
    = "a majority, because only one node won without its peers, as a founder does",
    [QUORUM_UNCLEAR]
    = "no quorum, because a node won without its peers, and no failover showed what others need",
    [QUORUM_NOT_NEEDED] = "no quorum, because a node that is no founder won without its peers",
};

static void tell_assumptions(FILE *out, struct learning *l, const struct choice *c)
{
    const bool is_given = l->request->leads.count + l->request->steps_down.count > 0;
    fprintf(out, "%s, and wrote %s:\n",
            is_given ? "Took the given lines, learned the rest from probes"
                     : "Learned these lines from probes",
            l->path);
    file_tell_roles(out, &l->probes, c);
    fprintf(out,
            "Assumed:\n  The cluster has %u nodes. They share localhost, and see this folder, but "
            "each writes to its own disk.\n",
            l->commands.count);
    if (c->has_no_winner) {
        fprintf(out,
                "  No node wins, because the elections went on with every seed, and no node sent "
                "heartbeats.\nAfter a fix, delete %s, so that the leader's line is learned.\n\n",
                l->path);
        return;
    }
    fprintf(out, "  A leader needs %s.\n", quorums[l->probes.quorum]);
    if (c->has_terms)
        fputs("  Each term has at most one leader (`election_safety`).\n", out);
    else if (c->ignores_terms)
        fputs("  So two leaders in one term are not looked for. In Raft, that win is a bug: delete "
              "`needs`,\n  write {term} for the term in `leads`, and add `election_safety` to "
              "`invariants`.\n",
              out);
    else if (!c->needs_nobody)
        fprintf(out, "  Two leaders in one term cannot be found, because %s.\n",
                c->has_successor ? "the leader's line has no term that grows"
                                 : "no failover confirmed a term");
    if (!statements_exist(&c->steps_down))
        fputs("  Split brain and agreement are not checked, because no step-down line is known.\n",
              out);
    fprintf(out, "If any of this is wrong, correct %s, and run the same command again.\n", l->path);
    if (!statements_exist(&c->steps_down))
        refusal_tell_step_down(out, l, c);
    fputc('\n', out);
}

/* False: l->failure says why. *c has no statement if the log cannot be learned. */
static bool choose(struct learning *l, struct choice *c)
{
    const struct server_notes *notes = &l->probes.of[PROBE_CALM].notes;
    if (!learning_probe_calm(l))
        return false;
    if (learning_has_ended_early(l) || notes->obstacle != OBSTACLE_NONE)
        return true;
    if (choice_guess(&l->probes).count > 0) {
        if (!learning_probe_faults(l))
            return false;
        *c = choice_make(&l->probes);
    } else if (notes->has_no_winner && *notes->absent_peer == '\0') {
        *c = choice_without_winner(&l->probes);
    }
    return true;
}

static enum exit_status learn(struct learning *l)
{
    const struct learn_request *r = l->request;
    FILE *out = r->json ? text_err() : text_out();
    struct choice c = {0};
    if (!commands_read(&l->commands, &l->arena, r->commands, r->command_count, &l->failure))
        return cli_fail_with(&l->failure);
    l->probes.name = file_name_algorithm(&l->arena, &l->commands);
    l->heading = file_write_heading(&l->arena, &l->commands);
    if (!read_given(l) || !choose_path(l))
        return cli_fail_with(&l->failure);
    if (output_exists(l->path)) {
        if (!load_existing(l))
            return cli_fail_with(&l->failure);
        if (!r->quiet)
            fprintf(out,
                    "Using %s, which was written for these commands. To learn the lines "
                    "again, delete it.\n",
                    l->path);
        return EXIT_WELL;
    }
    if (!load_draft(l) || !choose(l, &c))
        return cli_fail_with(&l->failure);
    if (!statements_exist(&c.leads) && !statements_exist(&c.stands))
        return refusal_tell(l);
    if (!save(l, &c))
        return cli_fail_with(&l->failure);
    if (!r->quiet)
        tell_assumptions(out, l, &c);
    (void) fflush(stdout);
    return EXIT_WELL;
}

enum exit_status learn_server(const struct learn_request *request)
{
    struct learning *l = memory_array(1, sizeof *l);
    struct progress progress = {seconds_now(), .hidden = request->quiet};
    l->request = request;
    l->probes.arena = &l->arena;
    l->probes.commands = &l->commands;
    l->probes.progress = &progress;
    l->probes.seed = 1;
    progress_set_current(&progress);
    const enum exit_status status = learn(l);
    progress_set_current(NULL);
    probes_free(&l->probes);
    arena_free(&l->arena);
    free(l);
    return status;
}
