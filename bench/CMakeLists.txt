set(CMAKE_UNITY_BUILD OFF)  # only the modules are built that way

add_executable(jotchain-bench-ports ports.cpp)
target_link_libraries(jotchain-bench-ports PRIVATE chain)
add_executable(jotchain-bench-traces traces.cpp)
target_link_libraries(jotchain-bench-traces PRIVATE oisc)
add_executable(jotchain-bench-difficulty difficulty.cpp)
target_link_libraries(jotchain-bench-difficulty PRIVATE sim fmt::fmt)

# The target `benchmarks` builds all programs above.
get_directory_property(programs BUILDSYSTEM_TARGETS)
if(JOT_TESTS AND CMAKE_BUILD_TYPE STREQUAL Release)  # scripts/test measures nothing with them
    foreach(program ${programs})
        jot_compile_for_tests(${program})
    endforeach()
endif()
add_custom_target(benchmarks)
add_dependencies(benchmarks ${programs})
if(JOT_TESTS)
    add_dependencies(second_tier benchmarks)
endif()
