find_package(benchmark REQUIRED)
set(CMAKE_UNITY_BUILD OFF)  # only the modules are built that way

add_library(bench_chain STATIC chain.cpp)
target_link_libraries(bench_chain PUBLIC testnet source_tree PRIVATE jot_contracts jot_allocator)

add_executable(jotchain-bench bench.cpp oisc_bench.cpp state_bench.cpp)
target_link_libraries(jotchain-bench PRIVATE bench_chain miner benchmark::benchmark OpenSSL::Crypto)
add_executable(jotchain-bench-chain write_chain.cpp)
target_link_libraries(jotchain-bench-chain PRIVATE bench_chain)
add_executable(jotchain-bench-long-chain write_long_chain.cpp)
target_link_libraries(jotchain-bench-long-chain PRIVATE bench_chain)
add_executable(jotchain-bench-state grow_state.cpp)
target_link_libraries(jotchain-bench-state PRIVATE bench_chain chain_store store)
add_executable(jotchain-bench-ports ports.cpp)
target_link_libraries(jotchain-bench-ports PRIVATE chain)
add_executable(jotchain-bench-kernels kernels.cpp)
target_link_libraries(jotchain-bench-kernels PRIVATE miner fmt::fmt)
add_executable(jotchain-bench-traces traces.cpp)
target_link_libraries(jotchain-bench-traces PRIVATE oisc)
add_executable(jotchain-bench-difficulty difficulty/main.cpp difficulty/chart.cpp difficulty/study.cpp)
target_include_directories(jotchain-bench-difficulty PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(jotchain-bench-difficulty PRIVATE sim fmt::fmt)

# The target `benchmarks` builds all programs above.
get_directory_property(programs BUILDSYSTEM_TARGETS)
add_custom_target(benchmarks)
add_dependencies(benchmarks ${programs})
