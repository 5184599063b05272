#include "analysis/operate/review/procedure_fit.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "scenarios/language/systems/translation.h"

static const struct item *item_in_files(struct cluster *c, const char *name,
                                        const struct yaml *rule)
{
    const struct item *item = election_finds(c, c->election, &c->profile, name, rule);
    return item == NULL && c->store != NULL
               ? election_finds(c, c->store, c->store->profile, name, rule)
               : item;
}

/* A scenario, and --set, can have those settings that the model knows. */
static bool is_in_scenario(const struct translation *system, const char *name,
                           const struct yaml *rule)
{
    const struct setting *setting = setting_called(system, name);
    const struct yaml *usual = yaml_find(rule, "default", NULL);
    if (setting == NULL || setting->given == NULL)
        return false;
    return usual == NULL || strcmp(or_empty(setting->given->text), usual->text) != 0;
}

static void add_settings(struct procedure_fit *fit, const struct review *review,
                         const struct yaml *names, bool is_tried)
{
    const struct translation *system = scenario_translation(review->scenario);
    const struct yaml *rules = yaml_find(system->system->file, "recovery_settings", NULL);
    for (uint32_t i = 0; names != NULL && i < names->count; i++) {
        struct dependency d = {.name = names->entries[i].value->text, .is_tried = is_tried};
        const struct yaml *rule = yaml_find(rules, d.name, NULL);
        d.matters = yaml_text_of(rule, "does");
        d.item = review->cluster != NULL ? item_in_files(review->cluster, d.name, rule) : NULL;
        d.is_set = d.item != NULL || is_in_scenario(system, d.name, rule);
        fit->fits &= d.is_tried || !d.is_set;
        (void) ARRAY_APPEND(review->arena, fit->settings, fit->setting_count, d);
    }
}

struct version_check {
    struct procedure_fit *fit;
    const struct review *review;
    const struct yaml *tried; /* for each system, its versions with blanks between them; or NULL */
};

static void check_version(const struct version_check *v, const char *system, const char *version,
                          const struct item *item)
{
    const struct yaml *tried = yaml_find(v->tried, system, NULL);
    if (tried == NULL || *version == '\0' || v->fit->untried_version != NULL)
        return;
    for (const char *at = tried->text; *at != '\0'; at += strcspn(at, " "), at += strspn(at, " "))
        if (system_compare_versions(at, version) == 0)
            return;
    v->fit->untried_version = builder_format(v->review->arena, "%s %s", system, version);
    v->fit->version_item = item;
    v->fit->fits = false;
}

static void check_participants(const struct version_check *v, const struct election *election,
                               const struct profile *profile)
{
    for (const struct participant *participant = election->participants; participant != NULL;
         participant = participant->next) {
        const struct item *item = NULL;
        const char *version = participant_version(v->review->cluster, profile, participant, &item);
        if (participant->role <= PARTICIPANT_UNSTATED)
            check_version(v, profile->system.name, version, item);
    }
}

static void check_versions(const struct version_check *v)
{
    const struct scenario *s = v->review->scenario;
    const struct cluster *c = v->review->cluster;
    const char *stated = stated_version(s);
    /* A version in --system counts more than the files. */
    if (c != NULL && (*stated == '\0' || c->version != NULL))
        check_participants(v, c->election, &c->profile);
    check_version(v, scenario_translation(s)->system->name, stated, NULL);
    if (c != NULL && c->store != NULL)
        check_participants(v, c->store, c->store->profile);
}

struct procedure_fit procedure_fit_of(const struct review *review, const struct yaml *entry)
{
    const struct yaml *depends_on = yaml_find(entry, "depends_on", NULL);
    struct procedure_fit fit = {.fits = true};
    add_settings(&fit, review, yaml_find(depends_on, "tried", NULL), true);
    add_settings(&fit, review, yaml_find(depends_on, "untried", NULL), false);
    check_versions(&(struct version_check){&fit, review, yaml_find(entry, "tried_versions", NULL)});
    review->arena->failed |= review->cluster != NULL && review->cluster->arena.failed;
    return fit;
}
