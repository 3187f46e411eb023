// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: appends each change of the file system to the file that RECORD_WRITES names.
// recording.py reads it.  An entry is a line with the number of data bytes, the size of stdout so far,
// the operation and its arguments, separated by tabs.  The data follows it.
// Files and folders appear as DEVICE:INODE.
//
// If the file that KILL_ORDER names contains "COUNT TEXT", the process waits for an entry whose line
// contains TEXT, makes COUNT more entries, and kills itself.  Writes of SQLite do not count.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

typedef struct {
    char text[NAME_MAX + 64];
} Name;

// The lock gives the entries the order in which the changes have happened.
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static int recording = -1;

static void lock(void) {
    pthread_mutex_lock(&mutex);
    if (recording < 0)
        recording = REAL(open)(getenv("RECORD_WRITES"), O_WRONLY | O_CREAT | O_APPEND, 0600);
}

static long unlock(long result) {
    pthread_mutex_unlock(&mutex);
    return result;
}

static void follow_kill_order(const char* line) {
    static int left = -1;
    FILE* order = left < 0 ? fopen(getenv("KILL_ORDER"), "r") : NULL;
    if (order != NULL) {
        int count = 0;
        char text[64];
        if (fscanf(order, "%d %63s", &count, text) == 2 && strstr(line, text)) left = count;
        fclose(order);
    }
    if (left >= 0 && !strstr(line, "read_model") && left-- == 0) raise(SIGKILL);
}

static void record(const void* data, size_t size, const char* format, ...) {
    char line[4 * sizeof(Name)];
    va_list arguments;
    va_start(arguments, format);
    struct stat output = {0};
    fstat(STDOUT_FILENO, &output);
    size_t length = sprintf(line, "%zu\t%ld\t", size, output.st_size);
    length += vsprintf(line + length, format, arguments);
    va_end(arguments);
    const struct iovec parts[] = {{line, length}, {"\n", 1}, {(void*)data, size}};
    if (writev(recording, parts, 3) != (ssize_t)(length + 1 + size)) abort();
    follow_kill_order(line);
}

// Returns the inode of `path`, a tab, and the last part of `label`.
static Name describe(int at, const char* path, const char* label) {
    struct stat info = {0};
    fstatat(at, path, &info, 0);
    Name name;
    snprintf(name.text, sizeof name.text, "%lu:%lu\t%s", info.st_dev, info.st_ino,
             basename(strdupa(label)));
    return name;
}

// Returns the inode of the folder, and the name in it.
static Name place(int at, const char* path) { return describe(at, dirname(strdupa(path)), path); }

// Returns the inode of an open file, and its name.
static Name opened(int file) {
    char path[32];
    char target[PATH_MAX] = "";
    sprintf(path, "/proc/self/fd/%d", file);
    if (readlink(path, target, sizeof target - 1) < 0) abort();
    return describe(AT_FDCWD, path, target);
}

int open(const char* path, int flags, ...) {
    va_list arguments;
    va_start(arguments, flags);
    const int mode = flags & O_CREAT ? va_arg(arguments, int) : 0;
    va_end(arguments);
    if (!(flags & (O_CREAT | O_TRUNC))) return REAL(open)(path, flags);
    lock();
    const int is_new = access(path, F_OK) != 0;
    const int file = REAL(open)(path, flags, mode);
    if (file >= 0 && is_new)
        record("", 0, "create\t%s\t%s", place(AT_FDCWD, path).text, opened(file).text);
    else if (file >= 0 && (flags & O_TRUNC))
        record("", 0, "truncate\t%s\t0", opened(file).text);
    return unlock(file);
}

ssize_t write(int file, const void* data, size_t size) {
    struct stat info;
    if (fstat(file, &info) != 0 || !S_ISREG(info.st_mode)) return REAL(write)(file, data, size);
    lock();
    const ssize_t count = REAL(write)(file, data, size);
    if (count > 0)
        record(data, count, "write\t%s\t%ld", opened(file).text, lseek(file, 0, SEEK_CUR) - count);
    return unlock(count);
}

ssize_t pwrite(int file, const void* data, size_t size, off_t offset) {
    lock();
    const ssize_t count = REAL(pwrite)(file, data, size, offset);
    if (count > 0) record(data, count, "write\t%s\t%ld", opened(file).text, offset);
    return unlock(count);
}

// The body of a function that makes a call, and records it if it succeeds.
#define RECORD_CALL(call, ...)                   \
    lock();                                      \
    const int result = call;                     \
    if (result == 0) record("", 0, __VA_ARGS__); \
    return unlock(result)

int ftruncate(int file, off_t size) {
    RECORD_CALL(REAL(ftruncate)(file, size), "truncate\t%s\t%ld", opened(file).text, size);
}

// A sync covers only the entries before its start.  Other threads go on while it waits.
int fsync(int file) {
    lock();
    const long covered = unlock(lseek(recording, 0, SEEK_END));
    const int synced = REAL(fsync)(file);
    RECORD_CALL(synced, "sync\t%s\t%ld", opened(file).text, covered);
}

int mkdir(const char* path, mode_t mode) {
    RECORD_CALL(REAL(mkdir)(path, mode), "mkdir\t%s\t%s", place(AT_FDCWD, path).text,
                describe(AT_FDCWD, path, path).text);
}

int renameat2(int from_at, const char* from, int to_at, const char* to, unsigned flags) {
    RECORD_CALL(REAL(renameat2)(from_at, from, to_at, to, flags), "rename\t%s\t%s",
                place(from_at, from).text, place(to_at, to).text);
}

int link(const char* from, const char* to) {
    RECORD_CALL(REAL(link)(from, to), "link\t%s\t%s", place(AT_FDCWD, from).text,
                place(AT_FDCWD, to).text);
}

int unlinkat(int at, const char* path, int flags) {
    RECORD_CALL(REAL(unlinkat)(at, path, flags), "unlink\t%s", place(at, path).text);
}

int remove(const char* path) {
    RECORD_CALL(REAL(remove)(path), "unlink\t%s", place(AT_FDCWD, path).text);
}

int rename(const char* from, const char* to) { return renameat2(AT_FDCWD, from, AT_FDCWD, to, 0); }
int unlink(const char* path) { return unlinkat(AT_FDCWD, path, 0); }
int rmdir(const char* path) { return unlinkat(AT_FDCWD, path, AT_REMOVEDIR); }

int open64(const char*, int, ...) __attribute__((alias("open")));
ssize_t pwrite64(int, const void*, size_t, off_t) __attribute__((alias("pwrite")));
int ftruncate64(int, off_t) __attribute__((alias("ftruncate")));
int fdatasync(int) __attribute__((alias("fsync")));
