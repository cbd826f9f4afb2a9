WEB_FILES += \
	src/web/dashboard/actions.js \
	src/web/dashboard/index.html \
	src/web/dashboard/main.js \
	src/web/dashboard/nodes.js \
	src/web/dashboard/overview.js \
	src/web/dashboard/panels.js \
	src/web/dashboard/patch.js \
	src/web/dashboard/roots.js \
	src/web/dashboard/security.js \
	src/web/dashboard/shapes.js \
	src/web/dashboard/style.css \
	src/web/dashboard/views.js
EXTRA_DIST += src/web/dashboard/README.md
