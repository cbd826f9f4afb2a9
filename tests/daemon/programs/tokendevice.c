/* The module of tokendevice.h. As a shared library, it imitates the device that
 * TOKEN_DEVICE names: yubihsm, yubikey or volatile.
 *
 * In LD_PRELOAD, it also makes p11-kit read its modules from the directory
 * TOKEN_MODULES, so that tests change no configuration of the system. */
#include "tokendevice.h"

#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>

#define SCALAR_BYTES   32
#define DER_BYTES      72
#define ATTRIBUTES_MAX 16

struct device device;
static CK_FUNCTION_LIST *real, imitation;

static void cure(enum device_cure event)
{
	if (event >= device.cure)
		device.failure = CKR_OK;
}

static CK_RV initialise(void *arguments)
{
	device.initialisations++;
	device.is_initialised = true;
	return real->C_Initialize(arguments);
}

static CK_RV finalise(void *reserved)
{
	cure(CURED_BY_FINALIZE);
	device.is_initialised = false;
	return real->C_Finalize(reserved);
}

static CK_RV open_session(CK_SLOT_ID slot, CK_FLAGS flags, void *application,
			  CK_NOTIFY notify, CK_SESSION_HANDLE *out)
{
	CK_RV rv = CKR_SESSION_COUNT;

	if (!(device.traits & DEVICE_ONE_SESSION) || device.sessions == 0)
		rv = real->C_OpenSession(slot, flags, application, notify, out);
	device.sessions += rv == CKR_OK;
	return rv;
}

static CK_RV close_session(CK_SESSION_HANDLE session)
{
	cure(--device.sessions == 0 ? CURED_BY_LOGOUT : CURED_BY_CLOSE);
	return real->C_CloseSession(session);
}

static CK_RV log_in(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_BYTE *pin,
		    CK_ULONG size)
{
	const CK_RV rv = real->C_Login(session, user, pin, size);

	device.logins += rv != CKR_USER_ALREADY_LOGGED_IN;
	return rv == CKR_OK ? device.login_result : rv;
}

static CK_RV create(CK_SESSION_HANDLE session, CK_ATTRIBUTE *given,
		    CK_ULONG count, CK_OBJECT_HANDLE *out)
{
	CK_ATTRIBUTE all[ATTRIBUTES_MAX];
	CK_BBOOL no = CK_FALSE;

	if (device.traits & DEVICE_NO_IMPORT)
		return CKR_USER_TYPE_INVALID;
	for (CK_ULONG i = 0; i < count && i < ATTRIBUTES_MAX; i++) {
		CK_ATTRIBUTE *a = &all[i];

		*a = given[i];
		if (device.traits & DEVICE_NO_PUBLIC_IMPORT &&
		    a->type == CKA_EC_POINT)
			return CKR_ATTRIBUTE_VALUE_INVALID;
		if (device.traits & DEVICE_CURVE_NAME &&
		    a->type == CKA_EC_PARAMS && *(CK_BYTE *)a->pValue != 0x13)
			return CKR_CURVE_NOT_SUPPORTED;
		if (device.traits & DEVICE_VOLATILE && a->type == CKA_TOKEN)
			a->pValue = &no;
	}
	return real->C_CreateObject(session, all, count, out);
}

static CK_RV find(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE *out,
		  CK_ULONG capacity, CK_ULONG *count)
{
	return real->C_FindObjects(
		session, out, device.traits & DEVICE_ONE_RESULT ? 1 : capacity,
		count);
}

static CK_RV read_attribute(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object,
			    CK_ATTRIBUTE *a, CK_ULONG count)
{
	CK_RV rv;

	if (device.attribute.pValue && a->type == device.attribute.type) {
		a->ulValueLen = device.attribute.ulValueLen;
		memcpy(a->pValue, device.attribute.pValue, a->ulValueLen);
		return CKR_OK;
	}
	if (device.attribute.pValue && a->type == CKA_EC_POINT)
		return CKR_ATTRIBUTE_TYPE_INVALID;
	rv = real->C_GetAttributeValue(session, object, a, count);
	if (rv == CKR_OK && a->type == CKA_EC_POINT &&
	    device.traits & DEVICE_BARE_POINT) {
		a->ulValueLen -= 2;
		memmove(a->pValue, (CK_BYTE *)a->pValue + 2, a->ulValueLen);
	}
	return rv;
}

static bool is_ecdsa;

static CK_RV start_signing(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism,
			   CK_OBJECT_HANDLE key)
{
	device.requests++;
	is_ecdsa = mechanism->mechanism == CKM_ECDSA;
	return device.failure ? device.failure
			      : real->C_SignInit(session, mechanism, key);
}

/* Replace s by the group order of secp256k1 minus s. */
static void negate(CK_BYTE s[SCALAR_BYTES])
{
	static const char ORDER[] = "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"
				    "\xff\xff\xff\xff\xff\xfe"
				    "\xba\xae\xdc\xe6\xaf\x48\xa0\x3b\xbf\xd2"
				    "\x5e\x8c\xd0\x36\x41\x41";
	int borrow = 0;

	for (int i = SCALAR_BYTES - 1; i >= 0; i--) {
		const int difference = (CK_BYTE)ORDER[i] - s[i] - borrow;

		s[i] = (CK_BYTE)difference;
		borrow = difference < 0;
	}
}

static CK_RV sign(CK_SESSION_HANDLE session, CK_BYTE *data, CK_ULONG size,
		  CK_BYTE *out, CK_ULONG *out_size)
{
	CK_RV rv;

	if (device.traits & DEVICE_LARGE_BUFFER && *out_size < DER_BYTES) {
		*out_size = DER_BYTES;
		return CKR_BUFFER_TOO_SMALL;
	}
	if (device.before_sign)
		device.before_sign();
	rv = real->C_Sign(session, data, size, out, out_size);
	if (rv == CKR_OK && is_ecdsa && device.traits & DEVICE_HIGH_S &&
	    out[SCALAR_BYTES] < 0x80)
		negate(out + SCALAR_BYTES);
	return rv;
}

CK_FUNCTION_LIST *device_functions(void)
{
	void *library = dlopen(DEVICE_BACKEND, RTLD_NOW);
	CK_C_GetFunctionList get;

	if (!library)
		return NULL;
	*(void **)&get = dlsym(library, "C_GetFunctionList");
	get(&real);
	imitation = *real;
	imitation.C_Initialize = initialise;
	imitation.C_Finalize = finalise;
	imitation.C_OpenSession = open_session;
	imitation.C_CloseSession = close_session;
	imitation.C_Login = log_in;
	imitation.C_CreateObject = create;
	imitation.C_FindObjects = find;
	imitation.C_GetAttributeValue = read_attribute;
	imitation.C_SignInit = start_signing;
	imitation.C_Sign = sign;
	return &imitation;
}

CK_RV C_GetFunctionList(CK_FUNCTION_LIST **out)
{
	const char *name = getenv("TOKEN_DEVICE");

	if (name && strcmp(name, "yubihsm") == 0)
		device.traits = DEVICE_YUBIHSM;
	if (name && strcmp(name, "yubikey") == 0)
		device.traits = DEVICE_YUBIKEY;
	if (name && strcmp(name, "volatile") == 0)
		device.traits = DEVICE_VOLATILE;
	*out = device_functions();
	return *out ? CKR_OK : CKR_GENERAL_ERROR;
}

/* p11-kit exports this function for tests, but does not declare it. */
__attribute__((constructor)) static void redirect_configuration(void)
{
	const char *modules = getenv("TOKEN_MODULES");
	void (*override)(const char *, const char *, const char *, const char *,
			 const char *);

	if (!modules)
		return;
	*(void **)&override = dlsym(dlopen("libp11-kit.so.0", RTLD_NOW),
				    "p11_kit_override_system_files");
	override("/dev/null", "/dev/null", modules, "/nonexistent",
		 "/nonexistent");
}

/* A device has few sessions, so a process must not leave one open. */
__attribute__((destructor)) static void check_sessions(void)
{
	if (getenv("TOKEN_DEVICE") &&
	    (device.sessions || device.is_initialised))
		abort();
}
