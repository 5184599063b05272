/* A file such as zoo.cfg lists all members, but does not say whose file it is. Its path decides
 * that, because the order of the list in `extends` must not change the cluster. */
#include <string.h>

#include "analysis/operate/import/election.h"
#include "scenarios/language/text/ascii.h"

bool is_anonymous_file(const struct profile *profile, const struct participant *participant)
{
    const struct process *p = &participant->process;
    const bool lists_all
        = participant->listed.count > 0 && strcmp(profile_text(profile, "lists"), "others") != 0;
    const bool lacks_name = profile_key(profile, "own_name")->count > 0
                            && profile_finds(profile, "own_name", p, NULL) == NULL;
    return p->kind == PROCESS_FILE && lists_all && lacks_name;
}

/* The content of a file such as ZooKeeper's `myid`, below the folder; or
 * NULL. */
static const char *id_in_folder(struct cluster *c, const struct profile *profile,
                                const char *folder)
{
    const struct yaml *rules = profile_key(profile, "must_fit");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *name = yaml_find(rules->entries[i].value, "file", NULL);
        for (unsigned k = 0; name != NULL && k < c->input.file_count; k++) {
            const struct import_file *file = c->input.files[k];
            if (strcmp(file->shown, name->text) == 0 && starts_with(file->name, folder))
                return text_copy(&c->arena, file->text, strspn(file->text, "0123456789"));
        }
    }
    return NULL;
}

const struct listed *owner_by_path(struct cluster *c, const struct profile *profile,
                                   const struct participant *participant)
{
    if (c->request.rules == NULL || !is_anonymous_file(profile, participant))
        return NULL;
    const struct import_file *file = participant->process.file;
    const char *name = input_short_name(&c->input, file), *slash = strchr(name, '/');
    const char *end = slash != NULL ? slash : strrchr(name, '.');
    const char *label = end != NULL ? text_copy(&c->arena, name, (size_t) (end - name)) : name;
    if (slash != NULL) {
        const size_t length = strlen(file->name) - strlen(slash + 1);
        const char *id = id_in_folder(c, profile, text_copy(&c->arena, file->name, length));
        label = id != NULL ? id : label;
    }
    for (const struct listed *e = participant->listed.first; *label != '\0' && e != NULL;
         e = e->next)
        if (strcmp(e->member.name, label) == 0 || is_same_host(e->member.host, label))
            return e;
    return NULL;
}

bool has_file_for_each_member(const struct election *election)
{
    uint32_t files = 0;
    FOR_EACH_PARTICIPANT (participant, election)
        files += participant->listed.count > 0;
    FOR_EACH_PARTICIPANT (participant, election) {
        uint32_t voters = 0;
        for (const struct listed *e = participant->listed.first; e != NULL; e = e->next)
            voters += e->votes;
        if (files > 0 && voters <= files && files <= participant->listed.count)
            return true;
    }
    return false;
}

bool precedes_by_path(const struct cluster *c, const struct import_file *a,
                      const struct import_file *b)
{
    return c->request.rules != NULL && strcmp(a->name, b->name) < 0;
}

void participants_sort(const struct cluster *c, struct election *election)
{
    struct participant *rest = election->participants;
    election->participants = NULL;
    while (rest != NULL) {
        struct participant *moved = rest, **at = &election->participants;
        rest = rest->next;
        while (*at != NULL && !precedes_by_path(c, moved->process.file, (*at)->process.file))
            at = &(*at)->next;
        moved->next = *at;
        *at = moved;
    }
}
