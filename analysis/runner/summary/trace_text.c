#include "analysis/runner/summary/trace_text.h"

#include <inttypes.h>

#include "analysis/record/member_words.h"
#include "analysis/record/message_fields.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/remark.h"
#include "scenarios/language/text/wording.h"
#include "sim/observe/properties.h"
#include "sim/world.h"

static const char *const campaign_words[] = {"timeout", "transfer", "takeover"};
static const char *const step_down_words[]
    = {"higher_term", "lost_quorum", "lease_expired", "transfer", "stop"};
static const char *const crash_words[] = {"crash", "wipe", "stop", "kill"};
static const char *const admin_words[] = {"transfer", "stop", "forget_leader", "campaign"};
static const char *const operation_words[] = {"accepted", "rejected", "failed", "no leader"};
static const char *const lock_words[]
    = {"granted", "held",  "not known",    "no leader",     "failed",
       "expired", "wrote", "wrote, stale", "write refused", "given back"};
static const char *const loss_words[]
    = {"", "by chance", "cut", "not running", "closed", "too late"};

static const char *const watchdog_words[] = {[WORK_ACTIVE] = "without a successful write",
                                             [WORK_WARM_UP] = "during its warm-up",
                                             [WORK_HANG] = "during its hang"};
static const char *const disconnect_words[]
    = {"its process ended", "refused", "unknown there", "no answer"};

const char *trace_detail_text(const struct scenario *s, const struct record *r)
{
    switch (r->kind) {
    case RECORD_SENT:
    case RECORD_DELIVERED:
    case RECORD_LOST:
    case RECORD_DUPLICATED:
    case RECORD_HELD:
    case RECORD_RETRANSMITTED:
        return s->algorithm->messages[r->detail].name;
    case RECORD_TIMER_FIRED:
        return s->algorithm->timers[r->detail];
    case RECORD_CAMPAIGNED:
        return campaign_words[r->detail];
    case RECORD_STEPPED_DOWN:
        return step_down_words[r->detail];
    case RECORD_CRASHED:
        return crash_words[r->detail];
    case RECORD_DISCONNECTED:
        return disconnect_words[r->detail];
    case RECORD_ADMIN:
        return admin_words[r->detail];
    case RECORD_OPERATION:
        return operation_words[r->detail];
    case RECORD_LOCK:
        return lock_words[r->detail];
    case RECORD_WORKS:
        if (r->detail == WORK_ACTIVE)
            return "under its lease";
        return r->detail == WORK_HANG ? "after its hang" : "after its warm-up";
    case RECORD_STOPS_WORKING:
        if (r->detail == WORK_ACTIVE)
            return "because its lease has ended";
        return r->detail == WORK_HANG ? "because it hangs" : "after its wind-down";
    case RECORD_WATCHDOG:
        return watchdog_words[r->detail];
    case RECORD_FAULT_BEGAN:
    case RECORD_FAULT_ENDED:
        return fault_kinds[r->value]->name;
    default:
        return "";
    }
}

/* Names of messages, timers and faults stay as they are. */
static void write_detail(FILE *out, const struct scenario *s, const struct record *r)
{
    const char *detail = trace_detail_text(s, r);
    if (*detail == '\0')
        return;
    fputc(' ', out);
    if (r->kind == RECORD_OPERATION || r->kind == RECORD_LOCK)
        wording_put(out, &s->wording, detail);
    else
        fputs(detail, out);
}

void trace_event_write(FILE *out, const struct scenario *s, const struct record *r)
{
    wording_put(out, &s->wording, record_texts[r->kind]);
    if (r->kind == RECORD_MEMBER) {
        const struct member_row row = member_row_of(r);
        fputs(": ", out);
        member_words_event(out, &row);
    }
    if (r->peer != NODE_NONE && r->peer != r->node)
        fprintf(out, " %s", phrase_node(s, r->peer).text);
    write_detail(out, s, r);
    if (r->term != 0)
        fprintf(out, " term=%" PRIu64, r->term);
}

static void write_body(FILE *out, const struct scenario *s, const struct record *r)
{
    const struct message_kind *kind = &s->algorithm->messages[r->detail];
    struct message_fields f = {.scenario = s, .kind = kind, .body = r->body};
    while (message_fields_next(&f)) { /* fprintf() is much slower */
        fputc(' ', out);
        fputs(f.name, out);
        fputc('=', out);
        fputs(f.value, out);
    }
    char remark[REMARK_MAX];
    if (remark_write(remark, s, r, r->body))
        fprintf(out, " (%s)", remark);
}

void trace_text_write(FILE *out, const struct scenario *s, const struct record *r)
{
    fprintf(out, "%" PRId64 ".%09" PRId64 " #%" PRIu64, r->at / SECOND, r->at % SECOND, r->number);
    if (r->cause != r->number)
        fprintf(out, " <#%" PRIu64, r->cause);
    fprintf(out, " %s ", phrase_node(s, r->node).text);
    trace_event_write(out, s, r);
    if (r->kind == RECORD_LOST || r->kind == RECORD_RETRANSMITTED)
        fprintf(out, " (%s)", loss_words[r->flags]);
    else if (r->kind == RECORD_HELD && r->value == HELD_AT_RECEIVER)
        fputs(" (the receiver is busy)", out);
    else if (r->kind == RECORD_HELD && r->flags != 0)
        fputs(" (behind a lost message)", out);
    else if (r->kind == RECORD_HELD && r->fault == 0)
        fputs(" (until the connection is open)", out);
    else if (r->kind == RECORD_SYNCED && r->flags != 0)
        fputs(" (the disk lied)", out);
    else if (r->kind == RECORD_OPERATION && r->flags != 0)
        fputs(" (stale)", out);
    else if (r->kind == RECORD_CLOCK_JUMPED || r->kind == RECORD_CLOCK_DRIFTED)
        fprintf(out, " by=%" PRId64, r->value);
    else if (r->kind == RECORD_FAULT_BEGAN || r->kind == RECORD_FAULT_ENDED)
        fprintf(out, " no. %" PRIu32, r->detail + 1);
    else if (r->kind == RECORD_LOADED)
        fprintf(out, " %" PRIu32 "/1000", r->detail);
    else if (r->kind == RECORD_LOCK)
        fprintf(out, " grant=%" PRIu32 " c%" PRId64, r->flags, r->value + 1);
    if (r->body != NULL)
        write_body(out, s, r);
    fputc('\n', out);
}

void trace_text_mark(FILE *out, const struct scenario *s, const struct violation_row *rows,
                     uint32_t count, uint32_t *next, sim_ns until)
{
    for (; *next < count && rows[*next].at <= until; ++*next) {
        const struct violation_row *v = &rows[*next];
        if (v->promised)
            fprintf(out, "%" PRId64 ".%09" PRId64 " ! %s VIOLATION %s: %s\n", v->at / SECOND,
                    v->at % SECOND, phrase_node(s, v->node).text, property_name(v->property),
                    v->detail);
    }
}

static void mark_until(void *context, const struct world *w, sim_ns at)
{
    struct trace_text *trace = context;
    uint32_t count;
    const struct violation_row *rows = world_violations(w, &count);
    trace_text_mark(trace->out, trace->scenario, rows, count, &trace->violations, at);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct trace_text *trace = context;
    mark_until(trace, w, r->at - 1);
    trace_text_write(trace->out, trace->scenario, r);
}

struct observer trace_text_observer(struct trace_text *trace)
{
    return (struct observer){
        .context = trace, .interest = INTEREST_ALL, .on_record = on_record, .on_end = mark_until};
}

FILE *trace_text_file(const struct observer *observers, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (observers[i].on_record == on_record)
            return ((const struct trace_text *) observers[i].context)->out;
    return NULL;
}
