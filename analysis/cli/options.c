/* Turns argv into a struct cli, with the tables of commands and options. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/cli/command.h"
#include "analysis/statistics/decision.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/words.h"
#include "sim/metrics.h"

#define DEFINE_OPTION(name, ...) const struct cli_option option_##name = {__VA_ARGS__};
SHARED_OPTIONS(DEFINE_OPTION)

const char *option_argument(const struct command_option *option)
{
    return option->about != NULL ? option->argument : option->is->argument;
}

const char *option_about(const struct command_option *option)
{
    return option->about != NULL ? option->about : option->is->about;
}

const struct command *command_find(const char *name)
{
    for (const struct command *const *c = commands; *c != NULL; c++)
        if (strcmp((*c)->name, name) == 0)
            return *c;
    return NULL;
}

const struct command_option *command_option(const struct command *command, const char *spelling,
                                            size_t length)
{
    for (const struct command_option *o = command->options; o->is != NULL; o++)
        if (strlen(o->is->spelling) == length && strncmp(o->is->spelling, spelling, length) == 0)
            return o;
    return NULL;
}

/* NULL if the command does not take the option. */
static struct option_value *value_of(const struct cli *cli, const struct cli_option *option)
{
    for (size_t i = 0; cli->command->options[i].is != NULL; i++)
        if (cli->command->options[i].is == option)
            return &cli->values[i];
    return NULL;
}

const struct option_value *cli_get(const struct cli *cli, const struct cli_option *option)
{
    static const struct option_value missing = {0};
    const struct option_value *value = value_of(cli, option);
    return value != NULL ? value : &missing;
}

bool cli_given(const struct cli *cli, const struct cli_option *option)
{
    return cli_get(cli, option)->given;
}

const char *cli_text(const struct cli *cli, const struct cli_option *option)
{
    return cli_get(cli, option)->text;
}

#define STORE_A_RUN "`conclave run SCENARIO --seed N --db DB` stores the run of a seed"

/* What to do instead of an option that only other commands have. The first matching row counts. */
static const struct {
    const struct cli_option *option;
    const char *command; /* NULL: any */
    const char *advice;
} substitutes[] = {
    {&option_seed, "replay", "name a stored run by its id; " STORE_A_RUN},
    {&option_seed, "compare", "remove it: the command compares all stored runs"},
    {&option_seed, "report", "remove it: the report covers all stored runs"},
    {&option_seed, "hunt", "write --seeds A..B, or --runs N"},
    {&option_seed, "threshold", "write --seeds A..B, or --runs N"},
    {&option_jobs, NULL, "remove it: this command has no setting for threads"},
    {&option_vary, "run",
     "use --set KEY=VALUE, or compare values: conclave sweep SCENARIO --vary KEY=V1,V2"},
    {&option_vary, "compare", "first store the runs: conclave sweep SCENARIO --vary KEY=V1,V2"},
    {&option_shard, NULL, "only `conclave sweep` has shards"},
};

static bool takes(const struct command *command, const char *spelling)
{
    return command_option(command, spelling, strlen(spelling)) != NULL;
}

/* Whether `--WORD` is a value of the command's --format, whose help lists them. */
static bool names_format(const struct command *command, const char *text, size_t length)
{
    const char *spelling = option_format.spelling;
    const struct command_option *format = command_option(command, spelling, strlen(spelling));
    if (format == NULL || strncmp(text, "--", 2) != 0)
        return false;
    for (const char *at = option_about(format); *at != '\0' && *at != ';'; at += strspn(at, " ,")) {
        const size_t word = strcspn(at, " ,;");
        if (word > strlen("or") && word == length - 2 && strncmp(at, text + 2, word) == 0)
            return true;
        at += word;
    }
    return false;
}

/* For an option that is a key of the scenario. NULL: there is no advice. */
static const char *advice_on_key(struct cli *cli, const char *option, const char *value)
{
    static const char *const keys[][2] = {
        {"--algorithm", "algorithm"}, {"--algorithms", "algorithm"},
        {"--system", "system"},       {"--duration", "duration"},
        {"--nodes", "cluster.nodes"}, {"--latency", "network.latency"},
        {"--loss", "network.loss"},   {"--topology", "network.topology"},
    };
    if (value == NULL || *value == '-' || strpbrk(value, " ([{") != NULL)
        value = "VALUE"; /* it is missing, or needs quotes */
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        if (strcmp(option, keys[i][0]) != 0)
            continue;
        if (strchr(value, ',') != NULL)
            return arena_format(&cli->arena, "%s --vary %s=%s",
                                takes(cli->command, option_vary.spelling)
                                    ? "write"
                                    : "to compare these values: conclave sweep SCENARIO",
                                keys[i][1], value);
        if (takes(cli->command, option_set.spelling))
            return arena_format(&cli->arena, "write --set %s=%s", keys[i][1], value);
    }
    return NULL;
}

/* What to do instead of an option that the command lacks. NULL: there is no advice. */
static const char *advice_on_option(struct cli *cli, const char *option, const char *value)
{
    const struct command *command = cli->command;
    for (size_t i = 0; i < sizeof substitutes / sizeof *substitutes; i++) {
        const char *name = substitutes[i].command;
        const bool fits_command = name == NULL || strcmp(name, command->name) == 0;
        if (fits_command && strcmp(substitutes[i].option->spelling, option) == 0)
            return substitutes[i].advice;
    }
    const char *word = option + strspn(option, "-");
    if (names_format(command, option, strlen(option)))
        return arena_format(&cli->arena, "write --format %s", word);
    for (const struct command_option *own = command->options; own->is != NULL; own++)
        if (strlen(word) > 2 && strncmp(own->is->spelling, option, strlen(option)) == 0)
            return arena_format(&cli->arena, "did you mean `%s`?", own->is->spelling);
    if (command_find(word) != NULL && command_find(word) != command)
        return arena_format(&cli->arena, "`conclave %s` is a command of its own", word);
    return advice_on_key(cli, option, value);
}

/* `value` is what follows the option, or NULL. */
static bool fail_option(struct cli *cli, const char *option, const char *value)
{
    const struct command *command = cli->command;
    const char *advice = advice_on_option(cli, option, value);
    if (advice != NULL) {
        cli_fail(EXIT_USAGE, "`conclave %s` has no option %s; %s", command->name, option, advice);
        return false;
    }
    const char **names = NULL;
    size_t count = 0;
    for (const struct command_option *o = command->options; o->is != NULL; o++)
        ARRAY_APPEND(&cli->arena, names, count, o->is->spelling);
    const char *near = word_of_flag(option);
    if (near == NULL || !takes(command, near))
        near = nearest_name(option, strlen(option), names, count);
    cli_fail(EXIT_USAGE, "unknown option `%s` of `conclave %s`%s `conclave help %s`", option,
             command->name, phrase_see(near).text, command->name);
    return false;
}

/* ---- Values ---------------------------------------------------------------------------------- */

static bool number_of(const char *text, size_t length, uint64_t *number)
{
    const char *why;
    return read_count(text, length, number, &why);
}

static bool seeds_of(const char *text, struct option_value *value)
{
    const char *dots = strstr(text, "..");
    if (dots == NULL) {
        value->last = 0;
        return number_of(text, strlen(text), &value->number) && (value->last = value->number, true);
    }
    return number_of(text, (size_t) (dots - text), &value->number)
           && number_of(dots + 2, strlen(dots + 2), &value->last) && value->number <= value->last;
}

static bool shard_of(const char *text, struct option_value *value)
{
    const char *slash = strchr(text, '/');
    return slash != NULL && number_of(text, (size_t) (slash - text), &value->number)
           && number_of(slash + 1, strlen(slash + 1), &value->last) && value->number < value->last;
}

static bool size_of(const char *text, struct option_value *value)
{
    static const char units[] = "KMG";
    size_t length = strlen(text);
    const char *unit = length == 0 ? NULL : strchr(units, text[length - 1]);
    unsigned shift = 0;
    if (unit != NULL && *unit != '\0') {
        shift = 10 * (unsigned) (unit - units + 1);
        length--;
    }
    if (!number_of(text, length, &value->number) || value->number > UINT64_MAX >> shift)
        return false;
    value->number <<= shift;
    return value->number > 0;
}

static void append(struct arena *arena, struct option_value *value, const char *text)
{
    unsigned with_end = value->count == 0 ? 0 : value->count + 1;
    if (with_end == 0)
        ARRAY_APPEND(arena, value->texts, with_end, NULL);
    value->texts[value->count++] = text;
    ARRAY_APPEND(arena, value->texts, with_end, NULL);
}

/* `a,b` stands for the option given twice. */
static void append_each(struct arena *arena, struct option_value *value, const char *text)
{
    for (;; text++) {
        text += strspn(text, ", ");
        const size_t length = strcspn(text, ",");
        size_t kept = length;
        while (kept > 0 && text[kept - 1] == ' ')
            kept--;
        value->text = arena_text(arena, text, kept);
        append(arena, value, value->text);
        text += length;
        if (text[strspn(text, ", ")] == '\0')
            return;
    }
}

void cli_expand_metrics(struct cli *cli, bool with_tail)
{
    struct option_value *value = value_of(cli, &option_metric);
    const struct option_value typed = *value;
    value->texts = NULL;
    value->count = 0;
    for (unsigned i = 0; i < typed.count; i++) {
        const char *median = arena_format(&cli->arena, "%s.p50", typed.texts[i]);
        const uint32_t own = metric_find(typed.texts[i], strlen(typed.texts[i]));
        const bool is_distribution
            = own == UINT32_MAX && metric_find(median, strlen(median)) != UINT32_MAX;
        const char *name = own != UINT32_MAX ? metric_infos[own].name : typed.texts[i];
        append(&cli->arena, value, is_distribution ? median : name);
        if (is_distribution && with_tail)
            append(&cli->arena, value, arena_format(&cli->arena, "%s.p99", typed.texts[i]));
    }
}

static bool read_value(struct cli *cli, const struct cli_option *option, const char *text)
{
    static const char *const wanted[] = {
        [VALUE_NUMBER] = "a whole number",
        [VALUE_SEEDS] = "A..B, where A is not larger than B, for example 1..1000",
        [VALUE_SHARD] = "I/N, where I is from 0 to N-1, for example 0/4",
        [VALUE_SIZE] = "a size, for example 512M or 4G",
    };
    struct option_value *value = value_of(cli, option);
    bool good = true;
    value->given = true;
    value->text = text;
    switch (option->type) {
    case VALUE_NUMBER:
        value->number = SEQUENCE_RUNS_MAX;
        good = (option == &option_runs && cli_runs_are_auto(cli))
               || number_of(text, strlen(text), &value->number);
        break;
    case VALUE_SEEDS:
        good = seeds_of(text, value);
        break;
    case VALUE_SHARD:
        good = shard_of(text, value);
        break;
    case VALUE_SIZE:
        good = size_of(text, value);
        break;
    case VALUE_LIST:
        if (option == &option_metric)
            append_each(&cli->arena, value, text);
        else
            append(&cli->arena, value, text);
        break;
    case VALUE_FLAG:
    case VALUE_TEXT:
        break;
    }
    const bool takes_auto = option == &option_runs && cli->command->chooses_runs;
    if (!good)
        cli_fail(EXIT_USAGE, "%s needs %s%s, not `%s`", option->spelling, wanted[option->type],
                 takes_auto ? " or `auto`" : "", text);
    return good;
}

/* ---- Arguments ------------------------------------------------------------------------------- */

/* Reads one option, with its value if it has one. *next moves past both. */
static bool take_option(struct cli *cli, int count, char **arguments, int *next)
{
    const char *text = strcmp(arguments[*next], "-h") == 0 ? "--help" : arguments[*next];
    const char *equals = strncmp(text, "--", 2) == 0 ? strchr(text, '=') : NULL;
    size_t length = equals == NULL ? strlen(text) : (size_t) (equals - text);
    const struct command_option *listed = command_option(cli->command, text, length);
    if (listed == NULL) {
        const char *following = *next + 1 < count ? arguments[*next + 1] : NULL;
        return fail_option(cli, arena_text(&cli->arena, text, length),
                           equals != NULL ? equals + 1 : following);
    }
    const struct cli_option *option = listed->is;
    ++*next;
    if (option->type == VALUE_FLAG) {
        if (equals != NULL) {
            cli_fail(EXIT_USAGE, "%s takes no value", option->spelling);
            return false;
        }
        return read_value(cli, option, NULL);
    }
    if (equals != NULL)
        return read_value(cli, option, equals + 1);
    if (*next >= count) {
        cli_fail(EXIT_USAGE, "%s needs a value: %s %s", option->spelling, option->spelling,
                 option_argument(listed));
        return false;
    }
    return read_value(cli, option, arguments[(*next)++]);
}

/* `DB N` means `DB --run N`, in every command that has --run. */
static bool take_run(struct cli *cli)
{
    struct option_value *run = value_of(cli, &option_run);
    if (run == NULL)
        return true;
    if (cli->argument_count == 2) {
        if (run->given) {
            cli_fail(EXIT_USAGE, "`%s` and --run %s both name a run; remove one of them",
                     cli->arguments[1], run->text);
            return false;
        }
        *run = (struct option_value){.given = true, .text = cli->arguments[--cli->argument_count]};
    }
    if (!run->given
        || (number_of(run->text, strlen(run->text), &run->number) && run->number >= 1
            && run->number <= INT64_MAX))
        return true;
    cli_fail(EXIT_USAGE, "`%s` is not a run; give the run's id, a number from 1", run->text);
    return false;
}

static bool enough_arguments(const struct cli *cli)
{
    const struct command *c = cli->command;
    if (cli_given(cli, &option_help))
        return true;
    if (cli->argument_count < c->arguments_min)
        cli_fail(EXIT_USAGE, "`conclave %s` needs %s; see `conclave help %s`", c->name,
                 c->arguments, c->name);
    else if (cli->argument_count > c->arguments_max)
        cli_fail(EXIT_USAGE, "unexpected argument `%s`; usage: conclave %s %s",
                 cli->arguments[c->arguments_max], c->name, c->arguments);
    else
        return true;
    if (cli->argument_count > c->arguments_max && c->explain_surplus != NULL)
        c->explain_surplus(cli);
    return false;
}

const struct command *command_named(const char *name)
{
    const struct command *command = command_find(name);
    if (command != NULL && command->run == NULL) {
        cli_fail(EXIT_USAGE, "`conclave %s` is %s", name, command->about);
        return NULL;
    }
    if (command != NULL)
        return command;
    if (file_name_is_yaml(name)) {
        cli_fail(EXIT_USAGE, "unknown command `%s`; to run this scenario: conclave run %s", name,
                 name);
        return NULL;
    }
    struct arena arena = {0};
    const char **names = NULL;
    size_t known = 0;
    for (const struct command *const *c = commands; *c != NULL; c++)
        ARRAY_APPEND(&arena, names, known, (*c)->name);
    const char *synonym = word_of_command(name);
    const char *near = synonym != NULL ? synonym : nearest_name(name, strlen(name), names, known);
    arena_free(&arena);
    cli_fail(EXIT_USAGE, "unknown command `%s`%s `conclave help`", name, phrase_see(near).text);
    return NULL;
}

bool cli_runs_are_auto(const struct cli *cli)
{
    const char *text = cli_text(cli, &option_runs);
    return cli->command->chooses_runs && text != NULL && strcmp(text, "auto") == 0;
}

/* --runs N is short for --seeds 1..N, so commands read only --seeds. */
static bool take_runs(struct cli *cli)
{
    const struct option_value *runs = cli_get(cli, &option_runs);
    const struct option_value *seeds = cli_get(cli, &option_seeds);
    const bool may_mean_count = seeds->given && seeds->number > 1 && !strstr(seeds->text, "..");
    if (may_mean_count && !runs->given)
        (void) cli_say("note: --seeds %s is only seed %s; --runs %s runs the seeds 1..%s",
                       seeds->text, seeds->text, seeds->text, seeds->text);
    if (!runs->given || value_of(cli, &option_seeds) == NULL)
        return true;
    if (seeds->given || cli_given(cli, &option_seed)) {
        (void) cli_say("use either --runs or %s, not both", seeds->given ? "--seeds" : "--seed");
        return false;
    }
    if (runs->number == 0) {
        (void) cli_say("--runs needs a number above 0");
        return false;
    }
    *value_of(cli, &option_seeds) = (struct option_value){
        .given = true, .text = runs->text, .number = 1, .last = runs->number};
    return true;
}

static bool take_words(struct cli *cli, int count, char **arguments)
{
    size_t option_count = 0;
    while (cli->command->options[option_count].is != NULL)
        option_count++;
    cli->values = arena_array(&cli->arena, option_count, sizeof *cli->values);
    cli->arguments = arena_array(&cli->arena, (size_t) count + 1, sizeof *cli->arguments);
    bool good = true, options_end = false;
    for (int next = 2; good && next < count;) {
        const char *text = arguments[next];
        if (options_end || text[0] != '-' || text[1] == '\0') {
            cli->arguments[cli->argument_count++] = arguments[next++];
        } else if (strcmp(text, "--") == 0) {
            options_end = true;
            next++;
        } else {
            good = take_option(cli, count, arguments, &next);
        }
    }
    return good && take_run(cli) && take_runs(cli) && enough_arguments(cli);
}

struct cli *cli_parse(int count, char **arguments)
{
    const struct command *command = command_named(count < 2 ? "help" : arguments[1]);
    if (command == NULL)
        return NULL;
    struct cli *cli = memory_array(1, sizeof *cli);
    cli->command = command;
    if (!take_words(cli, count, arguments)) {
        cli_free(cli);
        return NULL;
    }
    if (cli_get(cli, &option_variant)->count > 1 && !command->many_variants)
        (void) cli_say("warning: `conclave %s` shows one variant, and uses the last --variant; "
                       "`conclave sweep` compares several",
                       command->name);
    return cli;
}

void cli_free(struct cli *cli)
{
    if (cli != NULL)
        arena_free(&cli->arena);
    free(cli);
}
