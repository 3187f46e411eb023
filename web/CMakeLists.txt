# Bundles the web application.  src/node/page.cpp makes the result a part of the program.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/* ../clients/js/src/*)
set(installed ${CMAKE_CURRENT_SOURCE_DIR}/node_modules/.package-lock.json)
add_custom_command(OUTPUT ${installed} DEPENDS package-lock.json
    COMMAND npm ci --silent --ignore-scripts WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_custom_command(OUTPUT app.pack DEPENDS bundle ${sources} ${installed}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bundle ${CMAKE_CURRENT_BINARY_DIR})
add_custom_target(web DEPENDS app.pack)
