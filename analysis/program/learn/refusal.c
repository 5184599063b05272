#include "analysis/program/learn/refusal.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/program/learn/parts.h"

#define LINES_SHOWN 4u

/* How the command to paste differs from the user's. NULL keeps what the user has given. */
struct proposal {
    const char *leads, *steps_down;
    const char *hostname;   /* with ${number} or ${index} */
    const char *input;      /* a command whose output each node reads */
    bool shows_log_files;   /* of the calm probe */
    const char *first_line; /* which `first_leader` prints before it starts */
    node_id first_leader;
};

/* ---- The command ----------------------------------------------------------------------------- */

static const char *hostname_of(struct arena *arena, const char *pattern, node_id node)
{
    const char *number = strstr(pattern, "${");
    const unsigned first = strstr(pattern, "${index}") != NULL ? 0 : 1;
    return arena_format(arena, "HOSTNAME=%.*s%u%s", (int) (number - pattern), pattern, first + node,
                        strchr(number, '}') + 1);
}

/* The words of the program, inside a shell if the proposal needs one. */
static void write_program(FILE *out, struct learning *l, const struct proposal *p, node_id node)
{
    const struct node_command *c = &l->commands.of[node];
    const bool prints = p->first_line != NULL && node == p->first_leader;
    const char *log = p->shows_log_files ? l->probes.of[PROBE_CALM].notes.log_files[node] : "";
    if (!prints && p->input == NULL && *log == '\0') {
        for (unsigned i = c->variable_count; i < c->count; i++)
            shell_put_word(out, c->words[i]);
        return;
    }
    struct builder b;
    FILE *script = builder_open(&b, &l->arena);
    if (prints) {
        fputs("echo", script);
        shell_put_word(script, p->first_line);
        fputs("; ", script);
    }
    const char *slash = strrchr(log, '/');
    if (slash != NULL && slash > log) { /* the program may create the folder itself */
        fputs("mkdir -p", script);
        shell_put_path(script, arena_format(&l->arena, "%.*s", (int) (slash - log), log));
        fputs("; ", script);
    }
    if (*log != '\0') {
        fputs("ln -sf /dev/stdout", script);
        shell_put_path(script, log);
        fputs("; ", script);
    }
    fputs("exec", script);
    for (unsigned i = c->variable_count; i < c->count; i++)
        shell_put_word(script, c->words[i]);
    if (p->input != NULL)
        fprintf(script, " < <(%s)", p->input);
    const char *text = builder_close(&b);
    /* Double quotes read better inside the single ones of --node. */
    fputs(" bash -c \"", out);
    for (; *text != '\0'; text++)
        fprintf(out, strchr("\"$`\\", *text) != NULL ? "\\%c" : "%c", *text);
    fputc('"', out);
}

static const char *command_of(struct learning *l, const struct proposal *p, node_id node)
{
    const struct node_command *c = &l->commands.of[node];
    struct builder b;
    FILE *out = builder_open(&b, &l->arena);
    for (unsigned i = 0; i < c->variable_count; i++) {
        const char *value = strchr(c->words[i], '=') + 1;
        struct builder quoted;
        shell_put_word(builder_open(&quoted, &l->arena), value);
        const char *word = builder_close(&quoted);
        fprintf(out, " %.*s%s", (int) (value - c->words[i]), c->words[i], word + (*word == ' '));
    }
    if (p->hostname != NULL)
        fprintf(out, " %s", hostname_of(&l->arena, p->hostname, node));
    write_program(out, l, p, node);
    const char *text = builder_close(&b);
    return text + (*text == ' ');
}

static void put_option(FILE *out, const char *name, const char *value)
{
    if (value == NULL)
        return;
    fprintf(out, " %s", name);
    shell_put_word(out, value);
}

static void put_texts(FILE *out, const char *name, struct learn_texts given, const char *instead)
{
    put_option(out, name, instead);
    for (unsigned i = 0; instead == NULL && i < given.count; i++)
        put_option(out, name, given.texts[i]);
}

static void write_command(FILE *out, struct learning *l, const struct proposal *p)
{
    const struct learn_request *r = l->request;
    const bool changes_nodes
        = p->hostname != NULL || p->input != NULL || p->first_line != NULL || p->shows_log_files;
    fputs("conclave fuzz", out);
    for (unsigned i = 0; i < (changes_nodes ? l->commands.count : r->command_count); i++)
        put_option(out, "--node", changes_nodes ? command_of(l, p, i) : r->commands[i]);
    put_texts(out, "--leads", r->leads, p->leads);
    put_texts(out, "--steps-down", r->steps_down, p->steps_down);
    put_option(out, "--server-file", r->file);
    put_option(out, "--program-timeout", r->timeout_text);
    fputc('\n', out);
}

static void propose(struct learning *l, const char *introduction, const struct proposal *p)
{
    fprintf(text_err(), "No server file was written. %s:\n  ", introduction);
    write_command(text_err(), l, p);
}

static void quote(FILE *out, const struct heard_line *line)
{
    fputs("  | ", out);
    file_write_example(out, line->text, false);
}

/* ---- The nodes do not work together ---------------------------------------------------------- */

static void offer_draft(const struct learning *l)
{
    FILE *out = text_err();
    fprintf(out, "No server file was written. To change its keys, save this as %s:\n", l->path);
    (void) fflush(out);
    fprintf(stderr, "%sinvariants: []\nlogs: [leads: 'A PART OF THE LINE OF A NEW LEADER']\n",
            l->keys);
    fputs("Then run:\n  conclave fuzz --program", out);
    shell_put_path(out, l->path);
    fputc('\n', out);
}

static enum exit_status refuse_nodes(struct learning *l)
{
    const struct probe *calm = &l->probes.of[PROBE_CALM];
    const struct server_notes *notes = &calm->notes;
    if (learning_has_ended_early(l))
        (void) cli_say("the first probe ended early, so there is nothing to test");
    else
        (void) cli_say("in %s without a fault, the nodes exchanged no data",
                       phrase_time(calm->length).text);
    if (!server_notes_write(text_err(), notes))
        fputs(notes->causes, text_err());
    if (notes->obstacle == OBSTACLE_NAME && *notes->hostname != '\0')
        propose(l, "This command names the nodes", &(struct proposal){.hostname = notes->hostname});
    else if (notes->obstacle == OBSTACLE_TERMINAL)
        propose(l, "This command presses Enter; put any other input after `echo`",
                &(struct proposal){.input = "echo; sleep infinity"});
    else if (notes->obstacle != OBSTACLE_PORT && notes->has_likely_cause)
        offer_draft(l);
    return notes->of[SERVER_UNSUPPORTED].count > 0 ? EXIT_MACHINE : EXIT_USAGE;
}

/* ---- No line shows the leader ---------------------------------------------------------------- */

struct suggestions {
    unsigned leads[LINES_SHOWN], count;
    bool is_confirmed;                  /* a successor has printed the first one */
    const char *steps_down;             /* or NULL */
    const struct heard_line *successor; /* of a first leader that has printed no line; or NULL */
};

static void assume_given(struct probes *p, unsigned statement)
{
    p->given_leads = (struct statements){0};
    statements_add(&p->given_leads, statement);
}

static void rank_texts(struct probes *p, struct suggestions *s)
{
    s->count = parts_of_leader(p, s->leads, LINES_SHOWN);
    s->is_confirmed = s->count > 0 && parts_show_failover(p, s->leads[0]);
}

/* Probes the likeliest text as if the user had given it. False: l->failure says why. */
static bool find_texts(struct learning *l, struct suggestions *s)
{
    struct probes *p = &l->probes;
    p->given_leads = (struct statements){0};
    if (parts_of_leader(p, s->leads, 1) > 0)
        assume_given(p, s->leads[0]);
    if (choice_guess(p).count > 0 && !learning_probe_faults(l))
        return false;
    rank_texts(p, s);
    if (s->count == 0)
        return true;
    assume_given(p, s->leads[0]);
    const struct choice c = choice_make(p);
    const unsigned step_down
        = statements_exist(&c.steps_down) ? NO_STATEMENT : parts_of_step_down(p, &c);
    s->steps_down = step_down != NO_STATEMENT ? p->statements[step_down].text : NULL;
    return true;
}

/* Without heartbeats, only the end of a process starts an election. The highest node is the
 * likeliest one to lead. */
static bool kill_in_turn(struct learning *l, struct suggestions *s)
{
    struct probes *p = &l->probes;
    const node_id hub = p->of[PROBE_CALM].hub;
    for (node_id id = l->commands.count; id-- > 0 && s->successor == NULL && !s->is_confirmed;) {
        if (hub != NODE_NONE && id != hub)
            continue;
        if (!learning_probe_kill(l, id))
            return false;
        s->successor = choice_only_successor(p);
        rank_texts(p, s);
        s->steps_down = NULL; /* the texts may have another order now */
    }
    return true;
}

/* The part of a line that says best that a node leads, without numbers and names. */
static const char *plain_claim(struct learning *l, struct span line)
{
    struct span best = {"", 0};
    int best_score = 0;
    for (size_t at = 0; at < line.length;) {
        const struct span part = shape_next_part(line, &at, &l->commands);
        const int score = role_words_read(part).leads;
        if (score > best_score || (score == best_score && part.length > best.length)) {
            best = part;
            best_score = score;
        }
    }
    return arena_format(&l->arena, "%.*s", (int) best.length, best.text);
}

static void tell_silent_leader(struct learning *l, const struct heard_line *successor)
{
    const char *claim = plain_claim(l, successor->text);
    const node_id first = l->probes.of[PROBE_KILL].isolated;
    (void) cli_say("no node claimed the lead at the start, but after n%u was killed, n%u printed:",
                   first + 1u, successor->node + 1u);
    quote(text_err(), successor);
    propose(l,
            arena_format(&l->arena,
                         "n%u seems to lead from its start without a line. Print that line there "
                         "too, or let this command do so",
                         first + 1u),
            &(struct proposal){.leads = claim, .first_line = claim, .first_leader = first});
}

static void tell_missing_line(const struct learning *l, struct objection objection)
{
    const struct probe *calm = &l->probes.of[PROBE_CALM];
    if (objection.reason != NULL)
        (void) cli_say("%s:", objection.reason);
    else if (l->request->leads.count > 0)
        (void) cli_say("in %s without a fault, no line had the text of --leads, such as `%s`",
                       phrase_time(calm->length).text, l->request->leads.texts[0]);
    else
        (void) cli_say("in %s without a fault, no node claimed the lead in a line that Conclave "
                       "understands",
                       phrase_time(calm->length).text);
    if (objection.reason != NULL)
        quote(text_err(), objection.line);
    if (!server_notes_write(text_err(), &calm->notes) && calm->lines == NULL)
        fputs(calm->notes.causes, text_err());
    if (*calm->notes.absent_peer != '\0')
        fprintf(text_err(), "The cluster may need more nodes: %s.\n", calm->notes.absent_peer);
}

static void tell_last_lines(const struct server_note *unmatched)
{
    if (*unmatched->lines != '\0')
        fputs("Some of the last lines were:\n", text_err());
    for (const char *at = unmatched->lines; *at != '\0'; at += strcspn(at, "\n") + 1)
        fprintf(text_err(), "  | %.*s\n", (int) strcspn(at, "\n"), at);
}

static enum exit_status refuse_lines(struct learning *l)
{
    const struct probes *p = &l->probes;
    const struct objection objection = choice_object(p);
    struct suggestions s = {0};
    if (!find_texts(l, &s))
        return cli_fail_with(&l->failure);
    if (!kill_in_turn(l, &s))
        return cli_fail_with(&l->failure);
    if (s.successor != NULL) {
        tell_silent_leader(l, s.successor);
        return EXIT_USAGE;
    }
    const char *log = p->of[PROBE_CALM].notes.log_files[0];
    if (s.count == 0 && *log != '\0') {
        (void) cli_say(
            "no line of the output shows which node leads, but n1 appends to the file %s", log);
        const char *second = p->of[PROBE_CALM].notes.second_file;
        if (*second != '\0')
            fprintf(text_err(),
                    "It also appends to %s. If that is its log, change the names below.\n", second);
        propose(l,
                arena_format(&l->arena, "If %s is its log, this command redirects it to the output",
                             log),
                &(struct proposal){.shows_log_files = true});
        return EXIT_USAGE;
    }
    tell_missing_line(l, objection);
    if (!s.is_confirmed && *log != '\0')
        fprintf(text_err(), "n1 also appends to the file %s, which Conclave does not read.\n", log);
    if (s.count == 0) {
        tell_last_lines(&p->of[PROBE_CALM].notes.of[SERVER_UNMATCHED]);
        propose(l,
                "Print a line when a node becomes leader, with the term if there is one, and "
                "another one when it stops being leader or candidate. Then name a part of each",
                &(struct proposal){.leads = "LEADER TEXT", .steps_down = "FOLLOWER TEXT"});
        return EXIT_USAGE;
    }
    fputs("The likeliest lines of a new leader are:\n", text_err());
    for (unsigned i = 0; i < s.count; i++)
        quote(text_err(), printing_in(p, PROBE_CALM, s.leads[i]).first);
    if (s.is_confirmed)
        propose(l, "A successor printed the first one, too. If it is right, run",
                &(struct proposal){p->statements[s.leads[0]].text, .steps_down = s.steps_down});
    else
        propose(l, "No failover confirmed the first one. Name a part of the right line",
                &(struct proposal){.leads = "LEADER TEXT"});
    return EXIT_USAGE;
}

enum exit_status refusal_tell(struct learning *l)
{
    struct probe *calm = &l->probes.of[PROBE_CALM];
    calm->notes.of[SERVER_UNMATCHED].count = 0; /* that note is about the draft's pattern */
    const bool are_apart = learning_has_ended_early(l) || calm->talks_from == SIM_FOREVER;
    return are_apart ? refuse_nodes(l) : refuse_lines(l);
}

void refusal_tell_step_down(FILE *out, struct learning *l, const struct choice *c)
{
    const unsigned best = parts_of_step_down(&l->probes, c);
    const struct statement *s = best != NO_STATEMENT ? &l->probes.statements[best] : NULL;
    if (s != NULL) {
        fputs("If this line shows a step-down, name it:\n", out);
        quote(out, s->example);
    } else {
        fputs("If a node prints a line when it stops being leader, name a part of it:\n", out);
    }
    fputs("  rm", out);
    shell_put_path(out, l->path);
    fputs(" && ", out);
    write_command(out, l, &(struct proposal){.steps_down = s != NULL ? s->text : "FOLLOWER TEXT"});
}
