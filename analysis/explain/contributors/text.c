#include "analysis/explain/contributors/text.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/record/origins.h"
#include "analysis/record/time_scale.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/settings/fixes.h"
#include "sim/cluster/times.h"

#define VALUES_SHOWN 4u

static void put_name(FILE *out, const struct contributor *f)
{
    if (f->name != NULL)
        fprintf(out, "%s (", f->name);
    for (unsigned i = 0; i < f->present.count && i < VALUES_SHOWN; i++)
        fprintf(out, "%s`%s: %s`", i > 0 ? ", " : "", f->present.all[i].key,
                f->present.all[i].value);
    if (f->present.count > VALUES_SHOWN)
        fprintf(out, " and %u more", f->present.count - VALUES_SHOWN);
    if (f->name != NULL)
        fputc(')', out);
}

static void put_names(FILE *out, const struct contributor_list *contributors)
{
    for (unsigned i = 0; i < contributors->count; i++) {
        fputs(i > 0 ? " and " : "", out);
        put_name(out, &contributors->all[i]);
    }
}

void contributors_print_names(FILE *out, const struct scenario *scenario,
                              const struct contributor_findings *found)
{
    for (unsigned i = 0; i < found->count; i++) {
        fputs(i > 0 ? ", together with " : "", out);
        put_names(out, &found->all[i].contributors);
    }
    if (found->count == 0)
        fprintf(out, "unknown, but not a fault%s",
                plugin_origin_of(scenario) != NULL ? "; it may be the code under test" : "");
    fputc('.', out);
}

struct phrase contributors_effect(const struct contributor_finding *f)
{
    return phrase_format("the problem %s in %" PRIu32 " of %s",
                         f->gone == f->improved ? "disappears" : "falls to a third or less",
                         f->improved, phrase_counted(f->seeds, "affected run").text);
}

static void put_evidence(FILE *out, const struct contributor_finding *f, bool omits_faults)
{
    for (unsigned i = 0; i < f->contributors.count; i++)
        fprintf(out, " %s %s", i > 0 ? "and" : "With", f->contributors.all[i].without);
    fprintf(out, ", %s%s.", contributors_effect(f).text, omits_faults ? " without faults" : "");
}

static void put_remarks(FILE *out, const struct scenario *s,
                        const struct contributor_list *contributors)
{
    const struct contributor *first = contributors->all;
    if (first->kind == CONTRIBUTOR_RANGE && first->width == 0)
        fprintf(out, " A vote takes about %s, and the timeout has no random part.",
                phrase_time(first->vote_time).text);
    else if (first->kind == CONTRIBUTOR_RANGE)
        fprintf(out, " A vote takes about %s, and the timeouts differ by at most %s.",
                phrase_time(first->vote_time).text, phrase_time(first->width).text);
    const bool is_too_slow
        = s->algorithm->patience != NULL && times_round_trip(s) > time_scale_timeout(s);
    if (contributor_of_root(contributors, ROOT_DELAY) != NULL && is_too_slow)
        fprintf(out, " A round trip can take %s, but the timeout is at most %s.",
                phrase_time(times_round_trip(s)).text, phrase_time(time_scale_timeout(s)).text);
    const bool lacks_tcp = own_words(s)->needs_tcp && s->transport == TRANSPORT_DATAGRAM;
    if (contributor_of_root(contributors, ROOT_LOSS) != NULL && lacks_tcp)
        fputs(" Real clients use TCP, which retransmits: --set network.transport=tcp.", out);
}

void contributors_print(FILE *out, const char *label, const struct run_record *record,
                        const struct contributor_findings *found)
{
    for (unsigned i = 0; i < found->count; i++) {
        const struct contributor_finding *f = &found->all[i];
        fputs(i == 0 ? label : CONTRIBUTORS_LABEL, out);
        put_names(out, &f->contributors);
        fputc('.', out);
        put_evidence(out, f, !found->keeps_faults && fault_spec_count(record->scenario) > 0);
        put_remarks(out, record->scenario, &f->contributors);
        fputc('\n', out);
    }
}

void contributors_print_briefly(FILE *out, const struct scenario *scenario,
                                const struct contributor_findings *found)
{
    for (unsigned i = 0; i < found->count; i++) {
        fputs(" " CONTRIBUTORS_LABEL, out);
        put_names(out, &found->all[i].contributors);
        fputc('.', out);
        put_remarks(out, scenario, &found->all[i].contributors);
    }
}

void contributors_json(struct json *j, const char *of, const struct contributor_findings *found)
{
    for (unsigned i = 0; i < found->count; i++) {
        const struct contributor_finding *f = &found->all[i];
        json_begin(j, NULL, '{');
        json_text(j, "of", of);
        json_bool(j, "with_faults", found->keeps_faults);
        json_begin(j, "settings", '[');
        for (unsigned k = 0; k < f->contributors.count; k++)
            for (unsigned n = 0; n < f->contributors.all[k].present.count; n++)
                override_write_json(j, f->contributors.all[k].present.all[n]);
        json_end(j, ']');
        if (f->contributors.all->kind == CONTRIBUTOR_RANGE)
            json_number(j, "vote_time_ns", f->contributors.all->vote_time);
        json_number(j, "affected_runs", f->seeds);
        json_number(j, "improved_runs", f->improved);
        json_end(j, '}');
    }
}
