// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: saves the search for primes.  The folder KEPT_RSA_KEYS has the keys that OpenSSL
// has made for other tests.  The size of the file USED_RSA_KEYS counts those that this test has
// taken, so it never gets a key twice.
#define _GNU_SOURCE  // NOLINT(bugprone-reserved-identifier): glibc declares RTLD_NEXT only with it
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/// Returns -1 if this process cannot count, for example because it runs as another user.
static long take_number(void) {
    const char* const counter = getenv("USED_RSA_KEYS");
    const int file = counter ? open(counter, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666) : -1;
    if (file < 0) return -1;
    const long number = write(file, "+", 1) == 1 ? lseek(file, 0, SEEK_CUR) : -1;
    close(file);
    return number;
}

static void* read_key(const char* path) {
    void* (*parse)(FILE*, void**) = dlsym(RTLD_DEFAULT, "d2i_PrivateKey_fp");
    FILE* const file = fopen(path, "re");
    if (file == NULL) return NULL;
    void* const key = parse(file, NULL);
    fclose(file);
    return key;
}

static void write_key(const char* path, const void* key) {
    int (*print)(FILE*, const void*) = dlsym(RTLD_DEFAULT, "i2d_PrivateKey_fp");
    char* unfinished = NULL;
    if (asprintf(&unfinished, "%s.XXXXXX", path) < 0) abort();
    const int descriptor = mkstemp(unfinished);
    FILE* const file = descriptor < 0 ? NULL : fdopen(descriptor, "w");
    if (file != NULL) {
        const int is_written = print(file, key);
        if (fclose(file) == 0 && is_written) rename(unfinished, path);
    }
    free(unfinished);
}

void* EVP_PKEY_Q_keygen(void* context, const char* query, const char* type, ...) {
    __typeof__(&EVP_PKEY_Q_keygen) generate = dlsym(RTLD_NEXT, "EVP_PKEY_Q_keygen");
    if (generate == NULL)  // Python loads OpenSSL later, and does not make it global
        generate = dlsym(dlopen("libcrypto.so.3", RTLD_LAZY), "EVP_PKEY_Q_keygen");
    va_list arguments;
    va_start(arguments, type);
    const size_t size = va_arg(arguments, size_t);  // in bits, or the address of a curve's name
    va_end(arguments);
    const long number = strcmp(type, "RSA") == 0 ? take_number() : -1;
    if (number < 0) return generate(context, query, type, size);

    char* path = NULL;
    if (asprintf(&path, "%s/%zu_%ld.der", getenv("KEPT_RSA_KEYS"), size, number) < 0) abort();
    void* key = read_key(path);
    if (key == NULL && (key = generate(context, query, type, size)) != NULL) write_key(path, key);
    free(path);
    return key;
}
