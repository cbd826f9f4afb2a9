/* A PKCS#11 module that passes calls to SoftHSM, and imitates traits of other
 * modules. Each trait is either allowed by the standard or seen in a device's
 * module. */
#ifndef BCAI_TESTS_TOKENDEVICE_H
#define BCAI_TESTS_TOKENDEVICE_H

#include <p11-kit/pkcs11.h>
#include <stdbool.h>

#define DEVICE_BACKEND "/usr/lib/softhsm/libsofthsm2.so"

enum device_trait {
	/* CKA_EC_PARAMS of an imported key must be the name of the curve. */
	DEVICE_CURVE_NAME = 1 << 0,
	DEVICE_NO_PUBLIC_IMPORT = 1 << 1,
	/* Only the security officer can create objects. */
	DEVICE_NO_IMPORT = 1 << 2,
	/* An imported key is a session object. */
	DEVICE_VOLATILE = 1 << 3,
	DEVICE_BARE_POINT = 1 << 4,
	DEVICE_ONE_RESULT = 1 << 5, /* for each C_FindObjects */
	DEVICE_ONE_SESSION = 1 << 6,
	DEVICE_HIGH_S = 1 << 7,
	DEVICE_LARGE_BUFFER = 1 << 8, /* for C_Sign */
	DEVICE_YUBIHSM =
		DEVICE_CURVE_NAME | DEVICE_NO_PUBLIC_IMPORT | DEVICE_HIGH_S,
	DEVICE_YUBIKEY = DEVICE_NO_IMPORT | DEVICE_BARE_POINT |
			 DEVICE_ONE_RESULT | DEVICE_ONE_SESSION
};

/* The event that ends a failure of C_SignInit. */
enum device_cure { CURED_BY_CLOSE, CURED_BY_LOGOUT, CURED_BY_FINALIZE };

struct device {
	unsigned traits;
	CK_RV failure;
	enum device_cure cure;
	CK_RV login_result;	/* replaces that of a successful login */
	CK_ATTRIBUTE attribute; /* if it has a value, replaces the point */
	void (*before_sign)(void);
	unsigned initialisations, logins, requests, sessions;
	bool is_initialised;
};

extern struct device device;

/* Returns NULL if SoftHSM is not installed. */
CK_FUNCTION_LIST *device_functions(void);

#endif
