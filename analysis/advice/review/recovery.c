#include "analysis/advice/review/recovery.h"

#include <string.h>

#include "analysis/advice/survive/answer.h"
#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"

#define WORDS(name, key, heading) {key, heading},
static const struct {
    const char *key, *heading;
} emergencies[] = {EMERGENCIES(WORDS)};

static enum emergency how_down(const struct scenario *s, const struct outcome *line)
{
    if (line->worst.trial.failure->kind == CASE_STORE || line->lacks_store)
        return EMERGENCY_NO_STORE;
    /* If no member is left, or writes hang, it matters whether the members form a quorum at all. */
    const bool lacks_members
        = *line->shortage.text != '\0' || line->worst.harms.down == DOWN_NO_WRITES;
    const bool members_vote = s->services == 0 && scenario_natural_guard(s) == GUARD_QUORUM;
    return line->lacks_quorum || (lacks_members && members_vote) ? EMERGENCY_LOST_QUORUM
                                                                 : EMERGENCY_NO_CANDIDATE;
}

static bool ends_in(const struct scenario *s, const struct outcome *line, enum emergency emergency)
{
    if (emergency == EMERGENCY_TWO_LEADERS)
        return harms_have(&line->harms, HARM_TWO_WRITERS);
    if (emergency == EMERGENCY_LOST_WRITES)
        return harms_have(&line->harms, HARM_LOST_WRITES);
    return harms_have(&line->harms, HARM_STAYS_DOWN) && how_down(s, line) == emergency;
}

static void write_failures(FILE *out, const struct review *r, enum emergency emergency)
{
    const struct survey *v = r->survey;
    const char *between = "";
    struct outcome line;
    for (size_t i = 0; i < v->case_count; i++)
        if (case_begins_line(v, i, &line) && ends_in(r->scenario, &line, emergency)) {
            fputs(between, out);
            case_write_line(out, v, i);
            between = "; ";
        }
    if (emergency == EMERGENCY_TWO_LEADERS && harms_have_overlap(&r->checklist.pause.harms))
        wording_print(out, &r->scenario->wording, "%sa long pause of the leader", between);
}

static const char *text_of(const struct yaml *map, const char *key)
{
    const struct yaml *value = yaml_find(map, key, NULL);
    return value != NULL ? value->text : "";
}

static void read_steps(struct arena *arena, const struct yaml *list, struct recovery *into)
{
    const char **steps = arena_array(arena, list->count, sizeof *steps);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; steps != NULL && i < list->count; i++) {
        steps[i] = list->entries[i].value->text;
        fprintf(out, "%s%s", i > 0 ? " " : "", steps[i]);
    }
    into->action = builder_close(&b);
    into->steps = steps;
    into->step_count = steps != NULL ? list->count : 0;
}

struct recovery recovery_of(const struct review *review, enum emergency emergency)
{
    const struct translation *system = scenario_translation(review->scenario);
    const struct yaml *list
        = system != NULL ? yaml_find(system->system->file, "recovery", NULL) : NULL;
    struct recovery r = {emergencies[emergency].key, .heading = ""};
    struct builder b;
    wording_put(builder_open(&b, review->arena), &review->scenario->wording,
                emergencies[emergency].heading);
    r.heading = builder_close(&b);
    write_failures(builder_open(&b, review->arena), review, emergency);
    r.failures = builder_close(&b);
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *entry = list->entries[i].value;
        if (strcmp(text_of(entry, "after"), r.key) != 0)
            continue;
        r.recognise = text_of(entry, "recognise");
        const struct yaml *action = yaml_find(entry, "do", NULL);
        if (action != NULL && action->kind == YAML_LIST)
            read_steps(review->arena, action, &r);
        else
            r.action = text_of(entry, "do");
        r.source = text_of(entry, "source");
    }
    return r;
}
