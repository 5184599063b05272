#!/usr/bin/env bash
# replay_corrections.sh CONCLAVE: `replay` tells corrected results from other differences.
source "$(dirname "$0")/../../library"
cd "$work"
echo '{algorithm: kafka_controller, cluster: {nodes: 5}, duration: 12s}' >calm.yaml

# Version 0.7.0 could count too few messages in an election. The runs 1, 3 and 5 still have the same events.
cat "$root/tests/data/databases/0.7.0/runs.db" >old.db
sqlite3 old.db 'UPDATE election SET messages = messages - 1 WHERE run_id = 3'
ends_with 0 replay old.db 3
says 'election.messages differs' 'version 0.12.0 changed this column' 'run 3 agrees'

# A metric that no version has corrected counts, and so does an event.
sqlite3 old.db "UPDATE metric SET value = 240 WHERE run_id = 5 AND name = 'messages'"
ends_with 1 replay old.db 5
says 'messages: stored 240'
ends_with 1 replay old.db 9
says 'version 0.7.0 stored it' 'the first event that differs'

# The other columns still count, and so do messages that were stored after their last correction.
sqlite3 old.db "UPDATE run SET version = '0.14.0' WHERE id = 1"
sqlite3 old.db 'UPDATE election SET candidates = 9 WHERE run_id = 3; UPDATE election SET messages = 999 WHERE run_id = 1'
ends_with 1 replay old.db 3
says '9 candidates'
ends_with 1 replay old.db 1
says '999 messages' 'the trace is the same'
omits 'rows of the database'

# Within one build, only an edit explains a difference.
ends_with 0 run calm.yaml --db new.db
sqlite3 new.db 'UPDATE election SET messages = 999'
ends_with 1 replay new.db 1
says 'rows of the database were changed'
