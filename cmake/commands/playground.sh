#!/usr/bin/env bash
# playground: build the web page that `conclave playground` writes
# The result is build-playground/playground.html.
source cmake/commands/library

page=analysis/playground folder=$PWD/build-playground
need "${playground_packages[@]}" "${page_packages[@]}"
if uses_ccache; then export "${ccache_settings[@]}" PATH="/usr/lib/ccache:$PATH"; fi
"$page/wasm/build" "$folder" >&2
need_page_tools
(cd "$page" && npm run --silent check && npm run --silent build -- "$folder") >&2
