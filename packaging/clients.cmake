# Installs the libraries and the grammar as folders that npm, pip and editors can install.
# documents.cmake installs their READMEs.
install(DIRECTORY clients DESTINATION share/jotchain PATTERN README.md EXCLUDE
    REGEX "/(__pycache__|node_modules|build|[^/]*[.]egg-info|test|tsconfig[.]json|write_types|api_types[.]js)$" EXCLUDE)
