# The layers, lowest first.  A module may use only those of lower layers, and those that its own layer declares before
# it, so there are no cycles.  Any test may use `testing`.  scripts/tidy.py checks this.
add_subdirectory(foundation)
add_subdirectory(protocol)
add_subdirectory(language)
add_subdirectory(core)
add_subdirectory(platform)
add_subdirectory(services)
add_subdirectory(tasks)
add_subdirectory(app)
add_subdirectory(testing)
