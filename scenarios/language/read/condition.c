/* A recursive descent parser. From the loosest operator to the tightest: or, and, not, comparison
 * or action, + and -. Unlike the expressions of `expect`, a condition has nodes and roles as
 * values, and only whole numbers. */
#include "scenarios/language/read/condition.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/condition_text.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"
#include "sim/metrics.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

enum type { TYPE_NUMBER, TYPE_ROLE, TYPE_NODE, TYPE_NONE, TYPE_TRUTH };
static const char *const type_names[] = {"a number", "a role", "a node", "`none`", "a comparison"};

const char *const condition_roles[] = {"follower", "pre_candidate", "candidate", "leader", NULL};

#define FIELD_ROW(name, word, type, needs, about) {word, TYPE_##type, needs, about},
static const struct {
    const char *word;
    enum type type;
    uint32_t needs;
    const char *about;
} fields[] = {NODE_FIELDS(FIELD_ROW)};

static const struct {
    const char *word;
    enum role role;
    const char *about;
} counts[] = {
    {"leaders", ROLE_LEADER, "how many members act as leader; a paused one does not"},
    {"candidates", ROLE_CANDIDATE, "how many members are candidates, and not paused"},
    {"followers", ROLE_FOLLOWER, "how many members are followers, and not paused"},
};

/* Not a reserved word: a region or a name that is spelled like this wins. */
static const char usable_leaders[] = "usable_leaders";

static const struct action {
    const char *word;
    enum record_kind record;
    const char *before_peer; /* NULL: it has no peer */
    bool has_message;
    uint32_t needs;
    const char *example, *about;
} actions[] = {
    {"syncs", RECORD_SYNCED, NULL, false, 0, "n2 syncs", "a write of the node becomes durable"},
    {"campaigns", RECORD_CAMPAIGNED, NULL, false, 0, "n2 campaigns", "it becomes a candidate"},
    {"votes", RECORD_VOTED, "for", false, VIEW_VOTE, "n2 votes for n1",
     "it decides on a vote; `for …` is optional"},
    {"sends", RECORD_SENT, "to", true, 0, "n2 sends KIND to n1",
     "a message leaves it; the kind and `to …` are optional"},
    {"receives", RECORD_DELIVERED, "from", true, 0, "n2 receives KIND from n1",
     "it has handled a message; the kind and `from …` are optional"},
};

/* A step asks for the state instead, so that it does not wait in vain if the node leads already. */
static const struct action actions_of_faults[] = {
    {"leads", RECORD_LED, NULL, false, 0, "n2 leads", "only in `when`: it becomes leader"},
    {"starts", RECORD_STARTED, NULL, false, 0, "n2 starts", "only in `when`: its process starts"},
};

static const struct {
    const char *sign;
    enum clause_kind kind;
} signs[]
    = {{"<=", CLAUSE_LESS_EQUAL},       {">=", CLAUSE_GREATER_EQUAL},  {"==", CLAUSE_EQUAL},
       {"!=", CLAUSE_NOT_EQUAL},        {"<>", CLAUSE_NOT_EQUAL},      {"<", CLAUSE_LESS},
       {">", CLAUSE_GREATER},           {"\u2264", CLAUSE_LESS_EQUAL}, {"\u2260", CLAUSE_NOT_EQUAL},
       {"\u2265", CLAUSE_GREATER_EQUAL}};

static struct clause *parse_or(struct condition_text *t);

/* ---- The tree -------------------------------------------------------------------------------- */

static struct clause *new_clause(struct condition_text *t, struct clause clause)
{
    char text[LIMIT_TEXT_MAX];
    if (++t->parts > limit_infos[LIMIT_TERMS].most) /* limits the recursion over the tree */
        condition_fail(t, t->at, NULL, "%s", limit_write(text, LIMIT_TERMS));
    struct clause *c = t->failed ? NULL : arena_take(t->reader->arena, sizeof *c);
    t->failed = c == NULL;
    if (c != NULL)
        *c = clause;
    return c;
}

static enum type type_of(const struct clause *c)
{
    if (c->kind == CLAUSE_CONSTANT)
        return c->is_role ? TYPE_ROLE : TYPE_NUMBER;
    if (c->kind == CLAUSE_FIELD)
        return fields[c->number].type;
    if (c->kind == CLAUSE_NODE)
        return TYPE_NODE;
    if (c->kind == CLAUSE_NONE)
        return TYPE_NONE;
    return c->kind >= CLAUSE_LESS ? TYPE_TRUTH : TYPE_NUMBER;
}

static struct clause *join(struct condition_text *t, size_t at, enum clause_kind kind,
                           const struct clause *a, const struct clause *b)
{
    if (t->failed)
        return NULL;
    const enum type needed = kind >= CLAUSE_NOT ? TYPE_TRUTH : TYPE_NUMBER;
    const enum type found = type_of(a) != needed || b == NULL ? type_of(a) : type_of(b);
    if (found != needed)
        condition_fail(t, at, NULL, "%s, but found %s",
                       needed == TYPE_TRUTH ? "`and`, `or` and `not` need comparisons"
                                            : "`+` and `-` need numbers",
                       type_names[found]);
    return new_clause(t, (struct clause){.kind = kind, .left = a, .right = b});
}

static void need_view(struct condition_text *t, size_t at, uint32_t needs, const char *word)
{
    const struct algorithm *a = t->reader->scenario->algorithm;
    static const char *const missing[] = {"terms", "votes", "log", "commit index"}; /* by bit */
    const uint32_t lacking = a->view_lacks & needs;
    if (lacking == 0 || t->failed)
        return;
    const struct yaml place = condition_place(t, at);
    t->failed = true;
    complain_unfit(t->reader, &place, NULL, "`%s` is not possible here: `%s` reports no %s", word,
                   a->name, missing[__builtin_ctz(lacking)]);
}

/* ---- Nodes ----------------------------------------------------------------------------------- */

const char *condition_usual_role(const char *word)
{
    return strcmp(word, "primary") == 0 || strcmp(word, "master") == 0 ? "leader" : word;
}

static void fail_unknown_word(struct condition_text *t, const char *word, bool only_nodes)
{
    const struct scenario *s = t->reader->scenario;
    struct names names = {{"leader", "all", "any"}, 3};
    for (uint32_t i = 0; i < s->step_name_count; i++)
        names_add(&names, s->step_names[i]);
    for (size_t i = 0; !only_nodes && i < COUNT(counts); i++)
        names_add(&names, counts[i].word);
    if (!only_nodes)
        names_add(&names, usable_leaders);
    for (size_t i = 0; !only_nodes && condition_roles[i] != NULL; i++)
        names_add(&names, condition_roles[i]);
    for (uint32_t i = 0; i < s->region_count; i++)
        names_add(&names, s->regions[i].name);
    const char *hint = did_you_mean(t->reader, word, strlen(word), &names);
    if (metric_find(word, strlen(word)) != UINT32_MAX)
        hint = "metrics belong under `expect`; a condition looks at the nodes";
    else if (strcmp(word, "down") == 0 || strcmp(word, "crashed") == 0)
        hint = "a node that is down has no role: write `n1.role == none`";
    else if (strcmp(word, "follower") == 0 || strcmp(word, "random") == 0)
        hint = "give one such node a name first: `{pick: follower, as: NAME}`";
    for (size_t i = 0; i < COUNT(fields); i++)
        if (strcmp(word, fields[i].word) == 0)
            hint = arena_format(t->reader->arena, "say of which node: `n1.%s`", word);
    condition_fail(t, t->at,
                   hint != NULL ? hint
                                : "an earlier step must give a name with `as`; `conclave describe "
                                  "steps` lists all other words",
                   "unknown %s `%.80s`", only_nodes ? "node or name" : "word", word);
}

static bool find_who(const struct scenario *s, const char *word, struct who *who)
{
    for (uint32_t i = 0; i < s->step_name_count; i++)
        if (strcmp(word, s->step_names[i]) == 0)
            *who = (struct who){WHO_NAME, i};
    for (uint32_t i = 0; i < s->region_count; i++)
        if (strcmp(word, s->regions[i].name) == 0)
            *who = (struct who){WHO_REGION, i};
    const bool is_named = who->kind != WHO_NODE;
    if (strcmp(is_named ? word : condition_usual_role(word), "leader") == 0)
        who->kind = WHO_LEADER;
    if (strcmp(word, "all") == 0)
        *who = (struct who){WHO_ALL, 0};
    if (strcmp(word, "any") == 0)
        *who = (struct who){WHO_ANY, 0};
    return who->kind != WHO_NODE;
}

static struct who parse_who(struct condition_text *t, bool only_nodes)
{
    struct who who = {WHO_NODE, 0};
    const char *word = condition_word(t);
    struct yaml place = condition_place(t, t->at);
    bool exists;
    place.text = word;
    place.length = strlen(word);
    if (t->failed)
        return who;
    if (*word == '\0')
        condition_fail(t, t->at, NULL, "expected %s%s",
                       only_nodes ? "a node" : "a value like `leaders` or `n1.term`",
                       t->value->text[t->at] == '\0' ? ", but the condition ends here" : "");
    else if (parse_node_name(t->reader, word, place.length, &exists) != NODE_NONE)
        t->failed = !read_node(t->reader, &place, &who.index);
    else if (!find_who(t->reader->scenario, word, &who))
        fail_unknown_word(t, word, only_nodes);
    else if (who.kind == WHO_NAME)
        t->failed = !need_named_nodes(t->reader, &place, who.index);
    t->at += place.length;
    return who;
}

static struct clause *parse_field(struct condition_text *t, struct who who)
{
    struct names names = {0};
    const char *word = condition_word(t);
    const size_t at = t->at;
    t->at += strlen(word);
    for (size_t i = 0; i < COUNT(fields); i++) {
        names_add(&names, fields[i].word);
        if (strcmp(word, fields[i].word) != 0)
            continue;
        if (i == NODE_FIELD_TERM_BEFORE && who.kind != WHO_NAME)
            condition_fail(t, at, "write `{pick: n1, as: NAME}` at the moment that you mean",
                           "only a name has a `%s`", word);
        need_view(t, at, fields[i].needs, word);
        return new_clause(t,
                          (struct clause){.kind = CLAUSE_FIELD, .number = (int64_t) i, .who = who});
    }
    const char *hint = strncmp(word, "vote", 4) == 0 ? "did you mean `vote`?"
                       : strcmp(word, "state") == 0
                           ? "did you mean `role`?"
                           : did_you_mean(t->reader, word, strlen(word), &names);
    condition_fail(t, at, hint != NULL ? hint : "`conclave describe steps` lists the fields",
                   "a node has no field `%.80s`", word);
    return NULL;
}

/* ---- Actions --------------------------------------------------------------------------------- */

static const char *parse_message(struct condition_text *t, const struct action *action)
{
    const char *word = condition_word(t);
    if (t->failed || *word == '\0' || condition_same_word(word, action->before_peer)
        || condition_same_word(word, "and") || condition_same_word(word, "or"))
        return NULL;
    struct yaml name = condition_place(t, t->at);
    name.length = strlen(word);
    name.text = arena_text(t->reader->arena, word, name.length);
    t->at += name.length;
    t->failed = name.text == NULL || !need_message(t->reader, &name);
    return name.text;
}

/* An action lasts for an instant. So a wait can only ask for it, and a check can only forbid it. */
static void check_use(struct condition_text *t, size_t at, const char *word)
{
    if (t->step->kind == STEP_WAIT && t->is_negated)
        condition_fail(t, at, "to forbid it for a while, write `{check: not …, for: 1s}`",
                       "a wait for `not … %s` would be over at once", word);
    if (t->step->kind == STEP_CHECK && (!t->is_negated || t->step->time.max == 0))
        condition_fail(t, at,
                       "write `wait` to wait for it, or `{check: not …, for: 1s}` to forbid it",
                       "`%s` happens in an instant, which a check would miss", word);
}

static struct clause *parse_action(struct condition_text *t, size_t at, struct who who,
                                   const struct action *action)
{
    struct clause c = {.kind = CLAUSE_ACTION, .number = action->record, .who = who};
    const struct algorithm *a = t->reader->scenario->algorithm;
    if (t->step != NULL)
        check_use(t, at, action->word);
    need_view(t, at, action->needs, action->word);
    if (action->record == RECORD_SYNCED && a->durable_size == 0 && a->durable_size_with == NULL
        && !t->failed) {
        const struct yaml place = condition_place(t, at);
        complain_unfit(t->reader, &place, NULL, "`syncs` is not possible here: `%s` stores nothing",
                       a->name);
        t->failed = true;
    }
    if (action->has_message)
        c.message = parse_message(t, action);
    c.has_peer = action->before_peer != NULL && condition_take_word(t, action->before_peer);
    if (c.has_peer)
        c.peer = parse_who(t, true);
    if (who.kind == WHO_ALL || (c.has_peer && c.peer.kind == WHO_ALL))
        condition_fail(t, at,
                       t->step != NULL ? "write `any`, or one wait for each node" : "write `any`",
                       "`%s` is about one node at a time, not `all`", action->word);
    return new_clause(t, c);
}

/* ---- Values ---------------------------------------------------------------------------------- */

static struct clause *parse_number(struct condition_text *t)
{
    const char *word = condition_word(t), *why;
    uint64_t number = 0;
    const bool is_whole = t->value->text[t->at + strlen(word)] != '.';
    if (!is_whole || !read_count(word, strlen(word), &number, &why) || number > INT64_MAX)
        condition_fail(t, t->at, "for a time, write `for:` or `within:` beside the condition",
                       "a condition has only whole numbers without a unit");
    t->at += strlen(word);
    return new_clause(t, (struct clause){.kind = CLAUSE_CONSTANT, .number = (int64_t) number});
}

/* A node, one of its fields, or one of its actions. */
static struct clause *parse_about_node(struct condition_text *t)
{
    const struct who who = parse_who(t, false);
    if (t->failed)
        return NULL;
    if (condition_take_sign(t, "."))
        return parse_field(t, who);
    const size_t at = t->at;
    for (size_t i = 0; i < COUNT(actions); i++)
        if (condition_take_word(t, actions[i].word))
            return parse_action(t, at, who, &actions[i]);
    return new_clause(t, (struct clause){.kind = CLAUSE_NODE, .who = who});
}

static bool enter(struct condition_text *t)
{
    char text[LIMIT_TEXT_MAX];
    if (++t->depth > limit_infos[LIMIT_PARENTHESES].most)
        condition_fail(t, t->at, NULL, "%s", limit_write(text, LIMIT_PARENTHESES));
    return !t->failed;
}

static struct clause *parse_value(struct condition_text *t)
{
    if (condition_take_sign(t, "(")) {
        struct clause *c = enter(t) ? parse_or(t) : NULL;
        t->depth--;
        if (!condition_take_sign(t, ")"))
            condition_fail(t, t->at, NULL, "expected `)`");
        return c;
    }
    const char *word = condition_word(t);
    if (is_digit(*word))
        return parse_number(t);
    if (t->value->text[t->at + strlen(word)] == '.')
        return parse_about_node(t);
    if (condition_take_word(t, "none"))
        return new_clause(t, (struct clause){.kind = CLAUSE_NONE});
    for (size_t i = 0; i < COUNT(counts); i++)
        if (condition_take_word(t, counts[i].word))
            return new_clause(t, (struct clause){.kind = CLAUSE_COUNT, .number = counts[i].role});
    struct who named = {WHO_NODE, 0};
    if (!find_who(t->reader->scenario, word, &named) && condition_take_word(t, usable_leaders))
        return new_clause(t, (struct clause){.kind = CLAUSE_USABLE_LEADERS});
    for (int role = 0; role < ROLE_LEADER; role++) /* `leader` is a node until it meets a role */
        if (condition_take_word(t, condition_roles[role]))
            return new_clause(
                t, (struct clause){.kind = CLAUSE_CONSTANT, .number = role, .is_role = true});
    return parse_about_node(t);
}

static struct clause *parse_sum(struct condition_text *t)
{
    struct clause *c = parse_value(t);
    for (size_t at = t->at; !t->failed; at = t->at) {
        const bool adds = condition_take_sign(t, "+");
        if (!adds && !condition_take_sign(t, "-"))
            break;
        c = join(t, at, adds ? CLAUSE_ADD : CLAUSE_SUBTRACT, c, parse_value(t));
    }
    return c;
}

/* ---- Comparisons ----------------------------------------------------------------------------- */

/* `leader == first` asks whether the leader is among the nodes of `first`. */
static void find_groups(struct condition_text *t, size_t at, struct clause *comparison,
                        const struct clause *c)
{
    if (c->left != NULL) {
        find_groups(t, at, comparison, c->left);
        find_groups(t, at, comparison, c->right);
    }
    const bool reads_node = c->kind == CLAUSE_NODE
                            || (c->kind == CLAUSE_FIELD && c->number != NODE_FIELD_TERM_BEFORE);
    if (!reads_node || c->who.kind == WHO_NODE || c->who.kind == WHO_LEADER)
        return;
    for (uint32_t i = 0; i < comparison->group_count; i++)
        if (comparison->groups[i].who.kind == c->who.kind
            && comparison->groups[i].who.index == c->who.index)
            return;
    if (comparison->group_count == CLAUSE_GROUPS_MAX) {
        condition_fail(t, at, NULL, "a comparison can have at most %u names or groups of nodes",
                       CLAUSE_GROUPS_MAX);
        return;
    }
    const bool is_among
        = c->kind == CLAUSE_NODE && comparison->kind == CLAUSE_EQUAL && c->who.kind != WHO_ALL;
    struct clause_group *groups = comparison->groups;
    const struct clause_group group = {c->who, is_among || c->who.kind == WHO_ANY};
    groups[comparison->group_count++] = group;
    if (comparison->group_count == 2 && groups[0].one_is_enough && !group.one_is_enough) {
        groups[1] = groups[0]; /* for each node, one of the others: on either side of the sign */
        groups[0] = group;
    }
}

static void make_role(struct clause *c, const struct clause *other)
{
    if (c->kind == CLAUSE_NODE && c->who.kind == WHO_LEADER && type_of(other) == TYPE_ROLE)
        *c = (struct clause){.kind = CLAUSE_CONSTANT, .number = ROLE_LEADER, .is_role = true};
}

static struct clause *compare(struct condition_text *t, size_t at, enum clause_kind kind,
                              struct clause *a, struct clause *b)
{
    if (t->failed)
        return NULL;
    make_role(a, b);
    make_role(b, a);
    const enum type x = type_of(a), y = type_of(b);
    const bool has_none = (x == TYPE_NONE) != (y == TYPE_NONE);
    const bool is_role_of_node = x == TYPE_NODE && y == TYPE_ROLE;
    if (x == TYPE_TRUTH || y == TYPE_TRUTH || (x != y && !has_none))
        condition_fail(t, at, is_role_of_node ? "write for example `n1.role == follower`" : NULL,
                       "%s and %s cannot be compared", type_names[x], type_names[y]);
    else if (kind < CLAUSE_EQUAL && (x != TYPE_NUMBER || y != TYPE_NUMBER))
        condition_fail(t, at, "write `==` or `!=`", "%s has no ordering",
                       type_names[x != TYPE_NUMBER ? x : y]);
    struct clause *c = new_clause(t, (struct clause){.kind = kind, .left = a, .right = b});
    if (c != NULL)
        find_groups(t, at, c, c);
    return c;
}

static struct clause *parse_comparison(struct condition_text *t)
{
    struct clause *c = parse_sum(t);
    const size_t at = t->at;
    for (size_t i = 0; i < COUNT(signs) && !t->failed; i++)
        if (condition_take_sign(t, signs[i].sign))
            return compare(t, at, signs[i].kind, c, parse_sum(t));
    if (condition_take_sign(t, "="))
        condition_fail(t, at, "did you mean `==`?", "unknown operator `=`");
    return c;
}

static struct clause *parse_not(struct condition_text *t)
{
    const size_t at = t->at;
    if (!condition_take_word(t, "not") && !condition_take_sign(t, "!"))
        return parse_comparison(t);
    t->is_negated = !t->is_negated;
    const struct clause *c = enter(t) ? parse_not(t) : NULL;
    t->is_negated = !t->is_negated;
    t->depth--;
    return join(t, at, CLAUSE_NOT, c, NULL);
}

static struct clause *parse_and(struct condition_text *t)
{
    struct clause *c = parse_not(t);
    for (size_t at = t->at; condition_take_word(t, "and") || condition_take_sign(t, "&&");
         at = t->at)
        c = join(t, at, CLAUSE_AND, c, parse_not(t));
    return c;
}

static struct clause *parse_or(struct condition_text *t)
{
    struct clause *c = parse_and(t);
    for (size_t at = t->at; condition_take_word(t, "or") || condition_take_sign(t, "||");
         at = t->at)
        c = join(t, at, CLAUSE_OR, c, parse_and(t));
    return c;
}

static void fail_rest(struct condition_text *t)
{
    struct names names = {{"and", "or"}, 2};
    for (size_t i = 0; i < COUNT(actions); i++)
        names_add(&names, actions[i].word);
    const char *word = condition_word(t);
    const char *hint = did_you_mean(t->reader, word, strlen(word), &names);
    if (strcmp(word, "for") == 0 || strcmp(word, "within") == 0)
        hint = arena_format(t->reader->arena, "`%s` is a key of the step: write `{%s: …, %s: 1s}`",
                            word, t->step->kind == STEP_WAIT ? "wait" : "check", word);
    else if (strcmp(word, "leads") == 0 || strcmp(word, "is") == 0)
        hint = "write for example `n1.role == leader`";
    condition_fail(t, t->at, hint, "unexpected `%.40s` in this condition", t->value->text + t->at);
}

const struct clause *read_condition(struct reader *r, const struct yaml *value,
                                    const struct scenario_step *step)
{
    struct condition_text t = {.reader = r, .value = value, .step = step};
    const struct clause *c = parse_or(&t);
    (void) condition_word(&t);
    if (!t.failed && t.at < value->length)
        fail_rest(&t);
    if (!t.failed && type_of(c) != TYPE_TRUTH)
        condition_fail(&t, 0, "write for example `leaders == 1` or `n1.role == leader`",
                       "this condition has no comparison");
    return t.failed ? NULL : c;
}

/* ---- The `when` of a fault ------------------------------------------------------------------- */

static struct clause *parse_awaited(struct condition_text *t)
{
    const struct who who = parse_who(t, true);
    const size_t at = t->at;
    struct names names = {0};
    for (size_t i = 0; i < COUNT(actions) + COUNT(actions_of_faults); i++) {
        const struct action *action
            = i < COUNT(actions) ? &actions[i] : &actions_of_faults[i - COUNT(actions)];
        if (condition_take_word(t, action->word))
            return parse_action(t, at, who, action);
        names_add(&names, action->word);
    }
    const char *word = condition_word(t);
    const char *hint = *word == '\0' ? NULL : did_you_mean(t->reader, word, strlen(word), &names);
    condition_fail(t, at, hint != NULL ? hint : "`conclave describe steps` lists the actions",
                   "`when` needs an action, such as `any votes` or `n1 leads`");
    return NULL;
}

const struct clause *read_actions(struct reader *r, const struct yaml *value)
{
    struct condition_text t = {.reader = r, .value = value};
    struct clause *c = parse_awaited(&t);
    for (size_t at = t.at; condition_take_word(&t, "or"); at = t.at)
        c = join(&t, at, CLAUSE_OR, c, parse_awaited(&t));
    (void) condition_word(&t);
    if (t.at < value->length)
        condition_fail(&t, t.at, "only `or` can join the actions of `when`",
                       "unexpected `%.40s` after this action", value->text + t.at);
    return t.failed ? NULL : c;
}

/* ---- The words, for others ------------------------------------------------------------------- */

bool condition_has_word(const char *word)
{
    static const char *const others[] = {"and", "or", "not", "none", "any", "for", "to", "from"};
    bool has = false;
    for (size_t i = 0; i < COUNT(others); i++)
        has |= condition_same_word(word, others[i]);
    for (size_t i = 0; i < COUNT(counts); i++)
        has |= condition_same_word(word, counts[i].word);
    for (size_t i = 0; condition_roles[i] != NULL; i++)
        has |= condition_same_word(word, condition_roles[i]);
    return has;
}

void condition_visit_words(void (*visitor)(void *context, const char *word, const char *about),
                           void *context)
{
    char word[40];
    for (size_t i = 0; i < COUNT(counts); i++)
        visitor(context, counts[i].word, counts[i].about);
    visitor(context, usable_leaders, "how many leaders can serve; it is 0 during an outage");
    for (size_t i = 0; i < COUNT(fields); i++) {
        snprintf(word, sizeof word, "%s.%s", i == NODE_FIELD_TERM_BEFORE ? "NAME" : "n2",
                 fields[i].word);
        visitor(context, word, fields[i].about);
    }
    for (size_t i = 0; i < COUNT(actions); i++)
        visitor(context, actions[i].example, actions[i].about);
    for (size_t i = 0; i < COUNT(actions_of_faults); i++)
        visitor(context, actions_of_faults[i].example, actions_of_faults[i].about);
}
