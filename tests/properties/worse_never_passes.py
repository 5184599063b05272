"""worse_never_passes.py CONCLAVE CASES: draws scenarios whose gate fails, and makes each of them worse.

`sweep` must still fail, and `compare --against` must not find something better unless it also finds something worse.
The cases take the algorithms and the kinds of sabotage in turn.
"""
import json
import random
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any

Scenario = dict[str, Any]
CONCLAVE = sys.argv[1]
SEEDS = '1..12'
GATES = ['{metric} < {limit}', 'not ({metric} >= {limit})', '{metric} < {limit} and safety_violations == 0']


def conclave(*words: str, scenario: Scenario | None = None) -> tuple[int, Any]:
    """The exit status and the answer, which is None if the program refuses the command."""
    done = subprocess.run([CONCLAVE, *words, '--json'], input=json.dumps(scenario), capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1, 2), f'{words}: status {done.returncode}: {done.stderr}'
    return done.returncode, json.loads(done.stdout) if done.returncode < 2 else None


def sweep(scenario: Scenario, database: str, *words: str) -> tuple[int, Any]:
    return conclave('sweep', '-', '--seeds', SEEDS, '--jobs', '1', '--db', database, *words, scenario=scenario)


def time(seconds: float) -> str:
    return f'{round(seconds * 1e6)}us'


def seconds_of(text: str) -> float:
    return int(text[:-2]) / 1e6


def draw(dice: random.Random, algorithm: dict[str, Any]) -> Scenario:
    """The times follow the algorithm's usual failover, and the limit is far below it."""
    failover = algorithm['failover_s']
    at = failover * dice.uniform(4, 6)
    metric = dice.choice(['downtime.max', 'downtime.p99', 'downtime.mean', 'failover_time.max'])
    return {
        'scenario': 'gate', 'algorithm': algorithm['name'], 'duration': time(at + 12 * failover),
        'cluster': {'nodes': dice.choice([3, 5])},
        'faults': [{'at': time(at), 'for': time(failover * dice.uniform(4, 6)), dice.choice(['crash', 'pause']): 'leader'}],
        'expect': [dice.choice(GATES).format(metric=metric, limit=time(failover / 20))],
    }


# ---- Each kind of sabotage changes the scenario, and returns options for the sweep ----

def longer_timeouts(dice: random.Random, scenario: Scenario, _events: int) -> list[str]:
    factor = dice.choice([10, 30, 100])
    options = conclave('describe', scenario['algorithm'])[1]['options']
    scenario[scenario['algorithm']] = {
        option['name']: re.sub(r'[0-9]+(\.[0-9]+)?', lambda number: f'{float(number[0]) * factor:.0f}', option['default'])
        for option in options if option['type'].startswith('duration') and option['default'][0].isdigit()}
    return []


def endless_fault(dice: random.Random, scenario: Scenario, _events: int) -> list[str]:
    at = scenario['faults'][0]['at']
    del scenario['faults'][0]['for']
    scenario['faults'].insert(0, {'at': dice.choice(['0s', at]), 'crash': 'all'})
    return []


def shorter_run(dice: random.Random, scenario: Scenario, _events: int) -> list[str]:
    scenario['duration'] = time(seconds_of(scenario['faults'][0]['at']) * dice.choice([0.9, 1.001, 1.1]))
    return []


def fewer_events(dice: random.Random, _scenario: Scenario, events: int) -> list[str]:
    return ['--max-events', str(max(1, int(events * dice.uniform(0.05, 0.4))))]


SABOTAGES: list[Callable[[random.Random, Scenario, int], list[str]]] = [longer_timeouts, endless_fault, shorter_run, fewer_events]


def try_case(number: int, algorithms: list[dict[str, Any]], folder: str) -> list[str] | None:
    """What went wrong. None: the gate does not fail at first, or the program refuses the worse scenario."""
    dice = random.Random(number)
    scenario = draw(dice, algorithms[number % len(algorithms)])
    old, new = f'{folder}/old.db', f'{folder}/new.db'
    if sweep(scenario, old)[0] != 1:
        return None
    sabotage = SABOTAGES[(number + number // len(algorithms) * (len(algorithms) + 1)) % len(SABOTAGES)]
    words = sabotage(dice, scenario, conclave('run', '-', scenario=scenario)[1]['events'])
    status = sweep(scenario, new, *words)[0]
    if status == 2:
        return None
    wrong = ['the sweep passes'] if status == 0 else []
    for metrics in [], ['--metric', 'downtime.max', '--metric', 'lost_time']:
        figures = conclave('compare', new, '--against', old, *metrics)[1]['variants'][0]['figures']
        results = {figure['result'] for figure in figures}
        if 'better' in results and 'worse' not in results:
            wrong.append(' '.join(['--against', *metrics, 'finds only gains']))
    return [f'case {number}, {sabotage.__name__}: {"; ".join(wrong)}: {json.dumps(scenario)} {" ".join(words)}'] if wrong else []


def main() -> int:
    cases = int(sys.argv[2])
    algorithms = [a for a in conclave('list', 'algorithms')[1]['algorithms'] if a.get('failover_s')]
    tried = failed = 0
    for number in range(cases):
        with tempfile.TemporaryDirectory() as folder:
            wrong = try_case(number, algorithms, folder)
        tried += wrong is not None
        failed += bool(wrong)
        for line in wrong or []:
            print(line)
    print(f'{failed} of {tried} sabotaged gates turned green; {cases - tried} more cases did not apply')
    return 1 if failed > 0 or 2 * tried < cases else 0


sys.exit(main())
