#!/bin/sh
# Bundle, minify and compress the web app (SPEC http 7).
#
# usage: bundle.sh SRCDIR OUTDIR src/web/FILE...
#
# OUTDIR receives every FILE, the bundles in v/VERSION, and pages that refer to
# the bundles. VERSION is a hash of the bundles. $ESBUILD and $BROTLI name the
# tools.
set -eu
export LC_ALL=C

PAGES="index.html embed.html"

srcdir=$1
rm -rf "$2"
mkdir -p "$2"
out=$(cd "$2" && pwd)
shift 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$srcdir" && cp --parents --no-preserve=mode "$@" "$work")
cd "$work/src/web"
cp -R . "$out"

# In a bundle, import.meta.url is the bundle's URL. Restore each module's own,
# so that workers and receipt.html keep their addresses. Only the languages,
# which words.js loads, are versioned with the bundle.
grep -rlF --include='*.js' import.meta.url . | while read -r file; do
	url=../../${file#./}
	[ "$file" != ./lib/words.js ] || url=$file
	sed -i "s|import\.meta\.url|new URL(\"$url\", &).href|g" "$file"
done

# The bundle contains every page, so an open tab needs no further page from a
# node that has been upgraded since.
{
	echo 'const PAGES = {'
	for file in pages/*.js; do
		name=${file#pages/}
		echo "\"${name%.js}\": () => import(\"../$file\"),"
	done
	echo '};'
	echo 'export const loadPage = (name) => PAGES[name]();'
} >lib/load-page.js

LINK='(src|href)="([a-z/-]+\.(js|css))"'
# Browsers run Argon2 in a worker, which imports the source file.
# shellcheck disable=SC2046,SC2086 # These file names contain no spaces.
"$ESBUILD" $(sed -En "s,.*$LINK.*,\2,p" $PAGES | sort -u) lang/*.js \
	--bundle --minify --format=esm --target=es2022 --charset=utf8 \
	--legal-comments=eof '--external:*/argon2.js' --log-level=warning \
	--outbase=. --outdir="$work/bundles"

cd "$work/bundles"
version=$(find . -type f | sort | xargs sha256sum | sha256sum | cut -c 1-16)
find . -type f -exec "$BROTLI" --best {} +
cd "$out"
mkdir v
mv "$work/bundles" "v/$version"
# shellcheck disable=SC2086
sed -Ei "s,$LINK,\1=\"v/$version/\2\"," $PAGES
