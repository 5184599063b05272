/* Orders and prints the steps of a causal chain. */
#include "analysis/explain/election/chain.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/summary/fault_words.h"

FILE *chain_begin_step(struct chain *chain)
{
    return builder_open(&chain->open, &chain->arena);
}

void chain_insert(struct chain *chain, sim_ns at, bool is_first)
{
    const struct chain_step step = {at, builder_close(&chain->open)};
    ARRAY_APPEND(&chain->arena, chain->steps, chain->count, step);
    size_t place = chain->count - 1;
    for (; place > 0 && chain->steps[place - 1].at + is_first > step.at; place--)
        chain->steps[place] = chain->steps[place - 1];
    chain->steps[place] = step;
}

void chain_insert_cause(struct chain *chain, sim_ns at, bool is_first)
{
    const struct chain_step step = {at, builder_close(&chain->open)};
    ARRAY_APPEND(&chain->arena, chain->steps, chain->count, step);
    size_t place = chain->count - 1;
    for (; place > 1 && chain->steps[place - 1].at - is_first < at; place--)
        chain->steps[place] = chain->steps[place - 1];
    chain->steps[place] = step;
}

void chain_print_steps(FILE *out, const struct chain *chain)
{
    int width = 0;
    for (size_t i = 0; i < chain->count; i++) {
        const int own = (int) strlen(phrase_instant(chain->steps[i].at).text);
        width = own > width ? own : width;
    }
    for (size_t i = 0, same; i < chain->count; i += same) {
        const struct chain_step *line = &chain->steps[i];
        for (same = 1; i + same < chain->count && strcmp(line[same].text, line->text) == 0;)
            same++;
        fprintf(out, "  %*s  %s", width, phrase_instant(line->at).text, line->text);
        if (same > 1)
            fprintf(out, " (%zu times)", same);
        fputc('\n', out);
    }
}

void chain_print(FILE *out, const struct chain *chain)
{
    if (chain->count > 0)
        fputs("\nCausal chain, latest first\n", out);
    chain_print_steps(out, chain);
}

void chain_step_json(struct json *j, sim_ns at, const char *text)
{
    json_begin(j, NULL, '{');
    json_number(j, "at_ns", at);
    json_text(j, "text", text);
    json_end(j, '}');
}

void chain_json(struct json *j, const char *key, const struct chain *chain)
{
    json_begin(j, key, '[');
    for (size_t i = 0; i < chain->count; i++)
        chain_step_json(j, chain->steps[i].at, chain->steps[i].text);
    json_end(j, ']');
}

void chain_clear(struct chain *chain)
{
    arena_free(&chain->arena);
    *chain = (struct chain){0};
}

/* ---- Names and descriptions of faults -------------------------------------------------------- */

/* As phrase_instant(), but without zeros at the end. */
static struct phrase short_instant(sim_ns at)
{
    const sim_ns milliseconds = at / MILLISECOND;
    return phrase_format("%.15g s", (double) milliseconds / 1e3);
}

struct phrase fault_entry_name(const struct scenario *s, uint32_t spec)
{
    const struct phrase entry = untested_entry_name(fault_entry_of(s, spec));
    const char *name = scenario_fault_name(s, spec);
    return name != NULL ? phrase_format("`%s` \"%s\"", entry.text, name)
                        : phrase_format("`%s`", entry.text);
}

struct phrase fault_name(const struct run_record *record, uint32_t row)
{
    const struct fault_entry entry
        = fault_entry_of(record->scenario, record->result.faults[row].spec);
    if (entry.list == ENTRY_CHAOS)
        return phrase_format("`chaos` fault %" PRIu32, row + 1);
    if (entry.list == ENTRY_STEPS)
        return phrase_format("step %" PRIu32, entry.index + 1);
    return fault_entry_name(record->scenario, record->result.faults[row].spec);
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
    /* "Shuts down from 5 s to 9 s" would be the time of the shutdown, and not the downtime. */
    const bool is_downtime
        = (fault_kinds[f->kind]->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0;
    if (f->end <= f->begin)
        fprintf(out, " at %s", short_instant(f->begin).text);
    else if (is_downtime || f->end - f->begin < MILLISECOND)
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
