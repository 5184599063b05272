#!/usr/bin/env bash
# core: link the core alone and with each optional part, and run the demo with the core alone
# All combinations share their objects. So after another build, this takes seconds.
source tests/tools/checks/library

need "${test_packages[@]}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Configures a new folder, and prints how it would compile each file.
compiler_calls() { # options for cmake
    configure_release "$work/build" -DCONCLAVE_{TESTS,LTO,ETCD}=OFF -DCMAKE_EXPORT_COMPILE_COMMANDS=ON "$@"
    grep '"command":' "$work/build/compile_commands.json" | grep -v analysis/parts.c | sort
}

# Here, pkg-config knows only the libraries of the core.
for library in sqlite3 libfyaml libutf8proc; do cp "$(pkg-config --variable=pcfiledir $library)/$library.pc" "$work"; done
PKG_CONFIG_LIBDIR=$work compiler_calls -DCONCLAVE_{OPERATE,REAL_CODE}=OFF >"$work/core"
compiler_calls >"$work/whole"
! grep -E ' -c [^ ]*/analysis/(operate|patterns|program)/' "$work/core" || die "the core compiles an optional part"
! comm -23 "$work/core" "$work/whole" | grep . || die "an optional part changes these objects of the core"

[ -f build/build.ninja ] || configure_release build -DCONCLAVE_LTO=OFF
cmake --build build --target core_alone core_with_operate core_with_real_code >&2
! readelf --dynamic build/core_alone | grep -E 'NEEDED.*lib(pcre2|z\.|raft)' || die "the core needs this library"
bash cmake/commands/story build/core_alone "$work/demo"

names_option() { # option of CMake, then a command
    local said status=0
    said=$("${@:2}" 2>&1) || status=$?
    [[ $status = 2 && $said == *"-D$1=ON"* ]] || die "${*:2}: status $status: $said"
}
for program in build/core_{alone,with_real_code}; do
    for command in import logs probe review survive tune; do names_option CONCLAVE_OPERATE "$program" $command; done
done
for program in build/core_{alone,with_operate}; do
    names_option CONCLAVE_REAL_CODE "$program" run quickstart --program true
    names_option CONCLAVE_REAL_CODE "$program" run quickstart --set algorithm=libraft
    names_option CONCLAVE_REAL_CODE "$program" describe go_module
    names_option CONCLAVE_REAL_CODE "$program" list servers
    names_option CONCLAVE_REAL_CODE "$program" list servers --json
done
for program in build/core_{alone,with_operate,with_real_code}; do # each has a topic, or names its option
    for topic in $({ build/core_with_operate list topics && build/core_with_real_code list topics; } | awk '/^  [a-z]/ { print $1 }' | sort -u); do
        "$program" describe "$topic" &>/dev/null || names_option CONCLAVE_OPERATE "$program" describe "$topic"
    done
done
names_option CONCLAVE_OPERATE build/core_alone describe log_rules --json
[[ $(build/core_alone list) == *"NAME.yaml"$'\n'"  not built in"* ]] || die "list does not say why it has no servers"
build/core_with_operate import --system etcd -o "$work/etcd.yaml"
build/core_alone check "$work/etcd.yaml"
build/core_with_real_code describe go_module

# An output replaces only an earlier output of its kind. That rule needs no optional part.
keeps_file() { # a command
    local said status=0
    said=$("$@" 2>&1) || status=$?
    [[ $status = 2 && $said == *"would replace"* ]] || die "$*: status $status: $said"
}
printf 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n' | tee "$work/zoo.cfg" >"$work/original"
ln -s zoo.cfg "$work/link.svg"
for program in build/core_{alone,with_real_code}; do
    keeps_file "$program" report "$work/demo/choose.db" -o "$work/zoo.cfg"
    keeps_file "$program" run quickstart --trace "$work/zoo.cfg"
    keeps_file "$program" timeline quickstart -o "$work/link.svg"
    ! "$program" run quickstart --db "$work/zoo.cfg" &>/dev/null || die "$program takes a configuration for a database"
    cmp "$work/zoo.cfg" "$work/original"
    # The second program finds the outputs of the first.
    "$program" run quickstart --quiet --db "$work/again.db" --junit "$work/again.xml"
    "$program" plot "$work/again.db" -o "$work/again.gp" --csv "$work/again.CSV"
    "$program" shrink quickstart --for 'leader_changes > 0' -o "$work/again.yaml" >/dev/null
done
