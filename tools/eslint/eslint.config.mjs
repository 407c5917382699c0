// ESLint's recommended rules for the scripts of the page, which are plain scripts that share one global object.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2022, sourceType: "script", globals: { ...globals.browser, haReport: "readonly" } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error", strict: ["error", "global"] },
  },
  // This one makes the object.
  { files: ["**/page_data.js"], languageOptions: { globals: { haReport: "off" } } },
  { files: ["**/worker.mjs"], languageOptions: { sourceType: "module", globals: globals.worker } },
  { files: ["**/precompile.mjs"], languageOptions: { sourceType: "module", globals: globals.node } },
];
