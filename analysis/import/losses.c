#include "analysis/import/losses.h"

#include <ctype.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"

#define DIGITS_MAX 9u
#define REORDERED_MAX 30000 /* a greater step back means that the numbers began again */

/* The answers of one call of ping or fping whose summary has not come yet. */
struct call {
    double first, last, answers;
    bool begun;
};

/* One hop of `mtr --raw`. */
struct hop {
    struct slice address;
    double sent, answers;
};

struct tally {
    struct losses all, report; /* `report` is the last hop so far of `mtr --report` */
    struct call call;
    struct hop hops[HOPS_MAX];
};

/* ---- Numbers ------------------------------------------------------------------------------- */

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

static bool begins_with_blank(struct slice text)
{
    return text.length > 0 && text.text[0] == ' ';
}

/* ---- Summaries ----------------------------------------------------------------------------- */

/* `10 packets transmitted, 9 received, 10% packet loss`; the words can be in any language. */
static bool is_total_of_ping(struct slice line, double *sent, double *answers)
{
    return take_count(&line, "", sent) && begins_with_blank(line)
           && find_count(&line, ", ", answers) && begins_with_blank(line) && has(line, "%");
}

/* `db1 : xmt/rcv/%loss = 10/9/10%` */
static bool is_total_of_fping(struct slice line, double *sent, double *answers)
{
    return find_count(&line, "xmt/rcv/%loss = ", sent) && take_count(&line, "/", answers);
}

/* `Packets: Sent = 10, Received = 9, Lost = 1`, in any language. The line with the best, worst and
 * average time has the same form, but its numbers cannot add up like this. */
static bool is_total_of_windows(struct slice line, double *sent, double *answers)
{
    double lost;
    return find_count(&line, " = ", sent) && find_count(&line, " = ", answers)
           && find_count(&line, " = ", &lost) && *sent > 0 && *sent - *answers == lost;
}

static void add(struct losses *all, double sent, double answers)
{
    all->sent += sent;
    all->lost += sent > answers ? sent - answers : 0;
}

/* ---- Single probes ------------------------------------------------------------------------- */

/* Without a summary, the gaps in the numbers of the answers show the loss. */
static void end_call(struct tally *t)
{
    if (t->call.begun)
        add(&t->all, t->call.last - t->call.first + 1, t->call.answers);
    t->call = (struct call){0};
}

/* `… icmp_seq=3 ttl=64 time=0.5 ms`, `db1 : [3], 64 bytes, 0.5 ms …` or `db1 : [3], timed out` */
static void take_probe(struct tally *t, struct slice line)
{
    struct call *call = &t->call;
    struct slice of_ping = line, of_fping = line;
    double number;
    const bool ping = find_count(&of_ping, "seq=", &number);
    if (ping ? !has(of_ping, "ms") || has(line, "DUP!") : !find_count(&of_fping, " : [", &number))
        return;
    if (number == call->first || number + REORDERED_MAX < call->last)
        end_call(t);
    call->first = !call->begun || number < call->first ? number : call->first;
    call->last = number > call->last ? number : call->last;
    call->answers += ping || has(of_fping, " bytes, ");
    call->begun = true;
}

/* `mtr --raw` writes `x HOP …` for a probe, `p HOP …` for an answer, and `h HOP ADDRESS`. */
static void take_hop(struct tally *t, struct slice line)
{
    struct slice rest = behind(line, 1);
    double number;
    if (!take_count(&rest, " ", &number) || number >= HOPS_MAX)
        return;
    struct hop *hop = &t->hops[(size_t) number];
    hop->sent += line.text[0] == 'x';
    hop->answers += line.text[0] == 'p';
    if (line.text[0] == 'h')
        hop->address = next_word(&rest);
}

/* The last host can answer for several hops. */
static void end_hops(struct tally *t)
{
    struct slice last = {NULL, 0};
    for (size_t i = HOPS_MAX; i-- > 0;) {
        const struct hop *hop = &t->hops[i];
        last = last.length > 0 ? last : hop->address;
        if (last.length > 0 && hop->address.length == last.length
            && memcmp(hop->address.text, last.text, last.length) == 0)
            add(&t->all, hop->sent, hop->answers);
    }
}

/* ---- Lines --------------------------------------------------------------------------------- */

static bool take_line(struct tally *t, struct slice line)
{
    double sent, answers;
    struct report_hop hop;
    if (is_total_of_ping(line, &sent, &answers) || is_total_of_fping(line, &sent, &answers)
        || is_total_of_windows(line, &sent, &answers) || count_fping_list(line, &sent, &answers)) {
        t->call = (struct call){0};
        add(&t->all, sent, answers);
        return answers <= sent;
    }
    if (begins_ping(line))
        end_call(t);
    else if (find_report_hop(line, &hop))
        t->report = (struct losses){hop.sent, hop.sent * hop.lost};
    else if (is_mtr(line))
        take_hop(t, line);
    else
        take_probe(t, line);
    return true;
}

bool losses_count(struct slice text, struct losses *into, struct sample_refusal *refusal)
{
    struct tally t = {0};
    const char *next = text.text, *end = text.text + text.length;
    for (unsigned number = 1; next < end; number++) {
        const struct slice line = next_line(&next, end);
        if (!take_line(&t, line)) {
            *refusal = (struct sample_refusal){number, line, "counts more answers than probes",
                                               "measure again, or remove this line"};
            return false;
        }
    }
    end_call(&t);
    end_hops(&t);
    *into = (struct losses){t.all.sent + t.report.sent, t.all.lost + t.report.lost};
    return true;
}
