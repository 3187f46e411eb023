# jotc compiles and tests contracts/*.jot during the build.  The result is linked into the programs as data.
add_executable(jotc jotc/main.cpp)
target_link_libraries(jotc PRIVATE workbench text)
set(generated ${CMAKE_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${generated})
function(jot_compile_contracts name)
    add_custom_command(OUTPUT ${generated}/${name}.cpp COMMAND jotc ${generated}/${name}.cpp ${ARGN}
        DEPENDS jotc ${ARGN} VERBATIM)
    add_library(jot_${name} STATIC ${generated}/${name}.cpp)
    target_include_directories(jot_${name} PUBLIC jotc)
endfunction()
set(contracts ${PROJECT_SOURCE_DIR}/contracts)
file(GLOB contract_sources CONFIGURE_DEPENDS ${contracts}/*.jot)
jot_compile_contracts(contracts ${contract_sources})
# A correction of a contract must change neither the test vectors nor the chain that a seed of the simulator gives.
jot_compile_contracts(fixed_contracts ${PROJECT_SOURCE_DIR}/tests/contracts/campus_version_2.jot ${contracts}/nfts.jot
    ${PROJECT_SOURCE_DIR}/tests/contracts/proposals_version_1.jot)

# The commit has a file of its own, so that a new one only links the program again.
add_custom_target(commit BYPRODUCTS ${generated}/commit.cpp
    COMMAND ${CMAKE_COMMAND} -DOUTPUT=${generated}/commit.cpp -P ${PROJECT_SOURCE_DIR}/cmake/write_commit.cmake)
set_source_files_properties(${generated}/commit.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS jotchain/*.cpp)
add_library(jot_commands OBJECT ${sources})  # it does not wait for the contracts; only the linker does
target_compile_options(jot_commands PRIVATE ${cold})
target_include_directories(jot_commands PRIVATE ${PROJECT_SOURCE_DIR} jotc)
target_link_libraries(jot_commands PRIVATE client tables design statement_files backup certificates setup notary postgres cli launch
    hosting mail read_model swarm devnet fmt::fmt Threads::Threads jot_version)
add_executable(jotchain ${generated}/commit.cpp)
target_link_libraries(jotchain PRIVATE jot_commands jot_contracts)
target_link_options(jotchain PRIVATE $<$<CONFIG:Release>:-fuse-ld=bfd>)  # the same, whether mold is installed or not

# The simulator contains the keys of the tests, so that it needs no files.
set(sim_keys "")
foreach(name founder alice bob carol dave erin frank grace)
    file(READ ${PROJECT_SOURCE_DIR}/tests/keys/${name}.pem pem)
    string(APPEND sim_keys "    R\"(${pem})\",\n")
endforeach()
file(READ ${PROJECT_SOURCE_DIR}/tests/keys/witnesses.pem pems)
string(REGEX REPLACE "(-----BEGIN[^-]*-----[^-]*-----END[^-]*-----\n)" "    R\"(\\1)\",\n" pems "${pems}")
string(APPEND sim_keys "${pems}")
file(CONFIGURE OUTPUT ${generated}/sim_keys.hpp CONTENT
"#pragma once
#include <array>
/// PEM texts of public test keys.
inline constexpr std::array<const char*, 64> kSimKeys{
@sim_keys@};
" @ONLY)
add_executable(jotchain-sim sim/main.cpp sim/twins.cpp)
target_include_directories(jotchain-sim PRIVATE ${generated})
target_link_libraries(jotchain-sim PRIVATE sim wallet jot_fixed_contracts jot_allocator fmt::fmt)

if(JOT_PCH)
    foreach(program jotc jot_commands jotchain-sim)
        target_precompile_headers(${program} REUSE_FROM jot_pch)
    endforeach()
endif()
