# Every option of vrrp in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: vrrp
vrrp:
  advert_int: 1s
  down_timer_adverts: 3
  version: 2
  preempt: true
  preempt_delay: 0s
  track_script: false
  script_interval: 1s
  script_fall: 1
  script_rise: 1
  script_bonus: 0
  script_penalty: 0
variants:
  - {name: defaults}
  - {name: version 3, set: {vrrp.version: 3}}
  - {name: preempt false, set: {vrrp.preempt: false}}
  - {name: track_script true, set: {vrrp.track_script: true}}
