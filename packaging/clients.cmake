# Installs the libraries and the grammar as folders that npm, pip and editors can install.
install(DIRECTORY clients DESTINATION share/jotchain
    REGEX "/(__pycache__|node_modules|build|[^/]*[.]egg-info|test|tsconfig[.]json|write_types)$" EXCLUDE)
