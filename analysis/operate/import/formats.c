/* Finds the format of a text by parsing it, because names of files say little. The strict parsers
 * come first. The formats that accept any words are known by the keywords that begin their lines.
 */
#include <ctype.h>
#include <string.h>

#include "analysis/operate/import/folder.h"
#include "analysis/operate/import/import.h"
#include "analysis/operate/import/pasted.h"
#include "analysis/operate/import/tree.h"
#include "scenarios/language/text/ascii.h"

/* How many lines begin like those of each format. */
struct looks {
    unsigned keys; /* key: value */
    unsigned redis, routers, writes, others;
    bool first_is_key;
    bool is_script; /* a here-document begins before any key */
    char first;     /* outside comments */
};

static void look_at(struct looks *looks, const char *line, size_t length)
{
    char word[40] = "";
    const size_t size = strcspn(line, " \t\r\n{");
    if (length == 0 || strchr("#!;", *line) != NULL || starts_with(line, "//"))
        return;
    if (looks->first == '\0')
        looks->first = *line;
    for (size_t i = 0; i < size && i + 1 < sizeof word; i++)
        word[i] = (char) tolower((unsigned char) line[i]);
    const bool key = size > 0 && (line[size - 1] == ':' || strcmp(word, "-") == 0);
    const bool argument = strchr("={\r\n", line[size + strspn(line + size, " \t")]) == NULL;
    looks->first_is_key |= key && looks->keys + looks->others == 0;
    for (size_t i = 0; !key && looks->keys == 0 && i + 1 < length; i++)
        looks->is_script |= starts_with(line + i, "<<");
    looks->keys += key;
    looks->others += !key;
    looks->redis
        += argument
           && is_one_of(
               word,
               "sentinel replicaof slaveof appendonly min-replicas-to-write min-slaves-to-write");
    looks->routers += is_one_of(word, "vrrp_instance vrrp_script global_defs");
    looks->writes += is_one_of(word, "cat tee echo printf sudo");
}

static struct looks looks_of(const char *at)
{
    struct looks looks = {0};
    while (*at != '\0') {
        at += strspn(at, " \t\r\n");
        const size_t length = strcspn(at, "\n");
        look_at(&looks, at, length);
        at += length;
    }
    return looks;
}

/* YAML accepts many other texts, as one scalar or with half a script as a key. */
static bool is_structured(const struct tree *documents)
{
    bool any = false;
    for (const struct tree *d = tree_first(documents, ""); d != NULL; d = d->next)
        for (const struct tree *e = d->first; e != NULL; e = e->next) {
            if (strpbrk(e->key, "=({\"'") != NULL)
                return false;
            any |= strchr(e->key, ' ') == NULL;
        }
    return any;
}

/* People paste a file with the command that printed it. But a command can also start the server,
 * and print its log. So the commands count unless the rest has the form of a configuration. */
static struct text without_prompts(const struct text *text)
{
    struct session session;
    struct text rest = *text;
    if (text->depth > 0 || starts_with(text->text, "#!/")
        || !pasted_session(text->input->arena, text->text, &session))
        return rest;
    rest.text = session.printed;
    const struct looks looks = looks_of(rest.text);
    const bool one_object = looks.first == '{' && strstr(strchr(rest.text, '{'), "\n{") == NULL;
    const bool has_known_layout
        = looks.first_is_key || one_object || looks.routers + looks.redis > 0;
    if (session.has_here_document || !(has_known_layout || is_hcl(&rest)))
        rest.text = session.typed;
    return rest;
}

/* Notes also have blocks with the output of commands. */
static void report_invalid_block(const struct text *text)
{
    if (import_recognise(text->text, text->length) != NULL)
        (void) tree_parse(text, false, true);
    else if (text->role == TEXT_ONE_OF_BLOCKS)
        diagnostics_add(text->input->notes, text->file->name, text->line, 0, NULL, 0, NULL,
                        "note: Conclave cannot parse this code block, and skips it");
}

/* A folder can have other files that only look like YAML, such as a Makefile. unused.c still looks
 * for settings in them. */
static void report_invalid_yaml(const struct text *text)
{
    const struct import_file *file = text->file;
    const bool claims_yaml = path_has_ending(file->name, ".yml .yaml .json .j2");
    /* A scenario can dismiss such a file, and its goals fail until it does. */
    const bool may_skip = file->is_of_folder && (!claims_yaml || text->input->rules != NULL);
    if (text->depth == 0 && text->role != TEXT_CONFIGURATION)
        report_invalid_block(text);
    else if (text->depth > 0 || !may_skip || import_recognise(file->text, file->length) != NULL)
        (void) tree_parse(text, false, true);
    else if (claims_yaml)
        *file->is_invalid = true;
    else
        diagnostics_add(text->input->notes, file->name, 0, 0, NULL, 0, NULL,
                        "note: Conclave cannot parse this file, and skips it");
}

void read_any(const struct text *given)
{
    if (!input_good(given->input))
        return;
    const struct text pasted = without_prompts(given), *text = &pasted;
    const struct looks looks = looks_of(text->text);
    const bool object = looks.first == '{', script = starts_with(text->text, "#!/");
    const struct tree *documents
        = object || looks.keys > 0 ? tree_parse(text, object, false) : NULL;
    const bool words = !script && looks.writes == 0;
    if (is_structured(documents)) {
        read_documents(text, documents);
    } else if (words && looks.routers > 0 && looks.keys < looks.others) {
        read_keepalived(text);
    } else if (words && looks.redis > 0 && looks.keys < looks.others) {
        read_sentinel(text);
    } else if (words && read_braces(text)) {
        read_jobs(text);
    } else {
        const uint32_t before = text->input->process_count;
        struct text rest = *text;
        read_replica_sets(text);
        rest.searched = true;
        const bool is_mostly_keys
            = looks.keys > looks.others || (looks.first_is_key && 4 * looks.keys > looks.others);
        const bool may_be_yaml = is_mostly_keys && !script && !looks.is_script;
        if (documents == NULL && may_be_yaml && before == text->input->process_count)
            report_invalid_yaml(text);
        else
            read_lines(&rest);
    }
}
