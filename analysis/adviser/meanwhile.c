#include "analysis/adviser/meanwhile.h"

#include "analysis/adviser/thresholds.h"
#include "analysis/settings/fixes.h"
#include "sim/assert.h"
#include "sim/faults/fault.h"

#define HALF_LOST (UINT64_C(1) << 31) /* a link with more loss counts as partitioned */
#define FACTOR_ONE 1000u              /* in thousandths */
#define BEFORE_SHARES 6               /* the leader crashes after one such share of the fault */

/* Whether all members still work and communicate, only worse. */
static bool degrades(const struct fault_spec *f)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const bool loses_some = (effects & FAULT_LOSES) != 0 && f->arguments.rate <= HALF_LOST;
    const bool slows = f->arguments.factor > FACTOR_ONE;
    return loses_some || (effects & FAULT_DELAYS) != 0 || slows;
}

/* Whether it takes the links or the disk of one member, which need not be the leader. */
static bool disables_one(const struct scenario *s, const struct fault_spec *f)
{
    const struct selector *target = &f->arguments.target;
    if ((fault_kinds[f->kind]->effects & (FAULT_CUTS | FAULT_STALLS)) == 0 || target->count != 1)
        return false;
    const struct selector_item item = target->items[0];
    return item.kind == SELECTOR_FOLLOWER || (item.kind == SELECTOR_NODE && item.index < s->nodes);
}

static bool leaves_enough(const struct scenario *s, const struct fault_spec *f)
{
    const uint32_t members = scenario_first_members(s);
    const bool members_vote = s->services == 0 && scenario_natural_guard(s) == GUARD_QUORUM;
    const uint32_t reserve = members - (members_vote ? members / 2 + 1 : 1);
    return degrades(f) ? reserve >= 1 : disables_one(s, f) && reserve >= 2;
}

bool meanwhile_crash_of(const struct scenario *s, struct meanwhile_crash *crash)
{
    sim_ns longest = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const sim_ns begin = f->has_first ? f->first.min : f->at.min, rest = s->duration - begin;
        const sim_ns length = f->has_for && f->lasting.max < rest ? f->lasting.max : rest;
        const bool has_known_times = f->when == NULL && f->lengths == NULL && !f->while_leading;
        if (!has_known_times || length <= longest || !leaves_enough(s, f))
            continue;
        const sim_ns before = length / BEFORE_SHARES / SECOND * SECOND;
        *crash = (struct meanwhile_crash){begin + before, length - before, i, begin};
        longest = length;
    }
    return longest >= LONG_TIME;
}

struct scenario *meanwhile_scenario(const struct scenario *source,
                                    const struct meanwhile_crash *crash, struct arena *arena)
{
    sim_assert(crash->fault < source->fault_count);
    const char *text = arena_format(arena, "[{at: %s, for: %s, crash: leader}]",
                                    exact_time(crash->at).text, exact_time(crash->length).text);
    struct fault_spec *faults = arena_array(arena, source->fault_count + 1, sizeof *faults);
    struct scenario *s = change_apply(source, &(struct fix_changes){{{"faults", text}}, 1});
    if (s == NULL)
        return NULL;
    const struct fault_spec *own = &source->faults[crash->fault];
    const sim_ns end = crash->at + crash->length, length = end - crash->fault_at;
    uint32_t count = 0;
    faults[count++] = (struct fault_spec){own->kind,
                                          .at = {crash->fault_at, crash->fault_at},
                                          .has_for = own->has_for,
                                          .lasting = {length, length},
                                          .arguments = own->arguments,
                                          .wait_for_leader = own->wait_for_leader,
                                          .never_waits = own->never_waits};
    faults[count++] = s->faults[0];
    for (const struct fault_spec *f = source->faults; f < source->faults + source->fault_count; f++)
        if (f != own && degrades(f) && f->when == NULL) {
            faults[count] = *f;
            faults[count].stream = faults[count].named_before = 0;
            count++;
        }
    s->faults = faults;
    s->fault_count = count;
    s->chaos.faults = 0;
    s->duration = end;
    return s;
}
