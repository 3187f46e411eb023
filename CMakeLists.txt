cmake_minimum_required(VERSION 4.4)
project(jotchain VERSION 0.9.0 LANGUAGES CXX)  # scripts/version.py copies the number
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and the scan would prevent unity builds
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_FLAGS_RELEASE "-O1 -DNDEBUG")  # see HOT in cmake/modules.cmake
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O1 -g1 -DNDEBUG")  # line numbers only
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
option(JOT_TESTS "build the tests" ON)
option(JOT_FUZZ "build the fuzz targets; use the preset `fuzz`" OFF)
option(JOT_BENCH "build the benchmarks" OFF)

set(cpu_time ${PROJECT_SOURCE_DIR}/cmake/cpu_time)
set_property(GLOBAL PROPERTY RULE_LAUNCH_COMPILE "'${cpu_time}' '${CMAKE_BINARY_DIR}/build_times.txt' -")
set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)  # huge pages save clang 6 % of its time
find_program(CCACHE ccache)
if(CCACHE)  # all checkouts share one cache, even for precompiled headers
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1
        CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
endif()

add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion -ffile-prefix-map=${CMAKE_SOURCE_DIR}=.)
add_compile_options(-ffile-prefix-map=../..=.)  # ccache passes relative paths, which must give the same __FILE__
# A new warning of another compiler must not end the build of a user.
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 16|Clang 22)[.]")
    add_compile_options(-Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")  # tests/modules/compiler_destroys_once.cpp shows the fault
    message(WARNING "g++ miscompiles some braced lists. For real data, build jotchain with clang 22 or later.")
    add_compile_options(-fpch-preprocess)
    add_compile_options(-Wno-maybe-uninitialized)  # false alarms of the optimiser inside std::variant
    add_compile_options(-Wdangling-pointer=1)  # level 2 takes each braced list after `?` or `&&` for a fault
    if(CMAKE_UNITY_BUILD)  # g++ takes the sources that a unity file includes for headers
        add_compile_options(-Wno-subobject-linkage)
        add_compile_options(--param=ggc-min-heapsize=900000)  # KiB; collecting garbage earlier takes a tenth of the time
    endif()
else()  # Boost 1.74 asks clang for coroutines by the name that they had before C++20
    add_compile_definitions(BOOST_ASIO_HAS_CO_AWAIT BOOST_ASIO_HAS_STD_COROUTINE)
endif()
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")  # tsan does not support fences, and g++ warns of them
    add_compile_definitions(BOOST_ASIO_DISABLE_FENCED_BLOCK)
endif()
# Do not link with lld: version 14 drops functions that the unwinder needs, so that an exception aborts the
# program.

find_package(OpenSSL REQUIRED)
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(sqlite REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(toml REQUIRED IMPORTED_TARGET tomlplusplus)
pkg_check_modules(prometheus REQUIRED IMPORTED_TARGET prometheus-cpp-core)
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(libcurl REQUIRED IMPORTED_TARGET libcurl>=7.84)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc icu-i18n)
find_library(CCTZ cctz REQUIRED)
find_library(WSLAY wslay REQUIRED)
pkg_check_modules(libzip REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(expat REQUIRED IMPORTED_TARGET expat)
pkg_check_modules(zlib REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(p11kit REQUIRED p11-kit-1)  # only for its PKCS#11 header
add_library(jot_allocator INTERFACE)  # see src/app/DESIGN.md
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
    pkg_check_modules(jemalloc REQUIRED IMPORTED_TARGET jemalloc)
    target_link_libraries(jot_allocator INTERFACE PkgConfig::jemalloc)
    target_compile_definitions(jot_allocator INTERFACE JOT_JEMALLOC)
endif()
add_library(jot_version INTERFACE)
target_compile_definitions(jot_version INTERFACE JOT_VERSION="${PROJECT_VERSION}")
if(JOT_TESTS)
    find_package(GTest REQUIRED)
    enable_testing()
endif()

include(cmake/standard_library.cmake)
include(cmake/hardening.cmake)
include(cmake/modules.cmake)
include(cmake/libtorrent.cmake)
include(cmake/embed.cmake)
add_subdirectory(web)
add_subdirectory(src)
add_subdirectory(programs)
include(packaging/package.cmake)
if(JOT_TESTS)
    add_subdirectory(tests)
endif()
if(JOT_FUZZ)
    add_subdirectory(tests/fuzz)
endif()
if(JOT_BENCH)
    add_subdirectory(bench)
endif()
if(JOT_JOIN_MODULES)
    jot_balance_units()
endif()
