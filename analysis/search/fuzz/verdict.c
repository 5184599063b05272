#include "analysis/search/fuzz/verdict.h"

#include "analysis/base/text.h"
#include "analysis/record/origins.h"
#include "sim/observe/properties.h"

int verdict_invariant_count(const struct search *s)
{
    return __builtin_popcount(s->done.properties & ~NOT_OF_SAFETY)
           + (int) s->target->expectation_count;
}

bool verdict_has_checked(const struct search *s)
{
    const struct coverage_of_runs *c = &s->done;
    const bool has_check = verdict_invariant_count(s) > 0 || (c->properties & OF_LIVENESS) != 0
                           || c->checked_quorum || c->checked_stuck;
    return has_check && c->led > 0 && c->unfinished < c->runs;
}

static bool has_checkup_result(const struct checkup *c)
{
    for (const struct checkup_row *row = c->rows; row != NULL && row < c->rows + c->row_count;
         row++)
        if (row->result != CHECKUP_SKIPPED && !row->is_open)
            return true;
    return false;
}

const char *verdict_why_untested(const struct fuzz_result *r)
{
    const struct search *s = &r->search;
    const struct coverage_of_runs *c = &s->done;
    if (s->shard > 0 && c->runs == 0)
        return NULL; /* the other shards have the check-up and all runs */
    if (c->runs > 0 && c->led == 0)
        return "the search tested nothing: no run had a leader";
    if (c->runs > 0 && c->unfinished == c->runs)
        return "the search tested nothing: no run finished";
    if (!verdict_has_checked(s) && !has_checkup_result(&r->checkup))
        return "neither the check-up nor the search tested an invariant or a liveness property";
    if (s->target->expectation_count > 0 && c->warming == c->led)
        return "the search did not test the expectations";
    return NULL;
}

static void add_gap(struct fuzz_verdict *v, struct phrase gap)
{
    sim_assert(v->gap_count < VERDICT_GAPS_MAX);
    v->gaps[v->gap_count++] = gap;
}

/* A test that does not apply to the algorithm leaves no gap. */
struct fuzz_verdict verdict_of(const struct fuzz_result *r)
{
    const struct search *s = &r->search;
    const struct target *t = s->target;
    struct fuzz_verdict v = {0};
    if (t->kind >= TARGET_SERVER && plugin_origin_of(t->base)->hides_step_downs)
        add_gap(&v, phrase_format("agreement on one leader"));
    if (t->lacks_failover)
        add_gap(&v, phrase_format("failover"));
    const uint32_t due = r->interrupted && s->shard == 0 ? TEST_COUNT : r->checkup.row_count;
    for (enum checkup_test test = 0; test < due; test++)
        if (test >= r->checkup.row_count || r->checkup.rows[test].is_open
            || checkup_test_needs_more_nodes(test, t))
            add_gap(&v, phrase_format("`%s`", checkup_test_name(test)));
    if (s->done.doubted > 0)
        add_gap(&v, phrase_format("the roles in %s",
                                  phrase_counted(s->done.doubted, "random run").text));
    if (s->done.runs > 0 && !verdict_has_checked(s))
        add_gap(&v, phrase_format("anything but crashes in the random search"));
    else if (s->done.warming > 0 && s->done.warming == s->done.led)
        add_gap(&v,
                phrase_format("writes and split brain (no leader finished `workload.warm_up`)"));
    if (r->interrupted)
        add_gap(&v, phrase_format("the rest of the random search"));
    else if (s->runs == 0)
        add_gap(&v, phrase_format("random faults (no invariant or liveness property applies)"));
    else if (s->done.runs == 0 && r->bug_count == 0)
        add_gap(&v, phrase_format("random faults (this shard has no run)"));
    return v;
}

void verdict_write_gaps(FILE *out, const struct fuzz_verdict *v)
{
    for (uint32_t i = 0; i < v->gap_count; i++)
        fprintf(out, "%s %s", i == 0 ? "Not checked:" : ",", v->gaps[i].text);
}

static void tell_bugs(const struct fuzz_result *r)
{
    text_printf("\nFAIL:");
    for (uint32_t i = 0; i < r->bug_count; i++)
        text_printf("%s %s (%s)", i > 0 ? "," : "", r->bugs[i].check, r->bugs[i].file);
}

static void tell_pass(const struct fuzz_result *r)
{
    text_printf("No bug found in %s%s. This is no proof.",
                r->checkup.row_count > 0 ? "the check-up and " : "",
                phrase_counted(r->search.done.runs, "random run").text);
}

void verdict_tell(const struct fuzz_result *r)
{
    const struct fuzz_verdict v = verdict_of(r);
    const char *dead_peer = r->search.target->failovers.dead_peer;
    if (r->bug_count > 0) {
        tell_bugs(r);
    } else if (v.gap_count == 0) {
        tell_pass(r);
    } else {
        verdict_write_gaps(text_out(), &v);
        text_printf(". Inconclusive, with no failure.");
    }
    if (dead_peer != NULL)
        text_printf("%s Note: %s.", r->bug_count > 0 ? "." : "", dead_peer);
    text_line("");
}
