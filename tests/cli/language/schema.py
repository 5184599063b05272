"""schema.py CONCLAVE: the JSON schema accepts what the program accepts, as an editor reads it.

PyYAML stands for other YAML tools: a value that only Conclave reads as one text fails here.
"""
import json
import pathlib
import re
import subprocess
import sys

try:
    import yaml
    from jsonschema import Draft7Validator
except ImportError as missing:
    print(f"skipped: python3-{missing.name} is not installed")
    sys.exit(77)

conclave = sys.argv[1]
root = pathlib.Path(__file__).parents[3]
schema = json.loads(subprocess.run([conclave, "describe", "schema"], check=True, capture_output=True).stdout)
validator = Draft7Validator(schema)
failures = 0


def fail(where, why):
    global failures
    failures += 1
    print(f"{where}: {why}")


def program_says(text):
    """What `conclave check` says about a scenario: nothing if it is right."""
    run = subprocess.run([conclave, "check", "-"], input=text, capture_output=True, text=True, cwd=root / "scenarios")
    return run.stderr if run.returncode == 2 else ""


def errors_in(text):
    found = validator.iter_errors(yaml.safe_load(text))
    return [f"{'.'.join(map(str, error.absolute_path))}: {error.message[:200]}" for error in found]


def check_scenario(where, text):
    refusal = "" if text.startswith("extends:") else program_says(text)  # the base is not here
    if "built without" in refusal or "plug-in" in refusal:
        return
    if refusal:
        fail(where, f"the program refuses it: {refusal}")
    for error in errors_in(text):
        fail(where, error)


def check_defaults(part, where):
    """Every default must fit its own key."""
    if isinstance(part, list):
        for index, item in enumerate(part):
            check_defaults(item, f"{where}[{index}]")
    if not isinstance(part, dict):
        return
    if "default" in part and "description" in part:
        for error in validator.evolve(schema=part).iter_errors(part["default"]):
            fail(where, f"the default does not fit: {error.message[:200]}")
    for name, inner in part.items():
        check_defaults(inner, f"{where}.{name}" if name != "properties" else where)


Draft7Validator.check_schema(schema)
if schema["$schema"] != "http://json-schema.org/draft-07/schema#":
    fail("$schema", schema["$schema"])
check_defaults(schema["properties"], "schema")

shipped = [file for file in sorted((root / "scenarios").rglob("*.yaml")) if "systems" not in file.parts]
for file in shipped:
    if errors_in(file.read_text()):  # else it is enough that the test `error_messages` asks the program, which takes long
        check_scenario(file.relative_to(root), file.read_text())
examples = 0
for page in [root / "README.md", *sorted(root.glob("[a-z]*/README.md"))]:
    for name, text in re.findall(r"^```yaml ?(\S*)\n(.*?)^```$", page.read_text(), re.M | re.S):
        if re.search(r"^duration:", text, re.M):
            examples += 1
            check_scenario(f"{page.relative_to(root)} {name}", text)

RIGHT = "duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"
for text in ["raft: {pre_vote: True}", "raft: {pre_vote: etcd}", "faults:", "network:", "network: {latency: 0}",
             "expect: [elections > 1, sometimes: split_votes > 0]", "chaos: {faults: 3, kinds: [crash]}",
             "chaos: {faults: 3, kinds: all}", "faults: [{at: 5s, for: 1s, partition: [[n1], [n2, n3]]}]",
             "variants: [{name: a, set: {raft.pre_vote: true}}, {name: b}]", "network: {loss: 0.5}",
             "steps: [{crash: n1, as: first}]", "x-pause: &p {for: 2s, pause: leader}\nfaults: [{<<: *p, at: 15s}]",
             ".slow: &slow 5ms\nnetwork: {latency: *slow}"]:
    check_scenario(text, RIGHT + text)
SYSTEM = RIGHT.replace("algorithm: raft", "system: etcd")
check_scenario("system", SYSTEM + "etcd: {election-timeout: 2000, heartbeat-interval: 50ms, pre-vote: false, quorum: 3}")
if not errors_in(SYSTEM + "etcd: {election-timeot: 2000}") or not errors_in(RIGHT.replace("algorithm: raft", "")):
    fail("system", "the schema accepts a wrong setting, or a scenario without an algorithm")
for text in ["raft: {prevote: true}", "raft: {pre_vote: 3}", "network: {latency: 5}", "network: {loss: 5}", "faults: 3",
             "settle: 10", "seed: first", "networks: {}", "faults: [{at: 5, crash: leader}]",
             "variants: [{nam: a}]", "workload: {kind: 3}", "network: {x-slow: 5ms}", "x_slow: 5ms", "ax-slow: 5ms"]:
    if not program_says(RIGHT + text):
        fail(text, "the program accepts it")
    if not errors_in(RIGHT + text):
        fail(text, "the schema accepts it, but the program does not")

print(f"{len(shipped)} scenarios, {examples} examples, {failures} failures")
sys.exit(failures > 0)
