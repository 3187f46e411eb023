# Defines the Debian package, which scripts/package builds with cpack.
include(GNUInstallDirs)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # scripts/package builds only the installed targets
install(TARGETS jotchain RUNTIME DESTINATION bin)
install(FILES ${standard_library} DESTINATION lib/jotchain)
install(FILES packaging/jotchain.rules.yml packaging/jotchain.dashboard.json DESTINATION share/jotchain)
install(DIRECTORY contracts examples DESTINATION share/jotchain PATTERN *.gas EXCLUDE PATTERN README.md EXCLUDE)
install(FILES packaging/copyright DESTINATION share/doc/jotchain)
include(packaging/documents.cmake)
include(packaging/clients.cmake)
include(packaging/generated_files.cmake)

# scripts/package builds this target first, because a directory keeps the settings with which it was first configured.
add_custom_target(fit_to_ship)
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang" OR NOT JOT_BUNDLE_LIBTORRENT)
    add_custom_command(TARGET fit_to_ship POST_BUILD VERBATIM COMMAND false
        COMMENT "A package needs clang and its own libtorrent. Delete ${CMAKE_BINARY_DIR}, and try again.")
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_DIRECTORY ${CMAKE_BINARY_DIR}/package)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_PACKAGE_CONTACT "The jotchain developers")
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_DEPENDS tzdata)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "ca-certificates, restic")
# Caddy is only suggested, because its package starts a web server.  Python is for jotchain-migrate.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "caddy, python3, python3-cryptography")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "peer-to-peer ledger of signed JWTs over BitTorrent
jotchain is a peer-to-peer ledger for organisations that keep a common
register, such as student records, without a central server.  Every change is
a signed JWT.  Nodes exchange blocks over BitTorrent and validate them
themselves.  Contracts define the records and who may change them.")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${CMAKE_SOURCE_DIR}/packaging/postinst ${CMAKE_SOURCE_DIR}/packaging/prerm
    ${CMAKE_SOURCE_DIR}/packaging/postrm ${CMAKE_SOURCE_DIR}/packaging/conffiles)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/sbom/describe_build.cmake)
set(CPACK_POST_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/correct_size.cmake)
set(CPACK_JOT_BUILD ${CMAKE_BINARY_DIR})
include(CPack)
