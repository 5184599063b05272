#include "analysis/problems/server_notes.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"

const char *const server_note_names[SERVER_NOTE_KINDS + 1]
    = {[SERVER_EXITED] = "exited",           [SERVER_STUCK] = "stuck",
       [SERVER_UNMATCHED] = "unmatched",     [SERVER_UNSUPPORTED] = "unsupported",
       [SERVER_POLLED] = "polled",           [SERVER_MISSPELLED] = "misspelled",
       [SERVER_GARBLED] = "garbled",         [SERVER_SETUP_FAILED] = "setup",
       [SERVER_NOT_STARTED] = "not_started", [SERVER_SILENT] = "silent"};

static const struct {
    const char *fact, *advice;
} words[SERVER_NOTE_KINDS] = {
    [SERVER_NOT_STARTED]
    = {"A program did not start",
       "That violates no invariant, but the rest of the scenario was not tested. "
       "`run --trace -` shows all lines."},
    [SERVER_SETUP_FAILED]
    = {"The command `setup` never succeeded",
       "So the cluster may never have been ready, and a client did not start. "
       "`run --trace -` shows each attempt."},
    [SERVER_EXITED] = {"A server ended by itself", "If this exit is normal, add a pattern for one "
                                                   "of its last lines to `expected_exits`."},
    [SERVER_STUCK]
    = {"A server did not answer",
       "That violates no invariant, but the rest of the scenario was not tested. A loop that never "
       "blocks stops the simulated time: add a sleep to it. If the server is only slow, raise "
       "--program-timeout."},
    [SERVER_UNMATCHED] = {"Conclave saw no leader",
                          "Either the pattern is wrong, or no node led. `run --trace -` shows all "
                          "lines."},
    [SERVER_UNSUPPORTED] = {"Conclave could not simulate a server",
                            "That is no fault of the server, and the rest of the scenario was not "
                            "tested."},
    [SERVER_POLLED] = {"Conclave added time",
                       "A loop that waits for the clock or a packet loses nothing by that. But if "
                       "the thread did real work, a timeout that followed may not be real."},
    [SERVER_MISSPELLED] = {"A pattern seems misspelled",
                           "So the roles and all metrics may be wrong. Correct the pattern, or add "
                           "a pattern `ignore` for that line."},
    [SERVER_GARBLED] = {"Conclave could not read a line of the client",
                        "The form is `found NUMBER`, so `lost_writes` has no value."},
    [SERVER_SILENT] = {"The log seems to hide a step-down",
                       "So split brain is not measured. Log every step-down, and add a pattern "
                       "`steps_down` for the line."},
};

static bool has_named_unused; /* only the main thread prints */

static const char *last_line_of(const char *lines)
{
    const char *last = lines;
    for (const char *end; (end = strchr(last, '\n')) != NULL && end[1] != '\0';)
        last = end + 1;
    return last;
}

static void add_example(struct server_example *sum, const struct server_example *more)
{
    const uint64_t runs = sum->runs + more->runs;
    const bool is_first = sum->runs == 0 || more->seed < sum->seed;
    if (more->runs > 0 && is_first)
        *sum = *more;
    sum->runs = runs;
}

void server_tally_note(struct server_tally *t, enum server_note_kind kind, uint64_t seed,
                       const char *text, const char *lines)
{
    struct server_example one = {.runs = 1, .seed = seed};
    const char *last = last_line_of(lines);
    (void) snprintf(one.text, sizeof one.text, "%s", text);
    (void) snprintf(one.last_line, sizeof one.last_line, "%.*s", (int) strcspn(last, "\n"), last);
    add_example(&t->of[kind], &one);
}

void server_tally_add(struct server_tally *sum, const struct server_tally *more)
{
    for (unsigned kind = 0; kind < SERVER_NOTE_KINDS; kind++)
        add_example(&sum->of[kind], &more->of[kind]);
}

uint64_t server_tally_ended_early(const struct server_tally *t)
{
    return t->of[SERVER_NOT_STARTED].runs + t->of[SERVER_STUCK].runs
           + t->of[SERVER_UNSUPPORTED].runs;
}

void server_tally_write(FILE *out, const struct server_tally *t, uint64_t runs)
{
    for (unsigned kind = 0; kind < SERVER_NOTE_KINDS; kind++) {
        const struct server_example *e = &t->of[kind];
        /* A pattern that has matched in another run is right. */
        if (e->runs == 0 || (kind == SERVER_UNMATCHED && e->runs < runs))
            continue;
        fputs(words[kind].fact, out);
        if (runs > 1)
            fprintf(out, " in %s of %s runs", phrase_count(e->runs).text, phrase_count(runs).text);
        if (runs > 1 && kind != SERVER_UNMATCHED)
            fprintf(out, ". With seed %" PRIu64 ", %s", e->seed, e->text);
        else
            fprintf(out, ": %s", e->text);
        if (*e->last_line != '\0' && kind != SERVER_UNMATCHED)
            fprintf(out, ", after the line `%s`", e->last_line);
        fprintf(out, ". %s\n", words[kind].advice);
    }
}

void server_tally_put(struct json *j, const struct server_tally *t)
{
    bool is_open = false;
    for (unsigned kind = 0; kind < SERVER_NOTE_KINDS; kind++) {
        const struct server_example *e = &t->of[kind];
        if (e->runs == 0)
            continue;
        if (!is_open)
            json_begin(j, "servers", '[');
        is_open = true;
        json_begin(j, NULL, '{');
        json_text(j, "kind", server_note_names[kind]);
        json_unsigned(j, "runs", e->runs);
        json_unsigned(j, "seed", e->seed);
        json_text(j, "text", e->text);
        json_text(j, "last_line", *e->last_line == '\0' ? NULL : e->last_line);
        json_end(j, '}');
    }
    if (is_open)
        json_end(j, ']');
}

bool server_notes_write(FILE *out, const struct server_notes *notes)
{
    bool any = false;
    for (unsigned kind = 0; notes != NULL && kind < SERVER_NOTE_KINDS; kind++) {
        const struct server_note *n = &notes->of[kind];
        if (n->count == 0)
            continue;
        fprintf(out, "%s: %s.", words[kind].fact, n->text);
        if (n->count > 1)
            fprintf(out, " %s followed.", phrase_counted(n->count - 1, "more exit").text);
        if (*n->lines == '\0')
            fputc(' ', out);
        else if (kind == SERVER_UNMATCHED && notes->lists_own_lines)
            fputs(" Only one node printed each of these lines:\n", out);
        else
            fputs(kind == SERVER_UNMATCHED ? " The last lines of n1 were:\n"
                                           : " Its last lines were:\n",
                  out);
        for (const char *at = n->lines; *at != '\0'; at += strcspn(at, "\n") + 1)
            fprintf(out, "  | %.*s\n", (int) strcspn(at, "\n"), at);
        fprintf(out, "%s\n%s", words[kind].advice, any ? "" : notes->causes);
        any = true;
    }
    return any;
}

void server_notes_write_unused(FILE *out, const struct server_notes *notes)
{
    if (notes == NULL || notes->unused_count == 0)
        return;
    for (uint32_t i = 0; i < notes->unused_count; i++)
        fprintf(out, "%s`%s: %.200s`", i == 0 ? "\nNo line matched " : " or ",
                notes->unused[i].event, notes->unused[i].pattern);
    fputs(". If such an event happened, its pattern is wrong.\n", out);
    has_named_unused = true;
}

void server_notes_put_unused(struct json *j, const struct server_notes *notes)
{
    if (notes == NULL || notes->unused_count == 0)
        return;
    json_begin(j, "unused_patterns", '[');
    for (uint32_t i = 0; i < notes->unused_count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "event", notes->unused[i].event);
        json_text(j, "pattern", notes->unused[i].pattern);
        json_end(j, '}');
    }
    json_end(j, ']');
}

bool server_notes_have_named_unused(void)
{
    return has_named_unused;
}
