#!/usr/bin/env bash
# links.sh CONCLAVE [FOLDER]: every relative link in a page leads to a file, and its fragment to a heading of that file.
# FOLDER is an installed manual; without it, the pages are those of the sources.
source "$(dirname "$0")/../../library"
cd "${2:-$root}"
mapfile -t pages < <(find ./{README,CONTRIBUTING}.md ./{sim,algorithms,scenarios,analysis,cmake,results,tests} -name node_modules -prune -o -name '*.md' -print)

# Prints `heading PAGE FRAGMENT` with the fragment that GitHub derives, and `link PAGE FILE FRAGMENT`.
LC_ALL=C awk '
    /^ *```/ { code = !code; next }
    code { next }
    /^#+ / {
        fragment = tolower($0)
        sub(/^#+ /, "", fragment); gsub(/ /, "-", fragment); gsub(/[^a-z0-9_\200-\377-]/, "", fragment)
        print "heading", FILENAME, fragment
    }
    {
        rest = $0
        gsub(/`[^`]*`/, "", rest)
        for (; match(rest, /\]\([^):]+\)/); rest = substr(rest, after)) {
            after = RSTART + RLENGTH
            split(substr(rest, RSTART + 2, RLENGTH - 3), part, "#")
            file = FILENAME
            if (part[1] != "") { sub(/[^\/]*$/, "", file); file = file part[1] }
            while (sub(/\/[^\/.]+\/\.\.\//, "/", file)) continue
            print "link", FILENAME, file, part[2]
        }
    }' "${pages[@]}" | sort >"$work/found"

declare -A headings
links=0 broken=0
while read -r kind page target fragment; do
    if [ "$kind" = heading ]; then
        headings[$page#$target]=1
        continue
    fi
    links=$((links + 1))
    if [[ ! -e $target || ( -n $fragment && -z ${headings[$target#$fragment]:-} ) ]]; then
        echo "$page: the link to $target${fragment:+#$fragment} leads nowhere"
        broken=1
    fi
done <"$work/found"
[ $links -gt 0 ] || fail "no page has a link"
echo "$links links"
exit $broken
