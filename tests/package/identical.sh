#!/usr/bin/env bash
# identical.sh [BUILD TYPE [TARGET…]]: builds the program and its libraries in two different folders. All bytes must be
# the same. Little optimisation is enough, because names of folders and random numbers get in at any level.
source "$(dirname "$0")/../library"
cd "$root"
folders=(one "another, longer name")
type=${1:-Release}
shift || true
for folder in "${folders[@]}"; do
    mkdir -p "$work/$folder/source"
    cp -r CMakeLists.txt LICENSE cmake sim algorithms scenarios analysis results tests "$work/$folder/source"
done
for folder in "${folders[@]}"; do
    cmake -S "$work/$folder/source" -B "$work/$folder/build" -G Ninja -DCMAKE_BUILD_TYPE="$type" \
        -DCMAKE_C_FLAGS_RELEASE="-O1 -DNDEBUG" \
        -DCONCLAVE_TESTS=OFF -DCONCLAVE_ETCD=OFF > "$work/log"
    cmake --build "$work/$folder/build" --target "${@:-conclave}" conclave_public > "$work/log" || { tail -20 "$work/log"; exit 1; }
    # gcc's own form of the code names the folders. The packages do not contain it.
    (cd "$work/$folder/build" && strip -D --strip-debug --remove-section='.gnu.lto_*' ./*.a \
        && find . public -maxdepth 1 -name conclave -o -name '*.a' | sort | xargs sha256sum) > "$work/$folder/digests"
done
diff "$work/one/digests" "$work/another, longer name/digests" || fail "the folder changes the build"
echo "two folders, the same bytes: $(wc -l < "$work/one/digests") files"
