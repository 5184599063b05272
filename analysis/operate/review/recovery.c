#include "analysis/operate/review/recovery.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/review/review.h"
#include "analysis/operate/survive/answer.h"
#include "scenarios/language/systems/translation.h"

enum emergency {
    EMERGENCY_LOST_QUORUM,
    EMERGENCY_NO_STORE,
    EMERGENCY_NO_CANDIDATE,
    EMERGENCY_SPLIT_BRAIN,
    EMERGENCY_LOST_WRITES,
    EMERGENCY_COUNT
};

static const struct {
    const char *after, *heading;
} emergencies[EMERGENCY_COUNT]
    = {[EMERGENCY_LOST_QUORUM] = {"lost_quorum", "Quorum lost"},
       [EMERGENCY_NO_STORE] = {"no_store", "Store unavailable"},
       [EMERGENCY_NO_CANDIDATE] = {"no_candidate", "No failover"},
       [EMERGENCY_SPLIT_BRAIN] = {"two_leaders", "Split brain"},
       [EMERGENCY_LOST_WRITES] = {"lost_writes", "Acknowledged writes lost"}};

struct step {
    const char *say;
    const char *warning;    /* or NULL */
    const struct yaml *run; /* the list of commands */
};

struct dependency {
    const char *name;
    const char *matters; /* a clause that says why; or NULL */
    bool is_tried, is_set;
    const struct item *item; /* where the user's files set it; or NULL */
};

/* Whether the drills of a procedure for recovery have covered the reviewed cluster: the settings on
 * which its steps depend, and its version. */
struct procedure_fit {
    struct dependency *settings;
    uint32_t setting_count;
    const char *untried_version;     /* of the system or its store: `etcd 3.4`; or NULL */
    const struct item *version_item; /* where the user's files show it; or NULL */
    bool fits;                       /* else the procedure has only words */
};

struct recovery {
    const char *failures; /* of the review that end like this, in words; "": none does */
    /* The sign, and then what to do. There is none if the system's file has no entry. */
    const struct step *steps;
    unsigned step_count;
    const struct yaml *placeholders; /* of the whole system */
    const char *tried_with, *source; /* or NULL */
    struct procedure_fit fit;
};

static const struct yaml nothing = {.kind = YAML_MAP};

/* ---- Which failures end in an emergency ------------------------------------------------------ */

static enum emergency how_down(const struct scenario *s, const struct outcome *line)
{
    if (line->worst.injection.failure->kind == CASE_STORE || line->lacks_store)
        return EMERGENCY_NO_STORE;
    /* If no member is left, or writes hang, it matters whether the members form a quorum at all. */
    const bool lacks_members
        = *line->quorum_loss.text != '\0' || line->worst.problems.down == DOWN_NO_WRITES;
    const bool members_vote = s->services == 0 && scenario_natural_guard(s) == GUARD_QUORUM;
    return line->lacks_quorum || (lacks_members && members_vote) ? EMERGENCY_LOST_QUORUM
                                                                 : EMERGENCY_NO_CANDIDATE;
}

static bool ends_in(const struct scenario *s, const struct outcome *line, enum emergency emergency)
{
    if (emergency == EMERGENCY_SPLIT_BRAIN)
        return problems_have(&line->problems, PROBLEM_SPLIT_BRAIN);
    if (emergency == EMERGENCY_LOST_WRITES)
        return problems_have(&line->problems, PROBLEM_LOST_WRITES);
    return problems_have(&line->problems, PROBLEM_STAYS_DOWN) && how_down(s, line) == emergency;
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
    if (emergency == EMERGENCY_SPLIT_BRAIN && problems_have_overlap(&r->checklist.pause.problems))
        wording_print(out, &r->scenario->wording, "%sa long pause of the leader", between);
}

/* ---- Whether a procedure fits the cluster ---------------------------------------------------- */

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
        ARRAY_APPEND(review->arena, fit->settings, fit->setting_count, d);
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
    v->fit->untried_version = arena_format(v->review->arena, "%s %s", system, version);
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

/* `entry` is one of `recovery` in the file of the review's system. */
static struct procedure_fit procedure_fit_of(const struct review *review, const struct yaml *entry)
{
    const struct yaml *depends_on = yaml_find(entry, "depends_on", NULL);
    struct procedure_fit fit = {.fits = true};
    add_settings(&fit, review, yaml_find(depends_on, "tried", NULL), true);
    add_settings(&fit, review, yaml_find(depends_on, "untried", NULL), false);
    check_versions(&(struct version_check){&fit, review, yaml_find(entry, "tried_versions", NULL)});
    return fit;
}

/* ---- The system's file ----------------------------------------------------------------------- */

static const struct yaml *part_of(const struct yaml *map, const char *key)
{
    const struct yaml *value = yaml_find(map, key, NULL);
    return value != NULL ? value : &nothing;
}

static struct step step_of(const struct yaml *value, bool with_commands)
{
    if (value->kind != YAML_MAP)
        return (struct step){value->text, NULL, &nothing};
    const char *say = yaml_text_or(value, "say", ""),
               *warning = yaml_text_or(value, "warning", NULL);
    return with_commands ? (struct step){say, warning, part_of(value, "run")}
                         : (struct step){yaml_text_or(value, "words", say), warning, &nothing};
}

static void read_entry(const struct review *review, const struct yaml *entry, struct recovery *into)
{
    const struct yaml *action = part_of(entry, "do");
    const bool is_list = action->kind == YAML_LIST;
    const unsigned count = 1 + (is_list ? action->count : 1);
    struct step *steps = arena_array(review->arena, count, sizeof *steps);
    into->fit = procedure_fit_of(review, entry);
    steps[0] = step_of(part_of(entry, "recognise"), into->fit.fits);
    for (unsigned i = 1; i < count; i++)
        steps[i] = step_of(is_list ? action->entries[i - 1].value : action, into->fit.fits);
    into->steps = steps;
    into->step_count = count;
    into->tried_with = yaml_text_or(entry, "tried_with", NULL);
    into->source = yaml_text_or(entry, "source", "");
}

static struct recovery recovery_of(const struct review *review, enum emergency emergency)
{
    const struct yaml *file = system_file_of(review->scenario);
    const struct yaml *list = part_of(file, "recovery");
    struct recovery r = {.placeholders = part_of(file, "placeholders"), .fit.fits = true};
    struct builder b;
    write_failures(builder_open(&b, review->arena), review, emergency);
    r.failures = builder_close(&b);
    for (uint32_t i = 0; i < list->count; i++)
        if (strcmp(yaml_text_or(list->entries[i].value, "after", ""), emergencies[emergency].after)
            == 0)
            read_entry(review, list->entries[i].value, &r);
    return r;
}

/* As it stands in commands. */
static const char *placeholder(struct arena *arena, const struct recovery *r, uint32_t index)
{
    return arena_format(arena, "<%s>", r->placeholders->entries[index].key->text);
}

/* The first step with this text in a command; `step_count` if there is none. */
static unsigned first_use(const struct recovery *r, const char *text)
{
    for (unsigned step = 0; step < r->step_count; step++)
        for (uint32_t i = 0; i < r->steps[step].run->count; i++)
            if (strstr(r->steps[step].run->entries[i].value->text, text) != NULL)
                return step;
    return r->step_count;
}

/* ---- The report ------------------------------------------------------------------------------ */

/* A step explains the placeholders that no step before it has. */
static struct sheet_step for_page(struct arena *arena, const struct recovery *r, unsigned index)
{
    const struct step *step = &r->steps[index];
    struct sheet_step made = {.warning = "", .text = step->say};
    if (step->warning != NULL)
        made.warning = arena_format(arena, "Warning: %s", step->warning);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; i < step->run->count; i++)
        fprintf(out, "%s%s", i > 0 ? "\n" : "", step->run->entries[i].value->text);
    made.code = builder_close(&b);
    out = builder_open(&b, arena);
    for (uint32_t i = 0, count = 0; i < r->placeholders->count; i++) {
        const char *name = placeholder(arena, r, i);
        if (first_use(r, name) == index)
            fprintf(out, "%s`%s` is %s.", count++ > 0 ? " " : "", name,
                    r->placeholders->entries[i].value->text);
    }
    made.note = builder_close(&b);
    return made;
}

/* ` (ash.yml:4)`; "" without an item. */
static const char *place_of(const struct review *review, const struct item *item)
{
    return item == NULL
               ? ""
               : arena_format(review->arena, " (%s:%u)",
                              input_short_name(&review->cluster->input, item->file), item->line);
}

static void put_misfits(const struct sheet *p, const struct review *review,
                        const struct procedure_fit *fit)
{
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    fputs("These steps have no commands, because no drill has tested them on a cluster like yours.",
          out);
    if (fit->untried_version != NULL)
        fprintf(out, " You have %s%s, whose commands can differ.", fit->untried_version,
                place_of(review, fit->version_item));
    for (uint32_t i = 0; i < fit->setting_count; i++) {
        const struct dependency *d = &fit->settings[i];
        if (d->is_set && !d->is_tried)
            fprintf(out, " You have `%s`%s%s%s.", d->name, place_of(review, d->item),
                    d->matters != NULL ? ": " : "", or_empty(d->matters));
    }
    fputs(" Take the commands from the source below, and rehearse them.", out);
    sheet_put_marked(p, SHEET_PROBLEM, builder_close(&b));
}

/* The input can lack a setting that the real cluster has, so the report names all of them. */
static void put_dependencies(const struct sheet *p, const struct procedure_fit *fit)
{
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    for (uint32_t i = 0; i < fit->setting_count; i++) {
        const struct dependency *d = &fit->settings[i];
        if (i > 0 && d->is_tried == d[-1].is_tried)
            fputs(", ", out);
        else
            fprintf(out, "%s%s", i > 0 ? ". " : "",
                    d->is_tried ? "The steps were tested with "
                                : "Do not rely on the steps if you have ");
        fprintf(out, "`%s`", d->name);
    }
    fputc('.', out);
    const char *text = builder_close(&b);
    if (fit->setting_count > 0)
        sheet_put_marked(p, SHEET_NOTE, text);
}

static void put_procedure(const struct sheet *p, const struct review *review,
                          const struct recovery *r)
{
    struct sheet_step *steps = arena_array(p->arena, r->step_count, sizeof *steps);
    for (unsigned i = 0; i < r->step_count; i++)
        steps[i] = for_page(p->arena, r, i);
    if (r->fit.fits)
        put_dependencies(p, &r->fit);
    else
        put_misfits(p, review, &r->fit);
    sheet_put_led(p, "Symptom:", steps[0].text);
    if (*steps[0].code != '\0')
        sheet_put_code(p, steps[0].code);
    if (*steps[0].note != '\0')
        sheet_put_marked(p, SHEET_NOTE, steps[0].note);
    sheet_put_steps(p, "What to do, in this order:", steps + 1, r->step_count - 1);
    if (r->tried_with != NULL)
        sheet_put(p, SHEET_NOTE, "Tested %s %s. Source: %s.",
                  r->fit.fits ? "with" : "only on other clusters, with", r->tried_with, r->source);
    else
        sheet_put(p, SHEET_NOTE, "Conclave has not tested these steps. Source: %s.", r->source);
}

void recovery_put(const struct sheet *sheet, const struct review *review)
{
    for (unsigned emergency = 0, count = 0; emergency < EMERGENCY_COUNT; emergency++) {
        const struct recovery r = recovery_of(review, emergency);
        if (*r.failures == '\0' || *review->scenario->system == '\0')
            continue;
        if (count++ == 0) {
            sheet_put(sheet, SHEET_HEADING, "Manual recovery");
            sheet_put(sheet, SHEET_NOTE,
                      "Rehearse the steps before you need them. Give the commands your usual "
                      "options for addresses, TLS and passwords.");
        }
        sheet_put_html(sheet, "<div class=\"emergency\">");
        sheet_put(sheet, SHEET_SUBHEADING, "%s",
                  system_worded(review->search, emergencies[emergency].heading));
        sheet_put(sheet, SHEET_NOTE, "After %s.", r.failures);
        if (r.step_count == 0)
            sheet_put(sheet, SHEET_PARAGRAPH, "Conclave knows no documented procedure for this.");
        else
            put_procedure(sheet, review, &r);
        sheet_put_html(sheet, "</div>\n");
    }
}

/* ---- JSON ------------------------------------------------------------------------------------ */

/* The steps from `first` to before `end`, with their warnings and commands. */
static const char *as_one_text(struct arena *arena, const struct recovery *r, unsigned first,
                               unsigned end)
{
    if (r->step_count == 0)
        return NULL;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (const struct step *step = r->steps + first; step < r->steps + end; step++) {
        fputs(step > r->steps + first ? " " : "", out);
        if (step->warning != NULL)
            fprintf(out, "Warning: %s ", step->warning);
        fputs(step->say, out);
        for (uint32_t i = 0; i < step->run->count; i++)
            fprintf(out, " Run `%s`.", step->run->entries[i].value->text);
    }
    return builder_close(&b);
}

static void json_step(struct json *j, const struct step *step, bool is_sign)
{
    json_begin(j, is_sign ? "sign" : NULL, '{');
    json_text(j, "say", step->say);
    if (!is_sign)
        json_text(j, "warning", step->warning);
    json_begin(j, "commands", '[');
    for (uint32_t i = 0; i < step->run->count; i++)
        json_text(j, NULL, step->run->entries[i].value->text);
    json_end(j, ']');
    json_end(j, '}');
}

static void json_fit(struct json *j, const struct procedure_fit *fit)
{
    json_bool(j, "fits", fit->fits);
    json_text(j, "untried_version", fit->untried_version);
    json_begin(j, "depends_on", '[');
    for (uint32_t i = 0; i < fit->setting_count; i++) {
        const struct dependency *d = &fit->settings[i];
        json_begin(j, NULL, '{');
        json_text(j, "name", d->name);
        json_text(j, "matters", d->matters);
        json_bool(j, "tried", d->is_tried);
        json_bool(j, "set", d->is_set);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void json_procedure(struct json *j, struct arena *arena, const struct recovery *r)
{
    json_text(j, "recognise", as_one_text(arena, r, 0, 1));
    json_text(j, "do", as_one_text(arena, r, 1, r->step_count));
    if (r->step_count > 0)
        json_step(j, &r->steps[0], true);
    else
        json_text(j, "sign", NULL);
    json_begin(j, "steps", '[');
    for (unsigned i = 1; i < r->step_count; i++)
        json_step(j, &r->steps[i], false);
    json_end(j, ']');
    json_begin(j, "placeholders", '[');
    for (uint32_t i = 0; i < r->placeholders->count; i++) {
        const char *name = placeholder(arena, r, i);
        if (first_use(r, name) == r->step_count)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "name", name);
        json_text(j, "means", r->placeholders->entries[i].value->text);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_text(j, "tried_with", r->tried_with);
    json_fit(j, &r->fit);
    json_text(j, "source", r->source);
}

void recovery_json(struct json *j, const struct review *review)
{
    for (unsigned emergency = 0; emergency < EMERGENCY_COUNT; emergency++) {
        const struct recovery r = recovery_of(review, emergency);
        if (*r.failures == '\0')
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "variant", review->survey->name);
        json_text(j, "after", emergencies[emergency].after);
        json_text(j, "failures", r.failures);
        json_procedure(j, review->arena, &r);
        json_end(j, '}');
    }
}
