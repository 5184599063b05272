#include "analysis/program/server_file/mishaps.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/colour_code.h"
#include "analysis/base/memory.h"
#include "analysis/base/status.h"
#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/process/hosting.h"
#include "analysis/program/process/quote.h"
#include "analysis/program/protocol/reading.h"
#include "analysis/program/server_file/causes.h"
#include "analysis/program/server_file/resemblance.h"
#include "analysis/program/server_file/role_words.h"
#include "analysis/program/server_file/server.h"
#include "analysis/record/phrase_node.h"
#include "sim/observer.h"
#include "sim/workload/client.h"

#define QUOTED_MAX 160u                /* bytes of a line within a sentence */
#define TAIL_SIZE ((size_t) 16 * 1024) /* of each life's output, at least so much is kept */
#define NOTABLE_SHARE 10       /* added time is notable from this fraction of the timeout on */
#define ENDLESS_POLLING SECOND /* of added time */

/* What one pattern has found in a run. */
struct pattern_use {
    bool has_matched;
    char resembles[SERVER_LINE_SIZE]; /* the first such line that no pattern matched; or "" */
};

static struct server_notes *open_notes(struct hosting *h)
{
    struct mishaps *m = &h->mishaps;
    if (m->notes == NULL)
        m->notes = memory_array(1, sizeof *m->notes);
    return m->notes;
}

/* Returns the note if this is the first of its kind, or else NULL. */
static struct server_note *count_note(struct hosting *h, enum server_note_kind kind)
{
    struct server_notes *notes = open_notes(h);
    return notes->of[kind].count++ == 0 ? &notes->of[kind] : NULL;
}

static struct phrase present_node(const struct hosting *h)
{
    return phrase_node(world_scenario(h->run->world), h->turn.node);
}

/* Removes the prefix, if the line has it. */
static bool take_prefix(struct span *line, const char *prefix)
{
    const size_t length = strlen(prefix);
    if (line->length < length || memcmp(line->text, prefix, length) != 0)
        return false;
    *line = (struct span){line->text + length, line->length - length};
    return true;
}

/* ---- Exits ----------------------------------------------------------------------------------- */

static void keep_line(struct bytes *tail, struct span line)
{
    bytes_add(tail, line.text, line.length);
    bytes_add_text(tail, "\n");
    if (tail->length <= 2 * TAIL_SIZE)
        return;
    memmove(tail->at, tail->at + tail->length - TAIL_SIZE, TAIL_SIZE + 1);
    tail->length = TAIL_SIZE;
}

/* Removes the last line that is not empty from the text, and returns it. */
static struct span take_last_line(struct span *text)
{
    while (text->length > 0 && isspace((unsigned char) text->text[text->length - 1]))
        text->length--;
    const size_t end = text->length;
    while (text->length > 0 && text->text[text->length - 1] != '\n')
        text->length--;
    return (struct span){text->text + text->length, end - text->length};
}

/* Appends the line without control characters, and cuts it after `most` bytes. */
static char *put_cut(char *at, struct span line, size_t most)
{
    size_t length = line.length < most ? line.length : most;
    while (length > 0 && length < line.length && (line.text[length] & 0xc0) == 0x80)
        length--; /* keep characters whole */
    for (size_t i = 0; i < length; i++) {
        const size_t colour = colour_code_length(line.text + i, line.length - i);
        if (colour > 0)
            i += colour - 1;
        else
            *at++ = iscntrl((unsigned char) line.text[i]) ? ' ' : line.text[i];
    }
    return stpcpy(at, length < line.length ? "…" : "");
}

static char *put_line(char *at, struct span line)
{
    return stpcpy(put_cut(at, line, SERVER_LINE_SIZE - sizeof "…\n"), "\n");
}

/* The last lines of a life, the latest first. lines[0] is the kernel's line about the exit. */
struct ending {
    struct span lines[1 + SERVER_LAST_LINES];
    unsigned count;
    const char *status; /* "status 1", and a newline */
};

/* Java's frames would hide the exception that precedes them. */
static bool is_stack_frame(struct span line)
{
    return take_prefix(&line, "\tat ") || take_prefix(&line, "\t... ");
}

/* Of the stacks of a Go panic, only the place of the top frame stays. */
static void shorten_go_stack(struct ending *e, struct span *rest)
{
    for (struct span before = *rest, line, top = {0}, later = {0};
         (line = take_last_line(&before)).length > 0; later = line) {
        struct span after = line;
        if (*line.text == '\t') {
            top = line;
        } else if (top.length > 0 && take_prefix(&after, "goroutine ")) {
            e->lines[1] = top;
            e->count = 2;
            *rest = before;
        } else if (later.length == 0 || *later.text != '\t') {
            return;
        }
    }
}

static struct ending ending_of(const struct bytes *tail, bool skips_frames)
{
    struct ending e = {.count = 1, .status = "an unknown status"};
    struct span rest = {tail->length > 0 ? tail->at : "", tail->length};
    /* The server may not have ended its own last line, and may have printed null bytes. */
    for (size_t at = rest.length; at-- > 0 && e.lines[0].text == NULL;)
        if (strncmp(rest.text + at, KERNEL_LINE_EXIT, strlen(KERNEL_LINE_EXIT)) == 0) {
            e.lines[0] = (struct span){rest.text + at, strcspn(rest.text + at, "\n")};
            e.status = rest.text + at + strlen(KERNEL_LINE_EXIT);
            rest.length = at;
        }
    if (skips_frames)
        shorten_go_stack(&e, &rest);
    for (struct span line;
         e.count <= SERVER_LAST_LINES && (line = take_last_line(&rest)).length > 0;)
        if (!skips_frames || !is_stack_frame(line))
            e.lines[e.count++] = line;
    return e;
}

static void quote_ending(struct server_note *note, const struct bytes *tail)
{
    const struct ending e = ending_of(tail, true);
    char *at = note->lines;
    for (unsigned i = e.count - 1; i > 0; i--)
        at = put_line(at, e.lines[i]);
}

static void note_exit(struct hosting *h, const struct bytes *tail)
{
    const struct ending e = ending_of(tail, false);
    for (unsigned i = e.lines[0].text == NULL; i < e.count; i++) {
        struct line_event events[PATTERNS_PER_LINE_MAX];
        if (line_patterns_match(&h->program->server->expected_exits, e.lines[i], events) > 0)
            return;
    }
    struct server_note *note = count_note(h, SERVER_EXITED);
    if (note == NULL)
        return;
    (void) snprintf(note->text, sizeof note->text, "%s exited with %.*s at %s",
                    present_node(h).text, (int) strcspn(e.status, "\n"), e.status,
                    phrase_time(h->turn.at).text);
    quote_ending(note, tail);
    h->mishaps.notes->exited_node = h->turn.node;
    h->mishaps.notes->exited_at = h->turn.at;
}

void mishaps_watch(struct hosting *h, bool exits)
{
    if (h->program->server != NULL && exits && !world_is_stopping(h->run->world, h->turn.node))
        note_exit(h, &h->lives[h->turn.node].tail);
}

/* ---- The command `setup` --------------------------------------------------------------------- */

static void watch_setup(struct setup_progress *s, struct span line)
{
    if (take_prefix(&line, KERNEL_LINE_SETUP_PRINTS)) {
        keep_line(&s->lines, line);
    } else if (take_prefix(&line, KERNEL_LINE_SETUP_FAILS)) {
        s->failures++;
        (void) put_cut(s->status, line, sizeof s->status - sizeof "…");
        bytes_free(&s->previous);
        s->previous = s->lines;
        s->lines = (struct bytes){0};
    } else if (take_prefix(&line, KERNEL_LINE_SETUP_SUCCEEDS)) {
        s->has_succeeded = true;
        s->previous.length = s->lines.length = 0;
    }
}

static void note_setup(struct hosting *h)
{
    const struct setup_progress *s = &h->mishaps.setup;
    struct server_note *note = count_note(h, SERVER_SETUP_FAILED);
    if (note == NULL)
        return;
    if (s->failures > 0)
        (void) snprintf(note->text, sizeof note->text, "%s failed, the last one with %s",
                        phrase_counted(s->failures, "attempt").text, s->status);
    else
        (void) snprintf(note->text, sizeof note->text, "no attempt had ended when the run ended");
    quote_ending(note, s->failures > 0 ? &s->previous : &s->lines);
}

/* ---- Output ---------------------------------------------------------------------------------- */

void mishaps_watch_output(struct hosting *h)
{
    struct mishaps *m = &h->mishaps;
    struct bytes *tail = &h->lives[h->turn.node].tail;
    const bool is_member = h->turn.node < world_scenario(h->run->world)->nodes;
    if (h->program->server == NULL)
        return;
    if (h->turn.is_start)
        tail->length = 0;
    for (struct span line = {0}; child_next_line(h->asked, &line);)
        if (causes_is_remark(line)) {
            causes_watch_line(&m->refusals, line);
            watch_setup(&m->setup, line);
            peers_watch_line(h, line);
        } else {
            keep_line(tail, line);
            m->has_output |= is_member;
        }
}

void mishaps_explain(FILE *out, const struct hosting *h)
{
    char causes[SERVER_CAUSES_SIZE];
    quote_begin(out, "  answer | ", h->asked->answer.at, h->asked->answer.length);
    quote_output(out, &h->lives[h->turn.node].tail);
    (void) causes_write(h, causes, sizeof causes);
    quote_lines(out, "  ", causes, strlen(causes));
}

/* ---- Gaps ------------------------------------------------------------------------------------ */

/* The text of the answer that ends a run for a gap; or no text. The frozen kernel of gobuild has
 * only `error` for that. */
static struct span gap_in(const struct hosting *h)
{
    static const char own[] = "{\"unsupported\":\"", frozen[] = "\"error\":\"";
    const char *answer = h->asked->answer.at, *text = NULL;
    if (strncmp(answer, own, strlen(own)) == 0) {
        text = answer + strlen(own);
    } else if (!hosting_part(h)->is_native) {
        const char *error = strstr(answer, frozen);
        if (error != NULL && strstr(error, " is not simulated\"") != NULL)
            text = error + strlen(frozen);
    }
    return (struct span){text, text != NULL ? strcspn(text, "\"") : 0};
}

bool mishaps_is_supported(struct hosting *h)
{
    const struct span gap = h->program->server != NULL ? gap_in(h) : (struct span){0};
    if (gap.text == NULL)
        return true;
    struct server_note *note = count_note(h, SERVER_UNSUPPORTED);
    if (note == NULL)
        return false;
    (void) snprintf(note->text, sizeof note->text, "on %s at %s, %.*s", present_node(h).text,
                    phrase_time(h->turn.at).text, (int) gap.length, gap.text);
    h->mishaps.is_unsupported = true;
    return failure_set_user(&h->failure, "cannot be simulated");
}

/* ---- Failed starts --------------------------------------------------------------------------- */

/* The text of the answer that ends a run because a program did not start; or no text. The native
 * kernel has no other error, unless it is late. The frozen one also reports panics. */
static struct span failed_start_in(const struct hosting *h)
{
    static const char key[] = "\"error\":\"";
    const char *error = strstr(h->asked->answer.at, key);
    if (error == NULL || h->asked->is_late)
        return (struct span){0};
    if (!hosting_part(h)->is_native && strstr(error, KERNEL_EARLY_EXIT) == NULL)
        return (struct span){0};
    return (struct span){error + strlen(key), strcspn(error + strlen(key), "\"")};
}

bool mishaps_note_failed_start(struct hosting *h)
{
    const bool has_answered = h->asked != NULL && h->asked->answer.length > 0;
    if (h->program->server == NULL || h->repeats || !has_answered)
        return false;
    const struct span reason = failed_start_in(h);
    struct server_note *note = reason.text != NULL ? count_note(h, SERVER_NOT_STARTED) : NULL;
    if (note == NULL)
        return false;
    const char *exit = strstr(reason.text, KERNEL_EARLY_EXIT);
    /* The kernel knows the client only as the last service. */
    if (exit != NULL)
        (void) snprintf(note->text, sizeof note->text, "%s%.*s", present_node(h).text,
                        (int) strcspn(exit, "\""), exit);
    else
        (void) snprintf(note->text, sizeof note->text, "%s %.*s", present_node(h).text,
                        (int) reason.length, reason.text);
    quote_ending(note, &h->lives[h->turn.node].tail);
    return true;
}

/* ---- Busy loops ------------------------------------------------------------------------------ */

/* The answer can be minutes away, so this comes at once. Workers cannot use text_err(). */
static void warn_of_busy_loop(const struct hosting *h, const char *call)
{
    pthread_mutex_lock(&h->program->lock);
    if (!h->program->has_named_busy_loop)
        fprintf(
            stderr,
            "conclave: warning: `%s` has a busy loop, which makes each run slow: a thread calls %s "
            "again and again, and never waits. Add a sleep or a timeout of 10 ms to that loop.\n",
            h->program->command, call);
    h->program->has_named_busy_loop = true;
    pthread_mutex_unlock(&h->program->lock);
}

bool mishaps_note_polling(struct hosting *h, struct json_span polled, struct json_span call)
{
    char name[32] = "the kernel";
    sim_ns added;
    if (polled.at == NULL)
        return true;
    if (!reading_time(polled, "`polled`", &added, &h->failure))
        return false;
    if (added <= h->mishaps.added_time
        || added < world_election_timeout(h->run->world) / NOTABLE_SHARE)
        return true;
    if (h->mishaps.added_time == 0)
        (void) count_note(h, SERVER_POLLED);
    h->mishaps.added_time = added;
    if (call.at != NULL)
        (void) json_span_write(name, sizeof name, call);
    if (added >= ENDLESS_POLLING)
        warn_of_busy_loop(h, name);
    struct server_note *note = &h->mishaps.notes->of[SERVER_POLLED];
    (void) snprintf(note->text, sizeof note->text,
                    "a thread of %.20s polled without waiting until %s, in a busy loop that calls "
                    "%s, and that took %s longer than its calls really cost",
                    present_node(h).text, phrase_time(h->turn.at).text, name,
                    phrase_time(added).text);
    return true;
}

bool mishaps_note_stuck(struct hosting *h)
{
    const bool is_repetition = h->first_answer.at != NULL;
    if (h->asked == NULL || !h->asked->is_late || is_repetition)
        return false;
    struct server_note *note = count_note(h, SERVER_STUCK);
    if (note != NULL)
        (void) snprintf(note->text, sizeof note->text,
                        "at %s, %s computed for %g s of real time without waiting for anything",
                        phrase_time(h->turn.at).text, present_node(h).text, h->program->timeout);
    return note != NULL;
}

/* ---- The client ------------------------------------------------------------------------------ */

void mishaps_note_garbled(struct hosting *h, struct span line)
{
    if (*h->mishaps.garbled == '\0')
        (void) put_cut(h->mishaps.garbled, line, QUOTED_MAX);
}

static void note_garbled(struct hosting *h)
{
    struct server_note *note = count_note(h, SERVER_GARBLED);
    if (note != NULL)
        (void) snprintf(note->text, sizeof note->text, "`%.200s`", h->mishaps.garbled);
}

/* ---- Patterns -------------------------------------------------------------------------------- */

void mishaps_watch_line(struct hosting *h, struct span line, const struct line_event *events,
                        int count)
{
    const struct line_patterns *patterns = &h->program->server->patterns;
    struct mishaps *m = &h->mishaps;
    if (!m->has_seen_leader)
        own_lines_add(&m->own_lines, h->turn.node, line);
    if (patterns->system != NULL)
        return;
    h->conduct.members[h->turn.node % CONDUCT_NODES_MAX].printed_at = h->turn.at;
    if (!m->has_seen_leader)
        conduct_note_early_line(h, line, count > 0 ? events : NULL);
    if (count > 0 && events[count - 1].kind == LINE_LEADS)
        h->conduct.leader_shape = own_lines_shape(line);
    const bool may_claim
        = count == 0 && (role_words_claim(line) || conduct_resembles_leader(h, line));
    if (may_claim && !line_patterns_ignore(patterns, line))
        (void) put_cut(conduct_note_claim(h), line, CONDUCT_LINE_SIZE - sizeof "…");
    const struct span name = count == 0 ? role_words_named_leader(line) : (struct span){0};
    char *naming_line = name.length > 0 && !line_patterns_ignore(patterns, line)
                            ? conduct_note_name(h, name)
                            : NULL;
    if (naming_line != NULL)
        (void) put_cut(naming_line, line, CONDUCT_LINE_SIZE - sizeof "…");
    if (m->uses == NULL)
        m->uses = memory_array(patterns->count, sizeof *m->uses);
    for (int i = 0; i < count; i++)
        m->uses[events[i].pattern].has_matched = true;
    for (uint32_t i = 0; count == 0 && i < patterns->count; i++) {
        const bool is_open = !m->uses[i].has_matched && *m->uses[i].resembles == '\0';
        if (is_open && pattern_resembles(line_pattern_at(patterns, i).text, line)
            && !line_patterns_ignore(patterns, line))
            (void) put_cut(m->uses[i].resembles, line, QUOTED_MAX);
    }
}

static void note_unused(struct hosting *h, struct line_pattern_facts pattern, const char *resembles)
{
    const char *event = line_kinds[pattern.kind].key;
    struct server_notes *notes = open_notes(h);
    /* Without a leader, no other pattern could match. */
    if (notes->unused_count < SERVER_UNUSED_MAX && h->mishaps.has_seen_leader)
        notes->unused[notes->unused_count++] = (struct unused_pattern){event, pattern.text};
    struct server_note *note = *resembles != '\0' ? count_note(h, SERVER_MISSPELLED) : NULL;
    if (note != NULL)
        (void) snprintf(note->text, sizeof note->text,
                        "no line matched `%s: %.140s`, but a server printed `%.170s`", event,
                        pattern.text, resembles);
}

static void note_all_unused(struct hosting *h)
{
    const struct line_patterns *patterns = &h->program->server->patterns;
    for (uint32_t i = 0; i < patterns->count; i++) {
        const struct line_pattern_facts pattern = line_pattern_at(patterns, i);
        if (!h->mishaps.uses[i].has_matched && pattern.kind != LINE_IGNORE)
            note_unused(h, pattern, h->mishaps.uses[i].resembles);
    }
}

/* The line of a leader is among those that only one node has printed. */
static void quote_own_lines(struct hosting *h, struct server_note *note)
{
    struct span lines[SERVER_LAST_LINES];
    const bool has_peers = world_scenario(h->run->world)->nodes > 1;
    const unsigned count
        = has_peers ? own_lines_choose(&h->mishaps.own_lines, lines, SERVER_LAST_LINES) : 0;
    char *at = note->lines;
    for (unsigned i = 0; i < count; i++)
        at = put_line(at, lines[i]);
    h->mishaps.notes->lists_own_lines = count > 0;
    /* Before the members have talked, such a line belongs to the start, and not to an election. */
    h->mishaps.notes->has_unmatched_claim = count > 0 && h->conduct.has_traffic
                                            && role_words_read(lines[0]).leads >= LEADS_SCORE_CLEAR;
    if (count == 0)
        quote_ending(note, &h->lives[0].tail);
}

static void note_unmatched(struct hosting *h)
{
    const struct line_patterns *patterns = &h->program->server->patterns;
    struct server_note *note = count_note(h, SERVER_UNMATCHED);
    uint32_t first = 0;
    if (note != NULL)
        quote_own_lines(h, note);
    while (line_pattern_at(patterns, first).kind != LINE_LEADS)
        first++;
    if (note != NULL && patterns->system != NULL)
        (void) snprintf(note->text, sizeof note->text,
                        "no line matched a pattern `leads` of the system %s", patterns->system);
    else if (note != NULL)
        (void) snprintf(note->text, sizeof note->text,
                        "no line matched the pattern `leads: %.200s` of %.100s",
                        line_pattern_at(patterns, first).text, h->program->command);
}

static void note_causes(const struct hosting *h, struct server_notes *notes)
{
    const uint32_t unexplained
        = notes->of[SERVER_NOT_STARTED].count + notes->of[SERVER_SETUP_FAILED].count
          + notes->of[SERVER_EXITED].count + notes->of[SERVER_UNMATCHED].count;
    if (unexplained > 0)
        notes->has_likely_cause = causes_write(h, notes->causes, sizeof notes->causes);
}

static void note_conduct(struct hosting *h)
{
    const struct line_patterns *patterns = &h->program->server->patterns;
    const bool are_hidden = !line_patterns_show_step_down(patterns);
    const bool is_doubtful = h->mishaps.has_doubtful_step_down && patterns->system == NULL;
    const struct conduct *c = &h->conduct;
    if (patterns->system == NULL && !h->failure.set)
        conduct_judge(h);
    struct server_notes *notes = open_notes(h);
    struct server_note *note
        = *c->silent_leader != '\0' && !are_hidden ? count_note(h, SERVER_SILENT) : NULL;
    if (note != NULL)
        memcpy(note->text, c->silent_leader, sizeof note->text);
    /* Who declares one_leader without such a pattern has a leader that exits instead. */
    const bool ends_by_exit = (h->program->hello.algorithm.promises & ONE_LEADER) != 0;
    notes->hides_split_brain = note != NULL || (are_hidden && !ends_by_exit);
    notes->has_doubtful_step_down = is_doubtful;
    memcpy(notes->hidden_leader, c->hidden_leader, sizeof notes->hidden_leader);
    memcpy(notes->hidden_follower, c->hidden_follower, sizeof notes->hidden_follower);
    memcpy(notes->named_successor, c->named_successor, sizeof notes->named_successor);
    memcpy(notes->sign_of_leader, c->sign_of_leader, sizeof notes->sign_of_leader);
    memcpy(notes->misplaced_leader, c->misplaced_leader, sizeof notes->misplaced_leader);
    /* A winner with an unknown line would be the only one to print it. */
    notes->has_no_winner
        = c->has_no_winner && own_lines_choose(&h->mishaps.own_lines, &(struct span){0}, 1) == 0;
    peers_judge(h, notes);
}

/* A busy loop only makes a run slow, so it explains no missing leader. */
static bool has_mishap(const struct hosting *h)
{
    const struct server_notes *notes = h->mishaps.notes;
    for (enum server_note_kind kind = 0; notes != NULL && kind < SERVER_NOTE_KINDS; kind++)
        if (kind != SERVER_POLLED && notes->of[kind].count > 0)
            return true;
    return false;
}

void mishaps_end(struct hosting *h)
{
    const struct scenario *s = world_scenario(h->run->world);
    const bool has_setup = h->program->server != NULL && h->program->server->setup.path != NULL;
    if (has_setup && !h->mishaps.setup.has_succeeded && !h->failure.set)
        note_setup(h);
    const bool wants_leader = s->step_count == 0 || world_first_step_timed_out(h->run->world);
    const bool has_other_reason = h->failure.set || has_mishap(h) || !wants_leader;
    const bool is_unmatched
        = h->program->server != NULL && !h->mishaps.has_seen_leader && !has_other_reason;
    if (is_unmatched)
        note_unmatched(h);
    if (h->mishaps.uses != NULL && !h->failure.set)
        note_all_unused(h);
    if (*h->mishaps.garbled != '\0' && client_is_garbled(h->run->world))
        note_garbled(h);
    if (h->program->server != NULL)
        note_conduct(h);
    if (h->mishaps.notes != NULL)
        note_causes(h, h->mishaps.notes);
    free(h->mishaps.uses);
    own_lines_free(&h->mishaps.own_lines);
    bytes_free(&h->mishaps.refusals);
    bytes_free(&h->mishaps.setup.lines);
    bytes_free(&h->mishaps.setup.previous);
    for (node_id id = 0; id < scenario_node_total(s); id++)
        bytes_free(&h->lives[id].tail);
    *h->run->notes = h->mishaps.notes;
}

/* If no pattern `leads` has matched, the runs have said so, and the others could not match. */
void mishaps_name_idle_patterns(const struct program *p)
{
    const struct line_patterns *patterns = p->server != NULL ? &p->server->patterns : NULL;
    bool has_led = false;
    if (patterns == NULL || patterns->system != NULL || server_notes_have_named_unused())
        return;
    for (uint32_t i = 0; i < patterns->count; i++) {
        const struct line_pattern_facts one = line_pattern_at(patterns, i);
        has_led |= one.kind == LINE_LEADS && one.has_matched;
    }
    for (uint32_t i = 0; has_led && i < patterns->count; i++) {
        const struct line_pattern_facts one = line_pattern_at(patterns, i);
        if (!one.has_matched && one.kind != LINE_IGNORE)
            (void) cli_say("%s: no line matched `%s: %.200s`; if this event happened, the pattern "
                           "is wrong",
                           p->command, line_kinds[one.kind].key, one.text);
    }
}
