#include "analysis/program/learn/learning.h"

/* The program's timeouts are unknown, so a probe that shows nothing is repeated for longer. */
#define LENGTH_FIRST (4 * SECOND)
#define LENGTH_FACTOR 4
#define LENGTH_LAST (64 * SECOND)
#define SEEDS_MAX 10u

/* The shortest length of a probe that shows well what happens at this time. */
static sim_ns length_for(sim_ns time)
{
    sim_ns length = LENGTH_FIRST;
    while (length < LENGTH_LAST && time >= length / 4 * 3)
        length *= LENGTH_FACTOR;
    return length;
}

static sim_ns longer(sim_ns length)
{
    return length < LENGTH_LAST ? length * LENGTH_FACTOR : length;
}

bool learning_has_ended_early(const struct learning *l)
{
    const struct server_note *notes = l->probes.of[PROBE_CALM].notes.of;
    return notes[SERVER_NOT_STARTED].count + notes[SERVER_STUCK].count
               + notes[SERVER_UNSUPPORTED].count
           > 0;
}

static bool run_calm(struct learning *l, sim_ns length)
{
    return probes_run(&l->probes, PROBE_CALM, &(struct probe){.length = length}, &l->failure);
}

/* Some programs split their votes forever, unless the start is lucky. */
static bool try_other_seeds(struct learning *l)
{
    struct probes *p = &l->probes;
    const sim_ns length = longer(length_for(p->of[PROBE_CALM].talks_from));
    for (p->seed = 2; p->seed <= SEEDS_MAX; p->seed++) {
        if (!run_calm(l, length))
            return false;
        if (choice_guess(p).count > 0)
            return true;
    }
    p->seed = 1;
    return run_calm(l, LENGTH_LAST);
}

bool learning_probe_calm(struct learning *l)
{
    const struct probes *p = &l->probes;
    const struct probe *calm = &p->of[PROBE_CALM];
    for (sim_ns length = LENGTH_FIRST; length <= LENGTH_LAST; length *= LENGTH_FACTOR) {
        if (!run_calm(l, length))
            return false;
        const struct printing guess = choice_guess(p);
        const bool is_convincing
            = guess.count > 0
              && (guess.last->words.leads >= LEADS_SCORE_CLEAR || length > LENGTH_FIRST
                  || statements_exist(&p->given_leads));
        const bool have_all_exited = calm->notes.of[SERVER_EXITED].count >= p->commands->count;
        if (learning_has_ended_early(l) || have_all_exited
            || (is_convincing && length_for(guess.first->at) <= length))
            return true;
    }
    const struct choice c = choice_without_winner(p);
    const bool campaigns_in_vain = choice_guess(p).count == 0 && statements_exist(&c.stands)
                                   && calm->talks_from != SIM_FOREVER;
    return !campaigns_in_vain || try_other_seeds(l);
}

/* No leader has stepped down so far, so another probe must show a line for that. */
static bool probe_step_down(struct learning *l, const struct choice *c)
{
    struct probes *p = &l->probes;
    const struct probe *f = &p->of[PROBE_FAILOVER];
    /* Bully keeps two leaders after a heal. The successor yields when the old leader restarts. */
    if (c->needs_nobody && c->has_successor) {
        const struct probe plan = {f->length + f->isolated_at, f->isolated, f->isolated_at,
                                   f->healed_at, .restarted_at = f->length};
        return probes_run(p, PROBE_FAILOVER, &plan, &l->failure);
    }
    /* Of the candidates that meet after a heal, all but one become followers. */
    const sim_ns apart = f->isolated_at, end = apart * 5 / 2;
    const struct probe plan = {end, .healed_at = apart, .restarted_at = end};
    return !statements_exist(&c->stands) || probes_run(p, PROBE_APART, &plan, &l->failure);
}

static bool kill_at(struct learning *l, node_id victim, sim_ns at)
{
    const sim_ns end = at + longer(at);
    const struct probe plan = {end, victim, at, end, .restarted_at = end};
    return probes_run(&l->probes, PROBE_KILL, &plan, &l->failure);
}

/* Kills the peers of a node at a time. Adds it to *winners if it then claims the lead. */
static bool leave_alone(struct learning *l, const struct choice *c, node_id node, sim_ns at,
                        uint32_t *winners)
{
    const struct probe *kill = &l->probes.of[PROBE_KILL];
    const sim_ns end = at + kill->length - kill->isolated_at;
    const struct probe plan = {end, node, at, end, .restarted_at = end};
    if (!probes_run(&l->probes, PROBE_ALONE, &plan, &l->failure))
        return false;
    *winners |= choice_winners(c, &l->probes, PROBE_ALONE) & node_bit(node);
    return true;
}

/* A leader needs no quorum if a node that is no founder wins alone. Isolation does not always show
 * that, because connect() can block. Nor does a start, at which nodes can wait for each other. */
static bool probe_quorum(struct learning *l, const struct choice *c)
{
    struct probes *p = &l->probes;
    uint32_t at_start = choice_winners(c, p, PROBE_APART), later = 0;
    for (node_id id = l->commands.count; id-- > 0 && __builtin_popcount(at_start) < 2;)
        if ((at_start & node_bit(id)) == 0 && !leave_alone(l, c, id, 0, &at_start))
            return false;
    const bool are_several = __builtin_popcount(at_start) > 1;
    const uint32_t successors = choice_winners(c, p, PROBE_KILL);
    if (!are_several && successors != 0
        && !leave_alone(l, c, (node_id) __builtin_ctz(successors), p->of[PROBE_KILL].isolated_at,
                        &later))
        return false;
    if (are_several || later != 0)
        p->quorum = QUORUM_NOT_NEEDED;
    else if (at_start == 0)
        p->quorum = QUORUM_NEEDED;
    else
        p->quorum = c->has_successor ? QUORUM_AFTER_FOUNDER : QUORUM_UNCLEAR;
    return true;
}

bool learning_probe_faults(struct learning *l)
{
    struct probes *p = &l->probes;
    const struct printing guess = choice_guess(p);
    const sim_ns claimed_at = printing_repeats(guess) ? guess.first->at : guess.last->at;
    const sim_ns longest = p->of[PROBE_CALM].length;
    const sim_ns calm = length_for(claimed_at) < longest ? length_for(claimed_at) : longest;
    sim_ns length = calm;
    p->of[PROBE_KILL] = (struct probe){0}; /* it was for another guess */
    for (;; length *= LENGTH_FACTOR) {
        /* TCP's backoff can take as long after the heal as the isolation did. */
        const sim_ns end = calm + length * 5 / 2;
        const struct probe plan = {end, guess.last->node, calm, calm + length, .restarted_at = end};
        if (!probes_run(p, PROBE_FAILOVER, &plan, &l->failure))
            return false;
        if (choice_sees_failover(p) || length > LENGTH_FIRST)
            break;
    }
    const struct probe apart = {length, .healed_at = length, .restarted_at = length};
    if (!probes_run(p, PROBE_APART, &apart, &l->failure))
        return false;
    /* Many programs notice only a connection that is closed or refused. */
    if (!kill_at(l, guess.last->node, calm))
        return false;
    struct choice c = choice_make(p);
    if (!statements_exist(&c.leads))
        return true;
    if (!probe_quorum(l, &c))
        return false;
    c = choice_make(p);
    return statements_exist(&c.steps_down) || probe_step_down(l, &c);
}

bool learning_probe_kill(struct learning *l, node_id victim)
{
    const struct heard_line *claim = choice_guess(&l->probes).first;
    const sim_ns calm = length_for(claim != NULL ? claim->at : l->probes.of[PROBE_CALM].talks_from);
    return kill_at(l, victim, calm);
}
