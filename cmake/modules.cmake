# jot_module() declares a library of src/.

option(JOT_JOIN_MODULES "compile the modules as a few large units" OFF)

# The standard headers that most files include, compiled once.  Every file still includes what it uses:
# the linter `includes` compiles without this.
include(CMakeDependentOption)
cmake_dependent_option(JOT_PCH "precompile the standard headers" ON "NOT JOT_JOIN_MODULES" OFF)
set(standard_headers <algorithm> <array> <chrono> <cstddef> <cstdint> <deque> <expected> <functional> <map> <memory>
    <mutex> <optional> <ranges> <set> <span> <sstream> <string> <string_view> <utility> <variant> <vector>)
file(WRITE ${CMAKE_BINARY_DIR}/empty.cpp "")
set(hot $<$<CONFIG:Release>:-O3> $<$<CONFIG:RelWithDebInfo>:-O2>)
# The other code gains little from inlining large functions, on which clang would spend a fifth of its time.
set(cold "$<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:Clang>>:SHELL:-mllvm -inline-threshold=50>")
# Declares a target for precompiled headers.  g++ recognises a header with `#pragma once` in them by its exact bytes.
# So ccache must compare those, and not the output of the preprocessor, which a changed comment leaves the same.
function(jot_pch_target name)
    add_library(${name} OBJECT ${CMAKE_BINARY_DIR}/empty.cpp)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")  # its result has absolute paths, so checkouts cannot share it
        set_property(TARGET ${name} PROPERTY CXX_COMPILER_LAUNCHER "")
        target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")
    elseif(CCACHE)
        set_property(TARGET ${name} PROPERTY CXX_COMPILER_LAUNCHER
            ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 CCACHE_NAMESPACE=exact ${CMAKE_CXX_COMPILER_LAUNCHER})
    endif()
endfunction()
if(JOT_PCH)
    foreach(pch jot_pch jot_hot_pch)  # g++ crashes if the headers were compiled with another -O
        jot_pch_target(${pch})
        target_precompile_headers(${pch} PRIVATE ${standard_headers})
    endforeach()
    target_compile_options(jot_hot_pch PRIVATE ${hot})
endif()

if(JOT_JOIN_MODULES)
    include(cmake/joined_modules.cmake)
endif()
if(JOT_TESTS)
    include(cmake/tests.cmake)
endif()

# Tests and fuzz targets read their files with this library.
add_library(source_tree STATIC EXCLUDE_FROM_ALL tests/source_tree.cpp)
target_include_directories(source_tree PUBLIC ${PROJECT_SOURCE_DIR})
target_compile_definitions(source_tree PRIVATE JOT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# jot_module(NAME [PURE] [HOT] [TESTING] USES module… LINKS library… TESTS_USE module… TESTS_LINK library…)
# The library is the *.cpp below NAME, and the test NAME_test the *_test.cpp there.  USES lists the modules whose
# headers it may include; scripts/tidy.py checks that.  TESTS_USE and TESTS_LINK are for the tests alone.
# HOT modules validate, hash and sign.  Only they are optimised fully: that takes twice the time.
# TESTING modules are not part of the program jotchain.
function(jot_module name)
    cmake_parse_arguments(MODULE "PURE;HOT;TESTING" "" "USES;LINKS;TESTS_USE;TESTS_LINK" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.cpp)
    set(tests ${sources})
    list(FILTER sources EXCLUDE REGEX "_test\\.cpp$")
    list(FILTER tests INCLUDE REGEX "_test\\.cpp$")
    if(tests AND JOT_TESTS)
        jot_test(${name}_test SOURCES ${tests} USES ${name} ${MODULE_TESTS_USE} LINKS ${MODULE_TESTS_LINK})
    endif()
    if(JOT_JOIN_MODULES AND (MODULE_PURE OR NOT JOT_FUZZ))
        jot_join_module(${name} "${sources}")
        return()
    endif()
    add_library(${name} STATIC ${sources})
    target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${name} PUBLIC ${MODULE_USES} PRIVATE ${MODULE_LINKS} fmt::fmt)
    set(pch jot_pch)
    if(MODULE_HOT)
        target_compile_options(${name} PRIVATE ${hot})
        set(pch jot_hot_pch)
    endif()
    if(JOT_PCH)
        target_precompile_headers(${name} REUSE_FROM ${pch})
    endif()
endfunction()

# Sets the variable to the library that has the module.  A joined module is an alias, which takes no properties.
function(jot_find_library variable module)
    get_target_property(library ${module} ALIASED_TARGET)
    if(NOT library)
        set(library ${module})
    endif()
    set(${variable} ${library} PARENT_SCOPE)
endfunction()

# jot_source_properties(MODULE/FILE NAME VALUE…) sets properties of a source, wherever its library is declared.
function(jot_source_properties path)
    cmake_parse_arguments(PARSE_ARGV 1 SOURCE "" "" "")
    string(REGEX MATCH "^[^/]+" module ${path})
    jot_find_library(library ${module})
    set_source_files_properties(${path} TARGET_DIRECTORY ${library} PROPERTIES ${SOURCE_UNPARSED_ARGUMENTS})
endfunction()
