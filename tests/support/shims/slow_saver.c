// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: each sync of the thread that saves takes as many seconds as the file that
// SYNC_SECONDS names has bytes.  Deleting the file ends the wait.
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int sync_slowly(long call, int file) {
    char thread[16] = "";
    prctl(PR_GET_NAME, thread);
    const char* path = getenv("SYNC_SECONDS");
    struct stat seconds;
    if (path && strcmp(thread, "saver") == 0)
        for (long waited = 0; stat(path, &seconds) == 0 && waited < seconds.st_size; ++waited)
            sleep(1);
    return (int)syscall(call, file);
}

int fdatasync(int file) { return sync_slowly(SYS_fdatasync, file); }

int fsync(int file) { return sync_slowly(SYS_fsync, file); }
