#include "analysis/reference/topics_files.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/operate/logs/read/record.h"
#include "analysis/operate/logs/read/rules.h"
#include "analysis/patterns/patterns.h"
#include "scenarios/language/systems/keys.h"

/* ---- The lists ------------------------------------------------------------------------------- */

/* The keys of `import` have a page of their own. */
static void visit_keys(const char *before, const struct system_key *keys, file_key_visitor *visit,
                       void *context)
{
    for (const struct system_key *key = keys; key->name != NULL; key++) {
        const char *between = key->shape == SHAPE_KEYS || key->shape == SHAPE_STEP       ? "."
                              : key->shape == SHAPE_ENTRIES || key->shape == SHAPE_STEPS ? "[]."
                                                                                         : ".NAME.";
        const struct phrase path = phrase_format("%s%s", before, key->name);
        visit(context, path.text, key->about);
        if (key->parts != NULL && key->parts != system_import_keys)
            visit_keys(phrase_format("%s%s", path.text, between).text, key->parts, visit, context);
    }
}

static void visit_system(file_key_visitor *visit, void *context)
{
    visit_keys("", system_file_keys, visit, context);
}

static void visit_import(file_key_visitor *visit, void *context)
{
    visit_keys("", system_import_keys, visit, context);
}

static void visit_events(file_key_visitor *visit, void *context)
{
    for (unsigned i = 0; i < LINE_KIND_COUNT; i++) {
        const char *says = line_kinds[i].says;
        const int before = (int) strcspn(says, "@");
        const bool has_peer = says[before] == '@';
        visit(context, line_kinds[i].key,
              phrase_format("%.*s%s%s", before, says, has_peer ? "{peer}" : "",
                            says + before + has_peer)
                  .text);
    }
}

static void visit_parts(file_key_visitor *visit, void *context)
{
    for (unsigned i = 0; i < PART_COUNT; i++)
        visit(context, phrase_format("{%s}", line_parts[i].name).text, line_parts[i].about);
}

static void visit_log_keys(file_key_visitor *visit, void *context)
{
    for (const struct log_key *key = log_keys; key->name != NULL; key++)
        visit(context, key->name, key->about);
}

static void visit_mistakes(file_key_visitor *visit, void *context)
{
    for (unsigned i = 0; i < MISTAKE_KIND_COUNT; i++)
        visit(context, mistake_kinds[i].key, mistake_kinds[i].about);
}

static void visit_reasons(file_key_visitor *visit, void *context)
{
    for (unsigned i = REFUSAL_NONE + 1; i < REFUSAL_COUNT; i++)
        visit(context, log_refusals[i].key, log_refusals[i].sentence);
}

#define VISIT_RULE(name, sentence) visit(context, #name, sentence);
#define RULE_VISITOR(list)                                                                         \
    static void visit_##list(file_key_visitor *visit, void *context)                               \
    {                                                                                              \
        list(VISIT_RULE)                                                                           \
    }
RULE_VISITOR(NAME_RULES)
RULE_VISITOR(HISTORY_RULES)
RULE_VISITOR(LEADERSHIP_RULES)
RULE_VISITOR(CAUSE_RULES)
RULE_VISITOR(OUTAGE_RULES)
RULE_VISITOR(OVERLAP_RULES)
RULE_VISITOR(MISTAKE_RULES)
RULE_VISITOR(FINDING_RULES)

static void visit_fields(file_key_visitor *visit, void *context)
{
    static const char *const meanings[MEANS_NOTHING] = {
        [MEANS_MESSAGE] = "the message",
        [MEANS_TIME] = "the time",
        [MEANS_MEMBER] = "the member",
        [MEANS_CONTAINER] = "the container",
        [MEANS_HOST] = "the host or the file",
        [MEANS_LEVEL] = "the level",
        [MEANS_LABELS] = "further fields",
        [MEANS_PAIRS] = "a list of [time, message]",
        [MEANS_NAME] = "the name in a pair of `field` and `value`",
        [MEANS_VALUE] = "the value in such a pair",
    };
    for (const struct record_key *key = record_keys; key->meaning != MEANS_NOTHING; key++)
        visit(context, key->name, meanings[key->meaning]);
}

static const struct list {
    const char *topic, *heading;
    void (*visit)(file_key_visitor *visit, void *context);
} lists[] = {
    {"system_file", "Keys", visit_system},
    {"system_import", "Keys under `import:`", visit_import},
    {"log_patterns", "Events: the line says that its writer …", visit_events},
    {"log_patterns", "Placeholders in a pattern", visit_parts},
    {"log_patterns", "Other keys", visit_log_keys},
    {"log_patterns", "Values of `reason`", visit_reasons},
    {"log_patterns", "Values of `kind`: errors about …", visit_mistakes},
    {"log_rules", "What a line means", visit_NAME_RULES},
    {"log_rules", "The state of a member; of two rules, the later one counts", visit_HISTORY_RULES},
    {"log_rules", "Who led", visit_LEADERSHIP_RULES},
    {"log_rules", "The cause of a change; the first rule that applies counts", visit_CAUSE_RULES},
    {"log_rules", "Outages", visit_OUTAGE_RULES},
    {"log_rules", "Two leaders", visit_OVERLAP_RULES},
    {"log_rules", "Errors that are reported as the cause; the first rule that applies counts",
     visit_MISTAKE_RULES},
    {"log_rules", "Other findings; the first four rule out a healthy verdict", visit_FINDING_RULES},
    {"log_fields", "Fields", visit_fields},
};

void file_topic_visit(const char *topic, file_key_visitor *visit, void *context)
{
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (strcmp(lists[i].topic, topic) == 0)
            lists[i].visit(visit, context);
}

/* ---- The pages ------------------------------------------------------------------------------- */

static void print_key(void *context, const char *name, const char *about)
{
    (void) context;
    text_print_beside(phrase_format("  %s", name).text, about, 28, 68);
}

static void print_lists(const char *topic)
{
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (strcmp(lists[i].topic, topic) == 0) {
            text_printf("\n%s\n", lists[i].heading);
            lists[i].visit(print_key, NULL);
        }
}

static void print_system(void)
{
    print_lists("system_file");
}

static void print_import(void)
{
    print_lists("system_import");
}

static void print_patterns(void)
{
    print_lists("log_patterns");
}

static void print_rules(void)
{
    print_lists("log_rules");
}

static void print_fields(void)
{
    print_lists("log_fields");
}

const struct topic file_topics[] = {
    {"system_file", "the keys of a file that describes a system, such as etcd",
     "A system's file translates its settings into the options of an algorithm. A scenario reads "
     "your own file with `system: ./NAME.yaml`. Below, `[]` stands for each entry of a list, and "
     "NAME for a name that you choose.\n"
     "\n"
     "A formula, such as `2 * tick + 50ms`, has names of settings, whole numbers, times, "
     "parentheses, + - * /, min(a, b) and max(a, b). Names can contain hyphens, so put spaces "
     "around a minus sign. A time divided by a time is a whole number, rounded down. A comparison "
     "can begin with a setting that must be true: `cleanup_dead_servers and min_quorum < 3`.\n"
     "\n"
     "A default or an option can depend on the version: {\"3.4\": false, \"3.5\": true} means "
     "false in 3.4, and true from 3.5 on. A key like \"3.5.37+\" counts only if the scenario's "
     "version has three numbers.\n",
     print_system},
    {"system_import", "the keys that tell `import` how to read a system's configuration",
     "These keys go under `import:` in a system's file (`conclave describe system_file`).\n"
     "\n"
     "A path names a value by its sections, as in `bootstrap.dcs.ttl`. In a path, * is any text, "
     "% a text without a dot, and # a number. The paths @image, @tag, @program, @argument and "
     "@workload describe the process; @bridged marks a container behind published ports.\n"
     "\n"
     "The condition `server & mode=raft & !dev` holds if the path `server` is set, `mode` has the "
     "value `raft`, and `dev` is not set.\n",
     print_import},
    {"log_patterns", "the keys of a file that tells `logs` how to read a system's lines",
     "The file NAME.logs.yaml, beside the system's file, has the list `logs:`. Most entries are an "
     "event and a pattern of PCRE2:\n"
     "\n"
     "  - leads: '{me} became leader at term {term}'\n"
     "\n"
     "A pattern ignores case. It needs seven fixed characters in a row, outside of brackets, "
     "except for `sign`, `exits` and the three `about_`. "
     "With `--system ./x.yaml`, Conclave reads x.logs.yaml. "
     "Formulas are those of `conclave describe system_file`.\n"
     "\n"
     "The file errors.logs.yaml has the errors that all systems share. A system's own errors "
     "always concern its members or its store. In `says`, @ stands for {value}, or else for "
     "{peer}:\n"
     "\n"
     "  - {error: 'cluster ID mismatch', kind: identity, says: reported a wrong cluster ID}\n",
     print_patterns},
    {"log_rules",
     "the rules by which `logs` finds the states of members, and the causes of changes",
     "With `--json`, each state and each cause has the name of its rule under \"rule\".\n",
     print_rules},
    {"log_fields", "the fields that `logs` understands in a CSV or JSON export",
     "Case and punctuation in names do not matter: kubernetes.pod.name is kubernetespodname. Of "
     "two fields with the same meaning, the one that is listed first counts. Without a field for "
     "the member, the container or the host names it. A time in the message itself wins over a "
     "field.\n",
     print_fields},
    {NULL, NULL, NULL, NULL},
};
