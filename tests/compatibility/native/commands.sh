#!/usr/bin/env bash
# How a server file becomes a command, and what a run leaves behind.
source "$(dirname "$0")/library"

# ---- Only white space in the file separates arguments ----
mkdir 'a b'
echo 'printf "[%s]" "${0##*/a }" "$@"; echo; sleep 99' >'a b/show.sh'
serves 'sh ${here}/show.sh  ${peers} ${nodes:-n ${node}} ${peers}'
cp trial.yaml 'a b/S.YAML'
ends_with 0 run one.yaml --program 'a b/S.YAML' --trace -
says 'prints [b/show.sh][-n][n1]' && omits '\[\]' warning

serves "echo 'a b'" 'overrides: {n1: {start_at: 1s}}' 'expected_exits: [a b]'
tries 0,1 && says "prints 'a b'" 'trial.yaml:2:10: warning: no shell reads this command'
[ "$(grep -c warning: err)" = 1 ] || fail 'the warning repeats'
serves "[sh, -c, \"echo 'a b'; sleep 99\"]"
tries 0 && says 'prints a b' && omits warning

# ---- A file ends as YAML says; a variable has no final newline ----
serves "[sh, -c, 'wc -c clip strip keep first; echo \"[\$V]\"; sleep 99']" 'environment:' '  V: |' '    v' \
    'files:' '  clip: |' '    ${node}' '  strip: |-' '    ab' '  keep: |+' '    ab' '' 'first_files:' '  first: |' '    ab'
tries 0 && says '3 clip' '2 strip' '4 keep' '3 first' 'prints [v]'

# ---- Reports are UTF-8, whatever a server prints ----
printf '%s\n' 'echo I lead; sleep 2' "printf 'bad \\377 byte\\n'; exit 3" >bytes.sh
serves 'sh ${here}/bytes.sh'
ends_with 1 run one.yaml --program trial.yaml --set 'expect=[elections < 99]' --json --junit junit.xml
is 'untested.servers[0].last_line' $'bad \xef\xbf\xbd byte'
python3 -c 'import sys; [open(name, encoding="utf-8").read() for name in sys.argv[1:]]' out junit.xml

# ---- A signal ends the run, and removes its folder ----
mkdir temporary
serves "[sh, -c, 'while sleep 1; do :; done']"
TMPDIR=$work/temporary python3 - <<'END' || fail 'a signal is not handled'
import glob, os, signal, subprocess, time
for number in signal.SIGINT, signal.SIGTERM:
    run = subprocess.Popen("conclave run one.yaml --program trial.yaml --set duration=1000h".split(),
                           preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
    while not glob.glob("temporary/conclave-run-*/*") and run.poll() is None:
        time.sleep(0.01)
    run.send_signal(number)
    assert run.wait() == -number and not os.listdir("temporary"), (run.returncode, os.listdir("temporary"))
END
echo "commands work"
