// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: the process kills itself when it is about to sync a block that it has written, if
// the file that DIE_AT_SYNC names exists.  It removes this file first, so that it can be started again.
// With DIE_AT_SYNC_OF, it kills itself when any thread is about to sync the file with that name.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int fdatasync(int file) {
    const char* order = getenv("DIE_AT_SYNC");
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    char* path = realpath(link, NULL);
    const int is_block = path != NULL && strcmp(basename(path), "blocks.log") == 0 && gettid() == getpid();
    const char* name = getenv("DIE_AT_SYNC_OF");
    if (name != NULL && path != NULL && strcmp(basename(path), name) == 0) raise(SIGKILL);
    free(path);
    if (is_block && order != NULL && unlink(order) == 0) raise(SIGKILL);
    int (*sync)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
    return sync(file);
}

// The process also kills itself at the call of fsync whose number, from 1 on, is in DIE_AT_FSYNC.
// With STOP_AT_FSYNC, it stops at the first call, until it gets SIGCONT.
int fsync(int file) {
    static int calls = 0;
    const char* number = getenv("DIE_AT_FSYNC");
    ++calls;
    if (number != NULL && calls == atoi(number)) raise(SIGKILL);
    if (calls == 1 && getenv("STOP_AT_FSYNC") != NULL) raise(SIGSTOP);
    int (*sync)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fsync");
    return sync(file);
}
