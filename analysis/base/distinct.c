#include "analysis/base/distinct.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"

/* Eight bytes at a time, because scenarios can be long. */
static uint64_t hash_of(const char *bytes, size_t length)
{
    uint64_t hash = length;
    uint64_t word = 0;
    for (; length >= sizeof word; length -= sizeof word, bytes += sizeof word) {
        memcpy(&word, bytes, sizeof word);
        hash = (hash ^ word) * UINT64_C(0x9e3779b97f4a7c15);
        hash ^= hash >> 32;
    }
    word = 0;
    memcpy(&word, bytes, length);
    hash = (hash ^ word) * UINT64_C(0x9e3779b97f4a7c15);
    return hash ^ hash >> 32;
}

static uint32_t *place_of(const struct distinct *d, uint64_t hash, const void *bytes, size_t length)
{
    uint32_t at = (uint32_t) hash & (d->place_count - 1);
    while (d->places[at] != 0) {
        const struct distinct_text *text = &d->texts[d->places[at] - 1];
        if (text->hash == hash && text->length == length && memcmp(text->text, bytes, length) == 0)
            break;
        at = (at + 1) & (d->place_count - 1);
    }
    return &d->places[at];
}

/* At most half of the places are taken. */
static void make_room(struct distinct *d)
{
    if (d->count < d->room)
        return;
    uint32_t room = d->room == 0 ? 8 : 2 * d->room;
    struct distinct_text *texts = memory_resize(d->texts, room, sizeof *texts);
    d->texts = texts;
    uint32_t *places = memory_array(2 * (size_t) room, sizeof *places);
    free(d->places);
    d->places = places;
    d->place_count = 2 * room;
    d->room = room;
    for (uint32_t i = 0; i < d->count; i++) {
        uint32_t at = (uint32_t) texts[i].hash & (d->place_count - 1);
        while (places[at] != 0)
            at = (at + 1) & (d->place_count - 1);
        places[at] = i + 1;
    }
}

struct distinct_text *distinct_entry(struct distinct *d, const void *bytes, size_t length)
{
    make_room(d);
    uint64_t hash = hash_of(bytes, length);
    uint32_t *place = place_of(d, hash, bytes, length);
    if (*place != 0)
        return &d->texts[*place - 1];
    char *text = memory_resize(NULL, length + 1, 1);
    memcpy(text, bytes, length);
    text[length] = '\0';
    d->texts[d->count]
        = (struct distinct_text){.text = text, .length = length, .hash = hash, .number = d->count};
    *place = ++d->count;
    return &d->texts[d->count - 1];
}

void distinct_free(struct distinct *d)
{
    for (uint32_t i = 0; i < d->count; i++)
        free(d->texts[i].text);
    free(d->texts);
    free(d->places);
    *d = (struct distinct){0};
}
