#!/usr/bin/env bash
# gnuplot: run the tests of plots with the newest gnuplot of conda-forge
# This needs micromamba in the PATH.
source tests/tools/checks/library

command -v micromamba >/dev/null || die "micromamba is not in the PATH; install it, because this gnuplot comes from conda-forge"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
quietly "Installing gnuplot" micromamba create --yes --prefix "$work/conda" --override-channels -c conda-forge gnuplot
# The environment's other programs, such as sqlite3, stay out of the PATH.
mkdir "$work/bin"
ln -s "$work/conda/bin/gnuplot" "$work/bin"
PATH=$work/bin:$PATH
gnuplot --version
./bootstrap test -R '^(plot_.*|publication_plots|storm_views|report|demo)$'
