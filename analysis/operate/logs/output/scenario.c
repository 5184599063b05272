/* Turns a timeline into a scenario. Where lines allow several faults, it has the likeliest one. */
#include <inttypes.h>
#include <string.h>

#include "analysis/adviser/of_run.h"
#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/operate/import/side_files.h"
#include "analysis/operate/import/write.h"
#include "analysis/operate/logs/output/words.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/settings/fixes.h"
#include "scenarios/language/systems/translation.h"

#define SETTINGS_MAX 32u
#define MISSED_MAX 16u

static const char *const recorded_of[INJECTION_RECORDINGS] = {"leader", "store"};

struct writer {
    const struct log_timeline *timeline;
    const struct logs_request *request;
    struct arena *arena;
    struct diagnostics *wrong;
    struct fit *fit;
    const char *settings[SETTINGS_MAX];
    struct cluster *cluster;
    struct diagnostics notes;
    const char *nodes_origin;
    bool nodes_guessed;
    struct injections injections;
    const char *unlisted; /* the key of a guess that the cluster does not list itself; or NULL */
    const char *recordings[INJECTION_RECORDINGS]; /* names; NULL: there is no such stall */
    sim_ns margin;         /* before the first line or fault, and after the last line */
    sim_ns zero, duration; /* the scenario begins at the instant `zero` */
};

/* ---- The cluster ----------------------------------------------------------------------------- */

static const char *system_text(const struct writer *w)
{
    const struct system *system = &w->timeline->system->system;
    const struct yaml *versions = yaml_find(system->file, "versions", NULL);
    const char *version = timeline_setting(w->timeline, "version");
    if (w->request->system != NULL && strcmp(w->request->system, system->name) != 0)
        return w->request->system;
    for (uint32_t i = 0; version != NULL && versions != NULL && i < versions->count; i++)
        if (system_compare_versions(version, versions->entries[i].value->text) <= 0)
            return arena_format(w->arena, "%s %s", system->name, versions->entries[i].value->text);
    return system->name;
}

static struct cluster_request request_of(struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    const struct logs_request *r = w->request;
    const struct yaml *known = yaml_find(t->system->system.file, "settings", NULL);
    struct cluster_request request = {.files = r->configs,
                                      .file_count = r->config_count,
                                      .system = system_text(w),
                                      .nodes = r->nodes,
                                      .set = w->settings,
                                      .set_origin = "the logs",
                                      .output = r->output};
    for (uint32_t i = 0; known != NULL && i < known->count && i < SETTINGS_MAX; i++) {
        const char *name = known->entries[i].key->text, *value = timeline_setting(t, name);
        const struct yaml *unit = yaml_find(known->entries[i].value, "unit", NULL);
        const sim_ns length = value != NULL ? stamp_length(value, strlen(value)) : 0;
        if (length > 0 && unit != NULL && strcmp(unit->text, "ms") == 0) /* etcd logs 1s for 1000 */
            value = arena_format(w->arena, "%" PRId64, length / MILLISECOND);
        if (value != NULL)
            w->settings[request.set_count++] = arena_format(w->arena, "%s=%s", name, value);
        else if (r->config_count == 0 && strstr(t->system->timeout, name) != NULL)
            w->fit->defaults = true;
    }
    return request;
}

static struct given *unknown_setting(const struct writer *w, const char *name)
{
    struct cluster *c = w->cluster;
    for (struct given *g = c->given; name != NULL && g < c->given + c->setting_count; g++)
        if (g->item == NULL && strcmp(g->setting->key->text, name) == 0)
            return g;
    return NULL;
}

/* The name of the system's setting that switches the algorithm's pre-vote; or NULL. */
static const char *pre_vote_setting(const struct writer *w)
{
    const struct yaml *options = yaml_find(w->timeline->system->system.file, "options", NULL);
    const struct yaml *value = options != NULL ? yaml_find(options, "pre_vote", NULL) : NULL;
    if (value == NULL || value->kind != YAML_SCALAR || value->text[0] != '{')
        return NULL;
    return arena_format(w->arena, "%.*s", (int) strcspn(value->text + 1, "}"), value->text + 1);
}

/* The timeout that fits the timing of the logs, in the form of the setting's default. */
static const char *fitted_value(const struct writer *w, const struct given *g)
{
    const struct timing *t = &w->timeline->timing;
    const struct yaml *unit = yaml_find(g->setting->value, "unit", NULL);
    const char *usual = given_value(w->cluster, g);
    if (!t->is_time)
        return arena_format(w->arena, "%" PRId64, t->value);
    const sim_ns step = strcmp(unit->text, "ms") != 0  ? SECOND
                        : t->value > 500 * MILLISECOND ? 100 * MILLISECOND
                                                       : 10 * MILLISECOND;
    const sim_ns value = t->value < step ? step : (t->value + step / 2) / step * step;
    if (usual[strspn(usual, "0123456789.")] != '\0')
        return arena_format(w->arena, "%s", exact_time(value).text);
    return arena_format(w->arena, "%" PRId64, value / (step == SECOND ? SECOND : MILLISECOND));
}

/* ---- The text -------------------------------------------------------------------------------- */

static struct phrase time_text(sim_ns time)
{
    return exact_time(time < MILLISECOND ? MILLISECOND : time / MILLISECOND * MILLISECOND);
}

static const char *origin_of(const struct writer *w, const struct injection *i)
{
    return arena_format(w->arena, "%.200s%s%s", words_place(w->timeline, i->evidence).text,
                        i->guess != NULL ? "; a guess: " : "", i->guess != NULL ? i->guess : "");
}

static void write_faults(struct draft *d, const struct writer *w)
{
    unsigned faults = 0;
    draft_line(d, NULL, NULL, "\n# The run begins at %.19sZ.", stamp_text(w->zero, 'T').text);
    for (uint32_t k = 0; k < w->injections.count; k++) {
        const struct injection *i = &w->injections.list[k];
        const struct phrase at = time_text(i->at - w->zero);
        if (i->kind == INJECTION_LEFT_OUT)
            draft_line(d, NULL, origin_of(w, i), "  # at %s, no fault for: %s", at.text, i->fault);
        if (i->kind != INJECTION_FAULT)
            continue;
        if (faults++ == 0)
            draft_line(d, NULL, NULL, "faults:");
        const char *fault
            = arena_format(w->arena, "{at: %s%s%s, %s}", at.text, i->length > 0 ? ", for: " : "",
                           i->length > 0 ? time_text(i->length).text : "", i->fault);
        draft_line(d, NULL, origin_of(w, i), "  - %s", fault);
        if (i->guess != NULL)
            draft_assume(d, phrase_format("faults.%u", faults - 1).text, fault);
    }
}

static void assume_recording(struct draft *d, const struct writer *w, unsigned kind, unsigned entry)
{
    struct builder b;
    FILE *out = builder_open(&b, w->arena);
    fputs("{recorded: ", out);
    yaml_write_text(out, w->recordings[kind]);
    fprintf(out, ", of: %s}", recorded_of[kind]);
    draft_assume(d, phrase_format("hiccups.%u", entry).text, builder_close(&b));
}

static void write_fault_set(FILE *out, const char *key, unsigned set)
{
    fprintf(out, "%s: [", key);
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((set >> f & 1) != 0)
            fprintf(out, "%s%s", possible_faults[f].key, set >> (f + 1) != 0 ? ", " : "");
    fputc(']', out);
}

static void write_uncertainty(FILE *out, const struct writer *w)
{
    const struct injections *found = &w->injections;
    struct sentence signs = {""};
    sim_ns silence = 0;
    for (uint32_t i = 0; i < found->count; i++)
        silence = later(silence, found->list[i].estimated ? found->list[i].length : 0);
    if (__builtin_popcount(found->possible) > 1) {
        write_fault_set(out, ",\n  possible_faults", found->possible);
        write_fault_set(out, ", assumed_faults", found->assumed);
        if (silence > 0)
            fprintf(out, ", silence: %s", time_text(silence).text);
    }
    (void) say_findings(&signs, w->timeline, true);
    if (timeline_is_short(w->timeline))
        say(&signs, w->timeline, "The logs span fewer than %d election timeouts.", STABLE_TIMEOUTS);
    if (w->timeline->ends_after_gap)
        say(&signs, w->timeline, "The only log ends with a new warning, after a long gap.");
    if (2 * found->open_stalls > found->stalls)
        say(&signs, w->timeline, "No line shows when %s ended.",
            plural(found->stalls, "the fault", "most faults"));
    if (*signs.text != '\0') {
        fputs(",\n  unexplained: ", out);
        yaml_write_text(out, signs.text);
    }
}

static void write_observed(struct draft *d, const struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    const struct log_event *refusal = fit_foreign_refusal(t);
    const struct misconfigurations misconfigurations = describe_misconfigurations(t);
    const sim_ns two = (sim_ns) (t->problems.of[PROBLEM_SPLIT_BRAIN].seconds * 1e9);
    const sim_ns none = problems_have(&t->problems, PROBLEM_OUTAGE) ? t->total.min : 0;
    struct builder b;
    FILE *out = builder_open(&b, w->arena);
    fprintf(out, "changes: %u", t->changes);
    if (none > 0)
        fprintf(out, ", no_leader: %s", time_text(none).text);
    if (two > 0)
        fprintf(out, ", two_leaders: %s", time_text(two).text);
    if (t->stays_leaderless)
        fputs(", ends_without_leader: true", out);
    write_uncertainty(out, w);
    if (refusal != NULL) {
        fputs(",\n  failed_failover: ", out);
        yaml_write_text(out, words_refusal(t, refusal).text);
    }
    for (uint32_t i = 0; i < misconfigurations.count; i++) {
        fputs(i == 0 ? ",\n  mistakes: [" : ",\n    ", out);
        misconfiguration_write_yaml(out, &misconfigurations.list[i]);
        fputs(i + 1 == misconfigurations.count ? "]" : "", out);
    }
    draft_line(d, NULL, NULL, "\nobserved: {%s}", builder_close(&b));
}

static void write_events(struct draft *d, const void *context)
{
    const struct writer *w = context;
    write_faults(d, w);
    for (unsigned kind = 0, written = 0; kind < INJECTION_RECORDINGS; kind++) {
        if (w->recordings[kind] == NULL)
            continue;
        if (written++ == 0)
            draft_line(d, NULL, NULL, "\nhiccups:");
        draft_value(d, NULL, NULL, "  - ", "recorded", w->recordings[kind]);
        draft_line(d, NULL, NULL, "    of: %s", recorded_of[kind]);
        bool guessed = false;
        for (uint32_t k = 0; k < w->injections.count; k++) {
            const struct injection *i = &w->injections.list[k];
            guessed |= i->kind == kind && i->guess != NULL;
            if (i->kind == kind)
                draft_line(d, NULL, origin_of(w, i), "    # at %s, %s for %s%s%s%s",
                           time_text(i->at - w->zero).text, stall_faults[i->stall],
                           i->estimated ? "about " : "", time_text(i->length).text,
                           i->least > 0 ? ", at least " : "",
                           i->least > 0 ? time_text(i->least).text : "");
        }
        if (guessed)
            assume_recording(d, w, kind, written - 1);
    }
    if (w->unlisted != NULL)
        draft_assume(d, w->unlisted, "false");
    write_observed(d, w);
}

static bool make_draft(struct writer *w)
{
    const struct sentence title = words_scope(w->timeline);
    const struct scenario_parts parts = {.title = title.text,
                                         .nodes_origin = w->nodes_origin,
                                         .nodes_guessed = w->nodes_guessed,
                                         .needs_datagrams = w->injections.has_one_way_partition,
                                         .events = write_events,
                                         .context = w,
                                         .duration = w->duration};
    return cluster_write(w->cluster, &parts);
}

static bool try_cluster(struct writer *w, const struct cluster_request *request)
{
    cluster_free(w->cluster);
    diagnostics_clear(w->wrong);
    diagnostics_clear(&w->notes);
    w->cluster = cluster_read(request, w->wrong, &w->notes);
    return w->cluster != NULL && make_draft(w);
}

/* The most followers that a leader named by their ids before it lost quorum. No other line need
 * link these ids to members, so the timeline does not count them. */
static uint32_t count_missed_followers(const struct log_events *log)
{
    uint32_t most = 0;
    for (const struct log_event *loss = log->events; loss < log->events_end; loss++) {
        if (loss->kind != LINE_LOST_QUORUM)
            continue;
        name_id ids[MISSED_MAX];
        uint32_t count = 0;
        const struct log_event *end = log_seek(log, loss->at + 1);
        for (const struct log_event *e = log_seek(log, loss->at - log->system->max_gap); e < end;
             e++) {
            if (e->kind != LINE_MISSES || e->who != loss->who || e->parts[PART_VALUE] == 0)
                continue;
            uint32_t i = 0;
            while (i < count && ids[i] != e->parts[PART_VALUE])
                i++;
            if (i == count && count < MISSED_MAX)
                ids[count++] = e->parts[PART_VALUE];
        }
        most = count > most ? count : most;
    }
    return most;
}

/* The first draft has no faults. It shows the timeouts, on which the stalls depend. */
static bool make_first_draft(struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    struct cluster_request request = request_of(w);
    /* The configuration may know the members. */
    if ((request.file_count > 0 || request.nodes > 0) && try_cluster(w, &request))
        return true;
    if (request.nodes > 0)
        return false;
    /* Two members are likely only if the loss of one took the majority away. */
    const bool may_lack_third = t->partial || (t->log->listed == 0 && t->log->needs_majority);
    const uint32_t members = t->log->candidates - t->log->aliases;
    const bool guess = may_lack_third && members < 3 && t->without_quorum == NULL;
    w->nodes_origin = guess ? "a guess; give --nodes" : "as many as the logs show";
    w->nodes_guessed = guess || t->log->listed < t->log->candidates;
    request.nodes = guess ? 3 : members;
    const uint32_t least = count_missed_followers(t->log) + 1;
    if (least > request.nodes) {
        request.nodes = least | 1; /* clusters usually have an odd size */
        w->nodes_origin = arena_format(w->arena, "a guess: at least %u; give --nodes", least);
        w->nodes_guessed = true;
    }
    w->fit->guessed_size = w->nodes_guessed;
    return try_cluster(w, &request);
}

/* Whether the draft was refused only because it is no valid scenario. Forgets the reason. */
static bool ignore_invalid(struct writer *w)
{
    if (!diagnostics_any(w->wrong))
        return false;
    diagnostics_clear(w->wrong);
    return true;
}

/* Replaces the defaults that the behaviour of the cluster rules out. */
static bool guess_settings(struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    const char *name = pre_vote_setting(w);
    struct given *g = unknown_setting(w, name);
    if (g != NULL && timeline_rules_out_pre_vote(t)) {
        g->value = "false";
        g->why = "a guess: a lone member raised its term";
        w->fit->no_pre_vote = true;
        if (w->request->config_count > 0 && !w->cluster->settings_elsewhere)
            w->unlisted = arena_format(w->arena, "%s.%s", t->system->system.name, name);
    }
    g = unknown_setting(w, t->timing.setting);
    if (g == NULL || t->timing.origin != TIMING_FITTED)
        return make_draft(w);
    const struct given before = *g;
    g->value = fitted_value(w, g);
    g->why = "a guess: it fits the timing of the logs";
    if (make_draft(w)) {
        w->fit->fitted = g->value;
        return true;
    }
    *g = before; /* the system refuses this value beside the other defaults */
    return ignore_invalid(w) && make_draft(w);
}

/* ---- Faults and stalls ----------------------------------------------------------------------- */

static bool evaluate(const struct writer *w, const char *formula, sim_ns *time)
{
    struct translation translation = *scenario_translation(w->cluster->scenario);
    const struct formula_names names = {find_setting, &translation};
    const char *why = NULL;
    const struct formula_value value = formula_value_of(formula, &names, &why);
    *time = value.number;
    return (why == NULL && value.kind == FORMULA_TIME && *time > 0 && *time <= 24 * HOUR)
           || failure_set_user(w->timeline->log->failure, "the timeout `%s`: %s", formula,
                               why != NULL ? why : "must be a time of at most a day");
}

/* Whether the scenario's algorithm accepts this fault. */
static bool accepts(struct writer *w, const char *fault)
{
    const struct phrase faults = phrase_format("[{at: 1s, %s}]", fault);
    struct diagnostics wrong = {0};
    struct scenario *changed = scenario_changed(
        w->cluster->scenario, &(struct override){"faults", faults.text}, 1, &wrong);
    const bool accepted = changed != NULL;
    scenario_free(changed);
    diagnostics_clear(&wrong);
    return accepted;
}

static bool prepare_injections(struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    struct injections *found = &w->injections;
    for (unsigned cause = 0; cause < LOG_CAUSE_COUNT; cause++)
        found->accepted[cause]
            = injection_faults[cause] != NULL && accepts(w, injection_faults[cause]);
    found->accepts_voters = accepts(w, "kill: s3");
    found->accepts_store = accepts(w, "for: 1s, pause: store");
    return evaluate(w, t->system->timeout, &found->timeout)
           && evaluate(w, t->system->lease_timeout, &found->lease_timeout);
}

static bool find_injections(struct writer *w)
{
    const struct log_timeline *t = w->timeline;
    struct injections *found = &w->injections;
    injections_find(found, t);
    if (found->count == found->room)
        return failure_set_user(t->log->failure, "-o: the logs show too many stalls and stops for "
                                                 "a scenario; give the logs of a shorter time");
    /* The cluster needs time for its first election, and for its last one. */
    const sim_ns margin = w->margin = t->system->max_gap + 2 * found->timeout;
    w->zero = (t->log->begin - margin) / SECOND * SECOND;
    if (found->count > 0 && found->list[0].at < t->log->begin)
        w->zero = (found->list[0].at - margin) / SECOND * SECOND;
    w->duration = (t->log->end + margin - w->zero) / SECOND * SECOND;
    w->fit->assumed = found->assumed;
    for (const struct injection *i = found->list; i < found->list + found->count; i++) {
        w->fit->guessed += i->estimated;
        w->fit->left_out += i->kind == INJECTION_LEFT_OUT;
    }
    return true;
}

static void add_recording(struct writer *w, enum injection_kind kind)
{
    const struct injection *i = w->injections.list, *end = i + w->injections.count;
    while (i < end && i->kind != kind)
        i++;
    if (i == end)
        return;
    struct builder b;
    FILE *out = builder_open(&b, w->arena);
    fprintf(out, STALLS_HEADING "\nbegin,%" PRId64 ",0\n", w->zero / SECOND);
    for (; i < end; i++)
        if (i->kind == kind)
            fprintf(out, "%s,%.4f,%s%.1f\n", stall_words[i->stall], (double) i->at / 1e9,
                    i->estimated ? "~" : "", (double) i->length / 1e6);
    fprintf(out, "end,%" PRId64 ",0\n", (w->zero + w->duration) / SECOND);
    const char *text = builder_close(&b);
    const struct side_file *file
        = side_files_add(w->cluster, phrase_format("-%s", recorded_of[kind]).text,
                         (struct slice){text, strlen(text)});
    w->recordings[kind] = file->content.name;
}

static bool make_scenario(struct writer *w)
{
    char limit[LIMIT_TEXT_MAX];
    if (w->timeline->changes > limit_infos[LIMIT_LOG_FAULTS].most)
        return failure_set_user(w->timeline->log->failure,
                                "-o: %s; give the logs of a shorter time",
                                limit_write(limit, LIMIT_LOG_FAULTS));
    if (!make_first_draft(w) || !guess_settings(w) || !prepare_injections(w) || !find_injections(w))
        return false;
    add_recording(w, INJECTION_LEADER);
    add_recording(w, INJECTION_STORE);
    return make_draft(w)
           && fit_measure(&w->fit->runs, w->timeline, w->cluster->scenario, w->zero, w->margin);
}

bool log_scenario_write(const struct log_timeline *t, const struct logs_request *request,
                        struct fit *fit, struct diagnostics *wrong)
{
    struct writer w = {t, request, t->log->arena, wrong, .fit = fit, .duration = HOUR};
    struct output out = {0};
    if (!output_open(&out, request->output, OUTPUT_SCENARIO, t->log->failure))
        return false;
    const bool good = make_scenario(&w) && side_files_save(w.cluster, &out, t->log->failure);
    if (good)
        diagnostics_print(&w.notes, stderr);
    (void) output_close(&out, false, t->log->failure); /* if there was nothing to save */
    cluster_free(w.cluster);
    diagnostics_clear(&w.notes);
    return good;
}

static bool find_fix(const struct writer *w, struct failure *failure)
{
    struct run_advice *advice = run_advice_find_for(w->cluster->scenario, failure);
    if (advice == NULL)
        return false;
    const char *sentences = run_advice_sentences(advice);
    if (sentences != NULL)
        w->fit->fix = arena_format(w->arena, "%s", sentences);
    run_advice_close(advice);
    return true;
}

/* This scenario includes the recordings, so the report has the fix that `why` finds for it. */
bool log_scenario_find_fix(const struct log_timeline *t, const struct logs_request *request,
                           struct fit *fit, struct diagnostics *wrong)
{
    struct writer w = {t, request, t->log->arena, wrong, .fit = fit, .duration = HOUR};
    struct failure *failure = t->log->failure;
    if (!fit_matters(t))
        return true;
    bool good = make_scenario(&w);
    if (good && fit_verdict(t, fit) == FIT_SAME) {
        good = find_fix(&w, failure);
    } else if (!good && (failure->user || ignore_invalid(&w))) { /* these logs give no scenario */
        failure_clear(failure);
        *fit = (struct fit){0};
        good = true;
    }
    cluster_free(w.cluster);
    diagnostics_clear(&w.notes);
    return good;
}
