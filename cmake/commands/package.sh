#!/usr/bin/env bash
# package: build a Debian package and an archive
# They contain the program, the playground, the libraries and the scenarios. The same commit gives the same bytes.
source cmake/commands/library

CONCLAVE_CACHE= # ccache changes the paths that the program contains
need "${program_packages[@]}" "dpkg-dev:the package's dependencies" "file:the package's dependencies"
build_for_speed build -DCONCLAVE_TESTS=OFF -DCONCLAVE_QUICK=OFF
rm -f build-playground/playground.html # a page from other sources would play other runs
./bootstrap playground || say "The packages lack the page that \`conclave playground' fills in. To get the page, install" \
    "what is missing above (the page needs npm and ${playground_packages[*]%%:*}), then repeat \`./bootstrap package'."
if [ -z "${SOURCE_DATE_EPOCH:-}" ]; then
    SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || date +%s)
fi
export SOURCE_DATE_EPOCH
generators="TGZ"
if command -v dpkg-shlibdeps >/dev/null; then generators="DEB;TGZ"; fi
rm -rf build/packages
cpack --config build/CPackConfig.cmake -G "$generators" -B build/packages >&2
rm -rf build/packages/_CPack_Packages
say "packages: $(echo build/packages/*)"
