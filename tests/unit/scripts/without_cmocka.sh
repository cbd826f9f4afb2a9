#!/bin/sh
# A placeholder for the unit tests when cmocka is missing, so that the totals
# report a skip.
echo "skipped: cmocka is missing; install libcmocka-dev and configure again"
exit 77
