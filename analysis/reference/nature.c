#include "analysis/reference/nature.h"

#include <string.h>

#include "analysis/base/text.h"
#include "scenarios/language/language.h"
#include "sim/cluster/needs.h"

struct nature {
    enum leader_need need;
    uint32_t guard;
    bool asks_majority, serves_without_store;
    const struct member_rules *members;
    double price; /* in seconds */
};

struct defaults defaults_open(const char *key, const char *name)
{
    char text[256];
    (void) snprintf(text, sizeof text, "{duration: 1s, cluster: {nodes: 5}, %s: %s}", key, name);
    struct diagnostics wrong = {0};
    struct document *document = document_open(
        &(struct source){.name = "-", .text = text, .length = strlen(text)}, &wrong);
    struct scenario *s
        = document == NULL ? NULL : document_scenario(document, NULL, NULL, 0, NULL, &wrong);
    diagnostics_clear(&wrong);
    return (struct defaults){document, s};
}

void defaults_close(struct defaults d)
{
    scenario_free(d.scenario);
    document_free(d.document);
}

/* Options can change all of this, so this asks a scenario that has the defaults. */
static bool find_nature(const char *key, const char *name, struct nature *into)
{
    const struct defaults d = defaults_open(key, name);
    const struct scenario *s = d.scenario;
    const bool found = s != NULL;
    if (found)
        *into = (struct nature){.need = needs_of(s).what,
                                .guard = scenario_natural_guard(s),
                                .asks_majority = workload_asks_majority(&s->workload),
                                .serves_without_store = s->algorithm->serves_without_store,
                                .members = s->algorithm->members,
                                .price = (double) s->leader_change_cost / 1e9};
    defaults_close(d);
    return found;
}

void nature_print(const char *key, const char *name)
{
    static const char *const guards[] = {
        [GUARD_NONE] = "a stale leader can write until it steps down",
        [GUARD_FENCING] = "receivers reject a stale leader once they know a newer one",
        [GUARD_QUORUM] = "a leader that is partitioned from its quorum cannot commit a write",
    };
    struct nature n;
    if (!find_nature(key, name, &n))
        return;
    text_print_beside("A leader must reach:", leader_need_texts[n.need], 2, 92);
    if (n.serves_without_store)
        text_line(
            "  While the store is unavailable, the leader serves its clients until it steps down.");
    text_print_beside(
        "Members:", n.members != NULL ? n.members->about : "fixed; Conclave does not model changes",
        2, 92);
    text_printf("Natural guard: %s (%s)\n", operation_guard_names[n.guard], guards[n.guard]);
    if (strcmp(key, "system") == 0)
        text_printf("A write is acknowledged by: %s\n",
                    n.asks_majority ? "a majority" : "the leader");
    text_printf(
        "Cost of a leader change: %g s (an assumption; set yours with `leader_change_cost`)\n",
        n.price);
}

void nature_put(struct json *j, const char *key, const char *name)
{
    struct nature n;
    if (!find_nature(key, name, &n))
        return;
    json_text(j, "natural_guard", operation_guard_names[n.guard]);
    json_text(j, "acknowledged_by", n.asks_majority ? "majority" : "leader");
    json_real(j, "leader_change_cost", true, n.price);
}
