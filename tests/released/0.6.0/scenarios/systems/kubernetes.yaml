# README.md explains this format.
system: kubernetes
other_names: [k8s, client-go, controller-runtime, kube-scheduler, kube-controller-manager]
about: components and operators of Kubernetes that elect a leader with a lease
algorithm: lease
terms: {leader: holder}

settings:
  leader-elect-lease-duration:
    about: how long other candidates wait after the last renewal that they saw; only whole seconds count
    other_names: [leaseDuration, LeaseDuration, leader-election-lease-duration]
    unit: s
    default: 15
  leader-elect-renew-deadline:
    about: a leader that cannot renew its lease for this long gives up
    other_names: [renewDeadline, RenewDeadline, leader-election-renew-deadline]
    unit: s
    default: 10
  leader-elect-retry-period:
    about: time between two attempts to get or renew the lease
    other_names: [retryPeriod, RetryPeriod, leader-election-retry-period]
    unit: s
    default: 2
  LeaderElectionReleaseOnCancel:
    about: a leader that ends gives its lease back, as kube-scheduler does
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
network: {transport: tcp}

# The kubelet starts a container again that has ended. Its back-off begins with 10 s.
restarts_after: 10s
outage_stops: the controller's work
leader_change_cost:
  time: 30s
  because: the old holder exits, and the new one fills its caches before it works

remedies:
  - set: {LeaderElectionReleaseOnCancel: true}
    for: [outage]
    cost: the program must end as soon as its manager stops, or two replicas work at once
    how: in manager.Options, if you build the program; other programs can have a flag or a feature gate for it
    paste: "LeaderElectionReleaseOnCancel: true,"
    source: controller-runtime, manager.Options
  - set: {workload.guard: fencing}
    say: fencing
    for: [two_writers]
    cost: the program and every resource that it writes to must support the token
    how: send the lease's leaseTransitions with each write, and let the resource refuse a number below the
      highest that it has seen
    source: Kleppmann 2016, "How to do distributed locking"

shortest_timeout: {value: 5, source: kube-vip ships it}
longest_timeout: {value: 270, source: OpenShift's operators ship it for a single node}
tunable: [leader-elect-lease-duration + leader-elect-renew-deadline, leader-elect-retry-period]
change:
  where: as flags of every replica, which restarts (in Go, they are fields of manager.Options)
  each: "--{name}={value}s"
  meanwhile:
    leader-elect-lease-duration: the others wait for the duration that the holder of the lease wrote into it, so nothing else happens
  ways:
    - if: ["@image=*kube-controller-manager*", "@program=kube-controller-manager"]
      settings: [LeaderElectionReleaseOnCancel]
      say: turn on the feature gate ControllerManagerReleaseLeaderElectionLockOnExit, if your version has it; it is alpha in 1.36
    - if: ["@image=*/snapshot-controller", "@image=*/csi-snapshotter"]
      settings: [LeaderElectionReleaseOnCancel]
      say: turn on the feature gate ReleaseLeaderElectionOnExit, if your version has it
    - settings: [LeaderElectionReleaseOnCancel]
      say: set LeaderElectionReleaseOnCancel in manager.Options, if you build the program. Else look for a flag or a feature gate
        that releases the lease
      then: restart the replicas
    - {if: replicaCount, owner: chart}
    - if: ["@image=*kube-controller-manager*", "@image=*kube-scheduler*", "@program=kube-controller-manager", "@program=kube-scheduler"]
      beside: [leader-elect]
      as: [flag]
      then: let one replica restart at a time
    - {where: "for every replica, under the name that your program has for it", then: let one replica restart at a time}

advice:
  - two clocks may differ by at most leader-elect-lease-duration minus leader-elect-renew-deadline during a lease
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
  URL: the client URL of a member of etcd that runs
  FILE: the file for the snapshot
  NEW_DIR: a data directory that does not exist yet
  NEW_WAL_DIR: a directory for the log that does not exist yet; without `wal-dir`, it must be `member/wal` in the new data directory
  NAME: this member's name
  PEER_URL: this member's peer URL
  MEMBERS: the names and peer URLs of all members, as in `initial-cluster`
recovery_settings:
  wal-dir: {if: ["wal-dir=%*", "wal-dir=.*", "*.wal-dir"], does: a member that keeps its old log replays it over the restored data}
  discovery:
    if: ["discovery=%*", "discovery-srv=%*", "discovery-endpoints=%*"]
    does: the restore needs the list of members, which your files lack
  force-new-cluster: {default: false, does: a restored member removes all others when it starts}
  containers:
    if: ["@image=*etcd*", "*etcd.local.*"]
    does: a member of etcd whose container lacks the new directories starts without data
  k3s: {if: [cluster-init, "etcd-arg.*"], does: it has a restore of its own for its etcd}
  resource-lock:
    if: ["*resource-lock=*endpoints*", "*resource-lock=*configmaps*", "*resourceLock=*endpoints*", "*resourceLock=*configmaps*"]
    does: the lock is another object than a lease
recovery:
  - after: no_store
    recognise:
      say: The holder logs `failed to renew lease`, in newer versions with a capital F. No replica takes over, and this command fails.
      words: The holder logs that it failed to renew its lease. No replica takes over, and you cannot read the lease.
      run: [kubectl get lease <LEASE> -n <NAMESPACE> --request-timeout=10s]
    do:
      - Bring the API server and a majority of etcd back, or repair the network; a replica then takes the lease by itself. Go on
        only if etcd's majority is lost for good.
      - say: Find the surviving member of etcd with the highest raft index.
        run: [etcdctl --endpoints=<URL> endpoint status -w table]
      - say: Save its data in a snapshot before you stop anything; this needs no quorum. Use an older backup only if no member has
          its data.
        run: [etcdctl --endpoints=<URL> snapshot save <FILE>]
      - Make sure that the lost members stay off. Stop all API servers, then all members. Keep their data and their logs.
      - warning: this step loses all changes that the snapshot lacks.
        say: Restore the same file on each member. Without the name and the URLs, each member becomes a cluster of its own that
          accepts writes, and no error appears. The last two flags make clients drop their caches.
        words: Restore the same file on each member, with its name, its peer URL and the list of all members. Without these, each
          member becomes a cluster of its own that accepts writes, and no error appears. Restore into a new data directory and,
          with `wal-dir`, into a new directory for the log. Raise the revision if your release can; else restart all clients that
          have caches.
        run:
          - etcdutl snapshot restore <FILE> --data-dir <NEW_DIR> --wal-dir <NEW_WAL_DIR> --name <NAME>
            --initial-advertise-peer-urls <PEER_URL> --initial-cluster <MEMBERS> --bump-revision 1000000000 --mark-compacted
      - warning: a member with its old `wal-dir` applies old writes again, and no error appears.
        say: Give the new directories to etcd's user. Set `data-dir` to the new one, and also `wal-dir` if the member has it. Then
          start all members. Check that the list of members has all of them.
        run: [etcdctl --endpoints=<URL> member list]
      - Start the API servers, and restart the controllers.
    tried_with: kube-scheduler 1.34.3, etcd 3.7.5
    tried_versions: {kubernetes: "1.34", etcd: "3.7"}
    depends_on: {tried: [wal-dir], untried: [discovery, force-new-cluster, containers, k3s, resource-lock]}
    source: Kubernetes's manual, "Operating etcd clusters for Kubernetes"; etcd's manual, "Disaster recovery"; client-go,
      tools/leaderelection
  - after: no_candidate
    recognise:
      say: The API server answers, but the lease's `renewTime` stays older than the lease duration.
      run: [kubectl get lease <LEASE> -n <NAMESPACE> -o yaml]
    do: Start a replica on a healthy node; it takes the lease after one lease duration. Do not delete the lease, because a holder
      that still runs would work beside the new one.
    tried_with: kube-scheduler 1.34.3, etcd 3.7.5
    tried_versions: {kubernetes: "1.34"}
    depends_on: {untried: [resource-lock]}
    source: client-go, tools/leaderelection
  - after: two_leaders
    recognise:
      say: A replica still takes itself for the leader, although the lease names another one as its holder.
      run: [kubectl get lease <LEASE> -n <NAMESPACE>]
    do:
      - End the process of the replica that is not the holder, or switch its node off if you cannot reach it. The lease does not
        fence it.
      - Check what both replicas changed in that time.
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
      this program can have other defaults; its `--help` or its Lease shows them, and `--set NAME=VALUE` corrects them
  version: ["@tag"]
  store: [etcd]
  elsewhere_if: ["@image & !@image=*kube-scheduler* & !@image=*kube-controller-manager* & !@program=kube-* & !@image=*fluxcd/*"]
  outage: 3 * leader-elect-lease-duration
  names: {vip_leaseduration: leader-elect-lease-duration, vip_renewdeadline: leader-elect-renew-deadline,
    vip_retryperiod: leader-elect-retry-period, leader-election-release-on-cancel: LeaderElectionReleaseOnCancel}
  without_unit: ["vip_*"]
  left_out:
    feature-gates: {if: "feature-gates=*ControllerManagerReleaseLeaderElectionLockOnExit=true*", does: the holder gives its lease back when it ends}
    CoordinatedLeaderElection: {if: "feature-gates=*CoordinatedLeaderElection=true*", does: the API server chooses the holder}
    enable-leader-migration: {default: false, does: some controllers need a second lease}

covers: the lease, its renewal and its release, and one API server or a replicated store behind it. In the trials of `survive`,
  a killed replica starts again after 10 s
leaves_out: the load of the API servers
