# A user's own system, whose steps have every key, and texts that must stay text.
system: store
about: a store that uses Raft
algorithm: raft
placeholders: {HOST: the survivor, FILE: a new file, UNUSED: in no command}
recovery:
  - after: lost_quorum
    recognise: {say: It shows `no leader`., run: [store status <HOST>]}
    do:
      - Bring <b>members</b> back.
      - say: Save.
        run: ["store save <HOST> >'<FILE>'", "echo '```\n# no heading'"]
      - {warning: this loses writes., say: Restore., run: [store restore <FILE>]}
    tried_with: store 1.2
    source: its manual
