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
# The pages in app.js. Every other page is loaded on demand.
IN_APP="home missing proposal"
# Further modules that get a script of their own, which a first visit does not load.
ON_DEMAND="
	calls/index.js
	calls/list-import.js
	election/index.js
	holder/index.js
	meeting/plan.js
	parts/ballot-signer.js
	parts/ballot-status.js
	parts/old-key.js
	parts/record-check.js
	private/locked.js
"
# Modules that the sources load on demand, but that app.js contains, because
# elections are secret by default.
INLINED="protocol/sealing.js sealed/index.js"
# Small modules that several scripts share. Each would cost a ballot a request.
SHARED="lib/member-search.js parts/history.js protocol/abi.js protocol/election-result.js sealed/mode.js protocol/minutes.js"
# SCRIPT:MODULE pairs. MODULE shares code with SCRIPT. It gets all of that script,
# so that a voter needs no separate chunk of the shared code.
UNSPLIT="
	election/index.js:election/editor.js
	holder/index.js:pages/wallet.js
	parts/ballot-status.js:parts/record-check.js
"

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

# app.js contains the pages for voting, so that they work in an open tab after
# an upgrade of the node.
{
	echo 'const PAGES = {};'
	for file in pages/*.js; do
		name=$(basename "$file" .js)
		case " $IN_APP " in
		*" $name "*) echo "import * as $name from '../$file'; PAGES.$name = () => $name;" ;;
		*)
			echo "PAGES.$name = () => import('../$file');"
			ON_DEMAND="$ON_DEMAND $file"
			;;
		esac
	done
	echo 'export const loadPage = async (name) => PAGES[name]();'
} >lib/load-page.js

# Phrases that are needed together share a file; see lib/words.js.
for file in lang/*.js; do
	name=${file#lang/}
	for group in private sealed; do
		echo "export { default as $group } from './$group/$name';" >>"$file"
	done
	echo "export { default as voting } from '../voting/$name';" >>"lang/election/$name"
	for group in election offices pages status voting; do
		echo "export { default as $group } from '../$group/$name';" >>"lang/meeting/$name"
	done
done

# Browsers run Argon2 in a worker, which imports the source file.
bundle() {
	"$ESBUILD" "$@" --bundle --minify --format=esm --target=es2022 \
		--charset=utf8 --legal-comments=eof '--external:*/argon2.js' \
		--log-level=warning --outbase=. --outdir="$work/bundles"
}

# esbuild names the script of an index.js after its directory.
script_name() {
	basename "${1%/index.js}" .js
}

LINK='(src|href)="([a-z/-]+\.(js|css))"'
# The embedded page imports the few election modules that it needs directly.
bundle app.css embed.js lang/*.js lang/*/*.js '--external:*/election/index.js' \
	'--external:*/sealed/index.js' '--external:*/sealing.js'

# app.js imports these modules last, which keeps the order of evaluation.
echo 'export const inlined = {};' >lib/inlined.js
echo 'import { inlined } from "./lib/inlined.js";' >>app.js
for file in $INLINED; do
	name=$(script_name "$file")
	call="import\\(\"[./]*/$name(/index)?\\.js\"\\)"
	grep -lE "$call" ./*/*.js | xargs sed -Ei -e "s,$call,Promise.resolve(inlined.$name)," \
		-e '1i import { inlined } from "../lib/inlined.js";'
	echo "import * as $name from './$file'; inlined.$name = $name;" >>app.js
done
for file in $SHARED; do
	echo "import './$file';" >>app.js
done
for pair in $UNSPLIT; do
	script=${pair%:*}
	name=$(script_name "$script" | tr - _)
	call="import\\(\"[./]*/$script\"\\)"
	grep -lE "$call" app.js ./*/*.js | while read -r file; do
		sed -Ei "s,$call,&.then(() => inlined.$name)," "$file"
		grep -qF lib/inlined.js "$file" || echo 'import { inlined } from "../lib/inlined.js";' >>"$file"
	done
	echo "import { inlined } from '../lib/inlined.js'; import * as all from '../$script'; inlined.$name = all;" >>"$script"
	echo "import '../$script';" >>"${pair#*:}"
done

# app.js contains the style sheet. Only older browsers request it separately.
cp "$work/bundles/app.css" style.txt
cat >>app.js <<'END'
import style from "./style.txt";
if (document.adoptedStyleSheets) {
	const sheet = new CSSStyleSheet();
	sheet.replaceSync(style);
	document.adoptedStyleSheets = [sheet];
} else {
	const href = new URL("app.css", import.meta.url);
	document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href }));
}
END
sed -i '/rel="stylesheet"/d' "$out/index.html"

# The app must start from one file with a fixed name, because during a rolling
# upgrade each request may reach another version. If every on-demand module
# imports the app, esbuild puts the entire app into one shared chunk, which then
# replaces the entry point. The other chunks keep the hash in their names, so
# that scripts of different versions are never combined.
for file in $ON_DEMAND; do
	echo 'import "../app.js";' >>"$file"
done
bundle app.js --splitting
cd "$work/bundles"
# Fails if the entry point imports more than one chunk.
replace_by_chunk() {
	shared=$(grep -Eo 'chunk-[A-Z0-9]+\.js' "$1")
	mv "$shared" "$1"
	sed -i "s/$shared/$1/g" ./*.js
}
replace_by_chunk app.js
for pair in $UNSPLIT; do
	replace_by_chunk "$(script_name "${pair%:*}")"-*.js
done

version=$(find . -type f | sort | xargs sha256sum | sha256sum | cut -c 1-16)
find . -type f -exec "$BROTLI" --best {} +
cd "$out"
mkdir v
mv "$work/bundles" "v/$version"
# shellcheck disable=SC2086
sed -Ei "s,$LINK,\1=\"v/$version/\2\"," $PAGES
# Browsers would request the icon again after each change of the history.
sed -i "s|href=\"icon.svg\"|href=\"data:image/svg+xml;base64,$(base64 -w 0 icon.svg)\"|" index.html
