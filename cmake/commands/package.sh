#!/usr/bin/env bash
# package [--no-playground] [KIND…]: build wheels, archives and a Debian package
# The result is in build/packages. The same commit gives the same bytes. Without a KIND, it builds all that this machine can.
#   `native'   a wheel and an archive for this machine; built on Debian 12, they need only glibc 2.34
#   `aarch64'  the same for Linux on Arm, by cross-compiling with clang on Debian
#   `deb'      the Debian package, which uses the system's libraries
# --no-playground leaves out the page of `conclave playground', which needs clang and npm.
source cmake/commands/library

CONCLAVE_CACHE= # ccache changes the paths that the program contains
work=build-package out=build/packages fyaml=$PWD/build-playground/yaml
libraries='sqlite3:sqlite3:libsqlite3-dev libutf8proc:utf8proc:libutf8proc-dev libpcre2-8:pcre2-8:libpcre2-dev zlib:z:zlib1g-dev'
deb_packages=("dpkg-dev:the Debian package" "file:the Debian package")
cross_packages=({clang-22,lld-22,llvm-22,{libc6,libgcc-12}-dev-arm64-cross}":the packages for Arm"
    "qemu-user-static:the manual pages of the packages for Arm")

kinds=' ' playground=true chosen=true
for word in "$@"; do
    case $word in
        native | aarch64 | deb) kinds+="$word " ;;
        --no-playground) playground=false ;;
        *) say "bootstrap: unknown argument \`$word'; the kinds of packages are native, aarch64 and deb" && exit 2 ;;
    esac
done
is_debian() { has_program dpkg-deb >/dev/null; }
is_asked() { [[ $kinds == *" $1 "* ]]; }

# A kind that the user has named must succeed. The others are left out with a note.
leave_out() { # kind
    if $chosen; then die "this machine cannot build the packages \`$1'"; fi
    say "The packages \`$1' are left out."
    kinds=${kinds/ $1 / }
}

# The playground's build uses the same folder.
download_libfyaml() { quietly "Downloading the source of libfyaml" cmake/libfyaml/build "$fyaml"; }

has_static_libraries() {
    local library module name package
    for library in $libraries; do
        IFS=: read -r module name package <<<"$library"
        [ -f "$(pkg-config --variable=libdir "$module")/lib$name.a" ] && [ -f "/usr/share/doc/$package/copyright" ] || return 1
    done
    download_libfyaml
}

pack() { # build folder, generator
    rm -rf "$1/packed"
    cpack --config "$1/CPackConfig.cmake" -G "$2" -B "$1/packed" >&2
    rm -rf "$1/packed/_CPack_Packages"
    [ "$2" != TGZ ] || python3 -B cmake/wheel/backend.py "$1"/packed/*.tar.gz "$out"
    mv "$1"/packed/* "$out"
}

# A profile is of no use here, because the training would have to run in the emulator.
build_for_arm() {
    local root=$PWD/$work/arm64/root tuple=aarch64-linux-gnu
    PKG_CONFIG_PATH='' PKG_CONFIG_LIBDIR=$root/usr/lib/$tuple/pkgconfig PKG_CONFIG_SYSROOT_DIR=$root \
        PKG_CONFIG_ALLOW_SYSTEM_CFLAGS=1 PKG_CONFIG_ALLOW_SYSTEM_LIBS=1 \
        configure_release $work/aarch64 "${options[@]}" -DCONCLAVE_PORTABLE=ON -DCONCLAVE_WERROR=OFF \
        -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 -DCMAKE_C_COMPILER=clang-22 \
        -DCMAKE_C_COMPILER_TARGET=$tuple -DCMAKE_{EXE,SHARED,MODULE}_LINKER_FLAGS=-fuse-ld=lld \
        "-DCMAKE_CROSSCOMPILING_EMULATOR=qemu-aarch64-static;-L;/usr/$tuple"
    cmake --build $work/aarch64 >&2
}

if [ "$kinds" = ' ' ]; then
    kinds=' native ' chosen=false
    if is_debian; then kinds+='deb '; fi
    if is_debian && [ "$(uname -m)" != aarch64 ]; then kinds+='aarch64 '; fi
fi
if is_asked aarch64 && [ "$(uname -sm)" = 'Linux aarch64' ]; then kinds=${kinds/ aarch64 / native }; fi

need "${build_packages[@]}" "python3:the wheel"
if is_asked deb; then { is_debian && want "${deb_packages[@]}"; } || leave_out deb; fi
if is_asked aarch64; then
    { is_debian && want "${cross_packages[@]}" && quietly "Downloading the libraries for Arm" \
        download_for arm64 $work/arm64 libsqlite3-dev libfyaml-dev libutf8proc-dev libpcre2-dev zlib1g-dev \
        && download_libfyaml; } || leave_out aarch64
fi
rm -f build-playground/playground.html # a page from other sources would play other runs
# The playground's tools are looked for here, where they go into the user's cache.
if $playground && ! { want "${playground_packages[@]}" "${page_packages[@]}" && ./bootstrap playground; }; then
    say "The packages lack the page that \`conclave playground' fills in. To get it, install what is missing above," \
        "then repeat \`./bootstrap package'."
fi

export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
options=(-DCONCLAVE_TESTS=OFF -DCONCLAVE_QUICK=OFF -DCMAKE_INSTALL_LIBDIR=lib -DCMAKE_INSTALL_RPATH_USE_LINK_PATH=ON
    "-DCONCLAVE_FYAML_DOWNLOAD=$fyaml")
rm -rf $out
mkdir -p $out
if is_asked deb; then
    build_for_speed $work/native "${options[@]}" -DCONCLAVE_PORTABLE=OFF
    pack $work/native DEB
fi
if is_asked native; then # it shares nearly all objects with the Debian package
    portable=ON
    if ! has_static_libraries; then
        portable=OFF
        say "Without Debian's static libraries and its source of libfyaml, the wheel and the archive need the shared" \
            "libraries of this machine."
    fi
    build_for_speed $work/native "${options[@]}" -DCONCLAVE_PORTABLE=$portable
    pack $work/native TGZ
fi
if is_asked aarch64; then
    build_for_arm
    pack $work/aarch64 TGZ
fi
python3 -B tests/compatibility/package/licences.py $out/* >&2 || { rm -rf $out && die "these packages must not be passed on"; }
say "packages: $(echo $out/*)"
