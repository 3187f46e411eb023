// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: troubles that last as long as a file exists.  They affect only the writes of the
// loop thread to blocks.log.  With the file that DISK_HANGS names, a sync does not return.  With the
// file that DISK_IS_FULL names, a write finds no space.
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int applies(const char* variable, int file) {
    char link[64];
    char path[4096] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return gettid() == getpid() && access(getenv(variable), F_OK) == 0 &&
           readlink(link, path, sizeof path - 1) > 0 && strcmp(basename(path), "blocks.log") == 0;
}

int fdatasync(int file) {
    while (applies("DISK_HANGS", file)) usleep(50000);
    return syscall(SYS_fdatasync, file);
}

ssize_t pwrite(int file, const void* bytes, size_t size, off_t offset) {
    if (!applies("DISK_IS_FULL", file)) return syscall(SYS_pwrite64, file, bytes, size, offset);
    errno = ENOSPC;
    return -1;
}

ssize_t pwrite64(int file, const void* bytes, size_t size, off64_t offset) {
    return pwrite(file, bytes, size, offset);
}
