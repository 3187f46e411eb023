// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: keeps the keys that PBKDF2 derives in the folder that PBKDF2_CACHE names, which saves
// a second at each start of a node.  The salt identifies a key, so all passphrases must be the same.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

int PKCS5_PBKDF2_HMAC(const char* passphrase, int length, const unsigned char* salt, int salt_length,
                      int iterations, const void* digest, int key_length, unsigned char* key) {
    char path[PATH_MAX];
    char* end = path + sprintf(path, "%s/", getenv("PBKDF2_CACHE"));
    for (int i = 0; i < salt_length; ++i) end += sprintf(end, "%02x", salt[i]);
    FILE* file = fopen(path, "a+");
    if (fread(key, key_length, 1, file) != 1) {
        __typeof__(&PKCS5_PBKDF2_HMAC) derive = dlsym(RTLD_NEXT, "PKCS5_PBKDF2_HMAC");
        if (!derive(passphrase, length, salt, salt_length, iterations, digest, key_length, key)) abort();
        fwrite(key, key_length, 1, file);
    }
    return fclose(file) == 0;
}
