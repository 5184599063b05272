#include "analysis/explain/outage/work_words.h"

#include "analysis/base/phrase.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/work.h"
#include "scenarios/language/text/wording.h"

static void put_kills(FILE *out, const struct run_record *record, struct sim_range outage)
{
    const struct run_result *r = &record->result;
    const struct scenario *s = record->scenario;
    const struct watchdog_row *last = NULL;
    uint32_t count = 0, warming = 0;
    for (uint32_t i = 0; i < r->watchdog_kill_count && r->watchdog_kills[i].at < outage.max; i++) {
        if (r->watchdog_kills[i].at < outage.min)
            continue;
        last = &r->watchdog_kills[i];
        count++;
        warming += last->state == WORK_WARM_UP;
    }
    if (last == NULL)
        return;
    fprintf(out, " The watchdog (`workload.watchdog`, %s) killed ",
            phrase_time(s->workload.watchdog).text);
    if (count == 1)
        fprintf(out, "%s at %s%s", phrase_node(s, last->node).text, phrase_instant(last->at).text,
                work_kill_reason(last));
    else
        wording_print(out, &s->wording, "%s leaders in this outage", phrase_count(count).text);
    if (count > 1 && warming > 0)
        fprintf(out, ", %s of them during the warm-up",
                warming == count ? "all" : phrase_count(warming).text);
    fputc('.', out);
}

static void put_fallen(FILE *out, const struct run_record *record, struct sim_range outage)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < record->result.work_period_count; i++) {
        const struct work_row *p = &record->result.work_periods[i];
        const bool fell = p->end_reason == WORK_END_STEP_DOWN || p->end_reason == WORK_END_PROCESS;
        count += p->state == WORK_WARM_UP && fell && outage.min <= p->end && p->end < outage.max;
    }
    if (count > 0)
        wording_print(out, &record->scenario->wording,
                      count == 1 ? " %s leader lost its role before its warm-up was over."
                                 : " %s leaders lost their role before their warm-up was over.",
                      phrase_count(count).text);
}

void work_words_print(FILE *out, const struct run_record *record, struct sim_range outage)
{
    const struct scenario *s = record->scenario;
    struct work_delays walk = {&record->result, .rest = outage};
    const struct work_row *hang = NULL;
    while (work_next_delay(&walk))
        if (hang == NULL && walk.period->state == WORK_HANG && walk.period->begin > outage.min)
            hang = walk.period;
    if (hang != NULL)
        wording_print(out, &s->wording, " From %s, %s was the leader, but its work hung.",
                      phrase_instant(hang->begin).text, phrase_node(s, hang->node).text);
    put_kills(out, record, outage);
    put_fallen(out, record, outage);
    const struct work_row *last = walk.period;
    if (last == NULL)
        return;
    const struct phrase node = phrase_node(s, last->node);
    const bool lasts = last->end_reason == WORK_END_OF_RUN && walk.time.max == last->end;
    if (work_has_warmed_up(last) && last->end <= outage.max)
        fprintf(out, " %s finished its warm-up at %s.", node.text, phrase_instant(last->end).text);
    else if (lasts && last->state == WORK_WARM_UP)
        fprintf(out, " %s was still warming up when the run ended.", node.text);
    else if (lasts && s->workload.watchdog == 0)
        fprintf(out, " The scenario has no `workload.watchdog` that would kill %s.", node.text);
}
