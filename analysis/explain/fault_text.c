/* The names and descriptions of faults in explanations. */
#include <inttypes.h>

#include "analysis/explain/chain.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/summary/fault_words.h"

/* As phrase_instant(), but without zeros at the end. */
static struct phrase short_instant(sim_ns at)
{
    const sim_ns milliseconds = at / MILLISECOND;
    return phrase_format("%.15g s", (double) milliseconds / 1e3);
}

struct phrase fault_name(const struct run_record *record, uint32_t row)
{
    const struct fault_entry entry
        = fault_entry_of(record->scenario, record->result.faults[row].spec);
    if (entry.list == ENTRY_CHAOS)
        return phrase_format("`chaos` fault %" PRIu32, row + 1);
    if (entry.list == ENTRY_STEPS)
        return phrase_format("step %" PRIu32, entry.index + 1);
    return phrase_format("`%s`", untested_entry_name(entry).text);
}

struct phrase fault_occurrence_name(const struct run_record *record, uint32_t row)
{
    const struct run_result *r = &record->result;
    bool recurs = scenario_hiccup(record->scenario, r->faults[row].spec) != NULL;
    for (uint32_t i = 0; i < r->fault_count; i++)
        recurs |= i != row && r->faults[i].spec == r->faults[row].spec;
    const struct phrase name = fault_name(record, row);
    return recurs ? phrase_format("%s at %s", name.text, short_instant(r->faults[row].begin).text)
                  : name;
}

void fault_print(FILE *out, const struct run_record *record, uint32_t row)
{
    fprintf(out, "%s: ", fault_name(record, row).text);
    fault_print_itself(out, record, row);
}

void fault_print_itself(FILE *out, const struct run_record *record, uint32_t row)
{
    const struct fault_row *f = &record->result.faults[row];
    (void) fault_words_write(out, record, f);
    fault_print_time(out, f);
}

void fault_print_time(FILE *out, const struct fault_row *f)
{
    if (f->end <= f->begin)
        fprintf(out, " at %s", short_instant(f->begin).text);
    else if (f->end - f->begin < MILLISECOND)
        fprintf(out, " at %s for %s", short_instant(f->begin).text,
                phrase_time(f->end - f->begin).text);
    else
        fprintf(out, " from %s to %s", short_instant(f->begin).text, short_instant(f->end).text);
}

void fault_print_aside(FILE *out, const struct run_record *record, uint32_t row, uint32_t known)
{
    if (row == NO_FAULT)
        return;
    fputs(" (", out);
    if (row == known)
        fputs(fault_name(record, row).text, out);
    else
        fault_print(out, record, row);
    fputc(')', out);
}
