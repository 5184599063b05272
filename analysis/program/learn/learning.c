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

bool learning_probe_faults(struct learning *l)
{
    struct probes *p = &l->probes;
    const struct printing guess = choice_guess(p);
    const sim_ns claimed_at = printing_repeats(guess) ? guess.first->at : guess.last->at;
    const sim_ns longest = p->of[PROBE_CALM].length;
    const sim_ns calm = length_for(claimed_at) < longest ? length_for(claimed_at) : longest;
    sim_ns length = calm;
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
    const struct choice c = choice_make(p);
    /* Many programs notice only a connection that is refused. */
    if (!statements_exist(&c.leads))
        return statements_exist(&p->given_leads) || learning_probe_kill(l, guess.last->node);
    return statements_exist(&c.steps_down) || probe_step_down(l, &c);
}

bool learning_probe_kill(struct learning *l, node_id victim)
{
    const struct heard_line *claim = choice_guess(&l->probes).first;
    const sim_ns calm = length_for(claim != NULL ? claim->at : l->probes.of[PROBE_CALM].talks_from);
    const sim_ns end = calm + longer(calm);
    const struct probe plan = {end, victim, calm, end, .restarted_at = end, .kills = true};
    return probes_run(&l->probes, PROBE_FAILOVER, &plan, &l->failure);
}
