/* The part of text.h that knows the terminal: its width, and the streams that write to it. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "analysis/base/text.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/text_stream.h"

#define COLUMNS_MIN 40
#define PIECE_MAX 16384 /* of text_stream_of_lines() */

struct terminal {
    FILE *plain, *fitted; /* `fitted` is NULL before text_begin() */
    int columns;
    bool colours;
};

static struct terminal output = {.columns = INT_MAX}, errors = {.columns = INT_MAX};

static int columns_of(FILE *file)
{
    const char *asked = getenv("COLUMNS");
    long columns = asked == NULL ? 0 : strtol(asked, NULL, 10);
    if (columns <= 0 && isatty(fileno(file))) {
        columns = 80;
#ifdef TIOCGWINSZ
        struct winsize size;
        if (ioctl(fileno(file), TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
            columns = size.ws_col;
#endif
    }
    if (columns <= 0 || columns >= INT_MAX)
        return INT_MAX;
    return columns < COLUMNS_MIN ? COLUMNS_MIN : (int) columns;
}

static bool is_colour(const char *at)
{
    return at[0] == '\033' && at[1] == '[' && at[2 + strspn(at + 2, "0123456789")] == 'm';
}

/* A byte from 0x80 to 0x9F that is no part of a character controls a terminal with 8 bits. */
static bool controls_terminal(const unsigned char *at, size_t left)
{
    return is_control_character(at, left) || (*at >= 0x80 && *at < 0xA0)
           || (*at == '\r' && at[1] != '\n');
}

static void fit_line(void *terminal, const char *line)
{
    const struct terminal *t = terminal;
    char clean[PIECE_MAX], *to = clean;
    for (const char *end = line + strnlen(line, PIECE_MAX - 1); line < end;) {
        const unsigned char *at = (const unsigned char *) line;
        const size_t left = (size_t) (end - line), valid = utf8_length(at, left),
                     length = valid > 0 ? valid : 1;
        if (controls_terminal(at, left) && !(t->colours && is_colour(line))) {
            *to++ = '?';
        } else {
            memcpy(to, line, length);
            to += length;
        }
        line += length;
    }
    *to = '\0';
    text_fit(t->plain, clean, t->columns);
}

static void begin(struct terminal *t, FILE *file)
{
    *t = (struct terminal){.plain = file, .columns = columns_of(file)};
    t->fitted = memory_needed(text_stream_of_lines(fit_line, t));
}

static void end(struct terminal *t)
{
    if (t->fitted != NULL)
        (void) fclose(t->fitted);
    t->fitted = NULL;
}

void text_begin(void)
{
    begin(&output, stdout);
    begin(&errors, stderr);
}

bool text_is_terminal(FILE *file)
{
    const char *terminal = getenv("TERM");
    return isatty(fileno(file)) && (terminal == NULL || strcmp(terminal, "dumb") != 0);
}

void text_begin_colours(void)
{
    const char *none = getenv("NO_COLOR");
    output.colours = text_is_terminal(stdout) && (none == NULL || *none == '\0');
}

void text_distrust(const char *text)
{
    if (strchr(text, '\033') != NULL)
        output.colours = false;
}

bool text_has_colours(void)
{
    return output.colours;
}

void text_end(void)
{
    end(&output);
    end(&errors);
}

int text_columns(void)
{
    return output.columns;
}

int text_columns_up_to(int most)
{
    return output.columns < most ? output.columns : most;
}

FILE *text_out(void)
{
    return output.fitted != NULL ? output.fitted : stdout;
}

FILE *text_err(void)
{
    return errors.fitted != NULL ? errors.fitted : stderr;
}

void text_line(const char *text)
{
    text_printf("%s\n", text);
}
