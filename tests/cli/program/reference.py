"""What the reference programs share. Each is correct, unless its argument names a bug.

The argument can also name a legal choice. tests/cli/program/conformance_finds_bugs.sh tests the conformance suite with both.
"""

import sys
from collections.abc import Mapping, Sequence
from typing import Any

import conclave


class Reference(conclave.Node):
    def has(self, switch: str) -> bool:
        return switch in sys.argv


def run(node_class: type[Reference], bugs: Mapping[str, str], choices: Sequence[str], options: Mapping[str, Any], **hello: Any) -> None:
    """`bugs` names the scripted test that finds each bug. With --bugs or --choices, this only prints that list."""
    if sys.argv[1:] == ["--bugs"]:
        print(*(f"{bug} {test}" for bug, test in bugs.items()), sep="\n")
    elif sys.argv[1:] == ["--choices"]:
        print("none", *choices, sep="\n")
    elif set(sys.argv[1:]) <= {"none", *bugs, *choices}:
        conclave.run(node_class, name="reference", options=options, **hello)
    else:
        sys.exit("unknown switch; --bugs and --choices list them")
