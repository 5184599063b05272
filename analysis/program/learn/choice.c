#include "analysis/program/learn/choice.h"

#include <stdlib.h>
#include <string.h>

#define NO_STATEMENT STATEMENTS_MAX
#define REPEATS_MIN 5u  /* lines of one node: the statement belongs to a loop, not to a change */
#define SAME_WIN SECOND /* lines so close together tell of one event */

#define EACH_LINE(line, probe)                                                                     \
    for (const struct heard_line *line = (probe)->lines; (line) != NULL; (line) = (line)->next)

static uint32_t bit(node_id node)
{
    return UINT32_C(1) << node;
}

static bool is_of(const struct heard_line *line, const struct statements *set)
{
    uint64_t common = 0;
    for (size_t i = 0; i < sizeof set->bits / sizeof *set->bits; i++)
        common |= line->matches.bits[i] & set->bits[i];
    return common != 0;
}

/* Who has printed a statement in a part of a probe. */
struct printing {
    const struct heard_line *first, *last; /* NULL: nobody */
    uint32_t nodes;
    unsigned count;
};

static struct printing printing_of(const struct probe *probe, unsigned statement, sim_ns from,
                                   sim_ns to, uint32_t nodes)
{
    struct printing p = {0};
    EACH_LINE(line, probe)
    {
        const bool is_wanted = line->at >= from && line->at < to && (nodes & bit(line->node)) != 0;
        if (is_wanted && statements_have(&line->matches, statement))
            p = (struct printing){p.first != NULL ? p.first : line, line, p.nodes | bit(line->node),
                                  p.count + 1};
    }
    return p;
}

static struct printing printing_in(const struct probes *p, enum probe_kind kind, unsigned statement)
{
    return printing_of(&p->of[kind], statement, 0, SIM_FOREVER, UINT32_MAX);
}

static struct printing printing_of_successors(const struct probes *p, unsigned statement)
{
    const struct probe *f = &p->of[PROBE_FAILOVER];
    return printing_of(f, statement, f->isolated_at, f->healed_at, ~bit(f->isolated));
}

/* ---- The leader ------------------------------------------------------------------------------ */

/* Two nodes have printed "node 3 became leader", so one of them speaks of the other. */
static bool is_hearsay(const struct probes *p, unsigned statement)
{
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++) {
        const struct heard_line *before = NULL;
        EACH_LINE(line, probe)
        {
            const struct span a = line->words.subject;
            if (!statements_have(&line->matches, statement) || a.length == 0)
                continue;
            if (before != NULL && before->node != line->node
                && before->words.subject.length == a.length
                && memcmp(before->words.subject.text, a.text, a.length) == 0)
                return true;
            before = line;
        }
    }
    return false;
}

/* Followers learn of a new leader at the same time. */
static bool is_printed_together(const struct probe *probe, unsigned statement)
{
    const struct heard_line *before = NULL;
    EACH_LINE(line, probe)
    {
        if (!statements_have(&line->matches, statement))
            continue;
        if (before != NULL && before->node != line->node && line->at - before->at < SAME_WIN)
            return true;
        before = line;
    }
    return false;
}

/* Whether only a leader can have printed the statement in the calm probe. Several nodes can have
 * led in turn, but then the words must be clear. */
static bool suits_leader(const struct probes *p, unsigned statement)
{
    const struct role_words *words = &p->examples[statement]->words;
    if (words->leads == 0 || is_hearsay(p, statement))
        return false;
    if (__builtin_popcount(printing_in(p, PROBE_CALM, statement).nodes) <= 1
        || words->leads == LEADS_SCORE_MAX)
        return true;
    return words->leads == LEADS_SCORE_CLEAR
           && (words->subject.length > 0 || !is_printed_together(&p->of[PROBE_CALM], statement));
}

/* 0: it is not the statement of the calm probe's last leader. */
static int rank_of(const struct probes *p, unsigned statement)
{
    const struct role_words *words = &p->examples[statement]->words;
    const struct printing calm = printing_in(p, PROBE_CALM, statement);
    const node_id hub = p->of[PROBE_CALM].hub;
    if (calm.last == NULL || !suits_leader(p, statement)
        || (hub != NODE_NONE && calm.last->node != hub))
        return 0;
    const bool is_once = calm.count < REPEATS_MIN * (unsigned) __builtin_popcount(calm.nodes);
    const bool needs_others = printing_in(p, PROBE_APART, statement).count == 0;
    return 2 * words->leads + 3 * is_once + 3 * (words->term.length > 0) + needs_others;
}

static bool is_confirmed(const struct probes *p, unsigned statement)
{
    const bool is_clear = p->examples[statement]->words.leads >= LEADS_SCORE_CLEAR;
    const bool has_witness = p->of[PROBE_CALM].hub != NODE_NONE || choice_sees_failover(p)
                             || printing_in(p, PROBE_APART, statement).count > 0;
    /* "Elected leader 2" could be hearsay, but only the node with a leader's traffic says it. */
    const bool is_of_hub = p->of[PROBE_CALM].hub != NODE_NONE
                           && p->examples[statement]->words.leads > 1
                           && printing_in(p, PROBE_CALM, statement).count == 1;
    return printing_of_successors(p, statement).count > 0 || (is_clear && has_witness) || is_of_hub;
}

static unsigned best_statement(const struct probes *p, bool needs_confirmation)
{
    unsigned best = NO_STATEMENT;
    int best_rank = 0;
    for (unsigned i = 0; i < p->patterns.count; i++) {
        const int rank = rank_of(p, i);
        if (rank > best_rank && (!needs_confirmation || is_confirmed(p, i))) {
            best = i;
            best_rank = rank;
        }
    }
    return best;
}

const struct heard_line *choice_guess(const struct probes *p)
{
    const unsigned best = best_statement(p, false);
    return best != NO_STATEMENT ? printing_in(p, PROBE_CALM, best).last : NULL;
}

sim_ns choice_guess_time(const struct probes *p)
{
    const unsigned best = best_statement(p, false);
    return best != NO_STATEMENT ? printing_in(p, PROBE_CALM, best).first->at : SIM_FOREVER;
}

/* A node can win in another way than the calm probe's leader, as in Bully. */
static bool is_other_win(const struct probes *p, unsigned statement)
{
    return p->examples[statement]->words.leads == LEADS_SCORE_MAX && suits_leader(p, statement);
}

bool choice_sees_failover(const struct probes *p)
{
    for (unsigned i = 0; i < p->patterns.count; i++)
        if (printing_of_successors(p, i).count > 0 && (is_other_win(p, i) || rank_of(p, i) > 0))
            return true;
    return false;
}

/* Whether the chosen statements already tell of the leadership that this line tells of. */
static bool is_told(const struct probe *probe, const struct heard_line *claim,
                    const struct statements *leads)
{
    EACH_LINE(line, probe)
    {
        if (line->node == claim->node && line->at < claim->at + SAME_WIN && is_of(line, leads))
            return true;
    }
    return false;
}

static bool adds_leader(const struct probes *p, unsigned statement, const struct statements *leads)
{
    const struct heard_line *successor = printing_of_successors(p, statement).first;
    return successor != NULL && !is_told(&p->of[PROBE_FAILOVER], successor, leads);
}

static uint64_t term_of(const struct heard_line *line)
{
    return line->words.term.length > 0 ? strtoull(line->words.term.text, NULL, 10) : 0;
}

static void judge_leaders(struct choice *c, const struct probes *p)
{
    const struct probe *f = &p->of[PROBE_FAILOVER];
    const struct heard_line *former = NULL;
    bool has_grown = false, lacks_term = false;
    EACH_LINE(line, f)
    {
        if (!is_of(line, &c->leads) || line->at >= f->healed_at)
            continue;
        lacks_term |= line->words.term.length == 0;
        if (line->at < f->isolated_at) {
            former = line;
        } else if (line->node != f->isolated) {
            has_grown |= former != NULL && term_of(line) > term_of(former);
            c->has_successor = true;
        }
    }
    EACH_LINE(line, &p->of[PROBE_APART])
    {
        c->needs_nobody |= is_of(line, &c->leads);
    }
    /* Without a quorum, two sides of a partition can rightly choose the same term. */
    c->has_terms = has_grown && !lacks_term && !c->needs_nobody;
}

/* ---- The other roles ------------------------------------------------------------------------- */

/* What a statement does to the roles of a probe, if it is taken for the end of a leadership. */
struct effect {
    bool ends_leadership, ends_candidacy; /* after the isolation, and not told by another one */
    bool leaves_no_leader;                /* when the cluster should have one */
};

static struct effect effect_of(const struct choice *c, const struct probe *probe,
                               unsigned statement)
{
    const sim_ns checks[]
        = {probe->isolated_at, probe->healed_at, probe->restarted_at, probe->length};
    const struct heard_line *line = probe->lines;
    uint32_t leaders = 0, leaders_without = 0, candidates = 0;
    struct effect e = {0};
    for (size_t i = 0; i < sizeof checks / sizeof *checks; i++) {
        for (; line != NULL && line->at < checks[i]; line = line->next) {
            const uint32_t node = bit(line->node);
            const bool is_it = statements_have(&line->matches, statement);
            if (is_of(line, &c->leads)) {
                e.leaves_no_leader |= is_it;
                leaders |= node;
                leaders_without |= node;
                candidates &= ~node;
            } else if (is_of(line, &c->steps_down) || is_it) {
                const bool is_new = !is_of(line, &c->steps_down);
                e.ends_leadership |= is_new && i > 0 && (leaders & node) != 0;
                e.ends_candidacy |= is_new && (candidates & node) != 0;
                leaders &= ~node;
                candidates &= ~node;
                leaders_without &= is_new ? UINT32_MAX : ~node;
            } else if (is_of(line, &c->stands)) {
                candidates |= node;
            }
        }
        const uint32_t reachable = i == 1 ? ~bit(probe->isolated) : UINT32_MAX;
        e.leaves_no_leader |= (leaders_without & reachable) != 0 && (leaders & reachable) == 0;
        const uint32_t kept = i == 2 ? ~bit(probe->isolated) : UINT32_MAX; /* it restarts */
        leaders &= kept;
        leaders_without &= kept;
        candidates &= kept;
    }
    return e;
}

/* An isolated candidate tries again and again, and the winner was one just before. */
static void choose_stands(struct choice *c, const struct probes *p)
{
    const struct probe *f = &p->of[PROBE_FAILOVER];
    unsigned best = NO_STATEMENT;
    for (unsigned i = 0; i < p->patterns.count && !c->needs_nobody; i++) {
        const struct role_words *words = &p->examples[i]->words;
        const bool is_better
            = best == NO_STATEMENT
              || (words->term.length > 0 && p->examples[best]->words.term.length == 0);
        const bool is_seen = printing_in(p, PROBE_APART, i).count > 0
                             && printing_of(f, i, 0, f->isolated_at, bit(f->isolated)).count > 0;
        if (words->stands && is_better && is_seen && !effect_of(c, f, i).leaves_no_leader)
            best = i;
    }
    if (best != NO_STATEMENT)
        statements_add(&c->stands, best);
}

static void choose_steps_down(struct choice *c, const struct probes *p)
{
    enum { OF_LEADERS, NAMING_A_LEADER, OF_CANDIDATES, ROUND_COUNT };
    for (int round = OF_LEADERS; round < ROUND_COUNT; round++)
        for (unsigned i = 0; i < p->patterns.count; i++) {
            const struct role_words *words = &p->examples[i]->words;
            /* With terms, the leader that a node names can be a stale one. */
            const bool is_proposed = round == NAMING_A_LEADER
                                         ? words->names_leader && c->needs_nobody
                                         : words->steps_down && !statements_have(&c->stands, i);
            const struct effect e = effect_of(c, &p->of[PROBE_FAILOVER], i);
            const bool is_useful = round == OF_CANDIDATES ? c->has_steps_down && e.ends_candidacy
                                                          : e.ends_leadership;
            if (is_proposed && is_useful && !e.leaves_no_leader) {
                statements_add(&c->steps_down, i);
                c->has_steps_down = true;
            }
        }
}

struct choice choice_make(const struct probes *p)
{
    struct choice c = {0};
    const unsigned best = best_statement(p, true);
    if (best == NO_STATEMENT)
        return c;
    c.has_leads = true;
    statements_add(&c.leads, best);
    for (unsigned i = 0; i < p->patterns.count; i++)
        if (is_other_win(p, i) && adds_leader(p, i, &c.leads))
            statements_add(&c.leads, i);
    judge_leaders(&c, p);
    choose_stands(&c, p);
    choose_steps_down(&c, p);
    return c;
}
