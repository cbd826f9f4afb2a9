// Validate values against the schemas of an OpenAPI document, and print a JSON
// list with the violations of each value.
//
// usage: NODE_PATH=PACKAGES node validate.js DOCUMENT CASES
//
// CASES is a JSON list of [schema, value] pairs.
const fs = require("fs");
const Ajv = require("ajv/dist/2020");

const [{ components }, cases] = process.argv.slice(2)
	.map((path) => JSON.parse(fs.readFileSync(path, "utf8"), (name, value) =>
		name === "$ref" ? `api${value}` : value));
const ajv = new Ajv({
	keywords: ["components", "discriminator", "x-unit"], strictTypes: false, inlineRefs: false,
});
ajv.addSchema({ components }, "api");
console.log(JSON.stringify(cases.map(([schema, value]) =>
	ajv.validate(schema, value) ? "" : ajv.errorsText())));
