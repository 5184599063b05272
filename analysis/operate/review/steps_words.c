/* The steps of a change in words, and as JSON. */
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/review/steps.h"

/* As it stands in the step; NULL if the step does not have it. */
static const char *placeholder_in(const struct change_steps *all, const struct change_step *step,
                                  uint32_t index)
{
    const char *name
        = arena_format(all->arena, "<%s>", all->placeholders->entries[index].key->text);
    const bool is_used = (step->run_in != NULL && strstr(step->words.lines, name) != NULL)
                         || (step->wait_for != NULL && strstr(step->wait_for, name) != NULL);
    return is_used ? name : NULL;
}

static uint32_t placeholder_count(const struct change_steps *all)
{
    return all->placeholders != NULL ? all->placeholders->count : 0;
}

static bool are_alike(const struct edit *a, const struct edit *b)
{
    return strcmp(or_empty(a->old), or_empty(b->old)) == 0 && strcmp(a->text, b->text) == 0;
}

static struct step_part part_of_edit(const struct change_steps *all, const struct change_step *step,
                                     const struct edit *first)
{
    const struct edit *end = step->edits + step->edit_count, *last = first;
    struct builder b;
    FILE *out = builder_open(&b, all->arena);
    for (const struct edit *e = first; e < end; e++)
        if (are_alike(e, first))
            last = e;
    fputs(first->old != NULL ? "In " : "Before ", out);
    for (const struct edit *e = first; e < end; e++)
        if (are_alike(e, first))
            fprintf(out, "%s%s:%u",
                    e == first  ? ""
                    : e == last ? " and "
                                : ", ",
                    input_short_name(&all->cluster->input, e->file), e->line);
    if (first->old != NULL)
        fprintf(out, ", replace `%s` with:", first->old);
    else
        fprintf(out, ", add%s:",
                strchr(" \t", *first->text) != NULL ? " with that line's indentation" : "");
    return (struct step_part){builder_close(&b), first->text};
}

static const char *meanings_of(const struct change_steps *all, const struct change_step *step)
{
    struct builder b;
    FILE *out = builder_open(&b, all->arena);
    for (uint32_t i = 0, count = 0; i < placeholder_count(all); i++)
        if (placeholder_in(all, step, i) != NULL)
            fprintf(out, "%s`%s` is %s.", count++ > 0 ? " " : "", placeholder_in(all, step, i),
                    all->placeholders->entries[i].value->text);
    return builder_close(&b);
}

bool change_step_part(const struct change_steps *all, const struct change_step *step,
                      uint32_t index, struct step_part *part)
{
    if (index-- == 0) {
        struct builder b;
        rollout_write_step(builder_open(&b, all->arena), &step->words);
        *part = (struct step_part){builder_close(&b),
                                   step->edit_count == 0 ? step->words.lines : NULL};
        return true;
    }
    for (uint32_t i = 0; i < step->edit_count; i++) {
        uint32_t first = 0;
        while (!are_alike(&step->edits[first], &step->edits[i]))
            first++;
        if (first == i && index-- == 0) {
            *part = part_of_edit(all, step, &step->edits[i]);
            return true;
        }
    }
    *part = (struct step_part){meanings_of(all, step), NULL};
    return index == 0 && *part->say != '\0';
}

static void json_edits(struct json *j, const struct change_step *step)
{
    json_begin(j, "edits", '[');
    for (uint32_t i = 0; i < step->edit_count; i++) {
        const struct edit *e = &step->edits[i];
        json_begin(j, NULL, '{');
        json_text(j, "file", e->file->name);
        json_unsigned(j, "line", e->line);
        json_text(j, "action", e->old != NULL ? "replace" : "add");
        json_text(j, "old", e->old);
        json_text(j, "text", e->text);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void json_commands(struct json *j, const struct change_steps *all,
                          const struct change_step *step)
{
    json_begin(j, "commands", '[');
    for (const char *at = step->run_in != NULL ? step->words.lines : ""; *at != '\0';
         at += strspn(at, "\n")) {
        json_text(j, NULL, text_copy(all->arena, at, strcspn(at, "\n")));
        at += strcspn(at, "\n");
    }
    json_end(j, ']');
    json_text(j, "run_in", step->run_in);
    json_text(j, "wait_for", step->wait_for);
    json_begin(j, "placeholders", '[');
    for (uint32_t i = 0; i < placeholder_count(all); i++) {
        if (placeholder_in(all, step, i) == NULL)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "name", placeholder_in(all, step, i));
        json_text(j, "means", all->placeholders->entries[i].value->text);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void change_steps_json(struct json *j, const struct change_steps *all)
{
    json_begin(j, "steps", '[');
    for (uint32_t i = 0; i < all->count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "where", all->list[i].words.where);
        json_text(j, "lines", all->list[i].words.lines);
        json_edits(j, &all->list[i]);
        json_commands(j, all, &all->list[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
}
