"""What the reference programs share. Each is correct, unless its option `bug` plants a bug.

The option `choice` selects a legal variant. tests/cli/conformance.sh tests the conformance suite with both.
"""

import sys
from typing import Any, Mapping, Sequence

import conclave


class Reference(conclave.Node):
    def has(self, switch: str) -> bool:
        return switch in (self.options["bug"], self.options["choice"])


def run(node_class: type[Reference], bugs: Mapping[str, str], choices: Sequence[str], options: Mapping[str, Any], **hello: Any) -> None:
    """`bugs` names the scripted test that finds each bug. With --bugs or --choices, this only prints that list."""
    if sys.argv[1:] == ["--bugs"]:
        print(*(f"{bug} {test}" for bug, test in bugs.items()), sep="\n")
    elif sys.argv[1:] == ["--choices"]:
        print("none", *choices, sep="\n")
    else:
        switches = {"bug": ["none", *bugs], "choice": ["none", *choices]}
        conclave.run(node_class, name="reference", options={**options, **switches}, **hello)
