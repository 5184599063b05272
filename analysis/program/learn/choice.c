#include "analysis/program/learn/choice.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/program/server_file/own_lines.h"

#define ONE_LEADER_RANK 20 /* more than all other reasons together */

static bool is_of(const struct heard_line *line, const struct statements *set)
{
    return statements_overlap(&line->matches, set);
}

/* A plain text proposes no role, whatever its lines say. */
static const struct role_words *words_of(const struct probes *p, unsigned statement)
{
    static const struct role_words none;
    const struct statement *s = &p->statements[statement];
    return s->text == NULL ? &s->example->words : &none;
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

static bool is_of_successor(const struct probes *p, unsigned statement)
{
    return printing_of_successors(&p->of[PROBE_FAILOVER], statement).count > 0
           || printing_of_successors(&p->of[PROBE_KILL], statement).count > 0;
}

/* Whether only a leader can have printed the statement in the calm probe. Several nodes can have
 * led in turn, but then the words must be clear. */
static bool suits_leader(const struct probes *p, unsigned statement)
{
    const struct role_words *words = words_of(p, statement);
    if (words->leads == 0 || is_hearsay(p, statement))
        return false;
    if (__builtin_popcount(printing_in(p, PROBE_CALM, statement).nodes) <= 1
        || words->leads == LEADS_SCORE_MAX)
        return true;
    return words->leads == LEADS_SCORE_CLEAR
           && (words->subject.length > 0 || !printing_is_shared(p, &p->of[PROBE_CALM], statement));
}

/* Whether at most one node still claims to lead at the end of the calm probe. Any later line about
 * another role, or about another leader, may withdraw a claim. */
static bool leaves_one_leader(const struct probes *p, unsigned statement)
{
    uint32_t leaders = 0;
    EACH_LINE(line, &p->of[PROBE_CALM])
    {
        if (statements_have(&line->matches, statement))
            leaders |= node_bit(line->node);
        else if (line->words.steps_down || line->words.stands || line->words.names_leader)
            leaders &= ~node_bit(line->node);
    }
    return __builtin_popcount(leaders) <= 1;
}

/* 0: it is not the statement of the calm probe's last leader. */
static int rank_of(const struct probes *p, unsigned statement)
{
    const struct role_words *words = words_of(p, statement);
    const struct printing calm = printing_in(p, PROBE_CALM, statement);
    const node_id hub = p->of[PROBE_CALM].hub;
    if (calm.last == NULL || !suits_leader(p, statement)
        || (hub != NODE_NONE && calm.last->node != hub))
        return 0;
    const bool needs_others = printing_in(p, PROBE_APART, statement).count == 0;
    return ONE_LEADER_RANK * leaves_one_leader(p, statement) + 2 * words->leads
           + 3 * !printing_repeats(calm) + 3 * (words->term.length > 0) + needs_others;
}

static bool is_confirmed(const struct probes *p, unsigned statement)
{
    const bool is_clear = words_of(p, statement)->leads >= LEADS_SCORE_CLEAR;
    /* Of two nodes, none has other traffic than its peer, and none may win alone. */
    const bool has_witness = p->commands->count == 2 || p->of[PROBE_CALM].hub != NODE_NONE
                             || choice_sees_failover(p)
                             || printing_in(p, PROBE_APART, statement).count > 0;
    /* "Elected leader 2" could be hearsay, but only the node with a leader's traffic says it. */
    const bool is_of_hub = p->of[PROBE_CALM].hub != NODE_NONE && words_of(p, statement)->leads > 1
                           && printing_in(p, PROBE_CALM, statement).count == 1;
    return is_of_successor(p, statement) || (is_clear && has_witness) || is_of_hub;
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

/* The given statements, or else the best one; or none. */
static struct statements leading_statements(const struct probes *p, bool needs_confirmation)
{
    struct statements set = p->given_leads;
    const unsigned best
        = statements_exist(&set) ? NO_STATEMENT : best_statement(p, needs_confirmation);
    if (best != NO_STATEMENT)
        statements_add(&set, best);
    return set;
}

/* A given text such as "leader" can be a part of the line for a step-down, which then counts. */
static bool is_claim(const struct probes *p, const struct heard_line *line,
                     const struct statements *leads)
{
    return is_of(line, leads) && !is_of(line, &p->given_steps_down);
}

struct printing choice_guess(const struct probes *p)
{
    const struct statements leads = leading_statements(p, false);
    struct printing claims = {0};
    EACH_LINE(line, &p->of[PROBE_CALM])
    {
        if (is_claim(p, line, &leads))
            claims = (struct printing){claims.first != NULL ? claims.first : line, line,
                                       claims.nodes | node_bit(line->node), claims.count + 1};
    }
    return claims;
}

/* Whether the calm probe's leader printed the statement when it won. */
static bool is_of_first_win(const struct probes *p, unsigned statement)
{
    const struct printing claims = choice_guess(p);
    if (claims.count == 0)
        return false;
    const sim_ns won_at = printing_repeats(claims) ? claims.first->at : claims.last->at;
    const struct printing near = printing_of(&p->of[PROBE_CALM], statement, won_at - SAME_WIN,
                                             won_at + SAME_WIN, node_bit(claims.last->node));
    return near.count > 0;
}

/* Followers notice the loss of their leader together. If they print the first winner's line
 * together, they all lead. */
static bool is_about_loss(const struct probes *p, unsigned statement)
{
    const bool is_shared = printing_is_shared(p, &p->of[PROBE_FAILOVER], statement)
                           || printing_is_shared(p, &p->of[PROBE_KILL], statement);
    return is_shared && !is_of_first_win(p, statement);
}

/* A node can win in another way than the calm probe's leader, as in Bully, and so print another
 * line, or only some of that leader's lines. */
static bool resembles_win(const struct probes *p, unsigned statement)
{
    const int score = words_of(p, statement)->leads;
    if (score < LEADS_SCORE_CLEAR || !suits_leader(p, statement)
        || !leaves_one_leader(p, statement))
        return false;
    return score == LEADS_SCORE_MAX || is_of_first_win(p, statement);
}

static bool is_other_win(const struct probes *p, unsigned statement)
{
    return resembles_win(p, statement) && !is_about_loss(p, statement);
}

bool choice_sees_failover(const struct probes *p)
{
    for (unsigned i = 0; i < p->patterns.count; i++) {
        const bool may_lead = statements_exist(&p->given_leads)
                                  ? statements_have(&p->given_leads, i)
                                  : is_other_win(p, i) || rank_of(p, i) > 0;
        if (may_lead && is_of_successor(p, i))
            return true;
    }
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
    EACH_LOSS(loss, p)
    {
        const struct heard_line *successor = printing_of_successors(loss, statement).first;
        if (successor != NULL && !is_told(loss, successor, leads))
            return true;
    }
    return false;
}

static uint64_t term_of(const struct heard_line *line)
{
    return line->words.term.length > 0 ? strtoull(line->words.term.text, NULL, 10) : 0;
}

/* Whether two nodes claim one term in different words. Then a text is a part of another line. */
static bool confuses_terms(const struct choice *c, const struct probes *p)
{
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++) {
        const struct heard_line *last[COMMANDS_MAX] = {0};
        EACH_LINE(line, probe)
        {
            if (!is_claim(p, line, &c->leads))
                continue;
            last[line->node] = line;
            for (node_id id = 0; id < p->commands->count; id++)
                if (last[id] != NULL && term_of(last[id]) == term_of(line)
                    && own_lines_shape(last[id]->text) != own_lines_shape(line->text))
                    return true;
        }
    }
    return false;
}

uint32_t choice_winners(const struct choice *c, const struct probes *p, enum probe_kind kind)
{
    const struct probe *probe = &p->of[kind];
    uint32_t winners = 0;
    EACH_LINE(line, probe)
    {
        if (line->at >= probe->isolated_at && line->at < probe->healed_at
            && is_claim(p, line, &c->leads))
            winners |= node_bit(line->node);
    }
    return winners;
}

static void judge_leaders(struct choice *c, const struct probes *p)
{
    bool has_grown = false, lacks_term = false;
    EACH_LOSS(loss, p)
    {
        const struct heard_line *former = NULL;
        EACH_LINE(line, loss)
        {
            if (!is_claim(p, line, &c->leads) || line->at >= loss->healed_at)
                continue;
            lacks_term |= line->words.term.length == 0;
            if (line->at < loss->isolated_at) {
                former = line;
            } else if (line->node != loss->isolated) {
                has_grown |= former != NULL && term_of(line) > term_of(former);
                c->has_successor = true;
            }
        }
    }
    c->needs_nobody = p->quorum == QUORUM_NOT_NEEDED || p->quorum == QUORUM_UNCLEAR;
    /* No words vouch for a given text, and followers would print it with their leader's term. */
    for (unsigned i = 0; i < p->patterns.count; i++)
        lacks_term
            |= statements_have(&p->given_leads, i) && printing_is_shared(p, &p->of[PROBE_CALM], i);
    lacks_term |= statements_exist(&p->given_leads) && confuses_terms(c, p);
    /* Without a quorum, two sides of a partition can rightly choose the same term. */
    const bool shows_terms = has_grown && !lacks_term;
    c->has_terms = shows_terms && !c->needs_nobody;
    c->ignores_terms = shows_terms && c->needs_nobody;
}

/* ---- The other roles ------------------------------------------------------------------------- */

/* What a statement does to the roles of a probe, if it is taken for the end of a leadership. */
struct effect {
    bool ends_leadership, ends_candidacy; /* and no chosen statement tells that */
    bool leaves_no_leader;                /* when the cluster should have one */
};

static void add_effect(struct effect *e, const struct choice *c, const struct probes *p,
                       enum probe_kind kind, unsigned statement)
{
    enum { ISOLATION, HEAL, RESTART, END, CHECK_COUNT };
    const struct probe *probe = &p->of[kind];
    const sim_ns checks[CHECK_COUNT]
        = {probe->isolated_at, probe->healed_at, probe->restarted_at, probe->length};
    const uint32_t isolated = kind == PROBE_APART ? ALL_NODES : node_bit(probe->isolated);
    const struct heard_line *line = probe->lines;
    uint32_t leaders = 0, leaders_without = 0, candidates = 0;
    for (int check = ISOLATION; check < CHECK_COUNT; check++) {
        for (; line != NULL && line->at < checks[check]; line = line->next) {
            const uint32_t node = node_bit(line->node);
            const bool is_it = statements_have(&line->matches, statement);
            if (is_claim(p, line, &c->leads)) {
                e->leaves_no_leader |= is_it;
                leaders |= node;
                leaders_without |= node;
                candidates &= ~node;
            } else if (is_of(line, &c->steps_down) || is_it) {
                const bool is_new = !is_of(line, &c->steps_down);
                e->ends_leadership |= is_new && (leaders & node) != 0;
                e->ends_candidacy |= is_new && (candidates & node) != 0;
                leaders &= ~node;
                candidates &= ~node;
                leaders_without &= is_new ? ALL_NODES : ~node;
            } else if (is_of(line, &c->stands)) {
                candidates |= node;
            }
        }
        const uint32_t reachable = check == HEAL ? ~isolated : ALL_NODES;
        e->leaves_no_leader |= (leaders_without & reachable) != 0 && (leaders & reachable) == 0;
        const bool restarts = check == RESTART && probe->restarted_at < probe->length;
        const uint32_t kept = restarts ? ~isolated : ALL_NODES;
        leaders &= kept;
        leaders_without &= kept;
        candidates &= kept;
    }
}

static struct effect effect_of(const struct choice *c, const struct probes *p, unsigned statement)
{
    struct effect e = {0};
    add_effect(&e, c, p, PROBE_FAILOVER, statement);
    if (!c->needs_nobody) /* else its nodes can all go on leading after the heal */
        add_effect(&e, c, p, PROBE_APART, statement);
    return e;
}

bool choice_may_step_down(const struct choice *c, const struct probes *p, unsigned statement)
{
    const struct effect e = effect_of(c, p, statement);
    return e.ends_leadership && !e.leaves_no_leader;
}

/* An isolated candidate tries again and again, and the winner was one just before. */
static void choose_stands(struct choice *c, const struct probes *p)
{
    const struct probe *f = &p->of[PROBE_FAILOVER];
    unsigned best = NO_STATEMENT;
    for (unsigned i = 0; i < p->patterns.count && !c->needs_nobody; i++) {
        const struct role_words *words = words_of(p, i);
        const bool is_better = best == NO_STATEMENT
                               || (words->term.length > 0 && words_of(p, best)->term.length == 0);
        const bool is_seen
            = printing_in(p, PROBE_APART, i).count > 0
              && printing_of(f, i, 0, f->isolated_at, node_bit(f->isolated)).count > 0;
        if (words->stands && is_better && is_seen && !effect_of(c, p, i).leaves_no_leader)
            best = i;
    }
    if (best != NO_STATEMENT)
        statements_add(&c->stands, best);
}

/* "The leader is 3", or the "I have a new leader" of a node that has never led. */
static bool speaks_of_other_leader(const struct choice *c, const struct probes *p,
                                   unsigned statement)
{
    const struct role_words *words = words_of(p, statement);
    const struct printing leaders = choice_guess(p);
    const uint32_t others
        = printing_in(p, PROBE_CALM, statement).nodes & ~node_bit(leaders.last->node);
    const bool is_of_followers = words->leads >= LEADS_SCORE_CLEAR && others != 0
                                 && printing_in(p, PROBE_APART, statement).count == 0;
    return !statements_have(&c->leads, statement) && (words->names_leader || is_of_followers);
}

/* The line of a candidate counts even if no leader has printed it, because that may be the bug. */
static void choose_steps_down(struct choice *c, const struct probes *p)
{
    enum { OF_LEADERS, NAMING_A_LEADER, OF_CANDIDATES, ROUND_COUNT };
    for (int round = OF_LEADERS; round < ROUND_COUNT; round++)
        for (unsigned i = 0; i < p->patterns.count; i++) {
            /* With terms, the leader that a node names can be a stale one. */
            const bool is_proposed
                = round == NAMING_A_LEADER
                      ? c->needs_nobody && speaks_of_other_leader(c, p, i)
                      : words_of(p, i)->steps_down && !statements_have(&c->stands, i);
            if (!is_proposed)
                continue;
            const struct effect e = effect_of(c, p, i);
            const bool is_useful = round == OF_CANDIDATES ? e.ends_candidacy : e.ends_leadership;
            if (is_useful && !e.leaves_no_leader)
                statements_add(&c->steps_down, i);
        }
}

/* A pattern `ignore` would hide such a line from the other patterns. */
static bool shares_line_with_role(const struct choice *c, const struct probes *p,
                                  unsigned statement)
{
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++) {
        EACH_LINE(line, probe)
        {
            const bool shows_role
                = is_of(line, &c->leads) || is_of(line, &c->steps_down) || is_of(line, &c->stands);
            if (shows_role && statements_have(&line->matches, statement))
                return true;
        }
    }
    return false;
}

/* Otherwise each run would take these lines for the claim of a leader that no pattern shows. */
static void choose_ignored(struct choice *c, const struct probes *p)
{
    for (unsigned i = 0; i < p->patterns.count; i++)
        if (resembles_win(p, i) && is_about_loss(p, i) && !shares_line_with_role(c, p, i))
            statements_add(&c->ignored, i);
}

/* ---- Given texts ----------------------------------------------------------------------------- */

/* Each failover would seem to end with the first candidacy. */
static const struct heard_line *find_given_candidacy(const struct probes *p)
{
    for (unsigned i = 0; i < p->patterns.count; i++) {
        if (!statements_have(&p->given_leads, i) || !printing_retries_alone(p, i))
            continue;
        const struct heard_line *last = printing_in(p, PROBE_APART, i).last;
        if (last->words.stands)
            return last;
    }
    return NULL;
}

/* The words prove nothing if they misread the first leader's line, too. */
static const struct heard_line *find_given_step_down(const struct probes *p,
                                                     const struct heard_line *first)
{
    for (const struct probe *probe = p->of; probe < p->of + PROBE_COUNT; probe++) {
        EACH_LINE(line, probe)
        {
            if (is_claim(p, line, &p->given_leads) && line->words.steps_down
                && line->words.leads == 0 && !first->words.steps_down)
                return line;
        }
    }
    return NULL;
}

/* The leader's line with other numbers or names, after the loss of the leader. */
static const struct heard_line *find_missed_successor(const struct probes *p,
                                                      const struct heard_line *claim)
{
    EACH_LOSS(loss, p)
    {
        EACH_LINE(line, loss)
        {
            if (!printing_follows_loss(loss, line) || is_of(line, &p->given_steps_down))
                continue;
            if (is_of(line, &claim->matches)
                || own_lines_shape(line->text) == own_lines_shape(claim->text))
                return line;
        }
    }
    return NULL;
}

struct objection choice_object(const struct probes *p)
{
    const struct printing claims = choice_guess(p);
    if (!statements_exist(&p->given_leads) || claims.count == 0)
        return (struct objection){0};
    const struct objection all[]
        = {{"an isolated node prints the text of --leads again and again, so that is the line of a "
            "candidate",
            find_given_candidacy(p)},
           {"the text of --leads is also a part of a step-down, which no --steps-down names",
            find_given_step_down(p, claims.first)},
           {"the text of --leads fits the first leader, but not its successor",
            choice_sees_failover(p) ? NULL : find_missed_successor(p, claims.last)}};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (all[i].line != NULL)
            return all[i];
    return (struct objection){0};
}

/* ---- All roles ------------------------------------------------------------------------------- */

struct choice choice_make(const struct probes *p)
{
    struct choice c = {leading_statements(p, true), .steps_down = p->given_steps_down};
    if (!statements_exist(&c.leads) || choice_guess(p).count == 0
        || choice_object(p).reason != NULL)
        return (struct choice){0};
    for (unsigned i = 0; i < p->patterns.count && !statements_exist(&p->given_leads); i++)
        if (is_other_win(p, i) && adds_leader(p, i, &c.leads))
            statements_add(&c.leads, i);
    judge_leaders(&c, p);
    choose_stands(&c, p);
    if (!statements_exist(&p->given_steps_down))
        choose_steps_down(&c, p);
    choose_ignored(&c, p);
    return c;
}

/* ---- Without a leader ------------------------------------------------------------------------ */

struct choice choice_without_winner(const struct probes *p)
{
    const struct probe *calm = &p->of[PROBE_CALM];
    struct choice c = {p->given_leads, p->given_steps_down, .has_no_winner = true};
    for (unsigned i = 0; i < p->patterns.count; i++)
        if (words_of(p, i)->stands
            && printing_of(calm, i, calm->length / 2, SIM_FOREVER, ALL_NODES).count > 0)
            statements_add(&c.stands, i);
    return c;
}

const struct heard_line *choice_only_successor(const struct probes *p)
{
    for (unsigned i = 0; i < p->patterns.count; i++) {
        const struct printing after = printing_of_successors(&p->of[PROBE_KILL], i);
        const bool is_own
            = __builtin_popcount(after.nodes) == 1 || !printing_is_shared(p, &p->of[PROBE_KILL], i);
        if (words_of(p, i)->leads >= LEADS_SCORE_CLEAR && after.count > 0 && is_own
            && printing_in(p, PROBE_CALM, i).count == 0)
            return after.first;
    }
    return NULL;
}
