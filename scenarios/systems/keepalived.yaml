# README.md explains this format.
system: keepalived
title: Keepalived
about: VRRP daemon that fails a virtual IP address over between routers or servers
algorithm: vrrp
terms: {leader: master, follower: backup}

settings:
  advert_int:
    about: interval between the master's advertisements. VRRP version 2 supports only whole seconds
    unit: s
    default: 1
    from: advert_int
  version:
    about: VRRP version; IPv6 always uses 3
    other_names: [vrrp_version]
    default: 2
  down_timer_adverts:
    about: a backup takes over when it has missed this many advertisements
    default: 3
  nopreempt:
    about: a recovered machine does not preempt a master with a lower priority
    default: false
    from: not preempt
    weakened: a machine with a higher priority preempts the master when it recovers, which breaks connections again
  preempt_delay:
    about: how long a recovered machine waits before it preempts the master
    unit: s
    default: 0
    weakened: a recovered machine preempts the master sooner, perhaps before its service is ready
  track_script:
    about: a vrrp_script checks the local service. The fault `unhealthy` makes the script fail
    default: false
    weakened: a master keeps the virtual IP when its service is down
  vrrp_script.interval:
    about: interval between runs of the script
    unit: s
    default: 1
  vrrp_script.fall:
    about: number of consecutive failures after which the script is considered failed
    default: 1
  vrrp_script.rise:
    about: number of consecutive successes after which the script is considered healthy again
    default: 1
  vrrp_script.weight:
    about: a positive weight raises the priority while the script passes, and a negative one lowers it while the script fails. With
      0, a machine whose script fails enters the FAULT state and releases the virtual IP
    default: 0
    signed: true
    from: script_bonus - script_penalty
    weakened: with weight 0, no machine holds the virtual IP if the script fails on all of them

options:
  # keepalived rounds advert_int to what fits into a packet. The first line counts with version 2, the second with version 3.
  advert_int: "{min(255s, max(1s, (advert_int + 500ms) / 1s * 1s)) * max(0, 3 - version)
    + min(40950ms, max(10ms, (advert_int + 5ms) / 10ms * 10ms)) * max(0, version - 2)}"
  version: "{version}"
  down_timer_adverts: "{down_timer_adverts}"
  preempt: "{not nopreempt}"
  preempt_delay: "{preempt_delay}"
  track_script: "{track_script}"
  script_interval: "{vrrp_script.interval}"
  script_fall: "{vrrp_script.fall}"
  script_rise: "{vrrp_script.rise}"
  script_bonus: "{max(0, vrrp_script.weight)}"
  script_penalty: "{max(0, 0 - vrrp_script.weight)}"

outage_stops: traffic to the virtual IP
leader_change_cost:
  time: 2s
  because: neighbours must learn the new location of the virtual IP, and open connections break

remedies:
  - set: {nopreempt: true}
    for: [leader_changes, outage]
    cost: the virtual IP does not fail back when the preferred machine recovers
    how: in each vrrp_instance on every machine, instead of its `state`; then reload keepalived
    paste: "state BACKUP\nnopreempt"
    source: keepalived.conf(5), nopreempt
  - set: {vrrp_script.weight: 0}
    how: in each vrrp_script on every machine, then reload keepalived
    paste: weight 0
    if: track_script and members > 1
    for: [stays_down, outage]
    cost: if the script fails on all machines, none holds the virtual IP
    source: keepalived.conf(5), vrrp_script
  - set: {track_script: true}
    say: a track_script that checks the service
    how: on every machine, with your own check as the script. Put the first block before the vrrp_instance, and the second one
      inside it. Add enable_script_security to global_defs, then reload keepalived
    paste: "vrrp_script service {\n    script \"/usr/bin/pidof haproxy\"\n}\ntrack_script {\n    service\n}"
    for: [stays_down, outage]
    cost: a false alarm of the script causes a failover
    source: keepalived.conf(5), track_script

longest_timeout: {value: 3, source: OpenStack's Puppet module for Neutron ships it}
tunable: [advert_int]
tunable_on_request: [down_timer_adverts] # VRRP fixes it at 3
timing:
  advert_int: {}
  down_timer_adverts: {sensible: 3..10, cost: the VRRP standard fixes down_timer_adverts at 3}
  vrrp_script.fall: {sensible: 1..10}
  vrrp_script.rise: {sensible: 1..30, cost: a machine whose service has recovered can take over only later}
change:
  where: in each vrrp_instance on every machine
  then: reload keepalived on all machines at the same time. With vrrp_strict, down_timer_adverts also needs strict_mode off
  each: "{name} {value}"
  meanwhile:
    advert_int: with version 2, there are two masters until the last machine has the new advert_int
  ways:
    - {settings: [advert_int, down_timer_adverts], beside: ["vrrp_instance.*.virtual_router_id"], where: in the vrrp_instance on every machine}
    - settings: ["vrrp_script.*"]
      names: {vrrp_script.weight: weight, vrrp_script.interval: interval, vrrp_script.fall: fall, vrrp_script.rise: rise}
      where: in the vrrp_script on every machine
      then: reload keepalived

advice:
  - all machines should have different priorities, and that of the intended master should be 50 above the others
  - all machines should have the same advert_int, or with version 2 there are two masters
source: vrrp.c, vrrp_track.c, vrrp_parser.c and keepalived.conf(5) of keepalived 2.4.3

placeholders:
  INTERFACE: the `interface` of the instance
  ADDRESS: the virtual IP address
  PREFIX: its prefix length, such as 24
recovery_settings:
  use_vmac: {if: ["*.use_vmac", "*.use_ipvlan"], does: the virtual IP is on an interface that keepalived creates}
  dev: {if: "*.virtual_ipaddress.dev", does: the virtual IP can be on an interface other than the instance's}
  net_namespace: {does: the virtual IP is in a different network namespace}
recovery:
  - after: no_candidate
    recognise:
      say: No machine has the virtual IP, and the running ones have logged `Entering FAULT STATE`. Or the master keeps the virtual
        IP although its service is down.
      run: [ip address show dev <INTERFACE>]
    do:
      - On one machine, repair the service, script or interface that the log names; keepalived then takes over the virtual IP
        automatically.
      - If a master with a failed service keeps the virtual IP and a backup is healthy, stop keepalived on that master.
    tried_with: keepalived 2.2.7
    tried_versions: {keepalived: "2.2"}
    depends_on: {untried: [use_vmac, dev, net_namespace]}
    source: keepalived.conf(5), vrrp_script; vrrp.c of keepalived
  - after: two_leaders
    recognise:
      say: Two machines have the virtual IP, and the last state that both logged is `Entering MASTER STATE`. A dead keepalived
        leaves the virtual IP configured only if both of its processes were killed.
      run: [ip address show dev <INTERFACE>]
    do:
      - Allow VRRP traffic (IP protocol 112) between them again, or stop keepalived on one of them.
      - say: If keepalived is dead or hung on one machine, terminate it there, and remove the virtual IP.
        run: [ip address del <ADDRESS>/<PREFIX> dev <INTERFACE>]
      - say: If clients still reach the wrong machine, announce an IPv4 address from the master by gratuitous ARP, with the `arping`
          of iputils.
        run: [arping -U -c 3 -I <INTERFACE> <ADDRESS>]
    tried_with: keepalived 2.2.7
    tried_versions: {keepalived: "2.2"}
    depends_on: {untried: [use_vmac, dev, net_namespace]}
    source: keepalived.conf(5), on gratuitous ARP after two masters; vrrp.c of keepalived

import:
  programs: [keepalived]
  images: [keepalived]
  known_by: ["vrrp_instance.*", "global_defs.*", KEEPALIVED_PRIORITY]
  variables: [KEEPALIVED_]
  sections: ["vrrp_instance.*", global_defs]
  names: {tracked: track_script, tracked.interval: vrrp_script.interval, tracked.fall: vrrp_script.fall, tracked.rise: vrrp_script.rise,
    tracked.weight: vrrp_script.weight}
  common_words: [version, track_script]
  mentions: [priority]
  named_by: ["vrrp_instance.*.virtual_router_id"]
  members: {"vrrp_instance.*.unicast_peer": address}
  lists: others
  own_name: ["vrrp_instance.*.unicast_src_ip"]
  own_priority: vrrp_instance.*.priority
  priority_max: 255
  show: or import the files of all servers together
  numbers: else default
  no_effect:
    nopreempt: {"vrrp_instance.*.state & !global_defs.vrrp_strict=true": MASTER}
    preempt_delay: {vrrp_instance.*.state: MASTER}
  notes:
    tracked_too: the scenario models only the first script that the instance tracks
    tracked_too_early: keepalived ignores this script, because its vrrp_script is defined after the instance; move it before the
      instance
    "*include": settings in the included files also apply; paste them in
  rounds: {advert_int: {version: 3}}
  defaults:
    "@image=*osixia/*": usual
  elsewhere_if: ["*include"]
  minor: [version, down_timer_adverts, preempt_delay, track_script, vrrp_script.interval, vrrp_script.fall,
    vrrp_script.rise, vrrp_script.weight]
  outage: 5 * advert_int
  failure: crash
  priority_if: {"vrrp_instance.*.state=MASTER": 255}
  implies:
    - if: ["*.virtual_ipaddress=*:* & !vrrp_instance.*.version", "*.native_ipv6 & !vrrp_instance.*.version",
        "*.virtual_ipaddress=*:* & global_defs.vrrp_strict=true & !*.strict_mode"]
      set: {version: 3}
      because: the addresses are IPv6
    - if: ["*.strict_mode=true", "*.strict_mode=on", "global_defs.vrrp_strict=true & !*.strict_mode", "global_defs.vrrp_strict=on & !*.strict_mode"]
      set: {preempt_delay: 0, down_timer_adverts: 3}
      because: strict mode resets it
    - if: ["vrrp_instance.*.priority=255", "vrrp_instance.*.state=MASTER & !vrrp_instance.*.priority"]
      set: {nopreempt: false, preempt_delay: 0}
      because: this member has priority 255
    - {if: tracked.reverse=true, set: {track_script: false, vrrp_script.weight: 0}, because: the scenario does not model a script with `reverse`}
  must_fit:
    - equal: ["vrrp_instance.*.authentication.auth_pass"]
      length: 8
      among: ["vrrp_instance.*.virtual_ipaddress"]
      unless: ["*version=3", "*.virtual_ipaddress=*:*", global_defs.vrrp_strict, "*.strict_mode", "!*.auth_type & vrrp_instance.*",
        "*.auth_hmac.active_key"]
      kind: auth
    - equal: ["vrrp_instance.*.authentication.auth_type"]
      among: ["vrrp_instance.*.virtual_ipaddress"]
      unless: ["*version=3", "*.virtual_ipaddress=*:*", global_defs.vrrp_strict, "*.strict_mode", "*.auth_hmac.active_key"]
      kind: auth
    # A receiver verifies an advert with its own key of the sender's id. During a rotation, the members have several keys.
    - equal: ["vrrp_instance.*.auth_hmac.signing_key"]
      among: ["vrrp_instance.*.virtual_ipaddress"]
      and_among: ["vrrp_instance.*.auth_hmac.active_key"]
      say: the active key of `auth_hmac`
      kind: auth
    - equal: ["vrrp_instance.*.auth_hmac.active_key"]
      among: ["vrrp_instance.*.virtual_ipaddress"]
      unless: ["*.auth_hmac.other_keys"]
      kind: auth
    - {equal: ["vrrp_instance.*.virtual_router_id"], among: ["vrrp_instance.*.virtual_ipaddress"], kind: identity, if_new: true}
  left_out:
    reverse: {if: tracked.reverse=true, does: "the script's effect on the priority is reversed"}
    vrrp_sync_group: {if: "vrrp_sync_group.*", does: "the instances of a group fail over together, also for the scripts of the group"}
    track_script: {if: tracked_too, does: additional scripts can cause a failover}
    track_interface: {if: "vrrp_instance.*.track_interface*", does: a tracked interface that goes down can cause a failover}
    track_file: {if: "vrrp_instance.*.track_file*", does: a tracked file can cause a failover}
    track_process: {if: "vrrp_instance.*.track_process*", does: a tracked process that exits can cause a failover}
    track_bfd: {if: "vrrp_instance.*.track_bfd*", does: BFD can cause an earlier failover}
    dont_track_primary: the master keeps its state when its interface goes down
    init_fail: a script is considered failed until it has passed
    vrrp_startup_delay: a member waits after startup before it takes part in VRRP
    timer_expired_backup: a master that was stalled becomes a backup
    lower_prio_no_advert: a master does not respond at once to a lower-priority advertisement, so split brain lasts longer

covers: advertisements, priorities, preemption, a track script, and a virtual IP that stays configured while keepalived is hung or
  dead. The setting `priority` is cluster.priorities, where 100 is the default, too
leaves_out: several scripts, the run time of a script, sync groups, authentication, gratuitous ARP, and `state`, which changes
  nothing unless the priority is 255. Also the death of only one of keepalived's two processes, after which no second master
  appears; here, both die
