// SPDX-License-Identifier: Apache-2.0
// This static program is bin/NAME of the portable archive.  It runs libexec/NAME with the bundled
// loader and libraries, so that the C library of the system plays no part.
//
// A script would need a shell, and a program can name its loader only by an absolute path.  The
// libraries are named in an argument, because the browser and systemctl would inherit a variable.
// Each program has a copy of the loader with its own name, which `ps` and the journal then show.
// src/platform/os/own_program.cpp recognises the archive by the path of that copy.
#define _GNU_SOURCE  // NOLINT(bugprone-reserved-identifier): for vasprintf
#include <err.h>
#include <libgen.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { kMachineFailed = 3 };  // the exit status, as in jotchain

__attribute__((format(printf, 1, 2))) static char* format(const char* pattern, ...) {
    va_list values;
    va_start(values, pattern);
    char* text = NULL;
    const int size = vasprintf(&text, pattern, values);
    va_end(values);
    if (size < 0) err(kMachineFailed, "cannot start");
    return text;
}

int main(int argc, char** argv) {
    char* own = realpath("/proc/self/exe", NULL);
    if (own == NULL || argc < 1) err(kMachineFailed, "cannot find itself through /proc/self/exe");
    const char* name = basename(format("%s", own));
    const char* folder = dirname(dirname(own));

    // The loader replaces $ORIGIN by the folder of the program, even if that has a colon in its
    // path.  The user's own folders follow, because the library of an HSM may need them.
    const char* further = getenv("LD_LIBRARY_PATH");
    char* libraries = further != NULL && *further != '\0' ? format("$ORIGIN/../lib:%s", further)
                                                          : "$ORIGIN/../lib";
    char* program = format("%s/libexec/%s", folder, name);
    char* options[] = {argv[0], "--library-path", libraries, "--argv0", argv[0], program};
    const size_t count = sizeof options / sizeof *options;

    char** arguments = (char**)calloc(count + (size_t)argc, sizeof *arguments);
    if (arguments == NULL) err(kMachineFailed, "cannot start");
    for (size_t i = 0; i < count; ++i) arguments[i] = options[i];
    for (size_t i = 1; i < (size_t)argc; ++i) arguments[count + i - 1] = argv[i];

    const char* loader = format("%s/lib/loader/%s", folder, name);
    execv(loader, arguments);
    warn("cannot start %s", loader);
    errx(kMachineFailed, "This program needs the whole folder of its archive. To have it in "
                         "another folder, make a symbolic link and not a copy.");
}
