# Debian 12 and 13 have an older libstdc++ than the sources need, so each program loads a copy of GCC's.  Debian's
# libraries then use that copy too.  packaging/DESIGN.md gives the reasons.
include(CheckSourceCompiles)
check_source_compiles(CXX "#include <version>\nstatic_assert(_GLIBCXX_RELEASE >= 16);\nint main() {}" JOT_HAS_GCC_16)
if(NOT JOT_HAS_GCC_16)
    message(FATAL_ERROR "The g++ in PATH must be GCC 16 or later. Delete ${CMAKE_BINARY_DIR} once it is.")
endif()

# A GCC that was built for a C library before 2.30, as that of conda-forge, measures timed waits with the time of day.
# A node would then stand still when its clock is set back.  This macro concerns only the headers.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT)

find_file(gcc_library libstdc++.so.6 PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES}
    NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE REQUIRED)
set(standard_library ${CMAKE_BINARY_DIR}/lib/libstdc++.so.6)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${standard_library}.new ${gcc_library}
    COMMAND_ERROR_IS_FATAL ANY)
file(RENAME ${standard_library}.new ${standard_library})  # a running program keeps the file that it has loaded

set(CMAKE_BUILD_RPATH "$ORIGIN/lib")
set(CMAKE_INSTALL_RPATH "$ORIGIN/../lib/jotchain")
