// @ts-check
// Validates an OpenAPI document, and samples against its schemas. The arguments are the two files. Prints one line for each problem.
import { readFileSync } from "node:fs";
import { Validator } from "@seriousme/openapi-schema-validator";
import Ajv from "ajv/dist/2020.js";
import addFormats from "ajv-formats";

const text = readFileSync(process.argv[2], "utf8");
const verdict = await new Validator().validate(JSON.parse(text));
if (!verdict.valid) console.log("document: " + JSON.stringify(verdict.errors));

const document = JSON.parse(text.replaceAll("#/components/schemas/", "urn:schema:"));
const ajv = new Ajv({ allowUnionTypes: true, inlineRefs: false, code: { optimize: false } });
addFormats(ajv);
ajv.addFormat("uint64", true);
for (const [name, schema] of Object.entries(document.components.schemas)) {
  // Clients must accept new properties, but this release's replies have none that its document lacks.
  ajv.addSchema(schema.properties ? { ...schema, additionalProperties: false } : schema, "urn:schema:" + name);
}

/** @type {{method: string, path: string, status: string, type: string, body: unknown}[]} */
const samples = JSON.parse(readFileSync(process.argv[3], "utf8"));
for (const { method, path, status, type, body } of samples) {
  const operation = document.paths[path][method];
  let part = status === "request" ? operation.requestBody : (operation.responses[status] ?? operation.responses.default);
  if (part.$ref) part = document.components.responses[part.$ref.split("/").pop()];
  const media = part.content[type];
  if (!media) console.log(`${path} ${status}: no content of type ${type}`);
  else if (!ajv.validate(media["x-data-schema"] ?? media.schema, body)) console.log(`${path} ${status}: ${ajv.errorsText()}`);
}
