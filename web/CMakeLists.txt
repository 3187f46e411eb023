# Bundles the web application.  The module `node` embeds the result.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/* ../clients/js/src/*)
add_custom_command(OUTPUT app.pack check.html verify.html
    DEPENDS bundle inline.js package-lock.json tsconfig.json ${sources}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bundle ${CMAKE_CURRENT_BINARY_DIR})
# Renders the documents.  It runs after the bundle, which installs the packages.
file(GLOB_RECURSE documents CONFIGURE_DEPENDS ../docs/* ../verifiers/*.py ../verifiers/*.sh)
add_custom_command(OUTPUT docs.pack
    DEPENDS docs.js app.pack src/styles/docs.css ../README.md ../CHANGELOG.md ${documents}
    COMMAND node ${CMAKE_CURRENT_SOURCE_DIR}/docs.js ${CMAKE_CURRENT_BINARY_DIR}/docs.pack)
add_custom_target(web DEPENDS app.pack docs.pack)
