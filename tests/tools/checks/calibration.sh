#!/usr/bin/env bash
# calibration: measure how often the verdicts are wrong, and inject bugs into the statistics
# It prints the percentage of the trials that end with each verdict; resample.c and rare.c of tests/properties/calibration define the columns.
source tests/tools/checks/library

need_program
CONCLAVE_SAMPLE=large bash tests/properties/calibration.sh build/conclave
CONCLAVE_SAMPLE=large bash tests/properties/rare_events.sh build/conclave
