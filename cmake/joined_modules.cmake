# The compiler spends most of its time on templates of the standard library, again in each translation unit.  So the
# preset `demo` joins the modules into a few libraries, and compiles each of them as a few units.  It uses clang,
# because g++ takes longer.  A macro that one file defines is also defined in the later files of its unit.
#
#   jot_optimised   the modules below, in which the tests spend most of their time
#   jot_pure        the other pure modules
#   jot_impure      the other modules of the program
#   jot_testing     the modules that only tests use
#   unit_tests      all unit tests, with a unit for each layer
set(optimised_modules base jose oisc contract ledger)

# Each parallel job gets the same number of units.  With fewer than six in all, an edit would compile for minutes.
include(ProcessorCount)
ProcessorCount(cores)
cmake_host_system_information(RESULT mebibytes QUERY TOTAL_PHYSICAL_MEMORY)
math(EXPR jobs "${mebibytes} / 1200 - 1")  # each job needs that much, and jot_commands has one of its own
if(cores LESS jobs)
    set(jobs ${cores})
endif()
if(jobs LESS 1)
    set(jobs 1)
endif()
set(JOT_JOBS ${jobs} CACHE STRING "how many units of the modules the preset `demo` compiles at once")
math(EXPR wanted_units "(5 + ${JOT_JOBS}) / ${JOT_JOBS} * ${JOT_JOBS}")
set_property(GLOBAL PROPERTY JOB_POOLS compilers=${JOT_JOBS})
set(CMAKE_JOB_POOL_COMPILE compilers)

add_library(jot_optimised STATIC)
target_compile_options(jot_optimised PRIVATE -O1)
add_library(jot_pure STATIC)
target_link_libraries(jot_pure PUBLIC jot_optimised)
add_library(jot_impure STATIC)
target_link_libraries(jot_impure PUBLIC jot_pure)
add_library(jot_testing STATIC EXCLUDE_FROM_ALL)
target_link_libraries(jot_testing PUBLIC jot_impure)
# Any module can begin a unit, so a unit needs the headers with which the preset `dev` compiles each file alone.
list(TRANSFORM standard_headers REPLACE "<(.*)>" "-include\\1" OUTPUT_VARIABLE include_options)
target_compile_options(jot_pure PRIVATE ${include_options})
target_compile_options(jot_impure PRIVATE ${include_options})

find_program(MOLD mold)
if(MOLD)  # ld needs seconds for these large units
    add_link_options(-fuse-ld=mold -Wl,--gc-sections)
    # Of the copies of a template, the linker takes the first.  That should be an optimised one.
    target_link_options(jot_optimised INTERFACE $<TARGET_FILE:jot_optimised>)
endif()

# Adds a module to its library.  The name of the module becomes an alias of that library.
function(jot_join_module name is_pure is_testing sources links)
    if(name IN_LIST optimised_modules)
        set(library jot_optimised)
    elseif(is_testing)
        set(library jot_testing)
    elseif(is_pure)
        set(library jot_pure)
    else()
        set(library jot_impure)
    endif()
    target_include_directories(${library} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_sources(${library} PRIVATE ${sources})
    target_link_libraries(${library} PRIVATE ${links} fmt::fmt)
    add_library(${name} ALIAS ${library})
    set_property(TARGET ${library} APPEND PROPERTY JOT_MODULES ${name})
    set_property(TARGET ${library} PROPERTY JOT_SOURCES_${name} ${sources})
endfunction()

function(jot_count_bytes variable)
    set(sum 0)
    foreach(file ${ARGN})
        file(SIZE ${file} bytes)
        math(EXPR sum "${sum} + ${bytes}")
    endforeach()
    set(${variable} ${sum} PARENT_SCOPE)
endfunction()

# Divides a library at the borders of its modules into units of about this size, and sets the variable to their
# number.
function(jot_form_units variable library unit_bytes)
    get_target_property(sources ${library} SOURCES)
    jot_count_bytes(total ${sources})
    math(EXPR count "(${total} + ${unit_bytes} / 2) / ${unit_bytes}")
    get_target_property(modules ${library} JOT_MODULES)
    set(before 0)
    set(units "")
    foreach(module ${modules})
        get_target_property(sources ${library} JOT_SOURCES_${module})
        jot_count_bytes(bytes ${sources})
        math(EXPR number "(${before} + ${bytes} / 2) * ${count} / ${total}")
        math(EXPR before "${before} + ${bytes}")
        if(NOT DEFINED unit_${number})
            set(unit_${number} from_${module})
            list(APPEND units ${number})
        endif()
        set_source_files_properties(${sources} TARGET_DIRECTORY ${library} PROPERTIES UNITY_GROUP ${unit_${number}})
    endforeach()
    set_target_properties(${library} PROPERTIES UNITY_BUILD_MODE GROUP)
    list(LENGTH units count)
    set(${variable} ${count} PARENT_SCOPE)
endfunction()

# Call this after all modules are declared.  It tells scripts/demo how many units and jobs there are.
function(jot_balance_units)
    file(GLOB_RECURSE sources src/*.cpp programs/*.cpp)
    list(FILTER sources EXCLUDE REGEX "_test\\.cpp$")
    jot_count_bytes(total ${sources})
    math(EXPR unit_bytes "${total} / ${wanted_units}")
    jot_form_units(pure jot_pure ${unit_bytes})
    jot_form_units(impure jot_impure ${unit_bytes})
    # ninja would begin this unit last, and leave the other cores idle meanwhile.
    set_property(TARGET jot_commands PROPERTY JOB_POOL_COMPILE)
    math(EXPR units "${pure} + ${impure} + 1")  # with jot_optimised
    file(WRITE ${CMAKE_BINARY_DIR}/units.txt "${units} ${JOT_JOBS}\n")
endfunction()
