# README.md explains this format.
system: kubernetes
title: Kubernetes
other_names: [k8s, client-go, controller-runtime, kube-scheduler, kube-controller-manager]
about: Kubernetes components and operators that elect a leader with a Lease
algorithm: lease
terms: {leader: holder}

settings:
  leader-elect-lease-duration:
    about: how long other candidates wait after the last observed renewal; rounded down to whole seconds
    other_names: [leaseDuration, LeaseDuration, leader-election-lease-duration]
    unit: s
    default: 15
  leader-elect-renew-deadline:
    about: a leader that cannot renew its lease for this long stops leading
    other_names: [renewDeadline, RenewDeadline, leader-election-renew-deadline]
    unit: s
    default: 10
  leader-elect-retry-period:
    about: interval between attempts to acquire or renew the lease
    other_names: [retryPeriod, RetryPeriod, leader-election-retry-period]
    unit: s
    default: 2
  LeaderElectionReleaseOnCancel:
    about: a leader releases its lease when it shuts down, as kube-scheduler does
    default: false

refuses:
  - if: leader-elect-lease-duration <= leader-elect-renew-deadline
    because: leader-elect-lease-duration must be greater than leader-elect-renew-deadline
  - if: 5 * leader-elect-renew-deadline <= 6 * leader-elect-retry-period
    because: leader-elect-renew-deadline must be greater than 1.2 times leader-elect-retry-period
  - {if: leader-elect-retry-period <= 0s, because: leader-elect-retry-period must be greater than 0}

options:
  lease_duration: "{leader-elect-lease-duration}"
  renew_deadline: "{leader-elect-renew-deadline}"
  retry_period: "{leader-elect-retry-period}"
  release_on_cancel: "{LeaderElectionReleaseOnCancel}"
  round_robin: true
  redial: true
  validate: true
always_on: [validate, whole_seconds]
# HTTP/2 pings the API server after 30 s of silence, and waits for 15 s (apimachinery, util/net/http.go). With a replicated store,
# the connections are those to etcd, which gRPC closes after 10 s without an acknowledgement (TCP_USER_TIMEOUT).
network: {transport: tcp, keep_alive: "{if(store is replicated, 10s, 45s)}"}

# The kubelet starts a container again that has ended. Its back-off begins with 10 s.
restarts_after: 10s
outage_stops: the controller's work
leader_change_cost:
  time: 30s
  because: the old holder exits, and the new one syncs its caches before it starts working

remedies:
  - set: {LeaderElectionReleaseOnCancel: true}
    for: [outage]
    cost: the program must exit as soon as its manager stops, or two replicas are active at once
    how: in manager.Options, if you build the program; other programs can have a flag or a feature gate for it
    paste: "LeaderElectionReleaseOnCancel: true,"
    source: controller-runtime, manager.Options
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: read the lease once after acquiring it, without a cache, and check that its holderIdentity is yours. Send its
      resourceVersion, as a number, as a fencing token with each write, and make the resource reject any token below the highest that
      it has seen. leaseTransitions is no such token, because it begins at 0 again after the lease is deleted
    source: Kleppmann 2016, "How to do distributed locking"; KEP-5504, "Comparable Resource Version"

shortest_timeout: {value: 5, source: kube-vip ships it}
longest_timeout: {value: 270, source: OpenShift's operators ship it for single-node clusters}
tunable: [leader-elect-lease-duration + leader-elect-renew-deadline, leader-elect-retry-period]
timing:
  leader-elect-lease-duration: {}
  leader-elect-renew-deadline: {sensible: 5..20, share: 2/3..2/3}
  leader-elect-retry-period: {sensible: 1..5, share: 0..1/5}
change:
  where: in the flags of every replica, which restarts it (in Go, they are fields of manager.Options)
  each: "--{name}={value}s"
  meanwhile:
    leader-elect-lease-duration: the other replicas wait for the duration that the holder wrote into the lease, so mixed values have
      no side effects
  ways:
    - if: ["@image=*kube-controller-manager*", "@program=kube-controller-manager"]
      settings: [LeaderElectionReleaseOnCancel]
      say: enable the feature gate ControllerManagerReleaseLeaderElectionLockOnExit, if your version has it; it is alpha in 1.36
    - if: ["@image=*/snapshot-controller", "@image=*/csi-snapshotter"]
      settings: [LeaderElectionReleaseOnCancel]
      say: enable the feature gate ReleaseLeaderElectionOnExit, if your version has it
    - settings: [LeaderElectionReleaseOnCancel]
      say: set LeaderElectionReleaseOnCancel in manager.Options, if you build the program. Otherwise look for a flag or a feature
        gate that releases the lease
      then: restart the replicas
    - {if: replicaCount, owner: chart}
    - if: ["@image=*kube-controller-manager*", "@image=*kube-scheduler*", "@program=kube-controller-manager", "@program=kube-scheduler"]
      beside: [leader-elect]
      as: [flag]
      then: restart one replica at a time
    - {where: "for every replica, under your program's name for the setting", then: restart one replica at a time}

advice:
  - two clocks may drift apart by at most leader-elect-lease-duration minus leader-elect-renew-deadline during a lease
source: client-go 0.34, tools/leaderelection; component-base, config/options; OpenShift's library-go, pkg/config/leaderelection

metrics:
  job: kube-scheduler
  needs: one
  per: name
  leaders: leader_election_master_status{$job} == 1
  members: leader_election_master_status{$job}
  changes: sum by (name) (resets(leader_election_master_status{$job}[$window]))
  setup: Scrape /metrics of every replica of the component or operator. The label `name` is the lease, and each lease counts separately.

placeholders:
  LEASE: the name of the lease
  NAMESPACE: its namespace
  URL: the client URL of a running etcd member
  FILE: the snapshot file
  NEW_DIR: a data directory that does not exist yet
  NEW_WAL_DIR: a WAL directory that does not exist yet; without `wal-dir`, it must be `member/wal` in the new data directory
  NAME: this member's name
  PEER_URL: this member's peer URL
  MEMBERS: the names and peer URLs of all members, as in `initial-cluster`
recovery_settings:
  wal-dir: {if: ["wal-dir=%*", "wal-dir=.*", "*.wal-dir"], does: a member that keeps its old WAL replays it over the restored data}
  discovery:
    if: ["discovery=%*", "discovery-srv=%*", "discovery-endpoints=%*"]
    does: the restore needs the member list, which is not in your files
  force-new-cluster: {default: false, does: a restored member removes all other members at startup}
  containers:
    if: ["@image=*etcd*", "*etcd.local.*"]
    does: an etcd member starts without data if its container lacks the new directories
  k3s: {if: [cluster-init, "etcd-arg.*"], does: it has its own restore procedure for its embedded etcd}
  resource-lock:
    if: ["*resource-lock=*endpoints*", "*resource-lock=*configmaps*", "*resourceLock=*endpoints*", "*resourceLock=*configmaps*"]
    does: the lock object is not a Lease
recovery:
  - after: no_store
    recognise:
      say: The holder logs `failed to renew lease`, in newer versions with a capital F. No replica takes over, and this command fails.
      words: The holder logs that it failed to renew its lease. No replica takes over, and you cannot read the lease.
      run: [kubectl get lease <LEASE> -n <NAMESPACE> --request-timeout=10s]
    do:
      - Restore the API server and etcd's quorum, or repair the network; a replica then acquires the lease automatically. Continue
        only if etcd's quorum is permanently lost.
      - say: Find the surviving etcd member with the highest raft index.
        run: [etcdctl --endpoints=<URL> endpoint status -w table]
      - say: Take a snapshot from that member before you stop anything; this works without quorum. Fall back to an older backup only
          if no member still has its data.
        run: [etcdctl --endpoints=<URL> snapshot save <FILE>]
      - A member that has restarted without quorum does not respond. If that is your best one, stop it, and use a copy of
        `member/snap/db` from its data directory as the snapshot; the restore then needs `--skip-hash-check`.
      - Make sure that the lost members stay down. Stop all API servers, then all members. Keep their data and their WALs.
      - warning: this step loses all changes that are not in the snapshot.
        say: Restore the same snapshot on every member. If you omit the name and the URLs, each member silently forms its own
          cluster and accepts writes. The last two flags invalidate the clients' caches.
        words: Restore the same snapshot on every member, with its name, its peer URL and the full member list. If you omit these,
          each member silently forms its own cluster and accepts writes. Restore into a new data directory and, if you use
          `wal-dir`, into a new WAL directory. Bump the revision if your release supports it; otherwise restart all clients that
          have caches.
        run:
          - etcdutl snapshot restore <FILE> --data-dir <NEW_DIR> --wal-dir <NEW_WAL_DIR> --name <NAME>
            --initial-advertise-peer-urls <PEER_URL> --initial-cluster <MEMBERS> --bump-revision 1000000000 --mark-compacted
      - warning: a member that keeps its old `wal-dir` silently reapplies old writes.
        say: Make etcd's user the owner of the new directories. Point `data-dir` at the new directory, and also `wal-dir` if the
          member sets it. Then start all members. Verify that the member list is complete.
        run: [etcdctl --endpoints=<URL> member list]
      - If you use fencing, verify that etcd's revision exceeds the highest token that the resource has seen. If it does not, write
        to a key outside Kubernetes' prefix until it does; each write adds 1.
      - Start the API servers, and restart the controllers.
    tried_with: kube-scheduler 1.34.3, etcd 3.7.5
    tried_versions: {kubernetes: "1.34", etcd: "3.7"}
    depends_on: {tried: [wal-dir], untried: [discovery, force-new-cluster, containers, k3s, resource-lock]}
    source: Kubernetes documentation, "Operating etcd clusters for Kubernetes"; etcd documentation, "Disaster recovery"; client-go,
      tools/leaderelection
  - after: no_candidate
    recognise:
      say: The API server responds, but the lease's `renewTime` stays older than the lease duration.
      run: [kubectl get lease <LEASE> -n <NAMESPACE> -o yaml]
    do: "Start a replica on a healthy node; it acquires the lease after one lease duration. Do not delete the lease: a holder that
      is still running would be active alongside the new one."
    tried_with: kube-scheduler 1.34.3, etcd 3.7.5
    tried_versions: {kubernetes: "1.34"}
    depends_on: {untried: [resource-lock]}
    source: client-go, tools/leaderelection
  - after: two_leaders
    recognise:
      say: A replica still acts as the leader, although the lease names a different holder.
      run: [kubectl get lease <LEASE> -n <NAMESPACE>]
    do:
      - Terminate the replica that is not the holder, or power off its node if you cannot reach it. The lease does not fence it.
      - Check what both replicas changed during the overlap.
    tried_with: kube-scheduler 1.34.3, etcd 3.7.5
    tried_versions: {kubernetes: "1.34"}
    depends_on: {untried: [resource-lock]}
    source: client-go, tools/leaderelection

import:
  programs: [kube-scheduler, kube-controller-manager]
  images: ["kube-scheduler*", "kube-controller-manager*"]
  known_by: ["*leader-elect*", "*leaderElection.*", "*LEADER_ELECT", "*ENABLE_LEADER_ELECTION", "LEADER_ELECTION*",
    vip_leaderelection=true]
  variables: [""]
  mentions: [leader-elect-lease, leader-election-lease]
  elections: ["*.extraArgs.leader-elect*", "*-arg.leader-elect*", "*.leaderElection.*"]
  named_by: ["@workload", "@program"]
  off: {"*leader-elect": false, "*leader-election": false, "*leaderElection.leaderElect": false, "*leaderElection.enabled": false}
  on_if: ["*leader-elect=true", "*leader-election=true", "*leaderElect=true", "*leaderElection.enabled=true", "*LEADER_ELECT=true",
    "*LEADER_ELECTION=true", "*LEADER_ELECTION_ENABLED=true", vip_leaderelection=true, "*-arg.leader-elect*", kind=KubeSchedulerConfiguration,
    "@program=kube-scheduler", "@program=kube-controller-manager", "@image=*kube-scheduler*", "@image=*kube-controller-manager*",
    "@image=*/cert-manager-controller"]
  count: [spec.replicas, replicaCount]
  nodes_are: replicas
  show: "`kubectl get pods` lists them"
  numbers: with unit
  unknown: refused
  defaults:
    "@image=*/csi-*": {leader-elect-retry-period: 5}
    "@image=*/snapshot-controller": {leader-elect-retry-period: 5}
    "@image=*/cert-manager-controller": {leader-elect-lease-duration: 60, leader-elect-renew-deadline: 40, leader-elect-retry-period: 15}
    "@image=*fluxcd/*-controller": {leader-elect-lease-duration: 35, leader-elect-renew-deadline: 30, leader-elect-retry-period: 5,
      LeaderElectionReleaseOnCancel: true}
    "@image=*kube-scheduler*": {LeaderElectionReleaseOnCancel: true}
    "@program=kube-scheduler": {LeaderElectionReleaseOnCancel: true}
    kind=KubeSchedulerConfiguration: {LeaderElectionReleaseOnCancel: true}
    "@image=*kube-controller-manager*": usual
  notes:
    "@image & !@image=*kube-scheduler* & !@image=*kube-controller-manager* & !@program=kube-* & !@image=*fluxcd/*":
      this program can have different defaults; its `--help` or its Lease shows them, and `--set NAME=VALUE` corrects them
  version: ["@tag"]
  store: [etcd]
  elsewhere_if: ["@image & !@image=*kube-scheduler* & !@image=*kube-controller-manager* & !@program=kube-* & !@image=*fluxcd/*"]
  outage: 3 * leader-elect-lease-duration
  settles_late: the check of liveness waits for `keep_alive`
  names: {vip_leaseduration: leader-elect-lease-duration, vip_renewdeadline: leader-elect-renew-deadline,
    vip_retryperiod: leader-elect-retry-period, leader-election-release-on-cancel: LeaderElectionReleaseOnCancel}
  without_unit: ["vip_*"]
  left_out:
    feature-gates: {if: "feature-gates=*ControllerManagerReleaseLeaderElectionLockOnExit=true*", does: the holder releases its lease when it exits}
    CoordinatedLeaderElection: {if: "feature-gates=*CoordinatedLeaderElection=true*", does: the API server chooses the holder}
    LeaderElectionRecovery: {if: "feature-gates=*LeaderElectionRecovery=true*", does: "a holder that misses its deadline does not exit, but blocks its writes and can resume"}
    enable-leader-migration: {default: false, does: some controllers need a second lease}

covers: the lease, its renewal and its release, and one API server or a replicated store behind it. In the trials of `survive`, a
  killed replica restarts after 10 s
leaves_out: load on the API servers
