// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: the time of day is ahead by one second for each byte of the file that
// SKIPPED_SECONDS names.  So a test can advance the clock of a running process.
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec* now) {
    const int result = syscall(SYS_clock_gettime, clock, now);
    struct stat file;
    if (clock == CLOCK_REALTIME && stat(getenv("SKIPPED_SECONDS"), &file) == 0)
        now->tv_sec += file.st_size;
    return result;
}

time_t time(time_t* seconds) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (seconds != NULL) *seconds = now.tv_sec;
    return now.tv_sec;
}
