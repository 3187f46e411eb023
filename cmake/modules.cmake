# jot_module() declares a library of src/, jot_test() a test program.

# The standard headers that most files include, compiled once.  Every file still includes what it uses:
# the presets `fuzz` and `tidy` build without this.
option(JOT_PCH "precompile the standard headers" ON)
set(standard_headers <algorithm> <array> <chrono> <cstddef> <cstdint> <deque> <expected> <functional> <map> <memory>
    <mutex> <optional> <ranges> <set> <span> <sstream> <string> <string_view> <utility> <variant> <vector>)
file(WRITE ${CMAKE_BINARY_DIR}/empty.cpp "")
set(hot $<$<CONFIG:Release>:-O3> $<$<CONFIG:RelWithDebInfo>:-O2>)
if(JOT_PCH)
    foreach(pch jot_pch jot_hot_pch)  # g++ crashes if the headers were compiled with another -O
        add_library(${pch} OBJECT ${CMAKE_BINARY_DIR}/empty.cpp)
        target_precompile_headers(${pch} PRIVATE ${standard_headers})
    endforeach()
    target_compile_options(jot_hot_pch PRIVATE ${hot})
endif()
if(JOT_TESTS)
    add_library(jot_test_pch OBJECT ${CMAKE_BINARY_DIR}/empty.cpp)
    target_link_libraries(jot_test_pch PRIVATE GTest::gtest_main GTest::gmock)
    target_precompile_headers(jot_test_pch PRIVATE ${standard_headers} <gtest/gtest.h> <gmock/gmock.h>)
endif()

# jot_test(NAME LABEL SOURCES file… USES module… LINKS library…)
function(jot_test name label)
    cmake_parse_arguments(TEST "" "" "SOURCES;USES;LINKS" ${ARGN})
    add_executable(${name} ${TEST_SOURCES})
    target_link_libraries(${name} PRIVATE ${TEST_USES} ${TEST_LINKS} GTest::gtest_main GTest::gmock)
    target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
    target_compile_definitions(${name} PRIVATE JOT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    target_precompile_headers(${name} REUSE_FROM jot_test_pch)
    set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
    gtest_discover_tests(${name} TEST_PREFIX ${name}/ PROPERTIES LABELS ${label} DISCOVERY_MODE PRE_TEST)
endfunction()

# jot_module(NAME [PURE] [HOT] USES module… LINKS library… TESTS_USE module…)
# The library is src/NAME/*.cpp, its test program NAME_test is src/NAME/*_test.cpp.  USES lists the modules
# whose headers it may include; scripts/tidy.py checks that.  TESTS_USE adds modules for the tests alone.
# HOT modules validate, hash and sign.  Only they are optimised fully: that takes twice the time.
function(jot_module name)
    cmake_parse_arguments(MODULE "PURE;HOT" "" "USES;LINKS;TESTS_USE" ${ARGN})
    file(GLOB sources CONFIGURE_DEPENDS ${name}/*.cpp)
    set(tests ${sources})
    list(FILTER sources EXCLUDE REGEX "_test\\.cpp$")
    list(FILTER tests INCLUDE REGEX "_test\\.cpp$")
    add_library(${name} STATIC ${sources})
    target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR}/src)
    target_link_libraries(${name} PUBLIC ${MODULE_USES} PRIVATE ${MODULE_LINKS} fmt::fmt)
    set(pch jot_pch)
    if(MODULE_HOT)
        target_compile_options(${name} PRIVATE ${hot})
        set(pch jot_hot_pch)
    endif()
    if(JOT_PCH)
        target_precompile_headers(${name} REUSE_FROM ${pch})
    endif()
    if(tests AND JOT_TESTS)
        jot_test(${name}_test unit SOURCES ${tests} USES ${name} ${MODULE_TESTS_USE})
    endif()
endfunction()
