#include "analysis/operate/logs/topics.h"

#include "analysis/operate/logs/read/record.h"
#include "analysis/operate/logs/read/rules.h"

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
RULE_VISITOR(MISCONFIGURATION_RULES)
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

static const struct key_list log_rules_lists[] = {
    {"What a line means", visit_NAME_RULES},
    {"The state of a member; of two rules, the later one counts", visit_HISTORY_RULES},
    {"Who led", visit_LEADERSHIP_RULES},
    {"The cause of a change; the first rule that applies counts", visit_CAUSE_RULES},
    {"Outages", visit_OUTAGE_RULES},
    {"Two leaders", visit_OVERLAP_RULES},
    {"Errors that are reported as the cause; the first rule that applies counts",
     visit_MISCONFIGURATION_RULES},
    {"Other findings; the first four rule out a healthy verdict", visit_FINDING_RULES},
    {NULL, NULL},
};

const struct file_topic log_rules_topic = {
    {"log_rules",
     "the rules by which `logs` finds the states of members, and the causes of changes",
     "With `--json`, each state and each cause has the name of its rule under \"rule\".\n", NULL},
    log_rules_lists,
};

static const struct key_list log_fields_lists[] = {
    {"Fields", visit_fields},
    {NULL, NULL},
};

const struct file_topic log_fields_topic = {
    {"log_fields", "the fields that `logs` understands in a CSV or JSON export",
     "Case and punctuation in names do not matter: kubernetes.pod.name is kubernetespodname. Of "
     "two fields with the same meaning, the one that is listed first counts. Without a field for "
     "the member, the container or the host names it. A time in the message itself wins over a "
     "field.\n",
     NULL},
    log_fields_lists,
};
