#include "scenarios/language/warnings/intervals.h"

#include <string.h>

#include "scenarios/language/text/units.h"
#include "scenarios/language/warnings/look.h"

/* The only interval that this member accepts; 0 if it accepts any. */
static sim_ns required_interval(const struct scenario *s, node_id id)
{
    const struct field *interval = option_of(s->algorithm, "advert_int");
    const struct field *version = option_of(s->algorithm, "version");
    if (interval == NULL || version == NULL)
        return 0;
    if (interval->type != FIELD_DURATION || version->type != FIELD_CHOICE)
        return 0;
    const char *config = s->configs[id];
    uint32_t choice;
    sim_ns time;
    memcpy(&choice, config + version->offset, sizeof choice);
    memcpy(&time, config + interval->offset, sizeof time);
    return strcmp(version->choices[choice], "2") == 0 ? time : 0;
}

node_id member_with_other_interval(const struct scenario *s)
{
    const sim_ns first = required_interval(s, 0);
    for (node_id id = 1; first > 0 && id < s->nodes; id++) {
        const sim_ns other = required_interval(s, id);
        if (other > 0 && other != first)
            return id;
    }
    return NODE_NONE;
}

void look_at_intervals(struct look *l)
{
    const node_id id = member_with_other_interval(l->scenario);
    char first[UNIT_TEXT_MAX], other[UNIT_TEXT_MAX];
    if (id == NODE_NONE)
        return;
    const struct yaml *at = yaml_find(yaml_find(l->root, "cluster", NULL), "overrides", NULL);
    write_duration(first, required_interval(l->scenario, 0));
    write_duration(other, required_interval(l->scenario, id));
    tell(l, at != NULL ? at : l->root,
         "`advert_int` is %s on n1, but %s on n%u; with version 2 they ignore each other, so there "
         "are two masters; use the same value on all members",
         first, other, id + 1);
}
