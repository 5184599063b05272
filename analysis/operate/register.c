#include "analysis/operate/register.h"

#include "analysis/cli/hooks.h"
#include "analysis/operate/import/base.h"
#include "analysis/operate/import/import.h"
#include "analysis/operate/logs/topics.h"
#include "analysis/patterns/topic.h"
#include "analysis/runner/not_scenario.h"

/* analysis/cli/registry.c gives each one its place in the help. */
#define COMMANDS(X) X(import) X(logs) X(probe) X(review) X(survive) X(tune)

#define DECLARE(name) extern const struct command name##_command;
COMMANDS(DECLARE)
#define REGISTER(name) command_register(&name##_command);

void operate_register(void)
{
    COMMANDS(REGISTER)
    file_topic_register(&log_patterns_topic);
    file_topic_register(&log_rules_topic);
    file_topic_register(&log_fields_topic);
    not_scenario_recognise_with(import_recognise);
    bases_read_configurations_with(import_as_base);
}
