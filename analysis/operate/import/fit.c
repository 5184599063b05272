#include "analysis/operate/import/fit.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/addresses.h"
#include "analysis/operate/import/own_files.h"

#define CLAIMS_MAX 64u /* of one rule; the rest is not compared */

#define KEY(name, key) key,
static const char *const test_keys[FIT_TEST_COUNT] = {FIT_TESTS(KEY)};

struct fitting {
    struct cluster *c;
    struct misfit rule; /* without claims */
    const struct yaml *forms;
    struct claim claims[CLAIMS_MAX];
    uint32_t count;
    bool with_doubts; /* claims with a doubt count, too */
};

static const struct yaml *part_of(const struct fitting *f, const char *key)
{
    return yaml_find(f->rule.rule, key, NULL);
}

/* ---- What the files set ---------------------------------------------------------------------- */

/* People hide values before they share a file, and systemd fills in `%H`. */
static bool hides_real_value(const char *value)
{
    const bool is_crossed_out = value[strspn(value, "*xX.#-")] == '\0' && strlen(value) != 1;
    const bool is_redacted = path_matches("*REDACTED*", value) || path_matches("*redacted*", value)
                             || strstr(value, "…") != NULL;
    const bool is_filled_in_later = is_placeholder(value) || strchr(value, '%') != NULL;
    return is_crossed_out || is_redacted || is_filled_in_later || strcmp(value, "null") == 0;
}

bool item_is_certain(const struct item *item)
{
    return item_doubt(item) == NULL && !item->flow.repeats && !hides_real_value(item->value);
}

static bool is_server(const struct cluster *c, const struct participant *participant)
{
    const bool watched = profile_key(&c->profile, "counts")->count > 0;
    const bool runs_once
        = participant->process.flow.branch == 0 && !participant->process.flow.repeats;
    return (participant->role == PARTICIPANT_VOTER
            || (watched && participant->role == PARTICIPANT_UNSTATED))
           && runs_once;
}

static bool is_list(const struct fitting *f, const struct item *item)
{
    return profile_lists(&f->c->profile, "members", item);
}

/* `${NAME}` or `$NAME`, and nothing else. */
static bool is_one_variable(const struct item *item)
{
    const size_t length = strspn(item->value, "${}_0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    return *item->value == '$' && item->value[length] == '\0' && item_doubt(item) == NULL;
}

static bool is_same_setting(const struct profile *profile, const struct item *a,
                            const struct item *b)
{
    const bool a_is_variable = a->kind == ITEM_VARIABLE && item_is(profile, b->path, a);
    const bool b_is_variable = b->kind == ITEM_VARIABLE && item_is(profile, a->path, b);
    return strcmp(a->path, b->path) == 0 || a_is_variable || b_is_variable;
}

/* The item that sets the rule's setting; NULL if none does. *is_clear becomes false if the process
 * has two values for it, or one that need not count. */
static const struct item *setting_of(const struct fitting *f, const struct process *p,
                                     bool *is_clear)
{
    const struct profile *profile = &f->c->profile;
    const bool variables_win = strcmp(profile_text(profile, "twice"), "variable") == 0;
    const struct item *found = NULL;
    *is_clear = true;
    for (uint32_t k = 0; k < f->forms->count; k++) {
        const struct item *last = process_has(profile, f->forms->entries[k].value->text, p);
        if (last == NULL)
            continue;
        if (found == NULL || (variables_win && last->kind == ITEM_VARIABLE)) {
            found = last;
            *is_clear = true;
        }
        for (uint32_t i = 0; i < p->count; i++) {
            const struct item *item = p->items[i];
            if (is_same_setting(profile, item, last))
                *is_clear &= (item_is_certain(item) || is_one_variable(item))
                             && (is_list(f, item) || strcmp(item->value, found->value) == 0);
        }
    }
    return found;
}

static void add_claim(struct fitting *f, struct claim claim)
{
    /* One line can count for several processes, and a file can be given twice. */
    for (uint32_t i = 0; i < f->count; i++) {
        const struct item *known = f->claims[i].item;
        if (known == claim.item
            || (known->file != claim.item->file
                && strcmp(known->file->name, claim.item->file->name) == 0))
            return;
    }
    if (f->count < CLAIMS_MAX)
        f->claims[f->count++] = claim;
}

static bool has_whole_configuration(const struct cluster *c, const struct participant *participant)
{
    const struct item *sign = profile_finds(&c->profile, "whole_if", &participant->process, NULL);
    if (sign == NULL || sign->kind == ITEM_VARIABLE || sign->kind == ITEM_FLAG)
        return false;
    return participant_unread(participant) == NULL && sign->file->flows == NULL;
}

static void add_default(struct fitting *f, const struct participant *participant)
{
    const struct profile *profile = &f->c->profile;
    const struct yaml *defaults = part_of(f, "default");
    for (uint32_t i = 0; defaults != NULL && i < defaults->count; i++) {
        const struct yaml_entry *e = &defaults->entries[i];
        const struct item *sign = process_has(profile, e->key->text, &participant->process);
        if (sign == NULL)
            continue;
        const bool is_whole = has_whole_configuration(f->c, participant);
        add_claim(f, (struct claim){participant, sign, or_empty(e->value->text), .is_default = true,
                                    .doubt = is_whole ? DOUBT_NONE : DOUBT_ABSENT});
        return;
    }
}

static void add_absence(struct fitting *f, const struct participant *participant)
{
    const struct item *sign
        = process_meets(&f->c->profile, part_of(f, "if"), &participant->process);
    const bool is_sure = part_of(f, "asks") == NULL && has_whole_configuration(f->c, participant);
    if (sign != NULL)
        add_claim(f, (struct claim){participant, sign, "", .is_default = true,
                                    .doubt = is_sure ? DOUBT_NONE : DOUBT_ABSENT});
}

static void add_value(struct fitting *f, const struct participant *participant,
                      const struct item *item)
{
    struct claim claim = {participant, item, item_meaning(&f->c->arena, &f->c->profile, item),
                          false, .doubt = is_one_variable(item) ? DOUBT_VARIABLE : DOUBT_NONE};
    if (claim.doubt == DOUBT_VARIABLE && f->rule.test != FIT_EQUAL)
        return;
    if (claim.doubt == DOUBT_VARIABLE) { /* with and without braces */
        const char *name = item->value + strspn(item->value, "${");
        claim.value = text_copy(&f->c->arena, name, strcspn(name, "}"));
    } else if (part_of(f, "as_address") != NULL) {
        const struct member address = address_of(f->c, item->value);
        if (is_wildcard(address.host) || is_loopback(address.host))
            return;
        claim.value = arena_format(&f->c->arena, "%s %lu", address.host, address.port);
        claim.doubt = is_numeric_host(address.host) ? DOUBT_NONE : DOUBT_HOST_NAME;
    }
    add_claim(f, claim);
}

/* A command in a script can start a member without being merged with its file. Whether such a
 * command has a setting of the rule. */
static bool has_loose_flag(const struct fitting *f)
{
    const struct profile *profile = &f->c->profile;
    const struct yaml *at = part_of(f, "at");
    FOR_EACH_PARTICIPANT (other, f->c->election) {
        const struct process *p = &other->process;
        const bool is_loose
            = other->role == PARTICIPANT_TOOL || other->role == PARTICIPANT_UNSTATED;
        if (!is_loose || (other->evidence & EVIDENCE_PROGRAM) == 0 || has_file(p))
            continue;
        if (process_meets(profile, f->forms, p) != NULL
            || (at != NULL && process_has(profile, or_empty(at->text), p) != NULL))
            return true;
    }
    return false;
}

static void add_participant(struct fitting *f, const struct participant *participant)
{
    const struct process *p = &participant->process;
    if (!is_server(f->c, participant)
        || process_meets(&f->c->profile, part_of(f, "unless"), p) != NULL)
        return;
    /* A file that is not among the input can replace any value. */
    if (participant_unread(participant) != NULL && f->rule.test == FIT_LOCAL_IF)
        return;
    if (is_test_of_own_files(f->rule.test) && p->kind == PROCESS_FILE && has_loose_flag(f))
        return;
    bool is_clear;
    const struct item *item = setting_of(f, p, &is_clear);
    if (item == NULL && f->rule.test == FIT_REQUIRED)
        add_absence(f, participant);
    else if (item == NULL)
        add_default(f, participant);
    else if (is_clear)
        add_value(f, participant, item);
}

static void add_files(struct fitting *f, const char *name)
{
    struct cluster *c = f->c;
    for (unsigned i = 0; i < c->input.file_count; i++) {
        const struct import_file *file = c->input.files[i];
        const char *value = text_copy(&c->arena, file->text, strcspn(file->text, " \t\r\n"));
        if (strcmp(file->shown, name) != 0 || hides_real_value(value))
            continue;
        struct item *item = arena_take(&c->arena, sizeof *item);
        *item = (struct item){.path = name, .name = name, .value = value, .file = file, .line = 1};
        add_claim(f, (struct claim){.item = item, .value = value});
    }
}

/* ---- Members with another name for the cluster ----------------------------------------------- */

static uint32_t voters_of(const struct election *e)
{
    uint32_t count = 0;
    FOR_EACH_PARTICIPANT (participant, e)
        count += participant->role == PARTICIPANT_VOTER ? participant->process.replicas : 0;
    return count;
}

/* 0: nothing states it. */
static uint32_t stated_size(const struct cluster *c)
{
    uint32_t size = c->request.nodes;
    for (const struct participant *participant = c->election->participants;
         participant != NULL && size == 0; participant = participant->next) {
        const struct item *said = profile_finds(&c->profile, "count", &participant->process, NULL);
        if (participant->role == PARTICIPANT_VOTER)
            size = said != NULL                          ? item_number(said)
                   : participant->listed.unclear == NULL ? participant->listed.count
                                                         : 0;
    }
    return size;
}

/* Whether the members of the other election are just those that the chosen one lacks. Without a
 * stated size, only a single file beside two or four can be a misnamed member. */
static bool completes(const struct cluster *c, const struct election *other)
{
    const uint32_t size = stated_size(c), own = voters_of(c->election), its = voters_of(other);
    const struct participant *first = participant_with(c->election, PARTICIPANT_VOTER),
                             *second = participant_with(other, PARTICIPANT_VOTER);
    if (first == NULL || second == NULL || own == 0 || its == 0)
        return false;
    if (size > 0)
        return own + its == size;
    const bool are_two_files = first->process.kind == PROCESS_FILE
                               && second->process.kind == PROCESS_FILE
                               && first->process.file != second->process.file;
    const bool is_usual_size = own + its == 3 || own + its == 5;
    return are_two_files && (own == 1 || its == 1) && is_usual_size;
}

static bool names_cluster(const struct fitting *f)
{
    return f->rule.test == FIT_EQUAL
           && profile_has(&f->c->profile, "named_by", f->forms->entries[0].value->text);
}

static void add_misnamed_members(struct fitting *f)
{
    const struct cluster *c = f->c;
    for (const struct election *e = c->elections; e != NULL; e = e->next)
        if (e != c->election && e->profile == c->election->profile
            && strcmp(e->key, c->election->key) != 0
            && (part_of(f, "among") != NULL || completes(c, e)))
            FOR_EACH_PARTICIPANT (participant, e)
                add_participant(f, participant);
}

/* ---- Addresses ------------------------------------------------------------------------------- */

static bool counts(const struct fitting *f, const struct claim *claim)
{
    return f->with_doubts || claim->doubt == DOUBT_NONE;
}

/* In a list of members, one loopback address is too many. A member's own setting can have one
 * beside another address. Returns the item at fault, or NULL. */
static const struct item *loopback_of(const struct fitting *f, const struct claim *claim)
{
    if (!claim->is_default && is_list(f, claim->item)) {
        for (const struct listed *e = claim->participant->listed.first; e != NULL; e = e->next)
            if (is_loopback(e->member.host) && item_is_certain(e->member.item))
                return e->member.item;
        return NULL;
    }
    const struct member_list own = addresses_in(f->c, claim->item, claim->value);
    for (const struct listed *e = own.first; e != NULL; e = e->next)
        if (!is_loopback(e->member.host))
            return NULL;
    return own.count > 0 ? claim->item : NULL;
}

static void find_local(struct fitting *f, struct misfit *m)
{
    for (uint32_t i = 0; i < f->count; i++) {
        struct claim claim = f->claims[i];
        if (m->test == FIT_NOT_LOOPBACK && claim.participant != NULL)
            claim.item = loopback_of(f, &claim);
        if (claim.item != NULL && counts(f, &claim))
            ARRAY_APPEND(&f->c->arena, m->claims, m->count, claim);
    }
    if (m->count == 0 || has_several_machines(f->c))
        return;
    const bool is_stated = m->test == FIT_NOT_LOOPBACK && !f->with_doubts;
    if (is_stated && m->count > 1 && m->count == f->count && !is_list(f, m->claims->item))
        f->c->loopback = m->claims->item;
    m->count = 0;
}

/* ---- Pairs of members ------------------------------------------------------------------------ */

/* Whether both processes have the same value at one of the paths. */
static bool share(const struct cluster *c, const struct yaml *paths, const struct process *a,
                  const struct process *b)
{
    for (uint32_t k = 0; k < paths->count; k++)
        for (uint32_t i = 0; i < a->count; i++) {
            const char *path = paths->entries[k].value->text;
            if (!item_is(&c->profile, path, a->items[i]) || !item_is_certain(a->items[i]))
                continue;
            for (uint32_t j = 0; j < b->count; j++)
                if (item_is(&c->profile, path, b->items[j])
                    && strcmp(a->items[i]->value, b->items[j]->value) == 0)
                    return true;
        }
    return false;
}

/* A backup of a file, or an older version, has the address of its member. So has a file that was
 * copied to the next machine without a change; then each member has just one file. */
static bool can_be_one_member(struct cluster *c, const struct process *a, const struct process *b)
{
    if (a->file == b->file)
        return *a->name == '\0' && a->kind != PROCESS_CONTAINER
               && stated_size(c) != voters_of(c->election);
    const struct item *left = profile_finds(&c->profile, "addresses", a, NULL),
                      *right = profile_finds(&c->profile, "addresses", b, NULL);
    const bool differ = left != NULL && right != NULL && strcmp(left->value, right->value) != 0;
    return !differ && profile_key(&c->profile, "counts")->count == 0
           && stated_size(c) != voters_of(c->election);
}

/* The scenario takes two such files for two members, so the user must hear of them. */
static bool may_be_copy(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    const bool are_known = a->participant != NULL && b->participant != NULL
                           && a->doubt == DOUBT_NONE && b->doubt == DOUBT_NONE;
    if (f->rule.test != FIT_DIFFERENT || !are_known)
        return false;
    const struct process *p = &a->participant->process, *q = &b->participant->process;
    return p->file != q->file && can_be_one_member(f->c, p, q);
}

static bool is_alone(const struct cluster *c, const struct participant *participant)
{
    const struct item *said = profile_finds(&c->profile, "count", &participant->process, NULL);
    return (participant->listed.count == 1
            && strcmp(profile_text(&c->profile, "lists"), "others") != 0)
           || (said != NULL && item_number(said) == 1);
}

static bool are_peers(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    if (a->participant == NULL || b->participant == NULL)
        return a->participant == b->participant;
    const struct process *p = &a->participant->process, *q = &b->participant->process;
    const struct yaml *among = part_of(f, "among"), *also = part_of(f, "and_among");
    if (also != NULL && !share(f->c, also, p, q))
        return false;
    if ((among != NULL && !share(f->c, among, p, q))
        || (is_alone(f->c, a->participant) && is_alone(f->c, b->participant)))
        return false;
    if (f->rule.test == FIT_DIFFERENT)
        return !can_be_one_member(f->c, p, q) || (f->with_doubts && may_be_copy(f, a, b));
    const struct item *left = profile_finds(&f->c->profile, "own_name", p, NULL),
                      *right = profile_finds(&f->c->profile, "own_name", q, NULL);
    const bool has_names = left != NULL && right != NULL;
    const bool same_name = has_names && item_is_certain(left)
                           && strcmp(left->value, right->value) == 0
                           && strcmp(left->value, "0.0.0.0") != 0;
    /* One file can take part in several elections. */
    return !same_name && !(names_cluster(f) && p->file == q->file && p->line == q->line);
}

bool list_has_ids(const struct member_list *list)
{
    for (const struct listed *e = list->first; e != NULL; e = e->next)
        if (*e->member.name == '\0' || !item_is_certain(e->member.item))
            return false;
    return list->count > 0 && list->unclear == NULL;
}

/* The name of a variable can be compared only with the name of another one. */
static bool are_comparable(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    return counts(f, a) && counts(f, b)
           && (a->doubt == DOUBT_VARIABLE) == (b->doubt == DOUBT_VARIABLE);
}

static bool conflict(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    if (a == b || !are_comparable(f, a, b) || !are_peers(f, a, b))
        return false;
    if (a->participant != NULL && !a->is_default && is_list(f, a->item)) {
        const struct member_list *left = &a->participant->listed, *right = &b->participant->listed;
        return list_has_ids(left) && list_has_ids(right)
               && lists_contradict(left, right, part_of(f, "with_addresses") != NULL);
    }
    const struct yaml *length = part_of(f, "length");
    const size_t most = length != NULL ? strtoul(length->text, NULL, 10) : IMPORT_BYTES_MAX;
    return (strncmp(a->value, b->value, most) == 0) == (f->rule.test == FIT_DIFFERENT);
}

static void find_conflict(struct fitting *f, struct misfit *m)
{
    const struct claim *odd = NULL, *end = f->claims + f->count;
    uint32_t most = 0;
    for (const struct claim *a = f->claims; a < end; a++) {
        const struct text place = {.input = &f->c->input, .file = a->item->file};
        const size_t items = a->participant != NULL ? a->participant->process.count : 1;
        uint32_t count = 0;
        for (const struct claim *b = f->claims; b < end && input_spend(&place, items); b++)
            count += conflict(f, a, b);
        if (count > most) {
            most = count;
            odd = a;
        }
    }
    if (odd == NULL)
        return;
    ARRAY_APPEND(&f->c->arena, m->claims, m->count, *odd);
    for (const struct claim *b = f->claims; b < end; b++) {
        if (!conflict(f, odd, b))
            continue;
        struct claim other = *b;
        other.doubt = may_be_copy(f, odd, b) ? DOUBT_COPY : b->doubt;
        ARRAY_APPEND(&f->c->arena, m->claims, m->count, other);
    }
}

/* ---- Rules ----------------------------------------------------------------------------------- */

static bool read_rule(struct fitting *f)
{
    const struct yaml *kind = part_of(f, "kind");
    struct misfit *m = &f->rule;
    while (m->test < FIT_TEST_COUNT && (f->forms = part_of(f, test_keys[m->test])) == NULL)
        m->test++;
    while (kind != NULL && m->kind < MISCONFIGURATION_KIND_COUNT
           && strcmp(misconfiguration_kinds[m->kind].key, kind->text) != 0)
        m->kind++;
    if (f->forms != NULL && f->forms->count > 0)
        m->form = f->forms->entries[0].value->text;
    if (m->form != NULL && kind != NULL && m->kind < MISCONFIGURATION_KIND_COUNT)
        return true;
    complain(&f->c->reader, kind != NULL && f->forms != NULL ? kind : m->rule,
             "`conclave describe system_import` explains `must_fit`", "%s",
             f->forms != NULL
                 ? "this rule needs a known `kind` of misconfiguration"
                 : "this rule needs a test, such as `equal`, `different` or `required`");
    f->c->input.refused = true;
    return false;
}

static void find_in_own_files(struct fitting *f, struct misfit *m)
{
    for (const struct claim *claim = f->claims; claim < f->claims + f->count; claim++)
        if (counts(f, claim) && claim_breaks_own_files(f->c, m, claim))
            ARRAY_APPEND(&f->c->arena, m->claims, m->count, *claim);
}

/* Whether the system does not start in any case, if the files break the rule. */
static bool is_fatal(const struct fitting *f)
{
    return is_test_of_own_files(f->rule.test) && part_of(f, "if_new") == NULL
           && part_of(f, "provided") == NULL;
}

static struct misfit find_misfit(struct fitting *f, bool with_doubts)
{
    struct misfit m = f->rule;
    f->with_doubts = with_doubts;
    if (m.test == FIT_EQUAL || m.test == FIT_DIFFERENT)
        find_conflict(f, &m);
    else if (is_test_of_own_files(m.test))
        find_in_own_files(f, &m);
    else
        find_local(f, &m);
    return m;
}

static void apply_rule(struct cluster *c, const struct yaml *rule)
{
    struct fitting f = {.c = c, .rule.rule = rule};
    if (!read_rule(&f))
        return;
    FOR_EACH_PARTICIPANT (participant, c->election)
        add_participant(&f, participant);
    const uint32_t of_participants = f.count;
    if (part_of(&f, "file") != NULL)
        add_files(&f, part_of(&f, "file")->text);
    if (f.count - of_participants > stated_size(c)) /* some are copies, or of another cluster */
        f.count = of_participants;
    const uint32_t own = f.count;
    if (names_cluster(&f) && c->request.name == NULL && own > 0)
        add_misnamed_members(&f);
    const struct misfit m = find_misfit(&f, false);
    if (m.count > own && f.count > own)
        c->misnamed_count = m.count - own;
    if (m.count > 0 && is_fatal(&f)) {
        struct misfit *fatal = arena_take(&c->arena, sizeof *fatal);
        *fatal = m;
        c->fatal_misfit = fatal;
        return;
    }
    if (m.count > 0) {
        ARRAY_APPEND(&c->arena, c->misfits, c->misfit_count, m);
        return;
    }
    const struct misfit question = find_misfit(&f, true);
    if (question.count > 0)
        ARRAY_APPEND(&c->arena, c->questions, c->question_count, question);
}

bool cluster_check_fit(struct cluster *c)
{
    const struct yaml *rules = profile_key(&c->profile, "must_fit");
    for (uint32_t i = 0; i < rules->count && input_good(&c->input) && c->fatal_misfit == NULL; i++)
        apply_rule(c, rules->entries[i].value);
    return input_good(&c->input);
}

bool fit_reads_file(const struct cluster *c, const struct import_file *file)
{
    const struct yaml *rules = profile_key(&c->profile, "must_fit");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *name = yaml_find(rules->entries[i].value, "file", NULL);
        if (name != NULL && strcmp(name->text, file->shown) == 0)
            return true;
    }
    for (const struct misfit *m = c->misfits; m != NULL && m < c->misfits + c->misfit_count; m++)
        for (uint32_t i = 0; i < m->count; i++)
            if (m->claims[i].item->file == file)
                return true;
    return false;
}
