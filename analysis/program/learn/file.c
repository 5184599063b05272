#include "analysis/program/learn/file.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "analysis/base/file_marks.h"
#include "analysis/base/shell.h"
#include "analysis/program/process/capture.h"
#include "analysis/program/server_file/addressing.h"
#include "analysis/program/server_file/source.h"
#include "scenarios/language/text/yaml.h"

#define STEM_MAX 30
#define EXAMPLE_MAX 160u

/* With `option` and `asks_path`, an interpreter prints its own path. */
static const struct interpreter {
    const char *name, *option, *asks_path;
} interpreters[] = {{"python", "-c", "import sys; print(sys.executable)"},
                    {"node", "-p", "process.execPath"},
                    {"ruby", "-e", "puts RbConfig.ruby"},
                    {.name = "java"},
                    {.name = "perl"},
                    {.name = "php"},
                    {.name = "bash"},
                    {.name = "sh"}};

/* These would build the program at each start of a node, without a network or a cache. */
static const struct {
    const char *name, *instead;
} builders[] = {
    {"go", "run `go build -o node` with the same files or package, and start ./node"},
    {"cargo", "run `cargo build`, and start the program in target/debug"},
    {"mvn", "run `mvn package`, and start `java -jar` with its result"},
    {"gradle", "run `gradle installDist`, and start the script in build/install"},
    {"gradlew", "run `./gradlew installDist`, and start the script in build/install"},
    {"docker", "give the command that the container runs"},
    {"docker-compose", "give the commands that the containers run"},
};

/* A program may need these to find its libraries. Without LANG, Java prints only ASCII. */
static const char *const inherited[] = {"PATH",      "PYTHONPATH",      "NODE_PATH", "CLASSPATH",
                                        "JAVA_HOME", "LD_LIBRARY_PATH", "GEM_PATH",  "LANG"};

static const char *base_name(const char *path)
{
    return strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path;
}

/* NULL: the program is none. Its name can end in a version. */
static const struct interpreter *interpreter_of(const char *program)
{
    const char *name = base_name(program);
    for (size_t i = 0; i < sizeof interpreters / sizeof *interpreters; i++) {
        const size_t length = strlen(interpreters[i].name);
        if (strncmp(name, interpreters[i].name, length) == 0
            && name[length + strspn(name + length, "0123456789.")] == '\0')
            return &interpreters[i];
    }
    return NULL;
}

/* The script or class that an interpreter runs, or else the program. */
static const char *main_word(const struct node_command *c)
{
    const char *program = c->words[c->variable_count];
    const bool is_own = strncmp(program, "./", 2) == 0 && strchr(program + 2, '/') == NULL;
    for (unsigned i = c->variable_count + 1;
         !is_own && interpreter_of(program) != NULL && i < c->count; i++)
        if (*c->words[i] != '-' && strncmp(c->words[i - 1], "-c", 2) != 0) /* or -cp */
            return c->words[i];
    return program;
}

const char *file_name_algorithm(struct arena *arena, const struct commands *c)
{
    const char *stem = base_name(main_word(&c->of[0]));
    stem += strncmp(stem, "my_", 3) == 0 ? 3 : 0;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("my_", out);
    for (int i = 0; i < STEM_MAX && stem[i] != '\0' && stem[i] != '.'; i++)
        fputc(isalnum((unsigned char) stem[i]) ? tolower((unsigned char) stem[i]) : '_', out);
    return builder_close(&b);
}

const char *file_write_heading(struct arena *arena, const struct commands *c)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(MARK_OF_SERVER_FILE ", and uses it again for these commands:\n", out);
    for (const struct node_command *one = c->of; one < c->of + c->count; one++) {
        fputs("#  ", out);
        for (unsigned i = 0; i < one->count; i++)
            shell_put_word(out, one->words[i]);
        fputc('\n', out);
    }
    fputs("# You can correct all that follows.\n", out);
    return builder_close(&b);
}

/* ---- The nodes ------------------------------------------------------------------------------- */

/* The wrapper of a version manager would take most of each start, and a node lacks its settings. */
static const char *unwrapped(struct arena *arena, const char *name, const char *path)
{
    const struct interpreter *known = interpreter_of(path);
    if (known == NULL || known->asks_path == NULL || strstr(path, "/shims/") == NULL)
        return name;
    struct capture answer;
    const char *const words[] = {path, known->option, known->asks_path, NULL};
    if (capture_run(&answer, words) != 0 || !answer.has_succeeded || *answer.text != '/')
        return name;
    return arena_format(arena, "%.*s", (int) strcspn(answer.text, "\n"), answer.text);
}

/* The first word for the file. NULL: *failure says why the program cannot run. */
static const char *find_program(struct arena *arena, const char *name, struct failure *failure)
{
    const char *path = strchr(name, '/') != NULL ? name : source_find_in_path(arena, name);
    const bool is_here = access(name, F_OK) == 0;
    for (size_t i = 0; i < sizeof builders / sizeof *builders; i++)
        if (strcmp(base_name(name), builders[i].name) == 0) {
            (void) failure_set_user(failure, "--node cannot start `%s`: %s", name,
                                    builders[i].instead);
            return NULL;
        }
    if (path == NULL)
        (void) failure_set_user(failure, "--node: the program `%s` is not in the PATH%s", name,
                                is_here ? arena_format(arena, "; did you mean ./%s?", name) : "");
    else if (access(path, X_OK) != 0)
        (void) failure_set_user(failure, "--node: the program `%s` %s", name,
                                is_here ? "is not executable" : "does not exist");
    return failure->set ? NULL : unwrapped(arena, name, path);
}

/* A user's `${` is no placeholder. */
static void write_text(FILE *out, struct arena *arena, const char *text)
{
    struct builder b;
    FILE *escaped = builder_open(&b, arena);
    for (; *text != '\0'; text++)
        fprintf(escaped, strncmp(text, "${", 2) == 0 ? "$%c" : "%c", *text);
    yaml_write_text(out, builder_close(&b));
}

static bool sets_variable(const struct node_command *c, unsigned from, const char *name)
{
    const size_t length = strcspn(name, "=");
    for (unsigned i = from; i < c->variable_count; i++)
        if (strncmp(c->words[i], name, length) == 0 && c->words[i][length] == '=')
            return true;
    return false;
}

static void write_variable(FILE *out, struct arena *arena, const char *indent, const char *name,
                           const char *value)
{
    fprintf(out, "\n%s%.*s: ", indent, (int) strcspn(name, "="), name);
    write_text(out, arena, value);
}

/* The value of the key `environment`. */
static const char *environment_of(struct arena *arena, const char *indent,
                                  const struct node_command *c)
{
    const char *home = getenv("HOME") != NULL ? getenv("HOME") : "";
    const char *packages = arena_format(arena, "%s/.local", home);
    const bool is_python = interpreter_of(c->words[c->variable_count]) == interpreters;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (size_t i = 0; i < sizeof inherited / sizeof *inherited; i++)
        if (getenv(inherited[i]) != NULL && !sets_variable(c, 0, inherited[i]))
            write_variable(out, arena, indent, inherited[i], getenv(inherited[i]));
    /* A node has another HOME, so it would miss what `pip install --user` has installed. */
    if (is_python && access(arena_format(arena, "%s/lib", packages), F_OK) == 0
        && !sets_variable(c, 0, "PYTHONUSERBASE"))
        write_variable(out, arena, indent, "PYTHONUSERBASE", packages);
    for (unsigned i = 0; i < c->variable_count; i++)
        if (!sets_variable(c, i + 1, c->words[i]))
            write_variable(out, arena, indent, c->words[i], strchr(c->words[i], '=') + 1);
    const char *text = builder_close(&b);
    return *text != '\0' ? text : " {}";
}

static void write_command(FILE *out, struct arena *arena, const char *program,
                          const struct node_command *c)
{
    fputs("command: [", out);
    write_text(out, arena, program);
    for (unsigned i = c->variable_count + 1; i < c->count; i++) {
        fputs(", ", out);
        write_text(out, arena, c->words[i]);
    }
    fputs("]\n", out);
}

/* The value of the variable HOSTNAME; or NULL. */
static const char *hostname_of(const struct node_command *c)
{
    static const char key[] = "HOSTNAME=";
    for (unsigned i = c->variable_count; i-- > 0;)
        if (strncmp(c->words[i], key, strlen(key)) == 0)
            return c->words[i] + strlen(key);
    return NULL;
}

/* As in a container, HOSTNAME can be the name under which the others reach the node. But many
 * programs take the address on which they listen from it. */
static bool names_nodes(const struct commands *c)
{
    for (unsigned i = 0; i < c->count; i++) {
        const char *name = hostname_of(&c->of[i]);
        if (name == NULL)
            continue;
        if (!addressing_is_hostname(name, strlen(name)))
            return false;
        for (unsigned k = 0; k < i; k++) {
            const char *other = hostname_of(&c->of[k]);
            if (other != NULL && strcasecmp(name, other) == 0)
                return false;
        }
    }
    return true;
}

static void write_hostname(FILE *out, struct arena *arena, const char *heading,
                           const struct commands *c, unsigned node)
{
    const char *name = hostname_of(&c->of[node]);
    if (name == NULL || !names_nodes(c))
        return;
    fprintf(out, "%s    hostname: ", heading);
    write_text(out, arena, name);
    fputc('\n', out);
}

const char *file_write_nodes(struct arena *arena, const struct commands *c, const char *folder,
                             struct failure *failure)
{
    const char *common = environment_of(arena, "  ", &c->of[0]), *name = "", *program = "";
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fprintf(out, "nodes: %u\nfolder: ", c->count);
    yaml_write_text(out, folder);
    fputs("\nhostname: localhost\nlocalhost: shared\n", out);
    for (unsigned i = 0; i < c->count; i++) {
        const struct node_command *one = &c->of[i];
        if (i == 0 || strcmp(name, one->words[one->variable_count]) != 0)
            program = find_program(arena, name = one->words[one->variable_count], failure);
        if (program == NULL)
            break;
        if (i == 1) {
            fputs("overrides:\n", out);
            write_hostname(out, arena, "  n1:\n", c, 0);
        }
        if (i > 0) {
            fprintf(out, "  n%u:\n", i + 1);
            write_hostname(out, arena, "", c, i);
            fputs("    ", out);
        }
        write_command(out, arena, program, one);
        if (i == 0)
            fprintf(out, "environment:%s\n", common);
        else if (strcmp(environment_of(arena, "  ", one), common) != 0)
            fprintf(out, "    environment:%s\n", environment_of(arena, "      ", one));
    }
    fputs("expected_exits: [exits with status 0]\n", out);
    const char *text = builder_close(&b);
    return program != NULL ? text : NULL;
}

/* ---- The roles ------------------------------------------------------------------------------- */

/* A comment gets only ASCII, because the line need not be valid UTF-8. */
void file_write_example(FILE *out, struct span line, bool is_comment)
{
    for (size_t i = 0; i < line.length && i < EXAMPLE_MAX; i++) {
        if (!is_comment && (line.text[i] & 0x80) != 0)
            fputc(line.text[i], out);
        else if ((line.text[i] & 0xc0) != 0x80)
            fputc(isprint((unsigned char) line.text[i]) ? line.text[i] : '?', out);
    }
    fputs(line.length > EXAMPLE_MAX ? "...\n" : "\n", out);
}

/* A term that the probes have not confirmed is only a number. */
static void write_pattern(FILE *out, const char *pattern, bool keeps_term)
{
    fputc('\'', out);
    for (const char *at = pattern; *at != '\0'; at++)
        if (!keeps_term && strncmp(at, "{term}", strlen("{term}")) == 0) {
            fputs("\\d+", out);
            at += strlen("{term}") - 1;
        } else {
            fprintf(out, *at == '\'' ? "'%c" : "%c", *at);
        }
    fputc('\'', out);
}

static void write_statement(FILE *out, const struct probes *p, unsigned number, bool has_terms,
                            bool is_file)
{
    const struct statement *s = &p->statements[number];
    const char *pattern = p->patterns.texts[number].text;
    if (s->text != NULL && s->example != NULL && has_terms && !s->lacks_term) {
        struct builder b;
        shape_write_with_term(builder_open(&b, p->arena), s->text, s->example->text,
                              &s->example->words);
        pattern = builder_close(&b);
    }
    write_pattern(out, pattern, has_terms);
    if (s->example == NULL) {
        fputs(is_file ? "\n" : "\n    No probe has shown such a line.\n", out);
        return;
    }
    fputs(is_file ? "\n    # " : "\n    | ", out);
    file_write_example(out, s->example->text, is_file);
}

static void write_statements(FILE *out, const struct probes *p, const struct choice *c,
                             bool is_file)
{
    const struct {
        enum line_kind kind;
        const struct statements *set;
    } events[] = {{LINE_STANDS, &c->stands},
                  {LINE_LEADS, &c->leads},
                  {LINE_STEPS_DOWN, &c->steps_down},
                  {LINE_IGNORE, &c->ignored}};
    for (size_t k = 0; k < sizeof events / sizeof *events; k++)
        for (unsigned i = 0; i < p->patterns.count; i++)
            if (statements_have(events[k].set, i)) {
                fprintf(out, "  %s%s: ", is_file ? "- " : "", line_kinds[events[k].kind].key);
                write_statement(out, p, i, c->has_terms && events[k].kind != LINE_IGNORE, is_file);
            }
}

const char *file_write_roles(const struct probes *p, const struct choice *c)
{
    struct builder b;
    FILE *out = builder_open(&b, p->arena);
    fprintf(out, "%sinvariants: [%s]\nlogs:\n", c->needs_nobody ? "needs: nobody\n" : "",
            c->has_terms ? "election_safety" : "");
    write_statements(out, p, c, true);
    if (!statements_exist(&c->leads))
        fputs("  - leads: '" FILE_NO_LINE
              "'\n    # No node has led. Put a part of the leader's line here.\n",
              out);
    return builder_close(&b);
}

void file_tell_roles(FILE *out, const struct probes *p, const struct choice *c)
{
    write_statements(out, p, c, false);
}
