// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: a write to blocks.log finds no space if the file that FULL_AT_BLOCK names exists.
// It removes this file, so the next attempt succeeds.  FULL_AT_VOTE does the same for votes.json.
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int takes_order(int file, const char* name, const char* variable) {
    char link[64];
    char path[4096] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return readlink(link, path, sizeof path - 1) > 0 && strcmp(basename(path), name) == 0 &&
           unlink(getenv(variable)) == 0;
}

ssize_t pwrite(int file, const void* bytes, size_t size, off_t offset) {
    if (!takes_order(file, "blocks.log", "FULL_AT_BLOCK") &&
        !takes_order(file, "votes.json", "FULL_AT_VOTE"))
        return syscall(SYS_pwrite64, file, bytes, size, offset);
    errno = ENOSPC;
    return -1;
}

ssize_t pwrite64(int file, const void* bytes, size_t size, off64_t offset) {
    return pwrite(file, bytes, size, offset);
}
