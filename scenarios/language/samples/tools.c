/* The lines of ping, fping and `mtr --raw`. Losses come from counts and not from percentages,
 * because several tools round 8 lost probes of 1000 down to `0%`. */
#include "scenarios/language/samples/tools.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

#define DIGITS_MAX 9u
#define HOPS_MAX 256u
#define REORDERED_MAX 30000     /* a greater step back means that the numbers began again */
#define MTR_FIRST_PROBE 33000ul /* mtr numbers its probes from here to 65535, and then again */
#define MTR_LAST_PROBE 65535ul

/* ---- Losses -------------------------------------------------------------------------------- */

/* Takes `before` and the whole number behind it from the start of the text. */
static bool take_count(struct slice *rest, const char *before, double *count)
{
    const size_t skip = strlen(before);
    if (rest->length <= skip || !slice_begins(*rest, before))
        return false;
    size_t end = skip;
    for (*count = 0; end < rest->length && isdigit((unsigned char) rest->text[end]); end++)
        *count = *count * 10 + (rest->text[end] - '0');
    *rest = behind(*rest, end);
    return end > skip && end - skip <= DIGITS_MAX;
}

/* Takes the whole number behind the next `mark`. */
static bool find_count(struct slice *rest, const char *mark, double *count)
{
    *rest = after(*rest, mark);
    return take_count(rest, "", count);
}

static void add_losses(struct tool_block *b, double sent, double answers)
{
    b->trips.sent += sent;
    b->trips.lost += sent > answers ? sent - answers : 0;
}

/* Without a total, only the lines that report a loss count. A gap in the numbers proves nothing,
 * because people thin out long outputs. But only numbers without gaps rule out a loss. */
void end_call(struct tool_block *b)
{
    const struct tool_call *call = &b->call;
    /* A column of times can have the line `Request timeout`, too. */
    const bool of_tool = call->is_numbered || b->forms[FORM_PING].known || *b->trips.host != '\0'
                         || b->forms[FORM_FPING].known;
    if (of_tool && (call->lost > 0 || (call->is_numbered && call->skipped <= 0)))
        add_losses(b, call->sent, call->sent - call->lost);
    b->has_gaps |= call->skipped > 0;
    b->call = (struct tool_call){0};
}

static void count_probe(struct tool_call *call, bool answered)
{
    call->sent++;
    call->lost += !answered;
}

/* ping can report a probe twice, and an answer can follow its timeout. */
static void count_numbered_probe(struct tool_call *call, double number, bool answered)
{
    const unsigned place = (unsigned) number % PROBE_NUMBERS;
    uint8_t *byte = &call->overdue[place / 8];
    const uint8_t bit = (uint8_t) (1u << place % 8);
    const bool has_wrapped = number + REORDERED_MAX < call->previous;
    if (!has_wrapped && (*byte & bit) != 0) {
        call->lost -= answered;
        *byte = answered ? (uint8_t) (*byte & ~bit) : *byte;
        return;
    }
    if (!call->is_numbered || has_wrapped || number == call->first) {
        memset(call->overdue, 0, sizeof call->overdue);
        call->first = number;
    } else {
        call->skipped += number - call->previous - 1;
    }
    call->is_numbered = true;
    call->previous = number;
    if (!answered)
        *byte |= bit;
    count_probe(call, answered);
}

/* A total replaces what the single probes above it have shown. */
static void count_total(struct tool_block *b, unsigned number, struct slice line, double sent,
                        double answers)
{
    b->call = (struct tool_call){0};
    add_losses(b, sent, answers);
    if (answers > sent && b->miscount.what == NULL)
        b->miscount = (struct file_error){number, line, "counts more answers than probes",
                                          "measure again, or remove this line"};
}

/* ---- ping ---------------------------------------------------------------------------------- */

/* The time in `icmp_seq=1 ttl=64 time=0.045 ms`, in any language: the number with a unit. */
static struct slice ping_time(struct slice line)
{
    for (size_t i = 0; i + 1 < line.length; i++) {
        struct slice rest = behind(line, i + 1);
        struct decimal number;
        size_t at, bytes;
        const char *why;
        if ((line.text[i] == '=' || line.text[i] == '<') && begins_with_digit(rest)
            && read_decimal(rest.text, rest.length, false, &number, &at, &why)
            && duration_unit_at(rest.text + at, rest.length - at, &bytes) != NULL)
            return behind(line, i);
    }
    return (struct slice){NULL, 0};
}

/* `10 packets transmitted, 9 received, 10% packet loss`; the words can be in any language. */
static bool is_total_of_ping(struct slice line, double *sent, double *answers)
{
    return take_count(&line, "", sent) && slice_begins(line, " ")
           && find_count(&line, ", ", answers) && slice_begins(line, " ") && has(line, "%");
}

/* `Packets: Sent = 10, Received = 9, Lost = 1`, in any language. The line with the best, worst and
 * average time has the same form, but its numbers cannot add up like this. */
static bool is_total_of_windows(struct slice line, double *sent, double *answers)
{
    double lost;
    return find_count(&line, " = ", sent) && find_count(&line, " = ", answers)
           && find_count(&line, " = ", &lost) && *sent > 0 && *sent - *answers == lost;
}

/* The words of Windows, macOS, and Linux with -O. */
static bool reports_no_answer(struct slice line)
{
    return has(line, "Request timed out") || has(line, "Request timeout")
           || has(line, "berschreitung der Anforderung") || has(line, "no answer yet")
           || (has(line, "Destination ") && has(line, "nreachable") && !has(line, "bytes from"));
}

static void count_line_of_ping(struct tool_call *call, struct slice line, bool answered)
{
    struct slice rest = line;
    double number;
    if (find_count(&rest, has(line, "seq=") ? "seq=" : "icmp_seq ", &number))
        count_numbered_probe(call, number, answered);
    else
        count_probe(call, answered);
}

bool read_ping(struct tool_block *b, struct samples *s, struct slice line)
{
    const struct slice time = ping_time(line);
    struct slice rest = line;
    double sent, answers;
    if (has(line, "DUP!"))
        return time.text != NULL;
    if (is_total_of_ping(line, &sent, &answers) || is_total_of_windows(line, &sent, &answers))
        count_total(b, s->line, line, sent, answers);
    else if (time.text != NULL ? !is_summary(line) : reports_no_answer(line))
        count_line_of_ping(&b->call, line, time.text != NULL);
    if (time.text == NULL) /* a bad byte can hide the time of an answer */
        return (has(line, "ttl=") || has(line, "TTL=")) && !check_bytes(s, line);
    if (time.text[0] == '<' && b->coarse.what == NULL)
        b->coarse = (struct file_error){
            s->line, has(line, "TTL=") ? line : (struct slice){NULL, 0}, "has no exact time",
            "measure with a ping that shows fractions of a millisecond"};
    if (time.text[0] == '<' && time.text[1] != '1' && s->refusal.what == NULL)
        s->refusal = b->coarse;
    (void) add_time(s, behind(time, 1), NULL, &rest);
    return true;
}

/* ---- fping --------------------------------------------------------------------------------- */

/* `db1 : [0], 64 bytes, 0.45 ms (0.45 avg, 0% loss)`, `db1 : [1], timed out`, `db1 is alive (0.45
 * ms)`, and the total `db1 : xmt/rcv/%loss = 10/9/10%` */
bool read_fping(struct tool_block *b, struct samples *s, struct slice line)
{
    struct slice total = line, probe = line, time = after(line, " is alive (");
    double number, sent, answers;
    if (find_count(&total, "xmt/rcv/%loss = ", &sent) && take_count(&total, "/", &answers)) {
        count_total(b, s->line, line, sent, answers);
    } else if (find_count(&probe, " : [", &number)) {
        time = after(probe, " bytes, ");
        count_probe(&b->call, time.text != NULL);
        b->call.is_numbered = true;
    }
    if (begins_with_digit(time))
        (void) add_time(s, time, "ms", &probe);
    return begins_with_digit(time);
}

/* `fping -C` writes `db1 : 0.45 - 0.50`. */
bool read_fping_list(struct tool_block *b, struct samples *s, struct slice line)
{
    const struct slice list = after(line, " : ");
    unsigned sent = 0, answers = 0;
    for (struct slice rest = list; rest.length > 0; sent++) {
        const struct slice word = next_word(&rest);
        if (!begins_with_digit(word) && !is_word(word, "-"))
            return false;
        answers += begins_with_digit(word);
    }
    for (struct slice rest = list, unused; rest.length > 0;) {
        const struct slice word = next_word(&rest);
        if (begins_with_digit(word))
            (void) add_time(s, word, "ms", &unused);
    }
    if (sent > 0)
        count_total(b, s->line, line, sent, answers);
    return answers > 0;
}

/* ---- mtr --raw ----------------------------------------------------------------------------- */

/* `x HOP PROBE` for a probe, `h HOP ADDRESS`, and `p HOP MICROSECONDS PROBE` for an answer. Takes
 * the letter and the hop. */
static bool take_hop(struct slice *line, unsigned long *hop)
{
    if (line->length <= 2 || strchr("hpx", line->text[0]) == NULL || line->text[1] != ' '
        || !begins_with_digit(behind(*line, 2)))
        return false;
    *line = behind(*line, 1);
    *hop = strtoul(next_word(line).text, NULL, 10);
    return true;
}

static unsigned long number_of_probe(struct slice word)
{
    return begins_with_digit(word) ? strtoul(word.text, NULL, 10) : 0;
}

bool begins_mtr(const struct tool_block *before, struct slice line)
{
    unsigned long hop;
    return slice_begins(line, "HOST: ")
           || (slice_begins(line, "x ") && take_hop(&line, &hop)
               && number_of_probe(next_word(&line)) == MTR_FIRST_PROBE && before->probe != 0
               && before->probe != MTR_LAST_PROBE);
}

/* Only the last host counts. It can answer for several hops, because mtr does not know at first how
 * far away the host is. */
static bool is_last_host(const struct tool_block *b, struct slice address)
{
    const struct slice last = b->hops[b->last_hop].address;
    return last.length > 0 && slices_equal(address, last);
}

bool read_mtr_raw(struct tool_block *b, struct samples *s, struct slice line)
{
    const char letter = line.text[0];
    unsigned long number;
    if (!take_hop(&line, &number))
        return false;
    if (b->hops == NULL)
        b->hops = arena_array(b->arena, HOPS_MAX, sizeof *b->hops);
    if (b->hops == NULL || number >= HOPS_MAX)
        return true;
    struct mtr_hop *hop = &b->hops[number];
    const struct slice word = next_word(&line);
    hop->sent += letter == 'x';
    hop->answers += letter == 'p';
    if (letter == 'x')
        b->probe = number_of_probe(word);
    if (letter == 'p' && is_last_host(b, hop->address))
        (void) add_time(s, word, "us", &line);
    if (letter == 'h' && number >= b->last_hop) {
        s->count = is_last_host(b, word) ? s->count : 0;
        b->last_hop = (unsigned) number;
        b->trips.host = host_at(b->arena, word.text);
    }
    if (letter == 'h')
        hop->address = word;
    return true;
}

void end_block(struct tool_block *b)
{
    end_call(b);
    for (size_t i = 0; b->hops != NULL && i < HOPS_MAX; i++)
        if (is_last_host(b, b->hops[i].address))
            add_losses(b, b->hops[i].sent, b->hops[i].answers);
    b->trips.sent += b->report_sent;
    b->trips.lost += b->report_lost;
}
