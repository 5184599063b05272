/* conclave help and conclave version. The tables of commands and options provide the texts. */
#define _XOPEN_SOURCE 700 /* realpath() */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/grid.h"
#include "analysis/base/phrase.h"
#include "analysis/base/program_path.h"
#include "analysis/base/text.h"
#include "analysis/cli/manual.h"
#include "analysis/runner/load.h"

static void print_options(const struct command *c)
{
    struct arena arena = {0};
    struct grid g = {.arena = &arena, .alignment = "ll"};
    for (const struct command_option *o = c->options; o->is != NULL; o++) {
        const char *argument = option_argument(o);
        grid_add(&g, "%s%s%s", o->is->spelling, argument == NULL ? "" : " ",
                 argument == NULL ? "" : argument);
        grid_add(&g, "%s", option_about(o));
    }
    grid_write_text(text_out(), &g, INT_MAX);
    arena_free(&arena);
}

void command_print_help(const struct command *c)
{
    text_printf("conclave %s%s%s\n\n%s.\n", c->name, *c->arguments == '\0' ? "" : " ", c->arguments,
                c->about);
    if (c->details != NULL) {
        text_line("");
        text_print(c->details, 0, 94);
    }
    text_line("\nOptions:");
    print_options(c);
    if (c->example != NULL)
        text_printf("\nExample:\n  %s\n", c->example);
    if (strncmp(c->arguments, "SCENARIO", 8) == 0) {
        text_line("");
        text_print(SCENARIO_PLACES, 0, 94);
    }
}

const struct exit_text exit_texts[] = {
    {EXIT_WELL, "success; every goal was tested and held"},
    {EXIT_FAILED, "an invariant was violated, a goal failed or was not tested, a replay\n"
                  "differed, a search found nothing, or runs of a sweep are missing"},
    {EXIT_USAGE, "the command line or the scenario is invalid"},
    {EXIT_MACHINE, "a system error: disk full, database locked, gnuplot missing, out of memory; or "
                   "a real server needs what is not simulated"},
    {EXIT_WELL, NULL},
};

static void print_exit_statuses(FILE *out)
{
    fputs("Exit status\n", out);
    for (const struct exit_text *e = exit_texts; e->about != NULL; e++) {
        fprintf(out, "  %d  ", (int) e->status);
        for (const char *c = e->about; *c != '\0'; c++)
            fputc(*c == '\n' ? ' ' : *c, out);
        fputc('\n', out);
    }
    fputs(
        "An interrupted command ends by the signal: a shell shows 130 after Ctrl-C, and 143 after "
        "SIGTERM.\n",
        out);
}

#define INTRODUCTION                                                                               \
    "Conclave is a deterministic discrete-event simulator for leader election.\n\n"                \
    "Usage: conclave COMMAND [ARGUMENT…] [OPTION…]\n"

/* The commands of the four uses, in the order of their use. The first of each has the heading. */
static const struct {
    const char *name, *use;
} core[] = {
    {"init", "Run a scenario:"},
    {"run", NULL},
    {"hunt", "Reproduce a storm from its seed:"},
    {"why", NULL},
    {"sweep", "Compare algorithms:"},
    {"compare", NULL},
    {"plot", NULL},
    {"check", "Test in CI, with `conclave run FOLDER`:"},
    {"fuzz", NULL},
};

static bool is_core(const struct command *command)
{
    for (size_t i = 0; i < sizeof core / sizeof *core; i++)
        if (strcmp(core[i].name, command->name) == 0)
            return true;
    return false;
}

/* Fits 24 lines of 80 columns, the prompt included. */
static void print_core(void)
{
    text_line(INTRODUCTION);
    for (size_t i = 0; i < sizeof core / sizeof *core; i++) {
        if (core[i].use != NULL)
            text_line(core[i].use);
        text_print_beside(phrase_format("  %s", core[i].name).text,
                          command_find(core[i].name)->about, 11, 69);
    }
    struct arena arena = {0};
    const char *others = "";
    for (const struct command *const *c = commands; *c != NULL; c++)
        if (!is_core(*c))
            others
                = arena_format(&arena, "%s%s%s", others, *others == '\0' ? "" : ", ", (*c)->name);
    text_line("");
    text_print_beside("Others:", others, 11, 69);
    text_line("First run: conclave run quickstart\n"
              "More:      conclave help COMMAND; conclave help --all also names the manual");
    arena_free(&arena);
}

/* Prints nothing for a program that was copied without its other files. */
static void print_manual_path(void)
{
    /* In an installation, or beside the build folder. */
    static const char *const roots[] = {"../share/conclave", ".."};
    struct arena arena = {0};
    char *folder = program_folder(), *path = NULL;
    for (size_t i = 0; folder != NULL && path == NULL && i < sizeof roots / sizeof *roots; i++)
        path = realpath(arena_format(&arena, "%s/%s/analysis/manual/README.md", folder, roots[i]),
                        NULL);
    if (path != NULL)
        fprintf(text_out(), "Manual:             %s\n", path);
    free(path);
    free(folder);
    arena_free(&arena);
}

static void print_all(void)
{
    FILE *out = text_out();
    fputs(INTRODUCTION, out);
    for (unsigned i = 0; commands[i] != NULL; i++) {
        if (i == 0 || strcmp(command_groups[i], command_groups[i - 1]) != 0)
            fprintf(out, "\n%s\n", command_groups[i]);
        text_print_beside(phrase_format("  conclave %s", commands[i]->name).text,
                          commands[i]->about, 23, 57);
    }
    fputs("\nFirst run:          conclave run quickstart\n"
          "Your own scenario:  conclave init\n"
          "Options:            conclave help COMMAND\n",
          out);
    print_manual_path();
    fputc('\n', out);
    text_print(SCENARIO_PLACES, 0, 80);
    text_line("NO_COLOR=1 turns off the colours in a terminal.");
    fputc('\n', out);
    print_exit_statuses(out);
}

static enum exit_status run(struct cli *cli)
{
    const struct option_value *format = cli_get(cli, &option_format);
    const struct command *command = NULL;
    if (format->given && strcmp(format->text, "text") != 0 && strcmp(format->text, "man") != 0)
        return cli_fail(EXIT_USAGE, "unknown format `%s`; the formats are text and man",
                        format->text);
    if (cli->argument_count > 0 && (command = command_named(cli->arguments[0])) == NULL)
        return EXIT_USAGE;
    if (format->given && strcmp(format->text, "man") == 0)
        manual_print(command, stdout);
    else if (command != NULL)
        command_print_help(command);
    else if (cli_given(cli, &option_all))
        print_all();
    else
        print_core();
    return EXIT_WELL;
}

const struct command help_command = {
    .name = "help",
    .arguments = "[COMMAND]",
    .arguments_max = 1,
    .about = "list the commands, or explain one",
    .example = "conclave help run",
    .options
    = OPTIONS(TAKES_AS(option_all, NULL, "describe all commands, and the exit statuses"),
              TAKES_AS(option_format, "FORMAT", "text or man, a manual page; default text")),
    .run = run,
};

static enum exit_status print_version(struct cli *)
{
    text_printf("conclave %s+%s\n", CONCLAVE_VERSION, build_digest);
    return EXIT_WELL;
}

const struct command version_command = {
    .name = "version",
    .arguments = "",
    .about = "print the version; also --version",
    .details = "The digits after the + are a digest of all sources that can change a run. Programs "
               "with the same digits give the same runs.",
    .options = NO_OPTIONS,
    .run = print_version,
};
