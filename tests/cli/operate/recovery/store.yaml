# A user's own system, whose steps have every key, and texts that must stay text.
system: store
about: a store that uses Raft
algorithm: raft
versions: ["1.1", "1.30"]
import: {known_by: [members], members: {members: name=address}}
placeholders: {HOST: the survivor, FILE: a new file, UNUSED: in no command}
recovery_settings:
  vault: {default: "off", does: the file is encrypted}
recovery:
  - after: lost_quorum
    recognise: {say: It shows `no leader`., run: [store status <HOST>]}
    do:
      - Bring <b>members</b> back.
      - say: Save.
        run: ["store save <HOST> >'<FILE>'", "echo '```\n# no heading'"]
      - {warning: this loses writes., say: Restore., words: Restore the saved file., run: [store restore <FILE>]}
    tried_with: store 1.2
    tried_versions: {store: "1.2"}
    depends_on: {tried: [log-dir], untried: [vault]}
    source: its manual
