jot_module(os USES base LINKS OpenSSL::Crypto Threads::Threads)
jot_module(store USES base disk engine api os)
jot_module(swarm USES base wire os LINKS jot_libtorrent OpenSSL::SSL Threads::Threads
    TESTS_LINK jot_libtorrent)
jot_module(miner HOT USES base LINKS Threads::Threads)
jot_module(wallet USES base jose text os TESTS_USE ledger LINKS OpenSSL::Crypto)
jot_module(log USES base os)
jot_module(zones USES text os log LINKS ${CCTZ})
jot_module(http USES base jose api store log os LINKS OpenSSL::SSL Threads::Threads PkgConfig::libcurl)
jot_module(tunnel USES base wire os http TESTS_USE api LINKS ${WSLAY} Threads::Threads)

# The mining kernels need unrolled loops and variables in registers, so every build type optimises them.
jot_source_properties(miner/kernels.cpp COMPILE_OPTIONS "-O3;-fno-sanitize=all" SKIP_PRECOMPILE_HEADERS ON)
jot_source_properties(wallet/pkcs11.cpp INCLUDE_DIRECTORIES "${p11kit_INCLUDE_DIRS}")
# libtorrent configures Boost.Asio with macros.  Without them, `http` would get other definitions of the same inline
# functions, and the linker would mix them.
jot_find_library(http_library http)
target_compile_options(${http_library} PRIVATE ${asio_macros})
