#include "analysis/program/server_file/addressing.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>

#include "analysis/program/server_file/placeholders.h"
#include "analysis/program/server_file/source.h"
#include "scenarios/language/text/units.h"

bool addressing_is_hostname(const char *name, size_t length)
{
    for (size_t i = 0; i < length; i++)
        if (!isalnum((unsigned char) name[i]) && strchr("-_.", name[i]) == NULL)
            return false;
    return length > 0 && length < HOSTNAME_SIZE - 1 /* a number can have two digits */
           && strspn(name, "0123456789.") < length;
}

static bool need_native(struct reader *r, const struct yaml *at, bool is_native)
{
    if (!is_native)
        complain(r, at, "use the packaged program, or `go build`",
                 "a program that gobuild has built cannot have this key");
    return is_native;
}

bool addressing_read_hostname(struct reader *r, const struct yaml *value, const struct hello *hello,
                              bool is_common, struct server_part *part)
{
    static const char help[] = "write a line such as `hostname: node${number}`";
    const struct program_config config = {0};
    const struct placeholders sample = {.hello = hello, .config = &config, .here = "/"};
    struct bytes first = {0}, second = {0};
    part->hostname = value;
    if (value == NULL)
        return true;
    if (need_scalar(r, value, "a host name") && need_native(r, value, part->is_native))
        placeholders_check(&sample, r, value);
    if (diagnostics_any(r->diagnostics))
        return false;
    placeholders_fill(&sample, 0, value, &first);
    placeholders_fill(&sample, 1, value, &second);
    if (!addressing_is_hostname(first.at, first.length))
        complain(r, value, help, "expected a host name, but found `%.80s`", value->text);
    else if (is_common && strcmp(first.at, second.at) == 0 && strcmp(first.at, "localhost") != 0)
        complain(r, value, help, "several nodes would have the name `%.80s`", value->text);
    bytes_free(&first);
    bytes_free(&second);
    return !diagnostics_any(r->diagnostics);
}

static bool read_localhost(struct reader *r, const struct yaml *value, struct server *s)
{
    static const char *const choices[] = {
        [LOCALHOST_AUTO] = "auto", [LOCALHOST_SHARED] = "shared", [LOCALHOST_PRIVATE] = "private"};
    struct names names = {0};
    if (value == NULL)
        return true;
    if (!need_scalar(r, value, "auto, shared or private")
        || !need_native(r, value, s->members.is_native))
        return false;
    for (enum localhost choice = LOCALHOST_AUTO; choice <= LOCALHOST_PRIVATE; choice++) {
        s->localhost = choice;
        if (strcmp(value->text, choices[choice]) == 0)
            return true;
        names_add(&names, choices[choice]);
    }
    complain(r, value, did_you_mean(r, value->text, value->length, &names),
             "expected auto, shared or private, but found `%.80s`", value->text);
    return false;
}

bool addressing_read_folder(struct reader *r, const struct yaml *root, struct server *s)
{
    const struct yaml *value = yaml_find(root, "folder", NULL);
    if (value == NULL)
        return true;
    if (!need_scalar(r, value, "the path of a folder"))
        return false;
    const char *base = *value->text == '/' ? "" : s->folder;
    s->beneath = source_real_path(r->arena, arena_format(r->arena, "%s/%s/.", base, value->text));
    if (s->beneath == NULL)
        complain(r, value, "the path is relative to this file",
                 "cannot find the folder `%.80s`: %s", value->text, strerror(errno));
    else if (strcmp(s->beneath, "/") == 0 || strcmp(s->beneath, "/tmp") == 0)
        complain(r, value, "move the program into a folder of its own",
                 "the nodes cannot start in %s", s->beneath);
    return !diagnostics_any(r->diagnostics);
}

static bool read_fixed_nodes(struct reader *r, const struct yaml *value, struct server *s)
{
    const uint64_t most = limit_infos[LIMIT_PROGRAM_PROCESSES].most;
    uint64_t count = 0;
    const char *why;
    if (value == NULL)
        return true;
    if (!need_scalar(r, value, "the number of nodes"))
        return false;
    if (!read_count(value->text, value->length, &count, &why) || count == 0 || count > most) {
        complain(r, value, NULL, "expected a number of nodes from 1 to %u, but found `%.80s`",
                 (unsigned) most, value->text);
        return false;
    }
    s->nodes = (uint32_t) count;
    s->nodes_text = value->text;
    return true;
}

bool addressing_read(struct reader *r, const struct yaml *root, const struct hello *hello,
                     struct server *s)
{
    const struct program_config config = {0};
    const struct placeholders sample = {.hello = hello, .config = &config, .here = "/"};
    s->id = yaml_find(root, "id", NULL);
    if (s->id != NULL && need_scalar(r, s->id, "a text such as ${index}")) {
        placeholders_check(&sample, r, s->id);
        if (strstr(s->id->text, "${") == NULL)
            complain(r, s->id, "write a line such as `id: ${index}`",
                     "all nodes would have the id `%.80s`", s->id->text);
    }
    if (s->beneath != NULL)
        (void) need_native(r, yaml_find(root, "folder", NULL), s->members.is_native);
    return !diagnostics_any(r->diagnostics)
           && read_fixed_nodes(r, yaml_find(root, "nodes", NULL), s)
           && read_localhost(r, yaml_find(root, "localhost", NULL), s);
}

/* An algorithm's check of the cluster sees only options, so the number becomes one. */
void addressing_fix_size(const struct server *s, struct hello *hello)
{
    if (s->nodes != 0)
        hello->options[hello->algorithm.option_count++]
            = (struct field) FIELD(struct program_config, fixed_nodes, FIELD_COUNT, s->nodes_text,
                                   "the only size of the cluster that the commands allow", NULL);
}
