#!/usr/bin/env bash
# gallery: make the pictures and claims of results/ again, and compare every byte
source tests/checks/library

need_program
bash tests/core/gallery.sh build/conclave
