// ESLint's recommended rules for the browser modules in ui/static/js. Run with: make lint.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [js.configs.recommended, { languageOptions: { sourceType: 'module', globals: globals.browser } }];
