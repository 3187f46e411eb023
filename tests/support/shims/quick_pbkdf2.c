// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: saves the half second in which PBKDF2 derives the key of a key file.
//
// If PBKDF2_CACHE names a folder, each key is derived once and kept there.  Otherwise PBKDF2 makes
// two iterations, so only processes with this library can open the files.
#define _GNU_SOURCE  // NOLINT(bugprone-reserved-identifier): glibc declares RTLD_NEXT only with it
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

int PKCS5_PBKDF2_HMAC(const char* passphrase, int length, const unsigned char* salt, int salt_length,
                      int iterations, const void* digest, int key_length, unsigned char* key) {
    __typeof__(&PKCS5_PBKDF2_HMAC) derive = dlsym(RTLD_NEXT, "PKCS5_PBKDF2_HMAC");
    if (derive == NULL)  // Python loads OpenSSL later, and does not make it global
        derive = dlsym(dlopen("libcrypto.so.3", RTLD_LAZY), "PKCS5_PBKDF2_HMAC");
    const char* const cache = getenv("PBKDF2_CACHE");
    if (cache == NULL)
        return derive(passphrase, length, salt, salt_length, 2, digest, key_length, key);

    // The name of the file depends on the passphrase, the salt and the iterations.
    unsigned char name[33] = {0};
    if (!derive(passphrase, length, salt, salt_length, 1, digest, 32, name)) return 0;
    for (int i = 0; i < 32; ++i) name[i] = 'a' + (name[i] + (iterations >> i)) % 26;
    const int folder = open(cache, O_RDONLY | O_CLOEXEC);
    const int file = openat(folder, (const char*)name, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    int is_derived = pread(file, key, key_length, 0) == key_length;
    if (!is_derived) {
        is_derived =
            derive(passphrase, length, salt, salt_length, iterations, digest, key_length, key);
        if (is_derived) pwrite(file, key, key_length, 0);
    }
    close(file);
    close(folder);
    return is_derived;
}
