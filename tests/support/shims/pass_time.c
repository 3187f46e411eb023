// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: lets time pass at once.  The file that PASSED_SECONDS names has a signed number
// of 64 bits, which is added to the time of day.  Unlike with skip_time.c, the steady clocks follow
// its changes too, and reading a clock needs no system call.
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t* passed;
static int64_t passed_at_start;
static int (*read_clock)(clockid_t, struct timespec*);
static int (*wait_for_signal)(pthread_cond_t*, pthread_mutex_t*, clockid_t, const struct timespec*);

__attribute__((constructor)) static void map_file(void) {
    read_clock = dlsym(RTLD_NEXT, "clock_gettime");
    wait_for_signal = dlsym(RTLD_NEXT, "pthread_cond_clockwait");
    const char* const path = getenv("PASSED_SECONDS");
    const int file = path ? open(path, O_RDONLY) : -1;
    if (file < 0) abort();
    passed = mmap(NULL, sizeof *passed, PROT_READ, MAP_SHARED, file, 0);
    if (passed == MAP_FAILED) abort();
    close(file);
    passed_at_start = *passed;
}

static int64_t get_offset(clockid_t clock) {
    if (clock == CLOCK_REALTIME) return *passed;
    return clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME ? *passed - passed_at_start : 0;
}

int clock_gettime(clockid_t clock, struct timespec* now) {
    // jemalloc starts before the constructor.
    if (passed == NULL) return (int)syscall(SYS_clock_gettime, clock, now);
    const int result = read_clock(clock, now);
    now->tv_sec += get_offset(clock);
    return result;
}

time_t time(time_t* seconds) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (seconds != NULL) *seconds = now.tv_sec;
    return now.tv_sec;
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* until) {
    const struct timespec real = {until->tv_sec - get_offset(clock), until->tv_nsec};
    return wait_for_signal(condition, mutex, clock, &real);
}
