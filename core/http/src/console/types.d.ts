// What the sources in app/ may use without an import: the API's types, and the libraries that index.html loads.
type Api = import('./target/api').components['schemas'] & Record<'Namespace' | 'LayeredValues', { keysInOrder: string[] }>;
type Children = import('preact').ComponentChildren;
type Query = Record<string, string | number | boolean | (string | number)[] | null | undefined>;

interface Window {
  preact: typeof import('preact');
  preactHooks: typeof import('preact/hooks');
  Diff: typeof import('diff');
  oidc: typeof import('oidc-client-ts');
}
