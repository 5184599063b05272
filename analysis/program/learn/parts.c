#include "analysis/program/learn/parts.h"

#include <string.h>

#define LENGTH_MIN 4u  /* of a part; a shorter one occurs in other lines by chance */
#define PARTS_MAX 120u /* that one search adds */

/* ---- The parts ------------------------------------------------------------------------------- */

/* Adds the parts of the lines that these nodes have printed since a time. */
static void add_parts(struct probes *p, const struct probe *probe, sim_ns from, uint32_t nodes)
{
    const uint32_t most = p->patterns.count + PARTS_MAX;
    EACH_LINE(line, probe)
    {
        if (line->at < from || (nodes & node_bit(line->node)) == 0)
            continue;
        for (size_t at = 0; at < line->text.length && p->patterns.count < most;) {
            const struct span part = shape_next_part(line->text, &at, p->commands);
            if (part.length >= LENGTH_MIN)
                (void) probes_add_text(p, part);
        }
    }
}

static struct role_words words_of(const struct statement *s)
{
    return role_words_read((struct span){s->text, strlen(s->text)});
}

struct ranked {
    unsigned statement;
    int rank; /* 0: it does not suit */
    const struct heard_line *line;
    size_t length;
};

/* ---- The leader ------------------------------------------------------------------------------ */

/* Several nodes print it together, and either the leader does not, or they go on and on. */
static bool is_of_followers(const struct probes *p, unsigned statement)
{
    const struct probe *calm = &p->of[PROBE_CALM];
    const struct printing printing = printing_in(p, PROBE_CALM, statement);
    const bool lacks_hub = calm->hub != NODE_NONE && (printing.nodes & node_bit(calm->hub)) == 0;
    return printing_is_shared(p, calm, statement) && (lacks_hub || printing_repeats(printing));
}

bool parts_show_failover(const struct probes *p, unsigned statement)
{
    const uint32_t printers = printing_in(p, PROBE_CALM, statement).nodes;
    EACH_LOSS(loss, p)
    {
        if ((printers & node_bit(loss->isolated)) != 0
            && __builtin_popcount(printing_of_successors(loss, statement).nodes) == 1)
            return !is_of_followers(p, statement);
    }
    return false;
}

/* Each reason outweighs all later ones. */
static struct ranked rank_as_leader(const struct probes *p, unsigned statement)
{
    const struct statement *s = &p->statements[statement];
    const struct printing calm = printing_in(p, PROBE_CALM, statement);
    const node_id hub = p->of[PROBE_CALM].hub;
    const unsigned printers = (unsigned) __builtin_popcount(calm.nodes);
    if (s->text == NULL || calm.count == 0 || statements_have(&p->given_steps_down, statement)
        || (printers == p->commands->count && !parts_show_failover(p, statement)))
        return (struct ranked){0};
    const struct role_words words = words_of(s);
    const bool reasons[] = {!words.stands && !words.steps_down
                                && role_words_named_leader(calm.last->text).length == 0,
                            hub == NODE_NONE || calm.last->node == hub,
                            parts_show_failover(p, statement),
                            printers == 1,
                            !printing_retries_alone(p, statement),
                            words.leads >= LEADS_SCORE_CLEAR,
                            !printing_repeats(calm),
                            words.leads > 0,
                            calm.count == printers};
    int rank = 1;
    for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
        rank = 2 * rank + reasons[i];
    return (struct ranked){statement, rank, calm.first, strlen(s->text)};
}

static bool comes_after(const struct heard_line *line, const struct heard_line *other)
{
    while (other != NULL && other != line && other->at <= line->at)
        other = other->next;
    return other == line;
}

/* A node asks for votes and counts them before it wins, so the later line is the better one. */
static bool is_better_leader(const struct ranked *a, const struct ranked *b)
{
    if (a->rank != b->rank || a->rank == 0)
        return a->rank > b->rank;
    return a->line == b->line ? a->length > b->length : comes_after(a->line, b->line);
}

unsigned parts_of_leader(struct probes *p, unsigned *best, unsigned most)
{
    const struct probe *calm = &p->of[PROBE_CALM];
    struct ranked all[STATEMENTS_MAX];
    unsigned count = 0;
    /* The lines of a start can be too many, and a winner has talked to its voters. */
    add_parts(p, calm, calm->talks_from, calm->hub != NODE_NONE ? node_bit(calm->hub) : ALL_NODES);
    add_parts(p, calm, 0, ALL_NODES);
    const unsigned total = p->patterns.count;
    for (unsigned i = 0; i < total; i++)
        all[i] = rank_as_leader(p, i);
    while (count < most) {
        struct ranked top = {0};
        for (unsigned i = 0; i < total; i++)
            top = is_better_leader(&all[i], &top) ? all[i] : top;
        if (top.rank == 0)
            break;
        best[count++] = top.statement;
        for (unsigned i = 0; i < total; i++)
            all[i].rank = all[i].line == top.line ? 0 : all[i].rank;
    }
    return count;
}

/* ---- The step-down --------------------------------------------------------------------------- */

unsigned parts_of_step_down(struct probes *p, const struct choice *c)
{
    const struct probe *f = &p->of[PROBE_FAILOVER];
    struct ranked top = {.statement = NO_STATEMENT};
    /* Without a restart, the isolated leader yields; with one, its successor does. */
    const uint32_t isolated = node_bit(f->isolated);
    const uint32_t yielding = f->restarted_at < f->length ? ~isolated : isolated;
    if (!c->has_successor)
        return NO_STATEMENT;
    add_parts(p, f, f->healed_at, yielding);
    for (unsigned i = 0; i < p->patterns.count; i++) {
        const struct statement *s = &p->statements[i];
        const struct printing after = printing_of(f, i, f->healed_at, SIM_FOREVER, yielding);
        if (s->text == NULL || after.count == 0 || !choice_may_step_down(c, p, i))
            continue;
        const struct ranked one = {i, 1 + !printing_repeats(after), after.first, strlen(s->text)};
        const bool is_longer = one.line == top.line && one.length > top.length;
        if (one.rank > top.rank || (one.rank == top.rank && is_longer))
            top = one;
    }
    return top.statement;
}
