#!/usr/bin/env bash
# The notebook of the recipes has ten lines, and shows a table and a plot, also when it runs a second time.
source "$(dirname "$0")/../../library"
needs gnuplot
for python in python3 /usr/bin/python3 ''; do
    [ -n "$python" ] || skip "pandas or IPython is not installed"
    ! $python -c 'from importlib.util import find_spec as find; assert find("pandas") and find("IPython")' 2>/dev/null || break
done
cd "$work"
mkdir bin
ln -s "$conclave" bin/conclave
awk '/^```/ { inside = $0 == "```python notebook.py"; next } inside' "$root/analysis/manual/recipes.md" >notebook.py
lines=$(wc -l <notebook.py)
((lines > 0 && lines <= 10)) || fail "the notebook has $lines lines"

PATH=$work/bin:$PATH $python - >out 2>err <<'END' || fail "the notebook fails"
import IPython.display

IPython.display.display = lambda shown: print(getattr(shown, "data", shown))
for _ in range(2):
    exec(open("notebook.py").read(), {})
END
matches '^name +availability +elections$' '^bully +0\.[0-9]+ +[0-9.]+$' '^lease +0\.' '^raft +0\.' '^<svg'
