// SPDX-License-Identifier: Apache-2.0
// A PKCS#11 module that passes all calls on to SoftHSM2, but has the habits of other HSMs:
// - While the file that HSM_IS_BUSY names exists, logins and signatures fail with
//   CKR_FUNCTION_FAILED.
// - A wrong PIN gets the same code.
// - A public key cannot be created with CKA_PRIVATE false.
// It appends a byte to the file that HSM_LOGINS names for each PIN that reaches the token.
#include <dlfcn.h>
#include <p11-kit-1/p11-kit/pkcs11.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static CK_FUNCTION_LIST* real;
static CK_FUNCTION_LIST changed;

static const char* read_variable(const char* name) {
    const char* value = getenv(name);
    if (!value) abort();
    return value;
}

static int is_busy(void) { return access(read_variable("HSM_IS_BUSY"), F_OK) == 0; }

static CK_RV log_in(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_BYTE* pin, CK_ULONG size) {
    if (is_busy()) return CKR_FUNCTION_FAILED;
    FILE* logins = fopen(read_variable("HSM_LOGINS"), "a");
    if (!logins) abort();
    fputc('.', logins);
    fclose(logins);
    const CK_RV result = real->C_Login(session, user, pin, size);
    return result == CKR_PIN_INCORRECT ? CKR_FUNCTION_FAILED : result;
}

static CK_RV begin_signature(CK_SESSION_HANDLE session, CK_MECHANISM* how, CK_OBJECT_HANDLE key) {
    return is_busy() ? CKR_FUNCTION_FAILED : real->C_SignInit(session, how, key);
}

static CK_RV generate(CK_SESSION_HANDLE session, CK_MECHANISM* how, CK_ATTRIBUTE* public,
                      CK_ULONG public_count, CK_ATTRIBUTE* private, CK_ULONG private_count,
                      CK_OBJECT_HANDLE* public_key, CK_OBJECT_HANDLE* private_key) {
    for (CK_ULONG i = 0; i < public_count; ++i)
        if (public[i].type == CKA_PRIVATE && !*(CK_BBOOL*)public[i].pValue)
            return CKR_ATTRIBUTE_VALUE_INVALID;
    return real->C_GenerateKeyPair(session, how, public, public_count, private, private_count,
                                   public_key, private_key);
}

CK_RV C_GetFunctionList(CK_FUNCTION_LIST** list) {
    // NOLINTNEXTLINE(clang-analyzer-optin.taint.GenericTaint): the test names the module
    void* library = dlopen(getenv("HSM_MODULE"), RTLD_NOW | RTLD_LOCAL);
    const CK_RV result = ((CK_C_GetFunctionList)dlsym(library, "C_GetFunctionList"))(&real);
    changed = *real;
    changed.C_Login = log_in;
    changed.C_SignInit = begin_signature;
    changed.C_GenerateKeyPair = generate;
    *list = &changed;
    return result;
}
