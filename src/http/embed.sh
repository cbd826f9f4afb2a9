#!/bin/sh
# Print the C source of WEB_ASSETS (assets.h).
#
# usage: embed.sh DIRECTORY
#
# DIRECTORY is the output of src/web/bundle.sh.
set -eu

cd "$1"
echo '#include "http/pages/assets.h"'
echo "const char WEB_VERSION[] = \"$(ls v)\";"
echo "const size_t WEB_ASSET_COUNT = $(find . -type f | wc -l);"
echo 'const struct asset WEB_ASSETS[] = {'
find . -type f | LC_ALL=C sort | while read -r file; do
	size=$(wc -c <"$file")
	echo "{\"${file#.}\", \"\""
	od -An -v -to1 "$file" | sed -e 'y/ /\\/' -e 's/.*/"&"/'
	echo ", $size},"
done
echo '{NULL, NULL, 0}};'
