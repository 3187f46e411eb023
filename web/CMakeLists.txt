# Bundles the web application.  src/node/page.cpp makes the result a part of the program.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/* ../clients/js/src/*)
add_custom_command(OUTPUT app.pack check.html DEPENDS bundle inline.js package-lock.json tsconfig.json ${sources}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bundle ${CMAKE_CURRENT_BINARY_DIR})
add_custom_target(web DEPENDS app.pack)
