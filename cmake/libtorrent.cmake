# Defines the target jot_libtorrent.  What we ship has its own copy; packaging/DESIGN.md says why.
option(JOT_BUNDLE_LIBTORRENT "compile libtorrent into the program, instead of loading that of the system" OFF)
if(NOT JOT_BUNDLE_LIBTORRENT)
    pkg_check_modules(libtorrent REQUIRED IMPORTED_TARGET libtorrent-rasterbar)
    add_library(jot_libtorrent ALIAS PkgConfig::libtorrent)
    set(asio_macros ${libtorrent_CFLAGS_OTHER})
    list(FILTER asio_macros INCLUDE REGEX "^-DBOOST_ASIO_")
    return()
endif()

set(unpacked ${CMAKE_BINARY_DIR}/libtorrent)
file(GLOB recipe packaging/libtorrent/*)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${recipe})
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/packaging/libtorrent/unpack ${unpacked} COMMAND_ERROR_IS_FATAL ANY)

file(GLOB_RECURSE sources ${unpacked}/src/*.cpp)
list(APPEND sources ${unpacked}/deps/try_signal/try_signal.cpp ${unpacked}/deps/try_signal/signal_error_code.cpp)
add_library(jot_libtorrent STATIC EXCLUDE_FROM_ALL ${sources})
set_target_properties(jot_libtorrent PROPERTIES CXX_STANDARD 17 UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
set(asio_macros -DBOOST_ASIO_ENABLE_CANCELIO -DBOOST_ASIO_NO_DEPRECATED)
target_include_directories(jot_libtorrent SYSTEM PUBLIC ${unpacked}/include PRIVATE ${unpacked}/deps/try_signal)
target_compile_definitions(jot_libtorrent
    PUBLIC JOT_BUNDLED_LIBTORRENT ${asio_macros} TORRENT_USE_OPENSSL TORRENT_USE_LIBCRYPTO TORRENT_SSL_PEERS
        TORRENT_USE_I2P=0 TORRENT_DISABLE_LOGGING TORRENT_DISABLE_MUTABLE_TORRENTS
    PRIVATE TORRENT_BUILDING_LIBRARY _FILE_OFFSET_BITS=64)
target_compile_options(jot_libtorrent PRIVATE ${cold} -w
    -ffunction-sections -fdata-sections  # so that the linker drops the plugins that we do not load
    -UBOOST_ASIO_HAS_CO_AWAIT -UBOOST_ASIO_HAS_STD_COROUTINE)  # C++17 has no coroutines
target_link_libraries(jot_libtorrent PUBLIC OpenSSL::SSL Threads::Threads)

# One unit compiles several times as fast as the single files, but some of these have names that others use too.
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP all)
set_source_files_properties(${unpacked}/src/natpmp.cpp ${unpacked}/src/upnp.cpp PROPERTIES UNITY_GROUP routers)
list(FILTER sources INCLUDE REGEX "/(copy_file|drive_info|file_storage|path|posix_part_file|puff|sc)[.]cpp$")
set_source_files_properties(${sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
