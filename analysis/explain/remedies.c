#include "analysis/explain/remedies.h"

#include <stdio.h>
#include <string.h>

#include "algorithms/techniques.h"
#include "analysis/compare/judgement.h"
#include "analysis/explain/cause.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/systems/system.h"

/* An option that is no technique of the pattern, but prevents elections in some systems. */
static const struct technique further[] = {
    {.name = "check_quorum", .options = {{"check_quorum", NULL, false, 0}}},
    {.name = NULL},
};

/* ---- The list -------------------------------------------------------------------------------- */

static const struct field *find_option(const struct algorithm *a, const char *name)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, name) == 0)
            return &a->options[i];
    return NULL;
}

static bool has_word(const struct field *field, const char *word)
{
    for (const char *const *w = field->choices; w != NULL && *w != NULL; w++)
        if (strcmp(*w, word) == 0)
            return true;
    return false;
}

/* Adds the technique if one word turns it on, and if it is off now. */
static unsigned add(const struct technique *t, const struct scenario *s, struct remedy *remedy)
{
    char now[REMEDY_TEXT_MAX];
    struct technique_answer answer = technique_of(t, s->algorithm);
    const struct field *option = answer.state == TECHNIQUE_BY_OPTION && t->everywhere == NULL
                                     ? find_option(s->algorithm, answer.key)
                                     : NULL;
    if (option == NULL || (option->type != FIELD_BOOL && option->type != FIELD_CHOICE))
        return 0;
    const char *word = answer.word != NULL ? answer.word : "true";
    if (option->type == FIELD_CHOICE && !has_word(option, word))
        return 0;
    field_write(now, sizeof now, option, s->config, s);
    bool is_off = answer.word != NULL ? strcmp(now, answer.word) != 0 : strcmp(now, "false") == 0;
    if (!is_off)
        return 0;
    (void) snprintf(remedy->name, sizeof remedy->name, "%s", t->name);
    for (char *c = remedy->name; *c != '\0'; c++)
        if (*c == '_')
            *c = '-';
    remedy->option = option->name;
    write_option_key(remedy->key, sizeof remedy->key, s, option->name);
    (void) snprintf(remedy->value, sizeof remedy->value, "%s", word);
    remedy->only_in_model = *s->system != 0 && own_words_setting(s, option->name) == NULL;
    remedy->upgrade = remedy->only_in_model ? own_words_upgrade(s, option->name, word) : NULL;
    return 1;
}

unsigned remedies_list(const struct scenario *scenario, struct remedy remedies[REMEDIES_MAX])
{
    unsigned count = 0;
    for (const struct technique *t = techniques; t->name != NULL && count < REMEDIES_MAX; t++)
        count += add(t, scenario, &remedies[count]);
    for (const struct technique *t = further; t->name != NULL && count < REMEDIES_MAX; t++)
        count += add(t, scenario, &remedies[count]);
    return count;
}

struct scenario *remedy_apply(const struct remedy *remedy, const struct scenario *scenario)
{
    struct diagnostics ignored = {0};
    char key[REMEDY_TEXT_MAX]; /* the scenario can be another one than that of the remedy */
    write_option_key(key, sizeof key, scenario, remedy->option);
    const struct override change = {key, remedy->value};
    struct scenario *changed = scenario_changed(scenario, &change, 1, &ignored);
    diagnostics_clear(&ignored);
    return changed;
}

/* ---- The best of them ------------------------------------------------------------------------ */

bool remedy_effect(const struct run_record *before, const struct run_record *after,
                   enum remedy_effect *effect)
{
    const struct run_record *records[] = {before, after};
    struct scores scores[2];
    struct contender both[2];
    for (unsigned i = 0; i < 2; i++) {
        both[i] = (struct contender){
            .traits = traits_of(records[i]->scenario), .runs = &scores[i], .run_count = 1};
        scores[i] = scores_of(records[i], &both[i].traits);
        /* A scenario that shows a problem often expects that problem. */
        scores[i].of[SCORE_FAILED] = 0;
    }
    struct judgement j;
    if (!judge(&(struct judgement_request){.contenders = both, .count = 2}, &j))
        return false;
    if (j.standings[1].out_at == STEP_WORKS || j.standings[1].defect > j.standings[0].defect
        || j.standings[1].defect == DEFECT_NO_LEADER)
        *effect = REMEDY_STOPS_CLUSTER;
    else if (j.best == 1 && j.standings[0].out_at < STEP_MESSAGES)
        *effect = REMEDY_HELPS;
    else if (j.standings[1].out_at < STEP_MESSAGES || (j.step < STEP_MESSAGES && j.favourite == 0))
        *effect = REMEDY_HARMS;
    else
        *effect = REMEDY_HARMLESS;
    judgement_free(&j);
    return true;
}

/* Some techniques send many more messages. A limit keeps the search short, and a remedy that
 * exceeds it is no cheap one. */
static uint64_t limit_of(const struct run_record *record, uint64_t events_max)
{
    uint64_t limit = 2 * record->result.events + 10000;
    return limit < events_max ? limit : events_max;
}

bool cure_find(const struct run_record *record, uint64_t events_max, bool failed, struct cure *cure,
               struct failure *failure)
{
    struct remedy remedies[REMEDIES_MAX];
    unsigned count = remedies_list(record->scenario, remedies);
    *cure = (struct cure){.found = false};
    for (unsigned i = 0; i < count; i++) {
        if (remedies[i].only_in_model && remedies[i].upgrade == NULL)
            continue;
        struct scenario *changed = remedy_apply(&remedies[i], record->scenario);
        struct run_record there = {0};
        if (changed == NULL)
            continue;
        bool ran = run_once(changed, record->result.seed, limit_of(record, events_max), NULL,
                            &there, failure);
        uint32_t left = elections_counted(&there.result, failed);
        enum remedy_effect effect = REMEDY_HARMLESS;
        if (ran && run_record_is_complete(&there) && !remedy_effect(record, &there, &effect))
            ran = failure_set(failure, "out of memory");
        /* A few elections are too few for the judgement. But if a storm leaves not even a failed
         * candidacy, that is hardly chance. */
        const bool calms = run_record_is_complete(&there) && effect == REMEDY_HARMLESS
                           && there.result.election_count == elections_of_start(&there.result);
        if ((effect == REMEDY_HELPS || calms)
            && left < (cure->found ? cure->elections : elections_counted(&record->result, failed)))
            *cure = (struct cure){true, remedies[i], left};
        run_record_free(&there);
        scenario_free(changed);
        if (!ran)
            return false;
    }
    return true;
}
