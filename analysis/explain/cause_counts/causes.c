#include "analysis/explain/cause_counts/causes.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/text/wording.h"

void cause_tally_add(struct cause_tally *tally, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (record->causes == NULL)
        return;
    tally->leaderless_runs += r->outages[0].open;
    for (uint32_t i = 0; i < r->election_count; i++)
        tally->elections[record->causes[i]]++;
    for (uint32_t i = 0; i < r->election_count + r->outage_count + r->write_outage_count; i++) {
        if (record->cause_faults[i] == NO_FAULT)
            continue;
        uint32_t kind = r->faults[record->cause_faults[i]].kind;
        sim_assert(kind < TALLY_KINDS_MAX);
        if (i < r->election_count)
            tally->faults[kind].elections++;
        else if (i < r->election_count + r->outage_count)
            tally->faults[kind].outages++;
        else
            tally->faults[kind].write_outages++;
    }
}

static bool is_empty(const struct fault_tally *f)
{
    return f->elections + f->outages + f->write_outages == 0;
}

void cause_tally_json(const struct cause_tally *tally, struct json *j)
{
    json_begin(j, "causes", '{');
    for (unsigned cause = 0; cause < ROOT_CAUSE_COUNT; cause++)
        json_unsigned(j, root_cause_names[cause], tally->elections[cause]);
    json_end(j, '}');
    json_begin(j, "caused_by", '[');
    for (unsigned kind = 0; kind < TALLY_KINDS_MAX; kind++) {
        const struct fault_tally *f = &tally->faults[kind];
        if (is_empty(f))
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "fault", fault_kinds[kind]->name);
        json_unsigned(j, "elections", f->elections);
        json_unsigned(j, "outages", f->outages);
        json_unsigned(j, "write_outages", f->write_outages);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void print_faults(const struct cause_tally *tally, FILE *out)
{
    const char *heading = "\n  caused by fault   elections     outages  write outages\n";
    for (unsigned kind = 0; kind < TALLY_KINDS_MAX; kind++) {
        const struct fault_tally *f = &tally->faults[kind];
        if (is_empty(f))
            continue;
        fprintf(out, "%s  %-15s  %10" PRIu64 "  %10" PRIu64 "  %13" PRIu64 "\n", heading,
                fault_kinds[kind]->name, f->elections, f->outages, f->write_outages);
        heading = "";
    }
}

static uint64_t total_of(const struct cause_tally *tally)
{
    uint64_t total = 0;
    for (unsigned cause = 0; cause < ROOT_CAUSE_COUNT; cause++)
        total += tally->elections[cause];
    return total;
}

void cause_tally_print(const struct cause_tally *tally, const struct scenario *scenario,
                       const char *name, FILE *out)
{
    const struct wording *wording = &scenario->wording;
    uint64_t total = total_of(tally);
    fprintf(out, "\nRoot causes of %" PRIu64 " %s%s%s\n", total,
            plural(total, "election", "elections"), *name == '\0' ? "" : ": ", name);
    for (unsigned cause = 0; cause < ROOT_CAUSE_COUNT; cause++)
        if (tally->elections[cause] > 0) {
            fprintf(out, "  %-10s %6.2f %%  %10" PRIu64 "  ", root_cause_names[cause],
                    100.0 * (double) tally->elections[cause] / (double) total,
                    tally->elections[cause]);
            wording_put(out, wording, root_cause_about(scenario, cause));
            fputc('\n', out);
        }
    print_faults(tally, out);
    if (tally->leaderless_runs > 0)
        wording_print(out, wording,
                      "\n  %" PRIu64
                      " %s never had a usable leader; `conclave why` explains that.\n",
                      tally->leaderless_runs, plural(tally->leaderless_runs, "run", "runs"));
}
