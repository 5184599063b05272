#include "analysis/program/native/launch/command.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/devices.h"
#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/kernel_lines.h"

#define SETUP_PAUSE SECOND /* between two attempts */

static const char *const variables[][2] = {
    {"HOME", "/conclave"},
    {"TMPDIR", "/tmp"},
    {"PATH", "/usr/local/bin:/usr/bin:/bin"},
    {"TZ", "UTC"},
    {"PYTHONUNBUFFERED", "1"},
    /* Runtimes do not sync their caches of compiled code, so a crash would tear them. */
    {"PYTHONDONTWRITEBYTECODE", "1"},
    {"NODE_DISABLE_COMPILE_CACHE", "1"},
    {"DISABLE_V8_COMPILE_CACHE", "1"},
    {"TSX_DISABLE_CACHE", "1"},
    {"BABEL_DISABLE_CACHE", "1"},
    {"BUN_RUNTIME_TRANSPILER_CACHE_PATH", "0"},
    {"DISABLE_BOOTSNAP", "1"},
    /* For processors whose cpuid cannot fault: OpenSSL must not use rdrand and rdseed. */
    {"OPENSSL_ia32cap", "~0x4000000000000000:~0x40000"},
};

void need(bool succeeded, const char *what)
{
    if (!succeeded && (errno == ENOSPC || errno == EDQUOT))
        gap_full_disk();
    if (!succeeded && self == NULL)
        gap_end_run("the host refuses %s: %s", what, strerror(errno));
    if (!succeeded)
        fail("cannot prepare %s: %s", what, strerror(errno));
}

char *text_of(struct json_span value)
{
    char *text = memory_take(value.length), *end = text;
    for (const char *at = value.at + 1; *at != '"'; at++)
        if (*at != '\\') {
            *end++ = *at;
        } else {
            *end++ = strtol((char[]){at[4], at[5], '\0'}, NULL, 16);
            at += 5;
        }
    return text;
}

void write_file(char *path, const char *text)
{
    for (char *slash = strchr(path + 1, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        (void) mkdir(path, 0755);
        *slash = '/';
    }
    machine->installs = true;
    FILE *file = fopen(path, "w");
    need(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0, path);
    machine->installs = false;
}

static void sleep_for(long delay)
{
    const struct timespec t = clocks_split(delay);
    if (delay > 0)
        (void) nanosleep(&t, NULL);
}

/* ---- A command ------------------------------------------------------------------------------- */

static void write_files(struct json_span part)
{
    const struct json_span files = events_field(part, "files"),
                           first_files = events_field(part, "first_files");
    for (struct json_span name = {0}, value = {0}; json_span_next(files, &name, &value);)
        write_file(text_of(name), text_of(value));
    for (struct json_span name = {0}, value = {0};
         first_files.at != NULL && json_span_next(first_files, &name, &value);)
        if (access(text_of(name), F_OK) != 0)
            write_file(text_of(name), text_of(value));
}

[[noreturn]] static void execute(struct json_span part)
{
    const char *program = text_of(events_field(part, "program"));
    const struct json_span command = events_field(part, "command"),
                           environment = events_field(part, "environment");
    struct buffer words = {0};
    for (struct json_span word = {0}; json_span_next(command, NULL, &word);)
        buffer_add(&words, &(const char *){words.length == 0 ? program : text_of(word)},
                   sizeof(char *));
    buffer_add(&words, &(char *){NULL}, sizeof(char *));
    (void) clearenv();
    for (int i = 0; i < COUNT_OF(variables); i++)
        (void) setenv(variables[i][0], variables[i][1], 1);
    (void) setenv("HOSTNAME", machine->host_name, 1);
    for (struct json_span name = {0}, value = {0}; json_span_next(environment, &name, &value);)
        need(setenv(text_of(name), text_of(value), 1) == 0, "the environment");
    (void) execv(program, (char **) words.at);
    fail("cannot run %s: %s", program, strerror(errno));
}

/* ---- The command `setup` --------------------------------------------------------------------- */

static bool try_setup(struct json_span setup)
{
    char text[32];
    int status;
    const pid_t id = fork();
    need(id >= 0, "the command `setup`");
    if (id == 0) {
        const int fd = device_open(DEVICE_SETUP_OUTPUT, O_WRONLY | O_CLOEXEC);
        need(dup2(fd, 1) == 1 && dup2(fd, 2) == 2, "the output of `setup`");
        execute(setup);
    }
    need(waitpid(id, &status, 0) == id, "the command `setup`");
    struct buffer *rest = &machine->setup_line;
    if (rest->length > 0)
        events_print_apart(KERNEL_LINE_SETUP_PRINTS, rest->at, rest->length);
    buffer_free(rest);
    const int length = WIFEXITED(status)
                           ? snprintf(text, sizeof text, "status %d", WEXITSTATUS(status))
                           : snprintf(text, sizeof text, "signal %d", WTERMSIG(status));
    if (status != 0)
        events_print_apart(KERNEL_LINE_SETUP_FAILS, text, length);
    return status == 0;
}

static void repeat_setup(struct json_span setup)
{
    write_files(setup);
    while (!try_setup(setup))
        sleep_for(SETUP_PAUSE);
    events_print_apart(KERNEL_LINE_SETUP_SUCCEEDS, "", 0);
}

/* The host stays up, so that it closes the connections of the last attempt. */
[[noreturn]] static void run_only_setup(struct json_span setup)
{
    repeat_setup(setup);
    for (;;)
        (void) pause();
}

void command_run(struct json_span server)
{
    const long spread = events_number(events_field(server, "start_spread"));
    const long start = machine->now + events_number(events_field(server, "start_delay"));
    const struct json_span setup = events_field(server, "setup");
    if (events_field(server, "is_setup").at != NULL)
        run_only_setup(server);
    write_files(server);
    if (setup.at != NULL)
        repeat_setup(setup);
    sleep_for(MAX(start - machine->now, 0) + (spread > 0 ? machine_draw() % spread : 0));
    machine->began_at = machine->now;
    execute(server);
}
