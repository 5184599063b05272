/* The size of a field's value. */
#include "sim/field.h"

#include "sim/cluster/select.h"
#include "sim/distribution.h"
#include "sim/faults/fault.h"
#include "sim/guest.h"
#include "sim/time.h"

size_t field_size(enum field_type type)
{
    switch (type) {
    case FIELD_BOOL:
        return sizeof(bool);
    case FIELD_COUNT:
    case FIELD_NODE:
    case FIELD_FACTOR:
    case FIELD_CHOICE:
        return sizeof(uint32_t);
    case FIELD_UINT64:
    case FIELD_DURATION:
    case FIELD_SIGNED:
    case FIELD_RATE:
    case FIELD_DRIFT:
        return sizeof(uint64_t);
    case FIELD_RANGE:
        return sizeof(struct sim_range);
    case FIELD_QUORUM:
        return sizeof(struct quorum_option);
    case FIELD_COUNTS:
        return sizeof(struct counts_option);
    case FIELD_ALGORITHM:
        return sizeof(struct guest_option);
    case FIELD_DISTRIBUTION:
        return sizeof(struct distribution);
    case FIELD_NODES:
        return sizeof(struct selector);
    case FIELD_GROUPS:
        return sizeof(struct groups);
    case FIELD_PAIR:
        return sizeof(struct selector_pair);
    case FIELD_MESSAGES:
        return sizeof(struct message_names);
    }
    return 0; /* the table of a plug-in can contain any number */
}
