/* VRRP: options, messages and state. */
#ifndef CONCLAVE_ALGORITHMS_VRRP_H
#define CONCLAVE_ALGORITHMS_VRRP_H

#include "sim/algorithm.h"

extern const struct algorithm vrrp_algorithm;

enum vrrp_version { VRRP_VERSION_2, VRRP_VERSION_3 };

struct vrrp_config {
    sim_ns advert_int, preempt_delay;
    uint32_t down_timer_adverts, version;
    bool preempt;
    bool track_script;
    sim_ns script_interval;
    uint32_t script_fall, script_rise, script_bonus, script_penalty;
};

enum vrrp_message { VRRP_ADVERTISEMENT, VRRP_NEWER_MASTER, VRRP_MESSAGE_COUNT };
enum vrrp_timer { VRRP_TIMER_MASTER_DOWN, VRRP_TIMER_ADVERT, VRRP_TIMER_SCRIPT, VRRP_TIMER_COUNT };

#define VRRP_WEIGHT_MAX 253
#define VRRP_PRIORITY_DEFAULT 100
#define VRRP_PRIORITY_OWNER 255 /* of the router that owns the address */

struct vrrp_advertisement {
    uint64_t number;   /* of the sender's mastership: see vrrp.c */
    uint32_t priority; /* 0: the master stops */
    sim_ns advert_int;
};
struct vrrp_newer_master {
    uint64_t number; /* of the newest mastership that the sender knows */
};

struct vrrp {
    const struct vrrp_config *config;
    uint64_t number;
    node_id self, master;
    uint32_t priority; /* with the weight of the script */
    sim_ns master_advert_int;
    sim_ns preempt_at;           /* end of the preempt_delay that runs; or 0 */
    enum campaign_reason reason; /* why it takes over if it hears nothing more */
    sim_ns master_down_at;       /* when a backup takes over */
    bool script_failed;
    uint32_t other_results; /* runs of the script in a row that contradict `script_failed` */
    node_id rival;          /* the master that a backup followed before `master`; or NODE_NONE */
    sim_ns master_heard_at, rival_heard_at; /* when their last advertisements arrived */
};

#endif
