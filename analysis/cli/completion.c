/* conclave completion: scripts for shells. They ask the program for the words, so
 * that they know the same tables as the help. */
#include <stdio.h>
#include <string.h>

#include "algorithms/techniques.h"
#include "analysis/base/phrase.h"
#include "analysis/cli/command.h"
#include "analysis/plot/plot.h"
#include "analysis/reference/list.h"
#include "analysis/reference/systems.h"
#include "analysis/reference/topics.h"
#include "analysis/runner/load.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "sim/metrics.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/properties.h"

/* The words that can follow in a command line, for the completion in shells. */

struct words {
    const char *const *all; /* the typed words; the last one is incomplete */
    unsigned count;
    const struct command *command;
    const struct command_option *option; /* whose value is typed; or NULL */
    const char *before; /* the beginning of the last word, which stays: `--kind=` */
    size_t before_length;
    const char *begun; /* the rest of the last word */
    FILE *out;
};

static void offer(const struct words *w, const char *word, const char *about)
{
    if (strncmp(word, w->begun, strlen(w->begun)) == 0)
        fprintf(w->out, "%.*s%s\t%.*s\n", (int) w->before_length, w->before, word,
                (int) strcspn(about, "\n"), about);
}

static void offer_files(const struct words *w)
{
    fputc('\n', w->out);
}

/* ---- Names ----------------------------------------------------------------------------------- */

static void offer_commands(const struct words *w)
{
    for (const struct command *const *c = commands; *c != NULL; c++)
        if ((*c)->run != NULL)
            offer(w, (*c)->name, (*c)->about);
}

static void offer_scenarios(const struct words *w)
{
    struct shipped all = shipped_scenarios("");
    for (size_t i = 0; i < all.count; i++)
        offer(w, all.names[i], "shipped scenario");
    shipped_free(&all);
    offer_files(w);
}

static void offer_lists(const struct words *w)
{
    for (unsigned i = 0; list_name(i) != NULL; i++)
        offer(w, list_name(i), "");
}

static void offer_plots(const struct words *w)
{
    for (const struct plot_kind *const *k = plot_kinds; *k != NULL; k++)
        offer(w, (*k)->name, (*k)->about);
}

static void offer_metrics(const struct words *w)
{
    const char *name;
    for (uint32_t i = 0; (name = metric_typed_name(i)) != NULL; i++)
        offer(w, name, metric_infos[metric_find(name, strlen(name))].about);
}

static void offer_shells(const struct words *w)
{
    offer(w, "bash", "");
    offer(w, "fish", "");
    offer(w, "zsh", "");
}

static void offer_system(void *context, const char *name, const char *about)
{
    offer(context, name, about);
}

static void offer_systems(const struct words *w)
{
    struct words mine = *w;
    systems_visit(offer_system, &mine);
}

/* The help of --format begins with the formats: "svg, png or pdf; default: …". */
static void offer_formats(const struct words *w)
{
    const char *text = option_about(w->option);
    const char *end = text + strcspn(text, ";");
    while (text < end) {
        const size_t length = strcspn(text, ", ;");
        const struct phrase word = phrase_format("%.*s", (int) length, text);
        if (length > 0 && strcmp(word.text, "or") != 0)
            offer(w, word.text, "");
        text += length + (text[length] != '\0');
    }
}

static void offer_topics(const struct words *w)
{
    for (unsigned i = 0; topic_at(i) != NULL; i++)
        offer(w, topic_at(i)->name, topic_at(i)->about);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        offer(w, (*a)->name, (*a)->title);
    for (const struct technique *t = techniques; t->name != NULL; t++)
        offer(w, t->name, t->about);
    for (const struct fault_kind *const *f = fault_kinds; *f != NULL; f++)
        offer(w, (*f)->name, (*f)->about);
    for (unsigned i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        offer(w, distribution_infos[i].name, distribution_infos[i].about);
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        offer(w, p->name, p->about);
    offer_metrics(w);
    offer(w, "schema", "the JSON schema of the scenario language, for editors");
}

/* ---- Settings -------------------------------------------------------------------------------- */

/* Offers KEY= until the key is complete, and then the values that the key can have. */
static void offer_setting(void *context, const char *path, const char *takes,
                          const struct field *key)
{
    static const char *const switches[] = {"true", "false", NULL};
    const struct words *w = context;
    if (strncmp(path, "faults.", 7) == 0 || strncmp(path, "network.links.", 14) == 0)
        return; /* keys of an entry: faults.0.at */
    const char *equals = strchr(w->begun, '=');
    if (equals == NULL) {
        offer(w, phrase_format("%s=", path).text, key->about == NULL ? takes : key->about);
        return;
    }
    size_t length = (size_t) (equals - w->begun);
    if (strlen(path) != length || strncmp(path, w->begun, length) != 0)
        return;
    const char *const *value = key->type == FIELD_BOOL ? switches : key->choices;
    for (; value != NULL && *value != NULL; value++)
        offer(w, phrase_format("%s=%s", path, *value).text, "");
}

static void offer_settings(const struct words *w)
{
    struct words mine = *w;
    language_visit_keys(offer_setting, &mine);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        for (unsigned i = 0; i < (*a)->option_count; i++)
            offer_setting(&mine, phrase_format("%s.%s", (*a)->name, (*a)->options[i].name).text, "",
                          &(*a)->options[i]);
}

/* ---- What the words before say --------------------------------------------------------------- */

/* Counts the arguments that are not options, and finds the first one (or NULL). */
static unsigned arguments_before(const struct words *w, const char **first)
{
    unsigned count = 0;
    *first = NULL;
    for (unsigned i = 1; i + 1 < w->count; i++) {
        const struct command_option *option
            = command_option(w->command, w->all[i], strlen(w->all[i]));
        if (w->all[i][0] != '-' || w->all[i][1] == '\0') {
            if (count++ == 0)
                *first = w->all[i];
        } else if (option != NULL && option->is->type != VALUE_FLAG) {
            i++; /* its value */
        }
    }
    return count;
}

static void offer_variants(const struct words *w)
{
    const char *path;
    struct loaded loaded;
    struct diagnostics wrong = {0};
    if (arguments_before(w, &path) == 0 || load_document_into(path, &loaded, &wrong) != EXIT_WELL) {
        diagnostics_clear(&wrong);
        return;
    }
    for (unsigned i = 0; i < document_variant_count(loaded.document); i++)
        offer(w, document_variant_name(loaded.document, i), "");
    load_free(&loaded);
}

/* What the help calls an argument, and what can stand there. */
static const struct {
    const char *argument;
    void (*offer)(const struct words *w);
} sources[] = {
    {"SCENARIO", offer_scenarios},
    {"SCENARIO...", offer_scenarios},
    {"SCENARIO|DB", offer_scenarios},
    {"DB", offer_files},
    {"DB...", offer_files},
    {"OUT", offer_files},
    {"FILE", offer_files},
    {"FILE...", offer_files},
    {"FILE.so", offer_files},
    {"COMMAND", offer_commands},
    {"WHAT", offer_lists},
    {"NAME", offer_topics},
    {"SHELL", offer_shells},
    {"SYSTEM", offer_systems},
    {"VARIANT", offer_variants},
    {"KIND", offer_plots},
    {"METRIC", offer_metrics},
    {"METRIC ± SHARE", offer_metrics},
    {"FORMAT", offer_formats},
    {"EXPRESSION", offer_metrics},
    {"KEY=VALUE", offer_settings},
    {"KEY=A..B", offer_settings},
    {"KEY=V1,V2,…", offer_settings},
    {"KEY", offer_metrics},
};

static void offer_argument(const struct words *w, const char *argument, size_t length)
{
    for (size_t i = 0; i < sizeof sources / sizeof *sources; i++)
        if (strlen(sources[i].argument) == length
            && strncmp(sources[i].argument, argument, length) == 0)
            sources[i].offer(w);
}

/* Offers what the n-th word of "OUT DB..." stands for. The last word counts for all later ones. */
static void offer_position(const struct words *w, unsigned n)
{
    const char *at = w->command->arguments;
    if (n >= w->command->arguments_max)
        return;
    for (const char *next; n > 0 && (next = strchr(at, ' ')) != NULL; n--)
        at = next + 1;
    bool optional = *at == '[';
    offer_argument(w, at + optional, strcspn(at + optional, " ]"));
}

static void offer_options(const struct words *w)
{
    for (const struct command_option *o = w->command->options; o->is != NULL; o++)
        offer(w, o->is->spelling, option_about(o));
}

/* Prints a line for each word that can stand in place of the last one of `words`, which follow the
 * name of the program: the word, a tab, and its meaning. An empty line stands for names of files.
 * `count` is at least 1. */
static void words_print(const char *const *words, unsigned count, FILE *out)
{
    const char *last = words[count - 1], *first;
    struct words w = {.all = words, .count = count, .before = last, .begun = last, .out = out};
    if (count == 1) {
        offer_commands(&w);
        return;
    }
    w.command = command_find(words[0]);
    if (w.command == NULL)
        return;
    const char *equals = strncmp(last, "--", 2) == 0 ? strchr(last, '=') : NULL;
    w.option = equals != NULL
                   ? command_option(w.command, last, (size_t) (equals - last))
                   : command_option(w.command, words[count - 2], strlen(words[count - 2]));
    if (equals != NULL) {
        w.begun = equals + 1;
        w.before_length = (size_t) (w.begun - last);
    }
    if (w.option != NULL && w.option->is->type != VALUE_FLAG) {
        const char *argument = option_argument(w.option);
        offer_argument(&w, argument, strlen(argument));
    } else if (*last == '-') {
        offer_options(&w);
    } else {
        offer_position(&w, arguments_before(&w, &first));
    }
}

/* ---- The command ----------------------------------------------------------------------------- */

extern const char complete_bash[], complete_zsh[], complete_fish[]; /* by the build */

static const struct {
    const char *name, *script;
} shells[] = {{"bash", complete_bash}, {"zsh", complete_zsh}, {"fish", complete_fish}};

static enum exit_status run(struct cli *cli)
{
    const char *shell = cli->arguments[0];
    if (strcmp(shell, "words") == 0 && cli->argument_count > 1) {
        words_print(cli->arguments + 1, cli->argument_count - 1, stdout);
        return EXIT_WELL;
    }
    for (size_t i = 0; i < sizeof shells / sizeof *shells; i++)
        if (strcmp(shells[i].name, shell) == 0 && cli->argument_count == 1) {
            fputs(shells[i].script, stdout);
            return EXIT_WELL;
        }
    return cli_fail(EXIT_USAGE,
                    "there is no completion for `%s`; the shells are bash, zsh and fish", shell);
}

const struct command completion_command = {
    .name = "completion",
    .arguments = "SHELL",
    .arguments_min = 1,
    .arguments_max = ARGUMENTS_MAX,
    .about = "print the completion script for bash, zsh or fish",
    .details
    = "A package installs the completion. Without a package, turn it on for the present shell:\n"
      "  bash  source <(conclave completion bash)\n"
      "  zsh   source <(conclave completion zsh)\n"
      "  fish  conclave completion fish | source\n"
      "`conclave completion words -- WORD…` prints the words that can replace the last one.",
    .example = "conclave completion bash > ~/.local/share/bash-completion/completions/conclave",
    .options = NO_OPTIONS,
    .run = run,
};
