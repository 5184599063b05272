#!/usr/bin/env bash
# gallery: regenerate the plots and claims of results/, and compare every byte
source tests/tools/checks/library

need_program
bash tests/tools/gallery/gallery.sh build/conclave
