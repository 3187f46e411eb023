# The toolchain of most presets: clang compiles, with the standard library of the g++ in PATH.  packaging/DESIGN.md says
# why g++ does not compile.  Other systems than Debian may have another clang.
find_program(JOT_CLANG NAMES clang++-22 clang++ REQUIRED)
set(gcc_folder $ENV{JOT_GCC_FOLDER})  # scripts/arm64 names another one
if(NOT gcc_folder)
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    cmake_path(NORMAL_PATH gcc_folder)
endif()
set(CMAKE_CXX_COMPILER ${JOT_CLANG} --gcc-install-dir=${gcc_folder})
