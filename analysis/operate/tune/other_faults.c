#include "analysis/operate/tune/other_faults.h"

#include <ctype.h>
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/explain/changes/probes.h"
#include "analysis/operate/advice/fix/retest.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/record/observed.h"
#include "scenarios/language/language.h"

/* The logs only estimate the length. A fault that is too short to cause the incident is retried 1.5
 * times as long, up to this many attempts. */
#define LENGTHS 4u
#define CALM_TIMEOUTS 6 /* before the fault, and after it */

static const char *const fault_texts[POSSIBLE_FAULT_COUNT]
    = {[POSSIBLE_PAUSE] = "pause: leader",
       [POSSIBLE_CUT] = "isolate: leader",
       [POSSIBLE_FOLLOWER_CUT] = "isolate: follower",
       [POSSIBLE_STORE] = "pause: store",
       [POSSIBLE_DISK_STALL] = "disk_stall: leader",
       [POSSIBLE_OTHERS_LOST] = "crash: followers",
       [POSSIBLE_CRASH] = "crash: leader"};

static const struct observed *logs_of(const struct tune *t)
{
    return &scenario_provenance(t->request.scenario)->observed;
}

static bool allows_several(const struct tune *t)
{
    const struct observed *logs = logs_of(t);
    return (logs->possible_faults & ~logs->assumed_faults) != 0
           && has_guessed_fault(t->request.scenario) && !tune_is_other_incident(t);
}

/* ---- The runs -------------------------------------------------------------------------------- */

/* The user's scenario with only this fault; NULL if its algorithm has no such fault. */
static struct scenario *make_scenario(const struct tune *t, enum possible_fault fault,
                                      sim_ns length)
{
    const struct scenario *base = t->request.scenario;
    const int64_t calm = CALM_TIMEOUTS * times_timeout(base) / MILLISECOND + 1;
    const int64_t lasting = length / MILLISECOND + 1;
    struct arena *arena = t->request.arena;
    const char *faults
        = builder_format(arena, "[{at: %" PRId64 "ms..%" PRId64 "ms, for: %" PRId64 "ms, %s}]",
                         calm, 2 * calm, lasting, fault_texts[fault]);
    const char *duration = builder_format(arena, "%" PRId64 "ms", 4 * calm + lasting);
    const struct fix_changes changes
        = {{{"faults", faults}, {"hiccups", "[]"}, {"duration", duration}}, 3};
    return change_apply(base, &changes, arena);
}

static enum fix_effect effect_of(const struct retest *r)
{
    const double *before = r->before.of;
    if (!r->is_tried)
        return EFFECT_UNTRIED;
    if (before[PROBLEM_LEADER_CHANGES] < 0.5 && before[PROBLEM_SPLIT_BRAIN] == 0)
        return EFFECT_UNKNOWN;
    if (r->adds != 0)
        return EFFECT_HARMS;
    if (!r->helps)
        return EFFECT_NO_HELP;
    return r->is_whole ? EFFECT_HELPS : EFFECT_MITIGATES;
}

static bool try_fault(struct tune *t, enum possible_fault fault, struct other_faults *found,
                      struct failure *failure)
{
    const struct scenario *base = t->request.scenario;
    sim_ns length = logs_of(t)->silence > 0 ? logs_of(t)->silence : 2 * times_timeout(base);
    enum fix_effect effect = EFFECT_UNKNOWN;
    for (unsigned i = 0; i < LENGTHS && effect == EFFECT_UNKNOWN; i++, length += length / 2) {
        struct scenario *s = make_scenario(t, fault, length);
        struct retest result;
        const bool good = arena_check(t->request.arena, failure)
                          && (s == NULL
                              || retest_scenario(s, &found->fix->changes, &t->findings->budget,
                                                 t->request.jobs, &result, failure));
        if (good && s != NULL)
            effect = effect_of(&result);
        scenario_free(s);
        if (!good)
            return false;
        found->lengths[fault] = length;
    }
    found->with[effect] |= 1u << fault;
    return true;
}

bool tune_try_other_faults(struct tune *t, struct failure *failure)
{
    const struct tune_candidate *named = t->verdict == FIX_CHOOSE ? t->best : t->other;
    if (named == NULL || !allows_several(t))
        return true;
    t->other_faults.fix = named->fix;
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((logs_of(t)->possible_faults >> f & 1) != 0
            && !try_fault(t, f, &t->other_faults, failure))
            return false;
    return true;
}

/* ---- Words ----------------------------------------------------------------------------------- */

/* The faults for which the answer's gain holds; 0 if that gain has nothing to do with them. */
static unsigned covered_faults(const struct tune *t)
{
    const unsigned assumed = logs_of(t)->assumed_faults, *with = t->other_faults.with;
    const bool is_about_them = (assumed & ~(with[EFFECT_NO_HELP] | with[EFFECT_HARMS])) != 0;
    if (!allows_several(t) || t->best == NULL || t->verdict == FIX_CANNOT_TELL)
        return 0;
    if (t->verdict == FIX_KEEP || t->verdict == FIX_NO_FIX) /* no fix was sought for the others */
        return assumed;
    if (!is_about_them)
        return 0;
    /* The values of the answer are those of the assumed faults. */
    const bool only_mitigates = (assumed & ~with[EFFECT_MITIGATES]) == 0;
    return assumed | (only_mitigates ? with[EFFECT_MITIGATES] : 0) | with[EFFECT_HELPS];
}

const char *tune_fault_condition(const struct tune *t)
{
    const unsigned covered = covered_faults(t);
    if (covered == 0 || (logs_of(t)->possible_faults & ~covered) == 0)
        return NULL;
    struct builder b;
    FILE *out = builder_open(&b, t->request.arena);
    fputs("the fault was ", out);
    possible_faults_write(out, covered, " or ");
    return builder_close(&b);
}

static void write_effects(FILE *out, const struct tune *t, unsigned others)
{
    static const struct {
        const char *before, *after;
    } words[EFFECT_COUNT]
        = {[EFFECT_HELPS] = {"The change helps against ", ", too"},
           [EFFECT_MITIGATES] = {"The change only mitigates ", ""},
           [EFFECT_NO_HELP] = {"The change does not help against ", ""},
           [EFFECT_HARMS] = {"The change makes ", " worse"},
           [EFFECT_UNKNOWN] = {"The simulation cannot reproduce your incident with ",
                               ", so the effect on that is unknown"},
           [EFFECT_UNTRIED] = {"The change is untested against ", "; give a longer --budget"}};
    for (unsigned e = 0; e < EFFECT_COUNT; e++) {
        const unsigned faults = t->other_faults.with[e] & others;
        if (faults == 0)
            continue;
        fprintf(out, " %s", words[e].before);
        possible_faults_write(out, faults, e <= EFFECT_MITIGATES ? " and " : " or ");
        fprintf(out, "%s.", words[e].after);
    }
}

const char *tune_qualify(const struct tune *t, const char *decision)
{
    const unsigned others = logs_of(t)->possible_faults & ~logs_of(t)->assumed_faults;
    if (!allows_several(t) || decision[0] == '\0')
        return decision;
    const char *condition = tune_fault_condition(t);
    struct builder b;
    FILE *out = builder_open(&b, t->request.arena);
    if (condition != NULL)
        fprintf(out, "If %s, %c%s", condition, tolower((unsigned char) decision[0]), decision + 1);
    else
        fputs(decision, out);
    write_effects(out, t, condition != NULL ? others & ~covered_faults(t) : others);
    if (t->other_faults.fix == NULL && condition != NULL) {
        fputs(" The answer can differ for ", out);
        possible_faults_write(out, others, " or ");
        fputs("; to find out, put that fault into the scenario.", out);
    }
    return builder_close(&b);
}

void tune_write_other_faults_json(struct json *j, const struct tune *t)
{
#define FIX_EFFECT_KEY(id, key) key,
    static const char *const keys[EFFECT_COUNT] = {FIX_EFFECTS(FIX_EFFECT_KEY)};
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        for (unsigned e = 0; e < EFFECT_COUNT; e++) {
            if ((t->other_faults.with[e] >> f & 1) == 0)
                continue;
            json_begin(j, NULL, '{');
            json_text(j, "fault", possible_faults[f].key);
            json_real(j, "seconds", true, (double) t->other_faults.lengths[f] / 1e9);
            json_text(j, "effect", keys[e]);
            json_end(j, '}');
        }
    json_end(j, ']');
}
