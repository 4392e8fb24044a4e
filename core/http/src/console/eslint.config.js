import js from '@eslint/js';
import globals from 'globals';

export default [
  { ignores: ['target', 'vendor'] },
  js.configs.recommended,
  {
    files: ['app/**'],
    languageOptions: { globals: globals.browser },
    rules: {
      eqeqeq: 'error',
      'no-restricted-globals': ['error', 'localStorage'],
      'no-restricted-syntax': ['error', { selector: 'Identifier[name=/(inner|outer|adjacent)HTML/i]', message: 'What users wrote stays text.' }],
    },
  },
  { files: ['test/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
