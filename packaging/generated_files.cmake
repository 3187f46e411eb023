# Installs the files that the built program prints, the compressed changelog, and the tool for migrations.
include(${CMAKE_CURRENT_LIST_DIR}/migration.cmake)

# jot_install_output(PATH COMMAND…): installs the output of a command as PATH.  The Debian policy requires that some
# files are compressed, without a time in the gzip header.  So a PATH that ends with .gz is compressed.
function(jot_install_output path)
    get_filename_component(folder ${path} DIRECTORY)
    get_filename_component(name ${path} NAME)
    set(output ${CMAKE_BINARY_DIR}/installed/${name})
    file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/installed)
    list(JOIN ARGN "\" \"" command)
    set(compress "")
    if(name MATCHES "[.]gz$")
        set(compress "COMMAND gzip -9n")
    endif()
    install(CODE "execute_process(COMMAND \"${command}\" ${compress} OUTPUT_FILE \"${output}\" COMMAND_ERROR_IS_FATAL ANY)")
    install(FILES ${output} DESTINATION ${folder})
endfunction()

set(built_program $<TARGET_FILE:jotchain>)
jot_install_output(share/doc/jotchain/changelog.gz cat ${CMAKE_SOURCE_DIR}/CHANGELOG.md)
jot_install_output(share/man/man1/jotchain.1.gz ${built_program} manual)
jot_install_output(share/bash-completion/completions/jotchain ${built_program} completion bash)
jot_install_output(share/zsh/vendor-completions/_jotchain ${built_program} completion zsh)
jot_install_output(share/fish/vendor_completions.d/jotchain.fish ${built_program} completion fish)
# The service runs /usr/bin/jotchain, and an installation under another prefix must write nothing outside of it.
# packaging/conffiles lists the settings, so dpkg keeps the operator's changes in an upgrade.
set(settings ${CMAKE_BINARY_DIR}/installed/jotchain.toml)
install(CODE "if(CMAKE_INSTALL_PREFIX STREQUAL /usr)
    execute_process(COMMAND \"${built_program}\" config example --service OUTPUT_FILE \"${settings}\"
        COMMAND_ERROR_IS_FATAL ANY)
    file(INSTALL \"${settings}\" DESTINATION /etc/jotchain)
    file(INSTALL \"${CMAKE_CURRENT_LIST_DIR}/jotchain.service\" \"${CMAKE_CURRENT_LIST_DIR}/jotchain-backup.service\"
        \"${CMAKE_CURRENT_LIST_DIR}/jotchain-backup.timer\" \"${CMAKE_CURRENT_LIST_DIR}/jotchain-caddy.service\"
        \"${CMAKE_CURRENT_LIST_DIR}/jotchain-prepare.service\" DESTINATION /usr/lib/systemd/system)
endif()")
