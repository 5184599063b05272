/* One candidate: the LeaderElector of Kubernetes client-go 0.34 (tools/leaderelection). */
#ifndef CONCLAVE_ALGORITHMS_LEASE_ELECTOR_H
#define CONCLAVE_ALGORITHMS_LEASE_ELECTOR_H

#include "algorithms/lease/balancer.h"
#include "algorithms/lease/lease.h"

enum elector_phase {
    ELECTOR_ACQUIRING, /* acquire(): tries, with random extra waits, until it holds the lease */
    ELECTOR_RENEWING,  /* renew(): acts as leader */
    ELECTOR_RELEASING, /* release(): gives the lease back; see `works_on` */
    ELECTOR_LOST       /* has lost the lease, and will begin again */
};

/* The unanswered request of the present attempt. */
enum elector_step { STEP_NONE, STEP_FAST_UPDATE, STEP_GET, STEP_CREATE, STEP_UPDATE };

struct elector {
    const struct lease_config *config;
    enum elector_phase phase;
    enum elector_step step;
    node_id self;
    /* identifies this process in holderIdentity; 0: only the node is named */
    uint64_t incarnation;
    uint64_t last_request; /* answers to earlier requests are ignored */
    uint64_t term;         /* of its leadership: transitions of the lease + 1 */
    uint32_t server;       /* number of the store node to ask, from 0 */
    uint32_t redirects;    /* that the present request has followed */
    bool polling;          /* a RenewDeadline is running */
    bool overdue;  /* it has passed, and is not enforced: the present attempt is the last one */
    bool exiting;  /* ends the process after the release, whatever on_loss says */
    bool was_idle; /* for load_aware: was idle at some time since it became leader */
    bool yields;   /* gives the lease back because it is busy, and stays a candidate */
    bool works_on; /* acts as leader until the release has ended */
    bool is_asked; /* the fault `campaign` began the present attempt */
    bool has_renewed;

    struct lease_record observed; /* observedRecord */
    sim_ns observed_time;
    struct lease_record observed_raw; /* observedRawRecord: the result of the last Get */
    bool has_observed, has_observed_raw;

    struct lease_record proposed;
    uint64_t resource_version; /* of the cached lease; 0: no lease is cached */
    sim_ns try_started, try_started_wall;
    sim_ns tick;              /* the latest one of renew() that an attempt has used or missed */
    sim_ns lease_until;       /* time at which renew() gives up if no renewal succeeds */
    struct balancer balancer; /* for `round_robin` */
};

void elector_start(struct elector *e, struct node *self, const struct lease_config *config);
void elector_on_response(struct elector *e, struct node *self,
                         const struct lease_response *response);
void elector_on_timer(struct elector *e, struct node *self, enum lease_timer timer);
/* Makes one attempt to acquire the lease now. It succeeds only if the lease is free. */
void elector_campaign(struct elector *e, struct node *self);
/* Cancels Run()'s context: the process ends, after a release if one is configured. */
void elector_stop(struct elector *e, struct node *self);

struct node_view elector_view(const struct elector *e);

/* How long a candidate waits for one answer. */
sim_ns lease_request_timeout(const struct lease_config *config);
/* How long one poll of renew() can take. */
sim_ns lease_longest_renewal(const struct lease_config *config);

#endif
