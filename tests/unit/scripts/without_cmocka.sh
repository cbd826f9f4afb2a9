#!/bin/sh
# Stands for the unit tests where they could not be built, so that the sums say
# that something was skipped.
echo "skipped: cmocka is missing; install libcmocka-dev and configure again"
exit 77
