/* Unwraps the jobs of Nomad, whose items braces.c has read: each task becomes a process with its
 * image, replicas, variables, files and command. */
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/items.h"

/* The length of `job.NAME.group.NAME.task.NAME.` in the path; 0 if it is not below a task. */
static size_t task_length(const char *path)
{
    const char *task = path_matches("job.*.task.%.*", path) ? strstr(path, ".task.") : NULL;
    const char *end = task != NULL ? strchr(task + 6, '.') : NULL;
    return end != NULL ? (size_t) (end + 1 - path) : 0;
}

/* A group without `count` runs once, but a job of the type `system` runs on every machine. */
static void count_task(const struct text *own, const struct process *job, const char *path)
{
    struct arena *arena = own->input->arena;
    const char *group = text_copy(arena, path, (size_t) (strstr(path, ".task.") - path));
    const char *top = text_copy(arena, path, 4 + strcspn(path + 4, "."));
    const struct item *count = process_item(job, path_join(arena, group, "count"));
    const struct item *type = process_item(job, path_join(arena, top, "type"));
    if (count != NULL) {
        const unsigned long number = strtoul(count->value, NULL, 10);
        own->process->replicas = number < REPLICAS_MAX ? (uint32_t) number : 0;
        own->process->replicas_item = count;
    }
    if (type != NULL && strcmp(type->value, "system") == 0)
        own->process->replicas = 0;
}

/* Returns the number of the first item behind the task. */
static uint32_t read_task(const struct text *text, const struct process *job, uint32_t first)
{
    const char *path = job->items[first]->path;
    const size_t length = task_length(path);
    const char *name = strrchr(text_copy(text->input->arena, path, length - 1), '.');
    const struct text own = begin_process(text, PROCESS_CONTAINER, name != NULL ? name + 1 : "",
                                          job->items[first]->line);
    struct command_line line = {.count = 1}; /* the program can come behind its arguments */
    uint32_t i = first;
    if (input_spend(text, job->count))
        count_task(&own, job, path);
    for (; i < job->count && strncmp(job->items[i]->path, path, length) == 0; i++) {
        const struct item *item = job->items[i];
        const struct word word = {item->value, item->line, NULL};
        const char *key = item->path + length;
        if (strcmp(key, "config.image") == 0) {
            add_image(&own, item->line, item->value);
        } else if (strcmp(key, "config.command") == 0) {
            line.words[0] = word;
        } else if (strcmp(key, "config.args") == 0 && line.count < COMMAND_WORDS_MAX) {
            line.words[line.count++] = word;
        } else if (strcmp(key, "lifecycle.hook") == 0) {
            own.process->kind = PROCESS_HELPER;
        } else if (path_matches("env.%", key)) {
            add_variable(&own, item->name, word);
        } else if (strcmp(key, "template.data") == 0) {
            const struct text inner = inner_text(&own, word);
            read_any(&inner);
        }
    }
    const bool named = line.words[0].text != NULL;
    read_command(&own, line.words + !named, line.count - !named);
    return i;
}

void read_jobs(const struct text *text)
{
    const struct process job = *text->process;
    for (uint32_t i = 0; job.kind == PROCESS_FILE && i < job.count && input_good(text->input);) {
        const bool task = task_length(job.items[i]->path) > 0;
        text->process->absorbed |= task;
        i = task ? read_task(text, &job, i) : i + 1;
    }
}
