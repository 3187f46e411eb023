// Validates OpenAPI documents with the schema of the OpenAPI Initiative, and resolves their references.
const { documents } = JSON.parse(require('fs').readFileSync(0));
import(require.resolve('@seriousme/openapi-schema-validator')).then(async ({ Validator }) => {
  const validator = new Validator();
  const results = [];
  for (const document of documents) results.push({ ...await validator.validate(document), version: validator.version });
  console.log(JSON.stringify(results));
});
