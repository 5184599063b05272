#include "analysis/operate/logs/read/order.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"

#define SAMPLE_STEPS 50u
#define SAMPLE_LINES 5000u
#define SAMPLE_BYTES (1u << 20)
#define LAST_LINES 16u

struct held_line {
    struct log_line line;
    sim_ns at;    /* of a line without a time: that of the line before it */
    size_t index; /* decides about equal times */
};

/* stern writes "POD CONTAINER " or "NAMESPACE POD CONTAINER ". No single line can prove that. */
static unsigned find_prefix(const struct order *o)
{
    size_t lines = 0, with_words[WRAPPER_WORDS_MAX + 1] = {0};
    bool has_time = false;
    for (const struct held_line *h = o->held; h < o->held + o->count; h++) {
        struct wrapped line = h->line.wrapped;
        if (line.message.length == 0 || strstr(line.message.text, " › ") != NULL)
            continue;
        lines++;
        for (unsigned words = 2; words <= WRAPPER_WORDS_MAX; words++) {
            line = h->line.wrapped;
            if (!h->line.is_record && wrapper_strip_words(&line, words)) {
                with_words[words]++;
                has_time |= stamp_find(line.message.text, 48).month != 0;
            }
        }
    }
    for (unsigned words = WRAPPER_WORDS_MAX; has_time && words >= 2; words--)
        if (10 * with_words[words] > 8 * lines)
            return words;
    return 0;
}

static void hand_on(const struct order *o, struct log_line *line)
{
    if (o->prefix_words > 0)
        (void) wrapper_strip_words(&line->wrapped, o->prefix_words);
    events_add_line(o->events, line);
}

/* Plain logs also go back in time where the lines of another member begin. */
static bool is_reversed(const struct order *o)
{
    return o->held->line.is_record ? o->steps_back > o->steps_forward
                                   : o->steps_back > 3 * o->steps_forward + 1 && o->last < o->first;
}

/* A few steps in the other direction are no reason to sort: clocks go back in autumn. */
static bool is_shuffled(const struct order *o)
{
    return o->held->line.is_record && 5 * o->steps_back > o->steps_forward + 5
           && 5 * o->steps_forward > o->steps_back + 5;
}

static int by_time(const void *left, const void *right)
{
    const struct held_line *a = left, *b = right;
    return a->at != b->at ? (a->at < b->at ? -1 : 1) : a->index < b->index ? -1 : 1;
}

static void reverse(struct held_line *held, size_t count)
{
    for (size_t i = 0; i < count / 2; i++) {
        const struct held_line other = held[i];
        held[i] = held[count - 1 - i];
        held[count - 1 - i] = other;
    }
}

static void put_in_order(struct order *o)
{
    const bool shuffled = is_shuffled(o);
    if (is_reversed(o)) {
        reverse(o->held, o->count);
        for (size_t begin = 0, end = 0; begin < o->count; begin = end) {
            while (end < o->count && o->held[end].line.number == o->held[begin].line.number)
                end++;
            reverse(o->held + begin, end - begin); /* the lines of one message */
        }
    }
    for (size_t i = 0; i < o->count; i++)
        o->held[i].index = i;
    if (shuffled)
        qsort(o->held, o->count, sizeof *o->held, by_time);
}

static void release(struct order *o)
{
    o->prefix_words = find_prefix(o);
    for (size_t i = 0; i < o->count && !o->events->failure->set; i++) {
        o->held[i].line.may_be_last = o->count - i <= LAST_LINES;
        hand_on(o, &o->held[i].line);
    }
    order_close(o);
}

static void count_step(struct order *o, const struct log_line *line)
{
    struct wrapped w = line->wrapped;
    struct stamp own = {0};
    if (w.stamp.month == 0) {
        wrapper_strip(&w);
        own = wrapper_own_stamp(&w);
    }
    if (o->count == 0)
        o->calendar = o->events->calendar;
    uint8_t lacks;
    const sim_ns at = calendar_instant(&o->calendar, own, w.stamp, &lacks);
    if (at == TIME_NONE)
        return;
    o->steps_forward += o->last != 0 && at > o->last;
    o->steps_back += o->last != 0 && at < o->last;
    o->first = o->first == 0 ? at : o->first;
    o->last = at;
}

static struct span copy(struct order *o, struct span text)
{
    o->bytes += text.length;
    return (struct span){text.length > 0 ? arena_text(&o->texts, text.text, text.length) : "",
                         text.length};
}

void order_add(struct order *o, struct log_line *line)
{
    if (o->state == ORDER_FORWARD) {
        hand_on(o, line);
        return;
    }
    count_step(o, line);
    struct held_line held = {.line = *line, .at = o->last};
    held.line.wrapped.message = copy(o, line->wrapped.message);
    held.line.wrapped.label = copy(o, line->wrapped.label);
    ARRAY_APPEND(NULL, o->held, o->count, held);
    if (o->state == ORDER_UNKNOWN
        && (o->steps_forward + o->steps_back >= SAMPLE_STEPS || o->count >= SAMPLE_LINES
            || o->bytes >= SAMPLE_BYTES)) {
        o->state = is_reversed(o) || is_shuffled(o) ? ORDER_OTHER : ORDER_FORWARD;
        if (o->state == ORDER_FORWARD)
            release(o);
    }
}

void order_end(struct order *o)
{
    if (o->count > 0) {
        put_in_order(o);
        release(o);
    }
    order_close(o);
    *o = (struct order){.events = o->events};
}

void order_close(struct order *o)
{
    free(o->held);
    arena_free(&o->texts);
    o->texts = (struct arena){0};
    o->held = NULL;
    o->count = 0;
}
