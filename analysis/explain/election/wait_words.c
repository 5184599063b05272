#include "analysis/explain/election/wait_words.h"

#include <string.h>

#include "algorithms/shared/facts.h"
#include "analysis/base/phrase.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/systems/translation.h"

static const struct field *option_named(const struct algorithm *a, const char *name, size_t length)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strncmp(a->options[i].name, name, length) == 0 && a->options[i].name[length] == '\0')
            return &a->options[i];
    return NULL;
}

/* The next option in braces, or NULL. *text then points behind its opening brace. */
static const struct field *next_option(const struct algorithm *a, const char **text)
{
    while ((*text = strchr(*text, '{')) != NULL) {
        ++*text;
        const struct field *option = option_named(a, *text, strcspn(*text, "}"));
        if (option != NULL)
            return option;
    }
    return NULL;
}

static node_id owner_of(const struct scenario *s, const struct field *option, node_id waiter,
                        node_id holder)
{
    switch (waits_option_owner(s->algorithm, option->name)) {
    case OWNER_WAITER:
        return waiter;
    case OWNER_HOLDER:
        return holder != NODE_NONE ? holder : waiter;
    case OWNER_STORE:
        return s->services > 0 ? s->nodes : waiter;
    }
    sim_unreachable();
}

node_id wait_owner(const struct scenario *s, const char *text, node_id waiter, node_id holder)
{
    const struct field *option = next_option(s->algorithm, &text);
    return option == NULL ? waiter : owner_of(s, option, waiter, holder);
}

/* The upper end of a range; 1 for what is no number. */
static double most_of(const struct field *option, const void *config)
{
    const void *at = (const char *) config + option->offset;
    switch (option->type) {
    case FIELD_RANGE:
        return (double) ((const struct sim_range *) at)->max;
    case FIELD_DURATION:
        return (double) *(const sim_ns *) at;
    case FIELD_COUNT:
    case FIELD_CHOICE:
        return *(const uint32_t *) at;
    case FIELD_BOOL:
        return *(const bool *) at;
    default:
        return 1;
    }
}

/* Whether the node estimates its timeouts. The setting is then only a limit or a first value. */
static bool estimates(const struct scenario *s, node_id node)
{
    const struct field *option = option_named(s->algorithm, "timeouts", strlen("timeouts"));
    if (option == NULL || option->type != FIELD_CHOICE)
        return false;
    const char *choice = option->choices[(size_t) most_of(option, s->configs[node])];
    return strcmp(choice, "fixed") != 0 && strcmp(choice, "randomized") != 0;
}

/* The product of the options in a text, with the upper end of each range. */
static double longest_of(const struct scenario *s, const char *text, const struct timer_wait *wait)
{
    const node_id owner = wait_owner(s, text, wait->node, wait->holder);
    double product = 1;
    for (const struct field *option; (option = next_option(s->algorithm, &text)) != NULL;)
        product *= most_of(option, s->configs[owner]);
    return product;
}

static bool length_fits(const struct scenario *s, const struct wait_rule *rule,
                        const struct timer_wait *wait)
{
    const node_id owner = wait_owner(s, rule->text, wait->node, wait->holder);
    const double most = longest_of(s, rule->text, wait);
    if (most == 0 || (rule->least == 0 && rule->most == 0))
        return most != 0;
    const double length = (double) (rule->repeats ? wait->total : wait->length);
    if (length * 100 < (double) own_words_time(s, owner, rule->text) * rule->least)
        return false;
    if (rule->beyond != NULL)
        return (length - most) * 100 <= longest_of(s, rule->beyond, wait) * rule->most;
    return rule->most == 0 || length * 100 <= most * rule->most;
}

static bool is_on(const struct scenario *s, const char *name, const struct timer_wait *wait)
{
    const struct field *option = option_named(s->algorithm, name, strlen(name));
    sim_assert(option != NULL);
    return most_of(option, s->configs[owner_of(s, option, wait->node, wait->holder)]) != 0;
}

static bool holds(const struct scenario *s, const struct wait_rule *rule,
                  const struct timer_wait *wait)
{
    if (strcmp(rule->timer, s->algorithm->timers[wait->timer]) != 0
        || (wait->facts & rule->with) != rule->with || (wait->facts & rule->without) != 0)
        return false;
    if ((wait->facts & ~rule->with & WAIT_STALLS_WRITES) != 0)
        return false;
    if ((rule->only_if != NULL && !is_on(s, rule->only_if, wait))
        || (rule->unless != NULL && is_on(s, rule->unless, wait)))
        return false;
    return length_fits(s, rule, wait);
}

static const char *text_of_silence(const struct scenario *s, const struct timer_wait *wait)
{
    const struct timer_words timer = own_words_of_timer(s, wait->timer);
    const struct wait_rule rule = {.timer = timer.timer,
                                   .text = own_words(s)->silence,
                                   .with = WAIT_FOLLOWS,
                                   .least = timer.polls ? 50 : 80,
                                   .most = 250,
                                   .repeats = timer.polls};
    return timer.detects && rule.text != NULL && holds(s, &rule, wait) ? rule.text : NULL;
}

struct wait_words wait_words_of(const struct scenario *s, const struct timer_wait *wait)
{
    const struct wait_rule *rule = facts_of(s->algorithm)->waits;
    if (rule == NULL)
        return (struct wait_words){.text = text_of_silence(s, wait)};
    if ((wait->facts & (WAIT_FOLLOWS | WAIT_STALLS_WRITES)) == WAIT_FOLLOWS
        && estimates(s, wait->node))
        return (struct wait_words){.text = "{node} waited for the timeout that it had estimated"};
    while (rule->timer != NULL && !holds(s, rule, wait))
        rule++;
    /* A member only tries again and again until the store serves, whatever its timer is. */
    const bool waits_for_store = wait->node < s->nodes
                                 && (wait->facts & (WAIT_STORE_LACKS_LEADER | WAIT_STALLS_WRITES))
                                        == WAIT_STORE_LACKS_LEADER;
    if (rule->text == NULL && waits_for_store)
        return (struct wait_words){.text = WAIT_FOR_STORE_LEADER};
    struct wait_words words = {rule->text, rule->beyond, .share_beyond = 0};
    if (rule->beyond != NULL)
        words.share_beyond = 1 - longest_of(s, rule->text, wait) / (double) wait->total;
    return words;
}

/* ---- Settings -------------------------------------------------------------------------------- */

/* The setting that decides an option. If the system limits a time, as ZooKeeper limits a session to
 * 20 ticks, it is the other time in the formula. NULL: there is none. */
static const struct setting *deciding(const struct scenario *s, const struct field *option)
{
    const struct setting *own = own_words_setting(s, option->name);
    if (own == NULL || own->value.kind != FORMULA_TIME || option->type != FIELD_DURATION)
        return own;
    const struct translation *t = scenario_translation(s);
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    const char *formula = system_value_of(t->system, yaml_find(options, option->name, NULL))->text;
    const double ratio = (double) own->value.number / most_of(option, s->config);
    const bool has_limits = strstr(formula, "min(") != NULL || strstr(formula, "max(") != NULL;
    if (!has_limits || (ratio > 0.9 && ratio < 1.1))
        return own;
    for (const struct setting *other = t->settings; other < t->settings + t->setting_count; other++)
        if (other != own && other->value.kind == FORMULA_TIME
            && strstr(formula, other->name) != NULL)
            return other;
    return NULL;
}

const char *wait_setting(const struct scenario *s, const char *text)
{
    const struct field *option = next_option(s->algorithm, &text);
    if (option == NULL || scenario_translation(s) == NULL)
        return option == NULL ? NULL : option->name;
    const struct setting *setting = deciding(s, option);
    return setting == NULL ? NULL : setting->name;
}

static void put_option(FILE *out, const struct scenario *s, node_id node,
                       const struct field *option)
{
    const struct phrase braced = phrase_format("{%s}", option->name);
    const struct setting *own = own_words_setting(s, option->name), *setting = deciding(s, option);
    if (setting != own) {
        fputs(phrase_time((sim_ns) most_of(option, s->configs[node])).text, out);
        if (setting != NULL)
            fprintf(out, " (limited by %s)", setting->name);
    } else if (own == NULL && scenario_translation(s) != NULL) {
        fprintf(out, "the model's %s (", option->name);
        own_words_put(out, s, node, braced.text);
        fputc(')', out);
    } else {
        own_words_put(out, s, node, braced.text);
    }
}

void wait_put(FILE *out, const struct scenario *s, node_id node, const char *text)
{
    const char *inside = text;
    for (const struct field *option; (option = next_option(s->algorithm, &inside)) != NULL;) {
        own_words_put(out, s, node, phrase_format("%.*s", (int) (inside - 1 - text), text).text);
        put_option(out, s, node, option);
        inside += strcspn(inside, "}");
        text = inside += *inside == '}';
    }
    own_words_put(out, s, node, text);
}
