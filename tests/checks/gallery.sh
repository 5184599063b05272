#!/usr/bin/env bash
# gallery: regenerate the plots and claims of results/, and compare every byte
source tests/checks/library

need_program
bash tests/core/gallery.sh build/conclave
