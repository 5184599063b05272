#include "analysis/program/process/hosting.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/program/disk/folder.h"
#include "analysis/program/disk/power.h"
#include "analysis/program/process/core.h"
#include "analysis/program/process/quote.h"
#include "analysis/program/process/repetition.h"
#include "analysis/program/protocol/reading.h"
#include "analysis/program/server_file/server.h"
#include "analysis/record/phrase_node.h"
#include "sim/engine/node_rules.h"
#include "sim/world.h"

#define TOLD_MAX 3u /* different failures that standard error shows */

static _Thread_local struct hosting *present;

struct hosting *hosting_present(void)
{
    sim_assert(present != NULL);
    return present;
}

/* ---- Processes ------------------------------------------------------------------------------- */

const struct server_part *hosting_part(const struct hosting *h)
{
    const struct server *s = h->program->server;
    if (s == NULL)
        return NULL;
    return server_part_of(s, world_scenario(h->run->world), h->turn.node);
}

bool hosting_keeps_kernel(const struct hosting *h, node_id node)
{
    const struct server *s = h->program->server;
    return s != NULL && h->groups == NULL
           && server_part_of(s, world_scenario(h->run->world), node)->is_native;
}

static bool needs_new_process(const struct hosting *h)
{
    const struct turn *t = &h->turn;
    const bool machine_stays = t->life > 1 && !t->power_loss.happened;
    return t->has_own_process && t->is_start
           && !(machine_stays && hosting_keeps_kernel(h, t->node));
}

static bool replace_child(struct hosting *h, struct child **child)
{
    const struct program *p = h->program;
    const struct server_part *part = hosting_part(h);
    core_release();
    child_free(*child);
    if (part != NULL && part->is_native)
        *child = child_start_launcher(part->launcher, &h->failure);
    else if (part != NULL || p->file != NULL)
        *child = child_start_file(part != NULL ? part->path : p->file, &h->failure);
    else
        *child = child_start(p->command, &h->failure);
    h->asked = *child;
    if (*child == NULL || !child_ask(*child, "", 0, p->start_timeout, &h->failure))
        return false;
    (*child)->is_server = part != NULL;
    return child_has_answered(*child, p->first_line.at, p->first_line.length)
           || failure_set_user(&h->failure, "began with another first line than before");
}

/* Computing takes no simulated time, so even the slowest start ends within this much of it. */
#define START_LENGTH SECOND

static bool is_starting(const struct hosting *h)
{
    return h->turn.node < world_scenario(h->run->world)->nodes
           && h->turn.at - h->lives[h->turn.node].began_at < START_LENGTH;
}

bool hosting_exchange(struct hosting *h)
{
    char limit[LIMIT_TEXT_MAX];
    const bool is_own = h->turn.has_own_process;
    struct child **child = is_own ? &h->lives[h->turn.node].child : &h->shared;
    h->asked = NULL;
    /* Inside another algorithm, check() has seen only the size of one group. */
    if (is_own && h->turn.node >= limit_infos[LIMIT_PROGRAM_PROCESSES].most)
        return failure_set_user(&h->failure, "cannot start: %s",
                                limit_write(limit, LIMIT_PROGRAM_PROCESSES));
    if ((*child == NULL || needs_new_process(h)) && !replace_child(h, child))
        return false;
    if (!power_prepare_files(h))
        return false;
    h->asked = *child;
    core_share(h->asked);
    h->asked->starting_node = is_starting(h) ? h->turn.node + 1u : 0;
    return child_ask(h->asked, h->event.at, h->event.length, h->program->timeout, &h->failure)
           && mishaps_is_supported(h);
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* Adds "TIME NODE words text" to the trace, if there is one. */
static void trace(const struct hosting *h, node_id node, const char *words, const char *text,
                  size_t length)
{
    char prefix[256];
    if (h->run->trace == NULL)
        return;
    const sim_ns now = world_now(h->run->world);
    (void) snprintf(prefix, sizeof prefix, "%" PRId64 ".%09" PRId64 " %s %s ", now / SECOND,
                    now % SECOND, phrase_node(world_scenario(h->run->world), node).text, words);
    quote_lines(h->run->trace, prefix, text, length);
}

void hosting_note_line(const struct hosting *h, const struct span *line, bool is_incidental)
{
    if (h->outer != NULL)
        return;
    program_notes_add(&(struct program_note){.kind = NOTE_LINE_PRINTED,
                                             .node = h->turn.node,
                                             .at = h->turn.at,
                                             .is_incidental = is_incidental,
                                             .value = {line->text, line->length}});
}

static const struct bytes *ask_node(struct hosting *h, node_id node, bool is_start)
{
    h->turn = (struct turn){.number = h->turn.number + 1,
                            .at = world_now(h->run->world),
                            .now = h->lives[node].now,
                            .node = node,
                            .life = h->lives[node].number,
                            .has_own_process = h->lives[node].has_own_process,
                            .is_start = is_start};
    if (is_start) {
        h->turn.power_loss = world_power_loss(h->run->world, node);
        h->lives[node].began_at = h->turn.at;
    }
    h->losses.length = 0;
    const bool answered = h->model != NULL ? repetition_recall(h) : hosting_exchange(h);
    if (h->asked == NULL)
        return NULL;
    mishaps_watch_output(h);
    trace(h, node, "prints", h->asked->printed.at, h->asked->printed.length);
    for (struct span line = {0}; h->program->server == NULL && child_next_line(h->asked, &line);)
        hosting_note_line(h, &line, false);
    if (answered)
        repetition_record(h);
    return answered ? &h->asked->answer : NULL;
}

const struct bytes *hosting_ask(struct hosting *h, bool is_start, sim_ns now, bool has_own_process)
{
    const node_id node = world_current_node(h->run->world);
    struct life *life = &h->lives[node];
    life->has_own_process = has_own_process;
    life->awaits_end = h->program->hello.asks[ASKS_END];
    life->now = now;
    return ask_node(h, node, is_start);
}

void hosting_end_life(node_id node)
{
    struct hosting *h = present;
    struct json_span all;
    if (h == NULL || h->failure.set || !h->lives[node].awaits_end)
        return;
    h->lives[node].awaits_end = false;
    h->event.length = 0;
    hosting_add_host(h, &h->event, "{\"event\":\"end\",\"node\":\"", node);
    bytes_add_number(&h->event, "\",\"now\":", h->lives[node].now);
    bytes_add_text(&h->event, "}\n");
    const struct bytes *answer = ask_node(h, node, false);
    if (answer != NULL && reading_line(answer, &all, &h->failure) && json_span_begins(all, '{'))
        for (struct json_span key = {0}, item = {0}; json_span_next(all, &key, &item);)
            if (json_span_is(key, "error"))
                (void) reading_error(item, &h->failure);
    if (h->failure.set)
        hosting_fail(h);
}

/* ---- Texts ----------------------------------------------------------------------------------- */

/* The simulator does not tell when the last copy of a message is gone. But most messages repeat. */
bool hosting_keep(struct hosting *h, struct json_span *value)
{
    char limit[LIMIT_TEXT_MAX];
    const uint32_t known = h->texts.count;
    const struct distinct_text *entry = distinct_entry(&h->texts, value->at, value->length);
    value->at = entry->text;
    h->text_bytes += h->texts.count > known ? value->length + sizeof *entry : 0;
    return h->text_bytes <= limit_infos[LIMIT_PROGRAM_TEXTS].most
           || failure_set_user(&h->failure, "wrote too much: %s",
                               limit_write(limit, LIMIT_PROGRAM_TEXTS));
}

bool hosting_keep_scratch(struct hosting *h, struct json_span *value)
{
    *value = (struct json_span){h->scratch.length > 0 ? h->scratch.at : "", h->scratch.length};
    h->scratch.length = 0;
    return hosting_keep(h, value);
}

/* The digest is FNV-1a, which gives the same number on every processor. */
bool hosting_keep_message(struct hosting *h, struct json_span body, struct json_message *message)
{
    *message = (struct json_message){.digest = UINT64_C(0xcbf29ce484222325), .body = body};
    for (size_t i = 0; i < body.length; i++)
        message->digest = (message->digest ^ (unsigned char) body.at[i]) * UINT64_C(0x100000001b3);
    return hosting_keep(h, &message->body);
}

void hosting_note(const struct hosting *h, const struct program_note *note)
{
    static const char *const verbs[] = {[NOTE_KEY_SET] = "sets",
                                        [NOTE_KEY_DELETED] = "deletes",
                                        [NOTE_KEY_EXPIRED] = "drops the expired"};
    char key[64], words[128] = "stores";
    if (h->outer == NULL)
        program_notes_add(note);
    if (h->run->trace == NULL)
        return;
    if (note->kind == NOTE_FILE_LOST)
        (void) snprintf(words, sizeof words,
                        "lost in its crash at %.6f s:", (double) note->at / 1e9);
    else if (note->kind != NOTE_STATE_STORED)
        (void) snprintf(words, sizeof words, "%s key %s =", verbs[note->kind],
                        json_span_write(key, sizeof key, note->key));
    trace(h, note->node, words, note->value.at, note->value.length);
}

void hosting_note_loss(struct hosting *h, const struct program_note *note)
{
    transcript_add_loss(&h->losses, note);
    hosting_note(h, note);
}

/* ---- Names ----------------------------------------------------------------------------------- */

uint32_t hosting_number_of(const struct hosting *h, node_id id)
{
    const struct guest_groups *g = h->groups;
    if (g == NULL)
        return id + 1;
    return g->members[g->first[g->group_of[world_current_node(h->run->world)]] + id] + 1;
}

void hosting_add_name(const struct hosting *h, struct bytes *out, const char *before, node_id id)
{
    const uint32_t members = world_scenario(h->run->world)->nodes;
    bytes_add_text(out, before);
    if (id < members)
        bytes_add_number(out, "n", hosting_number_of(h, id));
    else
        bytes_add_number(out, "s", id - members + 1);
}

void hosting_add_host(const struct hosting *h, struct bytes *out, const char *before, node_id node)
{
    const uint32_t members = world_scenario(h->run->world)->nodes;
    bytes_add_text(out, before);
    bytes_add_number(out, node < members ? "n" : "s", (node < members ? node : node - members) + 1);
}

unsigned hosting_host_count(const struct hosting *h, const struct node *self)
{
    return node_service_count(self) + scenario_has_client_host(world_scenario(h->run->world));
}

bool hosting_read_host(struct hosting *h, const struct node *self, struct json_span value,
                       const char *what, node_id *id)
{
    uint64_t number;
    if (h->program->hello.has_store || value.length < 4 || memcmp(value.at, "\"s", 2) != 0
        || !json_span_count((struct json_span){value.at + 2, value.length - 3},
                            hosting_host_count(h, self), &number)
        || number == 0)
        return hosting_read_node(h, self, value, what, id);
    *id = node_count(self) + (node_id) number - 1;
    return true;
}

bool hosting_read_node(struct hosting *h, const struct node *self, struct json_span value,
                       const char *what, node_id *id)
{
    const uint32_t last = hosting_number_of(h, node_count(self) - 1);
    char expected[64];
    uint64_t number;
    if (json_span_begins(value, '"') && value.at[1] == 'n' && value.at[2] != '0'
        && json_span_count((struct json_span){value.at + 2, value.length - 3}, last, &number)) {
        *id = h->groups == NULL ? (node_id) number - 1 : h->groups->place[number - 1];
        if (*id < node_count(self) && hosting_number_of(h, *id) == number)
            return true;
    }
    (void) snprintf(expected, sizeof expected, "one of `nodes`, from \"n%u\" to \"n%u\"",
                    hosting_number_of(h, 0), last);
    return reading_refuse(value, what, expected, &h->failure);
}

/* ---- Failures -------------------------------------------------------------------------------- */

/* Workers call this, so it cannot use text_err(). */
static void tell(const struct hosting *h, const char *reason)
{
    flockfile(stderr);
    fprintf(stderr, "conclave: %s\n  seed %" PRIu64 ", event %" PRIu64 ", %s at %.6f s\n", reason,
            world_seed(h->run->world), h->turn.number,
            phrase_node(world_scenario(h->run->world), h->turn.node).text,
            (double) h->turn.at / 1e9);
    quote_begin(stderr, "  event  | ", h->event.at, h->event.length);
    if (h->asked != NULL && h->program->server != NULL && !h->repeats)
        mishaps_explain(stderr, h);
    else if (h->asked != NULL)
        quote_child(stderr, h->asked, h->first_answer);
    if (h->new_process_fixes)
        fprintf(stderr,
                "  Two new processes agree, so a global variable of an earlier run is the cause.\n"
                "  To fix it: --set %s.fresh_process=true\n",
                h->program->hello.algorithm.name);
    else if (h->first_answer.at != NULL)
        fputs(
            "  A new process does not fix it. Look for the real clock, random numbers without the\n"
            "  seed, threads, the order of a hash table, and files.\n",
            stderr);
    funlockfile(stderr);
}

/* The notes of the run say why. */
static void end_as_unsupported(struct hosting *h)
{
    pthread_mutex_lock(&h->program->lock);
    h->program->unsupported_runs++;
    pthread_mutex_unlock(&h->program->lock);
    world_report_unsupported(h->run->world);
}

/* Libraries panic on purpose when their disk has lost what it had synced. A crash in a repetition
 * shows that the program is not deterministic, which nothing excuses. A server's crash is an exit
 * of its node, and does not come here. */
static bool is_crash(const struct hosting *h)
{
    const bool is_first_run = h->program->server == NULL && !h->repeats;
    return is_first_run && h->failure.user && h->asked != NULL && h->asked->has_crashed;
}

/* False: the failure is a crash that a broken assumption excuses. */
static bool end_run(struct hosting *h, const char *reason, bool is_stuck)
{
    if (is_stuck)
        world_report_timeout(h->run->world);
    else if (is_crash(h))
        return !world_report_crash(h->run->world, h->turn.node, reason);
    else
        world_report_defect(h->run->world, h->turn.node, reason);
    return true;
}

void hosting_fail(struct hosting *h)
{
    struct program *p = h->program;
    const bool differs = h->first_answer.at != NULL;
    if (h->mishaps.is_unsupported) {
        end_as_unsupported(h);
        return;
    }
    if (mishaps_note_failed_start(h)) {
        world_report_failed_start(h->run->world);
        return;
    }
    const bool is_stuck = mishaps_note_stuck(h);
    char text[1024];
    (void) snprintf(text, sizeof text, "the program %s%s",
                    differs ? "is not deterministic: in a second run, it " : "",
                    failure_text(&h->failure));
    pthread_mutex_lock(&p->lock);
    struct distinct_text *entry
        = h->failure.user ? distinct_entry(&p->reasons, text, strlen(text)) : NULL;
    const char *reason = entry != NULL ? entry->text : "the machine failed";
    if (!end_run(h, reason, is_stuck)) {
        p->excused_runs += h->outer == NULL;
    } else if (entry != NULL) {
        p->failed_runs += h->outer == NULL;
        p->has_differed = p->has_differed || differs;
        if (entry->value++ == 0 && (p->told_count++ < TOLD_MAX || differs))
            tell(h, reason);
    } else if (!interrupt_came()) {
        fprintf(stderr, "conclave: `%s`: %s\n", p->command, failure_text(&h->failure));
    }
    pthread_mutex_unlock(&p->lock);
}

/* ---- A run ----------------------------------------------------------------------------------- */

static struct child *take_idle(struct program *p)
{
    pthread_mutex_lock(&p->lock);
    struct child *c = p->idle;
    if (c != NULL)
        p->idle = c->next;
    pthread_mutex_unlock(&p->lock);
    return c;
}

static void give_idle(struct program *p, struct child *c)
{
    pthread_mutex_lock(&p->lock);
    c->has_run = true;
    c->next = p->idle;
    p->idle = c;
    pthread_mutex_unlock(&p->lock);
}

static const struct guest_groups *groups_of(const struct scenario *s)
{
    const struct field *field = guest_field(s->algorithm);
    if (field == NULL)
        return NULL;
    const struct guest_option *option = (const void *) ((const char *) s->config + field->offset);
    return option->groups;
}

/* A lab's votes are inferred from the names of its fields, so they support only a warning. */
static void note_second_vote(struct program *p, const struct world *w)
{
    uint32_t count;
    const struct violation_row *row = world_violations(w, &count);
    for (; count > 0 && row->property != VOTE_ONCE; count--)
        row++;
    if (count == 0)
        return;
    pthread_mutex_lock(&p->lock);
    struct second_vote *v = &p->second_vote;
    if (!v->exists || world_seed(w) < v->seed || (world_seed(w) == v->seed && row->at < v->at))
        *v = (struct second_vote){true, world_seed(w), row->term, row->node, row->at};
    pthread_mutex_unlock(&p->lock);
}

bool hosting_run(struct program *program, const struct hosted_run *run)
{
    const uint32_t nodes = scenario_node_total(world_scenario(run->world));
    struct hosting h
        = {.program = program, .run = run, .lives = memory_array(nodes, sizeof(struct life))};
    h.groups = groups_of(world_scenario(run->world));
    h.shared = take_idle(program);
    repetition_begin(&h);
    h.outer = present;
    present = &h;
    run->work(run->context);
    for (node_id id = 0; id < nodes; id++)
        hosting_end_life(id);
    present = h.outer;
    if (program->server != NULL)
        run_folder_note_host_files(&h.folder, &h.failure);
    if (program->is_lab)
        note_second_vote(program, run->world);
    if (h.outer == NULL)
        repetition_check(&h);
    mishaps_end(&h);
    const bool good = !h.failure.set || h.failure.user;
    core_release();
    if (h.shared != NULL && !h.failure.set && !program->is_lab)
        give_idle(program, h.shared);
    else
        child_free(h.shared);
    for (node_id id = 0; id < nodes; id++)
        child_free(h.lives[id].child);
    repetition_end(&h);
    free(h.lives);
    run_folder_remove(&h.folder);
    bytes_free(&h.scratch);
    bytes_free(&h.ranks);
    distinct_free(&h.texts);
    distinct_free(&h.ports.owners);
    bytes_free(&h.event);
    failure_clear(&h.failure);
    return good;
}
