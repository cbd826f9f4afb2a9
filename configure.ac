AC_PREREQ([2.71])
AC_INIT([bcai-gov], [0.8.0])
AC_CONFIG_SRCDIR([src/base/error.h])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_HEADERS([config.h])
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects tar-pax no-dist-gzip dist-xz -Wall -Wno-portability])
AM_SILENT_RULES([yes])

AC_PROG_CC
AC_USE_SYSTEM_EXTENSIONS
AC_PROG_RANLIB
AM_PROG_AR
dnl Without the "u" that a deterministic ar ignores with a warning.
AC_SUBST([ARFLAGS], [cr])
AC_C_BIGENDIAN
AX_BCAI_INT128

PKG_CHECK_MODULES([SODIUM], [libsodium >= 1.0.18])
PKG_CHECK_MODULES([ZMQ], [libzmq >= 4.3.4])
PKG_CHECK_MODULES([PROTOBUF_C], [libprotobuf-c >= 1.4.1])
PKG_CHECK_MODULES([NETTLE], [nettle >= 3.8])
PKG_CHECK_MODULES([SECP256K1], [libsecp256k1 >= 0.2.0])
PKG_CHECK_MODULES([P11_KIT], [p11-kit-1 >= 0.24])
PKG_CHECK_MODULES([CURL], [libcurl >= 7.88])
PKG_CHECK_MODULES([JANSSON], [jansson >= 2.14])
PKG_CHECK_MODULES([LIBCYAML], [libcyaml >= 1.3])
PKG_CHECK_MODULES([LIBPQ], [libpq >= 12])
PKG_CHECK_MODULES([MICROHTTPD], [libmicrohttpd >= 0.9.75 gnutls >= 3.7 zlib])
PKG_CHECK_MODULES([NGHTTP2], [libnghttp2 >= 1.52])
PKG_CHECK_MODULES([UTF8PROC], [libutf8proc >= 2.6])
PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1.5], [have_cmocka=yes],
	[have_cmocka=no])
AM_CONDITIONAL([HAVE_CMOCKA], [test "x$have_cmocka" = xyes])

AC_CHECK_HEADER([ev.h], [],
	[AC_MSG_ERROR([ev.h not found; install libev-dev])])
AC_CHECK_LIB([ev], [ev_run], [EV_LIBS=-lev],
	[AC_MSG_ERROR([libev not found; install libev-dev])])
AC_SUBST([EV_LIBS])
AC_CHECK_HEADER([uthash.h], [],
	[AC_MSG_ERROR([uthash.h not found; install uthash-dev])])
AC_CHECK_LIB([leveldb], [leveldb_open], [LEVELDB_LIBS=-lleveldb],
	[AC_MSG_ERROR([libleveldb not found; install libleveldb-dev])])
AC_SUBST([LEVELDB_LIBS])
AC_CHECK_LIB([csv], [csv_parse], [CSV_LIBS=-lcsv],
	[AC_MSG_ERROR([libcsv not found; install libcsv-dev])])
AC_SUBST([CSV_LIBS])
AC_CHECK_LIB([pthread], [pthread_create], [PTHREAD_LIBS=-lpthread])
AC_SUBST([PTHREAD_LIBS])
AC_CHECK_LIB([m], [sqrt], [M_LIBS=-lm])
AC_SUBST([M_LIBS])

dnl Extensions of glibc. src/base/libc.c has a fallback for each of these.
AC_CHECK_FUNCS([gnu_get_libc_version malloc_trim mallopt \
	posix_spawn_file_actions_addclosefrom_np renameat2])

dnl These have no fallback. musl 1.2.3 has all of them except argp.
AC_CHECK_HEADER([argp.h], [],
	[AC_MSG_ERROR([argp.h not found; without glibc, install argp-standalone])])
AC_SEARCH_LIBS([argp_parse], [argp], [],
	[AC_MSG_ERROR([libargp not found; without glibc, install argp-standalone])])
AC_CHECK_FUNCS([explicit_bzero malloc_usable_size memfd_create \
	pthread_setname_np qsort_r tdestroy], [],
	[AC_MSG_ERROR([the C library lacks $ac_func; use glibc, or musl 1.2.3 or later])])
AC_CHECK_HEADER([linux/posix_acl.h], [],
	[AC_MSG_ERROR([Linux kernel headers not found; install linux-libc-dev])])

dnl protobuf-c 1.5.1 deprecates the protoc-c command in favour of the plugin.
AC_PATH_PROG([PROTOC], [protoc])
AS_IF([test -z "$PROTOC"],
	[AC_MSG_ERROR([protoc not found; install protobuf-compiler])])
AC_PATH_PROG([PROTOC_GEN_C], [protoc-gen-c])
AS_IF([test -z "$PROTOC_GEN_C"],
	[AC_MSG_ERROR([protoc-gen-c not found; install protobuf-c-compiler])])

dnl src/web/bundle.sh needs these two.
AC_PATH_PROG([ESBUILD], [esbuild])
AS_IF([test -z "$ESBUILD"],
	[AC_MSG_ERROR([esbuild not found; install esbuild 0.17 or later])])
AC_PATH_PROG([BROTLI], [brotli])
AS_IF([test -z "$BROTLI"], [AC_MSG_ERROR([brotli not found; install brotli])])

dnl The build runs gen-artefacts, which it has compiled for the host.
AC_ARG_VAR([EMULATOR], [command that runs the host's programs in a cross build])

dnl The project's flags are in OUR_CFLAGS; CFLAGS is reserved for the user.
OUR_CFLAGS="-std=gnu11 -Wall -Wextra -Wconversion -Wshadow -Wswitch-enum"
OUR_CFLAGS="$OUR_CFLAGS -Wstrict-prototypes -Wmissing-prototypes -Wvla"
OUR_CFLAGS="$OUR_CFLAGS -Wno-missing-field-initializers"
OUR_LDFLAGS=

AC_ARG_ENABLE([werror],
	[AS_HELP_STRING([--enable-werror], [treat warnings as errors])])
AS_IF([test "x$enable_werror" = xyes], [OUR_CFLAGS="$OUR_CFLAGS -Werror"])

AC_ARG_ENABLE([fuzz],
	[AS_HELP_STRING([--enable-fuzz],
		[build the fuzz targets with libFuzzer and the sanitizers
		 (needs CC=clang)])])
AM_CONDITIONAL([LIBFUZZER], [test "x$enable_fuzz" = xyes])
AS_IF([test "x$enable_fuzz" = xyes], [
	enable_sanitizers=yes
	OUR_CFLAGS="$OUR_CFLAGS -fsanitize=fuzzer-no-link"
])

AC_ARG_ENABLE([sanitizers],
	[AS_HELP_STRING([--enable-sanitizers],
		[address and undefined behaviour sanitizers])])
AS_IF([test "x$enable_sanitizers" = xyes], [
	OUR_CFLAGS="$OUR_CFLAGS -fsanitize=address,undefined"
	OUR_CFLAGS="$OUR_CFLAGS -fno-sanitize-recover=all"
	OUR_CFLAGS="$OUR_CFLAGS -fno-omit-frame-pointer"
	OUR_LDFLAGS="$OUR_LDFLAGS -fsanitize=address,undefined"
])

AC_ARG_ENABLE([coverage],
	[AS_HELP_STRING([--enable-coverage],
		[gcov instrumentation, for scripts/coverage])])
AS_IF([test "x$enable_coverage" = xyes], [
	OUR_CFLAGS="$OUR_CFLAGS --coverage"
	OUR_LDFLAGS="$OUR_LDFLAGS --coverage"
])

AC_SUBST([OUR_CFLAGS])
AC_SUBST([OUR_LDFLAGS])
AC_CONFIG_FILES([Makefile])
AC_OUTPUT

AS_IF([test "x$have_cmocka" != xyes],
	[AC_MSG_WARN([cmocka is missing, so "make check" will leave out the unit
	tests; install libcmocka-dev and run configure again to build them])])
