// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: the process never reuses freed memory, and writes all its writable memory to the
// file DUMP_MEMORY when it exits.  So the file contains every secret that was not overwritten.
// The stack is left out: which registers are saved there depends on the processor.
#include <fcntl.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void free(void* block) { (void)block; }

// These are the forms of `operator delete`.  Those of jemalloc do not call `free`.
#define KEEP_MEMORY(name) \
    void name(void) {}
KEEP_MEMORY(_ZdlPv)
KEEP_MEMORY(_ZdlPvm)
KEEP_MEMORY(_ZdlPvSt11align_val_t)
KEEP_MEMORY(_ZdlPvmSt11align_val_t)
KEEP_MEMORY(_ZdaPv)
KEEP_MEMORY(_ZdaPvm)
KEEP_MEMORY(_ZdaPvSt11align_val_t)
KEEP_MEMORY(_ZdaPvmSt11align_val_t)

void* realloc(void* block, size_t size) {
    const size_t old_size = malloc_usable_size(block);
    void* copy = malloc(size);
    if (block != NULL) memcpy(copy, block, old_size < size ? old_size : size);
    return copy;
}

__attribute__((destructor)) static void dump(void) {
    const int out = open(getenv("DUMP_MEMORY"), O_WRONLY | O_CREAT | O_TRUNC, 0600);
    FILE* maps = fopen("/proc/self/maps", "r");
    unsigned long from, to;
    char rest[4096];
    while (fscanf(maps, "%lx-%lx %4095[^\n]", &from, &to, rest) == 3) {
        if (rest[1] != 'w' || strstr(rest, "[stack]") != NULL) continue;
        if (write(out, (void*)from, to - from) < 0) _exit(99);
    }
}
