#include "analysis/program/protocol/writes.h"

#include "analysis/program/protocol/reading.h"

void pending_writes_add(struct pending_writes *p, uint64_t id, uint64_t term)
{
    if (p->first_id == 0)
        *p = (struct pending_writes){.first_id = id, .term = term};
    p->last_id = id;
}

static bool read_write(struct hosting *h, struct pending_writes *p, struct node *self,
                       struct json_span item, const struct node_view *view)
{
    enum { ID, INDEX, COUNT };
    static const char *const keys[COUNT + 1] = {"id", "index"};
    struct json_span v[COUNT] = {{0}};
    uint64_t id, index;
    if (!reading_object(item, "an item of `writes`", keys, v, &h->failure))
        return false;
    if (!json_span_count(v[ID], p->last_id, &id) || id == 0)
        return reading_refuse(v[ID], "`id`", "the id of an event `write`", &h->failure);
    const bool is_of_this_leadership = p->first_id != 0 && id >= p->first_id;
    if (json_span_is_null(v[INDEX]) || !is_of_this_leadership) {
        node_operation_done(self, id, false);
        return true;
    }
    if (!json_span_count(v[INDEX], UINT32_MAX, &index) || index == 0)
        return reading_refuse(v[INDEX], "`index`", "the index of an entry, from 1 on, or null",
                              &h->failure);
    if (index <= p->last_index && index > view->commit_index)
        return reading_refuse(v[INDEX], "`index`", "a higher one than that of the write before",
                              &h->failure);
    /* Code that waits for the commit may report its writes in any order. */
    node_log_committed(self, view->commit_index);
    if (index <= view->commit_index && p->last_index > view->commit_index) {
        node_operation_done(self, id, true);
        return true;
    }
    node_operation_logged(self, id, index, p->term);
    p->last_index = index > p->last_index ? index : p->last_index;
    return true;
}

bool pending_writes_settle(struct hosting *h, struct pending_writes *p, struct node *self,
                           struct json_span list, const struct node_view *view)
{
    /* What a former leader commits at the same index can be the entry of its successor. */
    if (p->first_id != 0 && (view->role != ROLE_LEADER || view->term != p->term)) {
        p->first_id = 0;
        node_log_lost(self, 0);
    }
    for (struct json_span item = {0}; json_span_next(list, NULL, &item);)
        if (!read_write(h, p, self, item, view))
            return false;
    if (p->first_id != 0)
        node_log_committed(self, view->commit_index);
    return reading_list(list, "`writes`", &h->failure);
}
