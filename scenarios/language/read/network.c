/* Reads `network:` and `clock:`. */
#include <string.h>

#include "scenarios/language/read/reader.h"
#include "scenarios/language/read/refusal.h"
#include "scenarios/language/samples/samples.h"
#include "scenarios/language/text/units.h"
#include "sim/words.h"

static bool has_written_loss(const struct reader *r)
{
    return yaml_find(yaml_find(r->root, "network", NULL), "loss", NULL) != NULL;
}

/* The loss that ping has measured counts, unless `network` or these conditions have their own. */
void read_latency(struct reader *r, const struct yaml *value, void *base)
{
    struct link_conditions *conditions = base;
    struct measured_times measured;
    if (!read_measured_distribution(r, value, &conditions->latency, &measured))
        return;
    conditions->has_latency = true;
    const bool has_own = has_written_loss(r) || conditions->has_loss || conditions->has_burst;
    if (measured.has_loss && !has_own && measured.loss != r->scenario->network.loss) {
        conditions->loss = measured.loss;
        conditions->has_loss = true;
    }
}

void read_duplicate(struct reader *r, const struct yaml *value, void *base)
{
    struct link_conditions *conditions = base;
    const char *why;
    if (!need_scalar(r, value, "a rate"))
        return;
    if (read_rate(value->text, value->length, &conditions->duplicate, &why))
        conditions->has_duplicate = true;
    else
        (void) refuse_number(r, value, why);
}

/* Reads the four rates of `burst(1%, 20%, 80%, 0%)`. */
static bool read_burst(struct reader *r, const struct yaml *value, struct burst_loss *into)
{
    uint64_t *rates[] = {&into->good_to_bad, &into->bad_to_good, &into->loss_bad, &into->loss_good};
    static const char *const names[] = {"good_to_bad", "bad_to_good", "loss_bad", "loss_good"};
    const char *at = strchr(value->text, '(') + 1;
    for (unsigned i = 0; i < 4; i++) {
        const char *stop = strchr(at, i < 3 ? ',' : ')');
        if (stop == NULL || (i == 3 && stop[1] != '\0')) {
            complain(r, value, NULL, "write burst(good_to_bad, bad_to_good, loss_bad, loss_good)");
            return false;
        }
        const char *end = stop, *why;
        at += strspn(at, " \n");
        while (end > at && (end[-1] == ' ' || end[-1] == '\n'))
            end--;
        if (!read_rate(at, (size_t) (end - at), rates[i], &why)) {
            complain(r, value, NULL, "%s `%.*s` %s", names[i], (int) (end - at), at, why);
            return false;
        }
        at = stop + 1;
    }
    if (into->loss_good > into->loss_bad) {
        complain(r, value, "write burst(good_to_bad, bad_to_good, loss_bad, loss_good)",
                 "`loss_good` must not be more than `loss_bad`");
        return false;
    }
    return true;
}

void read_loss(struct reader *r, const struct yaml *value, void *base)
{
    struct link_conditions *conditions = base;
    const char *why;
    const bool is_default = conditions == &r->scenario->network && !has_written_loss(r);
    if ((is_default && conditions->has_loss) || !need_scalar(r, value, "a rate or burst(…)"))
        return;
    if (strncmp(value->text, "burst(", 6) == 0) {
        if (read_burst(r, value, &conditions->burst))
            conditions->has_burst = true;
    } else if (read_rate(value->text, value->length, &conditions->loss, &why)) {
        conditions->has_loss = true;
    } else {
        (void) refuse_number(r, value, why);
    }
}

void read_order(struct reader *r, const struct yaml *value, void *)
{
    const struct field order = {.name = "order", .type = FIELD_CHOICE, .choices = order_words};
    uint32_t index;
    if (read_field(r, &order, value, &index))
        r->scenario->fifo = index == 1;
}

void read_transport(struct reader *r, const struct yaml *value, void *)
{
    const struct field transport
        = {.name = "transport", .type = FIELD_CHOICE, .choices = transport_words};
    uint32_t index;
    if (read_field(r, &transport, value, &index))
        r->scenario->transport = index;
}

void choose_transport(struct reader *r)
{
    const struct algorithm *a = r->scenario->algorithm;
    const bool needs_tcp = a != NULL && a->words != NULL && a->words->needs_tcp;
    if (needs_tcp && yaml_find(yaml_find(r->root, "network", NULL), "transport", NULL) == NULL)
        r->scenario->transport = TRANSPORT_TCP;
}

void read_keep_alive(struct reader *r, const struct yaml *value, void *)
{
    const struct field keep_alive = {.name = "keep_alive", .type = FIELD_DURATION};
    if (read_field(r, &keep_alive, value, &r->scenario->keep_alive) && r->scenario->keep_alive <= 0)
        complain(r, value, NULL, "`keep_alive` must be greater than 0");
}

/* ---- Links --------------------------------------------------------------------------------- */

struct link_entry {
    /* This must be the first member, because the readers of conditions get a pointer to it. */
    struct link_conditions conditions;
    struct selector from, to;
    struct selector_pair between;
    bool has_from, has_to, has_between;
};

void read_from(struct reader *r, const struct yaml *value, void *base)
{
    struct link_entry *entry = base;
    entry->has_from = true;
    read_fixed_selector(r, value, &entry->from);
}

void read_to(struct reader *r, const struct yaml *value, void *base)
{
    struct link_entry *entry = base;
    entry->has_to = true;
    read_fixed_selector(r, value, &entry->to);
}

void read_between(struct reader *r, const struct yaml *value, void *base)
{
    struct link_entry *entry = base;
    entry->has_between = true;
    read_pair(r, "between", value, read_fixed_selector, &entry->between);
}

static bool check_link(struct reader *r, const struct yaml *value, const struct link_entry *entry)
{
    const struct link_conditions *c = &entry->conditions;
    const char *wrong = NULL;
    if (entry->has_between && (entry->has_from || entry->has_to))
        wrong = "write either `between`, or `from` and `to`, not both";
    else if (!entry->has_between && (!entry->has_from || !entry->has_to))
        wrong = "a link needs `between: [a, b]`, or `from` and `to`";
    else if (yaml_find(value, "latency", NULL) == NULL && yaml_find(value, "loss", NULL) == NULL
             && yaml_find(value, "duplicate", NULL) == NULL)
        wrong = "a link needs `latency`, `loss` or `duplicate`";
    if (wrong != NULL)
        complain(r, value, NULL, "%s", wrong);
    return wrong == NULL && (c->has_latency || c->has_loss || c->has_burst || c->has_duplicate);
}

void read_links(struct reader *r, const struct yaml *value, void *)
{
    if (!need_kind(r, value, YAML_LIST, "a list of links"))
        return;
    struct link_rule *rules = arena_array(r->arena, (size_t) value->count * 2, sizeof *rules);
    if (rules == NULL)
        return;
    uint32_t count = 0;
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *item = value->entries[i].value;
        struct link_entry entry = {0};
        if (!need_kind(r, item, YAML_MAP, "a link like {between: [n1, n2], latency: 5ms}"))
            continue;
        const unsigned errors_before = r->diagnostics->count;
        read_map(r, item, &link_keys, &entry, NULL);
        /* A misspelled key would be reported again, as a missing one. */
        if (r->diagnostics->count > errors_before || !check_link(r, item, &entry))
            continue;
        if (entry.has_between) {
            const struct selector *ends = entry.between.ends;
            rules[count++] = (struct link_rule){ends[0], ends[1], entry.conditions};
            rules[count++] = (struct link_rule){ends[1], ends[0], entry.conditions};
        } else {
            rules[count++] = (struct link_rule){entry.from, entry.to, entry.conditions};
        }
    }
    r->scenario->links = rules;
    r->scenario->link_count = count;
}

/* ---- Clocks -------------------------------------------------------------------------------- */

/* With a larger drift a clock would stand still or run backwards, or its time would overflow. */
#define DRIFT_MAX_PPB INT64_C(500000000)

void read_clock_drift(struct reader *r, const struct yaml *value, void *base)
{
    struct scenario *into = base;
    struct sim_range drift;
    const char *why = NULL;
    if (!need_scalar(r, value, "a drift"))
        return;
    bool good = read_drift(value->text, value->length, &drift.max, &why);
    if (good) { /* a single value goes in both directions */
        drift.max = drift.max < 0 ? -drift.max : drift.max;
        drift.min = -drift.max;
    } else {
        good = read_drift_range(value->text, value->length, &drift, &why);
    }
    if (good && (drift.min < -DRIFT_MAX_PPB || drift.max > DRIFT_MAX_PPB)) {
        good = false;
        why = "is more than 50%";
    }
    if (!good) {
        (void) refuse_number(r, value, why);
        return;
    }
    into->drift_min_ppb = drift.min;
    into->drift_max_ppb = drift.max;
}

void read_clock_offset(struct reader *r, const struct yaml *value, void *base)
{
    struct scenario *into = base;
    const char *why;
    if (need_scalar(r, value, "a duration or a range like 1s..2s")
        && !read_signed_range(value->text, value->length, &into->clock_offset, &why))
        (void) refuse_number(r, value, why);
}
