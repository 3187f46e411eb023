# cmake -DOUTPUT=FILE -P write_commit.cmake: writes a C++ file with the commit of the sources, for `jotchain --version`.
# The file is touched only when the commit has changed.
cmake_minimum_required(VERSION 4.4)
get_filename_component(root ${CMAKE_CURRENT_LIST_DIR} DIRECTORY)
set(commit "$Format:%H$")  # git archive replaces this text; see .gitattributes
if(EXISTS ${root}/.git)  # otherwise git would report a repository that contains the sources
    execute_process(COMMAND git -C ${root} rev-parse HEAD OUTPUT_VARIABLE commit ERROR_QUIET)
    execute_process(COMMAND git -C ${root} --no-optional-locks status --porcelain --untracked-files=no
        OUTPUT_VARIABLE changes ERROR_QUIET)
elseif(DEFINED ENV{JOT_COMMIT})  # the Dockerfile passes it
    set(commit "$ENV{JOT_COMMIT}")
endif()
if(commit MATCHES "^[0-9a-f]+\n?$")
    string(SUBSTRING ${commit} 0 12 commit)
    string(STRIP ${commit} commit)
else()
    set(commit unknown)
endif()
if(changes)
    string(APPEND commit " with uncommitted changes")
endif()
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "namespace programs { extern const char* const kCommit = \"@commit@\"; }\n")
