#include "analysis/runner/summary/caveats.h"

#include "analysis/base/phrase.h"
#include "analysis/problems/server_notes.h"
#include "sim/observe/properties.h"

/* Writes the names of a set, as in "a, b and c". */
static void put_names(FILE *out, const struct property_info *infos, uint32_t set)
{
    for (const struct property_info *p = infos; p->name != NULL; p++) {
        if ((set & p->bit) == 0)
            continue;
        set &= ~p->bit;
        const int left = __builtin_popcount(set);
        fprintf(out, "%s%s", p->name, left > 1 ? ", " : left == 1 ? " and " : "");
    }
}

/* The void invariants that the run has in fact broken. */
static uint32_t broken_all_the_same(const struct run_result *r)
{
    uint32_t broken = 0;
    for (uint32_t i = 0; i < r->violation_count; i++)
        broken |= r->violations[i].promised ? 0 : r->violations[i].property;
    return broken & r->voided.promises;
}

static void print_void_invariants(const struct run_record *record, FILE *out)
{
    const struct voided_promises *voided = &record->result.voided;
    const uint32_t broken = broken_all_the_same(&record->result);
    const unsigned count = (unsigned) __builtin_popcount(voided->promises);
    const unsigned assumptions = (unsigned) __builtin_popcount(voided->assumptions);
    fprintf(out, "\nThis run violates %s of the algorithm: ",
            plural(assumptions, "an assumption", "assumptions"));
    put_names(out, assumption_infos, voided->assumptions);
    fprintf(out, ". So %s not guaranteed, and safety_violations excludes %s: ",
            plural(count, "a property is", "some properties are"), plural(count, "it", "them"));
    put_names(out, property_infos, voided->promises);
    if (broken != 0) {
        fputs(". The run did violate ", out);
        put_names(out, property_infos, broken);
    }
    fputs(".\n", out);
}

void caveats_print(const struct run_record *record, FILE *out)
{
    if (record->result.voided.promises != 0)
        print_void_invariants(record, out);
    server_notes_write_unused(out, record->server_notes);
}

void caveats_write_json(struct json *j, const struct run_record *record)
{
    json_begin(j, "void_promises", '[');
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        if ((record->result.voided.promises & p->bit) != 0)
            json_text(j, NULL, p->name);
    json_end(j, ']');
    server_notes_put_unused(j, record->server_notes);
}
