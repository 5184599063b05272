#include "analysis/explain/why/logs.h"

#include "analysis/adviser/guards.h"
#include "analysis/runner/assumptions.h"
#include "scenarios/language/text/wording.h"

/* What the logs have, and the run lacks; or NULL. */
static const char *find_lack(const struct run_record *record, const struct problems *problems)
{
    static const char *const lacks[] = {
        [FIDELITY_OTHER_KINDS] = "the run lacks the logged leader changes, outage or split brain",
        [FIDELITY_OTHER_ENDING]
        = "the logs end without a known leader, but the run ends with a leader",
        [FIDELITY_OTHER_FAILOVER] = "the scenario does not model why the failover failed",
        [FIDELITY_MISCONFIGURED] = NULL};
    const struct scenario *s = record->scenario;
    const enum fidelity found = fidelity_of_runs(s, problems, problems_end_in_outage(record));
    if (found <= FIDELITY_OTHER_COUNTS && scenario_provenance(s)->observed.unexplained != NULL
        && problems_worst(problems) == PROBLEM_COUNT)
        return "the logs are too short, or have warning signs that no fault models";
    return lacks[found];
}

bool why_logs_print(FILE *out, const struct run_record *record)
{
    const struct scenario *s = record->scenario;
    const struct problems problems = problems_of(record, 0);
    const char *lack = find_lack(record, &problems);
    const bool has_only_start
        = lack != NULL
          && (record->result.fault_count == 0 || problems_worst(&problems) == PROBLEM_COUNT);
    if (lack != NULL) {
        fputs("This run does not reproduce the incident in your logs: ", out);
        wording_put(out, &s->wording, lack);
        fputs(has_only_start
                  ? ". So `why` cannot explain it; read the lines that `conclave logs` quotes.\n"
                  : ". What follows explains only the simulation.\n",
              out);
    }
    if (has_only_start)
        return false;
    if (observed_write_doubt(out, s)) {
        fputc('\n', out);
    } else if (has_guessed_fault(s)) {
        fputs("The logs do not tell whether the faults had exactly these kinds, times and lengths; "
              "this scenario assumes those under `assumed:`.\n",
              out);
    }
    if (lack != NULL || has_guessed_fault(s))
        fputc('\n', out);
    return true;
}

void why_logs_json(struct json *j, const struct scenario *scenario)
{
    struct arena arena = {0};
    struct assumptions list = {0};
    assumptions_add(&list, &arena, scenario, COVERS_FAULTS | COVERS_TIMEOUTS);
    assumptions_json(j, &list);
    arena_free(&arena);
}
