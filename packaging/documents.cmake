# Installs the manual and the READMEs, with links that work where they are installed.
set(documents ${CMAKE_BINARY_DIR}/installed/documents)
install(CODE "file(REMOVE_RECURSE \"${documents}\")
    execute_process(COMMAND node \"${CMAKE_CURRENT_LIST_DIR}/documents.mjs\" \"${documents}\"
        COMMAND_ERROR_IS_FATAL ANY)")
install(DIRECTORY ${documents}/ DESTINATION share)
