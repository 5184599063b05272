/* Commands and options of the program. Parsing, help, shell completion and the protection of input
 * files all use these declarations. A command is a file that lists its options, and turns them into
 * a request for the folder that does the work. It needs one line in registry.c. */
#ifndef CONCLAVE_CLI_COMMAND_H
#define CONCLAVE_CLI_COMMAND_H

#include <stdint.h>
#include <stdio.h>

#include "analysis/base/output_kinds.h"
#include "analysis/base/status.h"
#include "analysis/cli/shared_options.h"
#include "scenarios/language/text/arena.h"

enum value_type {
    VALUE_FLAG,
    VALUE_TEXT,
    VALUE_NUMBER, /* a whole number >= 0 */
    VALUE_SEEDS,  /* A..B, or one number */
    VALUE_SHARD,  /* I/N; I counts from 0 */
    VALUE_SIZE,   /* bytes, with K, M or G */
    VALUE_LIST    /* any text; the option can be repeated */
};

/* What a command does with the file that an option or an argument names. */
enum file_use {
    FILE_NONE,     /* it names no file */
    FILE_READ,     /* FILE or MEMBER=FILE; - is standard input */
    FILE_SCENARIO, /* read; it can also be the name of a shipped scenario */
    FILE_COMMAND,  /* a command line, whose words can be files that are read */
    FILE_WRITTEN,  /* replaced by what the command `writes`; - is standard output */
    FILE_JUNIT,    /* this use and the next three are the same for one kind of output */
    FILE_TRACE,
    FILE_CSV,
    FILE_ALERTS,
    FILE_PRINTED, /* a flag that needs standard output for itself */
    FILE_DATABASE /* it gets runs */
};

struct cli_option {
    const char *spelling;
    enum value_type type;
    enum file_use file;
    const char *argument, *about; /* for the help; a flag has no argument */
};

#define DECLARE_OPTION(name, ...) extern const struct cli_option option_##name;
SHARED_OPTIONS(DECLARE_OPTION)
#undef DECLARE_OPTION

/* An option in the list of one command. */
struct command_option {
    const struct cli_option *is;  /* NULL ends the list */
    const char *argument, *about; /* the command's own help, unless `about` is NULL */
};

/* The list, in the order of the help: OPTIONS(TAKES(option_seed), TAKES_AS(option_output, "FILE",
 * "write the page")). Every command takes --help. */
#define OPTIONS(...) ((const struct command_option[]){__VA_ARGS__, TAKES(option_help), {0}})
#define NO_OPTIONS ((const struct command_option[]){TAKES(option_help), {0}})
#define TAKES(name) TAKES_AS(name, NULL, NULL)
#define TAKES_AS(name, argument, about)                                                            \
    {                                                                                              \
        &(name), argument, about                                                                   \
    }
#define TAKES_PLUGINS TAKES(option_plugin), TAKES(option_program), TAKES(option_program_timeout)

const char *option_argument(const struct command_option *option);
const char *option_about(const struct command_option *option);

struct option_value {
    bool given;
    const char *text;   /* as the user wrote it; of a list the last one */
    uint64_t number;    /* of VALUE_NUMBER and VALUE_SIZE; A of VALUE_SEEDS; I of VALUE_SHARD */
    uint64_t last;      /* B of VALUE_SEEDS; N of VALUE_SHARD */
    const char **texts; /* of VALUE_LIST: all texts in order, then NULL */
    unsigned count;
};

#define ARGUMENTS_MAX 4096

/* One call of the program. */
struct cli {
    const struct command *command;
    const char **arguments; /* the arguments that are not options, such as the scenario's path */
    unsigned argument_count;
    struct option_value *values; /* one for each option of the command */
    unsigned *strict_warnings;   /* see struct load_request */
    struct arena arena;
};

struct command {
    const char *name;
    const char *arguments; /* "SCENARIO"; [X] is optional, X... can be repeated */
    unsigned arguments_min, arguments_max;
    enum file_use first_argument, other_arguments;
    unsigned writes;              /* with -o: a set of enum output_kind */
    const char *implied_argument; /* what the command reads if it gets no argument; or NULL */
    const char *about;            /* one line, for the list of commands */
    const char *details;          /* more text for the command's help; or NULL */
    const char *example;          /* a command line that works */
    const struct command_option *options;
    bool many_variants; /* compares variants: --variant can be repeated */
    bool chooses_runs;  /* takes --runs auto */
    bool has_verdicts;  /* prints PASS, FAIL or marked problems, in colour on a terminal */
    /* Prints a hint below the error about too many arguments; or NULL. */
    void (*explain_surplus)(const struct cli *cli);
    enum exit_status (*run)(struct cli *cli); /* NULL: not built in, as `about` says */
};

extern const struct command *commands[]; /* analysis/cli/registry.c; NULL at the end */
/* For each of `commands`, the heading of its group in the help. */
extern const char *const command_groups[];

/* NULL after a message about a wrong command line. */
struct cli *cli_parse(int count, char **arguments);
void cli_free(struct cli *cli);

/* What the user gave for an option. All zero if the user or the command lacks the option. */
const struct option_value *cli_get(const struct cli *cli, const struct cli_option *option);
bool cli_given(const struct cli *cli, const struct cli_option *option);
bool cli_runs_are_auto(const struct cli *cli);
const char *cli_text(const struct cli *cli, const struct cli_option *option);

/* Replaces each --metric that names a distribution, such as `failover_time`, with its median, and
 * with its p99 if `with_tail`. A label, such as `downtime`, becomes the name of its metric. */
void cli_expand_metrics(struct cli *cli, bool with_tail);

/* Claims all files that the command line names (see claims.h). Fails after a message if an output
 * is also an input or another output, or may not or cannot be written. */
enum exit_status cli_claim_files(const struct cli *cli);

/* The option of the command with this spelling, or NULL. */
const struct command_option *command_option(const struct command *command, const char *spelling,
                                            size_t length);

/* The command with this name, or NULL. */
const struct command *command_find(const char *name);
/* The same, if it is built in. Prints the nearest name or the CMake option before it returns
 * NULL. */
const struct command *command_named(const char *name);
void command_print_help(const struct command *command);

#endif
