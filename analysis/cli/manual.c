#include "analysis/cli/manual.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/runner/load.h"

/* Prints text that roff shows unchanged. A word in `backquotes` becomes bold. */
static void put(FILE *out, const char *text, size_t length)
{
    bool bold = false;
    for (size_t i = 0; i < length; i++) {
        char c = text[i];
        if (c == '`')
            fputs((bold = !bold) ? "\\fB" : "\\fR", out);
        else if (c == '\\')
            fputs("\\e", out);
        else if (c == '-')
            fputs("\\-", out); /* else man shows a hyphen, which a shell does not understand */
        else
            fputc(c, out);
    }
    if (bold)
        fputs("\\fR", out);
}

/* Prints one line of text. roff would take a first dot or apostrophe for a request. */
static void put_line(FILE *out, const char *text, size_t length)
{
    if (length > 0 && (*text == '.' || *text == '\''))
        fputs("\\&", out);
    put(out, text, length);
    fputc('\n', out);
}

/* Prints paragraphs. Lines that begin with a space keep their form: they are tables or examples. */
static void put_text(FILE *out, const char *text)
{
    bool fixed = false;
    while (*text != '\0') {
        size_t length = strcspn(text, "\n");
        if (fixed != (*text == ' ')) {
            fixed = !fixed;
            fputs(fixed ? ".PP\n.EX\n" : ".EE\n.PP\n", out);
        }
        if (length == 0)
            fputs(".PP\n", out);
        else
            put_line(out, text, length);
        text += length + (text[length] == '\n');
    }
    if (fixed)
        fputs(".EE\n", out);
}

static void put_title(FILE *out, const char *name, const char *about)
{
    fputs(".TH \"CONCLAVE", out);
    for (const char *c = name; *c != '\0'; c++)
        fputc(toupper((unsigned char) *c), out);
    fprintf(out, "\" 1 \"\" \"conclave %s\" \"Conclave\"\n.SH NAME\nconclave", CONCLAVE_VERSION);
    put(out, name, strlen(name));
    fputs(" \\- ", out);
    put_line(out, about, strlen(about));
}

/* An argument is in italics, and a name in bold. */
static void put_option(FILE *out, const struct command_option *option)
{
    const char *argument = option_argument(option);
    fputs(".TP\n\\fB", out);
    put(out, option->is->spelling, strlen(option->is->spelling));
    fputs("\\fR", out);
    if (argument != NULL) {
        fputs(" \\fI", out);
        put(out, argument, strlen(argument));
        fputs("\\fR", out);
    }
    fputc('\n', out);
    put_line(out, option_about(option), strlen(option_about(option)));
}

static void put_exit_statuses(FILE *out)
{
    fputs(".SH EXIT STATUS\n", out);
    for (const struct exit_text *e = exit_texts; e->about != NULL; e++) {
        fprintf(out, ".TP\n%d\n", (int) e->status);
        put_line(out, e->about, strlen(e->about));
    }
}

static void print_command(const struct command *c, FILE *out)
{
    put_title(out, phrase_format("-%s", c->name).text, c->about);
    fprintf(out, ".SH SYNOPSIS\n\\fBconclave %s\\fR", c->name);
    if (*c->arguments != '\0') {
        fputs(" \\fI", out);
        put(out, c->arguments, strlen(c->arguments));
        fputs("\\fR", out);
    }
    fputs(" [\\fIOPTION\\fR…]\n", out);
    if (c->details != NULL) {
        fputs(".SH DESCRIPTION\n", out);
        put_text(out, c->details);
    }
    fputs(".SH OPTIONS\n", out);
    for (const struct command_option *o = c->options; o->is != NULL; o++)
        put_option(out, o);
    put_exit_statuses(out);
    if (c->example != NULL) {
        fputs(".SH EXAMPLES\n.EX\n", out);
        put_line(out, c->example, strlen(c->example));
        fputs(".EE\n", out);
    }
    fputs(".SH SEE ALSO\n.BR conclave (1)\n", out);
}

static void print_overview(FILE *out)
{
    put_title(out, "", "deterministic discrete-event simulator for leader election");
    fputs(".SH SYNOPSIS\n\\fBconclave\\fR \\fICOMMAND\\fR [\\fIARGUMENT\\fR…] "
          "[\\fIOPTION\\fR…]\n.SH COMMANDS\n",
          out);
    for (const struct command *const *c = commands; *c != NULL; c++) {
        fprintf(out, ".TP\n.BR conclave\\-%s (1)\n", (*c)->name);
        put_line(out, (*c)->about, strlen((*c)->about));
    }
    fputs(".SH SCENARIOS\n", out);
    put_text(out, SCENARIO_PLACES);
    put_exit_statuses(out);
    fputs(".SH EXAMPLES\n.EX\n", out);
    for (const struct command *const *c = commands; *c != NULL; c++)
        if ((*c)->example != NULL)
            put_line(out, (*c)->example, strlen((*c)->example));
    fputs(".EE\n", out);
}

void manual_print(const struct command *command, FILE *out)
{
    if (command == NULL)
        print_overview(out);
    else
        print_command(command, out);
}
