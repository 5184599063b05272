#include "analysis/explain/outage/refusals.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/history/replay.h"
#include "analysis/runner/summary/remark.h"
#include "sim/cluster/times.h"

#define SHOWN_MAX 8u /* in a large cluster, the other votes have the same reasons */

struct refusals {
    const struct scenario *scenario;
    const struct election_row *election;
    node_id first_candidate; /* NODE_NONE until its candidacy */
    sim_ns from, to, last;
    uint32_t count;
    struct chain *chain;
};

static bool took_one_round(const struct election_row *row)
{
    return row->rounds <= 1 && row->outcome == ELECTION_WON;
}

/* After a win in one round, only the votes that a losing first candidate was refused matter. */
static bool matters(const struct refusals *s, node_id refused)
{
    return !took_one_round(s->election)
           || (refused == s->first_candidate && refused != s->election->winner);
}

static void add_line(struct chain *chain, sim_ns at, const char *text)
{
    fputs(text, chain_begin_step(chain));
    chain_insert_cause(chain, at, true);
    if (chain->count > 0 && chain->steps[0].at < at) /* a failed election ended after that */
        chain->steps[0].at = at;
}

static void on_record(void *context, const struct world *, const struct record *r)
{
    struct refusals *s = context;
    char text[REMARK_MAX];
    if (r->kind == RECORD_CAMPAIGNED && r->number == s->election->started_record)
        s->first_candidate = r->node;
    if (r->kind != RECORD_SENT || !matters(s, r->peer))
        return;
    if (r->at < s->from || r->at > s->to || r->body == NULL
        || !s->scenario->algorithm->messages[r->detail].for_election
        || !remark_write(text, s->scenario, r, r->body))
        return;
    if (s->count++ < SHOWN_MAX)
        add_line(s->chain, r->at, text);
    s->last = r->at;
}

/* A failed election has no recorded end. Each round takes at most about one timeout, and the
 * election is over when the next one begins. */
static sim_ns end_of(const struct run_record *record, const struct election_row *row)
{
    const struct run_result *r = &record->result;
    if (row->outcome != ELECTION_FAILED)
        return row->outcome == ELECTION_WON ? row->decided : r->ended_at;
    const sim_ns end
        = sim_add(row->started, sim_times(times_timeout(record->scenario), row->rounds));
    const sim_ns next
        = row->number < r->election_count ? r->elections[row->number].started : SIM_FOREVER;
    return end < next ? end : next - 1;
}

bool chain_add_refusals(struct chain *chain, const struct run_record *record,
                        const struct election_row *row, struct failure *failure)
{
    if (took_one_round(row) && row->candidates <= 1)
        return true;
    struct refusals s = {.scenario = record->scenario,
                         .election = row,
                         .first_candidate = NODE_NONE,
                         .from = row->started,
                         .to = end_of(record, row),
                         .chain = chain};
    struct observer observer = {
        .context = &s, .interest = INTEREST(SENT) | INTEREST(CAMPAIGNED), .on_record = on_record};
    if (!replay_observed(record, &observer, failure))
        return false;
    if (s.count > SHOWN_MAX)
        add_line(chain, s.last,
                 phrase_format("%" PRIu32 " more %s refused", s.count - SHOWN_MAX,
                               plural(s.count - SHOWN_MAX, "vote was", "votes were"))
                     .text);
    return true;
}
