#include "analysis/patterns/topic.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/patterns/patterns.h"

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

static void visit_misconfigurations(file_key_visitor *visit, void *context)
{
    for (unsigned i = 0; i < MISCONFIGURATION_KIND_COUNT; i++)
        visit(context, misconfiguration_kinds[i].key, misconfiguration_kinds[i].about);
}

static void visit_reasons(file_key_visitor *visit, void *context)
{
    for (unsigned i = REFUSAL_NONE + 1; i < REFUSAL_COUNT; i++)
        visit(context, log_refusals[i].key, log_refusals[i].sentence);
}

static const struct key_list log_patterns_lists[] = {
    {"Events: the line says that its writer …", visit_events},
    {"Placeholders in a pattern", visit_parts},
    {"Other keys", visit_log_keys},
    {"Values of `reason`", visit_reasons},
    {"Values of `kind`: errors about …", visit_misconfigurations},
    {NULL, NULL},
};

const struct file_topic log_patterns_topic = {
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
     "Reports, JSON and databases quote only the fixed text and the placeholders of a pattern, and "
     "not what a wildcard such as `.*` skips.\n"
     "\n"
     "The file errors.logs.yaml has the errors that all systems share. A system's own errors "
     "always concern its members or its store. In `says`, @ stands for {value}, or else for "
     "{peer}:\n"
     "\n"
     "  - {error: 'cluster ID mismatch', kind: identity, says: reported a wrong cluster ID}\n",
     NULL},
    log_patterns_lists,
};
