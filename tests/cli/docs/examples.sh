#!/usr/bin/env bash
# examples.sh CONCLAVE [--write] [PAGE…]: runs the examples of the project's pages, and compares what they print.
#
# A page is a README.md, CONTRIBUTING.md, or in analysis/manual. Its blocks
#     ```yaml NAME      are written to the file NAME, so that later commands of the page can use the file; so are ```log NAME
#     ```python NAME    are appended to the file NAME, and so are ```sql NAME
#     ```console        hold lines `$ COMMAND`, each followed by what the command prints
# In the printed text, a line `…` stands for any number of lines. With --write, the printed text is replaced by today's,
# except where it holds such a line. Every page runs in a folder of its own, with `build/conclave`, `scenarios`
# and, if its commands read them, `tests/data/logs`; other pages have a suite of their own in `tests`.
source "$(dirname "$0")/../../library"
shift
write=0
if [ "${1:-}" = --write ]; then
    write=1
    shift
fi
cd "$root"
pages=("$@")
if [ ${#pages[@]} -eq 0 ]; then
    mapfile -t pages < <(find . -path './build*' -prune -o -name node_modules -prune -o \
        \( -name README.md -o -path ./CONTRIBUTING.md -o -path './analysis/manual/*.md' \) -print | LC_ALL=C sort)
fi
mkdir "$work/bin"
ln -s "$conclave" "$work/bin/conclave"
export PATH=$work/bin:$PATH LC_ALL=C.UTF-8 GIT_CONFIG_GLOBAL=$work/gitconfig
printf '[user]\nname = test\nemail = test@localhost\n' >"$GIT_CONFIG_GLOBAL"
failed=0 commands=0 page='' folder=''

# matches EXPECTED PRINTED: whether the files agree, `…` lines standing for any lines.
agrees() {
    awk '
        NR == FNR { expected[++wanted] = $0; next }
        { printed[++count] = $0 }
        END {
            # The text before a gap must follow as soon as it can; the last piece must end the text.
            at = 1
            for (i = 1; i <= wanted; i++) {
                if (expected[i] != "…") {
                    if (printed[at] != expected[i] || at > count) exit 1
                    at++
                    continue
                }
                for (size = 0; i + size < wanted && expected[i + size + 1] != "…"; size++) continue
                if (size == 0) { at = i == wanted ? count + 1 : at; continue }
                first = i + size == wanted ? count - size + 1 : at
                if (first < at) exit 1
                for (; first + size - 1 <= count; first++) {
                    for (same = 0; same < size && printed[first + same] == expected[i + 1 + same]; same++) continue
                    if (same == size) break
                }
                if (first + size - 1 > count) exit 1
                at = first + size
                i += size
            }
            exit at != count + 1
        }' "$1" "$2"
}

# run_example LINE: runs $work/command; compares with $work/expected, and leaves in $work/text what the page should say.
run_example() {
    local status=0
    commands=$((commands + 1))
    (cd "$folder" && bash "$work/command") >"$work/printed" 2>&1 </dev/null || status=$?
    cp "$work/expected" "$work/text"
    if agrees "$work/expected" "$work/printed"; then return; fi
    if [ $write -eq 1 ] && ! grep -qx '…' "$work/expected"; then
        cp "$work/printed" "$work/text"
        return
    fi
    printf '%s:%s: prints something else (status %s): %s\n' "$page" "$1" "$status" "$(cat "$work/command")"
    diff "$work/expected" "$work/printed" | head -40 || true
    failed=1
}

# Goes through one page, line by line, and writes it again to $work/page.
run_page() {
    local line number=0 inside='' started=0
    folder=$work/folder
    rm -rf "$folder"
    mkdir -p "$folder/build" "$folder/tests/data"
    ln -s "$conclave" "$folder/build/conclave"
    ln -s "$root/scenarios" "$folder/scenarios"
    if grep -q '^\$ .*tests/data/logs' "$page"; then ln -s "$root/tests/data/logs" "$folder/tests/data/logs"; fi
    : >"$work/page"
    finish() {
        if [ $started -gt 0 ]; then
            run_example $started
            cat "$work/text" >>"$work/page"
        fi
        started=0
    }
    while IFS= read -r line; do
        number=$((number + 1))
        case $inside:$line in
            :'```yaml '* | :'```log '*) inside=${line#* } && mkdir -p "$(dirname "$folder/$inside")" && : >"$folder/$inside" ;;
            :'```python '* | :'```sql '*) inside=${line#* } ;;
            :'```console') inside=console ;;
            :*) ;;
            console:'```') finish && inside='' ;;
            *:'```') inside='' ;;
            console:'$ '*)
                finish
                started=$number
                printf '%s\n' "${line#'$ '}" >"$work/command"
                : >"$work/expected"
                ;;
            console:*)
                printf '%s\n' "$line" >>"$work/expected"
                continue
                ;;
            *) printf '%s\n' "$line" >>"$folder/$inside" ;;
        esac
        printf '%s\n' "$line" >>"$work/page"
    done <"$page"
    if [ $write -eq 1 ] && ! cmp -s "$work/page" "$page"; then
        cp "$work/page" "$page"
        echo "$page: written again"
    fi
}

for page in "${pages[@]}"; do run_page; done
[ $commands -gt 0 ] || fail "no page has an example"
echo "$commands examples in ${#pages[@]} pages"
exit $failed
