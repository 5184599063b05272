#!/usr/bin/env bash
# beneath.sh CONCLAVE: the nodes see the `folder` of a server file beneath their own writes, and never change it.
# shellcheck disable=SC2016
source "$(dirname "$0")/../../compatibility/native/library"
mkdir -p app/{data/deep,moved/inner,full}
echo old | tee app/{kept,appended,removed,renamed,data/deep/file,moved/inner/file,full/file} >/dev/null
echo outside >sibling
ln -s data/deep/file app/link
cat >app/start <<'END'
#!/usr/bin/env -S python3 -S
import os, sys, time
def show(what): print(sys.argv[1], what, sorted(os.listdir()), repr(open("appended").read()), open("link").read().strip())
show("sees")
if not os.path.exists("mark"):
    assert open("../sibling").read() == "outside\n" and open("/conclave/kept").read() == "old\n"
    assert os.getcwd() == os.path.dirname(os.path.abspath(__file__)) and os.access("kept", os.W_OK)
    with open("appended", "a") as f: f.write(sys.argv[1])
    with open(os.path.abspath("link"), "w") as f: f.write("new")
    os.remove("removed"); os.rename("renamed", "mark"); os.rename("moved", "there"); os.mkdir("moved")
    assert os.listdir("moved") == [] and open("there/inner/file").read() == "old\n"
    try: os.rmdir("full")
    except OSError as e: print(e.strerror)
    os.sync()
print("I lead")
time.sleep(99)
END
chmod +x app/start
cp -a app before
serves './start ${node}' 'folder: app' 'nodes: 2' "environment: {PATH: '$work/bin:/usr/bin'}"
tries 0 --set cluster.nodes=2 --set 'faults=[{at: 1s, for: 1s, crash: n1}, {at: 3s, wipe: n1}]'
fresh="\['appended', 'data', 'full', 'kept', 'link', 'moved', 'removed', 'renamed', 'start'\] 'old.n' old"
matches "^0.* n2 sees $fresh" "^3.* n1 sees $fresh" 'Directory not empty' \
    "^2.* n1 sees \['appended', 'data', 'full', 'kept', 'link', 'mark', 'moved', 'start', 'there'\] 'old.nn1' new"
omits Traceback
diff -r before app || fail 'the folder has changed'

tries 2 && says '`nodes: 2`, but the cluster has 1'
serves 'sleep 9' 'folder: missing' && tries 2 && says 'trial.yaml:6:9' 'cannot find the folder `missing`'
serves 'sleep 9' 'folder: sibling' && tries 2 && says 'Not a directory'
serves 'sleep 9' 'nodes: 0' && tries 2 && says 'from 1 to 32'
serves 'sleep 9' 'nodes: 1' 'overrides: {n2: {command: sleep 8}}' && tries 2 && says 'unknown node n2'
echo "the folder shows through"
