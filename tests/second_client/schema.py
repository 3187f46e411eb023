"""SPEC section 5, Schemas."""
from encoding import canonical, is_integer, require
from formats import has_format, is_format

ANY_TYPE = {"type", "enum", "const", "title", "description"}
KEYWORDS = {
    "array": ANY_TYPE | {"items", "minItems", "maxItems"},
    "boolean": ANY_TYPE,
    "integer": ANY_TYPE | {"minimum", "maximum"},
    "object": ANY_TYPE | {"properties", "required", "additionalProperties"},
    "string": ANY_TYPE | {"minLength", "maxLength", "format"},
}
LENGTHS = ("minItems", "maxItems", "minLength", "maxLength")
PYTHON_TYPES = {"array": list, "boolean": bool, "integer": int, "object": dict, "string": str}


def check_schema(schema, version):
    """Rule 5.11 for a schema and the schemas in it."""
    require(isinstance(schema, dict), "5.11")
    kind = schema.get("type")
    require(isinstance(kind, str) and kind in KEYWORDS, "5.11", "type")
    require(not set(schema) - KEYWORDS[kind], "5.11", str(set(schema) - KEYWORDS[kind]))
    for word in LENGTHS:
        require(word not in schema or is_integer(schema[word]), "5.11", word)
    for word in ("minimum", "maximum"):
        require(word not in schema or type(schema[word]) is int, "5.11", word)
    for word in ("title", "description"):
        require(isinstance(schema.get(word, ""), str), "5.11", word)
    require("format" not in schema or is_format(schema["format"], version), "5.11", "format")
    if "enum" in schema:
        values, values_max = schema["enum"], 256 if version >= 4 else 64
        require(isinstance(values, list) and 1 <= len(values) <= values_max, "5.11", "enum")
    if kind == "array":
        require("items" in schema, "5.11", "items")
        check_schema(schema["items"], version)
    if kind == "object":
        check_object(schema, version)


def check_object(schema, version):
    require(schema.get("additionalProperties") is False, "5.11", "additionalProperties")
    properties = schema.get("properties", {})
    require(isinstance(properties, dict), "5.11", "properties")
    for property_schema in properties.values():
        check_schema(property_schema, version)
    required = schema.get("required", [])
    require(isinstance(required, list) and all(isinstance(n, str) for n in required)
            and len(set(required)) == len(required) and set(required) <= set(properties),
            "5.11", "required")


def check_params(schema, version):
    """Rule 5.11 for the `params` of a function."""
    check_schema(schema, version)
    require(schema["type"] == "object" and "action" not in schema.get("properties", {}), "5.11")


def escape_pointer(name):
    return name.replace("~", "~0").replace("/", "~1")


def mismatch(schema, value, pointer=""):
    """Returns a JSON pointer to the first value that does not match, or None."""
    kind = schema["type"]
    if type(value) is not PYTHON_TYPES[kind]:
        return pointer
    if "enum" in schema and canonical(value) not in map(canonical, schema["enum"]):
        return pointer
    if "const" in schema and canonical(value) != canonical(schema["const"]):
        return pointer
    if "format" in schema and not has_format(value, schema["format"]):
        return pointer
    if kind == "integer":
        return pointer if not (schema.get("minimum", value) <= value
                             <= schema.get("maximum", value)) else None
    if kind in ("string", "array"):
        words = ("minLength", "maxLength") if kind == "string" else ("minItems", "maxItems")
        if not schema.get(words[0], 0) <= len(value) <= schema.get(words[1], len(value)):
            return pointer
    if kind == "array":
        found = (mismatch(schema["items"], item, f"{pointer}/{i}") for i, item in enumerate(value))
        return next((f for f in found if f is not None), None)
    return object_mismatch(schema, value, pointer) if kind == "object" else None


def object_mismatch(schema, value, pointer):
    """Checks the members in the order of their names, also the missing ones."""
    properties = schema.get("properties", {})
    for name in sorted({*value, *schema.get("required", [])}):
        inner = f"{pointer}/{escape_pointer(name)}"
        if name not in properties or name not in value:
            return inner
        found = mismatch(properties[name], value[name], inner)
        if found is not None:
            return found
    return None
