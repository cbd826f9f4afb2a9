#!/bin/sh
# Print the C source of WEB_ASSETS (assets.h). Each file is looked for in the
# build directory, then in the sources.
#
# usage: embed.sh SRCDIR src/web/FILE...
set -eu

srcdir=$1
shift
echo '#include "http/assets.h"'
echo "const size_t WEB_ASSET_COUNT = $#;"
echo 'const struct asset WEB_ASSETS[] = {'
for name; do
	file=$name
	[ -f "$file" ] || file=$srcdir/$name
	size=$(wc -c <"$file")
	echo "{\"/${name##*src/web/}\", \"\""
	od -An -v -to1 "$file" | sed -e 'y/ /\\/' -e 's/.*/"&"/'
	echo ", $size},"
done
echo '{NULL, NULL, 0}};'
