// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: the time of day is ahead by one second for each byte of the file that
// SKIPPED_SECONDS names.  So a test can advance the clock of a running process.
// CLOCK_AHEAD adds a fixed number of seconds, which can be negative.  With CLOCK_SPEED, the time of
// day passes that many times as fast.
// The file SUSPENDED_SECONDS advances the clock that counts the time in which a machine is suspended.
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const long kBillion = 1000000000;
static struct timespec start;

__attribute__((constructor)) static void note_start(void) {
    syscall(SYS_clock_gettime, CLOCK_REALTIME, &start);
}

static void speed_up(struct timespec* now, long speed) {
    const long passed = (now->tv_sec - start.tv_sec) * kBillion + now->tv_nsec - start.tv_nsec;
    const long nanoseconds = start.tv_nsec + passed * speed;
    *now = (struct timespec){start.tv_sec + nanoseconds / kBillion, nanoseconds % kBillion};
}

static long count_bytes(const char* variable) {
    const char* path = getenv(variable);
    struct stat file;
    return path != NULL && stat(path, &file) == 0 ? file.st_size : 0;
}

int clock_gettime(clockid_t clock, struct timespec* now) {
    const int result = syscall(SYS_clock_gettime, clock, now);
    if (clock == CLOCK_BOOTTIME) now->tv_sec += count_bytes("SUSPENDED_SECONDS");
    if (clock != CLOCK_REALTIME) return result;
    const char* speed = getenv("CLOCK_SPEED");
    if (speed != NULL && start.tv_sec != 0) speed_up(now, atol(speed));
    now->tv_sec += count_bytes("SKIPPED_SECONDS");
    const char* ahead = getenv("CLOCK_AHEAD");
    if (ahead != NULL) now->tv_sec += atol(ahead);
    return result;
}

time_t time(time_t* seconds) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (seconds != NULL) *seconds = now.tv_sec;
    return now.tv_sec;
}
