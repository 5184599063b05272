#include "analysis/explain/why/step.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame/counterfactual.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/history/printed.h"
#include "analysis/explain/history/replay.h"
#include "analysis/explain/why/print.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/remark.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/trace_text.h"

#define SHOWN_MAX 6u /* of the lines, without --all */
#define LINES_MAX 30u
#define NEEDED_MAX 3u
#define NO_RECORD UINT64_MAX

#define INPUTS (INTEREST(DELIVERED) | INTEREST(TIMER_FIRED) | INTEREST(ADMIN))
#define DECISIONS                                                                                  \
    (INTEREST(PRE_CAMPAIGNED) | INTEREST(CAMPAIGNED) | INTEREST(VOTED) | INTEREST(LED)             \
     | INTEREST(FOLLOWED) | INTEREST(STEPPED_DOWN))
#define OF_PROCESSES (INTEREST(STARTED) | INTEREST(CRASHED) | INTEREST(PAUSED) | INTEREST(RESUMED))

struct line {
    sim_ns at;
    char text[500];
};

struct events {
    const struct run_record *record;
    struct line lines[LINES_MAX]; /* a ring with the last ones */
    uint64_t count;
    uint32_t next_step;  /* that has no line yet */
    struct record input; /* the latest one, with its body below */
    uint64_t body[MESSAGE_BODY_MAX / sizeof(uint64_t)];
    uint64_t shown_input; /* the record that the last line begins with, or NO_RECORD */
};

/* ---- The events before the failure ----------------------------------------------------------- */

static struct line *new_line(struct events *e, sim_ns at)
{
    struct line *line = &e->lines[e->count++ % LINES_MAX];
    *line = (struct line){.at = at};
    e->shown_input = NO_RECORD;
    return line;
}

static void append(struct line *line, const char *text)
{
    const size_t used = strlen(line->text), length = strlen(text);
    if (used + length < sizeof line->text)
        memcpy(line->text + used, text, length + 1);
    else if (used + sizeof "…" <= sizeof line->text)
        memcpy(line->text + used, "…", sizeof "…");
}

static void append_event(const struct events *e, struct line *line, const char *before,
                         const struct record *r)
{
    struct arena arena = {0};
    struct builder b;
    trace_event_write(builder_open(&b, &arena), e->record->scenario, r);
    append(line, before);
    append(line, builder_close(&b));
    arena_free(&arena);
}

/* Lists a fault before its effects, and a wait after its end. False: the failed step is over. */
static bool add_steps(struct events *e, const struct step_row *rows)
{
    for (;; e->next_step++) {
        const struct step_row *row = &rows[e->next_step];
        const struct scenario_step *step = &e->record->scenario->steps[e->next_step];
        const bool is_failed_step
            = &e->record->result.steps[e->next_step] == steps_failed(&e->record->result);
        const bool acts
            = step->kind == STEP_FAULT || step->kind == STEP_END || step->kind == STEP_WRITE;
        if (is_failed_step)
            return row->outcome < STEP_PASSED;
        if (row->outcome < (acts ? STEP_UNDER_WAY : STEP_PASSED))
            return true;
        struct line *line = new_line(e, acts ? row->begin : row->end);
        append(line,
               phrase_format("step %" PRIu32 "%s: ", e->next_step + 1, acts ? "" : " passed").text);
        append(line, step->text);
    }
}

/* All decisions of one callback share a line, which begins with the message or the timer. */
static void add_decision(struct events *e, const struct record *r, bool has_input)
{
    if (has_input && e->shown_input == e->input.number) {
        append_event(e, &e->lines[(e->count - 1) % LINES_MAX], ", ", r);
        return;
    }
    struct line *line = new_line(e, r->at);
    append(line, phrase_node(e->record->scenario, r->node).text);
    if (has_input) {
        append_event(e, line, " ", &e->input);
        e->shown_input = e->input.number;
    }
    append_event(e, line, has_input ? ": " : " ", r);
}

static bool is_plain_start(const struct record *r)
{
    const bool follows_nobody = r->kind == RECORD_FOLLOWED && r->peer == NODE_NONE;
    return r->at == 0 && (r->kind == RECORD_STARTED || follows_nobody);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct events *e = context;
    const struct scenario *s = e->record->scenario;
    const uint64_t kind = UINT64_C(1) << r->kind;
    char remark[REMARK_MAX];
    if (!add_steps(e, world_steps(w)))
        return;
    if ((kind & INPUTS) != 0) {
        e->input = *r;
        if (r->body != NULL)
            e->input.body = memcpy(e->body, r->body, s->algorithm->messages[r->detail].size);
    } else if (r->kind == RECORD_SENT) {
        if (s->algorithm->messages[r->detail].for_election && remark_write(remark, s, r, r->body))
            append(new_line(e, r->at), remark);
    } else if (!is_plain_start(r)) {
        add_decision(e, r, (kind & DECISIONS) != 0 && r->cause == e->input.number);
    }
}

static void on_end(void *context, const struct world *w, sim_ns)
{
    (void) add_steps(context, world_steps(w));
}

/* ---- The faults that the failure needs ------------------------------------------------------- */

struct needed {
    uint32_t faults[NEEDED_MAX]; /* rows, the latest first */
    uint32_t count;
};

static struct needed find_needed(struct counterfactuals *x)
{
    const struct run_result *r = &x->record->result;
    const struct step_row *failed = steps_failed(r);
    struct needed needed = {0};
    for (uint32_t i = r->fault_count; i-- > 0 && needed.count < NEEDED_MAX;) {
        if (r->faults[i].occurrence + 1 == failed->fault)
            continue;
        const struct run_result *without
            = counterfactual_result(x, (struct omission){OMIT_ROWS, i, NO_FAULT});
        if (without != NULL && without->steps[failed - r->steps].outcome == STEP_PASSED)
            needed.faults[needed.count++] = i;
    }
    return needed;
}

/* ---- The answer ------------------------------------------------------------------------------ */

static uint64_t first_line(const struct events *e)
{
    return e->count > LINES_MAX ? e->count - LINES_MAX : 0;
}

static void print_lines(FILE *out, const struct events *e, uint64_t first, int width)
{
    const struct step_row *failed = steps_failed(&e->record->result);
    if (first > 0)
        fprintf(out, "… %s before these\n", phrase_counted(first, "line").text);
    for (uint64_t i = first; i < e->count; i++)
        fprintf(out, "%*.6f s  %s\n", width, (double) e->lines[i % LINES_MAX].at / 1e9,
                e->lines[i % LINES_MAX].text);
    fprintf(out, "%*.6f s  step %td failed\n", width, (double) failed->end / 1e9,
            failed - e->record->result.steps + 1);
}

static void add_to_screen(struct why_screen *screen, const struct events *e,
                          const struct needed *needed)
{
    FILE *cause = why_section(screen, SECTION_CAUSE),
         *details = why_section(screen, SECTION_DETAILS);
    for (uint32_t i = 0; i < needed->count; i++) {
        fputs(i == 0 ? "The step passes without " : "It also passes without ", cause);
        fault_print(cause, e->record, needed->faults[i]);
        fputs(".\n", cause);
    }
    if (!screen->has_how)
        print_lines(why_section(screen, SECTION_HOW), e,
                    e->count > SHOWN_MAX ? e->count - SHOWN_MAX : 0, 0);
    fputs("What led to the failed step, earliest first\n", details);
    print_lines(details, e, first_line(e), 14);
}

static void put_json(struct json *j, const struct events *e, const struct needed *needed)
{
    steps_put_failure(j, e->record);
    json_begin(j, "before_failure", '[');
    for (uint64_t i = first_line(e); i < e->count; i++)
        chain_step_json(j, e->lines[i % LINES_MAX].at, e->lines[i % LINES_MAX].text);
    json_end(j, ']');
    json_begin(j, "passes_without", '[');
    for (uint32_t i = 0; i < needed->count; i++)
        json_unsigned(j, NULL, needed->faults[i] + UINT64_C(1));
    json_end(j, ']');
}

bool why_step(struct why_screen *screen, const struct run_record *record,
              const struct why_violation *violation, struct json *j, struct failure *failure)
{
    struct events e = {.record = record, .input.number = NO_RECORD, .shown_input = NO_RECORD};
    const struct observer observer
        = {&e, INPUTS | DECISIONS | OF_PROCESSES | INTEREST(SENT), on_record, on_end};
    if (!replay_observed(record, &observer, failure))
        return false;
    struct counterfactuals x = {.record = record};
    const struct needed needed = find_needed(&x);
    if (!counterfactuals_close(&x, failure))
        return false;
    if (j != NULL) {
        json_begin(j, NULL, '{');
        put_json(j, &e, &needed);
        why_common_json(record, j);
        if (violation != NULL)
            why_violation_json(j, violation);
        return true;
    }
    struct printed printed;
    const sim_ns from = first_line(&e) > 0 ? e.lines[first_line(&e) % LINES_MAX].at : 0;
    if (!printed_find(record, (struct sim_range){from, steps_failed(&record->result)->end},
                      PRINTED_ALL_NODES, &printed, failure))
        return false;
    FILE *problem = why_section(screen, SECTION_PROBLEM);
    steps_write_failure_line(problem, record);
    fputc('\n', problem);
    steps_write_nodes(problem, record, "");
    if (violation != NULL)
        why_violation_print(why_section(screen, SECTION_DETAILS), screen, record, screen->overview,
                            violation);
    add_to_screen(screen, &e, &needed);
    printed_print(why_section(screen, violation != NULL ? SECTION_DETAILS : SECTION_LOG), record,
                  &printed);
    return true;
}
