# Installs scripts/migrate as jotchain-migrate, with its own copy of the library for Python.
set(migrate_folder share/jotchain/migrate)
install(PROGRAMS scripts/migrate DESTINATION ${migrate_folder})
install(DIRECTORY scripts/migrate_tool clients/python/jotchain DESTINATION ${migrate_folder}
    PATTERN __pycache__ EXCLUDE)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/installed)
file(CREATE_LINK ../${migrate_folder}/migrate ${CMAKE_BINARY_DIR}/installed/jotchain-migrate SYMBOLIC)
install(FILES ${CMAKE_BINARY_DIR}/installed/jotchain-migrate DESTINATION bin)
