#include "analysis/program/server_file/addressing.h"

#include <ctype.h>
#include <string.h>

#include "analysis/program/server_file/placeholders.h"
#include "analysis/program/server_file/server.h"

static bool is_hostname(const struct bytes *name)
{
    for (size_t i = 0; i < name->length; i++)
        if (!isalnum((unsigned char) name->at[i]) && strchr("-_.", name->at[i]) == NULL)
            return false;
    return name->length > 0 && name->length < HOSTNAME_SIZE - 1 /* a number can have two digits */
           && strspn(name->at, "0123456789.") < name->length;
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
    if (first.out_of_memory || second.out_of_memory)
        r->arena->failed = true;
    else if (!is_hostname(&first))
        complain(r, value, help, "expected a host name, but found `%.80s`", value->text);
    else if (is_common && strcmp(first.at, second.at) == 0 && strcmp(first.at, "localhost") != 0)
        complain(r, value, help, "several nodes would have the name `%.80s`", value->text);
    bytes_free(&first);
    bytes_free(&second);
    return !r->arena->failed && !diagnostics_any(r->diagnostics);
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
    return !diagnostics_any(r->diagnostics)
           && read_localhost(r, yaml_find(root, "localhost", NULL), s);
}
