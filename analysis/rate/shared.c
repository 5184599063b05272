#include "analysis/rate/shared.h"

#include <pthread.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "scenarios/language/text/digest.h"
#include "scenarios/language/text/yaml.h"

struct entry {
    struct shared_estimate estimate; /* first, so that it leads back to its entry */
    char key[DIGEST_TEXT_SIZE];
    pthread_mutex_t lock;
    struct entry *next;
};

/* Any other key counts, so a new one cannot make different scenarios share an estimate. */
static const char *const ignored_keys[]
    = {"scenario", "about",  "duration",   "settle",   "heal",    "seed",    "runs",
       "chaos",    "expect", "objectives", "variants", "assumed", "extends", "requires"};

static struct entry *entries;
static pthread_mutex_t entries_lock = PTHREAD_MUTEX_INITIALIZER;

static bool is_ignored(const char *key)
{
    for (size_t i = 0; i < sizeof ignored_keys / sizeof *ignored_keys; i++)
        if (strcmp(key, ignored_keys[i]) == 0)
            return true;
    return false;
}

static void write_faults(FILE *out, const struct scenario *s, const struct yaml *faults)
{
    const bool has_one_each = faults->kind == YAML_LIST && faults->count == s->fault_count;
    if (!has_one_each)
        yaml_write(out, faults);
    for (uint32_t i = 0; has_one_each && i < faults->count; i++)
        if (everyday_keeps_fault(s, i))
            yaml_write(out, faults->entries[i].value);
}

static void key_of(const struct scenario *s, char key[DIGEST_TEXT_SIZE])
{
    struct arena arena = {};
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    const struct yaml *tree = scenario_tree(s), *faults = yaml_find(tree, "faults", NULL);
    fprintf(out, "%s\n", s->inputs);
    for (const struct yaml_entry *e = tree->entries; e < tree->entries + tree->count; e++) {
        if (is_ignored(e->key->text) || e->value == faults)
            continue;
        fprintf(out, "%s: ", e->key->text);
        yaml_write(out, e->value);
        fputc('\n', out);
    }
    if (faults != NULL)
        write_faults(out, s, faults);
    const char *text = builder_close(&b);
    digest_of(text, strlen(text), key);
    arena_free(&arena);
}

struct shared_estimate *shared_estimate_take(const struct scenario *scenario)
{
    char key[DIGEST_TEXT_SIZE];
    key_of(scenario, key);
    pthread_mutex_lock(&entries_lock);
    struct entry *e = entries;
    while (e != NULL && strcmp(e->key, key) != 0)
        e = e->next;
    if (e == NULL) {
        e = memory_array(1, sizeof *e);
        memcpy(e->key, key, sizeof key);
        (void) memory_check_error(pthread_mutex_init(&e->lock, NULL));
        e->next = entries;
        entries = e;
    }
    pthread_mutex_unlock(&entries_lock);
    pthread_mutex_lock(&e->lock);
    return &e->estimate;
}

void shared_estimate_release(struct shared_estimate *estimate)
{
    pthread_mutex_unlock(&((struct entry *) estimate)->lock);
}
