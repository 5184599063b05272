#include "sim/engine/scheduler.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/base/apart.h"

/* An event is one number. From the high bits down, it contains the time, the sequence number,
 * and what happens. So a comparison of numbers compares (time, sequence), and no two events are
 * equal. */
__extension__ typedef unsigned __int128 event_key;
#define NEVER (~(event_key) 0) /* later than any event */

static_assert(sizeof(event_key) == SCHEDULER_EVENT_SIZE, "as the header says");
static_assert(SCHEDULER_AHEAD_MAX <= 5, "the top of the heap and its four children");

/* Kinds, slots and sequence numbers share 64 bits, so twice the kinds would halve another. */
#define SLOT_BITS 24
#define KIND_BITS 5
#define SEQUENCE_ONE (UINT64_C(1) << (KIND_BITS + SLOT_BITS)) /* in its place in a key */

/* Few events are in two sorted arrays: messages on their way, and the rest, which mostly waits for
 * longer. So a new event passes few others. If an array gets ARRAY_MAX events, all events move into
 * a heap. They come back when ARRAY_AGAIN are left, so that AUTO does not switch back and forth. */
#define ARRAY_MAX 96u
#define ARRAY_AGAIN 64u
static_assert(ARRAY_AGAIN < ARRAY_MAX, "or AUTO would swing");
#define LARGE 1024u /* events: they take a good part of the processor's first cache */

/* A sorted array, which moves through its block as events come and go. Before `first` are events
 * that have been taken, and before these GUARDS zeros: none of them is later than a new event. At
 * `end` is NEVER. */
struct line {
    event_key *first, *end;
    event_key *limit; /* a line that ends here has no room, or there is a heap */
    void *block;
    uint32_t capacity; /* of the block */
};
#define GUARDS 3u
#define LINE_MIN (GUARDS + ARRAY_AGAIN + 1)

enum { MESSAGES, REST, LINE_COUNT };

struct scheduler {
    struct line lines[LINE_COUNT]; /* they are empty while there is a heap */
    uint64_t sequence;             /* of the next event, in its place in a key */
    sim_ns last;
    const struct sim_memory *memory;
    void *heap; /* keys: four children each, earliest on top */
    uint32_t heap_count, heap_capacity;
    enum scheduler_structure structure;
    bool is_heap;
    bool has_overtaken; /* a message of this run has passed an older one */
};

static event_key key_of(sim_ns at, uint64_t sequence, uint32_t kind, uint32_t slot)
{
    uint64_t low = sequence | (uint64_t) kind << SLOT_BITS | slot;
    return (event_key) (uint64_t) at << 64 | low;
}

static sim_ns instant_of(event_key key)
{
    return (sim_ns) (key >> 64);
}

static struct event event_of(event_key key)
{
    uint64_t low = (uint64_t) key;
    return (struct event){.at = instant_of(key),
                          .sequence = low >> (KIND_BITS + SLOT_BITS),
                          .kind = (uint32_t) (low >> SLOT_BITS) & ((1u << KIND_BITS) - 1),
                          .slot = (uint32_t) low & ((1u << SLOT_BITS) - 1)};
}

static uint64_t when(event_key key)
{
    return (uint64_t) (key >> 64);
}

/* ---- Sorted arrays --------------------------------------------------------------------------- */

static uint32_t length_of(const struct line *line)
{
    return (uint32_t) (line->end - line->first);
}

static void set_end(struct line *line, event_key *end)
{
    line->end = end;
    *end = NEVER;
}

/* Moves the events to the beginning of the block. */
static void move_to_front(struct line *line, const event_key *first, uint32_t length)
{
    event_key *block = line->block;
    sim_assert(GUARDS + length < line->capacity);
    memmove(block + GUARDS, first, length * sizeof *first);
    line->first = block + GUARDS;
    line->limit = block + line->capacity - 1;
    set_end(line, line->first + length);
}

/* Room for one more event at the end. Where half of the block is free, the events move. */
static bool make_room(const struct sim_memory *memory, struct line *line)
{
    uint32_t length = line->block == NULL ? 0 : length_of(line);
    size_t before = line->block == NULL ? 0 : (size_t) (line->first - (event_key *) line->block);
    uint32_t needed = length > UINT32_MAX / 2 - LINE_MIN ? UINT32_MAX : 2 * length + LINE_MIN;
    if (!memory_reserve(memory, &line->block, &line->capacity, sizeof(event_key), needed))
        return false;
    if (before == 0)
        memset(line->block, 0, GUARDS * sizeof(event_key));
    move_to_front(line, (event_key *) line->block + before, length);
    sim_assert(line->end < line->limit);
    return true;
}

static inline void insert(struct line *line, event_key key)
{
    sim_debug_assert(line->end < line->limit);
    event_key *at = line->end;
    set_end(line, at + 1);
    for (; when(at[-1]) > when(key); at--)
        *at = at[-1];
    *at = key;
}

/* The same from the other side: the earlier events move into the place of one that was taken. */
static inline void insert_from_front(struct line *line, event_key key)
{
    sim_debug_assert(line->first > (event_key *) line->block + GUARDS);
    event_key *at = --line->first;
    for (; when(at[1]) <= when(key); at++)
        *at = at[1];
    *at = key;
}

/* Some events wait for minutes, such as one for each TCP connection. A timer or a write that comes
 * soon should not have to pass them all. */
static inline bool is_nearer_to_front(const struct line *line, event_key key)
{
    return when(key) < when(line->first[length_of(line) / 2])
           && line->first > (event_key *) line->block + GUARDS;
}

/* Nobody can guess how many messages a new one passes, and a processor that guesses wrong loses
 * more time than the work takes. So the last three are always written again, without a branch: each
 * to its place or to the next one. */
static inline void insert_message(struct line *line, event_key key)
{
    sim_debug_assert(line->end < line->limit);
    event_key *at = line->end;
    set_end(line, at + 1);
    event_key a = at[-1], b = at[-2], c = at[-3];
    size_t a_moves = when(a) > when(key), b_moves = when(b) > when(key);
    size_t c_moves = when(c) > when(key);
    (at - 1)[a_moves] = a;
    (at - 2)[b_moves] = b;
    (at - 3)[c_moves] = c;
    at -= a_moves + b_moves + c_moves;
    for (; when(at[-1]) > when(key); at--)
        *at = at[-1];
    *at = key;
}

/* With one constant latency, each message is the last one. Nobody has to guess then. */
static inline void add_message(struct scheduler *s, struct line *line, event_key key)
{
    if (!s->has_overtaken && when(line->end[-1]) <= when(key)) {
        *line->end = key;
        set_end(line, line->end + 1);
        return;
    }
    s->has_overtaken = true;
    insert_message(line, key);
}

/* ---- Heap ------------------------------------------------------------------------------------ */

static bool heap_push(struct scheduler *s, event_key key)
{
    if (s->heap_count == s->heap_capacity
        && (s->heap_count == UINT32_MAX
            || !memory_reserve(s->memory, &s->heap, &s->heap_capacity, sizeof key,
                               s->heap_count + 1)))
        return false;
    event_key *keys = s->heap;
    uint32_t at = s->heap_count++;
    while (at > 0 && when(key) < when(keys[(at - 1) / 4])) {
        keys[at] = keys[(at - 1) / 4];
        at = (at - 1) / 4;
    }
    keys[at] = key;
    return true;
}

static uint32_t earliest_child(const event_key *keys, uint32_t first)
{
    uint32_t left = first + (keys[first + 1] < keys[first]);
    uint32_t right = first + 2 + (keys[first + 3] < keys[first + 2]);
    return keys[right] < keys[left] ? right : left;
}

static uint32_t earliest_of_rest(const event_key *keys, uint32_t first, uint32_t count)
{
    sim_assert(first < count);
    uint32_t best = first;
    for (uint32_t child = first + 1; child < count; child++)
        if (keys[child] < keys[best])
            best = child;
    return best;
}

/* The hole at the top sinks to the bottom, and then the last key rises into it. The last key
 * nearly always belongs near the bottom, so this needs fewer comparisons than letting the key
 * itself sink. */
static inline event_key heap_pop(struct scheduler *s)
{
    sim_assert(s->heap_count > 0);
    event_key *keys = s->heap, top = keys[0], last = keys[--s->heap_count];
    uint32_t at = 0;
    for (;;) {
        uint32_t first = 4 * at + 1;
        if (first >= s->heap_count)
            break;
        uint32_t child = first + 4 <= s->heap_count ? earliest_child(keys, first)
                                                    : earliest_of_rest(keys, first, s->heap_count);
        keys[at] = keys[child];
        at = child;
    }
    while (at > 0 && last < keys[(at - 1) / 4]) {
        keys[at] = keys[(at - 1) / 4];
        at = (at - 1) / 4;
    }
    keys[at] = last;
    return top;
}

/* ---- Choosing -------------------------------------------------------------------------------- */

struct scheduler *scheduler_create(const struct sim_memory *memory,
                                   enum scheduler_structure structure)
{
    sim_assert(structure < SCHEDULER_STRUCTURE_COUNT);
    struct scheduler *s = memory_zeroed(memory, sizeof *s);
    if (s == NULL)
        return NULL;
    s->memory = memory;
    s->structure = structure;
    if (!make_room(memory, &s->lines[MESSAGES]) || !make_room(memory, &s->lines[REST])) {
        scheduler_destroy(s);
        return NULL;
    }
    scheduler_reset(s);
    return s;
}

void scheduler_destroy(struct scheduler *s)
{
    const struct sim_memory *memory = s->memory;
    for (int i = 0; i < LINE_COUNT; i++)
        memory_release(memory, s->lines[i].block, s->lines[i].capacity * sizeof(event_key));
    memory_release(memory, s->heap, s->heap_capacity * sizeof(event_key));
    memory_release(memory, s, sizeof *s);
}

/* With a heap, every push must be made with care. */
static void empty_lines(struct scheduler *s)
{
    for (int i = 0; i < LINE_COUNT; i++) {
        move_to_front(&s->lines[i], s->lines[i].first, 0);
        if (s->is_heap)
            s->lines[i].limit = s->lines[i].end;
    }
}

void scheduler_reset(struct scheduler *s)
{
    s->heap_count = 0;
    s->sequence = 0;
    s->last = 0;
    s->has_overtaken = false;
    s->is_heap = s->structure == SCHEDULER_HEAP;
    empty_lines(s);
}

static bool is_ascending(const event_key *keys, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        if (keys[i] <= keys[i - 1])
            return false;
    return true;
}

/* An ascending array is a heap already. */
static bool become_heap(struct scheduler *s)
{
    event_key *message = s->lines[MESSAGES].first, *other = s->lines[REST].first;
    uint32_t count = scheduler_count(s);
    sim_assert(!s->is_heap);
    if (!memory_reserve(s->memory, &s->heap, &s->heap_capacity, sizeof *message, count))
        return false;
    event_key *keys = s->heap;
    for (; s->heap_count < count; s->heap_count++)
        keys[s->heap_count] = *message < *other ? *message++ : *other++;
    sim_assert(is_ascending(keys, count));
    s->is_heap = true;
    empty_lines(s);
    sim_assert(scheduler_count(s) == count);
    return true;
}

static struct line *line_of(struct scheduler *s, uint32_t kind)
{
    return &s->lines[kind == SCHEDULER_MESSAGE ? MESSAGES : REST];
}

static void become_lines(struct scheduler *s)
{
    sim_assert(s->is_heap);
    sim_assert(s->heap_count <= ARRAY_AGAIN);
    s->is_heap = false;
    empty_lines(s);
    while (s->heap_count > 0) {
        event_key key = heap_pop(s);
        insert(line_of(s, event_of(key).kind), key);
    }
}

/* The events are a heap or become one, or their line has come to the end of its block. */
static APART bool push_with_care(struct scheduler *s, struct line *line, event_key key)
{
    if (s->structure == SCHEDULER_AUTO && length_of(line) >= ARRAY_MAX && !become_heap(s))
        return false;
    if (s->is_heap)
        return heap_push(s, key);
    if (!make_room(s->memory, line))
        return false;
    insert(line, key);
    return true;
}

bool scheduler_push(struct scheduler *s, sim_ns at, uint32_t kind, uint32_t slot)
{
    sim_assert(at >= s->last);
    sim_assert(kind < 1u << KIND_BITS);
    sim_assert(slot < 1u << SLOT_BITS);
    event_key key = key_of(at, s->sequence, kind, slot);
    s->sequence += SEQUENCE_ONE;
    sim_assert(s->sequence != 0); /* they are all used up */
    struct line *line = line_of(s, kind);
    if (line->end == line->limit)
        return push_with_care(s, line, key);
    if (kind == SCHEDULER_MESSAGE)
        add_message(s, line, key);
    else if (is_nearer_to_front(line, key))
        insert_from_front(line, key);
    else
        insert(line, key);
    return true;
}

bool scheduler_pop(struct scheduler *s, struct event *event)
{
    return scheduler_pop_until(s, SIM_FOREVER, event);
}

/* NEVER: no event comes until then. */
static APART event_key pop_from_heap(struct scheduler *s, sim_ns until)
{
    if (s->heap_count == 0 || instant_of(*(event_key *) s->heap) > until)
        return NEVER;
    event_key key = heap_pop(s);
    if (s->structure == SCHEDULER_AUTO && s->heap_count <= ARRAY_AGAIN)
        become_lines(s);
    return key;
}

bool scheduler_pop_until(struct scheduler *s, sim_ns until, struct event *event)
{
    event_key message = *s->lines[MESSAGES].first, key = *s->lines[REST].first;
    sim_assert(until >= 0);
    if (message < key && when(message) <= (uint64_t) until) { /* so the kind is known */
        s->lines[MESSAGES].first++;
        sim_assert(instant_of(message) >= s->last);
        s->last = instant_of(message);
        *event = event_of(message);
        event->kind = SCHEDULER_MESSAGE;
        return true;
    }
    if (when(key) <= (uint64_t) until)
        s->lines[REST].first++;
    else if ((key = pop_from_heap(s, until)) == NEVER)
        return false;
    sim_assert(instant_of(key) >= s->last);
    s->last = instant_of(key);
    *event = event_of(key);
    return true;
}

sim_ns scheduler_next(const struct scheduler *s)
{
    event_key message = *s->lines[MESSAGES].first, key = *s->lines[REST].first;
    if (scheduler_count(s) == 0)
        return SIM_FOREVER;
    if (s->is_heap)
        return instant_of(*(event_key *) s->heap);
    return instant_of(message < key ? message : key);
}

bool scheduler_is_large(const struct scheduler *s)
{
    return s->heap_count >= LARGE;
}

uint32_t scheduler_ahead(const struct scheduler *s, struct event ahead[SCHEDULER_AHEAD_MAX])
{
    const event_key *keys = s->heap;
    if (s->heap_count < SCHEDULER_AHEAD_MAX)
        return 0;
    for (uint32_t i = 0; i < SCHEDULER_AHEAD_MAX; i++)
        ahead[i] = event_of(keys[i]);
    return SCHEDULER_AHEAD_MAX;
}

static sim_ns latest_of(const event_key *keys, uint32_t count, uint32_t kind)
{
    sim_ns latest = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct event e = event_of(keys[i]);
        if (e.kind == kind && e.at > latest)
            latest = e.at;
    }
    return latest;
}

sim_ns scheduler_latest(const struct scheduler *s, uint32_t kind)
{
    sim_ns latest = latest_of(s->heap, s->heap_count, kind);
    for (int i = 0; i < LINE_COUNT; i++) {
        sim_ns of_line = latest_of(s->lines[i].first, length_of(&s->lines[i]), kind);
        latest = of_line > latest ? of_line : latest;
    }
    sim_assert(latest == 0 || latest >= s->last);
    return latest;
}

uint32_t scheduler_count(const struct scheduler *s)
{
    return length_of(&s->lines[MESSAGES]) + length_of(&s->lines[REST]) + s->heap_count;
}
